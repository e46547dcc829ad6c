/** Labels on a lesson's stage. */
import type { ClientState, SessionOwner } from '../../src/view/lesson/client-activity.ts';
import type { LessonMessage } from '../../src/view/lesson/messages.ts';
import type { ServerRole } from '../../src/view/lesson/view-model.ts';
import type { RefusedClient, LessonSync, VoteField } from '../../src/view/lesson/milestones.ts';
import type { CopiedZnode } from '../../src/view/lesson/snapshot.ts';
import type { LogEntryState } from '../../src/view/lesson/server-data.ts';

/** Capitalizes a client's name, because prose says Alice where a script says `alice`. */
export const personName = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

/** How a client's name is written. */
export type NameStyle = (name: string) => string;

export const ROLE_CAPTIONS: Readonly<Record<ServerRole, string>> = {
  leader: 'is the leader',
  follower: 'is a follower',
  observer: 'is an observer',
  looking: 'is LOOKING for a leader',
  starting: 'is starting',
  down: 'is down',
  off: 'has no power',
};

export const LOG_ENTRY_STATE_LABELS: Readonly<Record<LogEntryState, string>> = {
  logged: 'logged, waiting for fsync',
  fsynced: 'on disk, not committed',
  unapplied: 'on disk, not applied yet',
  committed: 'committed',
  cached: 'only in a cache',
  truncated: 'removed by TRUNC',
  erased: 'lost with the power',
  replaced: 'dropped by SNAP',
  lost: 'committed, then lost',
};

export const SERVER_TEXT = {
  paused: 'is paused',
  prospective: 'won the election',
  joining: (epoch: number) => ` → ${epoch}`,
  memory: 'Memory',
  log: 'Log on disk',
  emptyMemory: 'empty',
  emptyLog: 'no writes',
  noZnodes: 'no znodes',
  missing: 'doesn’t exist',
  noData: '(no data)',
  uncommitted: 'uncommitted',
  stale: 'stale',
  onDisk: 'on disk',
  deleted: (path: string) => `delete ${path}`,
  byDiff: 'arrived in a DIFF',
  more: (count: number) => `and ${count} more`,
  owner: ({ client, number }: SessionOwner, nameOf: NameStyle) => `${nameOf(client)}’s session ${number}`,
  watch: 'watched by',
  epoch: 'epoch',
  acceptedEpoch: 'acceptedEpoch',
  currentEpoch: 'currentEpoch',
  zxid: 'zxid',
  notVoter: 'Not a voting member',
  disk: { slow: 'Slow disk', lying: 'Its disk lies about fsync', full: 'Its disk is full' },
  synced: ({ mode, leader }: LessonSync) => (mode === 'SNAP' ? `Snapshot (SNAP) from ${leader}` : `${mode} from ${leader}`),
  refused: ({ client, clientZxid, serverZxid }: RefusedClient) =>
    `Refused ${personName(client)}, who had seen ${clientZxid} when this server was only at ${serverZxid}`,
  refusedFollower: (name: string) => `Refused ${name}, whose history is more recent`,
  snapshot: (copied: readonly CopiedZnode[]) =>
    `Snapshot so far: ${
      copied
        .slice(-2)
        .map(({ path, value }) => `${path} = ${value}`)
        .join(', ') || 'no znodes'
    }`,
  switched: (candidate: string) => `Switched its vote to ${candidate}`,
  acks: (count: number, needed: number | null = null) =>
    `${count} ${count === 1 ? 'ack' : 'acks'}${needed === null ? '' : `, ${needed} needed`}`,
  acksFor: (zxid: string, from: readonly string[]) => (from.length === 0 ? zxid : `${zxid}: ${from.join(', ')}`),
} as const;

export const VOTE_FIELD_LABELS: Readonly<Record<VoteField, string>> = { epoch: 'epoch', zxid: 'zxid', id: 'ID' };

export const CLIENT_STATE_CAPTIONS: Readonly<Record<ClientState, string>> = {
  connected: '',
  connecting: 'is connecting',
  disconnected: 'is disconnected',
  expired: 'reports Expired',
  closed: 'is closed',
  paused: 'is paused',
  down: 'is down',
};

export const SNAPSHOT_TEXT = {
  tree: (server: string) => `${server}’s tree`,
  file: (isDone: boolean) => (isDone ? 'Snapshot file' : 'Snapshot file, so far'),
  began: 'The snapshot began here',
  ended: 'The snapshot ended here',
  replayed: '↻ replayed',
} as const;

export const CLIENT_TEXT = {
  took: (us: number) => ` in ${(us / 1000).toFixed(us < 10_000 ? 1 : 0)} ms`,
  connectedTo: (server: string) => `is on ${server}`,
  reportsDisconnected: 'reports Disconnected',
  waiting: 'waiting…',
  ok: '✓ succeeded',
  error: (code: string) => `✕ ${code}`,
  notified: (path: string) => `Notification for ${path.replace(/[^/]*?0*(\d+)(?<=\d{10})$/, '…$1')}`,
  rewatch: 'Restored the watch',
  lastZxid: (zxid: string) => `last zxid ${zxid}`,
  session: (number: number) => `Session ${number}:`,
  timeLeft: (seconds: number) => `${seconds.toFixed(1)} s left`,
  ends: { expired: 'expired', closed: 'closed', dropped: 'ended' },
  ending: 'ending',
  untracked: 'no leader',
} as const;

export function messageLabel({ type, detail }: LessonMessage): string {
  if (type === 'NOTIFICATION') return `vote for ${detail}`;
  if (type === 'EVENT') return `${detail} changed`;
  if (type === 'CONNECT' && detail !== '') return `CONNECT, last zxid ${detail}`;
  return type === 'OP' ? detail : `${type} ${detail}`.trim();
}

/** What went wrong, for the invariants that the course breaks. Lost data has its own caption. */
const VIOLATIONS: Readonly<Record<string, string>> = {
  'I-LOSS': 'A new leader has a stray transaction',
  'I-SYNC': 'A read after a sync was stale',
  'I-DIG': 'A tree doesn’t match the leader’s digest',
};

export const DIAGRAM_TEXT = {
  title: 'Servers and clients',
  actOn: (name: string, caption: string) => `${name} ${caption}`.trim(),
  link: (a: string, b: string) => `Link between ${a} and ${b}`,
  cut: 'cut',
  cutOneWay: (from: string, to: string) => `${from} → ${to} cut`,
  inFlight: (from: string, to: string, labels: readonly string[]) => `${from} → ${to}: ${labels.join(', ')}`,
  votes: 'Votes compare',
  voteField: (rank: number, field: VoteField) => `${rank}. ${{ epoch: 'Epoch', zxid: 'zxid', id: 'Server ID' }[field]}`,
  beats: (winner: string, loser: string) => `: ${winner} beats ${loser}`,
  tied: ': tied',
  phases: 'After the election',
  phaseNames: { DISCOVERY: '1. Discovery', SYNCHRONIZATION: '2. Synchronization', BROADCAST: '3. Broadcast' },
  quorum: (needed: number, voters: number) => `A quorum is ${needed} of ${voters}`,
  running: (count: number, isQuorum: boolean) => `${count} running: ${isQuorum ? 'quorum' : 'no quorum'}`,
  side: (names: readonly string[], isQuorum: boolean) => `${names.join(', ')}: ${isQuorum ? 'quorum' : 'no quorum'}`,
  stored: (names: readonly string[]) => `${names.join(' and ')} stored it`,
  left: (names: readonly string[]) => `${names.join(' and ')} ${names.length === 1 ? 'is' : 'are'} left`,
  both: (names: readonly string[]) => `${names.join(' and ')} ${names.length === 1 ? 'is' : 'are'} in both`,
  lost: '✕ A committed write was lost (I-LOSS)',
  violated: (id: string, title: string) => `✕ ${VIOLATIONS[id] ?? `Invariant violated: ${title}`} (${id})`,
} as const;

export const HANDSHAKE_TEXT = {
  rows: 'Messages and saves, in order',
  paper: 'In the paper',
  route: (from: string, to: readonly string[]) => `${from} to ${to.join(' and ')}:`,
} as const;

export const THUMBNAIL_TEXT = {
  vote: (candidate: string) => `for ${candidate}`,
  ticket: (number: number) => `lock-${number}`,
  queue: 'The lowest number holds the lock',
  notified: 'changed!',
} as const;
