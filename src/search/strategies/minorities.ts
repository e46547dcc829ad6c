/**
 * Runs that test what counts as a quorum, for the search for harm. A write reaches at most half of three to five
 * servers, because the others are down or lose power while they log it. Then those others take over without them.
 */

import { makeKey, streamOf } from '../../base/random.ts';
import type { EpisodeMove } from './episode-moves.ts';
import { EPISODE_OBSERVATION_US, makeEpisodePlan, SESSION_SETUP_MOVES } from './episodes.ts';
import {
  makeFixedEnsemble,
  makeRandomInt,
  pickFrom,
  type FixedEnsemble,
  type HuntPlan,
  type RandomInt,
} from './plan.ts';
import {
  CREATE_TEST_ZNODE,
  faultMove,
  overwriteMove,
  REOPEN_SESSIONS,
  WAIT_FOR_ALL_JOINED,
  WAIT_FOR_LEADER,
  waitMove,
} from './theme-moves.ts';

const MINORITIES_STREAM = streamOf('minorities');
const ROUNDS = 4;
const RECONNECT_US = 300_000;
/** Long enough for a commit, but the leader mustn't notice first that it has lost its quorum. */
const WRITE_US = 30_000;

export function makeMinorityPlan(seed: string, fixed: FixedEnsemble | null): HuntPlan {
  const below = makeRandomInt(makeKey(`minorities ${seed}`), MINORITIES_STREAM);
  const { voters, observers, head } = fixed ?? makeFixedEnsemble(pickFrom(below, [3, 4, 5, 5]));
  const rounds = Array.from({ length: ROUNDS }, () => roundMoves(voters, below));
  return makeEpisodePlan({
    seed,
    flavor: 'quorums',
    voters,
    observers,
    clients: head.clients.length,
    head: { ...head, mode: 'fine' },
    moves: [...SESSION_SETUP_MOVES, ...rounds.flat(), { type: 'calm' }],
    watchUs: EPISODE_OBSERVATION_US,
  });
}

function roundMoves(voters: number, below: RandomInt): EpisodeMove[] {
  const absent = Math.ceil(voters / 2) + below(Math.max(1, Math.floor(voters / 2)));
  const interrupted = below(2);
  const kills = Array.from({ length: absent - interrupted }, () => faultMove('follower', { type: 'kill' }));
  const powerLoss: EpisodeMove = {
    type: 'after',
    role: 'follower',
    progress: 'send',
    oneIn: 1,
    what: { type: 'power-loss', keep: 'none' },
  };

  return [
    { type: 'start-all' },
    waitMove(300),
    WAIT_FOR_ALL_JOINED,
    ...REOPEN_SESSIONS,
    { type: 'client', what: 'move', to: 'leader', who: 0 },
    CREATE_TEST_ZNODE,
    waitMove(RECONNECT_US),
    ...kills,
    overwriteMove(below, 0),
    ...(interrupted === 1 ? [powerLoss] : []),
    waitMove(WRITE_US),
    { type: 'swap' },
    waitMove(300),
    WAIT_FOR_LEADER,
  ];
}
