/** Labels that only a lesson's stage has, so the workbench doesn't download them. */
import type { ClientState } from '../../src/view/lesson/client-activity.ts';
import type { LessonMessage } from '../../src/view/lesson/messages.ts';
import type { VoteField } from '../../src/view/lesson/milestones.ts';
import type { LogEntryState } from '../../src/view/lesson/server-data.ts';
import type { ServerRole } from '../../src/view/lesson/view-model.ts';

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
  paper: 'In the Zab paper',
  route: (from: string, to: readonly string[]) => `${from} to ${to.join(' and ')}:`,
} as const;

export const THUMBNAIL_TEXT = {
  vote: (candidate: string) => `for ${candidate}`,
  ticket: (number: number) => `lock-${number}`,
  queue: 'The lowest number holds the lock',
  notified: 'changed!',
} as const;
