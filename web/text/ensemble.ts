/** Text of the Ensemble pane and its diagram of the servers. */
import { pluralize } from '../../src/base/english.ts';
import type { CountdownKind } from '../../src/view/live/countdowns.ts';
import type { RejoinProgress } from '../../src/view/live/rejoins.ts';
import type { ZnodeCopy } from '../../src/view/lesson/server-data.ts';
import type { MessageViewModel } from '../../src/view/stage/messages.ts';
import type { ClientViewModel, DisplayRole, ServerViewModel } from '../../src/view/stage/nodes.ts';
import { ensembleSize } from '../../src/view/stage/sizes.ts';
import type { StageViewModel } from '../../src/view/stage/stage.ts';
import type { ClientSubject, ServerSubject } from '../../src/view/stage/subject.ts';
import { truncateText } from '../../src/base/text.ts';
import type { VoteComparison } from '../../src/view/stage/election.ts';
import { comparisonTag } from './election.ts';
import { gapText, LOST_COMMIT_WORDINGS, rejoinStages } from './rejoin.ts';
import { CLIENT_TEXT, SERVER_TEXT } from './robots.ts';

const ROLES: Readonly<Record<DisplayRole, string>> = {
  leading: 'Leader',
  following: 'Follower',
  observing: 'Observer',
  looking: 'Looking',
  starting: 'Starting',
  down: 'Down',
  off: 'Off',
};

export function roleName({ role, paused, isUnstarted, isReadOnly }: ServerViewModel): string {
  if (isUnstarted) return 'Not started';
  if (paused) return 'Paused';
  return isReadOnly ? 'Read-only' : ROLES[role];
}

export const SERVER_CARD_TEXT = {
  epoch: 'epoch',
  zxid: 'zxid',
  empty: 'empty log',
  none: 'none',
  exists: 'exists',
  write: (zxid: string): string => `Transaction ${zxid}`,
  copiesOf: (path: string): string => `Copies of ${path}`,
} as const;

export const GROUP_TEXT = {
  title: (role: string, count: number): string => (count === 1 ? role : `${role} × ${count}`),
  votesFor: (candidate: string): string => `voting for ${candidate}`,
  noVote: 'no vote yet',
  otherVotes: 'voting for others',
  epoch: (epoch: number): string => `epoch ${epoch}`,
  joined: (leader: string, count: number, total: number): string =>
    `${count} of ${total} followers ${count === 1 ? 'has' : 'have'} joined ${leader}`,
  client: 'Client',
} as const;

export const COUNTDOWN_LABELS: Readonly<Record<CountdownKind | 'check' | 'old', string>> = {
  check: 'steps down',
  follower: 'syncLimit',
  leader: 'syncLimit',
  joining: 'initLimit',
  'quorum-connect': 'initLimit',
  'quorum-epoch': 'initLimit',
  'quorum-sync': 'initLimit',
  vote: 'resend vote',
  'vote-connect': 'reconnect',
  connection: 'read timeout',
  session: 'session',
  old: 'old session',
};

export const WRITE_STAGE_LABELS = { fsynced: 'fsynced', sent: 'ACK sent', acked: 'acked', applied: 'applied' } as const;

/** What a server shows of the current step, for its accessible name. */
export function subjectRemarks(
  subject: ServerSubject | undefined,
  comparison?: VoteComparison,
  rejoin?: RejoinProgress,
): string[] {
  const { znode = null, write = null, acks = null } = subject ?? {};
  const stages = write && [
    ...(write.isFsynced ? [WRITE_STAGE_LABELS.fsynced] : []),
    ...(write.ack === 'none' ? [] : [WRITE_STAGE_LABELS[write.ack === 'sent' ? 'sent' : 'acked']]),
    ...(write.isApplied ? [WRITE_STAGE_LABELS.applied] : []),
  ];
  return [
    znode === null
      ? ''
      : `${znode.path} ${znode.value === null ? SERVER_TEXT.missing : `is ${truncateText(znode.value, 40) || 'empty'}`}`,
    uncommittedWordings(znode)[0] ?? '',
    znode?.isStale === true ? SERVER_TEXT.stale : '',
    znode !== null && znode.watchers.length > 0 ? `${SERVER_TEXT.watch} ${znode.watchers.join(', ')}` : '',
    write === null ? '' : `${write.zxid} ${stages?.join(' and ') || 'not fsynced'}`,
    acks === null ? '' : SERVER_TEXT.acks(acks.from.length, acks.needed),
    comparison === undefined ? '' : comparisonTag(comparison, false),
    ...(rejoin === undefined ? [] : [gapText(rejoin), ...rejoinRemarks(rejoin)]),
  ].filter((remark) => remark !== '');
}

function rejoinRemarks(rejoin: RejoinProgress): string[] {
  return rejoin.hasLostCommit
    ? [LOST_COMMIT_WORDINGS[0]]
    : rejoinStages(rejoin).flatMap(({ label, isDone }) => (isDone ? label : []));
}

/** Returns the words for a copy that isn't committed, longest first; none for any other copy. */
function uncommittedWordings(znode: ZnodeCopy | null): string[] {
  if (znode?.isUncommitted !== true) return [];
  return znode.isAbandoned === true ? [SERVER_TEXT.abandoned, SERVER_TEXT.uncommitted] : [SERVER_TEXT.uncommitted];
}

/** What's unusual about a server's copy of a znode, longest wording first. */
export function copyRemarks(znode: ZnodeCopy, isRunning: boolean, gap: string): string[] {
  const { value, isStale, isUncommitted, owner } = znode;
  if (isUncommitted) {
    const wordings = uncommittedWordings(znode);
    return gap === '' ? wordings : [...wordings.map((wording) => `${wording}, ${gap}`), ...wordings];
  }

  if (gap !== '') return [gap, 'log differs'].filter(({ length }) => length <= gap.length);
  if (isStale && isRunning) return [SERVER_TEXT.stale];
  if (owner !== null) return [SERVER_TEXT.owner(owner, String), `${owner.client}’s session`, 'ephemeral'];
  return value === null || isRunning ? [] : [SERVER_TEXT.onDisk];
}

/** The words beside a watch's eye. The last wording leaves the eye alone. */
export const watchWordings = (watchers: readonly string[]): string[] => [
  `${SERVER_TEXT.watch} ${watchers.join(', ')}`,
  watchers.join(', '),
  '',
];

/** The two lines of a client's bubble. */
export function clientSubjectText(subject: ClientSubject): readonly [heading: string, text: string] {
  if (subject.kind === 'expiring' || subject.kind === 'expired') return ['Session', subject.kind];
  if (subject.kind === 'notified') return [CLIENT_TEXT.notified(subject.path), subject.event];
  if (subject.kind === 'waiting') return [subject.command, CLIENT_TEXT.waiting];
  return [subject.command, subject.kind === 'stale' ? `stale: ${subject.result}` : subject.result];
}

const PHASES: Readonly<Record<string, string>> = {
  ELECTION: 'just elected',
  DISCOVERY: 'discovery',
  SYNCHRONIZATION: 'syncing',
};

/** What's unusual about a server apart from its role. Releases are named only if the ensemble mixes them. */
export function serverTags(
  { phase, role, serving, membership, nextMembership, preset }: ServerViewModel,
  isMixed: boolean,
): string[] {
  const isChanging = nextMembership !== null && nextMembership !== membership;
  return [
    ...(role === 'looking' || serving
      ? []
      : [phase === 'ELECTION' && role !== 'leading' ? 'joining' : (PHASES[phase] ?? '')]),
    isChanging ? { voter: 'becoming a voter', observer: 'becoming an observer', none: 'leaving' }[nextMembership] : '',
    !isChanging && membership === 'none' ? 'not a member' : '',
    !isChanging && membership === 'observer' && role !== 'observing' ? 'observer' : '',
    isMixed ? preset : '',
  ].filter((tag) => tag !== '');
}

function diskWords({ full, failing, slow, lying, lateNames }: ServerViewModel['diskFaults']): string[] {
  const words = [
    full && 'Disk full',
    failing !== null && 'I/O error',
    slow > 1 && 'Slow disk',
    lying && 'No fsync',
    lateNames && 'Lazy disk',
  ];
  return words.filter((word) => word !== false);
}

/** Names a server's faults in two lines at most. A compact card has one line, and no role that could say "Paused". */
export function faultWords(server: ServerViewModel, faults: StageViewModel['faults'], isCompact: boolean): string[] {
  const all = faults.flatMap(({ kind, title }) => {
    if (kind === 'disk') return diskWords(server.diskFaults);
    if (kind === 'clock') return isCompact ? title : `${server.clock < 100 ? 'Slow' : 'Fast'} clock`;
    return kind === 'off' || kind === 'paused' ? [] : title;
  });

  const isHalted = server.paused || server.role === 'down' || server.role === 'off';
  const words = [...new Set(isCompact && isHalted ? [roleName(server), ...all] : all)];
  if (isCompact) return words.length > 1 ? [pluralize(words.length, 'fault')] : words;
  return words.length > 2 ? [...words.slice(0, 1), `+${words.length - 1} more`] : words;
}

export const lastZxid = ({ logged, disk }: ServerViewModel): string => logged ?? disk.snapshot ?? SERVER_CARD_TEXT.none;

/** The epoch on a server's card; null for a leader that doesn't have its own yet. */
export function shownEpoch({ role, epoch, disk, isLeaderElect }: ServerViewModel): number | null {
  if (isLeaderElect) return null;
  return role === 'down' || role === 'off' || epoch < 0 ? (disk.currentEpoch ?? 0) : epoch;
}

export function serverLabel(server: ServerViewModel, remarks: readonly string[]): string {
  const vote = server.vote?.for ?? server.votedFor;
  const epoch = shownEpoch(server);
  const facts = [
    epoch === null ? 'no epoch yet' : `epoch ${epoch}`,
    `last zxid ${lastZxid(server)}`,
    ...(vote === null ? [] : [`votes for ${vote}`]),
  ];
  return [`${server.name} ${roleName(server)}`, ...facts, ...remarks].join(', ');
}

const CLIENT_STATES: Readonly<Record<string, string>> = {
  AWAY: 'disconnected',
  CONNECTEDREADONLY: 'read-only',
  NOT_CONNECTED: 'disconnected',
};

export function clientStatus({ isUp, paused, isCutOff, pending, state }: ClientViewModel): string {
  if (!isUp) return 'down';
  if (paused) return 'paused';
  if (isCutOff) return 'isolated';
  return pending > 0 && state === 'CONNECTED'
    ? `${pending} pending`
    : (CLIENT_STATES[state] ?? state.toLowerCase().replaceAll('_', ' '));
}

export const clientLabel = (client: ClientViewModel, remarks: readonly string[]): string =>
  [`${client.name} ${clientStatus(client)}`, 'client', ...remarks].join(', ');
export const moreClientsText = (n: number): string => `+${pluralize(n, 'client')}`;

export const BARRIER_TEXT = { heal: 'Heal', label: 'Heal the partition', noServers: 'No servers' } as const;
export const partitionSideText = ({ hasQuorum }: StageViewModel['sides'][number]): string =>
  `on ${hasQuorum ? 'the side with' : 'a side without'} a quorum`;

export function partitionSideCaption({
  hasQuorum,
  together,
  voters,
  of,
  isNext,
}: StageViewModel['sides'][number]): readonly [string, string] {
  const unit = of === 'servers' ? '' : ` ${of}`;
  const count = `${together} of ${voters}${unit}${isNext ? ' in the new configuration' : ''}`;
  return [hasQuorum ? 'Quorum' : 'No quorum', count];
}

export function quorumNote({ quorum, nextQuorum, servers }: StageViewModel): string {
  const unit = quorum.of === 'servers' ? '' : ` ${quorum.of}`;
  const down = servers.filter(({ role, isUnstarted }) => (role === 'down' && !isUnstarted) || role === 'off').length;
  const next = nextQuorum === null ? '' : `, and ${nextQuorum.needed} in the new configuration`;
  return `Quorum is ${quorum.needed}${unit}${next}${servers.length > 7 && down > 0 ? ` · ${down} down` : ''}`;
}

/** Such as `9 + 1 observer`, or `5 servers in 3 sites`. */
export function ensembleSizeLabel(stage: StageViewModel, isShort: boolean): string {
  const { servers, sites } = stage;
  const { voters, observers } = ensembleSize(stage);
  const size =
    observers === 0 ? pluralize(servers.length, 'server') : `${voters} + ${pluralize(observers, 'observer')}`;
  const inUse = sites.filter((site) => site.servers.length > 0).length;
  return inUse < 2 || isShort ? size : `${size} in ${inUse} sites`;
}

export const sceneLabel = ({ servers }: StageViewModel): string =>
  servers.map((server) => `${server.name}: ${roleName(server)}`).join(', ');

export const linkHint = (one: string, other: string): string =>
  `Link ${one} ↔ ${other}: click to cut it or set its loss and delay`;

export function messageName({ vote, family, title }: MessageViewModel): string {
  if (vote !== null) return `${vote.candidate} (${vote.epoch}, ${vote.zxid})`;
  return family === 'ping' ? 'PING' : title;
}

export function messageTitle(message: MessageViewModel, from: string, to: string): string {
  return `${message.vote === null ? '' : 'NOTIFICATION for '}${messageName(message)}, ${from} → ${to}`;
}

const HELD = {
  rule: 'Held until you release it',
  partition: 'Waiting for the link to come back',
  behind: 'Waiting behind a held message',
};

export function arrivalText({ held, arriveAt }: MessageViewModel, time: number): string {
  if (held !== null) return HELD[held];
  const us = (arriveAt ?? time) - time;
  return us <= 0 ? 'Arrived, but not read yet' : `Arrives in ${Number((us / 1000).toPrecision(2))} ms`;
}

export const FAULT_BAR_TEXT = {
  label: 'Faults',
  none: (hasLinks: boolean): string => `Click a server${hasLinks ? ' or a link' : ''} to break it.`,
  tryOne: 'None. Try one:',
  more: 'More faults',
  overflow: (count: number, followsChips: boolean): string =>
    followsChips ? `+${count} more` : pluralize(count, 'fault'),
  clear: 'Clear all',
} as const;

export const SELECTION_TEXT = {
  label: 'Selected',
  names: (names: readonly string[]): string => (names.length > 5 ? `${names.length} selected` : names.join(', ')),
  partition: 'Partition from the rest',
  kill: 'Kill',
  power: 'Cut power',
  pause: 'Pause',
  clear: 'Deselect',
} as const;
export const replaceServerLabel = (joiner: string, leaver: string): string => `Replace ${leaver} with ${joiner}`;
