/**
 * The `messages` strategy: faults between two consecutive messages to a client. One write can cause several watch
 * events and a reply, and a reconnect causes a burst of them. The client then gets only the first few, and must recover
 * the rest on its next connection.
 */

import { bytesOfUtf8 } from '../../base/bytes.ts';
import { makeKey, streamOf } from '../../base/random.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE, type Operation } from '../../zookeeper/server/protocol.ts';
import type { Disturbance, EpisodeMove } from './episode-moves.ts';
import {
  EPISODE_OBSERVATION_US,
  makeEpisodePlan,
  SESSION_SETUP_MOVES,
  withFixedEnsemble,
  type EpisodeConfig,
} from './episodes.ts';
import {
  FAST_RETRANSMIT_NETWORK,
  makeRandomInt,
  pickFrom,
  SHORT_TIMEOUT_ENSEMBLE,
  type FixedEnsemble,
  type HuntPlan,
  type RandomInt,
} from './plan.ts';
import { drawCrash, FINISH_PENDING_CALLS, waitMove } from './theme-moves.ts';

const MESSAGES_STREAM = streamOf('client-messages');

/** Indices of the client whose messages are interrupted, and of the other one. */
const WATCHER = 0;
const WRITER = 1;

type Write = Extract<Operation, { readonly op: 'create' | 'delete' | 'setData' }>;

const PATHS = ['/a', '/b', '/c'] as const;

export function makeClientMessagePlan(seed: string, fixed: FixedEnsemble | null = null): HuntPlan {
  const below = makeRandomInt(makeKey(`messages ${seed}`), MESSAGES_STREAM);
  const observers = pickFrom(below, [0, 0, 1]);
  const setup = PATHS.map((path) => invoke(WRITER, create(path)));
  const rounds = Array.from({ length: 3 + below(5) }, (_, round) => drawRound(below, round)).flat();
  const config: EpisodeConfig = {
    seed,
    flavor: 'messages',
    voters: 3,
    observers,
    clients: 2,
    head: {
      mode: pickFrom(below, ['fine', 'fine', 'coarse'] as const),
      ensemble: { servers: '3', observers: String(observers), ...SHORT_TIMEOUT_ENSEMBLE, preAllocSize: '0' },
      network: FAST_RETRANSMIT_NETWORK,
      clients: ['c1', 'c2'].map((name) => ({ name, timeout: '4s', connectDelay: '20ms' })),
    },
    moves: [
      ...SESSION_SETUP_MOVES,
      ...setup,
      ...FINISH_PENDING_CALLS,
      ...rounds,
      { type: 'calm' },
      { type: 'last-reads' },
    ],
    watchUs: EPISODE_OBSERVATION_US,
  };

  return makeEpisodePlan(fixed === null ? config : withFixedEnsemble(config, fixed));
}

/**
 * The client sets watches, and a burst of writes fires them. Its connection fails during the burst, and perhaps again
 * while it recovers.
 */
function drawRound(below: RandomInt, round: number): EpisodeMove[] {
  const several = <T>(most: number, draw: () => T): T[] => Array.from({ length: 1 + below(most) }, draw);
  const read = (): EpisodeMove => invoke(WATCHER, drawWatch(below, round));
  const burst = (): EpisodeMove => {
    if (below(4) === 0) return read();
    const ops = several(3, () => drawWrite(below, round));
    return invoke(
      pickFrom(below, [WRITER, WRITER, WATCHER]),
      ops.length > 1 ? { op: 'multi', ops } : drawWrite(below, round),
    );
  };

  const interrupt = (): EpisodeMove[] => [
    {
      type: 'after',
      role: 'any',
      progress: { messageTo: WATCHER },
      oneIn: pickFrom(below, [1, 2, 3]),
      what: drawInterruption(below),
    },
    ...(below(2) === 0 ? [invoke(WRITER, drawWrite(below, round))] : []),
  ];

  return [
    ...several(6, read),
    ...FINISH_PENDING_CALLS,
    ...several(3, burst),
    ...several(3, interrupt).flat(),
    { type: 'start-all' },
    waitMove(300),
    { type: 'until', what: 'joined', withinUs: 3_000_000 },
    { type: 'until', what: 'answered', withinUs: 2_000_000 },
    // A reply that covers the writes shows whether their events were lost.
    invoke(WATCHER, { op: 'sync', path: '/' }),
    ...FINISH_PENDING_CALLS,
  ];
}

function drawInterruption(below: RandomInt): Disturbance {
  return below(8) === 0
    ? drawCrash(below)
    : { type: 'break-client', who: WATCHER, keep: pickFrom(below, [0, 1, 1, 1, 2, 3]) };
}

function drawWatch(below: RandomInt, round: number): Submission {
  const path = pickFrom(below, PATHS);
  return pickFrom<Submission>(below, [
    { op: 'getData', path, watch: true },
    { op: 'getData', path, watch: true },
    { op: 'getChildren', path, watch: true },
    { op: 'exists', path: `${path}/${round}`, watch: true },
    { op: 'getData', path: `${path}/${round - 1}`, watch: true },
    below(2) === 0
      ? { op: 'addWatch', path, mode: below(2) }
      : { op: 'removeWatches', path, watcherType: 1 + below(5) },
  ]);
}

function drawWrite(below: RandomInt, round: number): Write {
  const path = pickFrom(below, PATHS);
  const kind = below(8);
  if (kind === 0) return { op: 'delete', path: `${path}/${round - 1}`, version: -1 };
  return kind < 4
    ? create(`${path}/${round}`)
    : { op: 'setData', path, data: bytesOfUtf8(`m${below(1_000_000)}`), version: -1 };
}

function create(path: string): Write {
  return { op: 'create', path, data: null, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' };
}

function invoke(who: number, operation: Submission): EpisodeMove {
  return { type: 'invoke', who, operation };
}
