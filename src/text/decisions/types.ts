/** Types for wording a decision point as a question with answers, and the answers that many points share. */

import type { NameLookup } from '../../ensemble/names.ts';

/** Names from the event in which a decision is made, for use in the question's text. */
export interface DecisionTextContext {
  /** Name of the server or client that decides. */
  readonly who: string;
  /** Name of the other server involved, or `a follower`. */
  readonly peer: string;
  /** Zxid of the write that the decision concerns, or `a write` if it has none. */
  readonly write: string;
  readonly names: NameLookup;
}

type ArgumentsOf<Value> = Value extends (...args: infer Args) => unknown ? Readonly<Args> : readonly [];
type AnswerOf<Value> = Value extends (...args: never) => infer Answer ? Answer : Value;

/**
 * A decision point, worded as a question and its answer. A decision whose value is a plan (a list of steps) needs
 * several questions, one for each consequence of the steps or their order.
 */
export interface DecisionText<Value> {
  readonly ask: (moment: DecisionTextContext, ...args: ArgumentsOf<Value>) => string;
  readonly answer: (value: AnswerOf<Value>) => string;
}

export type DecisionTextTable<Table> = {
  readonly [Name in keyof Table]: DecisionText<Table[Name]> | readonly DecisionText<Table[Name]>[];
};

export const yesIf = (isSo: boolean): string => (isSo ? 'Yes' : 'No');
export const noIf = (isSo: boolean): string => yesIf(!isSo);

export type DecisionPlan = readonly (string | readonly string[])[];

/** Answers whether the plan contains a step. */
export const answerHasStep =
  (step: string) =>
  (plan: DecisionPlan): string =>
    yesIf(plan.flat().includes(step));

/** Answers with the text of the step that comes first in the plan; '' if the plan lacks any of the steps. */
export const answerFirstStep =
  (steps: Readonly<Record<string, string>>) =>
  (plan: DecisionPlan): string => {
    const found = plan.flat().filter((step) => steps[step] !== undefined);
    return found.length < Object.keys(steps).length ? '' : (steps[found[0] ?? ''] ?? '');
  };
