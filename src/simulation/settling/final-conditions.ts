/** Lists what a scenario expects at its end that a longer wait could still change. */

import { notesOf } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { affirmed, parseCondition, type Condition } from '../../scenario/condition.ts';
import { matchesCountRange } from '../../scenario/count-range.ts';
import type { Expectation } from '../../scenario/document.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { parseLimit } from '../../scenario/workloads/measurement-names.ts';
import { conditionHolds, isAboutBeliefs } from '../conditions/evaluate-condition.ts';
import { readAlways } from '../conditions/outlasted-beliefs.ts';
import { describeWrongBelief } from '../conditions/stale-beliefs.ts';
import { scriptStateOf } from '../driver.ts';
import { formatNoteMatch, matchesNote } from '../note-match.ts';

export interface FinalCondition {
  readonly kind: 'state' | 'belief' | 'always' | 'trace';
  readonly text: string;
  readonly place: SourceLocation;
  /** Whether the run would pass if it ended now. It counts notes, so call it once for each event that has any. */
  readonly holds: (ensemble: Ensemble) => boolean;
}

/** These are about one event, so they never last. */
const MOMENTARY: ReadonlySet<Condition['is']> = new Set(['noted', 'did', 'new-owner', 'in-flight']);
/** The values of mntr that describe a state. The others are measurements, which change with every heartbeat. */
const STATE_METRIC = /followers$|learners$|observers$|alive_connections$|sessions$|^(?:ephemerals|znode|watch)_count$/;

/** `traced` says how far each `trace` and `order` has come. */
export function listFinalConditions(scenario: Scenario, traced: readonly number[]): FinalCondition[] {
  const { document, placeOf } = scenario;
  const { expect = [], eventually = [], always = [] } = document;

  const onState = (kind: 'state' | 'always', text: string, place: SourceLocation): FinalCondition[] => {
    const condition = parseLimit(text, scenario) === null ? parseCondition(text) : null;
    if (condition === null || !describesState(affirmed(condition))) return [];
    if (kind === 'always') return [{ kind, text, place, holds: makeAlwaysTest(condition) }];

    const state = { kind, text, place, holds: makeStateTest(condition) };
    return isAboutBeliefs(condition)
      ? [state, { kind: 'belief', text, place, holds: makeBeliefTest(condition) }]
      : [state];
  };

  const inExpect = expect.flatMap((entry, i) => {
    // The author chose the moment.
    if ('before' in entry) return [];

    const place = placeOf(['expect', i]);
    if ('trace' in entry) return onTrace(entry, traced[i] ?? 0, place);
    if ('order' in entry) return onOrder(entry, traced[i] ?? 0, place);
    return 'state' in entry ? onState('state', entry.state, place) : [];
  });

  return [
    ...inExpect,
    ...eventually.flatMap((text, i) => onState('state', text, placeOf(['eventually', i]))),
    ...always.flatMap((text, i) => onState('always', text, placeOf(['always', i]))),
  ];
}

function describesState(condition: Condition): boolean {
  return condition.is === 'metric' ? STATE_METRIC.test(condition.metric) : !MOMENTARY.has(condition.is);
}

function makeStateTest(condition: Condition): FinalCondition['holds'] {
  return (ensemble) => conditionHolds(ensemble, condition, scriptStateOf(ensemble.world));
}

/** It changes when the process notices, even if the condition then holds for a better reason. */
function makeBeliefTest(condition: Condition): FinalCondition['holds'] {
  return (ensemble) => describeWrongBelief(ensemble, condition, scriptStateOf(ensemble.world)) === null;
}

function makeAlwaysTest(condition: Condition): FinalCondition['holds'] {
  let hasHeld = true;
  return (ensemble) => (hasHeld &&= readAlways(ensemble, condition) !== 'false');
}

function onTrace(
  entry: Extract<Expectation, { trace: unknown }>,
  countSoFar: number,
  place: SourceLocation,
): FinalCondition[] {
  const { trace, times = '1+', after = 0 } = entry;
  if (matchesCountRange(times, countSoFar) && matchesCountRange(times, Infinity)) return [];

  let count = countSoFar;
  const holds = (ensemble: Ensemble): boolean => {
    const { world } = ensemble;
    const { bindings } = scriptStateOf(world);
    if (world.now >= after) {
      count += notesOf(world.record).filter((note) => matchesNote(trace, note, ensemble, bindings)).length;
    }
    return matchesCountRange(times, count);
  };

  return [{ kind: 'trace', text: `trace: ${formatNoteMatch(trace)}, ${times} times`, place, holds }];
}

function onOrder(
  { order }: Extract<Expectation, { order: unknown }>,
  stepsSoFar: number,
  place: SourceLocation,
): FinalCondition[] {
  if (stepsSoFar >= order.length) return [];

  let steps = stepsSoFar;
  const holds = (ensemble: Ensemble): boolean => {
    const { bindings } = scriptStateOf(ensemble.world);
    for (const note of notesOf(ensemble.world.record)) {
      const next = order[steps];
      if (next !== undefined && matchesNote(next, note, ensemble, bindings)) steps += 1;
    }
    return steps >= order.length;
  };

  return [{ kind: 'trace', text: `order: ${order.map(formatNoteMatch).join(', then ')}`, place, holds }];
}
