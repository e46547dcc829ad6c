/** Lists what a scenario expects at its end that a longer wait could still change. */

import { notesOf } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { affirmed, CLIENT_STATES, parseCondition, type Condition } from '../../scenario/condition.ts';
import { matchesCountRange } from '../../scenario/count-range.ts';
import type { Expectation } from '../../scenario/document.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import { parseLimit } from '../../scenario/workloads/measurement-names.ts';
import { conditionHolds, readCondition } from '../conditions/evaluate-condition.ts';
import { scriptStateOf } from '../driver.ts';
import { formatNoteMatch, matchesNote } from '../note-match.ts';
import type { Run } from '../run-scenario.ts';
import type { Topic } from './timeout-events.ts';

export interface FinalCondition {
  readonly kind: 'state' | 'always' | 'trace';
  readonly topic: Topic;
  readonly text: string;
  readonly place: SourceLocation;
  /** Whether the run would pass if it ended now. It counts notes, so call it once for each event that has any. */
  readonly holds: (ensemble: Ensemble) => boolean;
}

/** These are about one event, so they never last. */
const MOMENTARY: ReadonlySet<Condition['is']> = new Set(['noted', 'did', 'new-owner', 'in-flight']);
const ABOUT_ROLES: ReadonlySet<Condition['is']> = new Set([
  'leader-elected',
  'new-leader',
  'state',
  'at-least',
  'serving',
  'same',
  'epoch',
]);
/** The values of mntr that describe a state. The others are measurements, which change with every heartbeat. */
const STATE_METRIC = /followers$|learners$|observers$|alive_connections$|sessions$|^(?:ephemerals|znode|watch)_count$/;

export function listFinalConditions({ scenario, monitor }: Run): FinalCondition[] {
  const { document, placeOf } = scenario;
  const { expect = [], eventually = [], always = [] } = document;

  const onState = (kind: 'state' | 'always', text: string, place: SourceLocation): FinalCondition[] => {
    const condition = parseLimit(text, scenario) === null ? parseCondition(text) : null;
    if (condition === null || !describesState(affirmed(condition))) return [];
    return [
      {
        kind,
        topic: topicOf(affirmed(condition)),
        text,
        place,
        holds: kind === 'state' ? makeStateTest(condition) : makeAlwaysTest(condition),
      },
    ];
  };

  const inExpect = expect.flatMap((entry, i) => {
    // The author chose the moment.
    if ('before' in entry) return [];

    const place = placeOf(['expect', i]);
    if ('trace' in entry) return onTrace(entry, monitor.outcome.traced[i] ?? 0, place);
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

function topicOf(condition: Condition): Topic {
  if (condition.is === 'connected-to' || ('state' in condition && CLIENT_STATES.includes(condition.state))) {
    return 'connection';
  }
  return ABOUT_ROLES.has(condition.is) ? 'role' : 'data';
}

function makeStateTest(condition: Condition): FinalCondition['holds'] {
  return (ensemble) => conditionHolds(ensemble, condition, scriptStateOf(ensemble.world));
}

function makeAlwaysTest(condition: Condition): FinalCondition['holds'] {
  let hasHeld = true;
  return (ensemble) =>
    (hasHeld &&= readCondition(ensemble, condition, scriptStateOf(ensemble.world), 'served') !== 'false');
}

function onTrace(
  entry: Extract<Expectation, { trace: unknown }>,
  countSoFar: number,
  place: SourceLocation,
): FinalCondition[] {
  const { trace, times = '1+', after = 0 } = entry;
  if (matchesCountRange(times, Infinity)) return [];

  let count = countSoFar;
  const holds = (ensemble: Ensemble): boolean => {
    const { world } = ensemble;
    const { bindings } = scriptStateOf(world);
    if (world.now >= after) {
      count += notesOf(world.record).filter((note) => matchesNote(trace, note, ensemble, bindings)).length;
    }
    return matchesCountRange(times, count);
  };

  return [{ kind: 'trace', topic: 'data', text: `trace: ${formatNoteMatch(trace)}, ${times} times`, place, holds }];
}
