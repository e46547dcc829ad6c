/** Tests a passing scenario against its own expectations: with other seeds, and with one fault before each script line. */

import { withSeed } from '../../scenario/edit-entry.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { hasChecks } from '../../simulation/evidence.ts';
import { HeapFullError } from '../../simulation/run-guard.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { countByKind, listCaseSeries, nextSeries, type CaseSeries } from './cases.ts';
import { lastingCrashSeconds, listLastingCrashes, listSweepFaults, writeRecoveryLine } from './faults.ts';
import { formatInsertion, lineAt, listScriptSlots, planLastLine, type ScriptSlot } from './script-slots.ts';
import type { SweepSummary } from './summary.ts';
import { FAILURE_KINDS, runVariant, type Insertion, type SweepFailure, type VariantResult } from './variant.ts';

/** One way in which one expectation fails, with the mildest change that shows it. */
export interface SweepFinding extends SweepFailure, Pick<VariantResult, 'uncheckedErrors'> {
  readonly runs: number;
  readonly cause: string;
  /** The script lines of the fault; empty if another seed is enough. */
  readonly added: readonly string[];
  /** The user's scenario with that change. */
  readonly repro: string;
}

export interface Sweep {
  readonly scenario: Scenario;
  readonly options: RunOptions;
  /** Whether it also tries crashes that outlast a session. */
  readonly isLasting: boolean;
  readonly series: readonly CaseSeries[];
  /** Number of cases in all series. */
  readonly size: number;
  /**
   * The wait after the script, so that a server that's only late isn't taken for a wrong one. Null if the scenario
   * doesn't allow it.
   */
  readonly recovery: Insertion | null;
  /** `severity` is the position of the finding's series. */
  readonly findings: { finding: SweepFinding; severity: number }[];
  readonly counts: Record<VariantResult['status'], number>;
  /** Number of cases that have run. */
  done: number;
}

export function planSweep(scenario: Scenario, options: RunOptions, seeds: readonly string[], isLasting = false): Sweep {
  const { source, document } = scenario;
  const { ensemble, seed: ownSeed } = openRun(scenario, options);
  const otherSeeds = seeds.filter((seed) => seed !== ownSeed);
  const crashSeconds = isLasting ? lastingCrashSeconds(ensemble) : 0;
  const faults = [
    ...listSweepFaults(ensemble.spec),
    ...(isLasting ? listLastingCrashes(ensemble.spec, crashSeconds) : []),
  ];

  const series = listCaseSeries(faults, listScriptSlots(source), otherSeeds);
  const wait = document.until === undefined ? planLastLine(source, writeRecoveryLine(crashSeconds)) : null;
  const waited = wait === null ? null : tryVariant(scenario, [wait], options);
  const recovery = waited?.status === 'checked' && waited.failures.length === 0 ? wait : null;
  const size = series.reduce((sum, each) => sum + each.size, 0);
  return {
    scenario,
    options,
    isLasting,
    series,
    size,
    recovery,
    findings: [],
    counts: { checked: 0, 'not-injected': 0, derailed: 0 },
    done: 0,
  };
}

export function runNextCase(sweep: Sweep): void {
  const { scenario, options, recovery } = sweep;
  const series = nextSeries(sweep.series);
  if (series === undefined) return;

  const next = series.caseAt(series.done++);
  const severity = sweep.series.indexOf(series);
  const { seed } = next;
  const run = (insertions: readonly Insertion[]): VariantResult => {
    const variant = tryVariant(scenario, insertions, seed === undefined ? options : { ...options, seed });
    return seed === undefined || variant.failures.length === 0
      ? variant
      : { ...variant, text: withSeed(variant.text, seed) };
  };

  if (!('fault' in next)) {
    return record(sweep, run([]), { cause: `the seed is ${seed}, with no added fault`, added: [] }, severity);
  }

  const { fault, slot } = next;
  const insertion = { offset: slot.offset, added: formatInsertion(slot, fault.lines) };
  const cause = `${fault.clause} ${describeSlot(scenario.source, slot)}${seed === undefined ? '' : `, with seed ${seed}`}`;
  record(sweep, run(recovery === null ? [insertion] : [insertion, recovery]), { cause, added: fault.lines }, severity);
}

export function summarizeSweep(sweep: Sweep): SweepSummary {
  const { series, done, counts, recovery } = sweep;
  return {
    findings: sortFindings(sweep),
    runs: done,
    tried: countByKind(series, (each) => each.done),
    untried: countByKind(series, (each) => each.size - each.done),
    notInjected: counts['not-injected'],
    derailed: counts.derailed,
    waitsForRecovery: recovery !== null,
    hasExpectations: hasChecks(sweep.scenario),
    ...(sweep.isLasting && { strategy: 'lasting' }),
  };
}

function sortFindings({ findings }: Sweep): SweepFinding[] {
  return findings
    .map(({ finding }) => finding)
    .toSorted(
      (a, b) =>
        FAILURE_KINDS.indexOf(a.kind) - FAILURE_KINDS.indexOf(b.kind) ||
        a.uncheckedErrors.length - b.uncheckedErrors.length ||
        (a.line ?? 0) - (b.line ?? 0),
    );
}

/** An added line can be invalid in this scenario, for example because a client has the name of its verb. */
function tryVariant(scenario: Scenario, insertions: readonly Insertion[], options: RunOptions): VariantResult {
  try {
    return runVariant(scenario, insertions, options);
  } catch (error) {
    if (!(error instanceof InputError) || error instanceof HeapFullError) throw error;
    return { text: scenario.source, status: 'not-injected', failures: [], uncheckedErrors: [] };
  }
}

function describeSlot(source: string, { item: [from, to], isRepeated }: ScriptSlot): string {
  const [written] = source.slice(from, to).split(/\s+#|\n/, 1);
  return `before line ${lineAt(source, from)} (${written})${isRepeated ? ' in each repetition' : ''}`;
}

function record(
  sweep: Sweep,
  result: VariantResult,
  change: Pick<SweepFinding, 'cause' | 'added'>,
  severity: number,
): void {
  const { text, status, failures, uncheckedErrors } = result;
  const { findings } = sweep;
  sweep.done += 1;
  sweep.counts[status] += 1;
  for (const failure of failures.filter((each, i) => failures.findIndex((other) => isSameFailure(each, other)) === i)) {
    const finding = { ...failure, runs: 1, ...change, uncheckedErrors, repro: text };
    const known = findings.find((each) => isSameFailure(each.finding, failure));
    if (known === undefined) {
      findings.push({ finding, severity });
      continue;
    }

    const runs = known.finding.runs + 1;
    if ((obscurityOf(finding) - obscurityOf(known.finding) || severity - known.severity) < 0) {
      Object.assign(known, { finding, severity });
    }

    known.finding = { ...known.finding, runs };
  }
}

/**
 * A failure without a fault says the most, and one after every request has succeeded says more than one after a request
 * that failed.
 */
function obscurityOf({ added, uncheckedErrors }: SweepFinding): number {
  return added.length === 0 ? -1 : uncheckedErrors.length;
}

function isSameFailure(a: SweepFailure, b: SweepFailure): boolean {
  return a.kind === b.kind && a.line === b.line && a.expectation === b.expectation;
}
