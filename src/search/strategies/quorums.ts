/**
 * The `quorums` strategy: only two of three servers run at a time, and the pair keeps changing. Whatever one majority
 * committed must reach the next through the single server that they share, so that server's disk is all that protects
 * it. Every other majority is interrupted while its new member catches up, and the one after it leaves out the server
 * that stayed.
 */

import { makeKey, streamOf } from '../../base/random.ts';
import { SYNC } from '../../zookeeper/zab/thread-kinds.ts';
import { CRASH_TRIGGERS, type EpisodeMove } from './episode-moves.ts';
import { EPISODE_OBSERVATION_US, SESSION_SETUP_MOVES, withFixedEnsemble, type EpisodeConfig } from './episodes.ts';
import {
  FAST_RETRANSMIT_NETWORK,
  makeRandomInt,
  pickFrom,
  SHORT_TIMEOUT_ENSEMBLE,
  type FixedEnsemble,
  type RandomInt,
} from './plan.ts';
import {
  drawCrash,
  faultMove,
  FINISH_PENDING_CALLS,
  WAIT_FOR_ALL_JOINED,
  WAIT_FOR_LEADER,
  waitMove,
} from './theme-moves.ts';

const QUORUMS_STREAM = streamOf('quorums');

export function drawQuorumConfig(seed: string, fixed: FixedEnsemble | null = null): EpisodeConfig {
  const below = makeRandomInt(makeKey(`quorums ${seed}`), QUORUMS_STREAM);
  let away = below(3);
  const handovers = Array.from({ length: 6 }, () => {
    const [first, second] = [away, (away + 1 + below(2)) % 3];
    away = 3 - first - second;
    return [...workingMoves(first, below), ...interruptedMoves(second, below)];
  });

  const config: EpisodeConfig = {
    seed,
    flavor: 'quorums',
    voters: 3,
    observers: 0,
    clients: 1,
    head: {
      mode: 'fine',
      ensemble: { servers: '3', ...SHORT_TIMEOUT_ENSEMBLE, preAllocSize: '0' },
      network: FAST_RETRANSMIT_NETWORK,
      clients: [{ name: 'c1', timeout: '4s', connectDelay: '10ms' }],
    },
    moves: [...SESSION_SETUP_MOVES, ...handovers.flat(), ...workingMoves(away, below), { type: 'calm' }],
    watchUs: EPISODE_OBSERVATION_US,
  };

  return fixed === null ? config : withFixedEnsemble(config, fixed);
}

const WRITE: EpisodeMove = { type: 'operate', kind: 'write', near: null };

/** The majority without `away` commits a write. Sometimes its leader then logs another one alone. */
function workingMoves(away: number, below: RandomInt): EpisodeMove[] {
  return [
    { type: 'quorum', away },
    waitMove(300),
    WAIT_FOR_ALL_JOINED,
    { type: 'client', what: 'move', to: 'leader', who: 0 },
    ...FINISH_PENDING_CALLS,
    WRITE,
    ...FINISH_PENDING_CALLS,
    ...(below(3) === 0 ? [faultMove('leader', { type: 'kill-others' }), WRITE, waitMove(3000)] : []),
  ];
}

/** The server that was away returns, and crashes during its synchronization or, with a slow log, right after it. */
function interruptedMoves(away: number, below: RandomInt): EpisodeMove[] {
  const start: EpisodeMove[] = [
    { type: 'quorum', away },
    waitMove(300),
    { type: 'until', what: 'synchronising', withinUs: 2_000_000 },
  ];

  const what = drawCrash(below);
  if (below(3) === 0) {
    return [
      ...start,
      faultMove('touched', { type: 'stall', kind: SYNC, newest: false, forUs: 50_000 }),
      WAIT_FOR_LEADER,
      { type: 'kill-all', power: below(2) === 0 },
    ];
  }

  const progress = below(3) === 0 ? 'rename' : pickFrom(below, CRASH_TRIGGERS);
  return [...start, { type: 'after', role: 'touched', progress, oneIn: pickFrom(below, [1, 1, 2]), what }];
}
