/** Checks the experiment that a lesson's step shows, without running it. */

import { joinWithAnd } from '../../base/english.ts';
import { parseExperiment } from '../../experiment/experiment.ts';
import { scenarioKind } from '../../scenario/header.ts';
import type { LessonBeat } from '../../scenario/lesson/beat-schema.ts';
import { listBuiltInScenarios, readBuiltInScenario } from '../io/scenario-input.ts';

/** What the name of a scenario from `page --include` starts with. */
const INCLUDED_PREFIX = 'own/';

/**
 * Returns what's wrong, or null. `included` has the texts that the site will include, by name. If it's null, their
 * names aren't checked.
 */
export function findExperimentProblem(
  { experiment }: Pick<LessonBeat, 'experiment'>,
  included: ReadonlyMap<string, string> | null,
): string | null {
  if (experiment === undefined) return null;
  const { name, measurement } = experiment;
  const isIncluded = name.startsWith(INCLUDED_PREFIX);
  if (isIncluded && included === null) return null;

  const builtIn = listBuiltInScenarios().includes(name) ? readBuiltInScenario(name) : undefined;
  const text = isIncluded ? included?.get(name.slice(INCLUDED_PREFIX.length)) : builtIn;
  if (text === undefined || scenarioKind(text) !== 'experiment') {
    return `there's no experiment "${name}". Use a built-in one, such as experiments/failover, or own/NAME for a file with "vary" in the same site`;
  }

  const { shown } = parseExperiment(text, name);
  if (measurement === undefined || shown.includes(measurement)) return null;
  return `${name} doesn't show "${measurement}", only ${joinWithAnd(shown.map((each) => `"${each}"`))}`;
}
