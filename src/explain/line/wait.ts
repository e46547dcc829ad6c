/**
 * The Why? of a wait that timed out outside the script. It leaves no fault out, because the waiting code would then
 * have acted differently.
 */

import { escapeControlChars } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { Condition } from '../../scenario/condition.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { describeActualState } from '../../simulation/conditions/actual-state.ts';
import { endsWait, type WaitScope } from '../../simulation/conditions/stale-beliefs.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { advanceTimeTo, openSimulation } from '../../simulation/simulation.ts';
import { capitalizeSentence } from '../../text/capitalization.ts';
import { sufficientSpanText } from '../../text/time.ts';
import { replayToEvent } from '../run-in-slices.ts';
import { decisive, faultsAmong } from './account.ts';
import { chainOf, describeCause } from './cause.ts';
import { accountForCondition } from './condition.ts';
import { describeState } from './history.ts';
import type { ToldHistory } from './line-text.ts';
import { findOutlook, measureTimeUntil } from './outlook.ts';
import { makeLineRecord, makeScene, recordLineEvent, type Moment } from './record.ts';
import { shortenHistory } from './shorten.ts';

export interface UnmetCondition {
  readonly condition: Condition;
  readonly scope: WaitScope;
  /** The state that the wait ended in. */
  readonly found: string;
}

export interface FailedWait extends Moment {
  /** Null if it waited for the caller's own code. */
  readonly unmet: UnmetCondition | null;
}

export function* explainWait(
  scenario: Scenario,
  options: RunOptions,
  { event, at, unmet }: FailedWait,
): Generator<void, ToldHistory> {
  const record = makeLineRecord();
  const simulation = openSimulation(openRun(scenario, { ...options, traced: true }), (each) =>
    recordLineEvent(record, each),
  );
  yield* replayToEvent(simulation, event);
  advanceTimeTo(simulation, at);

  const { ensemble } = simulation;
  const scene = makeScene(record, ensemble);
  const everyone = ensemble.world.nodes.map(({ index }) => index);
  const faults = faultsAmong(scene, everyone);
  const state = describeState(simulation).map((sentence) => escapeControlChars(sentence));

  // A replay lacks what the caller's programs reported.
  if (unmet === null || describeActualState(ensemble, unmet.condition, unmet.scope.bindings) !== unmet.found) {
    return { cause: null, ...shortenHistory(faults), remarks: state, others: [] };
  }

  const account = accountForCondition(scene, unmet.condition, unmet.scope);
  const isMet = (later: Ensemble): boolean => endsWait(later, unmet.condition, unmet.scope);

  // Real clients would fall silent in a copy of the run.
  const canForesee = ensemble.outside === null;
  const lateUs = canForesee ? yield* measureTimeUntil({ from: ensemble, isOver: isMet }) : null;
  const outlook = yield* findOutlook(canForesee ? account.cause : null, lateUs === null ? ensemble : null);
  const late =
    lateUs === null
      ? []
      : [`With ${sufficientSpanText(lateUs)} more, and no further calls or faults, it would have held.`];

  const cause = describeCause(account.cause, outlook);
  const blamed: readonly number[] = chainOf(account.cause).flatMap(({ blames }) => blames);
  return {
    cause: cause === null ? null : escapeControlChars(`${capitalizeSentence(cause, scene)}.`),
    ...shortenHistory([...account.steps, ...faults.filter((step) => blamed.includes(step.event)).map(decisive)]),
    remarks: [...late, ...(cause === null ? state : [])],
    others: [],
  };
}
