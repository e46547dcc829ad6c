/** The conditions of a lesson's step. Besides the present state, they can ask what has happened since the step began. */
import { parseBeatCondition, isMomentary, type BeatCondition } from './beats.ts';
import { CONDITION_SEPARATOR } from '../condition.ts';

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
  readonly what: BeatCondition | Receipt;
  readonly not: boolean;
}

export type StepCondition = BeatCondition | PastCondition;

/** Parses conditions joined by `&&`; null if one is invalid, or holds only during a single event. */
export function parseStepConditions(text: string): readonly StepCondition[] | null {
  const parts = text.split(CONDITION_SEPARATOR).map((part) => {
    const present = parseBeatCondition(part);
    return present === null ? parsePastCondition(part) : isMomentary(present) ? null : present;
  });
  return parts.includes(null) ? null : parts.flatMap((each) => each ?? []);
}

export function parsePastCondition(text: string): PastCondition | null {
  const [, word, key = ''] = /^(once|never) (.+)$/.exec(text.trim()) ?? [];
  const what = parseBeatCondition(key);
  if (what !== null) return { is: 'past', key, what, not: word === 'never' };
  const [, client, never, result = '', from = ''] = /^(\S+) (never )?got (.+?)(?: from ([a-z/].*))?$/.exec(text.trim()) ?? [];
  if (client === undefined) return null;
  return { is: 'past', key: `${client} got ${result} from ${from}`, what: { is: 'got', client, result, from }, not: never !== undefined };
}
