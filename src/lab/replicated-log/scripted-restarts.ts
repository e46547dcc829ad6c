/**
 * Scripted runs that restart a server right after it has vouched for a change, and then rely on that server alone. A
 * program may save the change only in some branches, so each run is repeated for every way in which the server can have
 * come by it. A later write would often repair the disk, so none comes before the restart.
 */

import {
  A,
  awaitReplies,
  B,
  C,
  callNewLeaderB,
  crash,
  D,
  E,
  favorAsCandidates,
  partition,
  repeatUntil,
  replayMessages,
  replayMessagesReversed,
  restart,
  sendAppend,
  sendPuts,
  wait,
  waitAtMost,
  waitUntil,
  type ScriptRole,
} from './script-commands.ts';
import {
  awaitFirstLeader,
  C1,
  C2,
  C3,
  elected,
  heal,
  heartbeat,
  reboot,
  roundTrip,
  scriptedRun,
  write,
  type Commands,
  type ScriptedRun,
} from './script-steps.ts';
import { campaigns, rivalsAhead, secondAsks } from './scripted-elections.ts';
import { farBehind, LOAD, missesLoad, retried } from './scripted-runs.ts';

interface Takeover {
  /** What the new leader still does together with its voter. */
  readonly withVoter: Commands;
  /** Number of writes that the voter misses. Without any, it misses only the no-op entry, if the protocol has one. */
  readonly writes: number;
}

/** A voter whose log has reached the new epoch can beat a server whose log ends with a stale entry. */
const TAKEOVERS: readonly Takeover[] = [
  { withVoter: [], writes: 0 },
  { withVoter: [], writes: 1 },
  { withVoter: [], writes: 2 },
  { withVoter: [heartbeat], writes: 1 },
  { withVoter: write(C3, B), writes: 1 },
];

/**
 * Numbers of entries that the takeover replaces. With or without a no-op entry, the log gets longer, stays as long, and
 * gets shorter.
 */
const STALE_COUNTS = [0, 1, 2, 3];

/** Long enough for a leader that goes back by one entry per heartbeat. */
const CATCH_UP_MS = 800;

const firstWrite = (...next: ScriptRole[]): Commands => [...awaitFirstLeader(...next), ...write(C1, A), heartbeat];
/** Messages that are still under way could repair a disk, so the servers stay down until those are lost. */
const powerOff = [crash(A, B), roundTrip];

/** Sends one write from each client, far enough apart to arrive in order. */
const sendInOrder = (clients: readonly number[], to: ScriptRole): Commands =>
  clients.flatMap((client) => [sendAppend(client, to), wait(6)]);

/**
 * A is left with `stale` uncommitted entries. B takes over with C's vote, and commits with A's ack. Then the survivor
 * restarts, and elects a leader with C. With `restartsOften`, A also restarts before its ack, and the survivor restarts
 * twice, in case recovery damages the disk.
 */
function ackedEntries(
  survivor: ScriptRole,
  stale: number,
  { withVoter, writes }: Takeover,
  restartsOften: boolean,
): ScriptedRun {
  const deed =
    survivor === B
      ? 'a new leader restarts right after it commits entries'
      : 'a follower restarts right after it acks entries';

  const strand = [
    partition([A]),
    ...sendInOrder([C1, C2, C3].slice(0, stale), A),
    ...(restartsOften ? [crash(A)] : []),
  ];

  // The clients come in the opposite order, so that no index gets the same request again.
  const takeOver = [elected, callNewLeaderB, ...withVoter, crash(C), ...sendInOrder([C3, C2].slice(0, writes), B)];
  const commit = [heal, restart(A), waitAtMost(CATCH_UP_MS, 'commit'), crash(A), roundTrip, ...powerOff];

  // C asks first, in case the survivor wrongly votes for it. If it doesn't, the survivor is next.
  const recover = [favorAsCandidates(C), restart(survivor, C), roundTrip, ...(restartsOften ? reboot(survivor) : [])];

  return scriptedRun(
    stale === 0 ? deed : `${deed} that replace ${stale} of its own`,
    3,
    firstWrite(B),
    strand,
    takeOver,
    commit,
    recover,
    favorAsCandidates(survivor),
    elected,
    sendAppend(C1, 'leader'),
    roundTrip,
  );
}

/** How A gets B's request, while B and C compete for an epoch. */
const VOTE_REQUESTS: Readonly<Record<string, Commands>> = {
  'in a new epoch': [replayMessages(B, A, 1)],
  'in an epoch that it already knew': [replayMessages(A, B, 1), roundTrip, replayMessagesReversed(B, A, 2)],
  'for the same candidate as before': [replayMessages(B, A, 1), ...campaigns, replayMessages(B, A, 1)],
  'for another candidate than before': [replayMessages(C, A, 1), ...campaigns, replayMessages(B, A, 1)],
};

/** What happens between B's victory and C's request. */
const VOTER_RESTARTS: Readonly<Record<string, Commands>> = {
  'and restarts with the winner': reboot(A, B),
  'and restarts twice': [...reboot(A, B), ...reboot(A, B)],
  'hears from the winner, and restarts': [roundTrip, replayMessages(B, A, 1), roundTrip, ...reboot(A, B)],
};

const VOTES = Object.entries(VOTE_REQUESTS).flatMap(([how, request]) =>
  Object.entries(VOTER_RESTARTS).map(([next, restarts]) =>
    scriptedRun(
      `a server votes ${how}, ${next}`,
      3,
      rivalsAhead,
      request,
      roundTrip,
      replayMessages(A, B, 1),
      waitAtMost(12, 'lead'),
      restarts,
      secondAsks,
    ),
  ),
);

/**
 * B first hears of C's epoch in its election, and acks a write. After B's restart, A's messages from the earlier epoch
 * reach it.
 */
function learnedEpoch(how: string, before: Commands): ScriptedRun {
  return scriptedRun(
    `a follower learns of an epoch ${how}, restarts, and hears from the deposed leader again`,
    5,
    firstWrite(C),
    before,
    partition([A]),
    sendAppend(C1, A),
    elected,
    favorAsCandidates(E),
    heartbeat,
    partition([A], [E]),
    write(C2, C),
    partition([A, B], [E]),
    reboot(B),
    replayMessages(A, B),
    heartbeat,
    partition([C, D]),
    elected,
    write(C3, 'leader'),
  );
}

const EPOCHS = [
  learnedEpoch('by voting', []),
  learnedEpoch('from a candidate with a shorter log', [partition([A, B]), sendAppend(C1, A), roundTrip]),
];

const ENTRIES = [false, true].flatMap((restartsOften) =>
  TAKEOVERS.flatMap((takeover) => [
    ...STALE_COUNTS.map((stale) => ackedEntries(A, stale, takeover, restartsOften)),
    ackedEntries(B, 0, takeover, restartsOften),
  ]),
);

/** Without leaders, only A accepts its own write. B proposes another with C's promise, and commits it with A's ack. */
const replacedProposal = scriptedRun(
  "a server restarts right after it accepts another server's write instead of its own",
  3,
  firstWrite(),
  partition([C]),
  sendAppend(C1, A),
  waitUntil('ack', B),
  partition([A]),
  replayMessages(B, A, 1),
  roundTrip,
  sendAppend(C2, B),
  waitAtMost(CATCH_UP_MS, 'ack', C),
  crash(C),
  heal,
  waitAtMost(CATCH_UP_MS, 'commit'),
  powerOff,
  restart(A, C),
  elected,
  write(C3, C),
);

/** The survivor compacts its log while it has uncommitted entries, and then some of them commit. */
function compactedLog(survivor: ScriptRole, writers: readonly number[], commitAndCrash: Commands): ScriptedRun {
  return scriptedRun(
    'a server compacts its log, and restarts right after the next commit',
    3,
    firstWrite(C),
    crash(C),
    writers.map((client) => sendPuts(client, LOAD)),
    waitUntil('compact', survivor),
    commitAndCrash,
    restart(survivor, C),
    elected,
    write(C3, 'leader'),
  );
}

/** Whether entries are uncommitted at that moment depends on how the clients' requests overlap. */
const COMPACTIONS = [
  [C1, C2, C3],
  [C1, C2],
].flatMap((writers) => [
  compactedLog(B, writers, [partition([B]), roundTrip, replayMessages(B, A, 1), roundTrip, ...powerOff, heal]),
  compactedLog(A, writers, [waitUntil('commit'), ...powerOff]),
]);

const followersSnapshot = scriptedRun(
  'an old request arrives at a leader that restarted from the snapshot that it took as a follower',
  3,
  farBehind,
  favorAsCandidates(B),
  crash(A),
  reboot(B, C),
  retried,
);

/** C has many entries of its own. If they stay on its disk, they may seem to follow the snapshot. */
const installedSnapshot = scriptedRun(
  'a follower restarts right after it installs a snapshot',
  3,
  awaitFirstLeader(C),
  sendPuts(C3, 20),
  awaitReplies(C3),
  missesLoad,
  // It may load a snapshot of its own as it starts.
  partition([C]),
  reboot(C),
  heal,
  waitUntil('snapshot', C),
  partition([C]),
  roundTrip,
  reboot(C),
  heal,
  crash(A),
  elected,
  write(C1, 'leader'),
);

/**
 * A snapshot is older than its sender's epoch, and than the writes after it. If C takes it for newer, C wins an
 * election without them.
 */
function snapshotOfNewLeader(...afterLoading: Commands): ScriptedRun {
  return scriptedRun(
    'a new leader crashes right after a follower installs its snapshot',
    3,
    farBehind,
    write(C1, A),
    write(C2, A),
    favorAsCandidates(B),
    heartbeat,
    crash(A),
    restart(C),
    waitUntil('snapshot', C),
    partition([B]),
    crash(B),
    afterLoading,
    favorAsCandidates(C),
    restart(A),
    elected,
    write(C3, 'leader'),
  );
}

/**
 * The followers get one entry at a time, and C's ack is a round late. So whenever A commits an entry, only A has the
 * next one, and it thinks that C lacks both. The client that's still waiting just retries.
 */
const oneEntryBehind = [
  replayMessages(C, A, 2),
  replayMessages(A, B, 2),
  replayMessages(A, C, 2),
  sendPuts(C1, 1),
  sendPuts(C2, 1),
  roundTrip,
  replayMessages(B, A, 2),
];

/** Ends as A compacts its log. The followers have the snapshot's last entry, but don't know yet that it's committed. */
const leaderCompactsFirst = [
  ...firstWrite(),
  partition([A], [B]),
  sendPuts(C1, 1),
  roundTrip,
  ...repeatUntil(oneEntryBehind, 12, 'compact', A),
];

/**
 * C acks an entry, and then gets a snapshot that ends before it. A commits the entry with that ack, so it must survive
 * on C.
 */
const snapshotAfterAck = scriptedRun(
  'a follower gets a snapshot that ends before an entry that it has acked',
  3,
  leaderCompactsFirst,
  replayMessages(A, C, 4),
  heartbeat,
  replayMessages(A, C, 1),
  roundTrip,
  replayMessages(C, A),
  roundTrip,
  crash(A),
  heal,
  elected,
  write(C3, 'leader'),
);

/**
 * C leads for a moment, so its entries after A's snapshot conflict with A's. Accepting that snapshot mustn't vouch for
 * them.
 */
const snapshotBeforeConflict = scriptedRun(
  'a follower gets a snapshot that its log agrees with, although its later entries conflict',
  3,
  leaderCompactsFirst,
  // This entry lets A beat B later.
  sendAppend(C3, A),
  roundTrip,
  crash(A),
  favorAsCandidates(C),
  reboot(C),
  heal,
  elected,
  partition([C]),
  sendInOrder([C1, C2, C3], C),
  favorAsCandidates(A),
  restart(A),
  elected,
  crash(B),
  heal,
  waitAtMost(CATCH_UP_MS, 'commit'),
  crash(A),
  favorAsCandidates(C),
  restart(B),
  elected,
  write(C3, 'leader'),
);

const LATE_SNAPSHOTS = [
  snapshotOfNewLeader(),
  snapshotOfNewLeader(roundTrip, ...reboot(C)),
  snapshotAfterAck,
  snapshotBeforeConflict,
];

/** The runs of each step. A seed names a run by its position, so new ones belong at the end. */
export const RESTART_RUNS: Readonly<Record<number, readonly ScriptedRun[]>> = {
  3: VOTES,
  6: [...ENTRIES, ...EPOCHS, replacedProposal],
  7: [...COMPACTIONS, followersSnapshot, installedSnapshot, ...LATE_SNAPSHOTS],
};
