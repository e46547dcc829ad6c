/** Repeats a run up to its first failed line, and tells the history of what that line is about. */

import type { Action } from '../../actions/action.ts';
import { withNamedPaths } from '../../actions/named-paths.ts';
import { notesOf, type EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum } from '../../ensemble/health.ts';
import { followEveryCall } from '../../measurements/state.ts';
import { parseCondition, type Condition } from '../../scenario/condition.ts';
import { DURATION_DEFAULTS } from '../../scenario/defaults.ts';
import type { Expectation } from '../../scenario/document.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { matchesResult, matchesSequenceResult } from '../../scenario/result-match.ts';
import { parseLimit } from '../../scenario/workloads/measurement-names.ts';
import { conditionHolds, mayHoldAfter } from '../../simulation/conditions/evaluate-condition.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import { followLines } from '../../simulation/line-observer.ts';
import { expectedNotePatterns } from '../../simulation/note-match.ts';
import { failsRun, type ExpectationResult } from '../../simulation/outcome.ts';
import { timeReached } from '../../simulation/result.ts';
import { openRun, type Run, type RunOptions } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { openSimulation } from '../../simulation/simulation.ts';
import { explainUnmatchable } from '../../simulation/warnings/unmatchable-faults.ts';
import { capitalizeSentence } from '../../text/capitalization.ts';
import { groupFailures, summarizeOtherFailures, type LineFailure } from '../../text/failures.ts';
import type { CausalStep } from '../../view/causes/evidence.ts';
import { describeEndState } from '../../view/end-state-text.ts';
import { findEndState } from '../../view/end-state.ts';
import { isSequence } from '../../zookeeper/client/sequence.ts';
import { accountForMeasurement } from '../measurement/account.ts';
import { makeMeasurementRecord, recordMeasurementEvent } from '../measurement/record.ts';
import { splitTime } from '../measurement/time-split.ts';
import { examineTimeout, type UnfinishedWait } from '../measurement/unfinished-wait.ts';
import { explainProgramFailure } from '../program-failure.ts';
import { injectsFault, isSamePlace } from '../replay/suspects.ts';
import type { ExplanationStep } from '../steps/explanation.ts';
import { faultsAmong, stepOf, stepsWhere, type Account } from './account.ts';
import { adviseOnBlockedLine, catchSteps, describePartialFaults, withoutAnnouncements } from './caught-packets.ts';
import { causeOf, type Outlook } from './cause.ts';
import { accountForCondition } from './condition.ts';
import { accountForConnection } from './connection.ts';
import { conditionTexts, expectationAt, listConditionTexts, listFailedLines, playToVerdict } from './failure.ts';
import { describeDeed, listLastingFaults, type Deed, type NeededFault } from './fault-deeds.ts';
import { findOutlook, measureTimeUntil } from './outlook.ts';
import { findProgramSymptom, hasRelevantCall } from './program-symptom.ts';
import { findNotes, makeLineRecord, makeScene, recordLineEvent, type Moment, type Scene } from './record.ts';
import { accountForReply, accountForSequence, accountForSilence } from './reply.ts';
import { accountForOutage, explainStopped, quorumHistory } from './servers.ts';
import type { RunLimit } from './wordings/lines.ts';

/** What the run itself shows, before any replay. */
export interface LineFindings extends Moment, LineFailure {
  /** When the line was checked. A run can end some time after its last event. */
  readonly checkedAt: number;
  /** Whether the line limits a measurement, so that its result is a figure. */
  readonly isMeasured: boolean;
  readonly account: Account;
  /** Sentences about the faults on packets that blocked the line, or reached only some of the followers. */
  readonly packetAdvice: readonly string[];
  /** If the line is about a client's own code, the steps of that code. They replace the account's. */
  readonly calls: readonly ExplanationStep[];
  readonly outlook: Outlook;
  /** How much more time would have satisfied the line; null if none is known to. */
  readonly lateUs: number | null;
  /** Set if the run ended before the line could. */
  readonly runLimit: RunLimit | null;
  /** What was wrong with the ensemble, as sentences. */
  readonly state: readonly string[];
  /** A step for every fault and repair. */
  readonly faultSteps: readonly CausalStep[];
  /** Says what a fault had done by then. */
  readonly deedOf: (fault: NeededFault) => Deed | null;
  readonly hasLastingFault: boolean;
  /** Whether any fault was injected before the failure. */
  readonly hasFaults: boolean;
  /** The other lines that failed. */
  readonly others: readonly string[];
  readonly capitalize: (sentence: string) => string;
}

/** The failed line's latest turn. */
interface Turn {
  line: ScriptLine | undefined;
  enteredAt: number;
  /** Its calls, with their clients. */
  readonly calls: Map<number, number>;
  /** When its condition last became true. */
  held: Moment | null;
}

interface Diagnosis {
  readonly account: Account;
  /** Tells whether a later moment would satisfy the line. Null if waiting can't. */
  readonly isMet: ((ensemble: Ensemble) => boolean) | null;
}

interface Failure extends Readonly<Turn> {
  readonly entry: Expectation | undefined;
  readonly conditions: readonly Condition[];
}

const MOMENTARY: readonly Condition['is'][] = ['did', 'noted', 'new-owner', 'in-flight'];

/** Returns null if no line failed. `results` must come from a run of the same scenario with the same options. */
export function* examineLine(
  scenario: Scenario,
  options: RunOptions,
  results: readonly ExpectationResult[],
): Generator<void, LineFindings | null> {
  const explainable = listFailedLines(scenario, results);
  const [first, ...others] = groupFailures([...new Set([...explainable, ...results.filter(failsRun)])]);
  if (first === undefined || explainable.length === 0) return null;

  const { place } = first;
  const entry = expectationAt(scenario, place);
  const texts = listConditionTexts(scenario, place);
  const conditions = parseStateConditions(texts, scenario);
  const thresholds = texts.flatMap((text) => parseLimit(text, scenario) ?? []);

  const { run, simulation, record, measured, timeouts, turn, hasFaults } = openRecordedRun(
    scenario,
    options,
    place,
    thresholds.length > 0,
  );

  const result = yield* playToVerdict(run, simulation, place, Infinity);
  // A lesson's steps are played outside the script.
  if (result === null || result === undefined) return null;

  const { ensemble } = simulation;
  const scene = makeScene(record, ensemble);

  // The result of a measurement begins with its name, which keeps its case.
  const threshold = thresholds.find(({ name }) =>
    [`${name}:`, `${name} wasn't`].some((start) => result.found.startsWith(start)),
  );
  const now = entry === undefined ? ensemble.world.now : timeReached(simulation);
  const measuredScene = {
    scene,
    state: run.monitor.measurements,
    record: measured,
    timeouts,
    lines: scenario.lines,
    now,
    splitTime: splitTime.bind(null, scenario, options),
  };

  const missed = threshold && { account: yield* accountForMeasurement(measuredScene, threshold), isMet: null };

  const { decided, scriptDone } = simulation.monitor.outcome;
  const isCutShort = entry === undefined && !scriptDone && !decided.includes(result);

  // The lines of a `repeat` share a place, but not their conditions.
  const failed = turn.line === undefined ? conditions : parseStateConditions(conditionTexts(turn.line), scenario);
  const { account, isMet } =
    isCutShort && scriptStateOf(ensemble.world).phase !== 'waiting'
      ? diagnoseEarlyEnd(run)
      : (missed ?? diagnose(scene, { ...turn, entry, conditions: failed }));

  const lateUs = isMet === null ? null : yield* measureTimeUntil({ from: ensemble, isOver: isMet });
  const outlook = yield* findOutlook(account.cause, isMet !== null && lateUs === null ? ensemble : null);
  const symptom = findProgramSymptom(run, result, ensemble.world.events);
  const steps = symptom === null ? [] : yield* explainProgramFailure(scenario, options, symptom);
  const everyone = ensemble.world.nodes.map(({ index }) => index);
  return {
    ...first,
    event: ensemble.world.events,
    at: ensemble.world.now,
    checkedAt: now,
    isMeasured: threshold !== undefined,
    account: { cause: account.cause, steps: [...withoutAnnouncements(scene, account.steps), ...catchSteps(scene)] },
    packetAdvice: [...adviseOnBlockedLine(scene, turn.line), ...describePartialFaults(scene)],
    calls: symptom !== null && hasRelevantCall(symptom, steps, account.cause !== null) ? steps : [],
    outlook,
    lateUs,
    runLimit: isCutShort ? limitOf(run) : null,
    state: describeState(simulation),
    faultSteps: withoutAnnouncements(scene, faultsAmong(scene, everyone)),
    deedOf: (fault) => describeDeed(scene, fault),
    hasLastingFault: listLastingFaults(scene).length > 0,
    hasFaults: hasFaults(),
    others: summarizeOtherFailures(others),
    capitalize: (sentence) => capitalizeSentence(sentence, scene),
  };
}

/** Returns a new run, and the records that fill up as it's played. */
function openRecordedRun(scenario: Scenario, options: RunOptions, place: SourceLocation, isMeasured: boolean) {
  // Only a traced run notes the votes, and why a server closed a connection.
  const run = openRun(scenario, { ...options, traced: true });
  const { measurements } = run.monitor;
  if (isMeasured) followEveryCall(measurements);

  const measured = makeMeasurementRecord();
  const timeouts = new Map<string, UnfinishedWait>();
  const record = makeLineRecord();
  const turn: Turn = { line: undefined, enteredAt: 0, calls: new Map(), held: null };
  const conditions = parseStateConditions(listConditionTexts(scenario, place), scenario);
  const follow = makeTurnFollower(scenario, place, turn, conditions, expectationAt(scenario, place));

  let hasFaults = false;
  const simulation = openSimulation(run, (ensemble) => {
    hasFaults ||= injectsFault(ensemble);
    recordLineEvent(record, ensemble);
    follow(ensemble);
    if (!isMeasured) return;

    recordMeasurementEvent(measured, measurements, ensemble);
    const timeout = examineTimeout(scenario.lines, record, measured, ensemble);
    if (timeout !== null) timeouts.set(timeout.name, timeout.wait);
  });

  return { run, simulation, record, measured, timeouts, turn, hasFaults: () => hasFaults };
}

/** Returns the conditions among the texts. A limit on a count would also parse as one, on a server's metric. */
function parseStateConditions(texts: readonly string[], scenario: Scenario): Condition[] {
  return texts.flatMap((text) => (parseLimit(text, scenario) === null ? (parseCondition(text) ?? []) : []));
}

function makeTurnFollower(
  { lines }: Scenario,
  place: SourceLocation,
  turn: Turn,
  conditions: readonly Condition[],
  entry: Expectation | undefined,
) {
  const [condition] = conditions;
  const isTimed = entry !== undefined && 'before' in entry;
  const isFollowed = condition !== undefined && (isTimed || MOMENTARY.includes(condition.is));
  const follow = followLines(lines, (line, note, { at }) => {
    if (!isSamePlace(line.place, place)) return;
    if (note.type === 'script' && note.what === 'entered') Object.assign(turn, { line, enteredAt: at });
    else if (note.type === 'acted' && note.action.type === 'invoke') turn.calls.set(note.action.call, note.action.node);
  });

  return (ensemble: Ensemble): void => {
    const { record } = ensemble.world;
    const mayHold = isFollowed && !(isTimed && turn.held !== null) && mayHoldAfter(record, condition);
    if (mayHold && conditionHolds(ensemble, condition, scriptStateOf(ensemble.world))) {
      turn.held = { event: record.id, at: record.at };
    }
    follow(record);
  };
}

function diagnoseEarlyEnd(run: Run): Diagnosis {
  const isLimited = run.untilUs !== null || run.ensemble.world.now > DURATION_DEFAULTS.runUs / 2;
  const cause = isLimited ? causeOf('run-limit', limitOf(run)) : null;
  return { account: { cause, steps: [] }, isMet: null };
}

function limitOf({ untilUs }: Run): RunLimit {
  return { untilUs, defaultUs: DURATION_DEFAULTS.runUs };
}

function diagnose(scene: Scene, failure: Failure): Diagnosis {
  const { ensemble } = scene;
  const { line, entry, conditions } = failure;
  if (line?.verb === 'operation') return diagnoseRequest(scene, failure, line);

  const { id: event, at, node } = ensemble.world.record;
  const note = notesOf(ensemble.world.record).find((each) => each.type === 'client-returned');
  if (line?.verb === 'workload' && note?.error === 'NONODE') {
    return { account: accountForReply(scene, { event, at, node, note }, []), isMet: null };
  }

  const scope = scriptStateOf(ensemble.world);
  const condition = conditions.find((each) => !conditionHolds(ensemble, each, scope));
  const isTimed = entry !== undefined && 'state' in entry && 'before' in entry;
  if (isTimed && failure.held !== null) {
    const steps = quorumHistory(scene).filter(({ event }) => event <= (failure.held?.event ?? 0));
    return { account: { cause: null, steps }, isMet: null };
  }

  if (condition === undefined) return { account: accountForOther(scene, failure), isMet: null };

  const account = accountForCondition(scene, condition, scope);
  // More time has to satisfy the whole line, and can't be shown to for a measurement.
  const canWait = !isTimed && (line === undefined || conditions.length === conditionTexts(line).length);
  const isMet = canWait ? (later: Ensemble) => conditions.every((each) => conditionHolds(later, each, scope)) : null;
  if (failure.held === null || failure.held.at > failure.enteredAt || line?.verb !== 'until') return { account, isMet };

  const cause = causeOf(
    'too-late',
    { heldAt: failure.held.at, enteredAt: failure.enteredAt },
    { because: account.cause },
  );

  return { account: { cause, steps: account.steps }, isMet };
}

function diagnoseRequest(
  scene: Scene,
  { calls }: Failure,
  line: Extract<ScriptLine, { readonly verb: 'operation' }>,
): Diagnosis {
  const { world, clients } = scene.ensemble;
  const { operation, expect = [] } = line;
  const wanted = expect.map((text) => withNamedPaths(world, text));
  const endsCall = (
    note: EventNote,
  ): note is Extract<EventNote, { readonly type: 'client-returned' | 'client-sequence-done' }> =>
    note.type === (isSequence(operation) ? 'client-sequence-done' : 'client-returned') && calls.has(note.call);

  const ending = notesOf(world.record).find(endsCall);
  if (ending !== undefined) {
    const { id: event, at, node } = world.record;
    const account =
      ending.type === 'client-returned'
        ? accountForReply(scene, { event, at, node, note: ending }, wanted)
        : accountForSequence(scene, node, ending.call, operation, ending.error);
    return { account, isMet: null };
  }

  const node = clients.find(({ name }) => name === line.client)?.node ?? -1;
  const call = [...calls].findLast(([, client]) => client === node)?.[0];
  const isDown = notesOf(world.record).some((note) => note.type === 'script' && note.what === 'down');
  if (node === -1) return { account: accountForOutage(scene), isMet: null };
  if (call === undefined || isDown) return { account: accountForConnection(scene, node), isMet: null };

  const isRight = (note: EventNote): boolean =>
    endsCall(note) &&
    (wanted.length === 0 ? ['ok'] : wanted).some((text) =>
      note.type === 'client-returned' ? matchesResult(text, note) : matchesSequenceResult(text, note),
    );

  return {
    account: accountForSilence(scene, node, call, operation),
    isMet: (later) => notesOf(later.world.record).some(isRight),
  };
}

/** Explains a pattern of notes, or an action that found no target. */
function accountForOther(scene: Scene, { entry, line }: Failure): Account {
  const { ensemble } = scene;
  const isUnmatched = notesOf(ensemble.world.record).some((note) => note.type === 'script' && note.what === 'nobody');
  if (line !== undefined && isUnmatched) return accountForOutage(scene);

  const [idle] = notesOf(ensemble.world.record).flatMap((note) =>
    note.type === 'acted' && !note.applied ? note.action : [],
  );
  if (line !== undefined && idle !== undefined) return accountForNoEffect(scene, idle);

  const types = entry === undefined ? [] : expectedNotePatterns(entry).map(({ note }) => note);
  const notes = stepsWhere(scene, ({ type }) => types.includes(type) || type === 'session-expired');
  const everyone = [...ensemble.servers, ...ensemble.clients].map(({ node }) => node);
  const servers = ensemble.servers.map(({ node }) => node);

  // One example of each error is enough, since a workload repeats its requests.
  const errors = findNotes(scene, 'client-returned').filter(({ note }) => note.error !== 'OK');
  const examples = [...new Map(errors.toReversed().map((each) => [each.note.error, each])).values()].map((each) =>
    stepOf(scene, each),
  );
  return {
    cause: null,
    steps: [...quorumHistory(scene, servers), ...faultsAmong(scene, everyone), ...notes, ...examples],
  };
}

function accountForNoEffect(scene: Scene, action: Action): Account {
  const reason = action.type === 'packets' ? explainUnmatchable(scene.ensemble.world, action.match) : null;
  if (reason !== null) return { cause: causeOf('unmatchable', { reason }), steps: [] };

  if ('node' in action) {
    return { cause: explainStopped(scene, [action.node]), steps: faultsAmong(scene, [action.node]) };
  }

  if (action.type === 'expire' && findWorkingQuorum(scene.ensemble) === null) return accountForOutage(scene);
  return 'client' in action && 'node' in action.client
    ? accountForConnection(scene, action.client.node)
    : { cause: null, steps: quorumHistory(scene) };
}

export function describeState({ ensemble, monitor }: ScenarioSimulation): string[] {
  return describeEndState(findEndState(ensemble, monitor.checker)).map((sentence) => `At that moment: ${sentence}`);
}
