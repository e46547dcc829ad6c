/**
 * Plans: lists of named steps, so that a decision can change their order. The thread runs one entry per event. A nested
 * array is an atomic group: its steps change memory in one event, and their enqueues and signals form one atomic
 * effect.
 */

import type { Context, Effect, Item } from '../../base/step.ts';

/** Item that a thread sends itself to run entry `at` of a plan, which is a list of named steps. */
export interface PlanItem extends Item {
  readonly type: 'plan';
  readonly plan: string;
  readonly at: number;
}

export function makePlanItem(plan: string, at = 0): PlanItem {
  return { type: 'plan', plan, at };
}

/**
 * Runs one entry of a plan and pushes the item for the next. `perform` may push effects, which happen before the next
 * entry.
 *
 * A step that must wait, such as a join, sets `blockedOn`. The plan then stops, and the code that handles the wake-up
 * pushes the next entry. Returns false if the plan has no such entry.
 */
export function runPlanEntry<Step extends string>(
  ctx: Context,
  item: PlanItem,
  plan: readonly (Step | readonly Step[])[],
  perform: (step: Step) => void,
): boolean {
  const entry = plan[item.at];
  if (entry === undefined) return false;

  if (typeof entry === 'string') perform(entry);
  else {
    const first = ctx.effects.length;
    for (const step of entry) perform(step);
    fuse(ctx.effects, first);
  }

  if (ctx.thread.blockedOn === null) ctx.effects.push({ type: 'continue', item: makePlanItem(item.plan, item.at + 1) });
  return true;
}

/**
 * Combines all enqueues and signals from index `first` on into one atomic effect. The other effects follow it in their
 * order.
 */
function fuse(effects: Effect[], first: number): void {
  const fused: Effect[] = [];
  const others: Effect[] = [];
  for (const effect of effects.splice(first)) {
    if (effect.type === 'atomic') fused.push(...effect.effects);
    else if (effect.type === 'enqueue' || effect.type === 'signal') fused.push(effect);
    else others.push(effect);
  }

  if (fused.length > 0) effects.push({ type: 'atomic', effects: fused });
  effects.push(...others);
}
