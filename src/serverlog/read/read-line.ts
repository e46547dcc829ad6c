/**
 * Finds the time, level, and message of a log line in any layout. The level is the anchor, and the other fields are
 * recognized by their shape.
 */

import { findTimestamp, type Timestamp } from './timestamp.ts';

export interface LogLine {
  readonly stamp: Pick<Timestamp, 'day' | 'ms'> | null;
  /** Empty if the layout has no level. */
  readonly level: string;
  readonly message: string;
  /** Everything around the message, including the thread and the logger. */
  readonly context: string;
}

const LEVEL =
  /(?<![\w.$/=])(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL|SEVERE)(?![\w.$])|(?<=:ZOO_)(?:DEBUG|INFO|WARN|ERROR)(?=@)|(?<=\[)(?:debug|info|warn|error)(?= ?\])|(?<= <)(?:Trace|Debug|Information|Warning|Error|Fatal)(?=> )/;
const HEAD_MAX = 400;

export function normalizeLogLevel(word: string): string {
  const level = word.toUpperCase();
  if (level === 'INFORMATION') return 'INFO';
  return level === 'WARNING' ? 'WARN' : level === 'SEVERE' ? 'ERROR' : level;
}

/** Returns null if the line has neither a level nor a leading timestamp. */
export function parseLogLine(text: string): LogLine | null {
  const found = LEVEL.exec(text);
  if (found === null || found.index > HEAD_MAX) return parseLineWithoutLevel(text);

  const head = text.slice(0, found.index);
  const { rest, trailer } = splitTrailer(text.slice(found.index + found[0].length));
  let stamp = findTimestamp(head);

  // A wrapper, such as a build tool, may put its own level in front of the line.
  const inner = /^[\]\s:|-]*\[?\d[\d/-]{7,9}[ T]\d\d:.{0,60}?\b(?:INFO|WARN|ERROR)\b/.test(rest)
    ? parseLogLine(rest + trailer)
    : null;
  if (inner !== null) return inner;

  // Without a timestamp, a level in the middle of a sentence is just a word.
  if (stamp === null && /[a-z]{2} [a-z]+ $/i.test(head)) return null;
  let start = fieldsEnd(rest, 0);
  if (stamp === null) {
    const later = findTimestamp(rest.slice(0, start + 32));
    if (later !== null && later.start <= start + 1) {
      [stamp, start] = [later, fieldsEnd(rest, Math.max(start, later.end))];
    }
  }

  return makeLogLine(stamp, normalizeLogLevel(found[0]), head + trailer, rest, start);
}

function parseLineWithoutLevel(text: string): LogLine | null {
  const stamp = findTimestamp(text.slice(0, 48));
  if (stamp === null || /[A-Za-z]{4}/.test(text.slice(0, stamp.start))) return null;
  const { rest, trailer } = splitTrailer(text);
  return makeLogLine(stamp, '', trailer, rest, fieldsEnd(rest, stamp.end));
}

/** Kafka's layout puts the logger after the message, and Strimzi's adds the thread. Others append the calling method. */
const TRAILER =
  / \((?:[a-z][\w$]*\.)+[A-Z][\w$]*(?::\d+)?\)(?: \[.*\])?\s*$| \| (?:[a-z]\w*\.)+[\w$.<>]+\([\w.:]+\)\s*$/;

function splitTrailer(text: string): { readonly rest: string; readonly trailer: string } {
  const end = (text.includes(' (') || text.includes(' | ') ? TRAILER.exec(text)?.index : undefined) ?? text.length;
  return { rest: text.slice(0, end), trailer: text.slice(end) };
}

function makeLogLine(stamp: Timestamp | null, level: string, around: string, rest: string, start: number): LogLine {
  return { stamp, level, message: rest.slice(start).trim(), context: around + rest.slice(0, start) };
}

const FIELD = new RegExp(
  [
    // Separators
    String.raw`[\s:|\],~–]+|^>|-+(?=[\s[])|-+$`,
    // A process ID
    String.raw`\d+ (?=---|\[)`,
    // A logger with its package, unless it's an exception
    String.raw`(?:[a-z][\w$]*\.)+(?![\w$]*(?:Exception|Error)\b)[A-Z][\w$]*(?:\.\w+)?(?:[:@]\d+|\(\d+\))?(?=[\s:|[(]|$)`,
    // A logger or thread without a package, which can be recognized only by the separator after it
    String.raw`(?![\w$]*(?:Exception|Error)\b)[A-Z][a-z]+[A-Z][\w$]*(?:\.java)?(?:[:@]\d+)?(?=\s*[:|] |\s+- |\s+\[)`,
    String.raw`[\w$.@/:()-]+(?=\s+- )|\S+(?=\s+\| )`,
    // The function and line in the C client's log, and kazoo's logger
    String.raw`@\w+@\d+:|kazoo\.[a-z.]+`,
  ].join('|'),
  'y',
);

/** Skips threads, loggers, and separators, and returns where the message begins. */
function fieldsEnd(text: string, from: number): number {
  let at = from;
  while (at < HEAD_MAX) {
    FIELD.lastIndex = at;
    const next = '[({<'.includes(text[at] ?? ' ') ? groupEnd(text, at) : FIELD.test(text) ? FIELD.lastIndex : at;
    if (next === at) break;

    at = next;
    // In ZooKeeper's own layout, the message follows at once.
    if (text.startsWith('] - ', at - 1) && /@[\d?]+$/.test(text.slice(Math.max(0, at - 9), at - 1))) return at + 3;
  }
  return at;
}

/** Thread names nest brackets, as in [QuorumPeer[myid=1](secure=[0:0:0:0:0:0:0:0]:2181)]. */
function groupEnd(text: string, from: number): number {
  const open = text[from] ?? '';
  const close = '])}>'['[({<'.indexOf(open)] ?? '';
  let depth = 0;
  for (let at = from; at < text.length && at < from + HEAD_MAX; at += 1) {
    if (text[at] === open) depth += 1;
    else if (text[at] === close && (depth -= 1) === 0) return at + 1 + extraClosers(text, at + 1, close);
  }

  return from;
}

/** Spring Boot cuts off the start of long thread names, which leaves their brackets unbalanced. */
function extraClosers(text: string, from: number, close: string): number {
  return close === ']' ? (/^[^\s[\]]{1,60}\]/.exec(text.slice(from, from + 61))?.[0].length ?? 0) : 0;
}
