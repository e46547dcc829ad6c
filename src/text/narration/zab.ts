/**
 * Narration for the notes (structured trace records) that the replication layer emits. A note type without an entry is
 * a compile error.
 */

import { joinWithAnd, pluralize } from '../../base/english.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { ExpiredLimit, VoteOperands, ZabNote } from '../../zookeeper/zab/note.ts';
import { byteSizeText } from '../byte-size.ts';
import { timeoutText } from '../time.ts';
import { describeLeftRole } from './left-role.ts';

export type NarrationTable<N extends { readonly type: string }> = {
  readonly [T in N['type']]: (note: Extract<N, { readonly type: T }>, names: NameLookup) => string;
};

function vote(operands: VoteOperands, names: NameLookup): string {
  const candidate = names.server(operands.leader);
  // An observer votes for nobody, with placeholders for the epoch and the zxid.
  return operands.leader < 0
    ? candidate
    : `${candidate} (epoch ${operands.peerEpoch}, zxid ${names.zxid(operands.zxid)})`;
}

const STARTUP_REFUSAL_TEXT: Readonly<Record<string, (operands: readonly number[], names: NameLookup) => string>> = {
  'corrupt-log': ([last = 0], w) => `its log is corrupt after ${w.zxid(last)}`,
  'oversized-record': ([last = 0], w) => `a record after ${w.zxid(last)} in its log is too long for jute.maxbuffer`,
  'oversized-snapshot': () => 'a znode in its snapshot is too long for jute.maxbuffer',
  'hole-in-log': ([last = 0], w) => `its log has a gap before ${w.zxid(last)}`,
  'missing-parent': ([last = 0], w) =>
    `a transaction after ${w.zxid(last)} in its log creates a znode whose parent is missing`,
  'no-readable-snapshot': ([files = 0]) =>
    `${files === 1 ? 'its only snapshot is' : `all ${files} of its snapshots are`} unreadable`,
  'log-without-snapshot': ([unfinished = 0]) =>
    `it has a transaction log but no snapshot${unfinished === 0 ? '' : ` (only ${pluralize(unfinished, 'incomplete one')})`}`,
  'unreadable-epoch-file': () => "it can't read its epoch file",
  'accepted-epoch-below-current': ([accepted = 0, current = 0]) =>
    `currentEpoch (${current}) is greater than acceptedEpoch (${accepted})`,
  'history-newer-than-current-epoch': ([current = 0, last = 0], w) =>
    `its last zxid (${w.zxid(last)}) is from a later epoch than currentEpoch (${current})`,
};

/** Explains why a server refuses to start with the data on its disk. */
export function describeStartupRefusal(why: string, operands: readonly number[], names: NameLookup): string {
  return `fails to start because ${STARTUP_REFUSAL_TEXT[why]?.(operands, names) ?? describeReasonCode(why)}`;
}

const ELECTION_CONNECTION_TEXT: Readonly<Record<Extract<ZabNote, { type: 'election-connection' }>['how'], string>> = {
  dialled: 'opens an election connection to',
  kept: 'accepts an election connection from',
  replaced: 'replaces its election connection with',
  'handed-to-larger-id': 'has the smaller ID, so it closes the election connection and waits to hear from',
  'called-back': 'has the larger ID, so it opens its own election connection to',
  refused: "can't open an election connection to",
  lost: 'loses its election connection to',
};

type NoteOf<T extends ZabNote['type']> = Extract<ZabNote, { readonly type: T }>;

const VOTE_IGNORED_REASONS: Readonly<Record<NoteOf<'vote-ignored'>['why'], string>> = {
  'older-round': 'it is from an earlier round',
  'not-a-voter': "the sender or the candidate isn't a voter",
  observer: 'it comes from an observer',
  'no-zxid': 'it has no valid zxid',
  'not-looking': 'the election is already over',
  'worse-while-finalizing': "it doesn't beat the vote that has a quorum",
};

const NOT_CONFIRMED_REASONS: Readonly<Record<NoteOf<'leader-not-confirmed'>['why'], string>> = {
  'no-word-from-leader': "it hasn't heard from that server directly",
  'not-leading': "that server doesn't claim to be leading",
  'own-round-differs': 'the votes are from a different round',
};

const ACK_IGNORED_REASONS: Readonly<Record<NoteOf<'ack-ignored'>['why'], string>> = {
  'counter-0': "it isn't for a proposal",
  'nothing-outstanding': 'no proposals are outstanding',
  'already-committed': 'it is already committed',
  unknown: 'there is no such proposal',
  'not-designated': 'it has handed over the leadership',
};

/** Spells out a hyphenated reason code, such as `snapshot-failed`. */
export function describeReasonCode(code: string): string {
  return code.replaceAll('-', ' ');
}

/** Describes a commit. `what` summarizes the transaction, or is '' if it is unknown. */
export function describeCommit({ zxid, acks }: NoteOf<'committed'>, what: string, w: NameLookup): string {
  return `commits ${w.zxid(zxid)}${what === '' ? '' : ` (${what})`}, acked by ${(w.list ?? joinWithAnd)(acks.map(w.server))}`;
}

/**
 * Describes a message or state that ZooKeeper's code treats as impossible. A zxid of -1 doesn't apply, so it is left
 * out.
 */
export function describeImpossibleState(
  { what, zxid, expected, why }: Omit<NoteOf<'bad'>, 'type' | 'what'> & { readonly what: string },
  w: NameLookup,
  verb: 'hit' | 'hits',
): string {
  if (why === 'hole-in-committed-log') {
    return `${verb} a gap in its log: ${w.zxid(zxid)} is where ${w.zxid(expected)} should be`;
  }
  const details = [...(expected === -1 ? [] : [`expected ${w.zxid(expected)}`]), describeReasonCode(why)];
  return `${verb} an unexpected ${what}${zxid === -1 ? '' : ` for ${w.zxid(zxid)}`} (${details.join('; ')})`;
}

function limitText({ name, ms }: ExpiredLimit): string {
  return `${name} is ${timeoutText(ms)}`;
}

function leftRoleDetail({ why, limit, operands: [length] }: NoteOf<'left-role'>): string {
  if (why === 'oversized-txn' || why === 'oversized-snapshot') return ` (Unreasonable length = ${length})`;
  return limit === undefined ? '' : ` (${limitText(limit)})`;
}

function describeClosedHandler({ sid, why, limit }: NoteOf<'handler-closed'>, w: NameLookup): string {
  const start = `closes its connection to ${sid === 0 ? 'a learner' : w.server(sid)}`;
  if (limit === undefined) return `${start} (${describeReasonCode(why)})`;
  const awaited = limit.name === 'initLimit' ? 'it to synchronize' : why === 'read-timeout' ? 'a packet' : 'an ack';
  return `${start} after waiting too long for ${awaited} (${limitText(limit)})`;
}

/** Describes an election's result. `who` is the server that reached it, or '' if that is unknown. */
export function describeElectionResult({ leader, round, how }: NoteOf<'elected'>, who: string, w: NameLookup): string {
  const name = w.server(leader);
  if (who === name) return `wins the election (round ${round})`;
  if (how !== 'quorum') return `finds that ${name} is already the leader and follows it`;
  return who === '' ? `sees ${name} win the election (round ${round})` : `follows ${name}`;
}

/** Says how the leader synchronizes a learner, without the inputs to that decision. */
export function describeSync(
  { sid, mode, releaseMode, proposals, zxid, peerLastZxid, lastProcessedZxid, bytes }: NoteOf<'sync-plan'>,
  w: NameLookup,
): string {
  const start = `synchronizes ${w.server(sid)} with`;
  const transactions = pluralize(proposals, 'transaction');
  const contrast = releaseMode === undefined ? '' : `, where releases send a ${releaseMode}`;
  if (mode === 'SNAP') {
    return `${start} a SNAP (${bytes === undefined ? 'a full snapshot' : byteSizeText(bytes)})${contrast}`;
  }

  if (mode === 'TRUNC') {
    return `${start} a TRUNC (back to ${w.zxid(zxid)}${proposals > 0 ? `, then ${transactions}` : ''})`;
  }

  if (proposals > 0) return `${start} a DIFF (${transactions})`;
  return `${start} an empty DIFF${peerLastZxid === lastProcessedZxid ? ` (both are at ${w.zxid(peerLastZxid)})` : ''}`;
}

/** Describes loading the database from disk, either when the process starts or later. */
export function describeRecovery(
  { snapshot, replayed, lastProcessedZxid, skippedSnapshots, bytes }: NoteOf<'recovered'>,
  isStartup: boolean,
  w: NameLookup,
): string {
  const skipped = skippedSnapshots > 0 ? `, skipping ${pluralize(skippedSnapshots, 'unreadable snapshot')}` : '';
  const last = w.zxid(lastProcessedZxid);
  if (bytes !== undefined) {
    return `${isStartup ? 'starts and ' : ''}loads ${byteSizeText(bytes)} from disk${lastProcessedZxid > 0 ? `, through ${last}` : ''}${skipped}`;
  }

  if (!isStartup) return `loads its database from disk through ${last}${skipped}`;
  if (replayed === 0) {
    return snapshot < 0
      ? 'starts with an empty data directory'
      : `restarts from snapshot ${w.zxid(snapshot)}${skipped}`;
  }

  return `restarts${snapshot > 0 ? ` from snapshot ${w.zxid(snapshot)}` : ''} and replays its log through ${last}${skipped}`;
}

function votersWords({ voters, members }: Extract<ZabNote, { type: 'config-activated' }>, w: NameLookup): string {
  const observers = members.filter((sid) => !voters.includes(sid));
  return `voters ${w.servers(voters)}${observers.length === 0 ? '' : `; observers ${w.servers(observers)}`}`;
}

export const ZAB_NARRATION: NarrationTable<ZabNote> = {
  state: (n) => `is now ${n.state}`,
  'zab-state': (n) => `enters the ${n.zabState} phase`,
  broadcast: (n, w) => `proposes ${w.zxid(n.zxid)} to its followers`,
  logged: (n, w) => `appends ${w.zxid(n.zxid)} to its log`,
  'append-failed': (n, w) => `fails to append ${w.zxid(n.zxid)} to its log`,
  'log-synced': (n, w) =>
    n.isSkipped
      ? `leaves its log through ${w.zxid(n.zxid)} in the page cache (forceSync=no)`
      : `fsyncs its log through ${w.zxid(n.zxid)}`,
  truncated: (n, w) => `truncates its log back to ${w.zxid(n.zxid)}`,
  committed: (n, w) => describeCommit(n, '', w),
  delivered: (n, w) => `applies ${w.zxid(n.zxid)}${n.via === 'commit' ? '' : ` (${n.via})`}`,
  established: (n, w) =>
    n.epoch === 0
      ? `starts serving in standalone mode at ${w.zxid(n.history)}`
      : `is now the leader of epoch ${n.epoch}`,
  'config-seen': (n, w) =>
    `learns of pending configuration ${w.zxid(n.version)} (voters ${w.servers(n.voters)}) and now needs a quorum of those voters too`,
  'reconfig-committed': (n, w) => `commits reconfiguration ${w.zxid(n.zxid)}`,
  'reconfig-applied': (n, w) => `applies reconfiguration ${w.zxid(n.zxid)}`,
  'config-activated': (n, w) => `switches to configuration ${w.zxid(n.version)} (${votersWords(n, w)})`,
  'sync-plan': (n, w) =>
    `${describeSync(n, w)}: ${w.server(n.sid)} is at ${w.zxid(n.peerLastZxid)}, the leader is at ${w.zxid(n.lastProcessedZxid)}, ` +
    `and committedLog covers ${w.zxid(n.minCommittedLog)} to ${w.zxid(n.maxCommittedLog)}`,
  'learner-acked-newleader': (n) => `finishes synchronizing (${n.mode}) and acks NEWLEADER for epoch ${n.epoch}`,
  'read-only': (n) => (n.serving ? 'enters read-only mode because it has no leader' : 'leaves read-only mode'),
  serving: (n) => (n.serving ? 'starts serving clients' : 'stops serving clients'),
  'accepted-epoch': (n) => `writes acceptedEpoch ${n.epoch} to disk`,
  'current-epoch': (n) => `writes currentEpoch ${n.epoch} to disk`,
  recovered: (n, w) => describeRecovery(n, false, w),
  'snapshot-installed': (n, w) =>
    n.bytes === undefined
      ? `installs the leader's snapshot, taken at ${w.zxid(n.zxid)}`
      : `has received the leader's snapshot (${byteSizeText(n.bytes)}) and must write it to disk before it acks`,
  'fast-forwarded': (n, w) => `replays the rest of its log, through ${w.zxid(n.to)}`,
  'database-cleared': () => 'clears its in-memory database, to reload it from disk',
  'snapshot-begun': (n, w) => `starts a snapshot at ${w.zxid(n.zxid)}`,
  'snapshot-done': (n, w) => `finishes snapshot ${w.zxid(n.zxid)}`,
  purged: (n, w) => `purges ${pluralize(n.files, 'old file')}, keeping snapshot ${w.zxid(n.zxid)} and everything newer`,
  'refused-to-start': (n, w) => describeStartupRefusal(n.why, n.operands, w),
  bad: (n, w) => describeImpossibleState(n, w, 'hits'),
  'election-started': (n, w) => `starts election round ${n.round} and votes for ${vote(n.vote, w)}`,
  'vote-adopted': (n, w) => `changes its vote to ${vote(n.theirs, w)}, which beats ${vote(n.mine, w)}`,
  'vote-kept': (n, w) =>
    `keeps voting for ${vote(n.mine, w)}, because ${w.server(n.from)}'s vote for ${vote(n.theirs, w)} is no better`,
  'vote-ignored': (n, w) =>
    `ignores ${w.server(n.from)}'s vote for ${vote(n.theirs, w)} because ${VOTE_IGNORED_REASONS[n.why]}`,
  'round-adopted': (n, w) => `advances from round ${n.was} to round ${n.round} to catch up with ${w.server(n.from)}`,
  'quorum-agrees': (n, w) =>
    `sees a quorum (${w.servers(n.voters)}) for ${vote(n.vote, w)} and waits briefly in case a better vote arrives`,
  'better-vote-during-finalize': (n, w) =>
    `receives a better vote from ${w.server(n.from)} while waiting: ${vote(n.theirs, w)}`,
  elected: (n, w) => describeElectionResult(n, '', w),
  'leader-not-confirmed': (n, w) =>
    `doesn't accept ${w.server(n.leader)} as the leader yet because ${NOT_CONFIRMED_REASONS[n.why]}`,
  'notification-timeout': (n) =>
    `has received no votes for ${n.timeoutMs} ms, so it ${n.resent ? 'resends its own' : 'reconnects to its peers'}`,
  'election-connection': (n, w) => `${ELECTION_CONNECTION_TEXT[n.how]} ${w.server(n.peer)}`,
  'name-unresolved': (n, w) => `can't connect to ${w.node(n.node)} because its host name doesn't resolve`,
  'bind-failed': (n) => `can't bind its ${n.port} port because its own host name doesn't resolve`,
  'bind-abandoned': (n) =>
    `exits after ${pluralize(n.attempts, 'attempt')} to bind its election port (electionPortBindRetry)`,
  'last-message-resent': (n, w) => `resends its last vote to ${w.server(n.peer)} over the new connection`,
  'send-queue-overwritten': (n, w) => `replaces the vote queued for ${w.server(n.peer)} with a newer one`,
  'epoch-proposed': (n, w) => `proposes epoch ${n.epoch} after hearing from ${joinWithAnd(n.from.map(w.server))}`,
  'epoch-awaited': (n, w) =>
    `learns that ${w.server(n.sid)}'s acceptedEpoch is ${n.lastAcceptedEpoch} (heard from so far: ${w.servers(n.have)})`,
  'epoch-accepted-by-learner': (n) => `accepts epoch ${n.epoch} (previously ${n.was})`,
  'epoch-refused': (n) => `rejects epoch ${n.epoch} because it has already accepted epoch ${n.accepted}`,
  'epoch-acked': (n, w) =>
    n.counted
      ? `receives ACKEPOCH from ${w.server(n.sid)} (currentEpoch ${n.currentEpoch}, last zxid ${w.zxid(n.zxid)})`
      : `doesn't count ${w.server(n.sid)}'s ACKEPOCH because ${w.server(n.sid)} had already accepted this epoch`,
  'follower-ahead': (n, w) =>
    `can't lead ${w.server(n.sid)}, which is ahead of it (epoch ${n.epoch}, zxid ${w.zxid(n.zxid)} vs. epoch ${n.leaderEpoch}, zxid ${w.zxid(n.leaderZxid)})`,
  'newleader-acked': (n, w) => `receives ${w.server(n.sid)}'s ack of NEWLEADER (acks so far: ${w.servers(n.have)})`,
  'ack-counted': (n, w) => `receives ${w.server(n.sid)}'s ack of ${w.zxid(n.zxid)} (acks so far: ${w.servers(n.have)})`,
  'ack-ignored': (n, w) =>
    `ignores ${w.server(n.sid)}'s ack of ${w.zxid(n.zxid)} because ${ACK_IGNORED_REASONS[n.why]}`,
  'commit-waits': (n, w) =>
    `can't commit ${w.zxid(n.zxid)} until ${n.for === 'quorum' ? 'a quorum acks it' : 'the previous proposal is committed'}`,
  'left-role': (n) => `${describeLeftRole(n)}${leftRoleDetail(n)}`,
  'connect-refused': (n, w) => `fails to connect to ${w.server(n.leader)} (attempt ${n.attempt})`,
  'handler-closed': describeClosedHandler,
  'packet-not-logged': (n, w) => `receives a COMMIT for ${w.zxid(n.zxid)}, which isn't its oldest pending proposal`,
  'in-sync-applied': (n, w) => `applies ${w.zxid(n.zxid)} while synchronizing`,
  'discontinuous-proposal': (n, w) => `receives proposal ${w.zxid(n.zxid)} but expected ${w.zxid(n.expected)}`,
  ping: () => 'pings its followers and observers',
};
