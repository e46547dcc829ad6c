/**
 * Computes the consequences of the visitor's actions on the home page, and the data for a link to the same run in the
 * workbench.
 */
import type { HomeAction } from '../../../src/view/home/actions.ts';
import type { HomeState } from '../../../src/view/home/state.ts';
import type { DataLossAttempt } from '../../../src/view/home/verdict.ts';
import { performHomeAction, openHomeRun, type HomeRun } from './run.ts';
import { DEFAULT_NOTE, type HomeResult, type HomeRequest } from '../../protocol/home.ts';
import { HOME_SCENARIO_ID, homeScenarioText } from './scenario.ts';

/** The run from the last request. The next request usually adds just one action to it. */
let last:
  | (HomeRequest & {
      readonly run: HomeRun;
      readonly opening: HomeState;
      readonly attempts: readonly DataLossAttempt[];
    })
  | null = null;

export function simulateHomeActions(requested: HomeRequest): HomeResult {
  const { note, isEarly, acts } = requested;
  const known = last !== null && extendsRequest(last, requested) ? last : begin(requested);
  const attempts = [
    ...known.attempts,
    ...acts.slice(known.acts.length).map((act) => performHomeAction(known.run, act)),
  ];

  last = { ...requested, run: known.run, opening: known.opening, attempts };
  const { log, ensemble } = known.run.simulation;
  return {
    opening: known.opening,
    attempts,
    run: {
      scenario:
        note === DEFAULT_NOTE && !isEarly ? { name: HOME_SCENARIO_ID } : { text: homeScenarioText(note, isEarly) },
      clicks: log.flatMap(({ after, at, written }) => (written === undefined ? [] : [{ after, at, line: written }])),
      event: ensemble.world.events,
    },
  };
}

function begin({ note, isEarly }: HomeRequest): NonNullable<typeof last> {
  const run = openHomeRun(note, isEarly);
  return { note, isEarly, acts: [], run, opening: run.moment, attempts: [] };
}

function extendsRequest(before: HomeRequest, { note, isEarly, acts }: HomeRequest): boolean {
  const isSame = (act: HomeAction, i: number): boolean => JSON.stringify(act) === JSON.stringify(acts[i]);
  return (
    before.note === note && before.isEarly === isEarly && before.acts.length <= acts.length && before.acts.every(isSame)
  );
}
