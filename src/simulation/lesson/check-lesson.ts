/** Plays a whole lesson without a reader: every step, with the solution of each challenge. */
import type { NameBindings } from '../../actions/server-ref.ts';
import { bugsOfStep, listLessonAnswers, startsWithoutBugs, toScriptLineList } from '../../scenario/lesson/beats.ts';
import type { LessonBeat } from '../../scenario/document.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { bindBeatNames } from './evaluate-beat.ts';
import { parseLiveLine } from '../parse-line.ts';
import { openRun, type RunOptions } from '../run-scenario.ts';
import type { ScenarioSimulation } from '../scenario-checker.ts';
import { advanceSimulation, applyInput, openSimulation, type AdvanceLimits } from '../simulation.ts';
import { correctAnswerIndex, describeWait, playStep, setupStep, type StepHost } from './play-step.ts';
import { beginStepHistory, observeStepEvent } from './step-history.ts';
import { parseConditions } from '../../scenario/run-condition.ts';
import { allConditionsHold, runContextOf } from '../conditions/run-conditions.ts';

export interface StepResult {
  /** Text of the correct answer; null if the step asks nothing. */
  readonly answer: string | null;
  /** Why the step failed; null if it didn't. */
  readonly problem: string | null;
}

interface LessonRun {
  readonly scenario: Scenario;
  options: RunOptions;
  simulation: ScenarioSimulation;
  time: number;
  bound: NameBindings;
  /** The event at which each step so far began. */
  readonly begun: number[];
}

/** Limit for one step. It ends a run in which time doesn't advance. */
const STEP_EVENTS_MAX = 1_000_000;
/** As in the page, a lesson opens at the very start if its `begin` condition doesn't hold by then. */
const BEGIN_EVENTS_MAX = 20_000;

/** Yields each step's result, and stops after the first one that fails. */
export function* checkLesson(scenario: Scenario, given: RunOptions): Generator<StepResult> {
  const { beats = [], begin } = scenario.document;
  // A condition may depend on notes that only a traced run records.
  const options = { ...given, traced: true, ...(startsWithoutBugs(beats) && { mutations: [] }) };
  const run: LessonRun = { scenario, options, simulation: openSimulation(openRun(scenario, options)), time: 0, bound: [], begun: [] };
  const conditions = begin === undefined ? [] : parseConditions(begin);
  const hasBegun = (): boolean => allConditionsHold(runContextOf(run.simulation), conditions);
  if (!hasBegun()) advanceSimulation(run.simulation, { until: Infinity, events: BEGIN_EVENTS_MAX, stops: hasBegun });
  if (!hasBegun()) {
    yield { answer: null, problem: `the lesson never begins, because "${begin}" never holds` };
    return;
  }
  run.time = run.simulation.ensemble.world.now;
  for (const beat of beats) {
    const result = checkStep(run, beat);
    yield result;
    if (result.problem !== null) return;
  }
}

function checkStep(run: LessonRun, beat: LessonBeat): StepResult {
  if (beat.rewind !== undefined) repeatRun(run, { until: Infinity, events: run.begun[beat.rewind - 1] ?? 0 });
  if (beat.rewind !== undefined && typeof beat.bugs !== 'boolean') dropScheduledActions(run.simulation);
  const mutations = bugsOfStep(beat, run.scenario.document.mutations ?? []);
  if (mutations !== null) {
    const { time } = run;
    run.options = { ...run.options, mutations };
    repeatRun(run, { until: time });
    run.time = time;
  }
  const setupProblem = playToEnd(hostOf(run, setupStep(beat)));
  if (setupProblem !== null) return { answer: null, problem: `its setup ${setupProblem}` };
  run.begun.push(run.simulation.ensemble.world.events);
  run.bound = bindBeatNames(run.simulation.ensemble, beat, run.bound);
  const host = hostOf(run, beat);
  const problem = playToEnd(host);
  if (problem !== null) return { answer: null, problem: `${beat.goal === undefined ? 'it' : 'its solution ("do")'} ${problem}` };
  const answer = listLessonAnswers(beat)[correctAnswerIndex(host)]?.text ?? null;
  return { answer, problem: beat.ask !== undefined && answer === null ? 'none of its answers is right' : null };
}

/** Runs again from the start, with the same actions. Those that lie beyond the limit stay scheduled. */
function repeatRun(run: LessonRun, limits: AdvanceLimits): void {
  const { log, coming, next } = run.simulation;
  run.simulation = openSimulation(openRun(run.scenario, { ...run.options, entries: () => [...log, ...coming.slice(next)] }));
  advanceSimulation(run.simulation, limits);
  run.time = run.simulation.ensemble.world.now;
}

function dropScheduledActions(simulation: ScenarioSimulation): void {
  simulation.coming = simulation.coming.slice(0, simulation.next);
}

/** Returns what went wrong, or null. */
function playToEnd(host: StepHost): string | null {
  const last = host.context().ensemble.world.events + STEP_EVENTS_MAX;
  const start = { todo: toScriptLineList(host.history.beat.do).length, since: host.now() };
  const status = playStep(host, start, { until: Infinity, stops: () => host.context().ensemble.world.events >= last });
  if (status.problems.length > 0) return `fails: ${status.problems.join('; ')}`;
  return status.isOver ? null : `never ends: ${describeWait(host, status)}`;
}

function hostOf(run: LessonRun, beat: LessonBeat): StepHost {
  const { simulation, bound } = run;
  const { ensemble, monitor } = simulation;
  const context = { ensemble, monitor, bound };
  const history = beginStepHistory(beat, context);
  // A step with lines of its own replaces the actions that a rewind left scheduled.
  if (beat.do !== undefined) dropScheduledActions(simulation);
  simulation.onEvent = () => observeStepEvent(history, context);
  return {
    history,
    context: () => context,
    now: () => run.time,
    advance: (until) => {
      const hasRun = advanceSimulation(simulation, { until, events: 1 }) === 'events';
      run.time = hasRun ? ensemble.world.now : Math.max(run.time, until);
      return hasRun;
    },
    perform: (line) => void applyInput(simulation, parseLiveLine(ensemble, line, 'lesson'), { at: Math.floor(run.time), written: line }),
  };
}
