/** Records which faults began an election, so that Story leads up to the takeover with one of them. */

import type { RecordedRun } from '../causes/evidence.ts';
import { proveCause } from '../causes/proofs.ts';
import type { Step } from './steps.ts';

/** The steps must already include the latest event. */
export function recordTakeoverCause(steps: Step[], run: RecordedRun): void {
  const step = steps.at(-1);
  const { id } = run.ensemble.world.record;
  if (step?.sequence.first !== id || step.sequence.topic !== 'election' || step.facts.kind !== 'trigger') return;

  const blames = proveCause(run, id);
  steps[steps.length - 1] = { ...step, facts: { ...step.facts, blames } };
}
