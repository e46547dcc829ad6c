/** A problem of the form "tick everything that can happen", with its key. The page, `run`, and the sheets all show it. */

import type { ProblemKind } from '../scenario/problem-kinds.ts';
import type { Grid } from './grid.ts';

/** A scenario as plain data. */
export type ScenarioData = Readonly<Record<string, unknown>>;

/** The keys that frame a choice's run, so that it ends with its point. */
export type RunGuide = Readonly<Record<'name' | 'ask' | 'answer', string>>;

export interface Choice {
  /** A server's name, a zxid, or the values read. */
  readonly label: string;
  readonly can: boolean;
  readonly why: string;
  /** The run in which it happens. A history has none. */
  readonly run?: ScenarioData;
  /** The history, numbered in an order that explains this value. */
  readonly order?: Grid;
}

/** A wrong rule, and the answer that it gives to one problem. */
export interface Misconception {
  readonly rule: string;
  readonly title: string;
  readonly text: string;
  /** One for each choice. */
  readonly ticks: readonly boolean[];
}

export interface Problem {
  readonly kind: ProblemKind;
  readonly heading: string;
  readonly setup: string;
  readonly question: string;
  readonly figure: Grid;
  /** The figure with hints that would give the answer away. */
  readonly solvedFigure: Grid;
  /** The right rule, in a sentence or two. */
  readonly rule: string;
  readonly choices: readonly Choice[];
  readonly misconceptions: readonly Misconception[];
}

export function isRight({ choices }: Problem, ticks: readonly boolean[]): boolean {
  return choices.every(({ can }, i) => can === ticks[i]);
}

/** Returns the wrong rules that give exactly these ticks; none if the ticks are right. */
export function listMisconceptions(problem: Problem, ticks: readonly boolean[]): Misconception[] {
  if (isRight(problem, ticks)) return [];
  return problem.misconceptions.filter((each) => each.ticks.every((tick, i) => tick === ticks[i]));
}

/** A read always returns something, so a student who holds a rule that rules everything out would drop that rule. */
export function allowsSomeResult({ ticks }: Misconception): boolean {
  return ticks.includes(true);
}
