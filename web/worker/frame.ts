/** Derives the page's view models from the run at the cursor. */
import { listSwitches } from '../../src/scenario/programs/options.ts';
import { isDemonstration, isRepairDemonstration } from '../../src/scenario/demonstration.ts';
import { forkEnsemble, type Ensemble } from '../../src/ensemble/ensemble.ts';
import type { Scenario } from '../../src/scenario/parse-scenario.ts';
import { scriptStateOf } from '../../src/simulation/driver.ts';
import { runningLineOf } from '../../src/simulation/running-line.ts';
import { expectedViolations, reportedInvariant } from '../../src/simulation/outcome.ts';
import { nextEventTime, checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween, replayTo, seek, type RunObserver, type Timeline } from '../../src/simulation/timeline.ts';
import { traceEventOf, type TraceEvent } from '../../src/actions/trace-event.ts';
import { traceRowAt } from '../../src/ensemble/trace.ts';
import {
  conclusionOf,
  listLessonAnswers,
  panesOf,
  visibleDetails,
  answerOrder,
  figureAt,
  type StepFigure,
  toScriptLineList,
  type StageDetail,
} from '../../src/scenario/lesson/beats.ts';
import type { LessonBeat } from '../../src/scenario/lesson/beat-schema.ts';
import type { ScriptLines } from '../../src/scenario/script-lines-schema.ts';
import type { RecordedRun as RecordedSession } from '../../src/simulation/recording-file.ts';
import { findMutation } from '../../src/mutations/catalog.ts';
import type { Mutation } from '../../src/mutations/mutation.ts';
import { presetMutations } from '../../src/mutations/presets.ts';
import { buildFrame, type Frame, type KnownRun, type FrameInput, type FrameRequest } from '../../src/view/frame.ts';
import {
  EVENTS_MAX,
  type BeatInfo,
  type ScriptLineInfo,
  type NodeInfo,
  type RecordingInfo,
  type RunInfo,
} from '../protocol/protocol.ts';
import { hasGuide, knownExplanation } from './facts/branch-facts.ts';
import { findEnding } from './live/ending.ts';
import { previewBranch } from './preview.ts';
import { activeBranch, isAtHead, isStuck, eventCount, type Session } from './session.ts';
import { invariantReports } from './invariant-reports.ts';
import { runsPrograms } from '../../src/scenario/programs/client-programs.ts';
import { harmedPathsAt } from '../../src/explain/steps/callouts.ts';
import { nameStudentCode } from '../../src/text/student-code.ts';

export function frameAt(session: Session, request: FrameRequest): Frame {
  return buildFrame(frameInputAtCursor(session), request);
}

function frameInputAtCursor(session: Session): FrameInput {
  const { simulation, eventLog, run } = activeBranch(session);
  const past = checkpointsOf(simulation);
  const { ensemble } = session.cursor;
  const { world } = ensemble;
  const known = knownRun(session);
  // A lesson may hide the branch's later events.
  const head = (known.events < eventCount(session) ? known : simulation).ensemble.world;
  const next = isAtHead(session) ? nextAtHead(session) : (traceRowAt(past.trace, world.events + 1)?.at ?? Infinity);
  return {
    ensemble,
    eventLog,
    reports: invariantReports(session),
    hasOwnVoteOrder: run.mutations.some(isOwnVoteOrder),
    reported: reportedInvariant(activeBranch(session).run.scenario),
    time: session.time,
    nextAt: next === Infinity ? null : next,
    head: head.events,
    headTime: head.now,
    scriptWaitUs: scriptWait(run.scenario, ensemble),
    scriptLine: world.events > eventLog.live.scriptEnd ? -1 : runningLineOf(run.scenario, world),
    known,
    ending: findEnding(session, previewBranch(session)),
    isLesson: run.scenario.document.beats !== undefined,
    drawsClients: run.scenario.document.beats?.some(({ figure }) => figure === 'clients') === true,
    harmedPaths: harmedPathsAt(knownExplanation(activeBranch(session)), world.events),
  };
}

/** Only a cataloged bug has a known harm, and the user didn't write a sealed one. */
function isOwnVoteOrder({ harm, isSealed, edits }: Mutation): boolean {
  return harm === null && isSealed !== true && edits.some((edit) => 'set' in edit && edit.set === 'voteBeats');
}

/**
 * Returns the length of the script's current `wait`, or 0. During a wait, the script already points to the following
 * line.
 */
function scriptWait({ lines }: Scenario, { world }: Ensemble): number {
  const { line, phase } = scriptStateOf(world);
  const previous = phase === 'enter' ? lines[line - 1] : undefined;
  return previous?.verb === 'wait' ? previous.value : 0;
}

function knownRun(session: Session): KnownRun {
  const { simulation, eventLog } = previewBranch(session);
  const { ensemble, monitor } = simulation;
  const past = checkpointsOf(simulation);
  return {
    ensemble,
    eventLog,
    events: ensemble.world.events,
    servers: ensemble.servers.map(({ node, name }) => ({ node, name })),
    violations: monitor.checker.violations.map(({ property, event }) => ({ id: property, event })),
    timeOf: (event) => traceRowAt(past.trace, event)?.at ?? 0,
    eventsBetween: (first, last) => eventsBetween(past, first, last),
  };
}

function nextAtHead(session: Session): number {
  return isStuck(session) || eventCount(session) >= EVENTS_MAX
    ? Infinity
    : nextEventTime(activeBranch(session).simulation);
}

export function eventAt<C extends RunObserver>(
  past: Timeline<C>,
  id: number,
): { event: TraceEvent; before: Ensemble; after: Ensemble } {
  const { ensemble: before, monitor } = seek(past, id - 1);
  const after = forkEnsemble(before);
  const events: TraceEvent[] = [];
  after.world.traced = true;
  replayTo(past, { ensemble: after, monitor }, id, ({ world }) => void events.push(traceEventOf(world.record)));
  const [event] = events;
  if (event === undefined) throw new RangeError(`no event ${id}`);
  return { event, before, after };
}

export function runInfo(session: Session): RunInfo {
  const { run } = activeBranch(session);
  const { scenario, seed, preset, mutations, ensemble } = run;
  const clients = ensemble.clients.map(({ name }) => name);
  return {
    name: scenario.document.name,
    about: (scenario.document.about ?? '').trim(),
    hasPrograms: runsPrograms(scenario.document),
    switches: switchesOf(scenario),
    isDemonstration: isDemonstration(scenario.document),
    isAboutRepair: isRepairDemonstration(scenario.document),
    hasGuide: hasGuide(activeBranch(session)),
    ask: scenario.document.ask ?? null,
    answer: scenario.document.answer ?? null,
    seed,
    ownSeed: scenario.document.seed ?? '1',
    preset,
    mutations: mutations.map(({ id }) => id),
    ...bugsOf(session),
    breaks: expectedViolations(scenario),
    nodes: nodesOf(ensemble),
    recorded: session.recorded === null ? null : recordedInfo(session.recorded),
    beats: (scenario.document.beats ?? []).map((beat, i, beats) =>
      beatInfo(beat, visibleDetails(beats, i), figureAt(beats, i), clients),
    ),
    points: (scenario.document.watch ?? []).map(({ for: title, say = '', show = '' }) => ({
      title,
      say: say.trim(),
      show,
    })),
    tries: Object.entries(scenario.document.try ?? {}).map(([text, lines]) => ({ text, lines: linesOf(lines) })),
    next: scenario.document.next ?? [],
    mark: scenario.document.mark ?? null,
  };
}

/** Listing them parses the scenario, which is too slow for every frame. */
const knownSwitches = new WeakMap<Scenario, RunInfo['switches']>();

function switchesOf(scenario: Scenario): RunInfo['switches'] {
  const switches =
    knownSwitches.get(scenario) ?? (runsPrograms(scenario.document) ? listSwitches(scenario.source) : []);
  knownSwitches.set(scenario, switches);
  return switches;
}

/** Nodes in the order of their numbers. A server that was added later follows the clients. */
function nodesOf({ servers, clients, outside }: Ensemble): NodeInfo[] {
  const nodes: NodeInfo[] = [
    ...servers.map(({ node, name }) => ({ node, name, kind: 'server' as const })),
    ...clients.map(({ node, name }) => ({ node, name, kind: 'client' as const })),
    ...(outside === null ? [] : [{ node: outside.node, name: outside.name, kind: 'outside' as const }]),
  ];
  return nodes.sort((a, b) => a.node - b.node);
}

function recordedInfo({ head, inputs }: RecordedSession): RecordingInfo {
  return {
    version: head.version,
    startMs: Math.floor(head.startUs / 1000),
    connections: inputs.filter(({ action }) => action.type === 'tcp-open').length,
    inputs: inputs.length,
    scenario: head.scenario,
  };
}

/** A branch without a release's bugs names those of the first branch, so that it can get them back. */
function bugsOf(session: Session): Pick<RunInfo, 'bugs' | 'release' | 'change' | 'studentCode'> {
  const { run } = activeBranch(session);
  const own = (run.scenario.document.mutations ?? []).flatMap((name) => findMutation(name) ?? []);
  const preset = run.preset === 'fixed' ? (session.branches[0]?.run ?? run).preset : run.preset;
  const ofPreset = own.length > 0 ? [] : (presetMutations(preset) ?? []);
  const release = ofPreset.length === 0 ? '' : preset;
  const bugs = [...own, ...ofPreset].map(({ id }) => id);
  const studentCode = nameStudentCode(bugs);
  return { bugs, release, change: own[0]?.change ?? null, ...(studentCode !== null && { studentCode }) };
}

function beatInfo(
  beat: LessonBeat,
  draw: readonly StageDetail[],
  figure: StepFigure,
  clients: readonly string[],
): BeatInfo {
  const { say, show = [], stage, time, as, bugs, ask, do: lines, button, hint, goal } = beat;
  const after = conclusionOf(beat);
  return {
    say: say.trim(),
    show,
    draw,
    stress: beat.stress ?? [],
    withhold: beat.withhold ?? [],
    rewind: beat.rewind ?? null,
    fields: stage ?? null,
    time: time ?? null,
    ask: ask ?? null,
    answers: listLessonAnswers(beat),
    answerOrder: answerOrder(ask ?? '', listLessonAnswers(beat).length),
    lines: linesOf(lines),
    button: button?.trim() ?? null,
    hint: hint?.trim() ?? null,
    pitfall: beat.pitfall ?? null,
    bugs: bugs ?? null,
    names: as !== undefined,
    isStill: (goal ?? beat.until) === undefined && lines === undefined && ask === undefined,
    isGoal: goal !== undefined,
    hasSetup: beat.setup !== undefined,
    panes: panesOf(beat, clients),
    figure,
    experiment: beat.experiment ?? null,
    allow: beat.allow ?? null,
    par: beat.par ?? null,
    solution: beat.solution?.trim() ?? null,
    conclusion: after && {
      say: after.say.trim(),
      show: after.show ?? show,
      stress: after.stress ?? beat.stress ?? [],
      fields: after.stage ?? stage ?? null,
    },
  };
}

function linesOf(lines: ScriptLines | undefined): ScriptLineInfo[] {
  return toScriptLineList(lines).flatMap((line) => Object.entries(line).map(([verb, value]) => ({ verb, value })));
}
