/** Makes a step's own effect fail, so that the code which handles the error runs. */

import type { Action } from '../../actions/action.ts';
import type { Effect } from '../../base/step.ts';
import type { DiskOperation } from '../../kernel/disk-state.ts';
import { linkOf } from '../../kernel/link-index.ts';
import type { World } from '../../kernel/world.ts';
import type { RandomInt } from '../strategies/plan.ts';

/** What a step does that can fail. `file` is its name without a zxid. */
export type FallibleEffect =
  | { readonly op: DiskOperation; readonly node: number; readonly file: string }
  | { readonly op: 'send'; readonly node: number; readonly peer: number; readonly port: string };

export interface StepFailure {
  readonly actions: readonly Action[];
  /** When to act, relative to the step. */
  readonly offsetUs: number;
}

/** Returns the latest event's effect, or null if it can't fail. */
export function findFallibleEffect(world: World): FallibleEffect | null {
  const { node, effect } = world.record;
  if (effect?.type === 'send') {
    const link = linkOf(world, effect.link);
    const peer = link?.ends.find((end) => end.node !== node)?.node;
    return link === null || peer === undefined ? null : { op: 'send', node, peer, port: link.port };
  }

  const target = effect === null ? null : findDiskTarget(effect);
  return target === null ? null : { op: target.op, node, file: target.file.replace(/\.[0-9a-f]+(?=\.|$)/, '') };
}

/**
 * A connection breaks just before or after the send. A disk reports an error, or the power fails and tears what's being
 * written.
 */
export function drawFailure(effect: FallibleEffect, below: RandomInt): StepFailure {
  const { op, node } = effect;
  if (op === 'send') {
    const action: Action = { type: 'break', a: node, b: effect.peer, port: effect.port, how: null };
    return { actions: [action], offsetUs: below(2) === 0 ? -1 : 1 };
  }

  const tears = (op === 'append' || op === 'fsync') && below(3) === 0;
  if (!tears) return { actions: [{ type: 'disk', node, faults: { failing: { op, times: 1 } } }], offsetUs: -1 };

  const powerLoss: Action = { type: 'power-loss', node, keep: 'drawn', torn: true };
  return { actions: [powerLoss, { type: 'start', node }], offsetUs: 1 };
}

function findDiskTarget(effect: Effect): { readonly op: DiskOperation; readonly file: string } | null {
  switch (effect.type) {
    case 'create':
    case 'append':
    case 'truncate':
    case 'delete':
      return { op: effect.type, file: effect.file };
    case 'rename':
      return { op: effect.type, file: effect.to };
    case 'fsync':
      return { op: effect.type, file: effect.files[0] ?? '' };
    default:
      return null;
  }
}
