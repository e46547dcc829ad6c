/** Reads logs line by line, in bounded memory, and keeps what the timeline and the diagnosis need. */

import { describePatternMatch, matchPattern, type PatternMatch } from './match-patterns.ts';
import { makeLogEntryReader, type ServerLogEntry, type LogEntryReader } from './read/entries.ts';
import { isRefusedByAll, recordAttempt } from './refusals.ts';
import { addRuleMatch } from './rule-matches.ts';
import { fillTemplate, isBelowWarnLevel, findMatchingRule, writerOf, type RuleMatch } from './rules/match.ts';
import {
  isStandalone,
  sightingKey,
  quoteLogEntry,
  attributeToSource,
  type LogEvent,
  type LogQuote,
  type LogSource,
  type LogFileSources,
  type Writable,
} from './source.ts';
import { recordFacts, recordSettings, recordState, syncLimitMs } from './states.ts';

/** Default number of events in a timeline. Later ones are only counted, and the diagnosis still covers them. */
export const TIMELINE_EVENTS_MAX = 500_000;
/**
 * Facts about elections and connections between servers can't be dropped, so a log is rejected if it has more than this
 * many per allowed event.
 */
const FACTS_PER_EVENT = 4;
const UNRECOGNIZED_MAX = 500;
const SIGHTINGS_MAX = 1000;
const SHARED_TEXTS_MAX = 5000;

export class TooManyEventsError extends Error {
  override readonly name = 'TooManyEvents';
}

export interface LogFileSummary {
  readonly name: string;
  lines: number;
  /** Lines that are neither an entry nor part of one. */
  unread: number;
  firstUnread: { readonly line: number; readonly text: string } | null;
  /** Whether any line is a log entry. */
  isLog: boolean;
  /** Whether the file is compressed and ends early or is damaged. */
  isTruncated: boolean;
}

/** A group of warnings or errors with the same wording that no rule matches. */
export interface UnrecognizedEntryGroup {
  readonly level: string;
  readonly quote: LogQuote;
  readonly source: LogSource;
  count: number;
}

export interface ParsedLogs {
  readonly eventsMax: number;
  readonly files: LogFileSummary[];
  readonly sources: LogSource[];
  readonly unrecognized: Map<string, UnrecognizedEntryGroup>;
  /** Recent texts, so that entries that say the same share one string. */
  readonly texts: Map<string, string>;
  readonly counts: {
    events: number;
    routine: number;
    omitted: number;
    facts: number;
    warnings: number;
    unrecognized: number;
  };
}

export function emptyLogs(eventsMax: number = TIMELINE_EVENTS_MAX): ParsedLogs {
  const counts = { events: 0, routine: 0, omitted: 0, facts: 0, warnings: 0, unrecognized: 0 };
  return { eventsMax, files: [], sources: [], unrecognized: new Map(), texts: new Map(), counts };
}

/** Adds a file to `logs` and returns a reader for it. The reader's `push` may throw TooManyEventsError. */
export function openLog(logs: ParsedLogs, name: string): LogEntryReader & { readonly file: LogFileSummary } {
  const file: LogFileSummary = { name, lines: 0, unread: 0, firstUnread: null, isLog: false, isTruncated: false };
  const sources: LogFileSources = { file: name, all: [], current: new Map(), named: new Map() };
  const entries = makeLogEntryReader((entry) => take(logs, file, sources, entry));
  logs.files.push(file);
  return {
    file,
    push: (line) => {
      file.lines += 1;
      entries.push(line);
    },
    end: () => {
      entries.end();
      for (const source of sources.all) {
        for (const host of source.strangers.keys()) flushHeldEntries(logs, source, host, false);
      }
      logs.sources.push(...sources.all);
    },
  };
}

function take(logs: ParsedLogs, file: LogFileSummary, sources: LogFileSources, entry: ServerLogEntry): void {
  const known = matchPattern(entry.message);
  const isText = entry.level === '' && !entry.hasTime && entry.exceptions.length === 0;
  if (isText && isEcho(sources, entry)) return;

  if (isText && known === null && matchEntry(entry, null, false) === null) recordUnreadLine(file, entry);
  else takeEntry(logs, file, sources, entry, known);

  // A line without a time or level can still be a known message, such as an error from the JVM.
  for (const { line, text } of entry.extra) {
    take(logs, file, sources, {
      ...entry,
      line,
      text,
      message: text.trim(),
      level: '',
      hasTime: false,
      context: '',
      exceptions: [],
      frames: [],
      extra: [],
    });
  }
}

/** A server that can't start logs the error, and then prints its message once more, without the reason. */
function isEcho({ current }: LogFileSources, { origin, message }: ServerLogEntry): boolean {
  const previous = current.get(origin)?.any.last;
  return previous?.message === message && previous.exception !== null;
}

function recordUnreadLine(file: LogFileSummary, { line, text }: ServerLogEntry): void {
  file.unread += 1;
  file.firstUnread ??= { line, text: text.trim().slice(0, 80) };
}

function takeEntry(
  logs: ParsedLogs,
  file: LogFileSummary,
  sources: LogFileSources,
  entry: ServerLogEntry,
  known: PatternMatch | null,
): void {
  const source = attributeToSource(sources, entry, known?.pattern ?? null);
  const quote = quoteLogEntry(file.name, entry);
  const { counts } = logs;
  source.lines += 1;
  source.hasInfo ||= isBelowWarnLevel(entry.level);
  if (source.sid !== null) source.introduction ??= quote;
  const periods = source.periods.length + source.absences.length;
  recordState(source, quote, known, entry.context);

  // Without INFO lines, nothing else keeps this election's events apart from those of the previous one.
  if (!source.hasInfo && known?.pattern.shows === 'leaves') source.latest.clear();
  source.last = quote;
  recordSettings(source, entry.message, known);
  const [exception] = entry.exceptions;
  const stated = known ?? (exception === undefined ? null : matchPattern(exception.replace(/^[\w.$]+: /, '')));
  if (stated?.pattern.isRoutine === true) {
    if (counts.routine < logs.eventsMax / 2) counts.routine += Math.max(1, recordFacts(source, entry, stated));
  } else if (stated !== null) counts.facts += recordFacts(source, entry, stated);

  counts.facts += source.periods.length + source.absences.length - periods;
  if (counts.facts > logs.eventsMax * FACTS_PER_EVENT) throw new TooManyEventsError(file.name);

  const isProbe = isPortProbe(logs, source, entry, known);
  if (isProbe !== null) explainEntry(logs, source, entry, known, isProbe);
  file.isLog ||= entry.level !== '' || known !== null || source.sightings.size > 0;
}

/**
 * Whether the entry is about a port probe, such as a health check, on the quorum port. A follower identifies itself
 * first, so a host that connects twice without doing so isn't a follower. Returns null if the entry has to wait for
 * that second connection.
 */
function isPortProbe(
  logs: ParsedLogs,
  source: LogSource,
  entry: ServerLogEntry,
  known: PatternMatch | null,
): boolean | null {
  if (!entry.context.includes('LearnerHandler-')) return false;
  const [, host, port = ''] = /LearnerHandler-\S*?\/(\S+?):(\d+)(?!:?\d)/.exec(entry.context) ?? [];
  if (host === undefined || source.learners.has(host)) return false;

  if (
    known?.pattern.shows === 'follower' ||
    (isBelowWarnLevel(entry.level) && !entry.message.includes('closing socket'))
  ) {
    source.learners.add(host);
    flushHeldEntries(logs, source, host, false);
    return false;
  }

  // Without INFO lines in the log, followers look the same as probes.
  if (source.learners.size === 0 || source.strangers.size > SIGHTINGS_MAX) return false;
  const stranger = source.strangers.get(host) ?? { port, held: [] };
  source.strangers.set(host, stranger);
  if (stranger.port === port && stranger.held !== null && stranger.held.length < 10) {
    stranger.held.push(entry);
    return null;
  }

  flushHeldEntries(logs, source, host, true);
  return true;
}

function flushHeldEntries(logs: ParsedLogs, source: LogSource, host: string, isProbe: boolean): void {
  const stranger = source.strangers.get(host);
  if (stranger === undefined) return;
  for (const entry of stranger.held ?? []) explainEntry(logs, source, entry, matchPattern(entry.message), isProbe);
  stranger.held = null;
}

function matchEntry(entry: ServerLogEntry, source: LogSource | null, isProbe: boolean): RuleMatch | null {
  return findMatchingRule(entry, {
    isClient: source?.role === 'client',
    isSyncing: source?.isSyncing ?? false,
    isProbe,
    isServer: source?.role === 'server',
    isMember: source !== null && source.period !== null,
    isStandalone: source !== null && isStandalone(source),
    release: source?.release ?? null,
    isRefusedByAll: source !== null && isRefusedByAll(source, entry.message),
    timeoutMs: source?.settings.get('timeout') ?? null,
    syncLimitMs: source === null ? null : syncLimitMs(source.settings),
  });
}

function explainEntry(
  logs: ParsedLogs,
  source: LogSource,
  entry: ServerLogEntry,
  known: PatternMatch | null,
  isProbe: boolean,
): void {
  const { level, exceptions } = entry;
  const isWarning = level !== '' && !isBelowWarnLevel(level);
  const isRoutine = known?.pattern.isRoutine === true && !isWarning && exceptions.length === 0;
  const match = isRoutine ? null : matchEntry(entry, source, isProbe);
  if (match === null && known === null && !isWarning) return;

  if (match !== null) source.role ??= writerOf(match, entry.message);
  if (match !== null && source.role === 'client') recordAttempt(source, entry.message, match);
  if (isRoutine && logs.counts.routine >= logs.eventsMax / 2) {
    if (known.pattern.text !== '') logs.counts.omitted += 1;
    return;
  }

  const said = quoteLogEntry(source.file, entry);
  const { file, line, atMs } = said;
  const message = shareText(logs, said.message);
  const exception = said.exception === null ? null : shareText(logs, said.exception);
  const quote = { file, line, atMs, message, exception };
  if (isWarning) logs.counts.warnings += 1;

  // A known message with an unknown exception is still unexplained.
  if (match === null && isWarning && (known === null || exception !== null)) {
    recordUnrecognized(logs, source, level, quote);
  }

  const text = shareText(logs, match === null ? describeEntry(message, known) : eventTitle(match, source));
  if (match !== null && match.rule.title !== '') recordRuleMatch(source, match, quote, text);

  // The fields are copied one by one, because spreading `quote` would be several times slower.
  if (text !== '') {
    recordEvent(logs, source, {
      file,
      line,
      atMs,
      message,
      exception,
      server: '',
      level,
      text,
      pattern: known?.pattern ?? null,
      match,
      repeated: 0,
    });
  }
}

/**
 * Returns an equal string that's already stored, if there is one. A message would otherwise keep its whole line in
 * memory.
 */
function shareText({ texts }: ParsedLogs, text: string): string {
  const stored = texts.get(text);
  if (stored !== undefined) return stored;

  if (texts.size >= SHARED_TEXTS_MAX) texts.clear();
  texts.set(text, text);
  return text;
}

function describeEntry(message: string, known: PatternMatch | null): string {
  if (known !== null) return describePatternMatch(known);
  return message === '' ? 'throws an exception' : `logs "${message}"`;
}

/** A rule's title as it reads after the name of the server in the timeline. */
function eventTitle({ rule, groups }: RuleMatch, { role }: LogSource): string {
  const title = rule.title.replace(/^\{who\} /, '').replace(/^\{who\}'s /, 'reports that its ');
  const text = fillTemplate(title, groups, role === 'client' ? 'this client' : 'this server');
  return title === rule.title && title !== '' ? `reports: ${text}` : text;
}

function recordUnrecognized(
  { unrecognized, counts }: ParsedLogs,
  source: LogSource,
  level: string,
  quote: LogQuote,
): void {
  const key = `${quote.message.slice(0, 100)} ${quote.exception?.slice(0, 100)}`.replace(/0x[\da-f]+|\d+/g, '#');
  const group = unrecognized.get(key) ?? { level, quote, source, count: 0 };
  group.count += 1;
  counts.unrecognized += 1;
  if (unrecognized.size < UNRECOGNIZED_MAX) unrecognized.set(key, group);
}

function recordRuleMatch(source: LogSource, match: RuleMatch, quote: LogQuote, text: string): void {
  const { sightings } = source;
  const key = sightingKey(
    match.rule.id,
    match.reach,
    sightings.size < SIGHTINGS_MAX ? (match.groups['sid'] ?? '') : '',
  );

  const bursts = sightings.get(key) ?? [];
  addRuleMatch(bursts, { match, quote, text, stateKey: stateKeyOf(source) });
  sightings.set(key, bursts);
}

function stateKeyOf({ periods, absences, connections }: LogSource): number {
  return periods.length + absences.length + connections.length;
}

/**
 * An event that repeats within this time is counted instead of listed again. Problems get a longer window, as long as
 * the server's state stays the same.
 */
const REPEAT_MS = { any: 1000, problem: 600_000 };
const RECENT_EVENTS_MAX = 5000;

function recordEvent({ counts, eventsMax }: ParsedLogs, source: LogSource, event: Writable<LogEvent>): void {
  const { latest } = source;
  const key =
    event.exception === null || event.match?.rule.weight === 'harmless'
      ? event.text
      : `${event.text} ${event.exception}`;

  const before = latest.get(key);
  const changes = stateKeyOf(source);
  const isProblem = (event.match !== null || event.pattern === null) && before?.changes === changes;
  if (before !== undefined && event.atMs - before.atMs < (isProblem ? REPEAT_MS.problem : REPEAT_MS.any)) {
    before.first.repeated += 1;
    before.atMs = event.atMs;
  } else if (counts.events >= eventsMax) counts.omitted += 1;
  else {
    if (latest.size >= RECENT_EVENTS_MAX) latest.clear();
    latest.set(key, { first: event, atMs: event.atMs, changes });
    source.events.push(event);
    counts.events += 1;
  }
}
