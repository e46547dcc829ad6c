/**
 * Finds a scenario's outline: the events where it begins and ends, and the key moments that the reader should watch
 * for.
 */

import { substituteNamesInText, type BoundNames } from '../scenario/lesson/beats.ts';
import { parseConditions } from '../scenario/run-condition.ts';
import { allConditionsHold, runContextOf } from './conditions/run-conditions.ts';
import type { Run } from './run-scenario.ts';
import type { ScenarioSimulation } from './scenario-checker.ts';
import { advanceSimulation, hasPendingWork, openSimulation } from './simulation.ts';

export interface ObservedKeyMoment {
  /** First event at which the key moment's condition holds; null if it never does. */
  readonly event: number | null;
  readonly saw: string;
  readonly why: string;
}

export interface Outline {
  readonly begin: number;
  /** Event at which the script and all entries are done. */
  readonly end: number;
  readonly endsAt: number;
  readonly points: readonly ObservedKeyMoment[];
  /** What the script's names stand for at its end. */
  readonly names: BoundNames;
}

/** Runs the scenario until its script is done, and returns its outline. */
export function outlineOfRun(run: Run): Outline {
  const { begin, watch = [] } = run.scenario.document;
  const wanted = watch.map(({ when }) => parseConditions(when));
  const beginning = begin === undefined ? [] : parseConditions(begin);
  const found: (number | null)[] = watch.map(() => null);
  let begun: number | null = begin === undefined ? 0 : null;
  const simulation: ScenarioSimulation = openSimulation(run);

  // A key moment may depend on notes that only a traced run records.
  run.ensemble.world.traced = true;
  advanceSimulation(simulation, {
    stops: ({ world }) => {
      const context = runContextOf(simulation);
      if (begun === null) {
        if (allConditionsHold(context, beginning)) begun = world.events;
      } else {
        wanted.forEach((states, i) => {
          if (found[i] === null && allConditionsHold(context, states)) found[i] = world.events;
        });
      }
      return simulation.monitor.outcome.scriptDone && !hasPendingWork(simulation);
    },
  });

  const { world } = simulation.ensemble;
  const { bound } = runContextOf(simulation);
  const names = Object.fromEntries(
    bound.map(([name, nodes]) => [name, nodes.map((node) => world.nodes[node]?.name ?? '')]),
  );
  const points = watch.map(({ saw, why = '' }, i) => ({
    event: found[i] ?? null,
    saw: substituteNamesInText(saw, names),
    why: substituteNamesInText(why, names).trim(),
  }));

  return { begin: begun ?? 0, end: world.events, endsAt: world.now, points, names };
}
