/** Replays a run without its faults and its bugs, to find those that a failed line needed. */
import { notesOf } from '../../actions/note.ts';
import { joinFirstFew, joinWithAnd } from '../../base/english.ts';
import { compareText, truncateText } from '../../base/text.ts';
import { presetMutations } from '../../mutations/presets.ts';
import { parseCondition } from '../../scenario/condition.ts';
import { expectedCondition } from '../../scenario/document.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { parseThreshold } from '../../scenario/workloads/measurement-names.ts';
import { findSufficientBugs } from '../../search/hunt/responsible-bugs.ts';
import { makeLineObserver, type LineStatus } from '../../simulation/line-observer.ts';
import { describeExpectedReply, type ExpectationResult } from '../../simulation/outcome.ts';
import { openRun, type Run, type RunOptions } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { openSimulation } from '../../simulation/simulation.ts';
import { markBugId } from '../../text/bugs/model-only.ts';
import { shortTimeText } from '../../text/time.ts';
import { findNeededFaultsOverSeeds, type NeededFaults } from '../replay/needed-faults.ts';
import { addObserver, isScriptLine } from '../replay/replay.ts';
import { DOUBTS, makeBudget, type Budget, type Inquiry } from '../replay/replayer.ts';
import { faultsUpTo, isSamePlace, lineOfSuspect, listTurns, type Suspect } from '../replay/suspects.ts';
import { chainOf } from './cause.ts';
import { expectationAt, listConditionTexts, playToVerdict, quoteResult } from './failure.ts';
import type { LineFindings } from './history.ts';
import { joined } from './wordings/wording.ts';

export interface LineReplays {
  readonly sentences: readonly string[];
  /** The faults in question. It's `isNeeded` if the line passes without it, or fails in another way. */
  readonly faults: readonly { readonly label: string; readonly event: number; readonly isNeeded: boolean }[];
  /** The events of the faults without which the line fails in the same way, and of those that it needs. */
  readonly cleared: readonly number[];
  readonly needed: readonly number[];
  /** The line passes with all fixes, and fails with only these bugs. */
  readonly bugs: readonly string[];
  /** False if some replays would have taken too long. */
  readonly isComplete: boolean;
}

/** `found` is null if the line passes. `manner` is the same for failures that differ only in detail. */
interface LineOutcome {
  readonly found: string | null;
  readonly manner: string | null;
  /** False if the line limits a wait that never began or never ended, or if a fault that did nothing took the place of one that's left out. */
  readonly isEvidence: boolean;
}

const QUEUED = 'it waits for another client';

/** About a second's worth, for an answer that the user didn't ask to wait for. */
export const QUICK_EVENTS_MAX = 100_000;

/** With `eventsMax`, the caller says what to do if that's too few. */
export function* replayFailedLine(
  scenario: Scenario,
  options: RunOptions,
  history: LineFindings,
  eventsMax?: number,
): Generator<void, LineReplays> {
  const run = openRun(scenario, options);
  const budget = makeBudget(eventsMax);
  const measured = listMeasuredLines(scenario, history.place);
  const own = scenario.lines.find(({ place }) => isSamePlace(place, history.place));
  let idle: readonly ScriptLine[] | undefined;
  const inquiry: Inquiry<LineOutcome> = {
    scenario,
    options,
    budget,
    start: openSimulation(run),
    faultsOf: faultsUpTo(history.event),
    regroup: (suspects) => arrangeSuspects(groupByPlace(scenario, suspects, history.place), history),
    keepsIdleFaults: true,
    *play(simulation, last) {
      const observer = makeLineObserver(scenario.lines);
      addObserver(simulation, observer.onEvent);
      const isQueued = followTurn(simulation, scenario, history.place);
      const failure = yield* playToVerdict(run, simulation, history.place, last);
      if (failure === undefined) return 'off-course';
      const statusOf = (line: ScriptLine): LineStatus | undefined => observer.progress.get(line)?.status;
      // The first run is the unchanged one.
      idle ??= scenario.lines.filter((line) => statusOf(line) === 'no-effect' && !isSamePlace(line.place, history.place));
      const isReplaced = failure !== null && idle.some((line) => statusOf(line) === 'done');
      const isEvidence = !isReplaced && measured.every((line) => statusOf(line) === 'done' || statusOf(line) === 'rejected');
      if (failure !== null && isQueued()) return { found: QUEUED, manner: QUEUED, isEvidence };
      return { found: failure && describeFailure(failure, own), manner: failure && mannerOf(failure.found, run, history), isEvidence };
    },
    reproduces: (replayed, actual) => replayed.isEvidence && replayed.manner === actual.manner,
  };
  const isTooLong = 2 * history.event > budget.events;
  const faults = !history.hasFaults ? null : isTooLong ? 'budget' : yield* findNeededFaultsOverSeeds(inquiry, run.seed);
  const bugs = yield* findSufficientBugs(
    run.mutations,
    () => false,
    (only) => failsWith(scenario, { ...options, ...only }, history, budget),
  );
  const isComplete = faults !== 'budget' && bugs !== null;
  const doubt = typeof faults === 'string' && (faults !== 'budget' || eventsMax === undefined) ? faults : null;
  const found = faults === null || typeof faults === 'string' ? null : faults;
  const sentences = [
    ...(bugs === null || bugs.length === 0 ? [] : [describeBugs(run, bugs, `line ${history.place.line}`)]),
    ...(doubt === null ? [] : [`Zablab can’t tell which faults were needed, because ${DOUBTS[doubt]}.`]),
    ...(found === null ? [] : describeFaults(found, history, (bugs ?? []).length === 0)),
  ];
  return {
    sentences,
    cleared: eventsOf(found?.reduced.omitted ?? []),
    needed: eventsOf(found?.needed.map(({ suspect }) => suspect) ?? []),
    faults: inOrder(found?.suspects ?? []).map((suspect) => ({
      label: labelOf(suspect),
      event: suspect.actions[0].event,
      isNeeded: found?.needed.some((each) => each.suspect === suspect) === true,
    })),
    bugs: bugs ?? [],
    isComplete,
  };
}

/** Tells whether the line's recipe is waiting for its turn. That times out just like a request that no server answers. */
function followTurn(simulation: ScenarioSimulation, { lines }: Scenario, place: SourceLocation): () => boolean {
  let queued: number | undefined;
  addObserver(simulation, ({ world }) => {
    for (const note of notesOf(world.record)) {
      if (note.type === 'client-waits') {
        const line = lines[simulation.monitor.outcome.calls.get(note.call) ?? -1];
        if (line !== undefined && isSamePlace(line.place, place)) queued = note.call;
      } else if ('call' in note && note.call === queued) queued = undefined;
    }
  });
  return () => queued !== undefined;
}

function eventsOf(suspects: readonly Suspect[]): number[] {
  return suspects.flatMap(({ actions }) => actions.map(({ event }) => event));
}

function inOrder(suspects: readonly Suspect[]): Suspect[] {
  return suspects.toSorted((a, b) => a.actions[0].event - b.actions[0].event);
}

/**
 * The replays leave out the last faults first. If either of two is enough, the one that the cause blames should be the one that stays.
 * A fault that the line counts on stays in as well, or leaving it out would clear those that kept it from working.
 */
function arrangeSuspects(suspects: readonly Suspect[], { account }: LineFindings): Suspect[] {
  const chain = chainOf(account.cause);
  const blamed = suspects.filter((suspect) => chain.some(({ blames }) => isAmong(suspect, blames)));
  const isPremise = (suspect: Suspect): boolean => blamed.length > 0 && chain.some(({ despite }) => isAmong(suspect, despite));
  return [...blamed, ...suspects.filter((each) => !blamed.includes(each) && !isPremise(each))];
}

function isAmong({ actions }: Suspect, events: readonly number[]): boolean {
  return actions.some(({ event }) => events.includes(event));
}

/** The lines whose waits the failed line limits. */
function listMeasuredLines(scenario: Scenario, place: SourceLocation): ScriptLine[] {
  const names = listConditionTexts(scenario, place).flatMap((text) => parseThreshold(text)?.name ?? []);
  return scenario.lines.filter(({ measure }) => measure !== undefined && names.includes(measure));
}

/** A reply is quoted, since it may be a single letter, or empty. */
function describeFailure({ found, text }: ExpectationResult, line: ScriptLine | undefined): string {
  return line !== undefined && text === describeExpectedReply(line) ? `it gets ${quoteResult(found)}` : found;
}

function isReplyLine({ lines }: Scenario, place: SourceLocation): boolean {
  return lines.some((line) => line.verb === 'operation' && isSamePlace(line.place, place));
}

/** Without a fault, other servers have the roles, and the figures change. Only a reply has to be exactly the same. */
function mannerOf(found: string, { ensemble, scenario }: Run, { place }: LineFindings): string {
  if (isReplyLine(scenario, place)) return found;
  const condition = expectationAt(scenario, place);
  if (condition !== undefined && parseCondition(expectedCondition(condition) ?? '') === null) return 'failed';
  const servers = new Set(ensemble.servers.map(({ name }) => name));
  const masked = found
    .replaceAll(/[\w-]+/g, (word) => (servers.has(word) ? 'server' : word))
    .replaceAll(/\b\d[\d.,a-f]*( [µm]?s\b)?|digest \w+/g, '0');
  return [...new Set(masked.split('; '))].sort(compareText).join();
}

/** Makes one suspect of each line, except the one that failed. */
function groupByPlace({ lines }: Scenario, suspects: readonly Suspect[], failed: SourceLocation): Suspect[] {
  const grouped: Suspect[] = [];
  for (const suspect of suspects) {
    const [origin] = suspect.origins;
    const turns = origin !== undefined && isScriptLine(origin) ? listTurns(lines, origin) : [];
    if (turns.some(({ place }) => isSamePlace(place, failed))) continue;
    if (grouped.some(({ origins }) => turns.some((line) => origins.includes(line)))) continue;
    grouped.push({ ...suspect, origins: [...new Set([...suspect.origins, ...turns])] });
  }
  return grouped;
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

/** Each needed fault was tried on top of leaving out the others that weren't, and the sentences claim no more. */
function describeFaults(
  { actual, reduced, needed, faultlessSeed }: NeededFaults<LineOutcome>,
  { account, place }: LineFindings,
  namesSeed: boolean,
): string[] {
  const { omitted, isRetimed } = reduced;
  const despite = chainOf(account.cause).flatMap((each) => each.despite);
  if (needed.length === 0 && omitted.every((suspect) => isAmong(suspect, despite))) return [];
  const without = (suspects: readonly Suspect[]): string => {
    const labels = inOrder(suspects).map(labelOf);
    const subject = labels.length > 2 ? `any one of ${joinWithAnd(labels)}` : labels.join(' or ');
    return omitted.length === 0 ? `without ${subject}` : `if ${subject} is removed too`;
  };
  const telling = needed.filter((each) => each.without.outcome.isEvidence);
  const leadingTo = (found: string | null): Suspect[] =>
    telling.flatMap((each) => (each.without.outcome.found === found ? each.suspect : []));
  const saving = leadingTo(null);
  const otherFailures = new Set(telling.flatMap((each) => each.without.outcome.found ?? []));
  const timing = isRetimed ? ', if the other lines keep their timing' : '';
  // Any miss of a measurement counts as the same failure, though the faults may account for most of the figure.
  const figure = actual.manner === 'failed' && reduced.outcome.found !== actual.found ? reduced.outcome.found : null;
  const clauses = [
    ...(omitted.length === 0
      ? []
      : [`still fails without ${joinFirstFew(inOrder(omitted).map(labelOf))}${timing}${joined(': ', figure?.split(';')[0] ?? null)}`]),
    ...(saving.length === 0 ? [] : [`passes ${without(saving)}`]),
    ...[...otherFailures].map((found) => `fails in another way ${without(leadingTo(found))}: ${truncateText(found, 100)}`),
  ];
  return [
    ...(faultlessSeed === undefined ? [] : [`Line ${place.line} also fails without any fault, with seed ${faultlessSeed}.`]),
    ...clauses.map((clause, i) => `${i === 0 && namesSeed ? 'With this seed, line' : 'Line'} ${place.line} ${clause}.`),
  ];
}
