/** Sets up the replays of a failed line: which faults are in question, and when a replay fails in the same way. */
import { notesOf } from '../../actions/note.ts';
import { compareText } from '../../base/text.ts';
import { parseCondition } from '../../scenario/condition.ts';
import { expectedCondition } from '../../scenario/document.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { parseThreshold } from '../../scenario/workloads/measurement-names.ts';
import { makeLineObserver, type LineStatus } from '../../simulation/line-observer.ts';
import { describeExpectedReply, type ExpectationResult } from '../../simulation/outcome.ts';
import { openRun, type Run } from '../../simulation/run-scenario.ts';
import { defaultEndOf, type ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { openSimulation } from '../../simulation/simulation.ts';
import { addObserver, isScriptLine, type RunSource } from '../replay/replay.ts';
import type { Budget, Inquiry } from '../replay/replayer.ts';
import { faultsUpTo, isSamePlace, listTurns, type Suspect } from '../replay/suspects.ts';
import { chainOf } from './cause.ts';
import { expectationAt, listConditionTexts, playToVerdict, quoteResult } from './failure.ts';
import type { LineFindings } from './history.ts';

interface LineFailure {
  readonly result: ExpectationResult;
  readonly found: string;
  /** The same for failures that differ only in detail. */
  readonly manner: string;
}

export interface LineOutcome {
  /** Null if the line passes. */
  readonly failure: LineFailure | null;
  /** False if the line limits a wait that never began or never ended, or if a fault that did nothing took the place of one that's left out. */
  readonly isEvidence: boolean;
  /** Whether the script alone would have ended the replay noticeably sooner. */
  readonly isExtended: boolean;
}

/** The manner of every failure that only has a figure to show, such as a missed measurement. */
export const MISSED = 'missed';
const QUEUED = 'it waits for another client';
const NOTICEABLE_US = 100_000;

export function inquireIntoLine({ scenario, options: given }: RunSource, findings: LineFindings, budget: Budget): Inquiry<LineOutcome> {
  // A fault can lengthen a run, through its `for` or a wait for its effect. Leaving it out must not take that time away too.
  const options = { ...given, throughUs: findings.checkedAt };
  const run = openRun(scenario, options);

  return {
    scenario,
    options,
    budget,
    start: openSimulation(run),
    faultsOf: faultsUpTo(findings.event),
    regroup: (suspects) => blamedFirst(groupByPlace(scenario, suspects, findings.place), findings),
    isPremise: (suspect) => isPremise(suspect, findings),
    keepsIdleFaults: true,
    play: makeLinePlayer(run, findings),
    reproduces: (replayed, actual) => replayed.isEvidence && replayed.failure?.manner === actual.failure?.manner,
  };
}

/** Whether the line counts on this fault. Leaving it out would clear the faults that kept it from working. */
export function isPremise(suspect: Suspect, findings: LineFindings): boolean {
  return !isBlamed(suspect, findings) && chainOf(findings.account.cause).some(({ despite }) => isAmong(suspect, despite));
}

/** Returns a function that plays a run up to the line's verdict. Its first run must be the unchanged one. */
function makeLinePlayer(run: Run, { place, checkedAt }: LineFindings): Inquiry<LineOutcome>['play'] {
  const { scenario } = run;
  const measured = listMeasuredLines(scenario, place);
  const isAtDefaultEnd = run.untilUs === null && expectationAt(scenario, place) !== undefined;
  let idle: readonly ScriptLine[] | undefined;
  let actualEnd: number | undefined;

  return function* (simulation, last) {
    const observer = makeLineObserver(scenario.lines);
    addObserver(simulation, observer.onEvent);
    const isQueued = followTurn(simulation, scenario, place);
    const result = yield* playToVerdict(run, simulation, place, last);
    if (result === undefined) return 'off-course';

    const statusOf = (line: ScriptLine): LineStatus | undefined => observer.progress.get(line)?.status;
    idle ??= scenario.lines.filter((line) => statusOf(line) === 'no-effect' && !isSamePlace(line.place, place));
    const isReplaced = result !== null && idle.some((line) => statusOf(line) === 'done');
    const isMeasured = measured.every((line) => statusOf(line) === 'done' || statusOf(line) === 'rejected');

    const end = defaultEndOf(simulation.monitor.outcome);
    actualEnd ??= Math.min(checkedAt, end);
    return {
      failure: result && classifyFailure(run, result, isQueued()),
      isEvidence: !isReplaced && isMeasured,
      isExtended: isAtDefaultEnd && actualEnd - end > NOTICEABLE_US,
    };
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

/** The replays leave out the last faults first. If either of two is enough, the one that the cause blames should be the one that stays. */
function blamedFirst(suspects: readonly Suspect[], findings: LineFindings): Suspect[] {
  const blamed = suspects.filter((suspect) => isBlamed(suspect, findings));
  return [...blamed, ...suspects.filter((each) => !blamed.includes(each))];
}

function isBlamed(suspect: Suspect, { account }: LineFindings): boolean {
  return chainOf(account.cause).some(({ blames }) => isAmong(suspect, blames));
}

function isAmong({ actions }: Suspect, events: readonly number[]): boolean {
  return actions.some(({ event }) => events.includes(event));
}

/** The lines whose waits the failed line limits. */
function listMeasuredLines(scenario: Scenario, place: SourceLocation): ScriptLine[] {
  const names = listConditionTexts(scenario, place).flatMap((text) => parseThreshold(text)?.name ?? []);
  return scenario.lines.filter(({ measure }) => measure !== undefined && names.includes(measure));
}

function classifyFailure(run: Run, result: ExpectationResult, isQueued: boolean): LineFailure {
  if (isQueued) return { result, found: QUEUED, manner: QUEUED };

  const line = run.scenario.lines.find(({ place }) => isSamePlace(place, result.place));
  if (line?.verb !== 'operation') return { result, found: result.found, manner: mannerOf(run, result) };

  // A reply has to be exactly the same. It's quoted, since it may be a single letter, or empty.
  const isReply = result.text === describeExpectedReply(line);
  return { result, found: isReply ? `it gets ${quoteResult(result.found)}` : result.found, manner: result.found };
}

/** What was found, without servers' names and figures. Without a fault, other servers have the roles, and the figures change. */
function mannerOf({ ensemble, scenario }: Run, { found, place }: ExpectationResult): string {
  const entry = expectationAt(scenario, place);
  if (entry !== undefined && parseCondition(expectedCondition(entry) ?? '') === null) return MISSED;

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
