/**
 * Runs that are generated from definitions instead of written around known bugs. Settings come from the scenario schema
 * and requests from the protocol. Faults land right after a server sends or receives a message of any type.
 */
import { makeKey, streamOf, type DrawKey } from '../../base/random.ts';
import { threadKindOf } from '../../ensemble/thread-names.ts';
import { SERVER_THREAD_NAMES } from '../../zookeeper/server/thread-kinds.ts';
import { ZAB_THREAD_NAMES } from '../../zookeeper/zab/thread-kinds.ts';
import {
  drawPatternMoves,
  FAULT_PATTERNS,
  type Disturbance,
  type EpisodeMove,
  type TargetRole,
} from './episode-moves.ts';
import { SESSION_SETUP_MOVES, finalCheckMoves, EPISODE_OBSERVATION_US, type EpisodeConfig } from './episodes.ts';
import { drawWorkload, type Workload } from './generated-operations.ts';
import { drawSettings } from './generated-settings.ts';
import {
  makeRandomInt,
  pickFrom,
  SHORT_TIMEOUT_ENSEMBLE,
  FAST_RETRANSMIT_NETWORK,
  drawLogUniform,
  type RandomInt,
  type FixedEnsemble,
} from './plan.ts';

const MOVES_STREAM = streamOf('generated-moves');

export function drawGeneratedConfig(seed: string, fixed: FixedEnsemble | null = null): EpisodeConfig {
  const key = makeKey(`generated ${seed}`);
  const below = makeRandomInt(key, MOVES_STREAM);
  const { voters, observers, head } = fixed ?? drawEnsemble(key);
  const clients = fixed === null ? CLIENTS.length : head.clients.length;
  const workload = drawWorkload(below, voters + observers);
  const moves: EpisodeMove[] = [...SESSION_SETUP_MOVES];
  for (let round = 2 + below(6); round > 0; round--) moves.push(...drawRound(workload, below));
  moves.push({ type: 'calm' }, ...finalCheckMoves(below), ...drawRequestMoves(workload, below, 8));
  return {
    seed,
    flavor: 'generated',
    voters,
    observers,
    clients,
    head: { ...head, mode: below(4) === 0 ? 'coarse' : 'fine' },
    moves,
    watchUs: EPISODE_OBSERVATION_US,
  };
}

/** Turns the network's packet loss from a setting into a fault, so that it ends with the other faults. */
export function withLossAsFault(config: EpisodeConfig): EpisodeConfig {
  const { loss = '0%', ...network } = config.head.network;
  const perMillion = Math.round(10_000 * Number.parseFloat(String(loss)));
  const moves = perMillion === 0 ? config.moves : config.moves.toSpliced(1, 0, { type: 'packet-loss', perMillion });
  return { ...config, head: { ...config.head, network }, moves };
}

const CLIENTS = ['c1', 'c2', 'c3'];

export function drawEnsemble(key: DrawKey): FixedEnsemble {
  const { maxCounter, ...drawn } = drawSettings(key, 'ensemble');
  // Don't cap the zxid counter for a single server: if it runs standalone, it can't roll over to a new epoch.
  const counter = maxCounter === undefined || drawn['servers'] === '1' ? {} : { maxCounter };
  const ensemble = { servers: '3', observers: '0', ...SHORT_TIMEOUT_ENSEMBLE, ...drawn, ...counter };
  const clients = CLIENTS.map((name) => ({
    name,
    timeout: '4s',
    connectDelay: '100ms',
    ...drawSettings(key, 'client', name),
  }));

  // This client connects but sends no requests. A read-only server answers from its whole log, so ZooKeeper itself
  // would violate I-UNC.
  const idle =
    drawn['readOnlyModeEnabled'] === 'true'
      ? [{ name: 'idle', timeout: '4s', connectDelay: '100ms', canBeReadOnly: 'true' }]
      : [];

  return {
    voters: Number(ensemble.servers),
    observers: Number(ensemble.observers),
    head: {
      ensemble,
      network: { ...FAST_RETRANSMIT_NETWORK, ...drawSettings(key, 'network') },
      clients: [...clients, ...idle],
    },
  };
}

/** Sends up to `most` requests, with pauses from none to a few round trips between them. */
export function drawRequestMoves(workload: Workload, below: RandomInt, most: number): EpisodeMove[] {
  return Array.from({ length: 1 + below(most) }, (): EpisodeMove[] => [
    { type: 'operate', kind: workload, near: null },
    { type: 'wait', us: 100 * drawLogUniform(below, 300) },
  ]).flat();
}

/**
 * Sends requests, starts an exchange of messages, injects a fault at one of them, and usually lets the ensemble
 * recover.
 */
export function drawRound(workload: Workload, below: RandomInt): EpisodeMove[] {
  const opening = pickFrom(below, EXCHANGE_STARTERS)(below);
  const faults = Array.from({ length: 1 + drawLogUniform(below, 2) }, (): EpisodeMove => ({
    type: 'after',
    role: pickFrom<TargetRole>(below, ['touched', 'touched', 'leader', 'up']),
    progress: below(5) === 0 ? 'write' : { messageTypesOneIn: pickFrom(below, [2, 4, 8]) },
    oneIn: pickFrom(below, [1, 1, 2]),
    what: drawDisturbance(below),
  }));
  const recovery: EpisodeMove[] = [
    { type: 'wait', us: 1000 * drawLogUniform(below, 2000) },
    { type: 'do', role: 'touched', what: { type: 'resume' } },
    { type: 'heal' },
    { type: 'start-all' },
    { type: 'until', what: 'joined', withinUs: 2_000_000 },
    { type: 'until', what: 'answered', withinUs: 500_000 },
  ];
  return [
    ...drawRequestMoves(workload, below, 12),
    ...opening,
    { type: 'operate', kind: workload, near: null },
    ...faults,
    ...drawRequestMoves(workload, below, 4),
    ...(below(4) === 0 ? [] : recovery),
  ];
}

const RESTART_TARGET: EpisodeMove = { type: 'do', role: 'touched', what: { type: 'start' } };

/** Ways to make servers exchange messages: broadcast, election, synchronization, and the revalidation of a session. */
const EXCHANGE_STARTERS: readonly ((below: RandomInt) => EpisodeMove[])[] = [
  () => [],
  (below) => [
    { type: 'do', role: pickFrom<TargetRole>(below, ['leader', 'follower']), what: { type: 'kill' } },
    RESTART_TARGET,
  ],
  (below) => [...drawPatternMoves('alone', below), RESTART_TARGET],
  (below) => drawPatternMoves('lag', below),
  (below) => drawPatternMoves(pickFrom(below, FAULT_PATTERNS), below),
  (below) => [{ type: 'client', what: pickFrom(below, ['move', 'disconnect', 'open'] as const), to: 'touched' }],
  // A server without a quorum may go into read-only mode.
  () => [
    { type: 'do', role: 'up', what: { type: 'kill-others' } },
    { type: 'client', what: 'open', to: 'any', who: 'last' },
    { type: 'wait', us: 3_000_000 },
    { type: 'start-all' },
  ],
  // Restarted servers open new log files, whose names may not be on disk yet when the power fails.
  (below) => [
    ...(['leader', 'follower', 'any'] as const).map((role): EpisodeMove => ({
      type: 'do',
      role,
      what: { type: 'disk', what: 'late-names', draw: 0 },
    })),
    ...drawPatternMoves('restart-all', below),
    { type: 'until', what: 'answered', withinUs: 1_000_000 },
    { type: 'kill-all', power: true },
    { type: 'start-all' },
  ],
];

const THREADS = [...ZAB_THREAD_NAMES, ...SERVER_THREAD_NAMES].map(threadKindOf);

function drawDisturbance(below: RandomInt): Disturbance {
  const forUs = 1000 * (1 + drawLogUniform(below, 500));
  return pickFrom<Disturbance>(below, [
    { type: 'kill' },
    { type: 'kill' },
    { type: 'stop' },
    { type: 'pause' },
    { type: 'isolate' },
    { type: 'kill-others', power: below(2) === 0 },
    { type: 'break', atOnce: below(2) === 0 },
    { type: 'power-loss', keep: pickFrom(below, ['none', 'drawn', 'all'] as const) },
    { type: 'power-loss', keep: 'drawn', tearsMiddle: true },
    { type: 'disk', what: pickFrom(below, ['failing', 'slow'] as const), draw: below(1000) },
    { type: 'stall', kind: pickFrom(below, THREADS), newest: false, forUs },
    { type: 'delay', towards: 'any', byUs: forUs, skip: 0 },
  ]);
}
