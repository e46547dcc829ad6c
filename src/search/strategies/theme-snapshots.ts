/** Test sequences in which servers restart from a snapshot that is fuzzy, incomplete, or damaged. */

import { bytesOfUtf8 } from '../../base/bytes.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE } from '../../zookeeper/server/protocol.ts';
import { COMMIT, COMMIT_WORKER } from '../../zookeeper/server/thread-kinds.ts';
import { SNAPSHOT } from '../../zookeeper/zab/thread-kinds.ts';
import type { EpisodeMove } from './episode-moves.ts';
import { pickFrom, type RandomInt } from './plan.ts';
import {
  faultMove,
  WAIT_FOR_REPLIES,
  RESTART_AND_REJOIN,
  drawCrash,
  CREATE_TEST_ZNODE,
  FINISH_PENDING_CALLS,
  stallAfterStep,
  WAIT_FOR_ALL_JOINED,
  WAIT_FOR_LEADER,
  REOPEN_SESSIONS,
  START_SERVER,
  waitMove,
  drawWriteMoves,
} from './theme-moves.ts';

const WRITE: EpisodeMove = { type: 'operate', kind: 'write', near: 'leader' };

/** A server takes a snapshot while threads that apply writes are stalled, and restarts from it. */
export function fuzzySnapshotMoves(below: RandomInt): EpisodeMove[] {
  const kind = pickFrom(below, [COMMIT, COMMIT, COMMIT_WORKER]);
  return [
    CREATE_TEST_ZNODE,
    ...drawWriteMoves(below, 3, null),
    overwriteTwice(below),
    stallAfterStep('any', kind, below),
    WRITE,
    ...drawWriteMoves(below, 3, null, [0, 300]),
    waitMove(pickFrom(below, [1500, 3000, 10_000])),
    faultMove('touched', drawCrash(below)),
    ...RESTART_AND_REJOIN,
    ...drawWriteMoves(below, 2, null),
    WAIT_FOR_REPLIES,
  ];
}

/** Writes a node twice in one transaction. */
function overwriteTwice(below: RandomInt): EpisodeMove {
  const ops = ['1', '2'].map((data) => ({ op: 'setData', path: '/a', data: bytesOfUtf8(data), version: -1 }) as const);
  return { type: 'invoke', who: below(3), operation: { op: 'multi', ops } };
}

/**
 * A node and its child are created and deleted during a snapshot. The server restarts from that snapshot and a client
 * reads both nodes.
 */
export function recreatedNodeMoves(below: RandomInt): EpisodeMove[] {
  const parent = '/b';
  const child = '/b/z';
  const data = bytesOfUtf8(`r${below(1_000_000)}`);
  const make = (path: string): Submission => ({ op: 'create', path, data, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' });
  const remove = (path: string): Submission => ({ op: 'delete', path, version: -1 });
  const ask = (who: number, ...operations: readonly Submission[]): EpisodeMove[] =>
    operations.map((operation) => ({ type: 'invoke', who, operation }));

  // How many of the two znodes exist. The parent is created first.
  let there = pickFrom(below, [0, 1, 2, 2]);
  const before = [make(parent), make(child)].slice(0, there);
  const during = Array.from({ length: pickFrom(below, [1, 2, 3, 4, 4, 4]) }, () => {
    const isMade = there === 0 || (there === 1 && below(2) === 0);
    const path = there === (isMade ? 0 : 1) ? parent : child;
    there += isMade ? 1 : -1;
    return isMade ? make(path) : remove(path);
  });

  return [
    ...REOPEN_SESSIONS,
    ...ask(0, ...before),
    ...FINISH_PENDING_CALLS,
    ...Array.from({ length: 2 + below(3) }, () => WRITE),
    stallAfterStep('any', SNAPSHOT, below),
    ...ask(0, ...during),
    waitMove(50_000),
    faultMove('touched', drawCrash(below)),
    ...RESTART_AND_REJOIN,
    { type: 'client', what: 'move', to: 'touched', who: 1 },
    ...FINISH_PENDING_CALLS,
    ...ask(1, { op: 'getChildren', path: parent, watch: false }, { op: 'getData', path: child, watch: false }),
    ...FINISH_PENDING_CALLS,
  ];
}

/** The same server crashes repeatedly during a snapshot and restarts from the remaining files. */
export function unfinishedSnapshotMoves(below: RandomInt): EpisodeMove[] {
  const again = Array.from({ length: 3 }, () => [
    ...drawWriteMoves(below, 3, 'leader', [0, 300]),
    // Three writes are enough to trigger the next snapshot.
    WRITE,
    WRITE,
    WRITE,
    { type: 'after', role: 'touched', progress: { stepOf: SNAPSHOT }, oneIn: 2, what: { type: 'kill' } } as const,
    ...RESTART_AND_REJOIN,
  ]).flat();
  return [
    faultMove('follower', { type: 'kill' }),
    ...RESTART_AND_REJOIN,
    ...again,
    faultMove('touched', { type: 'kill' }),
    ...RESTART_AND_REJOIN,
  ];
}

/**
 * A server that is far behind is synchronized with a snapshot. Then its own snapshots become unreadable, and it
 * restarts.
 */
export function damagedSnapshotMoves(below: RandomInt): EpisodeMove[] {
  return [
    faultMove('follower', { type: 'kill' }),
    faultMove('leader', { type: 'kill' }),
    faultMove('touched', START_SERVER),
    WAIT_FOR_LEADER,
    ...drawWriteMoves(below, 6, null),
    WAIT_FOR_REPLIES,
    faultMove('down', START_SERVER),
    WAIT_FOR_ALL_JOINED,
    ...drawWriteMoves(below, 3, null),
    WAIT_FOR_REPLIES,
    faultMove('follower', { type: 'kill' }),
    faultMove('touched', { type: 'damage' }),
    ...RESTART_AND_REJOIN,
  ];
}
