/** The last step of an expiry or a synchronization that a fault has cut short. A write gets its own from `fate-step.ts`. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import type { EventLog } from '../record/event-log.ts';
import { overtakenExpiryStep } from './expiry-steps.ts';
import type { NextStep, Step, StepHistory } from './steps.ts';

export function trackUnfinished({ unfinished }: StepHistory, step: Step): void {
  const { topic, first, count } = step.sequence;
  if (topic !== 'expiry' && topic !== 'sync') return;
  if (step.index < count) unfinished.set(first, step);
  else unfinished.delete(first);
}

/** Returns the last step of the first expiry whose leader has been replaced. */
export function lastExpiryStep(eventLog: EventLog, ensemble: Ensemble): NextStep | null {
  for (const last of eventLog.live.unfinished.values()) {
    const step = overtakenExpiryStep(eventLog, ensemble, last);
    if (step !== null) return step;
  }
  return null;
}

/** Returns the last step of each synchronization whose learner has left its role in the latest event. */
export function lastSyncSteps({ processes, live }: EventLog, ensemble: Ensemble): NextStep[] {
  const exit = processes.servers.at(-1);
  if (exit?.event !== ensemble.world.record.id) return [];

  const name = makeNameLookup(ensemble).node(exit.node);
  const sentence = `${name} ${exit.role === 'down' ? 'goes down' : 'leaves its leader'} before it has finished synchronizing`;
  return [...live.unfinished.values()]
    .filter(
      ({ facts }) => (facts.kind === 'report' ? facts.report.node : 'sync' in facts && facts.sync.node) === exit.node,
    )
    .map(({ sequence }) => ({ sequence, index: sequence.count, facts: { kind: 'event', sentence }, isQuiet: true }));
}
