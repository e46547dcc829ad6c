/**
 * Each walk draws its moves from a tiny vocabulary of its own, so the same few things meet again and again, in
 * different orders.
 */

import { OPERATION_NAMES, type Workload } from '../strategies/generated-operations.ts';
import { pickFrom, type RandomInt } from '../strategies/plan.ts';
import type { WalkEnsemble } from './boot.ts';
import { pickSeveral } from './walk.ts';

/**
 * `move` and `close` concern a client. `quorum` leaves only a majority running, and `split` partitions one from the
 * rest.
 */
export type Move =
  | 'request'
  | 'reconfig'
  | 'move'
  | 'close'
  | 'wait'
  | 'thaw'
  | 'kill'
  | 'start'
  | 'restart'
  | 'quorum'
  | 'split';

/** What can happen at one step of a move. `freeze all` stalls that step's thread on every server with the same role. */
export type Interruption =
  | 'freeze'
  | 'freeze all'
  | 'crash'
  | 'crash others'
  | 'crash all'
  | 'isolate'
  | 'next move'
  | 'fail';

/** Walks either stop a thread or a server at one of its steps, or mostly make that step fail (failing-step.ts). */
export type WalkKind = 'interrupting' | 'failing';

export interface Vocabulary {
  readonly moves: readonly Move[];
  readonly interruptions: readonly Interruption[];
  readonly workload: Workload;
  readonly activeClients: number;
  /** The two servers between which clients move. */
  readonly homes: readonly [number, number];
  readonly losesPower: boolean;
  /** Number of moves in a walk from the booted ensemble. */
  readonly length: number;
}

const SERVER_MOVES: readonly Move[] = ['kill', 'start', 'restart', 'restart', 'quorum', 'split', 'wait'];
const CLIENT_MOVES: readonly Move[] = ['move', 'move', 'close', 'close', 'wait'];

const ALL_INTERRUPTIONS: readonly Interruption[] = [
  'freeze',
  'freeze all',
  'crash',
  'crash others',
  'crash all',
  'isolate',
  'next move',
];
const MILD_INTERRUPTIONS: readonly Interruption[] = ['freeze', 'freeze', 'freeze all', 'next move'];

const COMMON_OPERATIONS = [
  'create',
  'setData',
  'delete',
  'getData',
  'exists',
  'sync',
  'multi',
  'createContainer',
  'createTTL',
] as const;
const ALL_OPERATIONS = OPERATION_NAMES.filter((name) => name !== 'reconfig');

export function drawVocabulary(
  { voters, observers, reconfigures }: WalkEnsemble,
  kind: WalkKind,
  below: RandomInt,
): Vocabulary {
  const servers = voters + observers;
  // Walks without elections are several times cheaper, so there are more of them. But elections are the point of having
  // other quorums. They're also where most kinds of disk operation happen.
  const crashes = reconfigures || voters >= 5 || kind === 'failing' ? below(4) > 0 : below(4) === 0;
  const interruptions = crashes ? ALL_INTERRUPTIONS : MILD_INTERRUPTIONS;

  const moves: Move[] = [
    'request',
    'request',
    'request',
    ...pickSeveral(below, crashes ? SERVER_MOVES : CLIENT_MOVES, 2),
  ];

  if (reconfigures) moves.push('reconfig', 'reconfig');
  if (crashes) moves.push('quorum');

  const home = below(servers);
  const distance = 1 + below(Math.max(1, servers - 1));
  const usualLengths = crashes ? [8, 16] : [24];
  return {
    moves,
    interruptions:
      kind === 'failing'
        ? ['fail', 'fail', 'fail', pickFrom(below, interruptions)]
        : pickSeveral(below, interruptions, 3),
    workload: drawWorkload(servers, below),
    activeClients: reconfigures ? 2 : 1 + below(2),
    homes: [home, (home + distance) % servers],
    losesPower: below(3) === 0,
    length: pickFrom(below, reconfigures ? [4, 4, 8] : usualLengths),
  };
}

function drawWorkload(servers: number, below: RandomInt): Workload {
  const operations = [
    pickFrom(below, ['create', 'setData'] as const),
    ...pickSeveral(below, COMMON_OPERATIONS, below(4)),
    ...pickSeveral(below, ALL_OPERATIONS, below(2)),
  ];
  return { names: ['a'], depth: 1 + below(2), operations, hasAcls: false, servers };
}
