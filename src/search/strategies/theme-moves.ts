/** Building blocks shared by the test sequences of the `themes` strategy. */

import { bytesOfUtf8 } from '../../base/bytes.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE } from '../../zookeeper/server/protocol.ts';
import type { Disturbance, EpisodeMove, TargetRole } from './episode-moves.ts';
import { pickFrom, type RandomInt } from './plan.ts';

export const faultMove = (role: TargetRole, what: Disturbance): EpisodeMove => ({ type: 'do', role, what });
export const waitMove = (us: number): EpisodeMove => ({ type: 'wait', us });
export const START_SERVER: Disturbance = { type: 'start' };
export const WAIT_FOR_LEADER: EpisodeMove = { type: 'until', what: 'led', withinUs: 3_000_000 };
export const WAIT_FOR_ALL_JOINED: EpisodeMove = { type: 'until', what: 'joined', withinUs: 3_000_000 };
export const CREATE_TEST_ZNODE: EpisodeMove = {
  type: 'invoke',
  who: 0,
  operation: { op: 'create', path: '/a', data: bytesOfUtf8('0'), acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' },
};
export const WAIT_FOR_REPLIES: EpisodeMove = { type: 'until', what: 'answered', withinUs: 300_000 };
/** Waits until all calls have replies. The initial pause lets a client begin a call that was just made. */
export const FINISH_PENDING_CALLS: readonly EpisodeMove[] = [waitMove(300), WAIT_FOR_REPLIES];
/** Reopens sessions that were closed or could not be opened in time. */
export const REOPEN_SESSIONS: readonly EpisodeMove[] = [0, 1, 2].map((who) => ({
  type: 'client',
  what: 'open',
  to: 'any',
  who,
}));

export function drawWriteMoves(
  below: RandomInt,
  most: number,
  near: TargetRole | null,
  moments: readonly number[] = [0, 300, 1500, 6000],
): EpisodeMove[] {
  return Array.from({ length: below(most + 1) }, () => [
    { type: 'operate', kind: 'write', near } as const,
    waitMove(pickFrom(below, moments)),
  ]).flat();
}

/**
 * Writes a unique value to the znode /a, so that a lost or reordered write is visible. `who` is the client's index;
 * random if omitted.
 */
export function overwriteMove(below: RandomInt, who?: number): EpisodeMove {
  const operation: Submission = { op: 'setData', path: '/a', data: bytesOfUtf8(`o${below(1_000_000)}`), version: -1 };
  return { type: 'invoke', who: who ?? below(3), operation };
}

export function overwriteAndWait(below: RandomInt): EpisodeMove[] {
  return [overwriteMove(below), waitMove(pickFrom(below, [1500, 3000, 6000]))];
}

export function drawCrash(below: RandomInt): Disturbance {
  return below(3) === 0 ? { type: 'power-loss', keep: pickFrom(below, ['none', 'drawn']) } : { type: 'kill' };
}

/** Stalls all threads of a kind right after one of them takes a step. */
export function stallAfterStep(role: TargetRole, kind: number, below: RandomInt): EpisodeMove {
  const what: Disturbance = { type: 'stall', kind, newest: false, forUs: pickFrom(below, [5000, 10_000, 40_000]) };
  return { type: 'after', role, progress: { stepOf: kind }, oneIn: pickFrom(below, [1, 2, 4]), what };
}

/**
 * Restarts the last target and waits until it has joined. The pause lets the new process begin, because until then the
 * server still shows its old state.
 */
export const RESTART_AND_REJOIN: readonly EpisodeMove[] = [
  faultMove('touched', START_SERVER),
  waitMove(300),
  WAIT_FOR_ALL_JOINED,
];
