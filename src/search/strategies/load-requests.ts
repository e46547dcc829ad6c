/**
 * Which requests a run's load sends. Most runs take a few kinds on a few znodes, so that they meet often, and some take
 * every kind.
 */

import type { Submission } from '../../zookeeper/client/items.ts';
import {
  drawFocusedWorkload,
  drawGeneratedOperation,
  drawWorkload,
  OPERATION_NAMES,
  type Workload,
} from './generated-operations.ts';
import { pickFrom, type RandomInt } from './plan.ts';
import { createRecipeParents, drawRecipeOperation } from './recipe-operations.ts';
import { drawAdvancedOperation, drawCommonOperation } from './swarm-operations.ts';

export interface RequestMix {
  readonly draw: (below: RandomInt, step: number) => Submission;
  /** Settings without which the servers would refuse these requests. */
  readonly settings: Readonly<Record<string, string>>;
}

const RECONFIG_SETTINGS = { reconfigEnabled: 'true', skipACL: 'true' } as const;
/** A few such paths exceed the smallest jute.maxbuffer. */
const LONG_NAME = 'long'.repeat(120);

export function drawRequestMix(below: RandomInt, servers: number): RequestMix {
  const kind = below(12);
  if (kind === 0) {
    return { draw: (at, step) => (at(8) === 0 ? createRecipeParents() : drawRecipeOperation(at, step)), settings: {} };
  }

  if (kind === 1) {
    return { draw: (at, step) => (at(2) === 0 ? drawCommonOperation : drawAdvancedOperation)(at, step), settings: {} };
  }

  const drawSome = pickFrom(below, [drawWorkload, drawFocusedWorkload, drawNarrowWorkload, drawNarrowWorkload]);
  const drawn =
    kind === 2 ? { ...drawWorkload(below, servers), operations: OPERATION_NAMES } : drawSome(below, servers);
  const operations = below(6) === 0 ? [...drawn.operations, 'reconfig' as const] : drawn.operations;
  const workload = { ...drawn, operations, names: below(8) === 0 ? [...drawn.names, LONG_NAME] : drawn.names };
  return {
    draw: (at, step) => drawGeneratedOperation(workload, at, step),
    // skipACL would switch off what a load with ACLs tests.
    settings: operations.includes('reconfig') && !workload.hasAcls ? RECONFIG_SETTINGS : {},
  };
}

const COMMON_OPERATIONS = [
  'create',
  'create',
  'delete',
  'setData',
  'multi',
  'sync',
  'getData',
  'exists',
  'getChildren',
] as const;

/** Up to four kinds of request, each of which is then frequent, beside some of the common ones. */
function drawNarrowWorkload(below: RandomInt, servers: number): Workload {
  const chosen = Array.from({ length: 1 + below(4) }, () => pickFrom(below, OPERATION_NAMES));
  return {
    names: pickFrom(below, [['a'], ['a', 'b']]),
    depth: 2,
    operations: ['create', ...COMMON_OPERATIONS.filter(() => below(2) === 0), ...chosen],
    hasAcls: below(8) === 0,
    servers,
  };
}
