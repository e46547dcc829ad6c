/** Final verdict on a run: the result of every expectation, and the unexpected violations. */

import { formatDuration } from '../base/duration.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import type { Measurement } from '../measurements/measure.ts';
import { findMutation } from '../mutations/catalog.ts';
import type { Mutation } from '../mutations/mutation.ts';
import type { PropertyReport } from '../properties/checker.ts';
import { matchesCountRange } from '../scenario/count-range.ts';
import type { Expectation } from '../scenario/document.ts';
import { expectedCondition } from '../scenario/expected-condition.ts';
import type { SourceLocation } from '../scenario/input-error.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { parseLimit } from '../scenario/workloads/measurement-names.ts';
import { capitalizeSentence } from '../text/capitalization.ts';
import { shortTimeText } from '../text/time.ts';
import { scriptStateOf } from './driver.ts';
import { describeUnfinishedWait } from './mismatches.ts';
import { formatNoteMatch } from './note-match.ts';
import {
  describeFinalBelief,
  expectedViolations,
  evaluateStateExpectation,
  evaluateThreshold,
  failedRequestResult,
  type ExpectationResult,
  type ExpectationState,
} from './outcome.ts';
import type { Run } from './run-scenario.ts';

/**
 * Returns the results of all expectations in the order decided, with those under `expect` last. `violates` refers to a
 * run with the scenario's own mutations. If they were removed (`isMutated` is false), those properties must not be
 * violated.
 */
export function finalExpectationResults(
  outcome: ExpectationState,
  scenario: Scenario,
  ensemble: Ensemble,
  properties: readonly PropertyReport[],
  isMutated: boolean,
  measurements: readonly Measurement[],
): ExpectationResult[] {
  const { lines, document, placeOf } = scenario;
  const results = outcome.decided.slice();
  for (const index of outcome.calls.values()) {
    const line = lines[index];
    // Skips the line that the script still waits for. It is reported below.
    if (line?.expect === undefined || (!outcome.scriptDone && index === scriptStateOf(ensemble.world).line)) continue;
    results.push(failedRequestResult(ensemble, line, 'no reply arrived before the run ended'));
  }

  (document.expect ?? []).forEach((expectation, i) => {
    const place = placeOf(['expect', i]);
    const text = expectedCondition(expectation) ?? '';
    const threshold = parseLimit(text, scenario);
    const result =
      threshold === null
        ? decide(expectation, i, outcome, ensemble, properties, isMutated, place)
        : evaluateThreshold(measurements, threshold, text, place);

    results.push('may-miss' in expectation ? { ...result, mayMiss: true } : result);
  });

  if (!outcome.scriptDone) {
    const line = lines[Math.max(0, scriptStateOf(ensemble.world).line)];
    const found = `the run ended at ${formatDuration(Math.floor(ensemble.world.now / 1000) * 1000)}, before ${line === undefined ? 'its last line' : `"${line.text}"`} finished`;
    const isWaiting = line !== undefined && scriptStateOf(ensemble.world).phase === 'waiting';
    const wait = isWaiting ? describeUnfinishedWait(ensemble, line, outcome.enteredAt) : null;
    const wording = {
      ...(line !== undefined && { line: line.text }),
      mismatch: wait ?? capitalizeSentence(found, { ensemble }),
    };

    results.push({
      text: 'the script finishes',
      place: line?.place ?? placeOf(['script']),
      ok: false,
      found,
      ...wording,
    });
  }

  return results;
}

function decide(
  expectation: Expectation,
  i: number,
  outcome: ExpectationState,
  ensemble: Ensemble,
  properties: readonly PropertyReport[],
  isMutated: boolean,
  place: SourceLocation,
): ExpectationResult {
  const made = (text: string, ok: boolean, found: string): ExpectationResult =>
    ok ? { text, place, ok, found: '' } : { text, place, ok, found, mismatch: capitalizeSentence(found, { ensemble }) };
  const notSo = (ids: readonly string[], wanted: PropertyReport['status']): string => {
    const others = properties.filter(({ id, status }) => ids.includes(id) && status !== wanted);
    return others
      .map(({ id, status, reason }) => `${id}: ${status}${reason === undefined ? '' : ` (${reason})`}`)
      .join(', ');
  };

  if ('violates' in expectation && !isMutated) {
    const broken = properties.filter(({ id, status }) => expectation.violates.includes(id) && status === 'violated');
    return made(
      `${expectation.violates.join(', ')} can't be violated with the bugs disabled`,
      broken.length === 0,
      broken.map(({ id }) => id).join(', '),
    );
  }

  if ('violates' in expectation) {
    const found = notSo(expectation.violates, 'violated');
    return made(`violates ${expectation.violates.join(', ')}`, found === '', found);
  }

  if ('holds' in expectation) {
    const found = notSo(expectation.holds, 'held');
    return made(`holds ${expectation.holds.join(', ')}`, found === '', found);
  }

  const count = outcome.traced[i] ?? 0;
  if ('trace' in expectation) {
    const { trace, times = '1+', after, before } = expectation;
    const when = `${after === undefined ? '' : ` after ${formatDuration(after)}`}${before === undefined ? '' : ` before ${formatDuration(before)}`}`;
    return made(
      `trace: ${formatNoteMatch(trace)}, ${times} times${when}`,
      matchesCountRange(times, count),
      `it happened ${count === 1 ? 'once' : `${count} times`}`,
    );
  }

  if ('order' in expectation) {
    const next = expectation.order[count];
    return made(
      `order: ${expectation.order.map(formatNoteMatch).join(', then ')}`,
      next === undefined,
      next === undefined ? '' : `item ${count + 1} (${formatNoteMatch(next)}) never followed`,
    );
  }

  const condition = outcome.wanted.states[i] ?? null;
  const text = expectedCondition(expectation) ?? '';
  if (condition === null) return made(text, false, "this isn't a valid condition");

  const now = evaluateStateExpectation(ensemble, condition, text, place);
  if ('before' in expectation) return withDeadline(now, expectation.before, outcome.heldAt[i] ?? null);

  const belief = 'state' in expectation ? describeFinalBelief(outcome, ensemble, condition) : null;
  if (belief === null) return now;

  const mismatch = `It holds at the end only because ${belief}. To ask what a process believes, use a "check" line`;
  return { ...now, ok: false, found: belief, mismatch };
}

function withDeadline(atEnd: ExpectationResult, deadline: number, heldAt: number | null): ExpectationResult {
  const text = `${atEnd.text} before ${formatDuration(deadline)}`;
  if (heldAt !== null && heldAt <= deadline) return { text, place: atEnd.place, ok: true, found: '' };

  const found = atEnd.ok ? 'it holds now, but it became true too late' : atEnd.found;
  return {
    ...atEnd,
    text,
    ok: false,
    found,
    ...(heldAt !== null && { mismatch: `It became true only at ${shortTimeText(heldAt)}` }),
  };
}

/**
 * Returns the violations that the scenario does not expect, earliest first. Violations after an expected one are
 * ignored, because they are its consequences. If the scenario expects any violation, all properties that its mutations
 * are known to violate are expected too. A property newer than the scenario may detect the bug earlier.
 */
export function unexpectedViolations(
  scenario: Scenario,
  properties: readonly PropertyReport[],
  isMutated: boolean,
  mutations: readonly Mutation[],
): PropertyReport[] {
  const named = isMutated ? expectedViolations(scenario) : [];
  const expected = named.length === 0 ? named : [...named, ...mutations.flatMap((mutation) => mutation.properties)];
  const violated = properties.filter(({ status }) => status === 'violated').sort((a, b) => eventOf(a) - eventOf(b));
  const first = violated.find(({ id }) => expected.includes(id));
  return violated.filter(
    (report) => !expected.includes(report.id) && (first === undefined || eventOf(report) < eventOf(first)),
  );
}

function eventOf({ violation }: PropertyReport): number {
  return violation?.event ?? 0;
}

/** Whether the run has all mutations that its scenario names. An empty list says that they're switched off. */
export function hasOwnMutations({ scenario, mutations }: Run): boolean {
  if (scenario.document.mutations?.length === 0) return false;

  return (scenario.document.mutations ?? []).every((name) => {
    const id = findMutation(name)?.id;
    return mutations.some((mutation) => mutation.id === id);
  });
}
