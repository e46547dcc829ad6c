/**
 * Beats are the steps of a lesson. Each may run the scenario further and ask a question, whose correct answer is
 * determined by the run itself.
 */

import { parseDuration } from '../../base/duration.ts';
import { hashString } from '../../base/hash.ts';
import { isPitfall } from '../pitfall.ts';
import type { ScriptLines } from '../script-lines-schema.ts';
import type { LessonBeat, STAGE_DETAILS } from './beat-schema.ts';

/** Condition of an answer that is right if no other answer is. */
export const FALLBACK_ANSWER_CONDITION = 'otherwise';

/** Parts of the page that a beat can highlight, besides servers and clients. */
export const HIGHLIGHT_TARGETS: readonly string[] = ['stage', 'timeline', 'logs', 'story'];

/** How long a step waits for one condition, in virtual microseconds. */
export const STEP_WAIT_MAX_US = 60_000_000;

export type StageDetail = (typeof STAGE_DETAILS)[number];

export type WithheldDetail = NonNullable<LessonBeat['withhold']>[number];

export type StepExperiment = NonNullable<LessonBeat['experiment']>;

export type StepFigure = NonNullable<LessonBeat['figure']>;

export function figureAt(beats: readonly LessonBeat[], index: number): StepFigure {
  return beats.slice(0, index + 1).findLast(({ figure }) => figure !== undefined)?.figure ?? 'servers';
}

export function showsOnlyClients(figure: StepFigure | undefined): boolean {
  return figure === 'clients' || figure === 'history';
}

/**
 * A challenge whose solution has a client's command also gets the console, because the reader couldn't enter that
 * command elsewhere.
 */
export function panesOf(
  { panes = [], goal, do: solution }: LessonBeat,
  clients: readonly string[],
): NonNullable<LessonBeat['panes']> {
  const hasCommand = toScriptLineList(solution).some((line) => clients.some((name) => Object.hasOwn(line, name)));
  return goal !== undefined && hasCommand && !panes.includes('console') ? [...panes, 'console'] : panes;
}

const DEFAULT_DETAILS: readonly StageDetail[] = ['zxid', 'epoch', 'acks', 'votes', 'sync', 'invariants'];

/**
 * Returns the details that the ensemble diagram shows in a lesson step: those in the most recent `draw`, plus those
 * that the step emphasizes.
 */
export function visibleDetails(beats: readonly LessonBeat[], index: number): readonly StageDetail[] {
  const drawn = beats.slice(0, index + 1).findLast(({ draw }) => draw !== undefined)?.draw ?? DEFAULT_DETAILS;
  const { stress = [], show = [] } = beats[index] ?? {};
  return [...drawn, ...stress, ...(show.includes('logs') ? (['log'] as const) : [])];
}

export interface LessonAnswer {
  readonly text: string;
  readonly when: string;
  readonly why: string | null;
  /** Server or client that a reader may click to choose the answer; null for none. */
  readonly click: string | null;
}

export function listLessonAnswers({ answers = {} }: LessonBeat): LessonAnswer[] {
  return Object.entries(answers).map(([text, answer]) => {
    const { when, why = null, click = null } = typeof answer === 'string' ? { when: answer } : answer;
    return { text, when, why, click };
  });
}

/**
 * The answers' indexes in the order shown. Authors tend to put the right one of two last, so the question's text
 * decides. Longer lists keep their order, because they often end in "Neither".
 */
export function answerOrder(ask: string, count: number): number[] {
  return count === 2 && hashString(ask) % 2 !== 0 ? [1, 0] : Array.from({ length: count }, (_, i) => i);
}

/** Duration of a step without a goal, in microseconds: 0 if it doesn't advance the run, or null if a condition ends it. */
export function beatDurationUs({ until }: LessonBeat): number | null {
  return until === undefined ? 0 : parseDuration(until);
}

type Conclusion = Exclude<LessonBeat['after'], string | undefined>;

export function conclusionOf({ after }: LessonBeat): Conclusion | null {
  return typeof after === 'string' ? { say: after } : (after ?? null);
}

/** Returns a lesson's pitfalls: those that its steps link to, and then those under `next`, which belong to no one step. */
export function listPitfalls(beats: readonly { readonly pitfall: string | null }[], next: readonly string[]): string[] {
  const ofSteps = beats.flatMap(({ pitfall }) => pitfall ?? []);
  return [...new Set([...ofSteps, ...next.filter(isPitfall)])];
}

/** Whether any step performs an action, or lets the reader do so. Otherwise, the steps only watch the script. */
export function performsActions(beats: readonly LessonBeat[]): boolean {
  const lines = beats.flatMap((beat) => [...toScriptLineList(beat.setup), ...toScriptLineList(beat.do)]);
  return !lines.every(isWaitLine) || beats.some(({ goal, bugs }) => (goal ?? bugs) !== undefined);
}

export const isWaitLine = (line: Readonly<Record<string, unknown>>): boolean => 'wait' in line || 'until' in line;

/** Splits a step's text into its first sentence and the rest. */
export function splitHeading(text: string): readonly [heading: string, rest: string] {
  const [heading = text] = /^.*?[.!?]["”]?(?=\s|$)/s.exec(text) ?? [];
  return [heading, text.slice(heading.length).trim()];
}

/** A lesson that turns on its file's bugs in a step begins without them. */
export function startsWithoutBugs(beats: readonly LessonBeat[]): boolean {
  return beats.some(({ bugs }) => bugs === true);
}

/** The bugs that the run has from this step on; null for no change. `own` are the file's. */
export function bugsOfStep({ bugs }: LessonBeat, own: readonly string[]): readonly string[] | null {
  return typeof bugs === 'boolean' ? (bugs ? own : []) : (bugs ?? null);
}

const READ_COMMANDS =
  /^\s*(?:get|getChildren|getAcl|getAllChildrenNumber|getEphemerals|ls|stat|sync|config|listquota|whoami|multiread)\b/;

/** Whether a step with this `allow` lets the reader perform a script line. Any of the `clients` may always read. */
export function isActionAllowed(
  allow: readonly string[],
  clients: readonly string[],
  verb: string,
  value: unknown,
): boolean {
  const isRead = clients.includes(verb) && typeof value === 'string' && READ_COMMANDS.test(value);
  return isRead || matchesAction(allow, verb, value);
}

/** An entry is a verb, a client, or a client and the start of a command. */
export function matchesAction(entries: readonly string[], verb: string, value: unknown): boolean {
  const line = `${verb} ${typeof value === 'string' ? value.trim().replace(/\s+|\b(?=\{)/g, ' ') : ''} `;
  return entries.some((entry) => line.startsWith(`${entry} `));
}

/** Returns the script lines of a field, which may hold one line or a list. */
export function toScriptLineList(lines: ScriptLines | undefined): readonly Readonly<Record<string, unknown>>[] {
  if (lines === undefined) return [];
  return Array.isArray(lines) ? lines : [lines];
}

/** Names bound by the lesson's steps so far, each with its servers or clients. */
export type BoundNames = Readonly<Record<string, readonly string[]>>;

/** Replaces names in braces, such as `{old}`, with the servers that they stand for. */
export function substituteNamesInText(text: string, names: BoundNames): string {
  return text.replace(/\{([\w-]+)\}/g, (whole, name: string) =>
    Object.hasOwn(names, name) ? (names[name] ?? []).join(', ') : whole,
  );
}

/**
 * Replaces bound names in a verb's value with the servers that they stand for. The line then works without the
 * bindings.
 */
export function substituteNamesInValue(value: unknown, names: BoundNames): unknown {
  if (Array.isArray(value)) return value.map((each) => substituteNamesInValue(each, names));
  if (typeof value === 'object' && value !== null) {
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, substituteNamesInValue(each, names)]));
  }
  if (typeof value !== 'string') return value;
  return value.replace(/(except\s+)?([A-Za-z][\w-]*)/g, (whole, except: string | undefined, name: string) => {
    const servers = Object.hasOwn(names, name) ? (names[name] ?? []) : [];
    if (servers.length === 0) return whole;
    return except === undefined ? servers.join(', ') : servers.map((server) => `except ${server}`).join(' ');
  });
}
