/** User-facing text for the history of one client. */
import type { Action } from '../actions/action.ts';
import { formatCount, pluralize } from '../base/english.ts';
import type { NameLookup } from '../ensemble/names.ts';
import type { ZnodeChange } from '../ensemble/txn-view.ts';
import { describeReasonCode } from './narration/zab.ts';
import { timeSpanText } from './time.ts';

const ZNODE_CHANGE_TEXT: Readonly<Record<ZnodeChange, string>> = {
  create: 'was created',
  'create-ephemeral': 'was created',
  delete: 'was deleted',
  setData: 'was updated',
};

/** A path can be a megabyte long. Its two ends identify it. */
function shortenLongWords(text: string): string {
  return text.replace(/\S{250,}/g, (word) => `${word.slice(0, 60)}…${/.{0,20}\d*$/.exec(word.slice(-40))?.[0] ?? ''}`);
}

export const CLIENT_HISTORY_TEXT = {
  connects: (server: string): string => `connects to ${server}`,
  process: { pause: 'is paused', resume: 'resumes', kill: 'is killed', start: 'starts' },
  leaves: 'closes its connection',
  leavesAfter: (cause: string): string => `closes its connection (${cause})`,
  lost: (cause: string): string => `is disconnected because ${cause}`,
  fails: (server: string, cause: string): string => `can't connect to ${server} because ${cause}`,
  failsAgain: (times: number, reasons: number): string =>
    `${times === 1 ? 'one more attempt to connect fails' : `${times} more attempts to connect fail`} for the same ${reasons === 1 ? 'reason' : 'reasons'}`,
  losesAgain: (times: number): string => `reconnects ${times} more times, and is disconnected each time for the same reason`,
  finished: 'is disconnected after the last reply',
  summary: (name: string, sessions: number, calls: number, losses: number, warnings: number): string =>
    `${name}: ${pluralize(sessions, 'session')}, ${pluralize(calls, 'request')}, ${pluralize(losses, 'lost connection')}, ${warnings === 0 ? 'no warnings' : pluralize(warnings, 'warning')}`,
  neverCommitted: 'The expiry is never committed, so the session survives.',
  call: (operation: string, answer: string | null, us: number): string =>
    shortenLongWords(answer === null ? `${operation} → no reply` : `${operation} → ${answer} (${timeSpanText(us)})`),
  missed: (path: string, change: ZnodeChange, changes: string): string =>
    `never learns that ${path} ${ZNODE_CHANGE_TEXT[change]} (${changes})`,
  tookEffect: (path: string, change: ZnodeChange): string => shortenLongWords(`It took effect: ${path} ${ZNODE_CHANGE_TEXT[change]}.`),
  unreplaced: (path: string): string =>
    shortenLongWords(`has a new session, but never replaces ${path}, which was deleted with the old one`),
  successor: (name: string, path: string): string => `${name} takes over and now owns ${path}`,
  again: (kind: string, times: number): string => `${kind} ${times === 1 ? 'once more' : `${times} more times`}`,
} as const;

function resetByFault(verb: string): string {
  return `a \`${verb}\` fault reset the connection`;
}

/** Causes of a lost connection, as clauses. */
export const CONNECTION_LOSS_TEXT = {
  cutOff: "it's cut off from all servers",
  partitioned: (server: string): string => `a partition separates it from ${server}`,
  paused: (server: string): string => `${server} is paused`,
  down: (server: string): string => `${server} is down`,
  restarted: (server: string): string => `${server} was restarted`,
  starting: (server: string): string => `${server} has just started and isn't serving yet`,
  noQuorum: (server: string, fault: string | null): string => `${server} left the quorum${fault === null ? '' : ` after ${fault}`}`,
  expired: 'its session expired',
  reset: resetByFault,
  redirected: (server: string): string => `a \`move\` fault sends it to ${server}`,
  tooLong: (bytes: number, limit: number, watches: number): string =>
    `its request${watches === 0 ? '' : ` to restore ${pluralize(watches, 'watch', 'watches')}`} has ${formatCount(bytes)} bytes, which exceeds jute.maxbuffer (${formatCount(limit)})`,
  tooMany: (server: string, host: string, setting: string, limit: number): string =>
    `${server} already has ${pluralize(limit, 'connection')}${setting === 'maxCnxns' ? '' : ` from ${host}`} (${setting})`,
  ahead: (server: string, seen: string, last: string): string => `it has seen zxid ${seen}, but ${server} is only at ${last}`,
  moved: 'its session has moved to another connection',
  badPassword: "the session's password is wrong",
  rejected: (server: string, error: string): string => `${server} hangs up after replying ${error}`,
  closedBy: (server: string, why: string): string =>
    SERVER_CLOSE_TEXT[why]?.(server) ?? `${server} rejected what it sent (${describeReasonCode(why)})`,
} as const;

/** The reasons of `closeConnection`, and the faults that reset a connection. Any other reason describes bytes that the server couldn't read. */
const SERVER_CLOSE_TEXT: Readonly<Record<string, (server: string) => string>> = {
  'lose-reply': () => resetByFault('lose-reply'),
  'lose-request': () => resetByFault('lose-request'),
  'not-serving': (server) => `${server} wasn't serving clients`,
  'server-shutdown': (server) => `${server} stopped serving clients`,
  'session-closed': () => 'its session was closed',
  expired: () => 'its session expired',
  'stale-request': (server) => `${server} dropped a stale request`,
  'not-read-only-client': (server) => `${server} is in read-only mode, which the client doesn't accept`,
  'session-of-all-servers': (server) => `${server} is in read-only mode, so it can't resume the session`,
  'client-reconnect': () => 'another connection resumed its session',
  'client-silent': (server) => `${server} heard nothing from it for too long`,
  'failed-handshake': (server) => `${server} couldn't establish a secure connection`,
};

const SERVER_FAULT_TEXT: Readonly<Partial<Record<Action['type'], string>>> = {
  kill: 'was killed',
  stop: 'was stopped',
  'power-loss': 'lost power',
  pause: 'was paused',
};

/** Describes a past fault as a clause. */
export function describeFault(fault: Action, w: NameLookup): string {
  const done = SERVER_FAULT_TEXT[fault.type];
  if (done !== undefined && 'node' in fault) return `${w.node(fault.node)} ${done}`;
  if (fault.type === 'partition' || fault.type === 'cut') return 'the network was partitioned';
  return `a \`${fault.type}\` fault${'node' in fault ? ` on ${w.node(fault.node)}` : ''}`;
}

/** User-facing text for the report about one client. */
export const CLIENT_REPORT_TEXT = {
  about: (scenario: string, calls: number): string =>
    `This page follows one client through "${scenario}", across all its connections. It made ${calls} ${calls === 1 ? 'request' : 'requests'}.`,
  violated: (property: string, at: string, explanation: string): string => `**${property}** was violated at ${at}: ${explanation}.`,
  turns: 'Key events',
  quiet: "Its session stayed alive, and it didn't miss any changes to the data it had read.",
  history: 'Timeline',
} as const;
