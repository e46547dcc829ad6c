/**
 * The causes that are about connections, sessions, and watches. A kind with an `event` makes its own cause a claim
 * about that moment.
 */

import { joinFirstFew, pluralize } from '../../../base/english.ts';
import { ANY_PATH } from '../../../scenario/condition.ts';
import {
  describeConnectionLoss,
  describeSymptom,
  DISCONNECT_REASONS,
  type ConnectionLoss,
} from '../../../text/connection-loss.ts';
import { shortTimeText, timeoutText, timeSpanText } from '../../../text/time.ts';
import type { LongReply } from '../../../zookeeper/client/note.ts';
import { joined, type Context } from './wording.ts';

interface Client {
  readonly client: string;
}

interface Connection extends Client {
  readonly server: string;
}

export interface Session extends Client {
  readonly session: string;
  /** Null if the session's owner is unknown. */
  readonly timeout: { readonly grantedMs: number; readonly askedMs: number } | null;
}

interface LiveSession extends Session {
  readonly hinderedUs: number | null;
  /** When a new leader or a restarted server took over, if the session has outlasted its timeout. */
  readonly reset: { readonly at: number; readonly isStandalone: boolean } | null;
}

/** What stood between the leader and the session's latest heartbeat, if anything did. */
interface Unrelayed extends Connection {
  readonly leader: string;
  readonly wasPaused: boolean;
  readonly wasCut: boolean;
}

interface Watched extends Client {
  readonly path: string;
  /** The write that the client missed. */
  readonly write: string;
}

/** `since` is the request that set a watch after those writes. `ignored` is a later write that doesn't cause the event. */
interface Triggers extends Client {
  readonly watchEvent: string;
  readonly path: string;
  readonly count: number;
  readonly since: { readonly request: string; readonly event: number } | null;
  readonly ignored: 'child-data' | 'grandchild' | null;
}

const IGNORED = { 'child-data': "a child's data", grandchild: 'grandchildren' } as const;

function timeoutClause({ timeout }: Session): string {
  if (timeout === null) return '';
  const limited =
    timeout.askedMs === timeout.grantedMs
      ? ''
      : `, which the servers granted instead of ${timeoutText(timeout.askedMs)}`;
  return ` (timeout ${timeoutText(timeout.grantedMs)}${limited})`;
}

function sessionText(session: Session): string {
  return `${session.client}'s session${timeoutClause(session)}`;
}

function describeLiveSession(session: LiveSession, { because, yet, leftUs }: Context): string {
  const { hinderedUs, reset } = session;
  if (because === null) return `${sessionText(session)}, which was still alive`;

  const duration = hinderedUs === null || hinderedUs < 1000 ? '' : ` (for ${timeSpanText(hinderedUs)})`;
  const takeover = reset?.isStandalone === true ? "the server's restart" : 'a failover';
  const restart = reset === null ? '' : `: ${takeover} had reset its timeout at ${shortTimeText(reset.at)}`;
  const left = leftUs === null ? '' : `. It would have lasted another ${timeSpanText(leftUs)}`;
  return `${sessionText(session)}, which hadn't expired${yet} although ${because}${duration}${restart}${left}`;
}

function describeUnrelayed(facts: Unrelayed | { leader: string; pausedUs: number }): string {
  if ('pausedUs' in facts) {
    return `the leader, ${facts.leader}, was paused for ${timeSpanText(facts.pausedUs)}, so ${facts.leader} ended it as soon as it resumed`;
  }

  const { client, server, leader, wasPaused, wasCut } = facts;
  const why = wasPaused ? 'had been paused and ' : wasCut ? `had been cut off from ${server} and ` : '';
  return `${client} was healthy and connected to ${server}, because the leader, ${leader}, ${why}didn't get its heartbeats in time`;
}

function describeTriggers({ client, watchEvent, path, count, since, ignored }: Triggers, { because }: Context): string {
  const writes = count === 0 ? 'no committed write' : `only ${pluralize(count, 'committed write')}`;
  const verbs: Record<string, string> = {
    NodeChildrenChanged: 'created or deleted a direct child of',
    NodeDataChanged: 'set the data of',
    NodeCreated: 'created',
  };

  const claim = `${since === null ? '' : `after ${client}'s ${since.request}, `}${writes} ${verbs[watchEvent] ?? 'deleted'} ${path}`;
  if (because !== null) return `${claim}; ${because}`;

  return ignored === null
    ? `${claim}, which is what ${watchEvent} reports`
    : `a child watch doesn't report ${IGNORED[ignored]}, and ${claim}`;
}

export const CLIENT_WORDINGS = {
  connected: (f: Connection & { isMoveWanted: boolean }) =>
    `${f.client} was connected to ${f.server}${f.isMoveWanted ? ', and a client moves only when its connection ends' : ''}`,
  served: (f: Connection & { voters: readonly string[] }) =>
    `${f.client} was connected to ${f.server}, which ${f.voters.includes(f.server) ? 'was part of' : 'was observing'} a working quorum (${joinFirstFew(f.voters)})`,
  'served-alone': (f: Connection) =>
    `${f.client} was connected to ${f.server}, which answers reads by itself and wasn't part of a working quorum`,
  'read-only': (f: Connection & { isRead: boolean }) =>
    f.isRead
      ? `${f.client} was connected to ${f.server} in read-only mode, and ${f.server}'s tree may have had an uncommitted write. Only the preset "fixed" refuses such a read, and releases answer it`
      : `${f.client} was connected to ${f.server} in read-only mode, which refuses writes`,
  'never-read-only': (f: Client) => `${f.client} doesn't allow read-only connections`,
  'needs-leader': (f: Client) =>
    `${f.client} had a global session, which no server can resume without a leader, even in read-only mode`,
  'unfit-server': (f: Connection, { because }: Context) =>
    because && `${f.client} was connected to ${f.server}, but ${because}`,
  'unaware-client': (f: Connection, { yet }: Context) =>
    `${f.client} was cut off from ${f.server}, but hadn't noticed${yet}`,
  'unaware-of-server': (f: Connection, { because, yet }: Context) =>
    because && `${f.client} hadn't noticed${yet} that ${because}`,
  /** An empty list means all servers. */
  'cut-off': (f: Client & { servers: readonly string[] }) =>
    `${f.client} was cut off from ${f.servers.length === 0 ? 'every server' : joinFirstFew(f.servers)}`,
  'knows-only': (f: Client & { servers: readonly string[] }, { because }: Context) =>
    because && `${f.client} knows only ${joinFirstFew(f.servers)}, and ${because}`,
  'reaches-only': (f: Client & { servers: readonly string[] }, { because }: Context) =>
    because && `it could reach only ${joinFirstFew(f.servers)}, and ${because}`,
  'unknown-server': (f: Client & { servers: readonly string[] }) => `${f.client} knows only ${joinFirstFew(f.servers)}`,
  connecting: (f: Client, { because }: Context) => because && `${f.client} couldn't connect, because ${because}`,
  'session-held': (f: Client, { because }: Context) =>
    because && `${f.client}'s new session was held up, because ${because}`,
  'client-ahead': (f: Connection & { seen: string; last: string }) =>
    `${f.server} refused ${f.client}, which had seen a later zxid than ${f.server}'s last one (${f.seen} against ${f.last})`,
  'none-serving': (f: Client) => `no server that ${f.client} could reach was serving`,
  disconnected: (f: Client & { known: readonly string[] }) =>
    `${f.client}${f.known.length === 0 ? '' : `, which knows only ${joinFirstFew(f.known)},`} was disconnected`,
  'connection-lost': (
    f: Connection & { event: number; why: keyof typeof DISCONNECT_REASONS; reply?: LongReply },
    { because }: Context,
  ) => `${f.client} lost its connection to ${f.server} because ${because ?? describeSymptom(f.why, null, f.reply)}`,
  loss: (f: Connection & { loss: ConnectionLoss }, { because }: Context) =>
    describeConnectionLoss(f.loss, 'past') + joined(': ', because),
  'timed-out': (f: Connection, { because }: Context) => because && `${f.server} didn't answer in time: ${because}`,
  'told-to-disconnect': (f: Connection) => `the script disconnected ${f.client} from ${f.server}`,
  'reply-lost': (f: { zxid: string }, { because }: Context) =>
    `the write was committed as ${f.zxid}${joined(', but ', because)}`,
  unsent: (
    f: Client & { request: string | null; event: number; why: 'disconnected' | 'unconnected' | 'no-server' },
    c: Context,
  ) => {
    const reasons = {
      disconnected: `${f.client} was disconnected at the time`,
      unconnected: `${f.client} had never connected`,
      'no-server': 'no server had started serving',
    };
    return `${f.request === null ? 'the request' : `${f.client}'s ${f.request}`} was never sent${c.because === null ? `, because ${reasons[f.why]}` : `: ${c.because}`}`;
  },
  'auth-failed': (f: Client) => `${f.client} had failed to authenticate`,

  'session-closed': (f: Session) => `${f.client} closed its session`,
  'session-dropped': (f: Session & Connection) =>
    `${f.client}'s local session was lost when ${f.server}, which alone knew it, stopped serving`,
  'session-killed': (f: Session) => `an \`expire\` fault ended ${f.client}'s session`,
  'session-expired': (f: Session & { event: number; wasGivenUp: boolean }, { because }: Context) =>
    `${sessionText(f)} expired${joined(f.wasGivenUp ? ' after ' : ' while ', because)}`,
  'session-given-up': (f: Session & { event: number }, { because }: Context) =>
    `${f.client} had given up on its session${timeoutClause(f)}, because ${DISCONNECT_REASONS['session-timeout']}${joined(': ', because)}`,
  'told-expired': (f: Connection & { session: string }) =>
    `${f.server} had told ${f.client} that its session had expired, although no leader had committed that`,
  sessionless: (f: Client & { hadOne: boolean }) =>
    f.hadOne
      ? `${f.client} had opened no new session since its last one expired`
      : `${f.client} had never had a session`,
  stranded: (f: Connection & { leader: string }) =>
    `${f.client}'s server, ${f.server}, was cut off from the leader, ${f.leader}`,
  unrelayed: describeUnrelayed,
  /** `event` is set if the client gave up by its own clock. */
  'session-abandoned': (f: Client & { event: number | null }, { because }: Context) =>
    f.event === null
      ? `${f.client} had stopped using it`
      : `${f.client} had given up on it (no server answered in time${joined(': ', because)})`,
  'unaware-of-expiry': (f: { name: string; hasAnswered: boolean }, { because, yet }: Context) =>
    because &&
    `${because}, but ${f.name} ${f.hasAnswered ? 'had answered without knowing that' : `hadn't found out${yet}`}`,
  // The next two continue a sentence, as in "it belonged to alice's session".
  'session-alive': describeLiveSession,
  'session-stuck': (f: Session, { because }: Context) =>
    `${f.client}'s session, which ${because === null ? "hadn't expired" : `couldn't expire because ${because}`}`,
  'session-known': (_: Client, { because }: Context) => because && `the servers still had ${because}`,
  'session-survived': (f: Session & { isRenewed: boolean }) =>
    f.isRenewed ? `${f.client} had opened a new session, which was still alive` : `${sessionText(f)} was still alive`,

  'too-few-triggers': describeTriggers,
  'too-few-changes': (f: Client & { path: string; count: number }) => {
    const events = f.count === 0 ? 'no event' : `at most ${pluralize(f.count, 'event')}`;
    return `the writes that were committed after ${f.client} had set its watches could cause ${events}${f.path === ANY_PATH ? '' : ` for ${f.path}`}`;
  },
  'no-watch': (f: Client & { path: string }) =>
    `${f.client} hadn't set a watch on ${f.path === ANY_PATH ? 'any znode' : f.path}`,
  'fired-watch': (f: Client & { request: string; watchEvent: string }) =>
    `${f.client} had a watch from ${f.request}, and received ${f.watchEvent} for it`,
  'undelivered-event': (f: Connection & { watchEvent: string; path: string }, { because }: Context) =>
    `${f.server} had sent ${f.watchEvent} ${f.path} to ${f.client}, but ${because ?? 'it was still on its way'}`,
  'no-such-watch': (f: Client & { path: string }) => `${f.client} had no such watch on ${f.path}`,
  'watch-refused': (f: Client & { request: string; error: string }) =>
    `${f.client}'s ${f.request} failed with ${f.error}, so it set no watch`,
  'wrong-watch': (f: Client & { request: string; watchEvent: string }) =>
    `${f.client}'s ${f.request} sets a kind of watch that doesn't report ${f.watchEvent}`,
  'late-watch': (f: Watched & { isLast: boolean }) =>
    `${f.client} set its watch only after ${f.write}${f.isLast ? ', and no such write was committed later' : ''}`,
  'spent-watch': (f: Watched & { spender: string }) =>
    `a watch fires only once: ${f.spender} used up ${f.client}'s, and ${f.client} had set no other before ${f.write}`,
  'removed-watch': (f: Client) => `${f.client} had removed its watch`,
  'expired-watch': (f: Client, { because }: Context) =>
    `${because ?? `${f.client}'s session had expired`}, and its watches ended with it`,
  'earlier-watch': (f: Client) => `${f.client} had set its watch in an earlier session`,
  'interrupted-watch': (f: Watched & { event: number; isOneTime: boolean }) =>
    `${f.client} was disconnected during ${f.write}, and ${f.isOneTime ? 'a restored watch sees only the state that it finds' : "a persistent watch doesn't report what it missed"}`,
  'unrestored-watch': (f: Watched & { event: number }) =>
    `${f.client} was disconnected during ${f.write}, and its watch on ${f.path} hadn't been restored yet`,
  'never-written': (f: Client & { path: string; reported: string; wanted: string }) =>
    `${f.client} had reported the "${f.reported}" that it read from ${f.path}, and no committed write had set that znode to "${f.wanted}"`,
  unreported: (f: { names: readonly string[]; key: string }, { because }: Context) =>
    `${joinFirstFew(f.names)} had never reported "${f.key}"${joined(', and ', because)}`,
};
