/** The conditions of a lesson's step. Besides the present state, they can ask what has happened since the step began. */

import type { HistoryVerdict } from '../../measurements/client-history.ts';
import {
  parseConditions,
  parseRunCondition,
  isMomentary,
  splitConditions,
  type RunCondition,
} from '../run-condition.ts';

/**
 * A client receives a reply or a watch event. `from` is the start of the command or of the event's path (maybe empty),
 * or `any` and words.
 */
export interface Receipt {
  readonly is: 'got';
  readonly client: string;
  readonly result: string;
  readonly from: string;
}

/** Something has happened since the step began; with `not`, it hasn't. `key` is the text of `what`, and of `after`. */
export interface PastCondition {
  readonly is: 'past';
  readonly key: string;
  readonly what: RunCondition | Receipt;
  readonly not: boolean;
  /** With `then`, the conditions to its left. `what` only counts while they hold. */
  readonly after?: readonly StepCondition[];
}

/** Only lessons can say that an invariant hasn't been violated. `key` is the text of `what`. */
interface NegatedCondition {
  readonly is: 'not';
  readonly key: string;
  readonly what: RunCondition;
}

/** Each server has at least `count` of the znodes that `what` asks for. `key` is the text of `what`. */
export interface ZnodesCondition {
  readonly is: 'znodes';
  readonly key: string;
  readonly what: Extract<RunCondition, { readonly is: 'node' }>;
  readonly count: number;
  readonly needsSameData: boolean;
}

/** The checker's verdict on the history that the step draws. */
interface VerdictCondition {
  readonly is: 'verdict';
  readonly verdict: HistoryVerdict;
}

export const VERDICTS: readonly HistoryVerdict[] = ['linearizable', 'not linearizable', 'not judged'];

type LessonForm = PastCondition | NegatedCondition | ZnodesCondition | VerdictCondition;

export type StepCondition = RunCondition | LessonForm;

/** Parses conditions joined by `&&`; null if one is invalid, or holds only during a single event. */
export function parseStepConditions(text: string): readonly StepCondition[] | null {
  const parts = parseConditions(text, parseLessonForm);
  if (parts === null || !parts.every(isLasting)) return null;

  const texts = splitConditions(text);
  const linked: StepCondition[] = [];
  for (const [i, part] of parts.entries()) {
    const isOrdered = part.is === 'past' && part.after !== undefined;
    linked.push(isOrdered ? { ...part, key: texts.slice(0, i + 1).join(' && '), after: [...linked] } : part);
  }

  return linked;
}

function isLasting(part: StepCondition): boolean {
  return part.is === 'past' || part.is === 'verdict' || !isMomentary('what' in part ? part.what : part);
}

/** Parses the forms that only lessons have. */
export function parseLessonForm(text: string): LessonForm | null {
  const verdict = VERDICTS.find((each) => each === text.trim());
  if (verdict !== undefined) return { is: 'verdict', verdict };

  // A client may be named "then".
  const plain = parseUnordered(text) ?? parseZnodes(text.trim());
  if (plain !== null) return plain;
  const ordered = parseUnordered(text.trim().replace(/^then /, ''));
  return ordered?.is === 'past' ? { ...ordered, after: [] } : null;
}

function parseZnodes(text: string): ZnodesCondition | null {
  const match = /^(same) (\S+) on (.+)$/.exec(text) ?? /^([1-9]\d*) of (\S+) exists? on (.+)$/.exec(text);
  if (match === null) return null;

  const [, amount, path, servers] = match;
  const key = `${path} exists on ${servers}`;
  const what = parseRunCondition(key);
  const needsSameData = amount === 'same';
  return what?.is === 'node'
    ? { is: 'znodes', key, what, count: needsSameData ? 1 : Number(amount), needsSameData }
    : null;
}

function parseUnordered(text: string): PastCondition | NegatedCondition | null {
  const [, word, key = ''] = /^(once|never|not) (.+)$/.exec(text.trim()) ?? [];
  const what = parseRunCondition(key);
  if (what !== null) {
    return word === 'not' ? { is: 'not', key, what } : { is: 'past', key, what, not: word === 'never' };
  }

  const [, client, never, result = '', from = ''] =
    /^(\S+) (never )?got (.+?)(?: from ([a-z/].*))?$/.exec(text.trim()) ?? [];
  if (client === undefined) return null;
  return {
    is: 'past',
    key: `${client} got ${result} from ${from}`,
    what: { is: 'got', client, result, from },
    not: never !== undefined,
  };
}
