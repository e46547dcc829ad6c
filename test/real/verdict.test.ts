// What `confirm` concludes, with simulated runs standing in for the real server's.

import { describe, expect, test } from 'vitest';
import { readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import {
  selectLockstepBugs,
  predictReleaseBehavior,
  findOtherExplainingBugs,
} from '../../src/real-server/expected-behavior.ts';
import { simulateBaseline, runWithBugs, type SimulatedRun } from '../../src/real-server/simulated-run.ts';
import {
  chooseAttempt,
  firstViolationOf,
  decideVerdict,
  VERDICT_BY_REASON,
  type RunComparison,
  type VerdictReason,
} from '../../src/real-server/verdict.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { RunResult } from '../../src/simulation/result.ts';

const bug = (name: string, real: string): SimulatedRun =>
  simulateBaseline(parseScenario(readBuiltInScenario(`bugs/${name}`), name), {}, real, () => undefined);

type Result = RunComparison['model'];

/** Returns a run with these violations, in this order. Each is an invariant, a kind, a server ID, and perhaps a reason. */
function runWith(...violations: readonly string[]): Result {
  const properties = violations.map((text, i) => {
    const [property, kind, sid, why = ''] = text.split(' ');
    return {
      id: property,
      status: 'violated',
      violation: { property, kind, operands: { sid: Number(sid), why, zxid: violations.length }, event: i + 1 },
    };
  });
  return { properties: properties.toReversed() as unknown as RunResult['properties'], expectations: [] };
}

const CLEAN = runWith();
const HOLE = runWith('I-LOG hole 1');
const TIMED_OUT: Result = {
  ...CLEAN,
  expectations: [{ text: 'until: s1 serving', ok: false, found: '', place: { file: '', line: 1, column: 1 } }],
};

const EXACT = { isComplete: true, isLockstep: true, isOffSchedule: false, exactThrough: Infinity, wasSlow: false };
const FREE = { isLockstep: false, exactThrough: 0 };

function reason(
  result: Result,
  {
    model = HOLE,
    ofRelease = model,
    bug: has = 'present',
    isNoticeable = true,
    ...real
  }: Partial<RunComparison & RunComparison['real']> = {},
): VerdictReason {
  return decideVerdict({ model, ofRelease, bug: has, isNoticeable, real: { result, ...EXACT, ...real } });
}

describe('the verdict', () => {
  test("is SAME for the model's first violation, whatever follows it", () => {
    expect(reason(runWith('I-LOG hole 1', 'I-PO skipped 5'), { isComplete: false })).toBe('like-model');
    expect(reason(CLEAN, { model: CLEAN })).toBe('like-model');
  });

  test("isn't SAME for a later violation of the model's, another kind, or another server", () => {
    const model = runWith('I-LOG hole 1', 'I-PO skipped 5');
    expect(reason(runWith('I-PO skipped 5'), { model })).toBe('other-violation');
    for (const found of ['I-LOG extra 1', 'I-LOG hole 2']) {
      expect(reason(runWith(found), { model })).toBe('extra-violation');
    }
  });

  test("tells a server's reasons for refusing to start apart, as far as its log does", () => {
    const model = runWith('I-BOOT refused 1 corrupt-log');
    expect(reason(runWith('I-BOOT refused 1 java.io.EOFException'), { model })).toBe('like-model');
    expect(reason(runWith('I-BOOT refused 1 log-without-snapshot'), { model })).toBe('extra-violation');
  });

  test("accepts an earlier violation only if the release's other bugs account for it", () => {
    const found = runWith('I-CODE bad-ack 3', 'I-LOG hole 1');
    expect(reason(found)).toBe('extra-violation');
    expect(reason(found, { ofRelease: found })).toBe('like-model');
  });

  test('is FIXED only for a complete run that followed the schedule', () => {
    const fixed = { bug: 'fixed', ofRelease: CLEAN } as const;
    expect(reason(CLEAN, fixed)).toBe('fixed');
    expect(reason(CLEAN)).toBe('missing-violation');
    expect(reason(CLEAN, { ...fixed, isComplete: false })).toBe('unfinished');
    expect(reason(CLEAN, { ...fixed, isOffSchedule: true })).toBe('off-schedule');
    expect(reason(TIMED_OUT, fixed)).toBe('off-schedule');
    expect(reason(TIMED_OUT, { ...fixed, ofRelease: TIMED_OUT })).toBe('fixed');
  });

  test("trusts the real server over the list of a release's fixes", () => {
    expect(reason(HOLE, { bug: 'fixed', ofRelease: CLEAN })).toBe('like-model');
    expect(reason(runWith('I-PO skipped 5'), { bug: 'fixed', ofRelease: CLEAN })).toBe('extra-violation');
    expect(reason(CLEAN, { bug: 'absent', ofRelease: CLEAN })).toBe('missing-violation');
  });

  test("doesn't blame a fixed bug for what another bug of the release does", () => {
    const other = runWith('I-PO skipped 5');
    expect(reason(HOLE, { bug: 'fixed' })).toBe('like-preset');
    expect(reason(other, { bug: 'fixed', ofRelease: other })).toBe('fixed');
  });

  test('says that the release behaves like its preset if another of its bugs strikes first, or hides the violation', () => {
    const other = runWith('I-BOOT refused 3 log-without-snapshot');
    expect(reason(other, { ofRelease: other, ...FREE })).toBe('like-preset');
    expect(reason(other, { model: CLEAN, ofRelease: other })).toBe('like-preset');
    expect(reason(CLEAN, { ofRelease: CLEAN })).toBe('like-preset');
  });

  test('is never DIFFERENT for a slow or inexact run, nor FIXED for a slow run in real time', () => {
    const results = [CLEAN, HOLE, TIMED_OUT, runWith('I-LIVE no-leader 1'), runWith('I-PO skipped 5', 'I-LOG hole 1')];
    const cases = results.flatMap((result) =>
      results.flatMap((model) => results.map((ofRelease) => ({ result, model, ofRelease }))),
    );
    const verdictsWith = (real: Partial<RunComparison['real']>): Set<string> =>
      new Set(
        cases.flatMap(({ result, ...models }) =>
          (['present', 'fixed', 'absent'] as const).map(
            (has) => VERDICT_BY_REASON[reason(result, { ...models, bug: has, ...real })],
          ),
        ),
      );

    expect(verdictsWith({})).toContain('parted');
    for (const real of [{ wasSlow: true }, FREE, { exactThrough: 0 }]) {
      expect(verdictsWith(real)).not.toContain('parted');
    }

    expect(verdictsWith({ ...FREE, wasSlow: true })).toEqual(new Set(['same', 'not-forced']));
  });

  test('draws no conclusion from the absence of a violation that could go unnoticed', () => {
    for (const ofRelease of [CLEAN, HOLE]) expect(reason(CLEAN, { ofRelease, isNoticeable: false })).toBe('chance');
    expect(reason(HOLE, { model: runWith('I-SPEC rule 1', 'I-LOG hole 1') })).toBe('like-model');
  });

  test("doesn't take a slow server for one that hangs", () => {
    const stuck = runWith('I-LIVE no-leader 1');
    expect(reason(stuck, { wasSlow: true })).toBe('slow-machine');
    expect(reason(stuck, { model: stuck, ofRelease: CLEAN, bug: 'absent', wasSlow: true })).toBe('slow-machine');
  });
});

test("a second attempt that passes doesn't hide the first one's violation", () => {
  const attempt = (why: VerdictReason, result: Result) => ({ reason: why, real: { result } });
  const violated = attempt('other-violation', runWith('I-BOOT refused 3'));
  for (const why of ['fixed', 'like-model', 'chance'] as const) {
    expect(chooseAttempt([violated, attempt(why, CLEAN)], CLEAN)).toBe(violated);
  }
  expect(chooseAttempt([violated, attempt('like-model', HOLE)], HOLE)?.reason).toBe('like-model');
});

describe('the forecast for a release', () => {
  test('knows whether it has, has fixed, or never had the bug', () => {
    const model = bug('zookeeper-4643', 's1');
    expect(predictReleaseBehavior(model, 's1', '3.6.3')).toMatchObject({ isFixed: false, lacking: [] });
    expect(predictReleaseBehavior(model, 's1', '3.9.4')).toMatchObject({ isFixed: true, lacking: ['ZOOKEEPER-4643'] });
    expect(predictReleaseBehavior(bug('zookeeper-4646', 's2'), 's2', '3.4.14')).toMatchObject({
      isFixed: false,
      lacking: ['ZOOKEEPER-4646'],
    });
  });

  test("names the bugs that hide the scenario's, and keeps them from hiding it in the model to follow", () => {
    const model = bug('zookeeper-4685', 's1');
    const forecast = predictReleaseBehavior(model, 's1', '3.8.0');
    expect(findOtherExplainingBugs(model, 's1', forecast, firstViolationOf(forecast.result))).toEqual([
      'ZOOKEEPER-4643',
      'ZOOKEEPER-3023',
      'recovered-log-not-fsynced',
    ]);

    const followed = selectLockstepBugs(model, 's1', forecast);
    expect(followed).toContain('ZOOKEEPER-4466');
    expect(firstViolationOf(runWithBugs(model.run, 's1', followed))?.kind).toBe('bad-ack');
  });
});
