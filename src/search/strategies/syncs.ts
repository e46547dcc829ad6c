/**
 * The run that the `syncs` strategy adds to each seed. A read after a sync can be stale only if a write completed
 * elsewhere (I-SYNC), which random faults almost never arrange. So a reader's server falls behind, a writer changes
 * the znode through another server, and the reader syncs and reads at once.
 */

import { makeKey, streamOf } from '../../base/random.ts';
import { COMMIT } from '../../zookeeper/server/thread-kinds.ts';
import type { EpisodeMove, TargetRole } from './episode-moves.ts';
import { EPISODE_OBSERVATION_US, SESSION_SETUP_MOVES, type EpisodeConfig } from './episodes.ts';
import { makeFixedEnsemble, makeRandomInt, pickFrom, type FixedEnsemble, type RandomInt } from './plan.ts';
import {
  CREATE_TEST_ZNODE,
  faultMove,
  FINISH_PENDING_CALLS,
  overwriteMove,
  WAIT_FOR_ALL_JOINED,
  waitMove,
} from './theme-moves.ts';

const SYNCS_STREAM = streamOf('syncs');
const READER = 0;
const WRITER = 1;
const ROUNDS = 3;

/** A leader that's cut off must keep its role until the others have elected the next one. */
const SLOW_STEP_DOWN = { syncLimit: '15' };

const WAIT_FOR_CLIENTS: readonly EpisodeMove[] = [
  waitMove(300),
  { type: 'until', what: 'answered', withinUs: 2_000_000 },
];

const SYNC_AND_READ: readonly EpisodeMove[] = [
  { type: 'invoke', who: READER, operation: { op: 'sync', path: '/a' } },
  ...FINISH_PENDING_CALLS,
  { type: 'invoke', who: READER, operation: { op: 'getData', path: '/a', watch: false } },
  ...FINISH_PENDING_CALLS,
];

export function drawSyncConfig(seed: string, fixed: FixedEnsemble | null): EpisodeConfig {
  const below = makeRandomInt(makeKey(`syncs ${seed}`), SYNCS_STREAM);
  const { voters, observers, head } = fixed ?? makeFixedEnsemble(pickFrom(below, [3, 3, 5]), SLOW_STEP_DOWN);
  const rounds = Array.from({ length: ROUNDS }, () => drawRound(below));

  return {
    seed,
    flavor: 'syncs',
    voters,
    observers,
    clients: head.clients.length,
    head: { ...head, mode: 'fine' },
    moves: [...SESSION_SETUP_MOVES, CREATE_TEST_ZNODE, ...FINISH_PENDING_CALLS, ...rounds.flat()],
    watchUs: EPISODE_OBSERVATION_US,
  };
}

function drawRound(below: RandomInt): EpisodeMove[] {
  const isDeposed = below(3) > 0;
  const lagging = isDeposed ? 'leader' : pickFrom(below, ['leader', 'follower'] as const);

  return [
    WAIT_FOR_ALL_JOINED,
    // This makes the lagging server the `touched` one, and has no other effect.
    faultMove(lagging, { type: 'resume' }),
    moveClient(READER, 'touched'),
    moveClient(WRITER, lagging === 'leader' ? 'follower' : 'leader'),
    ...WAIT_FOR_CLIENTS,
    ...(isDeposed ? DEPOSE_LEADER : [STALL_COMMITS]),
    overwriteMove(below, WRITER),
    ...WAIT_FOR_CLIENTS,
    ...SYNC_AND_READ,
    { type: 'calm' },
  ];
}

/** Restarting the others spares them the wait for their leader's timeout (SYNCOP-06). */
const DEPOSE_LEADER: readonly EpisodeMove[] = [
  faultMove('touched', { type: 'isolate' }),
  faultMove('touched', { type: 'kill-others' }),
  { type: 'start-all' },
  waitMove(500_000),
  ...WAIT_FOR_CLIENTS,
];

/** The server has the write, but hasn't applied it (SYNCOP-09). */
const STALL_COMMITS = faultMove('touched', { type: 'stall', kind: COMMIT, newest: false, forUs: 100_000 });

function moveClient(who: number, to: TargetRole): EpisodeMove {
  return { type: 'client', what: 'move', to, who };
}
