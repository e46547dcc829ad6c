/** Replays a run without its faults and its bugs, to find those that a failed line needed. */
import { joinFirstFew, joinWithAnd } from '../../base/english.ts';
import { truncateText } from '../../base/text.ts';
import { presetMutations } from '../../mutations/presets.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { findSufficientBugs } from '../../search/hunt/responsible-bugs.ts';
import { openRun, type Run, type RunOptions } from '../../simulation/run-scenario.ts';
import { openSimulation } from '../../simulation/simulation.ts';
import { markBugId } from '../../text/bugs/model-only.ts';
import { shortTimeText } from '../../text/time.ts';
import { findNeededFaultsOverSeeds, type NeededFaults, type Replay } from '../replay/needed-faults.ts';
import type { RunSource } from '../replay/replay.ts';
import { DOUBTS, makeBudget, type Budget, type Doubt } from '../replay/replayer.ts';
import { lineOfSuspect, type Suspect } from '../replay/suspects.ts';
import { playToVerdict } from './failure.ts';
import type { LineFindings } from './history.ts';
import { inquireIntoLine, isPremise, MISSED, type LineOutcome } from './line-inquiry.ts';
import { findOtherReason, type OtherReason } from './other-reason.ts';
import { joined } from './wordings/wording.ts';

export interface LineReplays {
  readonly sentences: readonly string[];
  /** The faults in question. It's `isNeeded` if the line passes without it, or fails with a different result. */
  readonly faults: readonly { readonly label: string; readonly event: number; readonly isNeeded: boolean }[];
  /** The events of the faults without which the line fails in the same way, and of those that it needs. */
  readonly cleared: readonly number[];
  readonly needed: readonly number[];
  /** The line passes with all fixes, and fails with only these bugs. */
  readonly bugs: readonly string[];
  /** False if some replays would have taken too long. */
  readonly isComplete: boolean;
}

interface LineFaults extends NeededFaults<LineOutcome> {
  /** Null if the reduced run fails for the same reason as the actual one. */
  readonly otherReason: OtherReason | null;
}

/** About a second's worth, for an answer that the user didn't ask to wait for. */
export const QUICK_EVENTS_MAX = 100_000;

/** With `eventsMax`, the caller says what to do if that's too few. */
export function* replayFailedLine(
  scenario: Scenario,
  options: RunOptions,
  findings: LineFindings,
  eventsMax?: number,
): Generator<void, LineReplays> {
  const run = openRun(scenario, options);
  const budget = makeBudget(eventsMax);
  const { line } = findings.place;

  const faults = findings.hasFaults ? yield* findLineFaults({ scenario, options }, run.seed, findings, budget) : null;
  const sufficient = yield* findSufficientBugs(
    run.mutations,
    () => false,
    (only) => failsWith(scenario, { ...options, ...only }, findings, budget),
  );

  const bugs = sufficient ?? [];
  const isComplete = faults !== 'budget' && sufficient !== null;
  const sentences = bugs.length === 0 ? [] : [describeBugs(run, bugs, `line ${line}`)];

  if (faults === null || typeof faults === 'string') {
    const isCallersLimit = faults === 'budget' && eventsMax !== undefined;
    if (faults !== null && !isCallersLimit) sentences.push(`Zablab can’t tell which faults were needed, because ${DOUBTS[faults]}.`);
    return { sentences, cleared: [], needed: [], faults: [], bugs, isComplete };
  }

  const { omitted } = faults.reduced;
  const needed = faults.needed.map(({ suspect }) => suspect);
  return {
    sentences: [...sentences, ...describeFaults(faults, line, bugs.length === 0)],
    cleared: eventsOf(omitted),
    needed: eventsOf(needed),
    faults: inOrder([...omitted, ...needed]).map((suspect) => ({
      label: labelOf(suspect),
      event: suspect.actions[0].event,
      isNeeded: needed.includes(suspect),
    })),
    bugs,
    isComplete,
  };
}

function* findLineFaults(source: RunSource, seed: string, findings: LineFindings, budget: Budget): Generator<void, LineFaults | Doubt> {
  if (2 * findings.event > budget.events) return 'budget';

  const found = yield* findNeededFaultsOverSeeds(inquireIntoLine(source, findings, budget), seed);
  if (typeof found === 'string') return found;

  // It's no news that a line fails without a fault that it counts on.
  const needed = found.needed.filter(({ suspect, without }) => without.outcome.failure === null || !isPremise(suspect, findings));
  const otherReason = yield* findOtherReason(findings, found.reduced, eventsOf(found.reduced.omitted));
  return { ...found, needed, otherReason };
}

function eventsOf(suspects: readonly Suspect[]): number[] {
  return suspects.flatMap(({ actions }) => actions.map(({ event }) => event));
}

function inOrder(suspects: readonly Suspect[]): Suspect[] {
  return suspects.toSorted((a, b) => a.actions[0].event - b.actions[0].event);
}

/** Whether the line also fails with these bugs. Null if the budget doesn't allow to find out. */
function* failsWith(
  scenario: Scenario,
  options: RunOptions,
  { event, place }: LineFindings,
  budget: Budget,
): Generator<void, boolean | null> {
  if (event > budget.events) return null;
  const run = openRun(scenario, options);
  const failure = yield* playToVerdict(run, openSimulation(run), place, budget.events);
  budget.events -= run.ensemble.world.events;
  if (budget.events <= 0) return null;
  // Unless the line passes with all fixes, no bug is to blame.
  return failure === undefined ? run.mutations.length === 0 : failure !== null;
}

function describeBugs({ preset, mutations }: Run, bugs: readonly string[], line: string): string {
  const isReleased = (presetMutations(preset) ?? []).filter(({ id }) => bugs.includes(id)).length === bugs.length;
  const subject = `the ${bugs.length === 1 ? 'bug' : 'bugs'} ${joinFirstFew(bugs.map(markBugId))}${isReleased ? ` of ${preset}` : ''}`;
  if (bugs.length === mutations.length) return `With this seed, ${line} passes without ${subject}.`;
  return `With this seed, ${line} passes with all fixes, and fails with only ${subject}.`;
}

function labelOf(suspect: Suspect): string {
  const line = lineOfSuspect(suspect);
  const [{ isClick, text, at }] = suspect.actions;
  return line === undefined || isClick ? `"${line?.text ?? text}" at ${shortTimeText(at)}` : `line ${line.place.line} (${line.verb})`;
}

function describeFaults(faults: LineFaults, line: number, namesSeed: boolean): string[] {
  const { faultlessSeed, reduced } = faults;
  const clauses = [...(reduced.omitted.length === 0 ? [] : [describeOmitted(faults)]), ...describeNeeded(faults)];
  const sentences = clauses.map((clause, i) => `${i === 0 && namesSeed ? 'With this seed, line' : 'Line'} ${line} ${clause}.`);

  if (faultlessSeed === undefined) return sentences;
  return [`Line ${line} also fails without any fault, with seed ${faultlessSeed}.`, ...sentences];
}

function describeOmitted({ actual, reduced, otherReason }: LineFaults): string {
  const without = `without ${joinFirstFew(inOrder(reduced.omitted).map(labelOf))}${describeTiming([reduced])}`;

  // Any miss of a measurement counts as the same failure, though the faults may account for most of the figure.
  const { failure } = reduced.outcome;
  const hasOtherFigure = failure?.manner === MISSED && failure.found !== actual.failure?.found;
  const figure = hasOtherFigure ? failure.found.replace(/;.*/, '') : null;

  if (otherReason === null) return `still fails ${without}${joined(': ', figure)}`;
  if (otherReason.clause === null) return `also fails ${without}, but perhaps for another reason${joined(': ', figure)}`;
  return `also fails ${without}, but for another reason: ${figure ?? otherReason.clause}`;
}

/** One clause for each outcome. Each needed fault was tried on top of leaving out the others that weren't, and the clauses claim no more. */
function describeNeeded({ reduced, needed }: LineFaults): string[] {
  const telling = needed.filter(({ without }) => without.outcome.isEvidence);
  const failures = new Set(telling.flatMap(({ without }) => without.outcome.failure?.found ?? []));

  return [undefined, ...failures].flatMap((found) => {
    const alike = telling.filter(({ without }) => without.outcome.failure?.found === found);
    if (alike.length === 0) return [];

    const labels = inOrder(alike.map(({ suspect }) => suspect)).map(labelOf);
    const subject = labels.length > 2 ? `any one of ${joinWithAnd(labels)}` : labels.join(' or ');
    const removal = reduced.omitted.length === 0 ? `without ${subject}` : `if ${subject} is removed too`;
    const change = removal + describeTiming(alike.map(({ without }) => without));
    return found === undefined ? `passes ${change}` : `gets a different result ${change}, but fails anyway: ${truncateText(found, 100)}`;
  });
}

/** What the replays kept that deleting the lines wouldn't. */
function describeTiming(replays: readonly Replay<LineOutcome>[]): string {
  if (replays.some(({ isRetimed }) => isRetimed)) return ', if the other lines keep their timing';
  return replays.some(({ outcome }) => outcome.isExtended) ? ', in a run of the same length' : '';
}
