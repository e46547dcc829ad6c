/** Compares the runs of one setting with and without a change: what fails, and how each measurement moved. */

import { assert } from '../../../base/assert.ts';
import type { RequestCounts } from '../../../simulation/evidence.ts';
import type { CheckJson, FigureJson, MeasurementJson, SpreadJson } from './json.ts';
import type { SideRun } from './side.ts';

/** The same seed on both sides. */
export interface RunPair {
  readonly original: SideRun;
  readonly changed: SideRun;
}

/** A row of the table, with the run that shows it. */
type Difference<Row> = Omit<Row, 'file' | 'values' | 'command'> & { readonly example: SideRun };

type Failure = Pick<CheckJson, 'kind' | 'name'>;

interface Finding extends Failure {
  readonly verdict: CheckJson['verdict'];
  readonly example: SideRun;
}

/** Chance alone tilts the seeds this many standard deviations to one side about once in 80 times. */
const DEVIATIONS_MIN = 2.5;

export function compareChecks(pairs: readonly RunPair[]): Difference<CheckJson>[] {
  const findings = pairs.flatMap(listFindings);
  const distinct = findings.filter(
    (one, i) => findings.findIndex((each) => each.verdict === one.verdict && isSame(each, one)) === i,
  );

  return distinct.map((finding) => {
    const original = pairs.filter((pair) => includes(listFailures(pair.original, pair.changed), finding));
    const changed = pairs.filter((pair) => includes(listFailures(pair.changed, pair.original), finding));
    return { ...finding, runs: pairs.length, original: original.length, changed: changed.length };
  });
}

export function failsAlike({ original, changed }: RunPair): boolean {
  const before = listFailures(original, changed);
  return listFailures(changed, original).some((failure) => includes(before, failure));
}

/** Returns null if some run doesn't count its requests. */
export function sumRequests(runs: readonly SideRun[]): RequestCounts | null {
  const sum = { ended: 0, failed: 0 };
  for (const { requestCounts } of runs) {
    if (requestCounts === null) return null;
    sum.ended += requestCounts.ended;
    sum.failed += requestCounts.failed;
  }
  return sum;
}

function listFindings({ original, changed }: RunPair): Finding[] {
  const before = listFailures(original, changed);
  const after = listFailures(changed, original);
  const example = changed.seed === null ? original : changed;

  const added = after
    .filter((failure) => !includes(before, failure))
    .map((failure): Finding => ({
      ...failure,
      example,
      verdict: isDeparture(failure) ? 'departs from Zab' : 'now fails',
    }));

  // A new failure may have ended the run before it reached the old one.
  if (added.some(({ verdict }) => verdict === 'now fails')) return added;

  const gone = before.filter((failure) => !includes(after, failure));
  return [
    ...added,
    ...gone.map((failure): Finding => {
      const isExpected = changed.missed.includes(failure.name);
      return { ...failure, example, verdict: isExpected ? 'no longer reproduces' : 'now passes' };
    }),
  ];
}

/** An expected violation counts if only this side has it. The script then describes that bug, so its lines don't count. */
function listFailures(run: SideRun, other: SideRun): Failure[] {
  if (run.isCrashed) return [{ kind: 'crash', name: 'the run finishes without a crash' }];

  const reproduced = other.missed.filter((id) => !run.missed.includes(id));
  const missesOwn = !other.isCrashed && run.missed.some((id) => !other.missed.includes(id));
  return [
    ...[...run.violated, ...reproduced].map((name): Failure => ({ kind: 'invariant', name })),
    ...(reproduced.length > 0 || missesOwn ? [] : run.unmet).map((name): Failure => ({ kind: 'expectation', name })),
  ];
}

function isDeparture({ kind, name }: Failure): boolean {
  return kind === 'invariant' && name === 'I-SPEC';
}

function includes(failures: readonly Failure[], failure: Failure): boolean {
  return failures.some((each) => isSame(each, failure));
}

function isSame(a: Failure, b: Failure): boolean {
  return a.kind === b.kind && a.name === b.name;
}

export function compareMeasurements(
  all: readonly RunPair[],
  units: Readonly<Record<string, MeasurementJson['unit']>>,
): Difference<MeasurementJson>[] {
  const pairs = all.filter(({ original, changed }) => !original.isCrashed && !changed.isCrashed);

  return Object.entries(units).flatMap(([name, unit]) => {
    const moves = pairs.map((pair) => ({
      run: pair.changed,
      before: readFigure(pair.original, name),
      after: readFigure(pair.changed, name),
    }));

    const differing = moves.filter(
      ({ before, after }) => before.value !== after.value || before.isAtLeast !== after.isAtLeast,
    );
    const [first] = moves;
    if (first === undefined) return [];

    const rises = differing.filter(({ before, after }) => isAbove(after, before));
    const falls = differing.filter(({ before, after }) => isAbove(before, after));
    const verdict = differing.length === 0 ? 'same' : judgeDirection(rises.length, falls.length, moves.length);
    const [example = first] = { higher: rises, lower: falls, unclear: differing, same: moves }[verdict];

    const original = spreadOf(moves.map(({ before }) => before));
    const changed = spreadOf(moves.map(({ after }) => after));
    return { verdict, name, unit, original, changed, example: example.run };
  });
}

/** A sign test, which a few seeds pass only if they all agree. */
function judgeDirection(rises: number, falls: number, runs: number): MeasurementJson['verdict'] {
  const lead = Math.abs(rises - falls);
  const isClear = lead === runs || (lead > 0 && lead >= DEVIATIONS_MIN * Math.sqrt(rises + falls));
  if (!isClear) return 'unclear';
  return rises > falls ? 'higher' : 'lower';
}

function readFigure({ measurements, atLeast }: SideRun, name: string): FigureJson {
  return { value: atLeast[name] ?? measurements[name] ?? null, isAtLeast: name in atLeast };
}

/** Nothing is known to be above a lower bound. */
function isAbove(high: FigureJson, low: FigureJson): boolean {
  return high.value !== null && low.value !== null && !low.isAtLeast && high.value > low.value;
}

function spreadOf(figures: readonly FigureJson[]): SpreadJson {
  const sorted = figures.toSorted((a, b) => (a.value ?? Number.MAX_VALUE) - (b.value ?? Number.MAX_VALUE));
  const [lowest, median, highest] = [sorted[0], sorted[Math.floor((sorted.length - 1) / 2)], sorted.at(-1)];
  assert(lowest !== undefined && median !== undefined && highest !== undefined, 'a spread has figures');
  return { lowest, median, highest };
}
