/** Attributes log entries to processes. A source is everything that one process wrote to one file. */

import type { VoteArrivalTimes } from './clock-skew.ts';
import type { LoggedFact } from './facts.ts';
import type { LoggedState, LogPattern, ServerState } from './log-patterns.ts';
import type { ServerLogEntry } from './read/entries.ts';
import type { RuleMatches } from './rule-matches.ts';
import type { RuleMatch } from './rules/match.ts';
import type { Reach } from './rules/rule.ts';

/** A quoted log entry. */
export interface LogQuote {
  readonly file: string;
  /** Line number in `file`, from 1. */
  readonly line: number;
  readonly atMs: number;
  readonly message: string;
  /** The last `Caused by`, or else the exception; null if there is none. */
  readonly exception: string | null;
}

export interface LogEvent extends LogQuote {
  readonly server: string;
  readonly level: string;
  /** What happened, without the subject where that's the server. For an unrecognized warning, it quotes the message. */
  readonly text: string;
  readonly pattern: LogPattern | null;
  readonly match: RuleMatch | null;
  /** Number of repetitions that were merged into this event. */
  readonly repeated: number;
}

export interface TimeSpan {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Time that a server spent in one state, as far as its log shows. */
export interface StatePeriod extends TimeSpan {
  readonly state: ServerState;
  /** The server that a follower follows, if the votes in its log show that. */
  readonly leader?: string;
}

/** Time between two consecutive entries of a server that may be the leader. */
export interface LogSilence {
  readonly before: LogQuote;
  readonly after: LogQuote;
}

export type Writable<T> = { -readonly [K in keyof T]: T[K] };

export interface LogSource {
  readonly file: string;
  readonly origin: string | null;
  /** Null until an entry shows whether a server or a client wrote it. */
  role: 'server' | 'client' | null;
  sid: string | null;
  host: string | null;
  release: string | null;
  readonly settings: Map<string, number>;
  lines: number;
  /** Whether any entry is below the level WARN. */
  hasInfo: boolean;
  /** The first entry that names the server's ID. */
  introduction: LogQuote | null;
  readonly firstMs: number;
  last: LogQuote;
  readonly events: Writable<LogEvent>[];
  /** The latest event with each text, when it last repeated, and how many state changes came before it. */
  readonly latest: Map<string, { readonly first: Writable<LogEvent>; atMs: number; readonly changes: number }>;
  /** For each rule and peer, the entries that match, in bursts. */
  readonly sightings: Map<string, RuleMatches[]>;
  state: LoggedState | null;
  /** The server that it would follow if its election ended now; null if no vote has shown that. */
  candidate: string | null;
  isSyncing: boolean;
  readonly periods: Writable<StatePeriod>[];
  /** The period that the next entry extends; null while no process runs. */
  period: Writable<StatePeriod> | null;
  /** Times without a running process. They begin at -Infinity before the first one, and end at Infinity after the last. */
  readonly absences: Writable<TimeSpan>[];
  readonly silences: LogSilence[];
  /** Number of entries in `silences` that belong to earlier periods. */
  settledSilences: number;
  readonly facts: LoggedFact[];
  /** The latest fact about contact with each of the other servers. */
  readonly contacts: Map<string, LoggedFact>;
  readonly voteArrivals: VoteArrivalTimes;
  /** When a client got a session, each time. */
  readonly connections: number[];
  /** For each server that a client has failed to use since then, whether it refused the latest connection. */
  readonly refusals: Map<string, boolean>;
  /** The follower that each of a leader's LearnerHandler threads serves, by the thread's name. */
  readonly handlers: Map<string, string>;
  /** Hosts that have identified themselves on this server's quorum port. */
  readonly learners: Set<string>;
  /**
   * Hosts that connected to the quorum port without identifying themselves, with the log entries of their first
   * connection. `held` is null once it's known whether the host is a probe.
   */
  readonly strangers: Map<string, { readonly port: string; held: ServerLogEntry[] | null }>;
}

/** The sources of one file. */
export interface LogFileSources {
  readonly file: string;
  readonly all: LogSource[];
  /** For each origin, the source that wrote its previous entry, and the latest source that is a server. */
  readonly current: Map<string | null, { any: LogSource; server: LogSource | null }>;
  readonly named: Map<string, LogSource>;
}

const OWN_ID = /myid[=:](\d{1,10})(?![\d.])/;
const OWN_ID_IN_MESSAGE = /(?:quorum peer, myid=|[Mm]y id = +|^My id )(\d{1,10})\b/;
const CLIENT =
  /ClientCnxn|-SendThread|-EventThread|[Cc]urator|ZkClient|kazoo|:ZOO_|StaticHostProvider|ZooKeeperSaslClient|zookeeper\.ZooKeeper\b|:ZooKeeper@/;
const CLIENT_MESSAGE =
  /^(?:Client environment:|Client session timed out|Session 0x\w+ for se|Opening socket connection|Unable to read additional data from server|Unable to reconnect to ZooKeeper|Socket error occurred)/;
const SERVER =
  /zookeeper\.server\.|o\.a\.z\.s\.|Quorum|ServerCnxn|ZooKeeperServer|Learner|SyncThread|RequestProcessor|FastLeaderElection/;
/** Threads write slightly out of order. A longer step back in time means that another log begins. */
const STEP_BACK_MS = 2000;
/** Bounds the work for input in which every line seems to come from somewhere else. */
const SOURCES_MAX = 2000;

export function attributeToSource(
  sources: LogFileSources,
  entry: ServerLogEntry,
  pattern: LogPattern | null,
): LogSource {
  const { context, message, origin, frames } = entry;
  const isClient =
    pattern?.isClient === true || CLIENT.test(context) || CLIENT_MESSAGE.test(message) || isClientTrace(entry);
  const sid = isClient ? null : (OWN_ID.exec(context)?.[1] ?? OWN_ID_IN_MESSAGE.exec(message)?.[1] ?? null);
  const isServer =
    !isClient &&
    (sid !== null || pattern !== null || SERVER.test(context) || frames.some((frame) => SERVER.test(frame)));
  const current = sources.current.get(origin);
  const leader = sid === null && context.includes('LearnerHandler') ? findLeaderSource(sources, entry) : undefined;
  const before = leader ?? (isServer ? (current?.server ?? current?.any) : current?.any) ?? null;
  const key = isClient ? `${origin} client` : sid === null ? null : `${origin} ${sid}`;
  const isBack = before !== null && entry.hasTime && entry.atMs < before.last.atMs - STEP_BACK_MS;
  const fits =
    before !== null &&
    (isClient
      ? before.role === null
      : !(isServer && before.role === 'client') &&
        (sid === null ? !isBack || before.sid === null : before.sid === null));

  const source = (key === null ? undefined : sources.named.get(key)) ?? (fits ? before : newSource(sources, entry));
  if (key !== null) sources.named.set(key, source);
  source.role ??= isClient ? 'client' : isServer ? 'server' : null;
  source.sid ??= sid;
  if (source !== current?.any) {
    sources.current.set(origin, { any: source, server: source.role === 'server' ? source : (current?.server ?? null) });
  } else if (source.role === 'server') current.server = source;

  return source;
}

/** When several servers share a JVM, a leader's threads carry no ID, and the previous line may be anyone's. */
function findLeaderSource({ named }: LogFileSources, { origin, message, atMs }: ServerLogEntry): LogSource | undefined {
  const servers = [...named.values()].filter(
    (each) => each.origin === origin && each.sid !== null && Math.abs(each.last.atMs - atMs) < STEP_BACK_MS,
  );
  const learner = /sid: (\d+)/.exec(message)?.[1];
  const candidates = servers.filter(({ sid, state }) => sid !== learner && state !== 'following');
  return servers.length < 2
    ? undefined
    : (candidates.find(({ state }) => state === 'leading') ?? (candidates.length === 1 ? candidates[0] : undefined));
}

function isClientTrace({ frames, exceptions, context }: ServerLogEntry): boolean {
  if (exceptions.length === 0 || SERVER.test(context) || frames.some((frame) => SERVER.test(frame))) return false;
  return frames.some((frame) => CLIENT.test(frame)) || exceptions.some((each) => each.includes('KeeperErrorCode'));
}

function newSource({ file, all }: LogFileSources, entry: ServerLogEntry): LogSource {
  const last = all.at(-1);
  if (last !== undefined && all.length >= SOURCES_MAX) return last;

  const source: LogSource = {
    file,
    origin: entry.origin,
    role: null,
    sid: null,
    host: null,
    release: null,
    settings: new Map(),
    lines: 0,
    hasInfo: false,
    introduction: null,
    firstMs: entry.atMs,
    last: quoteLogEntry(file, entry),
    events: [],
    latest: new Map(),
    sightings: new Map(),
    state: null,
    candidate: null,
    isSyncing: false,
    periods: [],
    period: null,
    absences: [],
    silences: [],
    settledSilences: 0,
    facts: [],
    contacts: new Map(),
    voteArrivals: new Map(),
    connections: [],
    refusals: new Map(),
    handlers: new Map(),
    learners: new Set(),
    strangers: new Map(),
  };

  all.push(source);
  return source;
}

const QUOTED_MAX = 400;

export function quoteLogEntry(file: string, { line, atMs, message, exceptions }: ServerLogEntry): LogQuote {
  const exception = exceptions.at(-1);
  return {
    file,
    line,
    atMs,
    message: truncateQuote(message),
    exception: exception === undefined ? null : truncateQuote(exception),
  };
}

function truncateQuote(text: string): string {
  return text.length > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…` : text;
}

const STANDALONE_KEYS = ['standalone', 'single-server-line'].map((rule) => sightingKey(rule, 'server', ''));

/** Whether the log says that the server runs alone, and it has held no election since. */
export function isStandalone({ sightings, period }: LogSource): boolean {
  return period === null && STANDALONE_KEYS.some((key) => sightings.has(key));
}

export function sightingKey(rule: string, reach: Reach, peer: string): string {
  return `${rule} ${reach} ${peer}`;
}
