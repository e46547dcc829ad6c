/** The words on a sequence chart's rows. A message speaks for its sender. */

import { joinWithAnd, pluralize } from '../base/english.ts';
import { truncateText } from '../base/text.ts';
import { epochOf, zxidText, type Zxid } from '../base/zxid.ts';
import type { NameLookup } from '../ensemble/names.ts';
import { NO_SESSION, type ClientPacket, type ServerPacket } from '../zookeeper/server/protocol.ts';
import type { SyncMode } from '../zookeeper/zab/note.ts';
import type { Notification, QuorumPacket } from '../zookeeper/zab/packet.ts';
import { voteBeats } from '../zookeeper/zab/vote.ts';
import type { FaultKind } from './narration/network.ts';
import { describeResult, operationText } from './narration/operations.ts';
import { tenthsText, timeSpanText } from './time.ts';

export type RowWords = readonly [name: string, detail: string];
type Names = readonly string[];

const NAMES_MAX = 3;
const DETAIL_MAX = 60;

const list = (names: Names, noun = 'server'): string =>
  names.length > NAMES_MAX ? pluralize(names.length, noun) : joinWithAnd(names);
const because = (reason: string | null): string => (reason === null ? '' : ` (${reason})`);
/** Puts a regular verb after its subjects. */
const acts = (names: Names, verb: string): string => `${list(names)} ${verb}${names.length === 1 ? 's' : ''}`;

export const PHASE_WORDS = {
  election: ['Election', 'find a leader'],
  again: ['Election, again', ''],
  discovery: ['Discovery', 'get the leader’s epoch'],
  sync: ['Sync', 'copy the leader’s history'],
  after: ['Afterward', ''],
  'no-quorum': ['No quorum possible', ''],
} as const;

export const LINE_TEXT = {
  group: (count: number, areClients: boolean): string => `${count} ${areClients ? 'clients' : 'servers'}`,
} as const;

export const QUORUM_TEXT = {
  votes: (voters: Names, candidate: string): RowWords => ['Quorum', `${acts(voters, 'vote')} for ${candidate}`],
  promised: (servers: Names): RowWords => ['Quorum', `${list(servers)} promised`],
  synced: (servers: Names): RowWords => ['Quorum', `${list(servers)} synced`],
  acks: (servers: Names): RowWords => ['Quorum', list(servers)],
} as const;

export const VOTE_TEXT = {
  count: (count: number): string => pluralize(count, 'vote'),
  learns: (learner: string, leader: string): string => `${learner} learns that ${leader} leads`,
  last: (candidate: string): string => `the last is for ${candidate}`,
  some: 'a vote',
  repeated: 'nothing changes',
  withReplies: (summary: string): string => `${summary}, plus replies`,
  candidates: (names: Names): string => (names.length === 0 ? 'who leads?' : `for ${list(names, 'candidate')}`),
} as const;

/** For the rows of a chart's shorter forms. */
export const MERGED_TEXT = {
  hellos: 'FOLLOWERINFO, OBSERVERINFO',
  noWinner: 'no one wins',
  settles: (server: string, leader: string): string => `${server} settles on ${leader}`,
  wins: (winner: string, reason: string | null): string => `${winner} wins${reason === null ? '' : `: ${reason}`}`,
} as const;

export const ACK_TEXT = {
  onDisk: 'your history is on my disk',
  notOnDisk: 'before the history is on disk',
  differs: 'though the histories differ',
  ofNewLeader: 'of NEWLEADER',
  from: (servers: Names, isSpare: boolean): string => `from ${list(servers)}${isSpare ? ', not needed' : ''}`,
} as const;

export const WAIT_TEXT = {
  finalize: 'in case a better vote comes',
  votes: 'waiting for votes',
  quorum: 'no quorum',
  reply: 'no reply',
  ping: 'until the next ping',
  it: 'it',
  passes: 'later',
  allDown: 'no server is running',
  soFar: (span: string): string => `${span} so far`,
  handshake: (leader: string): string => `joining ${leader}`,
  notListening: (leader: string): string => `waiting for ${leader} to listen`,
  unreachable: (leader: string): string => `trying to connect to ${leader}`,
  followers: (leader: string): string => `${leader} waits for followers`,
  beforeElection: (server: string, limit: string | undefined): string =>
    limit === undefined ? `until ${server} starts an election` : `until ${server} gives up (${limit})`,
  since: (at: number): string => `since ${tenthsText(at)}`,
  silence: (client: string): string => `no heartbeat from ${client}’s session`,
  until: (node: string): string => `waiting for ${node}`,
  disk: (server: string): string => `${server} waits for its disk`,
  fsync: (servers: Names, reason: string | null): string => `until ${acts(servers, 'fsync')} it${because(reason)}`,
  arrival: (message: string, nodes: Names, reason: string | null): string =>
    `until ${acts(nodes, 'get')} ${message}${because(reason)}`,
} as const;

/** At the end of a message's row. It names an end of the slowest copy if the others were faster. */
export const DELAY_TEXT = {
  all: timeSpanText,
  one: (us: number, end: 'from' | 'to', node: string): string => `${timeSpanText(us)} ${end} ${node}`,
} as const;

interface Route {
  readonly sender: string;
  readonly receivers: Names;
}

/** These follow the time for which a message was blocked. The fault may have begun long before it was sent. */
export const BLOCKAGE_TEXT = {
  cut: ({ sender }: Route): string => `${sender}’s message waits at the cut`,
  paused: ({ receivers }: Route): string => `waiting for ${list(receivers)} to resume`,
  held: ({ receivers }: Route): string => FATE_TEXT.held(receivers),
} as const;

export const MISHAP_REASONS = {
  loss: 'lost, then resent',
  cut: 'TCP’s retry',
  rule: 'held',
  reset: 'connection reset',
} as const;

/** From the surest reason for a delay to the least sure. */
export const FAULT_REASONS: readonly (readonly [
  kind: FaultKind,
  isOnLink: boolean,
  describe: (node: string) => string,
])[] = [
  ['paused', false, (node) => `${node} was paused`],
  ['link', true, () => 'slow link'],
  ['lossy', true, () => 'lossy link'],
  ['network', true, () => 'degraded network'],
  ['stalled', false, (node) => `${node} was stalled`],
  ['disk', false, () => 'slow disk'],
];

export const FATE_TEXT = {
  blocked: (nodes: Names): string => `can’t reach ${list(nodes).replace(' and ', ' or ')}`,
  held: (nodes: Names): string => `held on its way to ${list(nodes)}`,
  lost: (nodes: Names): string => `lost on its way to ${list(nodes)}`,
  resent: 'lost, so TCP resends it',
} as const;

export const FACT_TEXT = {
  destroyed: (node: string): RowWords => ['Destroyed', node],
  partlyRepaired: (title: string, subject: string): RowWords => ['Partly repaired', `${title}: ${subject}`],
  latecomers: (servers: Names, haveJoined: boolean, afterUs: number): RowWords => [
    haveJoined ? acts(servers, 'join') : `${list(servers)} ${servers.length === 1 ? 'tries' : 'try'} to join`,
    afterUs > 0 ? `${timeSpanText(afterUs)} later` : 'after the quorum',
  ],
  joinsLater: (servers: Names): string => `${acts(servers, 'join')} later`,
  notJoined: (servers: Names): string => `${list(servers)} ${servers.length === 1 ? 'hasn’t' : 'haven’t'} joined`,
  counted: ([name, detail]: RowWords, count: number): RowWords => [count === 1 ? name : `${name} ×${count}`, detail],
  givesUp: (servers: Names, reason: string): RowWords => [
    `${acts(servers, 'give')} up`,
    servers.length === 1 ? reason : reason.replace(/^it /, 'each '),
  ],
  retries: (server: string, reason: string): RowWords => [`${server} keeps retrying`, reason],
  stopsLeading: (leader: string): RowWords => ['Too few acks', `${leader} no longer leads`],
  kept: (leader: string): RowWords => ['Committed', `${leader} takes over with it`],
  dropped: (leader: string): RowWords => ['Discarded', `${leader} takes over without it`],
  noReply: (client: string): RowWords => ['No reply', `${client} is disconnected`],
  expires: (server: string, client: string): RowWords => ['Expiry', `${server} gives up on ${client}`],
  restartsTimeout: (leader: string): RowWords => ['New leader', `${leader} restarts the timeout`],
  startsTimeout: (leader: string): RowWords => ['New session', `${leader} starts the timeout`],
  /** A write that a follower forwards doesn't renew its session, so the leader may know of later ones. */
  lastWord: (request: RowWords, server: string): RowWords => [
    request.join(' ').trim(),
    `last heartbeat to reach ${server}`,
  ],
  vouches: (server: string, client: string): RowWords => ['PING', `${server} has heard from ${client}`],
  deletes: (paths: Names): RowWords => ['COMMIT', `deletes ${truncateText(list(paths, 'znode'), DETAIL_MAX)}`],
  setsWatch: (request: RowWords, earlierUs: number): RowWords => [
    request.join(' '),
    earlierUs > 0 ? `set the watch ${timeSpanText(earlierUs)} earlier` : 'sets the watch',
  ],
  more: (count: number): RowWords => ['…', pluralize(count, 'more row')],
} as const;

export function faultEndWords({
  kind,
  title,
  subject,
}: {
  readonly kind: FaultKind;
  readonly title: string;
  readonly subject: string;
}): RowWords {
  if (kind === 'down' || kind === 'off') return ['Started', subject];
  if (kind === 'paused' || kind === 'stalled') return ['Resumed', subject];
  if (kind === 'partition') return ['Healed', 'the partition ends'];
  return kind === 'cut' || kind === 'isolated' ? ['Healed', subject] : ['Cleared', `${title}: ${subject}`];
}

/** `before` is the sender's previous vote. */
export function voteWords(vote: Notification, before: Notification | undefined, names: NameLookup): RowWords {
  if (vote.leader < 0) return ['vote', 'who leads?'];

  const name = `vote ${names.server(vote.leader)}`;
  if (vote.state !== 'LOOKING') return [name, vote.state === 'LEADING' ? 'I’m the leader' : 'that’s my leader'];
  if (before === vote) return [name, 'again'];

  const isSwitch = before?.electionEpoch === vote.electionEpoch && before.leader >= 0 && voteBeats(vote, before);
  if (!isSwitch) return [name, `epoch ${vote.peerEpoch}, zxid ${zxidText(vote.zxid)}`];
  if (vote.peerEpoch !== before.peerEpoch) return [name, `newer epoch, ${vote.peerEpoch} > ${before.peerEpoch}`];
  if (vote.zxid !== before.zxid) return [name, `newer zxid, ${zxidText(vote.zxid)} > ${zxidText(before.zxid)}`];
  return [name, 'same zxid, so higher ID wins'];
}

/** Returns what set a vote apart from the best of its rivals; null if it had none, or didn't beat them all. */
export function winReason(vote: Notification, rivals: readonly Notification[]): string | null {
  if (rivals.length === 0 || !rivals.every((rival) => voteBeats(vote, rival))) return null;

  const ofEpoch = rivals.filter(({ peerEpoch }) => peerEpoch === vote.peerEpoch);
  const tied = ofEpoch.filter(({ zxid }) => zxid === vote.zxid);
  if (ofEpoch.length === 0) return 'newest epoch';
  if (tied.length === 0) return ofEpoch.length === rivals.length ? 'newest zxid' : 'newest epoch, then zxid';
  return tied.length === rivals.length ? 'same zxid, highest ID' : 'newest zxid, then highest ID';
}

interface ParcelContents {
  readonly header: { readonly zxid: Zxid };
  readonly count: number;
  readonly ends: readonly { readonly zxid: Zxid }[];
}

export function parcelWords(mode: SyncMode, { header, count, ends }: ParcelContents): RowWords {
  const range = [...new Set(ends.map(({ zxid }) => zxidText(zxid)))].join('–');
  if (mode === 'DIFF') return [mode, count === 0 ? 'no transactions' : `${range}, ${pluralize(count, 'transaction')}`];

  const order = mode === 'TRUNC' ? 'drop everything after' : 'my whole tree, as of';
  return [mode, `${order} ${zxidText(header.zxid)}${count === 0 ? '' : `, then add ${range}`}`];
}

export function packetWords(packet: QuorumPacket | Notification | ClientPacket | ServerPacket): RowWords {
  if (packet.type !== 'OP') return [packet.type, truncateText(packetDetail(packet), DETAIL_MAX)];

  const [name = packet.operation.op, ...rest] = truncateText(operationText(packet.operation), DETAIL_MAX).split(' ');
  return [name, rest.join(' ')];
}

function packetDetail(packet: Parameters<typeof packetWords>[0]): string {
  switch (packet.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return `I accepted epoch ${epochOf(packet.zxid)}`;
    case 'LEADERINFO':
      return `my epoch is ${epochOf(packet.zxid)}`;
    case 'ACKEPOCH':
      // A learner that had accepted this epoch before sends -1, and doesn't count toward the quorum.
      return `${packet.currentEpoch === -1 ? 'I had accepted it already' : 'I promise to ignore older epochs'}. I’m at zxid ${zxidText(Math.max(0, packet.zxid))}`;
    case 'NEWLEADER':
      return `that’s epoch ${epochOf(packet.zxid)}’s history`;
    case 'UPTODATE':
      return 'you may serve clients';
    case 'SNAPDATA':
      return 'path' in packet.record ? String(packet.record.path) || '/' : '';
    case 'REQUEST':
      return 'forwarded';
    case 'PROPOSAL':
      return `${zxidText(packet.zxid)}${packet.txn.body.type.endsWith('Session') ? `, ${packet.txn.body.type}` : ''}`;
    case 'SYNC':
      return 'you’ve caught up';
    case 'REVALIDATE':
      return 'the session';
    case 'CONNECT':
      return packet.session === NO_SESSION ? 'new session' : 'resume my session';
    case 'CONNECTED':
      return packet.timeoutMs > 0 ? `timeout ${timeSpanText(packet.timeoutMs * 1000)}` : 'your session has expired';
    case 'REPLY':
      return describeResult(packet.error, packet.result);
    case 'EVENT':
      return `${packet.event} ${packet.path}`;
    default:
      return 'zxid' in packet && packet.zxid > 0 ? zxidText(packet.zxid) : '';
  }
}
