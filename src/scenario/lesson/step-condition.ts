/** The conditions of a lesson's step. Besides the present state, they can ask what has happened since the step began. */
import { parseConditions, parseRunCondition, isMomentary, type RunCondition } from '../run-condition.ts';

/** A client receives a reply or a watch event. `from` is the start of the command or of the event's path, and may be empty. */
export interface Receipt {
  readonly is: 'got';
  readonly client: string;
  readonly result: string;
  readonly from: string;
}

/** Something has happened since the step began; with `not`, it hasn't. `key` is the text of `what`. */
export interface PastCondition {
  readonly is: 'past';
  readonly key: string;
  readonly what: RunCondition | Receipt;
  readonly not: boolean;
}

/** `what` is false now. `key` is its text. */
interface NegatedCondition {
  readonly is: 'not';
  readonly key: string;
  readonly what: RunCondition;
}

export type StepCondition = RunCondition | PastCondition | NegatedCondition;

/** Parses conditions joined by `&&`; null if one is invalid, or holds only during a single event. */
export function parseStepConditions(text: string): readonly StepCondition[] | null {
  const parts = parseConditions(text, parseLessonForm);
  return parts?.some((part) => part.is !== 'past' && isMomentary(part.is === 'not' ? part.what : part)) === true ? null : parts;
}

/** Parses the forms that only lessons have. */
export function parseLessonForm(text: string): PastCondition | NegatedCondition | null {
  const [, word, key = ''] = /^(once|never|not) (.+)$/.exec(text.trim()) ?? [];
  const what = parseRunCondition(key);
  if (what !== null) return word === 'not' ? { is: 'not', key, what } : { is: 'past', key, what, not: word === 'never' };
  const [, client, never, result = '', from = ''] = /^(\S+) (never )?got (.+?)(?: from ([a-z/*].*))?$/.exec(text.trim()) ?? [];
  if (client === undefined) return null;
  return { is: 'past', key: `${client} got ${result} from ${from}`, what: { is: 'got', client, result, from }, not: never !== undefined };
}
