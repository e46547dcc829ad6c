/** Counts the messages that servers exchange, with a student's rules or with those of the reference solution. */

import type { World } from '../kernel/world.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { withSimpleTiming } from '../scenario/timing.ts';
import { runHuntPlan } from '../search/hunt/hunt-run.ts';
import { decisionsForBugs } from '../search/hunt/required-mutations.ts';
import type { HuntPlan } from '../search/strategies/plan.ts';
import { runToEnd } from '../simulation/result.ts';
import { openRun } from '../simulation/run-scenario.ts';
import { GRADED_RUN } from './graded-run.ts';

/** Counts the messages delivered in a run. `run` is a scenario's text, or the plan of a randomized run. */
export function countMessages(run: string | HuntPlan, mutations: readonly string[]): number {
  let messages = 0;
  const onEvent = ({ record }: World): void => {
    if (record.input?.type === 'packet') messages += 1;
  };
  if (typeof run === 'string') {
    const scenario = parseScenario(withSimpleTiming(run), 'hidden.yaml');
    runToEnd(openRun(scenario, { mutations, ...GRADED_RUN }), ({ world }) => onEvent(world));
  } else runHuntPlan(run, decisionsForBugs({ preset: 'fixed', mutations, without: [] }), { properties: [], onEvent });
  return messages;
}
