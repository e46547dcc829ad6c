/**
 * The states in which the searched leader changes begin: the ways in which logs and epochs can differ within a quorum
 * and outside it.
 */

import type { LogRun } from '../state.ts';
import { commit, crash, elect, HEARTBEAT, strandWrites, without, type Moves, type Servers } from './moves.ts';

/** The first leader, the followers that complete its quorum, and the others. All of them have one committed write. */
export interface Cast {
  readonly leader: number;
  readonly near: Servers;
  readonly far: Servers;
}

interface Situation {
  /** Completes the sentence "This run tests what happens when …". */
  readonly about: string;
  readonly servers: number;
  /** Whether the servers outside the quorum keep running behind a partition. */
  readonly isPartition?: true;
  /** Returns the quorum that elects the next leader. Its first member is the likely candidate. */
  readonly setUp: (run: LogRun, cast: Cast) => Moves<Servers>;
}

const withoutLeader = ({ near, far }: Cast): Servers => [...near.slice(0, 1), ...far];

function* missedWrite(run: LogRun, cast: Cast): Moves<Servers> {
  crash(run, cast.far);
  yield* commit(run, [cast.leader, ...cast.near]);
  return withoutLeader(cast);
}

function* strandedWrite(run: LogRun, { leader, near }: Cast): Moves<Servers> {
  yield* strandWrites(run, leader, 0);
  return [leader, ...near];
}

/**
 * The first leader crashes with two writes of its own, and the others start an epoch. Returns their leader and
 * follower.
 */
function* secondEpoch(run: LogRun, cast: Cast): Moves<{ readonly second: number; readonly followers: Servers }> {
  const quorum = withoutLeader(cast);
  yield* strandWrites(run, cast.leader, 0, 2);
  const second = yield* elect(run, quorum);
  yield HEARTBEAT;
  return { second, followers: without(quorum, second) };
}

const STRANDED = 'only the old leader has logged a write';

export const SITUATIONS: readonly Situation[] = [
  { about: 'a follower has missed a committed write', servers: 3, setUp: missedWrite },
  { about: STRANDED, servers: 3, setUp: strandedWrite },
  {
    about: 'the old leader is down with uncommitted writes',
    servers: 3,
    *setUp(run, cast) {
      yield* strandWrites(run, cast.leader, 0, 2);
      return withoutLeader(cast);
    },
  },
  {
    about: 'the old leader is cut off, but still running',
    servers: 3,
    isPartition: true,
    *setUp(run, cast) {
      yield* commit(run, [cast.leader]);
      // Crashing the followers makes them restart and elect a leader before the old leader notices that it's alone.
      crash(run, withoutLeader(cast));
      return withoutLeader(cast);
    },
  },
  {
    about: 'two leaders in a row have crashed with uncommitted writes',
    servers: 3,
    *setUp(run, cast) {
      const { second, followers } = yield* secondEpoch(run, cast);
      yield* strandWrites(run, second, 1);
      return [cast.leader, ...followers];
    },
  },
  {
    about: 'two former leaders return with different uncommitted writes',
    servers: 3,
    *setUp(run, cast) {
      const { second } = yield* secondEpoch(run, cast);
      yield* strandWrites(run, second, 1);
      return [second, cast.leader];
    },
  },
  {
    about: 'a former leader returns with writes that a later epoch has replaced',
    servers: 3,
    *setUp(run, cast) {
      const { second, followers } = yield* secondEpoch(run, cast);
      yield* commit(run, [second, ...followers]);
      return [...followers, cast.leader];
    },
  },
  { about: STRANDED, servers: 5, setUp: strandedWrite },
];
