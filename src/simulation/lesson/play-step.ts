/**
 * Plays one step of a lesson: performs its lines, waits where they say so, and stops at its end. The page and the
 * command share this.
 */

import { actionsForLine } from '../../actions/line.ts';
import { isShuttingDown } from '../../actions/verbs/stop.ts';
import { parseDuration } from '../../base/duration.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { LessonBeat } from '../../scenario/lesson/beat-schema.ts';
import {
  beatDurationUs,
  FALLBACK_ANSWER_CONDITION,
  isWaitLine,
  listLessonAnswers,
  STEP_WAIT_MAX_US,
  substituteNamesInValue,
  toScriptLineList,
} from '../../scenario/lesson/beats.ts';
import type { StepCondition } from '../../scenario/lesson/step-condition.ts';
import { splitConditions } from '../../scenario/run-condition.ts';
import { describeActualState } from '../conditions/actual-state.ts';
import { type RunContext } from '../conditions/run-conditions.ts';
import { awaitsShutdown } from '../conditions/shutdown.ts';
import { parseScriptLine } from '../parse-line.ts';
import type { ScenarioSimulation } from '../scenario-checker.ts';
import { describeVerdict } from './drawn-history.ts';
import { partHolds, stepConditionHolds, type StepHistory } from './step-history.ts';

/** The run in which a step plays. It keeps the step's history up to date. */
export interface StepHost {
  readonly history: StepHistory;
  readonly context: () => RunContext;
  /** The whole run, with checkpoints. It may go beyond the present. */
  readonly simulation: () => ScenarioSimulation;
  /** Virtual time in microseconds. It may lie between two events. */
  readonly now: () => number;
  /** Runs the next event and returns true. If there's none by `until`, it only moves the clock there. */
  readonly advance: (until: number) => boolean;
  /** Performs a script line, given as JSON. Throws InputError. */
  readonly perform: (line: string) => void;
}

export interface StepPosition {
  /** How many of the step's own lines are left. */
  readonly todo: number;
  /** Virtual time at which the latest line ended, or at which the reader last acted. */
  readonly since: number;
}

export interface StepStatus extends StepPosition {
  readonly isOver: boolean;
  /** Whether the step has given up waiting for a condition. */
  readonly isOverdue: boolean;
  /** Why a line couldn't be performed. The step continues without it. */
  readonly problems: readonly string[];
}

export interface StepLimits {
  readonly until: number;
  /** Asked after each event. */
  readonly stops: () => boolean;
}

/** Plays until the step ends, a limit is reached, or one wait has taken too long. */
export function playStep(host: StepHost, start: StepPosition, { until, stops }: StepLimits): StepStatus {
  const lines = toScriptLineList(host.history.beat.do);
  const problems: string[] = [];
  let { todo, since } = start;
  let isStopped = false;
  for (;;) {
    const line = lines[lines.length - todo];
    const due = line === undefined ? endTime(host, since) : lineTime(host, line, since);
    const limit = Math.min(until, due === Infinity ? since + STEP_WAIT_MAX_US : due);
    if (host.now() < due) {
      const isOverdue = due === Infinity && host.now() >= since + STEP_WAIT_MAX_US;
      if (isStopped || isOverdue || host.now() > limit) return { todo, since, isOver: false, isOverdue, problems };
      isStopped = host.advance(limit) ? stops() : limit < due;
    } else if (line === undefined) {
      return { todo, since, isOver: true, isOverdue: false, problems };
    } else {
      if (!isWaitLine(line)) problems.push(...performLine(host, line));
      [todo, since] = [todo - 1, host.now()];
    }
  }
}

type WrittenLine = Readonly<Record<string, unknown>>;

/** The time at which the line is due, as far as is known now; Infinity while its condition is false. */
function lineTime({ history, context }: StepHost, line: WrittenLine, since: number): number {
  const { wait, until } = line;
  if (!isWaitLine(line)) return isAwaitingShutdown(context(), line) ? Infinity : 0;
  if (typeof wait === 'string') return since + (parseDuration(wait) ?? 0);
  return typeof until !== 'string' || stepConditionHolds(history, context(), until) ? 0 : Infinity;
}

function isAwaitingShutdown({ ensemble, bound }: RunContext, written: WrittenLine): boolean {
  if (!ensemble.servers.some(({ node }) => isShuttingDown(ensemble.world, node))) return false;
  try {
    const line = parseScriptLine(ensemble, JSON.stringify(written), 'lesson', bound);
    return line !== null && awaitsShutdown(ensemble, actionsForLine(ensemble, line, bound, 0));
  } catch (error) {
    if (error instanceof InputError) return false; // performing the line reports it
    throw error;
  }
}

/** Like `lineTime`, for the end of the step. */
function endTime({ history, context }: StepHost, since: number): number {
  const { beat, heldSince, startedAt } = history;
  if (beat.goal !== undefined) {
    return heldSince === null ? Infinity : Math.max(heldSince, startedAt + (beat.notBefore ?? 0)) + (beat.for ?? 0);
  }

  const span = beatDurationUs(beat);
  if (span !== null) return since + span;
  return stepConditionHolds(history, context(), beat.until ?? '') ? 0 : Infinity;
}

/** Returns the problem, if there is one. Client operations are free text, so the lesson's names aren't replaced in them. */
export function performLine({ context, perform, history }: StepHost, line: WrittenLine): string[] {
  const { ensemble, bound } = context();
  const names = Object.fromEntries(
    bound.map(([name, nodes]) => [name, nodes.map((node) => ensemble.world.nodes[node]?.name ?? '')]),
  );
  const isOperation = ensemble.clients.some(({ name }) => Object.hasOwn(line, name));
  try {
    perform(JSON.stringify(isOperation ? line : substituteNamesInValue(line, names)));
    return [];
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const empty = bound.find(([name, nodes]) => nodes.length === 0 && error.what.includes(`"${name}"`))?.[0];
    return [empty === undefined ? error.what : describeEmptyName(empty, history.beat)];
  }
}

function describeEmptyName(name: string, { as = {} }: LessonBeat): string {
  const why = as[name] === undefined ? 'nothing matched it' : `there was no ${as[name]} yet`;
  return `"${name}" stands for nobody, because ${why} when its step began. To start the lesson after the first election, add "begin: all serving"`;
}

/** A step's setup plays like a step of its own, which ends with its last line. */
export function setupStep({ say, setup }: LessonBeat): LessonBeat {
  return setup === undefined ? { say } : { say, do: setup };
}

/** Returns the index of the correct answer; -1 if the step asks nothing or no answer is correct. */
export function correctAnswerIndex({ history, context }: StepHost): number {
  const conditions = listLessonAnswers(history.beat).map(({ when }) => when);
  const right = conditions.findIndex((when) => stepConditionHolds(history, context(), when));
  return right === -1 ? conditions.indexOf(FALLBACK_ANSWER_CONDITION) : right;
}

/** Says what a step that didn't end is still waiting for. */
export function describeWait(host: StepHost, { todo }: StepPosition): string {
  const { beat, loss, goals } = host.history;
  if (loss !== null) return loss.why;

  const lines = toScriptLineList(beat.do);
  const until = lines[lines.length - todo]?.['until'] ?? beat.until;
  const awaited = typeof until === 'string' ? [until] : goals.map(({ when }) => when);
  const unmet = describeUnmet(host, awaited);
  return unmet.length === 0
    ? `"${awaited.flatMap(splitConditions).join(' && ')}" didn't last long enough`
    : unmet.join(', and ');
}

/**
 * Returns a clause for each part of the step's conditions that's false. `describeReceived` says what a client got
 * instead.
 */
export function describeUnmet(
  { history, context }: StepHost,
  conditions: readonly string[],
  describeReceived?: (client: string) => string,
): string[] {
  const texts = conditions.flatMap(splitConditions);
  const state = context();
  const describeActual = (part: StepCondition): string | undefined => {
    if (part.is === 'past') return part.what.is === 'got' ? describeReceived?.(part.what.client) : undefined;
    if (part.is === 'verdict') return describeVerdict(state, history.drawnFrom);
    if (part.is === 'not' || part.is === 'violated') return undefined;
    return describeActualState(state.ensemble, part.is === 'znodes' ? part.what : part, state.bound);
  };

  const parts = conditions.flatMap((text) => history.conditions.get(text) ?? []);
  return parts.flatMap((part, i) => {
    if (partHolds(history, state, part)) return [];
    const actual = describeActual(part);
    return [`"${texts[i]}" is false${actual === undefined ? '' : ` (${actual})`}`];
  });
}
