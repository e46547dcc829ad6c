/** Replays a run without its faults and its bugs, to find those that a failed line needed. */

import { joinFirstFew } from '../../base/english.ts';
import { nameLine } from '../../base/place.ts';
import { customMutationRules } from '../../mutations/custom-mutations.ts';
import { presetMutations } from '../../mutations/presets.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { RESULT_NAMES } from '../../scenario/result-match.ts';
import { findSufficientBugs } from '../../search/hunt/responsible-bugs.ts';
import { openRun, type Run, type RunOptions } from '../../simulation/run-scenario.ts';
import { openSimulation } from '../../simulation/simulation.ts';
import { markBugId } from '../../text/bugs/model-only.ts';
import { groupFailures, type LineFailure } from '../../text/failures.ts';
import { nameStudentCode } from '../../text/student-code.ts';
import { findOtherSeed } from '../replay/other-seeds.ts';
import type { RunSource } from '../replay/replay.ts';
import { DOUBTS, makeBudget, type Budget, type Doubt } from '../replay/replayer.ts';
import { isSamePlace } from '../replay/suspects.ts';
import { listFailedLines, playToVerdict } from './failure.ts';
import { findFaultVerdicts, type FaultVerdicts } from './fault-verdicts.ts';
import type { LineFindings } from './history.ts';
import { inquireIntoLine } from './line-inquiry.ts';

export interface LineReplays extends Pick<FaultVerdicts, 'needed' | 'areRedundant' | 'shaping'> {
  readonly sentences: readonly string[];
  /** The faults in question. It's `isNeeded` if the line passes without it, or without it and the other needed ones. */
  readonly faults: readonly { readonly label: string; readonly event: number; readonly isNeeded: boolean }[];
  /** False if the replays couldn't tell which faults were needed. */
  readonly isDecided: boolean;
  /** Whether the line also fails without any fault with another seed, so that a fault may only have tipped a race. */
  readonly isRace: boolean;
  /** The line passes with all fixes, and fails with only these bugs. */
  readonly bugs: readonly string[];
  /** False if some replays would have taken too long. */
  readonly isComplete: boolean;
}

interface LineBugs {
  readonly bugs: readonly string[];
  /** A seed with which the line fails in the same way with all fixes. */
  readonly bugFreeSeed?: string;
}

const NO_VERDICTS = { faults: [], needed: [], areRedundant: false, shaping: [], isRace: false } as const;

/** About a second's worth, for an answer that the user didn't ask to wait for. */
export const QUICK_EVENTS_MAX = 100_000;

/** Returns what the replays show. With `eventsMax`, the caller says what to do if that's too few. */
export function* replayFailedLine(
  scenario: Scenario,
  options: RunOptions,
  findings: LineFindings,
  eventsMax?: number,
): Generator<void, LineReplays> {
  const run = openRun(scenario, options);
  const budget = makeBudget(eventsMax);
  const { place } = findings;
  const subject = place.path ?? `Line ${place.line}`;

  const faults = findings.hasFaults ? yield* findLineFaults({ scenario, options }, run.seed, findings, budget) : null;
  const blame = yield* findLineBugs(run, options, findings, budget);

  const bugs = blame?.bugs ?? [];
  const isComplete = faults !== 'budget' && blame !== null;
  const sentences = bugs.length === 0 ? [] : [describeBugs(run, bugs, nameLine(place))];
  if (blame?.bugFreeSeed !== undefined) {
    sentences.push(`${subject} also fails without any bug, with seed ${blame.bugFreeSeed}.`);
  }

  if (faults === null || typeof faults === 'string') {
    const isCallersLimit = faults === 'budget' && eventsMax !== undefined;
    if (faults !== null && !isCallersLimit) {
      sentences.push(`Zablab can’t tell which faults were needed, because ${DOUBTS[faults]}.`);
    }
    return { sentences, ...NO_VERDICTS, isDecided: faults === null, bugs, isComplete };
  }

  const { candidates, needed, areRedundant, shaping, clause, faultlessSeed } = faults;
  if (faultlessSeed !== undefined) {
    sentences.push(`${subject} also fails without any fault, with seed ${faultlessSeed}.`);
  }

  if (clause !== null) sentences.push(`With this seed, ${nameLine(place)} ${clause}.`);

  return {
    sentences,
    needed,
    areRedundant,
    shaping,
    isDecided: true,
    isRace: faultlessSeed !== undefined,
    faults: candidates.flatMap((each) =>
      each.actions.slice(0, 1).map(({ event }) => ({ label: each.label, event, isNeeded: needed.includes(each) })),
    ),
    bugs,
    isComplete,
  };
}

function* findLineFaults(
  source: RunSource,
  seed: string,
  findings: LineFindings,
  budget: Budget,
): Generator<void, FaultVerdicts | Doubt> {
  if (2 * findings.event > budget.events) return 'budget';
  return yield* findFaultVerdicts(inquireIntoLine(source, findings, budget), findings, seed);
}

/** Returns the bugs that the line fails with; null if the budget is too small to find out. */
function* findLineBugs(
  run: Run,
  options: RunOptions,
  findings: LineFindings,
  budget: Budget,
): Generator<void, LineBugs | null> {
  const replay = (changes: RunOptions) => replayLine(run.scenario, { ...options, ...changes }, findings, budget);

  const bugs = yield* findSufficientBugs(
    run.mutations,
    () => false,
    function* (only) {
      const verdict = yield* replay(only);
      if (verdict === 'budget') return null;
      // Unless the line passes with all fixes, no bug is to blame.
      return verdict === 'unreached' || verdict === 'fails-otherwise'
        ? only.mutations?.length === 0
        : verdict !== 'passes';
    },
  );
  if (bugs === null) return null;
  if (bugs.length === 0) return { bugs };

  const bugFreeSeed = yield* findOtherSeed(run, [], findings.event, function* (changes) {
    const verdict = yield* replay(changes);
    // A script that has already gone wrong says nothing about this line.
    return verdict === 'budget' ? null : verdict === 'fails-first';
  });
  if (bugFreeSeed === null) return null;
  if (bugFreeSeed === undefined) return { bugs };

  // A race can go either way, so bugs with which the line never passes do more than tip one.
  const passingSeed = yield* findOtherSeed(run, bugs, findings.event, function* (changes) {
    const verdict = yield* replay(changes);
    return verdict === 'budget' ? null : verdict === 'passes';
  });

  return passingSeed === null ? null : { bugs: passingSeed === undefined ? bugs : [], bugFreeSeed };
}

function* replayLine(
  scenario: Scenario,
  options: RunOptions,
  findings: LineFindings,
  budget: Budget,
): Generator<void, 'passes' | 'fails-first' | 'fails-later' | 'fails-otherwise' | 'unreached' | 'budget'> {
  const { event, place } = findings;
  if (event > budget.events) return 'budget';

  const run = openRun(scenario, options);
  const failure = yield* playToVerdict(run, openSimulation(run), place, budget.events);
  budget.events -= run.ensemble.world.events;

  if (budget.events <= 0) return 'budget';
  if (failure === undefined) return 'unreached';
  if (failure === null) return 'passes';
  if (groupFailures([failure]).some((each) => errorsIn(each) !== errorsIn(findings))) return 'fails-otherwise';

  const [first = failure] = listFailedLines(scenario, run.monitor.outcome.decided);
  return isSamePlace(first.place, place) ? 'fails-first' : 'fails-later';
}

/** Returns a failure's error codes. Servers, times, and values vary with the seed, but another code is another failure. */
function errorsIn({ mismatch }: LineFailure): string {
  const words: readonly string[] = mismatch.match(/[A-Z]+/g) ?? [];
  return RESULT_NAMES.filter((name) => words.includes(name)).join();
}

function describeBugs({ preset, mutations }: Run, bugs: readonly string[], line: string): string {
  const isReleased = (presetMutations(preset) ?? []).filter(({ id }) => bugs.includes(id)).length === bugs.length;
  const named = `the ${bugs.length === 1 ? 'bug' : 'bugs'} ${joinFirstFew(bugs.map(markBugId))}${isReleased ? ` of ${preset}` : ''}`;
  const isOwn = bugs.every((id) => customMutationRules(id).length > 0);
  const subject = nameStudentCode(bugs) ?? (isOwn ? `your code (${joinFirstFew(bugs)})` : named);
  if (bugs.length === mutations.length) return `With this seed, ${line} passes without ${subject}.`;
  return `With this seed, ${line} passes with all fixes, and fails with only ${subject}.`;
}
