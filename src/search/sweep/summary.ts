/** What a sweep has found and tried, as data and as the sentences that the command and the Hunt page share. */

import { formatCount, joinWithAnd, pluralize } from '../../base/english.ts';
import type { SweepFinding } from './sweep.ts';

export interface SweepSummary<Finding extends SweepFinding = SweepFinding> {
  /** Worst first. */
  readonly findings: readonly Finding[];
  readonly runs: number;
  /** Numbers of runs by the kind of change. */
  readonly tried: Readonly<Record<string, number>>;
  readonly untried: Readonly<Record<string, number>>;
  readonly notInjected: number;
  readonly derailed: number;
  readonly waitsForRecovery: boolean;
  /** Whether the scenario expects anything besides its waits. */
  readonly hasExpectations: boolean;
  readonly strategy?: 'lasting';
}

/** One run's findings. */
export interface FaultFindings<Finding extends SweepFinding> {
  readonly first: Finding;
  readonly later: readonly Finding[];
}

const TITLES: Readonly<Record<SweepFinding['kind'], string>> = {
  violation: 'Invariant violated',
  'wrong-result': 'Wrong result',
  timeout: 'Timeout',
  'connection-error': 'Connection error',
};

/** Any request can get a connection error, so one doesn't fail the sweep. */
export function failsSweep({ kind }: SweepFinding): boolean {
  return kind !== 'connection-error';
}

export function groupByFault<Finding extends SweepFinding>(findings: readonly Finding[]): FaultFindings<Finding>[] {
  return findings
    .filter((finding) => findings.find(({ repro }) => repro === finding.repro) === finding)
    .map((first) => ({ first, later: findings.filter((each) => each !== first && each.repro === first.repro) }));
}

export function countCheckedRuns({ runs, notInjected, derailed }: SweepSummary): number {
  return runs - notInjected - derailed;
}

export function verdictText(summary: SweepSummary): string {
  const { findings, runs, untried, hasExpectations } = summary;
  const broken = new Set(findings.filter(failsSweep).map(({ line, expectation }) => `${line} ${expectation}`)).size;
  const scope = `in ${pluralize(runs, 'run')}${Object.keys(untried).length === 0 ? '' : ', but it stopped early'}`;
  if (broken > 0) return `The sweep broke ${pluralize(broken, hasExpectations ? 'expectation' : 'check')} ${scope}.`;
  if (countCheckedRuns(summary) === 0) return 'Inconclusive: the sweep has no run that it could check.';

  return findings.length === 0
    ? `The sweep broke no ${hasExpectations ? 'expectation' : 'invariant'} ${scope}.`
    : `The sweep caused only connection errors ${scope}.`;
}

export function titleText({ kind, line, expectation }: SweepFinding): string {
  return `${TITLES[kind]}${line === null ? '' : ` at line ${line}`}: ${expectation}`;
}

/** Returns the sentences that go before the fault's script lines, and those that go after them. */
export function describeFault({ first, later }: FaultFindings<SweepFinding>): {
  readonly before: string[];
  readonly after: string[];
} {
  const { found, cause, added, uncheckedErrors, runs } = first;
  const lines = lineNumbersOf(later);
  const others = [
    ...later.flatMap(({ line, expectation }) => (line === null ? [expectation] : [])),
    ...lines.map((line, i) => (i > 0 ? line : `${lines.length === 1 ? 'line' : 'lines'} ${line}`)),
  ];
  return {
    before: [
      `Got: ${found}`,
      `In ${pluralize(runs, 'run')}, ${runs === 1 ? '' : 'such as '}when ${cause}${added.length === 0 ? '.' : ':'}`,
    ],
    after: [
      ...uncheckedErrors.slice(0, 1).map((error) => `The script carried on after ${error}.`),
      ...(others.length === 0 ? [] : [`That run also breaks ${joinWithAnd(others)}.`]),
    ],
  };
}

/** Null if `findings` has no line. */
export function connectionErrorText(findings: readonly SweepFinding[]): string | null {
  const lines = lineNumbersOf(findings);
  if (lines.length === 0) return null;
  return `${lines.length === 1 ? 'Line' : 'Lines'} ${joinWithAnd(lines)} got a connection error in some runs, as any request can.`;
}

/** `whyStopped` follows the cases that didn't run. Outside a terminal, a flag needs its `command`. */
export function scopeLines(summary: SweepSummary, { whyStopped = '', command = '' }): string[] {
  const { tried, untried, notInjected, derailed, waitsForRecovery, strategy } = summary;
  const unchecked = [
    ...(notInjected === 0 ? [] : [`${pluralize(notInjected, 'run')} whose fault couldn't be injected`]),
    ...(derailed === 0
      ? []
      : [`${pluralize(derailed, 'run')} whose fault spoiled the setup or took away a line's target`]),
  ];
  return [
    ...(Object.keys(tried).length === 0 ? [] : [`Tried: ${countsText(tried)}.`]),
    ...(unchecked.length === 0 ? [] : [`Not checked: ${joinWithAnd(unchecked)}.`]),
    ...(Object.keys(untried).length === 0 ? [] : [`Stopped before: ${countsText(untried)}. ${whyStopped}`.trim()]),
    describeUntried(strategy, command),
    ...(waitsForRecovery
      ? []
      : ['This scenario depends on when it ends, so a run may end before its servers have recovered.']),
  ];
}

export function describeUntried(strategy: SweepSummary['strategy'], command = ''): string {
  const how = command === '' ? '--strategy lasting' : `in a terminal, "${command} --strategy lasting"`;
  const lasting = strategy === 'lasting' ? '' : `crashes that outlast a session (${how} tries them), `;
  return `Not tried: ${lasting}power losses, pauses, combined faults, faults in the middle of a line, partitions, disk faults, and forced expiries.`;
}

export function countsText(counts: SweepSummary['tried']): string {
  return joinWithAnd(Object.entries(counts).map(([kind, n]) => `${kind} (${formatCount(n)})`));
}

function lineNumbersOf(findings: readonly SweepFinding[]): string[] {
  return [...new Set(findings.flatMap(({ line }) => line ?? []))].toSorted((a, b) => a - b).map(String);
}
