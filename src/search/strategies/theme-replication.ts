/** Test sequences in which servers rejoin: behind the leader, ahead of it, with slow disks, or after failed elections. */

import { unreachable } from '../../base/assert.ts';
import { COMMIT } from '../../zookeeper/server/thread-kinds.ts';
import { LEARNER_HANDLER, QUORUM_PEER, SYNC } from '../../zookeeper/zab/thread-kinds.ts';
import type { Disturbance, EpisodeMove } from './episode-moves.ts';
import { pickFrom, type RandomInt } from './plan.ts';
import {
  faultMove,
  WAIT_FOR_REPLIES,
  drawCrash,
  CREATE_TEST_ZNODE,
  FINISH_PENDING_CALLS,
  WAIT_FOR_ALL_JOINED,
  WAIT_FOR_LEADER,
  overwriteMove,
  overwriteAndWait,
  START_SERVER,
  waitMove,
  drawWriteMoves,
} from './theme-moves.ts';

/**
 * State in which a server rejoins.
 * `behind`: it lacks many transactions.
 * `ahead`: its log has a transaction that no other server has.
 * `unwritten`: the leader has not yet logged what it proposed.
 */
export const REJOIN_STATES = ['behind', 'ahead', 'unwritten'] as const;
export type RejoinState = (typeof REJOIN_STATES)[number];

/** A server rejoins while clients are writing. Its synchronization is slowed down or interrupted. */
export function rejoinMoves(how: RejoinState, below: RandomInt): EpisodeMove[] {
  const refusal: EpisodeMove[] =
    below(6) === 0 ? [faultMove('down', { type: 'disk', what: 'failing', draw: pickFrom(below, [4, 5]) })] : [];
  const slow = Array.from({ length: pickFrom(below, HANDLER_PAUSE_COUNTS[how]) }, () => [
    stallLearnerHandler(below),
    ...(below(5) === 0 ? [] : [overwriteMove(below)]),
  ]).flat();
  return [
    CREATE_TEST_ZNODE,
    ...awayMoves(how, below),
    ...refusal,
    faultMove('down', START_SERVER),
    { type: 'until', what: 'synchronising', withinUs: 2_000_000 },
    ...slow,
    ...interruptSyncMoves(how, below),
    waitMove(pickFrom(below, [300, 20_000])),
    faultMove('down', START_SERVER),
    WAIT_FOR_ALL_JOINED,
    ...overwriteAndWait(below),
    ...drawWriteMoves(below, 2, null),
    WAIT_FOR_REPLIES,
    ...(below(3) === 0
      ? []
      : [
          faultMove(pickFrom(below, ['any', 'leader']), drawCrash(below)),
          faultMove('touched', START_SERVER),
          WAIT_FOR_ALL_JOINED,
        ]),
  ];
}

/**
 * How many times to pause the leader's LearnerHandler during a synchronization; one entry is picked at random. `behind`
 * has the most, because sending a snapshot takes several steps.
 */
const HANDLER_PAUSE_COUNTS = { behind: [0, 0, 3, 4], ahead: [0, 0, 0, 1, 2], unwritten: [0, 0, 1, 3] } as const;

/** Returns the moves that happen while the server is away. */
function awayMoves(how: RejoinState, below: RandomInt): EpisodeMove[] {
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  const stalled = (kind: number): EpisodeMove =>
    faultMove('leader', { type: 'stall', kind, newest: false, forUs: pick([30_000, 100_000]) });
  switch (how) {
    case 'behind':
      return [
        faultMove('follower', { type: 'kill' }),
        ...overwriteAndWait(below),
        ...drawWriteMoves(below, 4, 'leader'),
        WAIT_FOR_REPLIES,
      ];
    case 'ahead':
      return [
        faultMove('leader', { type: 'isolate' }),
        { type: 'operate', kind: 'write', near: 'touched' },
        waitMove(pick([3000, 20_000])),
        faultMove('touched', { type: 'kill' }),
        // Wait for the new leader before healing, so that the isolated write cannot reach the others.
        WAIT_FOR_LEADER,
        { type: 'heal' },
        WAIT_FOR_REPLIES,
        ...(below(3) === 0 ? drawWriteMoves(below, 2, 'leader') : []),
        // Stall CommitProcessor so that the leader has committed but unapplied writes, which it sends to the learner
        // after those in its log and memory.
        ...(below(4) === 0 ? [] : [stalled(COMMIT), ...overwriteAndWait(below)]),
      ];
    case 'unwritten':
      return [
        faultMove('follower', { type: 'kill' }),
        ...overwriteAndWait(below),
        stalled(SYNC),
        ...overwriteAndWait(below),
        ...drawWriteMoves(below, 4, 'leader'),
      ];
    default:
      return unreachable(how);
  }
}

/**
 * Interrupts the synchronization. A crash exposes what is on disk; a reconnect of the same process exposes what is only
 * in memory.
 */
function interruptSyncMoves(how: RejoinState, below: RandomInt): EpisodeMove[] {
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  const oneIn = pick([1, 1, 1, 2, 4]);
  switch (pick(INTERRUPTION_KINDS[how])) {
    case 'crash':
      return [
        {
          type: 'after',
          role: 'joining',
          progress: pick(['rename', 'rename', 'rename', 'append', 'send']),
          oneIn,
          what: drawCrash(below),
        },
      ];
    case 'break':
      return [
        {
          type: 'after',
          role: 'joining',
          progress: pick(['learn', 'catch-up']),
          oneIn,
          what: { type: 'break', atOnce: below(4) > 0 },
        },
        // Delay the learner's second synchronization, so that the leader can commit more writes first.
        ...(below(4) === 0
          ? []
          : [faultMove('touched', { type: 'stall', kind: QUORUM_PEER, newest: false, forUs: 100_000 })]),
      ];
    default:
      return [];
  }
}

const INTERRUPTION_KINDS = {
  behind: ['crash', 'break'],
  ahead: ['crash', 'break', 'break', 'break'],
  unwritten: ['none', 'none', 'crash', 'break'],
} as const;

/** Stalls the leader's newest LearnerHandler after its next step, so that writes happen in between. */
function stallLearnerHandler(below: RandomInt): EpisodeMove {
  const what: Disturbance = {
    type: 'stall',
    kind: LEARNER_HANDLER,
    newest: true,
    forUs: pickFrom(below, [10_000, 10_000, 40_000]),
  };
  const progress = { stepOf: LEARNER_HANDLER, isNewest: true };
  return { type: 'after', role: 'leader', progress, oneIn: pickFrom(below, [1, 1, 1, 2]), what };
}

/**
 * A follower is synchronized by a snapshot. It then logs a write that no other server has, the others continue without
 * it, and it rejoins.
 */
export function unreplicatedWriteMoves(below: RandomInt): EpisodeMove[] {
  const isNewEpoch = below(2) === 0;
  return [
    CREATE_TEST_ZNODE,
    faultMove('follower', { type: 'kill' }),
    ...overwriteAndWait(below),
    ...drawWriteMoves(below, 2, 'leader'),
    WAIT_FOR_REPLIES,
    // Starts a new epoch without any write before the follower returns.
    ...(isNewEpoch ? [faultMove('leader', { type: 'kill' }), faultMove('touched', START_SERVER), WAIT_FOR_LEADER] : []),
    faultMove('down', START_SERVER),
    WAIT_FOR_ALL_JOINED,
    // Clients of the killed leader need this time to reconnect.
    { type: 'until', what: 'answered', withinUs: 1_500_000 },
    overwriteMove(below),
    { type: 'after', role: 'touched', progress: 'append', oneIn: 1, what: { type: 'kill-others', power: true } },
    faultMove('touched', { type: 'isolate' }),
    faultMove('touched', { type: 'kill' }),
    { type: 'start-all' },
    WAIT_FOR_LEADER,
    { type: 'heal' },
    WAIT_FOR_ALL_JOINED,
    ...overwriteAndWait(below),
    ...drawWriteMoves(below, 2, null),
    WAIT_FOR_REPLIES,
  ];
}

/**
 * A follower reconnects while it has a transaction that its leader has not logged. The new synchronization may be slow.
 * Then all servers are killed and a majority restarts, with or without that transaction.
 */
export function resyncMoves(below: RandomInt): EpisodeMove[] {
  const pick = <T>(list: readonly T[]): T => pickFrom(below, list);
  const stall = (kind: number): Disturbance => ({ type: 'stall', kind, newest: false, forUs: pick([30_000, 100_000]) });
  return [
    CREATE_TEST_ZNODE,
    ...FINISH_PENDING_CALLS,
    faultMove('follower', { type: 'stall', kind: SYNC, newest: false, forUs: 400_000 }),
    faultMove('leader', stall(SYNC)),
    overwriteMove(below),
    waitMove(pick([1500, 3000])),
    faultMove('follower', { type: 'break', atOnce: true }),
    { type: 'after', role: 'touched', progress: 'write', oneIn: pick([1, 1, 2]), what: stall(QUORUM_PEER) },
    waitMove(300),
    WAIT_FOR_REPLIES,
    { type: 'kill-all', power: false },
    { type: 'quorum' },
    WAIT_FOR_LEADER,
    { type: 'start-all' },
    WAIT_FOR_ALL_JOINED,
  ];
}

/**
 * One of several followers acks a write, loses its connection, and gets the same write again during synchronization.
 * The other followers' disks are slow, so the write is still waiting for a quorum, in which this follower must count
 * only once.
 */
export function repeatedAckMoves(below: RandomInt): EpisodeMove[] {
  return [
    CREATE_TEST_ZNODE,
    ...FINISH_PENDING_CALLS,
    faultMove('follower', { type: 'stall-others', kind: SYNC, forUs: 500_000 }),
    overwriteMove(below),
    waitMove(pickFrom(below, [3000, 6000, 20_000])),
    faultMove('touched', { type: 'break', atOnce: true }),
    waitMove(400_000),
    WAIT_FOR_REPLIES,
    WAIT_FOR_ALL_JOINED,
  ];
}

/**
 * A server with a diverged log is resynchronized. Then it restarts in a majority in which its history may be the
 * longest, and others are synchronized from its log.
 */
export function divergedLogMoves(below: RandomInt): EpisodeMove[] {
  return [
    CREATE_TEST_ZNODE,
    ...FINISH_PENDING_CALLS,
    faultMove('follower', { type: 'kill' }),
    faultMove('leader', { type: 'isolate' }),
    { type: 'operate', kind: 'write', near: 'touched' },
    waitMove(pickFrom(below, [3000, 20_000])),
    faultMove('touched', { type: 'kill' }),
    WAIT_FOR_LEADER,
    { type: 'heal' },
    WAIT_FOR_REPLIES,
    ...overwriteAndWait(below),
    faultMove('touched', START_SERVER),
    waitMove(300),
    WAIT_FOR_ALL_JOINED,
    ...overwriteAndWait(below),
    WAIT_FOR_REPLIES,
    { type: 'kill-all', power: false },
    { type: 'quorum' },
    WAIT_FOR_LEADER,
    WAIT_FOR_ALL_JOINED,
  ];
}

/**
 * Several elections fail, with the same or with changing majorities. Then all servers run without faults and must elect
 * a leader.
 */
export function failedElectionMoves(below: RandomInt): EpisodeMove[] {
  const moves: EpisodeMove[] = [{ type: 'kill-all', power: false }];
  const isAgain = below(2) === 0;
  const away = below(3);
  for (let n = 1 + below(4); n > 0; n--) {
    moves.push(
      isAgain ? { type: 'quorum', away } : { type: 'quorum' },
      {
        type: 'after',
        role: 'up',
        progress: pickFrom(below, ['rename', 'send'] as const),
        oneIn: pickFrom(below, [1, 2, 8]),
        what: { type: 'kill' },
      },
      { type: 'kill-all', power: false },
    );
  }

  return [...moves, { type: 'calm' }, { type: 'until', what: 'led', withinUs: 4_000_000 }];
}
