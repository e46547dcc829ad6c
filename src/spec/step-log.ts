/** The steps of a run, stored so that any of them can be described later with the values that it saw. */

import type { World } from '../kernel/world.ts';
import { describeStep, type Firing } from './firing.ts';
import { phaseOf } from './phases.ts';
import { refineEvent, type Refinement } from './refinement.ts';
import { at, copyZab, type Zab } from './state.ts';
import { RULES, scopeOf, type Step } from './step.ts';

export interface StepLog {
  readonly refinement: Refinement;
  readonly steps: { readonly event: number; readonly step: Step; readonly phase: string }[];
  /** Saved states from before some of the steps. Any other state is rebuilt by replaying steps from a checkpoint. */
  readonly checkpoints: { readonly index: number; readonly zab: Zab }[];
}

const CHECKPOINT_STEPS = 256;

export function makeStepLog(refinement: Refinement): StepLog {
  return { refinement, steps: [], checkpoints: [] };
}

/** Checks the latest event against the specification and stores its steps. Call it after every event. */
export function logSteps({ refinement, steps, checkpoints }: StepLog, world: World): void {
  refineEvent(refinement, world, (zab, step) => {
    const last = checkpoints.at(-1);
    // A new server also needs a checkpoint, because adding one isn't a step and can't be replayed.
    if (
      last === undefined ||
      steps.length - last.index >= CHECKPOINT_STEPS ||
      last.zab.servers.length < zab.servers.length
    ) {
      checkpoints.push({ index: steps.length, zab: copyZab(zab) });
    }
    steps.push({ event: world.record.id, step, phase: phaseOf(zab, step) });
  });
}

export function describeLoggedStep({ steps, checkpoints }: StepLog, index: number): Firing {
  const checkpoint = at(
    checkpoints,
    checkpoints.findLastIndex((each) => each.index <= index),
  );
  const zab = copyZab(checkpoint.zab);
  for (const { step } of steps.slice(checkpoint.index, index)) RULES[step.rule].effect(scopeOf(zab, step));
  return describeStep(zab, at(steps, index).step);
}
