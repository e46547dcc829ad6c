/**
 * Runs a scenario to find out what each script line did and which expectations fail, for the notes in the editor's
 * margin.
 */

import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { scriptStateOf } from './driver.ts';
import { describeReply, makeLineObserver, type LineProgress, type LineStatus } from './line-observer.ts';
import { failsRun, type ExpectationResult } from './outcome.ts';
import { buildRunResult } from './result.ts';
import type { Run } from './run-scenario.ts';
import { runningLineOf } from './running-line.ts';
import type { ScenarioSimulation } from './scenario-checker.ts';
import { advanceSimulation, openSimulation } from './simulation.ts';
import { listWarnings } from './warnings/list-warnings.ts';
import type { AdvisedLine } from './warnings/warning.ts';

interface Moment {
  readonly event: number;
  /** In virtual microseconds. The end of a `wait` is later than its event. */
  readonly time: number;
}

export interface LineResult {
  /** Line of the file, from 1. */
  readonly line: number;
  /**
   * When the line finished or failed, or else began. An entry of `expect` has the run's end, and a line that only has a
   * warning has null.
   */
  readonly moment: Moment | null;
  readonly isInScript: boolean;
  readonly status: LineStatus;
  /** The result of the line's request; '' for none. */
  readonly reply: string;
  /** What happened instead of the expected result; '' if nothing was expected or it happened. */
  readonly problem: string;
  readonly warning?: string;
  readonly advisedLines?: readonly AdvisedLine[];
}

interface LineTrial {
  readonly results: readonly LineResult[];
  readonly isOver: boolean;
}

interface ObservedRun {
  readonly run: Run;
  readonly simulation: ScenarioSimulation;
  readonly progress: ReadonlyMap<ScriptLine, LineProgress>;
  readonly moments: Moments;
}

interface Moments {
  /** When the script was done with each line. */
  readonly passed: Map<ScriptLine, Moment>;
  readonly decided: Map<ExpectationResult, Moment>;
}

const TROUBLED: readonly LineStatus[] = ['rejected', 'unknown', 'timed-out', 'waiting'];

/**
 * Returns a function that plays some more events of the run, and gives the results so far. Lines that it hasn't reached
 * have none.
 */
export function startLineTrial(run: Run): (events: number) => LineTrial {
  const { onEvent, progress } = makeLineObserver(run.scenario.lines);
  const moments: Moments = { passed: new Map(), decided: new Map() };
  const simulation = openSimulation(run, onEvent);
  const stops = (): boolean => {
    recordPassedLine(moments, run);
    recordDecisions(moments, run);
    return false;
  };

  return (events) => {
    const isOver = advanceSimulation(simulation, { events, stops }) !== 'events';
    return { results: listResults({ run, simulation, progress, moments }, isOver), isOver };
  };
}

/** A line that runs several times gets the result of the first turn that fails, or else of its last. */
function listResults({ run, simulation, progress, moments }: ObservedRun, isOver: boolean): LineResult[] {
  const end = currentMoment(run);
  const final = isOver ? buildRunResult(run, simulation) : null;
  const expectations = final?.expectations ?? simulation.monitor.outcome.decided;
  const warnings = final?.warnings ?? listWarnings(run, simulation, false);
  const failures = new Map(expectations.filter(failsRun).map((failure) => [failure.place, failure]));

  const results = new Map<number, LineResult>();
  const add = (result: LineResult): void => {
    const known = results.get(result.line);
    if (known === undefined || severityOf(known) === 0 || severityOf(result) > severityOf(known)) {
      results.set(result.line, result);
    }
  };

  const resultAt = (line: number, moment: Moment | null): LineResult =>
    results.get(line) ?? { line, moment, isInScript: false, status: 'done', reply: '', problem: '' };

  for (const [line, own] of progress) {
    const result = scriptLineResult(line, own, moments.passed.get(line), end);
    const failure = failures.get(line.place);
    if (failure === undefined) add(result);
    else add({ ...result, moment: moments.decided.get(failure) ?? end, problem: describeProblem(line, own, failure) });
  }

  for (const { place, found, ok, mayMiss } of expectations) {
    const result = resultAt(place.line, end);
    add(
      mayMiss === true && !ok
        ? { ...result, warning: `missed, which may-miss allows: ${found}` }
        : { ...result, problem: found },
    );
  }

  // Without its bugs, a scenario passes by not violating what it names, so a check mark would say the opposite.
  for (const [i, expectation] of (run.scenario.document.expect ?? []).entries()) {
    const result = results.get(run.scenario.placeOf(['expect', i]).line);
    if (final === null || result?.problem !== '' || !('violates' in expectation)) continue;

    const isViolated = final.properties.some(
      ({ id, status }) => expectation.violates.includes(id) && status === 'violated',
    );
    if (isViolated) continue;

    results.set(result.line, { ...result, warning: 'not violated, because the bugs are switched off' });
  }

  for (const { place, advice } of failures.values()) {
    if (advice === undefined) continue;
    results.set(place.line, { ...resultAt(place.line, end), warning: advice.text, advisedLines: advice.lines });
  }

  for (const { place, text, advisedLines = [] } of warnings) {
    results.set(place.line, { ...resultAt(place.line, null), warning: text, advisedLines });
  }

  return [...results.values()];
}

function currentMoment({ ensemble: { world } }: Run): Moment {
  return { event: world.events, time: world.now };
}

/** The script passes a `wait` as soon as it begins, so that line's moment moves on with each event until its time is up. */
function recordPassedLine({ passed }: Moments, run: Run): void {
  const { world } = run.ensemble;
  const index = runningLineOf(run.scenario, world);
  const line = run.scenario.lines[index];
  if (line === undefined || scriptStateOf(world).line === index) return;

  const known = passed.get(line);
  if (known === undefined) {
    passed.set(line, { event: world.events, time: world.now + (line.verb === 'wait' ? line.value : 0) });
  } else if (line.verb === 'wait' && world.now <= known.time && !run.monitor.outcome.scriptDone) {
    passed.set(line, { ...known, event: world.events });
  }
}

function recordDecisions({ decided }: Moments, run: Run): void {
  const all = run.monitor.outcome.decided;
  if (all.length === decided.size) return;
  for (const result of all.slice(decided.size)) decided.set(result, currentMoment(run));
}

/** A request ends with its reply, which comes after the script has passed an `async` line. */
function scriptLineResult(
  line: ScriptLine,
  progress: LineProgress,
  passed: Moment | undefined,
  end: Moment,
): LineResult {
  const { status, event, at, reply } = progress;
  const isCutShort = passed !== undefined && passed.time > end.time;
  const endsWhenPassed = passed !== undefined && !isCutShort && line.verb !== 'operation';
  return {
    line: line.place.line,
    moment: endsWhenPassed ? passed : { event, time: at },
    isInScript: true,
    status: isCutShort ? 'waiting' : status,
    reply: reply === null ? '' : describeReply(reply),
    problem: '',
  };
}

function describeProblem(line: ScriptLine, { reply }: LineProgress, { found }: ExpectationResult): string {
  const expected = line.verb === 'operation' && reply !== null ? line.expect?.join(' or ') : undefined;
  return expected === undefined ? found : `expected ${expected}, but got ${found || 'no data'}`;
}

function severityOf({ problem, status }: LineResult): number {
  return problem === '' ? Number(TROUBLED.includes(status)) : 2;
}
