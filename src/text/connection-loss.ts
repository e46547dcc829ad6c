/** Words a lost connection for every interface: what the client saw, and why that happened. */

import { verbOfAction } from '../actions/action-verb.ts';
import type { Action } from '../actions/action.ts';
import { unreachable } from '../base/assert.ts';
import { formatCount, pluralize } from '../base/english.ts';
import type { NameLookup } from '../ensemble/names.ts';
import type { LongReply, LossReason } from '../zookeeper/client/note.ts';
import { describeReasonCode } from './narration/zab.ts';

export type ConnectionLoss =
  | { readonly why: 'cut-off' | 'client-paused' | 'expired' | 'moved' | 'bad-password' }
  | {
      readonly why: 'partitioned' | 'paused' | 'down' | 'restarted' | 'starting' | 'redirected' | 'reconfigured';
      readonly server: string;
    }
  | { readonly why: 'crashed'; readonly server: string; readonly verb: Action['type'] }
  /** `fault` is from `describeFault`. */
  | { readonly why: 'left-quorum'; readonly server: string; readonly fault: string | null }
  | { readonly why: 'reset'; readonly verb: 'close' | 'break' | 'lose-reply' | 'lose-request' }
  | { readonly why: 'too-long'; readonly bytes: number; readonly limit: number; readonly watches: number }
  | {
      readonly why: 'too-many';
      readonly server: string;
      readonly host: string;
      readonly setting: string;
      readonly limit: number;
    }
  | { readonly why: 'ahead'; readonly server: string; readonly seen: string; readonly last: string }
  | { readonly why: 'rejected'; readonly server: string; readonly error: string }
  | { readonly why: 'closed'; readonly server: string; readonly code: string };

export const DISCONNECT_REASONS: Readonly<Record<LossReason | 'session-expired' | 'session-timeout', string>> = {
  refused: 'the connection was refused',
  eof: 'the server closed the connection',
  reset: 'the connection was reset',
  'unknown-host': "the server's host name doesn't resolve",
  'connect-timeout': 'the connection attempt timed out',
  'read-timeout': describeSilence('it', 'the server'),
  'reply-too-long': "a reply was longer than the client's own jute.maxbuffer",
  'unexpected-reply': "it received a reply it didn't ask for",
  'xid-out-of-order': 'a reply arrived out of order',
  'read-write-found': 'it found a read-write server',
  moved: 'it was moved to another server',
  disconnected: 'it was told to disconnect',
  'session-expired': 'its session has expired',
  'session-timeout': "it couldn't reach a server within the session timeout",
};

/** Says only what the client itself can tell. A server that it hasn't heard from may be perfectly healthy. */
export function describeSymptom(
  why: keyof typeof DISCONNECT_REASONS,
  server: string | null,
  reply?: LongReply,
): string {
  if (server !== null && why === 'eof') return `${server} closed the connection`;
  if (server !== null && why === 'read-timeout') return describeSilence('it', server);
  if (reply === undefined) return DISCONNECT_REASONS[why];
  return `a reply of ${formatCount(reply.bytes)} bytes exceeded the client's own jute.maxbuffer (${formatCount(reply.limit)}), which you can raise under "clients"`;
}

export function describeSilence(clients: string, servers: string): string {
  return `${clients} heard nothing from ${servers}`;
}

/** The reasons of `closeConnection`. Any other reason describes bytes that the server couldn't read. */
const SERVER_CLOSE_TEXT: Readonly<Record<string, (server: string) => string>> = {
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

/** What happened to one server, and to several. */
const SERVER_FAULTS = {
  kill: ['was killed', 'were killed'],
  stop: ['was stopped', 'were stopped'],
  'power-loss': ['lost power', 'lost power'],
  pause: ['was paused', 'were paused'],
} as const;

const SERVER_FAULT_TEXT: Readonly<Partial<Record<Action['type'], readonly [string, string]>>> = SERVER_FAULTS;

/** Describes a past fault as a clause. */
export function describeFault(fault: Action, w: NameLookup): string {
  const done = SERVER_FAULT_TEXT[fault.type]?.[0];
  if (done !== undefined && 'node' in fault) return `${w.node(fault.node)} ${done}`;
  if (fault.type === 'partition' || fault.type === 'cut') return 'the network was partitioned';
  return `a \`${verbOfAction(fault)}\` fault${'node' in fault ? ` on ${w.node(fault.node)}` : ''}`;
}

/** Returns a clause, in which "it" is the client. */
export function describeConnectionLoss(loss: ConnectionLoss, tense: 'present' | 'past'): string {
  const verb = (present: string, past: string): string => (tense === 'present' ? present : past);
  const [is, has] = [verb('is', 'was'), verb('has', 'had')];
  switch (loss.why) {
    case 'cut-off':
      return `${verb("it's", 'it was')} cut off from all servers`;
    case 'client-paused':
      return 'the client was paused for too long';
    case 'partitioned':
      return `a partition ${verb('separates', 'separated')} it from ${loss.server}`;
    case 'paused':
    case 'down':
      return `${loss.server} ${is} ${loss.why}`;
    case 'crashed':
      return `${loss.server} ${SERVER_FAULT_TEXT[loss.verb]?.[0] ?? `${is} down`}`;
    case 'reconfigured':
      return `a reconfiguration changed ${loss.server}'s role or its leader`;
    case 'restarted':
      return `${loss.server} was restarted`;
    case 'starting':
      return `${loss.server} ${has} just started and ${verb("isn't serving yet", "wasn't serving")}`;
    case 'left-quorum':
      return `${loss.server} left the quorum${loss.fault === null ? '' : ` after ${loss.fault}`}`;
    case 'expired':
      return 'its session expired';
    case 'reset':
      return `a \`${loss.verb}\` fault reset the connection`;
    case 'redirected':
      return `a \`move\` fault ${verb('sends', 'sent')} it to ${loss.server}`;
    case 'too-long': {
      const request =
        loss.watches === 0 ? 'request' : `request to restore ${pluralize(loss.watches, 'watch', 'watches')}`;
      return `its ${request} ${has} ${formatCount(loss.bytes)} bytes, which exceeds jute.maxbuffer (${formatCount(loss.limit)})`;
    }
    case 'too-many': {
      const origin = loss.setting === 'maxCnxns' ? '' : ` from ${loss.host}`;
      return `${loss.server} already ${has} ${pluralize(loss.limit, 'connection')}${origin} (${loss.setting})`;
    }
    case 'ahead':
      return `it ${has} seen zxid ${loss.seen}, but ${loss.server} ${is} only at ${loss.last}`;
    case 'moved':
      return `the leader ${has} recorded another server as its session's owner`;
    case 'bad-password':
      return `the session's password ${is} wrong`;
    case 'rejected':
      return `${loss.server} ${verb('hangs', 'hung')} up after replying ${loss.error}`;
    case 'closed':
      return (
        SERVER_CLOSE_TEXT[loss.code]?.(loss.server) ??
        `${loss.server} rejected what it sent (${describeReasonCode(loss.code)})`
      );
    default:
      return unreachable(loss);
  }
}

/** Why servers drop their clients: what one does, and what several do. */
const DROPS = {
  'no-leader': ['drops its clients while it has no leader', 'drop their clients while they have no leader'],
  'stepped-down': ['drops its clients when it steps down', 'drop their clients when they step down'],
  paused: ['is paused', 'are paused'],
} as const;

/** `silent` is a timeout without a known cause. */
export type HangUpCause = keyof typeof DROPS | 'kill' | 'stop' | 'power-loss' | 'partitioned' | 'silent';

interface HangUpGroup {
  /** A list of their names. */
  readonly servers: string;
  readonly serverCount: number;
  readonly clientCount: number;
}

/** Returns the predicate for one or more clients that lost their connections for the same reason. */
export function describeHangUp(cause: HangUpCause, { servers, serverCount, clientCount }: HangUpGroup): string {
  const [is, it, them] = clientCount === 1 ? ['is', 'it', 'it'] : ['are', 'they', 'them'];
  const opening = `${is} disconnected because`;
  if (cause === 'silent') return `${opening} ${describeSilence(it, servers)}`;
  if (cause === 'partitioned') return `${opening} a partition separates ${them} from ${servers}`;

  const deeds = { ...SERVER_FAULTS, ...DROPS };
  return `${opening} ${servers} ${deeds[cause][serverCount === 1 ? 0 : 1]}`;
}
