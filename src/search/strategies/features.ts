/**
 * The `features` strategy: `generated` runs that each stress three features that need several settings and steps
 * together, and that random draws therefore rarely reach. hunt/rare-states.ts counts how often runs get there.
 */

import { bytesOfUtf8 } from '../../base/bytes.ts';
import { makeKey, streamOf } from '../../base/random.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE, PERMS, type Acl } from '../../zookeeper/server/protocol.ts';
import type { EpisodeMove } from './episode-moves.ts';
import {
  finalCheckMoves,
  EPISODE_OBSERVATION_US,
  SESSION_SETUP_MOVES,
  withFixedEnsemble,
  type EpisodeConfig,
} from './episodes.ts';
import { drawFocusedWorkload, type Workload } from './generated-operations.ts';
import { drawRequestMoves, drawRound } from './generated.ts';
import {
  FAST_RETRANSMIT_NETWORK,
  makeRandomInt,
  pickFrom,
  SHORT_TIMEOUT_ENSEMBLE,
  type FixedEnsemble,
  type RandomInt,
} from './plan.ts';
import { createRecipeParents } from './recipe-operations.ts';
import { competingRecipeMoves } from './theme-clients.ts';
import { faultMove, FINISH_PENDING_CALLS, WAIT_FOR_ALL_JOINED, WAIT_FOR_REPLIES, waitMove } from './theme-moves.ts';
import { rejoinMoves, unreplicatedWriteMoves } from './theme-replication.ts';
import { recreatedNodeMoves, unfinishedSnapshotMoves } from './theme-snapshots.ts';

interface Feature {
  readonly settings: Readonly<Record<string, string>>;
  readonly moves: readonly EpisodeMove[];
}

const FEATURES_STREAM = streamOf('features');
const FEATURES: readonly ((below: RandomInt, workload: Workload) => Feature)[] = [
  drawPurging,
  drawReadOnlyMode,
  drawLocalSessions,
  drawReconfiguration,
  drawRequestLimits,
  drawRecipes,
  drawHiddenZnodes,
  drawBackgroundTraffic,
  drawSessionEnds,
  drawCounters,
];

export function drawFeatureConfig(seed: string, fixed: FixedEnsemble | null = null): EpisodeConfig {
  const below = makeRandomInt(makeKey(`features ${seed}`), FEATURES_STREAM);
  const observers = pickFrom(below, [0, 0, 1]);
  const workload = drawFocusedWorkload(below, 3 + observers);
  const features = [pickFrom(below, FEATURES), pickFrom(below, FEATURES), pickFrom(below, FEATURES)].map((draw) =>
    draw(below, workload),
  );
  const settings = Object.fromEntries(features.flatMap((feature) => Object.entries(feature.settings)));
  const client = { timeout: pickFrom(below, ['1200ms', '4s']), connectDelay: '100ms' };

  // This client never reads, because a read-only server answers from its whole log, which violates I-UNC.
  const idle = 'readOnlyModeEnabled' in settings ? [{ name: 'idle', ...client, canBeReadOnly: 'true' }] : [];
  const config: EpisodeConfig = {
    seed,
    flavor: 'features',
    voters: 3,
    observers,
    clients: 3,
    head: {
      mode: below(4) === 0 ? 'coarse' : 'fine',
      ensemble: {
        servers: '3',
        observers: String(observers),
        ...SHORT_TIMEOUT_ENSEMBLE,
        preAllocSize: '0',
        ...settings,
      },
      network: FAST_RETRANSMIT_NETWORK,
      clients: [...['c1', 'c2', 'c3'].map((name) => ({ name, ...client })), ...idle],
    },
    moves: [
      ...SESSION_SETUP_MOVES,
      ...features.flatMap(({ moves }) => [...drawRequestMoves(workload, below, 16), ...moves]),
      ...drawRound(workload, below),
      { type: 'calm' },
      ...finalCheckMoves(below),
    ],
    watchUs: EPISODE_OBSERVATION_US,
  };

  return fixed === null ? config : withFixedEnsemble(config, fixed);
}

/** Servers take snapshots and purge them all the time, while logs are truncated and snapshots are left unfinished. */
function drawPurging(below: RandomInt): Feature {
  const drawMoves = pickFrom(below, [
    recreatedNodeMoves,
    unfinishedSnapshotMoves,
    unreplicatedWriteMoves,
    () => rejoinMoves('ahead', below),
  ]);
  return {
    settings: {
      snapCount: pickFrom(below, ['2', '4']),
      commitLogCount: pickFrom(below, ['1', '500']),
      purgeInterval: '150ms',
    },
    moves: [waitMove(160_000), ...drawMoves(below)],
  };
}

/** One server is alone for long enough to serve a read-only client, which has to find its way back. */
function drawReadOnlyMode(below: RandomInt): Feature {
  const reopen: EpisodeMove[] = below(2) === 0 ? [{ type: 'client', what: 'open', to: 'any', who: 'last' }] : [];
  return {
    settings: { readOnlyModeEnabled: 'true' },
    moves: [
      faultMove('up', { type: below(2) === 0 ? 'kill-others' : 'isolate' }),
      waitMove(2_000_000),
      ...reopen,
      waitMove(1_200_000),
      {
        type: 'invoke',
        who: 'last',
        operation: pickFrom<Submission>(below, [create('/read-only'), { op: 'sync', path: '/' }]),
      },
      waitMove(pickFrom(below, [300_000, 1_300_000])),
      { type: 'start-all' },
      waitMove(pickFrom(below, [0, 1_000_000])),
      { type: 'heal' },
      WAIT_FOR_ALL_JOINED,
    ],
  };
}

/** Local sessions create ephemeral znodes, which may upgrade them, and then close, change servers, or fall silent. */
function drawLocalSessions(below: RandomInt, workload: Workload): Feature {
  const creates = { ...workload, operations: ['create', 'create2', 'multi'] } as const;
  return {
    settings: { localSessionsEnabled: 'true', localSessionsUpgradingEnabled: String(below(4) > 0) },
    moves: [
      { type: 'client', what: 'open', to: 'any' },
      ...FINISH_PENDING_CALLS,
      ...drawRequestMoves(creates, below, 8),
      { type: 'invoke', who: below(3), operation: { op: 'closeSession' } },
      { type: 'client', what: pickFrom(below, ['move', 'disconnect', 'kill'] as const), to: 'any' },
      waitMove(pickFrom(below, [20_000, 1_600_000])),
      { type: 'start-all' },
    ],
  };
}

function drawReconfiguration(below: RandomInt, workload: Workload): Feature {
  return {
    settings: { reconfigEnabled: 'true', skipACL: 'true' },
    moves: Array.from({ length: 1 + below(3) }, () => [
      ...drawRequestMoves({ ...workload, operations: ['reconfig', 'reconfig', 'setData'] }, below, 3),
      waitMove(10_000),
      WAIT_FOR_ALL_JOINED,
      WAIT_FOR_REPLIES,
    ]).flat(),
  };
}

/** Bursts of requests meet one of the limits on their number or size. */
function drawRequestLimits(below: RandomInt, workload: Workload): Feature {
  const settings = pickFrom<Feature['settings']>(below, [
    { request_throttle_max_requests: String(1 + below(3)) },
    { request_throttle_max_requests: '1', throttled_op_wait_time: '2ms' },
    { globalOutstandingLimit: String(1 + below(4)) },
    { 'jute.maxbuffer': '1024' },
  ]);

  const kind = 'jute.maxbuffer' in settings ? { ...workload, names: ['a', 'long'.repeat(120)] } : workload;
  const burst = Array.from({ length: 8 + below(16) }, (): EpisodeMove => ({ type: 'operate', kind, near: null }));
  const leave: EpisodeMove = { type: 'client', what: pickFrom(below, ['move', 'disconnect'] as const), to: 'any' };
  return {
    settings,
    moves: [
      ...burst,
      waitMove(pickFrom(below, [300, 3000])),
      leave,
      waitMove(30_000),
      ...burst,
      ...FINISH_PENDING_CALLS,
    ],
  };
}

/** Clients lose their connections in the middle of recipes. */
function drawRecipes(below: RandomInt): Feature {
  const interrupt: EpisodeMove = { type: 'after', role: 'up', progress: 'answer', oneIn: 2, what: { type: 'kill' } };
  const moves = competingRecipeMoves(below);
  return {
    settings: {},
    moves: [
      { type: 'invoke', who: 0, operation: createRecipeParents() },
      ...FINISH_PENDING_CALLS,
      ...moves.toSpliced(1 + 2 * below(3), 0, interrupt, faultMove('touched', { type: 'start' })),
      WAIT_FOR_ALL_JOINED,
    ],
  };
}

function create(path: string, acl: Acl = OPEN_ACL_UNSAFE): Submission {
  return { op: 'create', path, data: null, acl, mode: 'PERSISTENT' };
}

/** Sends each request once the one before it has been answered. */
function inTurn(who: number, operations: readonly Submission[]): EpisodeMove[] {
  return operations.flatMap((operation): EpisodeMove[] => [{ type: 'invoke', who, operation }, WAIT_FOR_REPLIES]);
}

/** One client watches a subtree, in which another changes znodes that the first may or may not read. */
function drawHiddenZnodes(below: RandomInt): Feature {
  const drawAcl = (): Acl => [
    { scheme: 'world', id: 'anyone', perms: below(3) === 0 ? PERMS.ALL : PERMS.ALL & ~PERMS.READ },
  ];
  const path = '/hidden/a';
  return {
    settings: {},
    moves: [
      ...inTurn(0, [{ op: 'addWatch', path: '/hidden', mode: below(4) === 0 ? 0 : 1 }]),
      ...inTurn(1, [
        create('/hidden', drawAcl()),
        create(path, drawAcl()),
        { op: 'setData', path, data: null, version: -1 },
        { op: 'delete', path, version: -1 },
      ]),
    ],
  };
}

/** A client repeats commands by itself while a server fails, at a rate or with several in flight. */
function drawBackgroundTraffic(below: RandomInt): Feature {
  const commands = pickFrom(below, [
    ['create -s /$client-$n data', 'ls /'],
    ['set / $n'],
    ['create /w$client', 'deleteall /w$client'],
  ]);
  const pace =
    below(2) === 0
      ? { rate: 100, outstanding: 1, forUs: 200_000 }
      : { rate: null, outstanding: 1 + below(2), forUs: 40_000 };
  const settings = { name: 'traffic', commands, size: pickFrom(below, [0, 40]), warmupUs: 0, ...pace };
  return {
    settings: {},
    moves: [
      { type: 'act', role: 'any', action: (_, client) => ({ type: 'workload', nodes: [client], ...settings }) },
      waitMove(20_000),
      faultMove('any', { type: pickFrom(below, ['kill', 'stop'] as const) }),
      waitMove(200_000),
      { type: 'start-all' },
      WAIT_FOR_ALL_JOINED,
    ],
  };
}

/** A session ends amid its requests, because the leader expires it or a server rejects its credentials. */
function drawSessionEnds(below: RandomInt, workload: Workload): Feature {
  const end: EpisodeMove =
    below(2) === 0
      ? { type: 'act', role: 'any', action: (_, node) => ({ type: 'expire', client: { node } }) }
      : { type: 'invoke', who: below(3), operation: { op: 'auth', scheme: 'unknown', auth: bytesOfUtf8('u0:p') } };
  const requests = (): EpisodeMove[] => drawRequestMoves(workload, below, 6);
  return { settings: {}, moves: [...requests(), end, ...requests(), waitMove(250_000), ...FINISH_PENDING_CALLS] };
}

/** A znode's sequence number and version overflow within a few writes. */
function drawCounters(below: RandomInt): Feature {
  const near = 0x7fff_ffff - below(3);
  const write: Submission = { op: 'setData', path: '/counted', data: null, version: -1 };
  const child: Submission = {
    op: 'create',
    path: '/counted/',
    data: null,
    acl: OPEN_ACL_UNSAFE,
    mode: 'PERSISTENT_SEQUENTIAL',
  };
  return {
    settings: {},
    moves: [
      ...inTurn(0, [create('/counted')]),
      {
        type: 'act',
        role: 'leader',
        action: (node) => ({ type: 'set-counter', node, path: '/counted', sequence: near, version: near }),
      },
      ...inTurn(0, [write, child, write, child, write, child]),
    ],
  };
}
