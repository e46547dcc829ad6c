/** Removes what terminals, log collectors, and pasting add to a log line. */

export interface UnwrappedLogLine {
  readonly text: string;
  /** Container, pod, host, or file that the line came from; null if it doesn't say. */
  readonly origin: string | null;
}

/** Prefixes that tools put in front of a line. The first capture group, if any, is the line's origin. */
const PREFIXES: readonly RegExp[] = [
  // Docker Compose and Swarm
  /^(?!(?:INFO|WARN|ERROR|DEBUG|FATAL|jvm)\b)([A-Za-z][\w.@-]*) +\| ?/,
  // kubectl --prefix
  /^\[pod\/([\w.-]+)\/[\w.-]+\] /,
  // grep
  /^([\w./-]+\.(?:log|out|txt)[\w.]*)[:-](?:\d+[:-])?(?=\[?\d{4}-|\s+at |[a-z]+\.[a-z]+\.|Caused by)/,
  // syslog and journald
  /^[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d ([\w.-]+) [\w./-]+(?:\[\d+\])?: /,
  /^<\d+>1 \S+ ([\w.-]+) \S+ \S+ \S+ (?:-|\[.*?\]) /,
  /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:?\d\d) ([\w.-]+) [\w./-]+\[\d+\]: /,
  // stern
  /^([a-z][\w.-]*) (?:› )?[a-z][\w.-]* (?=\[?\d{4}-\d\d-\d\d[ T][\d:]+[.,]\d)/,
  // CRI log files
  /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) std(?:out|err) [FP] /,
];

// eslint-disable-next-line no-control-regex -- color codes, also as a paste or syslog mangles them, and invisible characters
const COLORS = /(?:\u001b|\ufffd|\^\[|#033|\\u001b|\\x1b)\[[\d;]*[mK]|\[(?:0|[01];3\d|3\d)m|[\u0000\u200b\ufeff]/g;
const ENTITIES: Readonly<Record<string, string>> = {
  '&gt;': '>',
  '&lt;': '<',
  '&quot;': '"',
  '&amp;': '&',
  '&nbsp;': ' ',
};

/**
 * A line that starts with a date and a time, and has none of these characters, has nothing to remove. Most lines are
 * like that.
 */
const CLEAN = /^\[?\d{4}-\d\d-\d\d [ -"$%'-[\]_a-~]*$/;

export function unwrapLogLine(raw: string): UnwrappedLogLine {
  if (CLEAN.test(raw) && !raw.includes('[0m')) return { text: raw, origin: null };
  let text = raw
    .replace(COLORS, '')
    .replace(/<\/?(?:br|p|span|tt|div)(?: [^<>]{0,80})?\/?>/g, '')
    .replace(/&#(\d{2,3});/g, (_, code: string) => String.fromCharCode(Number(code)))
    .replace(/[\u00a0\u2007\u202f]/g, ' ')
    .replace(/&(?:gt|lt|quot|amp|nbsp);/g, (entity) => ENTITIES[entity] ?? entity)
    .replace(/^(?:\s{0,8}(?:>|`+|\*\*(?!\*)|<\/?(?:pre|code)>|\{(?:code|noformat)[^}]{0,20}\})){1,8} ?/, '');

  if (text.endsWith('`')) text = text.replace(/`{1,3}$/, '');
  let origin: string | null = null;
  for (const prefix of PREFIXES) {
    const found = prefix.exec(text);
    if (found === null) continue;
    origin ??= found[1] ?? null;
    text = text.slice(found[0].length);
  }

  return { text, origin };
}

/** Field names of Docker, journald, Logstash, ECS, log4j2, and logback. */
const FIELDS = {
  time: ['@timestamp', 'timestamp', 'time', 'ts', 'date', 'timeMillis', 'instant.epochSecond'],
  level: ['level', 'log.level', 'severity', 'loglevel', 'levelname', 'priority'],
  thread: ['thread_name', 'thread', 'threadName', 'process.thread.name'],
  logger: ['logger_name', 'logger', 'loggerName', 'log.logger', 'class'],
  message: ['log', 'MESSAGE', 'message', 'msg', 'textPayload', 'formattedMessage'],
  trace: [
    'stack_trace',
    'stacktrace',
    'stackTrace',
    'error.stack_trace',
    'exception.stacktrace',
    'exception',
    'throwable',
    'thrown.extendedStackTrace',
  ],
  origin: ['_HOSTNAME', 'kubernetes.pod_name', 'container_name', 'hostname', 'source_host', 'host.name', 'host'],
} as const;

export type JsonLogLine = Readonly<Record<keyof typeof FIELDS, string>>;

/** Reads a line of a JSON log; null for any other line. Missing fields are empty. */
export function parseJsonLogLine(text: string): JsonLogLine | null {
  const start = text.indexOf('{"');
  if (!/^[\d\s:.TZ+-]*$/.test(text.slice(0, start)) || start < 0) return null;

  const fields = new Map<string, string>();
  try {
    flatten(JSON.parse(text.slice(start).replace(/,$/, '')), '', fields);
  } catch {
    return null;
  }

  const get = (name: keyof typeof FIELDS): string => FIELDS[name].flatMap((key) => fields.get(key) ?? [])[0] ?? '';
  const thrown = ['thrown', 'thrown.cause', 'thrown.cause.cause'].flatMap((key) =>
    fields.has(`${key}.name`) ? `${fields.get(`${key}.name`)}: ${fields.get(`${key}.message`) ?? ''}` : [],
  );
  const time = get('time');
  const level = get('level');
  const thread = get('thread');
  const logger = get('logger');
  if (!FIELDS.message.some((key) => fields.has(key))) return null;
  return {
    time,
    level,
    thread,
    logger,
    message: get('message'),
    trace: get('trace') || thrown.join('\n'),
    origin: get('origin'),
  };
}

function flatten(value: unknown, path: string, into: Map<string, string>): void {
  if (typeof value === 'string' || typeof value === 'number') into.set(path, String(value));
  else if (typeof value === 'object' && value !== null && path.length < 40) {
    for (const [key, inner] of Object.entries(value)) flatten(inner, path === '' ? key : `${path}.${key}`, into);
  }
}
