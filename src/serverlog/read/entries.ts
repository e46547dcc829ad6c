/** Groups lines into log entries: a message with its wrapped lines and its stack trace. */

import { matchPattern } from '../match-patterns.ts';
import { normalizeLogLevel, parseLogLine, type LogLine } from './read-line.ts';
import { DAY_MS, findTimestamp } from './timestamp.ts';
import { parseJsonLogLine, unwrapLogLine, type JsonLogLine } from './unwrap.ts';

export interface ServerLogEntry {
  /** Milliseconds since 1970 by the writer's clock. An entry without a time has that of the entry before it. */
  readonly atMs: number;
  readonly hasTime: boolean;
  /** Empty if the line has none. */
  readonly level: string;
  readonly message: string;
  /** Everything around the message, including the thread and the logger. */
  readonly context: string;
  readonly origin: string | null;
  /** Line number, from 1. */
  readonly line: number;
  /** The first line, without prefixes. */
  readonly text: string;
  /** The exception, followed by each `Caused by`. */
  readonly exceptions: readonly string[];
  readonly frames: readonly string[];
  /** Lines that follow the message and are neither an entry nor part of a stack trace. */
  readonly extra: readonly { readonly line: number; readonly text: string }[];
}

interface DraftEntry extends ServerLogEntry {
  readonly exceptions: string[];
  readonly frames: string[];
  readonly extra: ServerLogEntry['extra'][number][];
}

export interface LogEntryReader {
  readonly push: (raw: string) => void;
  readonly end: () => void;
}

interface ReaderState {
  readonly emit: (entry: ServerLogEntry) => void;
  /** The unfinished entry of each origin, such as a container. Containers interleave their stack traces. */
  readonly open: Map<string | null, DraftEntry>;
  line: number;
  atMs: number | null;
  /** The previous line, in case this one continues it. */
  previous: { readonly length: number; readonly kind: 'message' | 'exception' | 'frame' | 'other' };
  /** Width at which a terminal wrapped earlier lines. */
  width: number;
}

export function makeLogEntryReader(emit: (entry: ServerLogEntry) => void): LogEntryReader {
  const reading: ReaderState = {
    emit,
    open: new Map(),
    line: 0,
    atMs: null,
    previous: { length: 0, kind: 'other' },
    width: 0,
  };
  return {
    push: (raw) => {
      reading.line += 1;
      const { text, origin } = unwrapLogLine(raw);
      const json = text.includes('{"') ? parseJsonLogLine(text) : null;
      if (json !== null) takeJson(reading, json, origin);
      else for (const part of split(text)) take(reading, part, origin);
    },
    end: () => {
      for (const entry of reading.open.values()) emit(entry);
      reading.open.clear();
    },
  };
}

/** Matches where an entry, an exception, or a stack frame begins in pasted text that has lost its line breaks. */
const LOST_LINE_BREAK =
  /(?<=\S) +(?=\[?\d{4}-\d\d-\d\d[ T][\d:]{8}[.,]\d{3}\]? (?:\[[^ ]{0,80}\] )?(?:- )?\[?(?:INFO|WARN|ERROR)\b|at [\w$./]+\.[\w$<>]+\([\w .$]+(?::\d+)?\)|Caused by: [a-z]+\.)|(?<=[\w\])] )(?<!by: )(?=javax?\.[a-z.]+[A-Z]\w+(?:Exception|Error)\b.{0,200} (?:at [\w$./]+\(|\[?\d{4}-\d\d-\d\d[ T]))/;

function split(text: string): string[] {
  if (text.length < 200) return [text];
  const [first = '', ...more] = text.split(LOST_LINE_BREAK);
  // What precedes the first entry is a prefix.
  return more.length > 0 && !/[a-z]{3} |INFO|WARN|ERROR/.test(first) && /^\[?\d/.test(more[0] ?? '')
    ? more
    : [first, ...more];
}

function takeJson(reading: ReaderState, json: JsonLogLine, prefix: string | null): void {
  const origin = prefix ?? (json.origin || null);
  const [message = '', ...below] = `${json.message}\n${json.trace}`
    .split(/\r?\n/)
    .map((line) => unwrapLogLine(line).text);
  if (json.level === '' || (parseLogLine(message)?.stamp ?? null) !== null) take(reading, message, origin);
  else {
    const epoch = Number(json.time) * (Number(json.time) < 1e11 ? 1000 : 1);
    const stamp = epoch > 0 ? { day: 0, ms: Math.round(epoch) } : findTimestamp(json.time);
    const level = normalizeLogLevel(json.level);
    const context = `[${json.thread}] ${json.logger}`;
    beginEntry(reading, { stamp, level, message, context }, `${json.time} ${level} ${context} - ${message}`, origin);
  }
  for (const line of below) take(reading, line, origin);
}

const FRAME =
  /(?:^|\s)(?:at [\w$./<>@-]+ ?\(|\.\.\. \d+ (?:more|common frames))|^\s*at(?: [\w$./]*)?$|^\d+\. .* @ 0x[\da-f]+/;
const EXCEPTION =
  /(?:^\s*|Caused by: |Exception in thread ".{0,200}" |(?<=[\s\]:|!])(?=(?:[a-z]\w*\.){2}))((?:(?:[a-z]\w*\.)*[A-Z][\w$]*|java\.lang\.)(?:Exception|Error|Throwable)(?:\$\w+)?(?::.*|\s*$))/;
/** Lines to ignore: blank lines, horizontal rules, ellipses, and the configuration that some messages print. */
const FILLER =
  /^[\s.…=_*#[\]-]*$|^\s*(?:server\.\d+|version|group\.\d+|weight\.\d+)=|^(?:log|text|java|bash|shell|console)$/;
/** What the start script, nohup, the JVM, and the purge task print beside the log when all is well. */
const CONSOLE_NOTICE =
  /^(?:(?:ZooKeeper )?JMX enabled by default|Using config: |Starting zookeeper \.\.\. STARTED|nohup: (?:ignoring input|appending output|redirecting stderr)|(?:NOTE: )?Picked up \w*JAVA\w*_OPTIONS: |Removing file: )/;
const LINES_PER_ENTRY_MAX = 40;

function take(reading: ReaderState, text: string, origin: string | null): void {
  const { previous } = reading;
  const entry =
    reading.open.get(origin) ??
    (origin === null && reading.open.size === 1 ? [...reading.open.values()][0] : undefined);
  const line = /^\s*(?:at |Caused by: |[a-z]+\.[a-z]+\.[\w.$]+:)/.test(text) ? null : parseLogLine(text);
  const isBare = line === null || line.level === '';
  const isFrame = isBare && FRAME.test(text);
  const exception = isBare && !isFrame ? EXCEPTION.exec(text)?.[1]?.trim() : undefined;
  const kind = isFrame ? 'frame' : exception !== undefined ? 'exception' : line === null ? 'other' : 'message';
  reading.previous = { length: text.length, kind };
  if (isFrame) pushIfRoom(entry?.frames, text.trim());
  else if (exception !== undefined) {
    if (text.includes('Suppressed: ')) return;
    // A second stack trace, or one after a routine line, was printed on its own.
    const isNew =
      entry === undefined ||
      text.includes('Exception in thread "') ||
      (entry.frames.length > 0 && !text.includes('Caused by'));

    const owner = isNew
      ? beginEntry(reading, { stamp: line?.stamp ?? null, level: 'ERROR', message: '', context: '' }, text, origin)
      : entry;
    if (owner.exceptions.length === LINES_PER_ENTRY_MAX) owner.exceptions.pop();
    owner.exceptions.push(exception);
  } else if (line !== null) beginEntry(reading, line, text, origin);
  else if (!FILLER.test(text) && !CONSOLE_NOTICE.test(text)) takeText(reading, entry, text, origin, previous);
}

/** Takes a line that is neither the start of an entry nor part of a stack trace. */
function takeText(
  reading: ReaderState,
  entry: DraftEntry | undefined,
  text: string,
  origin: string | null,
  previous: ReaderState['previous'],
): void {
  if (entry !== undefined && rejoinWrappedLine(reading, entry, text, previous)) {
    reading.previous = { length: text.length, kind: previous.kind };
  } else if (entry !== undefined && previous.kind !== 'other' && entry.frames.length === 0) {
    entry.extra.push({ line: reading.line, text });
  } else beginEntry(reading, { stamp: null, level: '', message: text.trim(), context: '' }, text, origin);
}

function pushIfRoom(list: string[] | undefined, text: string): void {
  if (list !== undefined && list.length < LINES_PER_ENTRY_MAX) list.push(text);
}

function beginEntry(
  reading: ReaderState,
  { stamp, level, message, context }: LogLine,
  text: string,
  origin: string | null,
): DraftEntry {
  const before = reading.open.get(origin);
  if (before !== undefined) reading.emit(before);
  if (stamp !== null) reading.atMs = timeOf(stamp, reading.atMs);
  const { atMs, line } = reading;
  const entry = {
    atMs: atMs ?? 0,
    hasTime: stamp !== null,
    level,
    message,
    context,
    origin,
    line,
    text,
    exceptions: [],
    frames: [],
    extra: [],
  };

  reading.open.set(origin, entry);
  return entry;
}

/** A time without a date belongs to the day that puts it closest to the previous entry. */
function timeOf({ day, ms }: NonNullable<LogLine['stamp']>, previousMs: number | null): number {
  return (day ?? (previousMs === null ? 0 : Math.round((previousMs - ms) / DAY_MS))) * DAY_MS + ms;
}

const TERMINAL_WIDTHS = [80, 100, 120, 132, 160];
/** Mail programs wrap at 72 to 80 columns, but a long thread name can leave a much shorter line. */
const WRAPPED_LINE_LENGTHS = { least: 30, most: 250, joinedMost: 2000 };

/** Appends a line to the one before it, if a terminal or a mail program seems to have wrapped it there. */
function rejoinWrappedLine(
  reading: ReaderState,
  entry: DraftEntry,
  text: string,
  { length, kind }: ReaderState['previous'],
): boolean {
  if (kind === 'other' || length < WRAPPED_LINE_LENGTHS.least || length > WRAPPED_LINE_LENGTHS.most) return false;
  const isCut = length === reading.width || TERMINAL_WIDTHS.includes(length);
  if (kind === 'frame') return isCut || /^\S+\)/.test(text);

  if (kind === 'exception') {
    const last = entry.exceptions.at(-1) ?? '';
    if ((!isCut && length > 80) || (!isCut && length < 60) || last.length > WRAPPED_LINE_LENGTHS.joinedMost) {
      return false;
    }
    entry.exceptions.splice(-1, 1, `${last}${isCut ? '' : ' '}${text}`);
    return true;
  }

  if (entry.text.length > WRAPPED_LINE_LENGTHS.joinedMost) return false;
  const isKnown = (line: { readonly message: string } | null): boolean =>
    line !== null && matchPattern(line.message) !== null;
  const tight = entry.text + text;
  const spaced = `${entry.text} ${text}`;
  const isUnfinished = !isKnown(entry);
  const known = isUnfinished || isCut ? [tight, spaced].find((each) => isKnown(parseLogLine(each))) : undefined;
  const isOpen = isUnfinished && (entry.message === '' || (length <= 80 && /^[a-z[]/.test(text)));
  const joined = known ?? (isCut && isUnfinished ? tight : isOpen ? spaced : null);
  const line = joined === null ? null : parseLogLine(joined);
  if (joined === null || line === null) return false;

  if (known === tight) reading.width = length;
  reading.open.set(entry.origin, { ...entry, message: line.message, context: line.context, text: joined });
  return true;
}
