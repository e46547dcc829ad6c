/**
 * What the analysis of a violation returns. Its steps are facts and likely causes, not proven ones, and they never
 * affect a grade.
 */

import type { TraceAction } from '../schema.ts';
import type { Moment } from './history.ts';
import type { Citation, Verdict } from './rows.ts';

export interface Step {
  readonly moment: Moment;
  /** Facts that matter only because of the violation. */
  readonly notes: readonly string[];
  /** Further such facts, which a list of steps leaves out. */
  readonly details?: readonly string[];
  /** Whether it only sets the scene, so that a list of steps leaves out its messages. */
  readonly isRoutine?: boolean;
  /** Continues the row's sentence, as in "but it lacks entry 3". */
  readonly ending?: string;
  /** The kind of action whose line to cite. */
  readonly cites?: TraceAction['do'];
  /** For an event without actions, the later one whose line to cite. */
  readonly citesLater?: Moment;
  /** The story opens at the first such step. */
  readonly isDanger?: boolean;
}

export interface Findings {
  /** The most important first, because a long list is cut. An event may occur more than once. */
  readonly steps: readonly Step[];
  /** Where the violation shows. */
  readonly end: Moment;
  readonly verdict: Pick<Verdict, 'headline'> & Partial<Verdict>;
  /** Set if the program gave no valid response to the event `end`. */
  readonly breakdown?: { readonly outcome: string; readonly citation: Citation | null };
}

/** Returns no step for an event that wasn't found. */
export function stepAt(moment: Moment | null | undefined, ...notes: string[]): Step[] {
  return moment === undefined || moment === null ? [] : [{ moment, notes }];
}

export const stepsAt = (moments: readonly (Moment | null | undefined)[]): Step[] =>
  moments.flatMap((moment) => stepAt(moment));

export const asRoutine = (steps: readonly Step[]): Step[] => steps.map((step) => ({ ...step, isRoutine: true }));

/** Keeps the last event with each key, in order. */
export function lastOfEach<T extends Moment>(moments: readonly T[], keyOf: (moment: T) => string): T[] {
  return [...new Map(moments.map((moment) => [keyOf(moment), moment])).values()].sort((a, b) => a.number - b.number);
}
