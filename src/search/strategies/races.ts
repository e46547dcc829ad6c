/**
 * The `races` strategy: short lives of sessions on a tiny tree. In each round one client sends a few writes, often
 * without waiting for replies, and may close its session, while one thread is stalled in the middle of its work.
 * Another client watches every znode, and crash probes (hunt/crash-probe.ts) check what each snapshot would recover.
 */

import { bytesOfUtf8 } from '../../base/bytes.ts';
import { makeKey, streamOf } from '../../base/random.ts';
import type { ClientOperation } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE, type CreateMode, type Operation } from '../../zookeeper/server/protocol.ts';
import { COMMIT, COMMIT_WORKER, FOLLOWER_REQUEST, PREP } from '../../zookeeper/server/thread-kinds.ts';
import { SNAPSHOT, SYNC } from '../../zookeeper/zab/thread-kinds.ts';
import type { EpisodeMove, TargetRole } from './episode-moves.ts';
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
import { CREATE_TEST_ZNODE, FINISH_PENDING_CALLS, overwriteMove, waitMove } from './theme-moves.ts';

const RACES_STREAM = streamOf('races');
const THREADS = [SNAPSHOT, SNAPSHOT, SNAPSHOT, SNAPSHOT, COMMIT, COMMIT_WORKER, PREP, SYNC, FOLLOWER_REQUEST];
const STALL_US = 10_000;
/** Znodes that come early in a snapshot's walk, which gives the writes more time to land between a parent and its child. */
const FILLERS = ['/a/f', '/a/g', '/a/h', '/a/i'].map((path): Operation => ({
  op: 'create',
  path,
  data: null,
  acl: OPEN_ACL_UNSAFE,
  mode: 'PERSISTENT',
}));
const [WRITER, WATCHER] = [0, 1];

export function makeRacePlan(seed: string, fixed: FixedEnsemble | null = null): HuntPlan {
  const below = makeRandomInt(makeKey(`races ${seed}`), RACES_STREAM);
  const thread = pickFrom(below, THREADS);
  const snapCount = thread === SNAPSHOT ? pickFrom(below, ['2', '2', '4']) : '100000';
  const paths = pickFrom(below, [['/a/x'], ['/b', '/b/z'], ['/a/x', '/a/y']]);
  const config: EpisodeConfig = {
    seed,
    flavor: 'races',
    voters: 3,
    observers: 0,
    clients: 2,
    head: {
      mode: 'fine',
      ensemble: { servers: '3', ...SHORT_TIMEOUT_ENSEMBLE, snapCount, preAllocSize: '0' },
      network: FAST_RETRANSMIT_NETWORK,
      clients: ['c1', 'c2'].map((name) => ({ name, timeout: '4s', connectDelay: '1ms' })),
    },
    moves: [
      ...SESSION_SETUP_MOVES,
      CREATE_TEST_ZNODE,
      { type: 'invoke', who: WRITER, operation: { op: 'multi', ops: FILLERS } },
      { type: 'invoke', who: WATCHER, operation: { op: 'addWatch', path: '/', mode: 1 } },
      ...FINISH_PENDING_CALLS,
      ...Array.from({ length: 6 }, () => drawRound(thread, paths, below)).flat(),
      { type: 'calm' },
    ],
    watchUs: EPISODE_OBSERVATION_US,
  };

  return { ...makeEpisodePlan(fixed === null ? config : withFixedEnsemble(config, fixed)), isProbed: true };
}

function drawRound(thread: number, paths: readonly string[], below: RandomInt): EpisodeMove[] {
  const send = (operation: ClientOperation): EpisodeMove => ({ type: 'invoke', who: WRITER, operation });
  const writes = (count: number): EpisodeMove[] => Array.from({ length: count }, () => send(drawWrite(paths, below)));

  // Each stall outlasts a commit, and the next one waits for the thread's next steps. So the writes land between those
  // steps.
  const stall = (role: TargetRole): EpisodeMove => ({
    type: 'after',
    role,
    progress: { stepOf: thread },
    oneIn: pickFrom(below, [2, 4, 4]),
    what: { type: 'stall', kind: thread, newest: false, forUs: STALL_US },
  });

  // These writes give the thread work to do, or trigger a snapshot.
  const wake = [overwriteMove(below, WRITER), overwriteMove(below, WRITER)];
  const isClosing = below(4) > 0;
  const later = [
    ...writes(below(3) === 0 ? 1 : 0),
    isClosing ? send({ op: 'closeSession' }) : send(drawWrite(paths, below)),
  ];

  return [
    ...writes(1 + below(3)),
    ...(below(4) === 0
      ? later
      : [...FINISH_PENDING_CALLS, ...wake, stall('any'), ...later.flatMap((move) => [stall('touched'), move])]),
    waitMove(2 * STALL_US),
    // A reply shows that the watcher's earlier events should have arrived.
    { type: 'invoke', who: WATCHER, operation: { op: 'exists', path: '/a', watch: false } },
    ...(isClosing ? [{ type: 'client', what: 'open', to: 'any', who: WRITER } as const, ...FINISH_PENDING_CALLS] : []),
  ];
}

function drawWrite(paths: readonly string[], below: RandomInt): Operation & ClientOperation {
  const path = pickFrom(below, paths);
  const data = bytesOfUtf8(`r${below(1_000_000)}`);
  const create = (mode: CreateMode) => ({ op: 'create', path, data, acl: OPEN_ACL_UNSAFE, mode }) as const;
  const remove = { op: 'delete', path, version: -1 } as const;
  return pickFrom<Operation & ClientOperation>(below, [
    create('EPHEMERAL'),
    create('EPHEMERAL'),
    create('EPHEMERAL'),
    create('PERSISTENT'),
    remove,
    remove,
    { op: 'setData', path: below(2) === 0 ? path : '/a', data, version: -1 },
    { op: 'multi', ops: [remove, create('EPHEMERAL')] },
  ]);
}
