/** Runs a scenario to find out what each script line did and which expectations fail, for the notes in the editor's margin. */
import { describeReply, makeLineObserver, type LineStatus } from './line-observer.ts';
import { buildRunResult } from './result.ts';
import type { Run } from './run-scenario.ts';
import type { ScenarioSimulation } from './scenario-checker.ts';
import { advanceSimulation, openSimulation } from './simulation.ts';
import { withEarlyEndWarnings } from './warnings/early-end.ts';
import { listWarnings } from './warnings/list-warnings.ts';

export interface LineResult {
  /** Line of the file, from 1. */
  readonly line: number;
  /** Virtual time of the line's last step, in microseconds; null for an entry of `expect`. */
  readonly at: number | null;
  readonly status: LineStatus;
  /** The result of the line's request; '' for none. */
  readonly reply: string;
  /** What happened instead of the expected result; '' if nothing was expected or it happened. */
  readonly problem: string;
  readonly warning?: string;
}

const TROUBLED: readonly LineStatus[] = ['rejected', 'unknown', 'timed-out', 'waiting'];

/**
 * Lines that the run doesn't reach within `eventsMax` events have no result. A line that runs several times gets the result of the first turn
 * that fails, or else of its last.
 */
export function lineResults(run: Run, eventsMax: number): LineResult[] {
  const { onEvent, progress } = makeLineObserver(run.scenario.lines);
  const simulation: ScenarioSimulation = openSimulation(run, onEvent);
  const isOver = advanceSimulation(simulation, { events: eventsMax }) !== 'events';
  const final = isOver ? withEarlyEndWarnings(run, buildRunResult(run, simulation)) : null;
  const expectations = final?.expectations ?? simulation.monitor.outcome.decided;
  const warnings = final?.warnings ?? listWarnings(run, simulation, false);
  const problems = new Map(expectations.flatMap(({ ok, place, found }) => (ok ? [] : [[place, found] as const])));
  const results = new Map<number, LineResult>();
  const add = (result: LineResult): void => {
    const known = results.get(result.line);
    if (known === undefined || severityOf(known) === 0 || severityOf(result) > severityOf(known)) results.set(result.line, result);
  };
  const resultAt = (line: number): LineResult => results.get(line) ?? { line, at: null, status: 'done', reply: '', problem: '' };
  for (const [line, { status, at, reply }] of progress) {
    const found = problems.get(line.place);
    const expected = line.verb === 'operation' && reply !== null ? line.expect?.join(' or ') : undefined;
    const problem = found === undefined || expected === undefined ? (found ?? '') : `expected ${expected}, but got ${found || 'no data'}`;
    add({ line: line.place.line, at, status, reply: reply === null ? '' : describeReply(reply), problem });
  }
  for (const { place, found } of expectations) add({ ...resultAt(place.line), problem: found });
  for (const { place, text } of warnings) results.set(place.line, { ...resultAt(place.line), warning: text });
  return [...results.values()];
}

function severityOf({ problem, status }: LineResult): number {
  return problem === '' ? Number(TROUBLED.includes(status)) : 2;
}
