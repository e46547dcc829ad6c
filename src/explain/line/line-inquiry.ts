/** Sets up the replays of a failed line: which faults are in question, and how a replay gets the line's verdict. */

import { compareText } from '../../base/text.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { parseThreshold } from '../../scenario/workloads/measurement-names.ts';
import { makeLineObserver } from '../../simulation/line-observer.ts';
import { failsRun } from '../../simulation/outcome.ts';
import { openRun, type Run } from '../../simulation/run-scenario.ts';
import { defaultEndOf } from '../../simulation/scenario-checker.ts';
import { openSimulation } from '../../simulation/simulation.ts';
import { addObserver, isScriptLine, type RunSource } from '../replay/replay.ts';
import type { Budget, Inquiry } from '../replay/replayer.ts';
import { faultsUpTo, isSamePlace, listTurns, type Suspect } from '../replay/suspects.ts';
import { expectationAt, listConditionTexts, playToVerdict } from './failure.ts';
import type { LineFindings } from './history.ts';

export interface LineOutcome {
  /**
   * It's `unmeasured` if the line limits a wait that never began or never ended, and `fails-otherwise` if it finds
   * something else.
   */
  readonly verdict: 'passes' | 'fails' | 'fails-otherwise' | 'unmeasured';
  /** What the line found; null if it passes. */
  readonly found: string | null;
  /** Whether the script alone would have ended the replay noticeably sooner. */
  readonly isExtended: boolean;
  /** Whether an earlier line of the script failed. It passed in the actual run, whose first failure is this line. */
  readonly failsEarlier: boolean;
}

const NOTICEABLE_US = 100_000;

export function inquireIntoLine(
  { scenario, options: given }: RunSource,
  findings: LineFindings,
  budget: Budget,
): Inquiry<LineOutcome> {
  // A fault can lengthen a run, through its `for` or a wait for its effect. Leaving it out must not take that time away
  // too.
  const options = { ...given, throughUs: findings.checkedAt };
  const run = openRun(scenario, options);

  return {
    scenario,
    options,
    budget,
    start: openSimulation(run),
    faultsOf: faultsUpTo(findings.event),
    regroup: (suspects) => groupByPlace(scenario, suspects, findings.place),
    keepsIdleFaults: true,
    play: makeLinePlayer(run, findings),
    reproduces: ({ verdict }) => verdict === 'fails',
  };
}

/** Returns a function that plays a run up to the line's verdict. Its first run must be the unchanged one. */
function makeLinePlayer(run: Run, { place, checkedAt, isMeasured }: LineFindings): Inquiry<LineOutcome>['play'] {
  const { scenario } = run;
  const measured = listMeasuredLines(scenario, place);
  const isAtDefaultEnd = run.untilUs === null && expectationAt(scenario, place) !== undefined;
  let actualEnd: number | undefined;
  let actualFinding: string | undefined;

  return function* (simulation, last) {
    const observer = makeLineObserver(scenario.lines);
    addObserver(simulation, observer.onEvent);
    const failure = yield* playToVerdict(run, simulation, place, last);
    if (failure === undefined) return 'off-course';

    const end = defaultEndOf(simulation.monitor.outcome);
    actualEnd ??= Math.min(checkedAt, end);
    const isExtended = isAtDefaultEnd && actualEnd - end > NOTICEABLE_US;
    const [first] = simulation.monitor.outcome.decided.filter(
      (each) => failsRun(each) && expectationAt(scenario, each.place) === undefined,
    );
    const course = { isExtended, failsEarlier: first !== undefined && !isSamePlace(first.place, place) };
    if (failure === null) return { verdict: 'passes', found: null, ...course };

    const { found } = failure;
    if (measured.some((line) => observer.progress.get(line)?.status !== 'done')) {
      return { verdict: 'unmeasured', found, ...course };
    }

    // A figure is quoted, so it may differ.
    const finding = isMeasured ? '' : withoutServerLabels(found);
    actualFinding ??= finding;
    return { verdict: finding === actualFinding ? 'fails' : 'fails-otherwise', found, ...course };
  };
}

/** Returns the finding without which server had which state, since that varies with the seed. Anything else may be data. */
function withoutServerLabels(found: string): string {
  const states = found.split('; ').map((state) => state.replace(/^s\d+: /, ''));
  return [...new Set(states)].sort(compareText).join();
}

/** The lines whose waits the failed line limits. */
function listMeasuredLines(scenario: Scenario, place: SourceLocation): ScriptLine[] {
  const names = listConditionTexts(scenario, place).flatMap((text) => parseThreshold(text)?.name ?? []);
  return scenario.lines.filter(({ measure }) => measure !== undefined && names.includes(measure));
}

/** Returns one suspect for each line, except the one that failed. It has the actions of the line's first and last turns. */
function groupByPlace({ lines }: Scenario, suspects: readonly Suspect[], failed: SourceLocation): Suspect[] {
  const grouped: Suspect[] = [];
  for (const suspect of suspects) {
    const [origin] = suspect.origins;
    const turns = origin !== undefined && isScriptLine(origin) ? listTurns(lines, origin) : [];
    if (turns.some(({ place }) => isSamePlace(place, failed))) continue;
    if (grouped.some(({ origins }) => turns.some((line) => origins.includes(line)))) continue;

    const lastTurn = suspects.findLast(({ origins }) => turns.some((line) => origins.includes(line)));
    const later = lastTurn === undefined || lastTurn === suspect ? [] : lastTurn.actions;
    grouped.push({
      ...suspect,
      actions: [...suspect.actions, ...later],
      origins: [...new Set([...suspect.origins, ...turns])],
    });
  }
  return grouped;
}
