/** Finds values that the grammar allows, but that almost always mean something else to their author. */

import { parseCondition } from './condition.ts';
import { isRecord, type YamlPath } from './yaml-text.ts';

export interface AmbiguousValue {
  readonly path: YamlPath;
  readonly problem: string;
  /** What its author most likely meant. */
  readonly likely: string;
  /** What it says if it's taken literally, in a form that's accepted. */
  readonly literal: string | readonly string[];
}

type Ambiguity = Omit<AmbiguousValue, 'path'>;

/** Words that ask for a loop without an end, which `repeat` doesn't have. */
const ENDLESS = /^(?:forever|always|endless(?:ly)?|indefinitely|infinite(?:ly)?|infinity|inf|unlimited)$/i;
const MINUTES = /(?:^|\.\.|below |above )(\d+(?:\.\d+)?)m$/;
/** From this number on, `m` is more likely a typo for `ms`. */
const MINUTES_MAX = 100;
/** Keys whose values are far below a minute. */
const SHORT_TIMES: readonly unknown[] = ['latency', 'between', 'fsync', 'tickTime', 'retransmit', 'connectDelay'];
/** Keys whose values are the user's own text or data. */
const TEXT_KEYS: readonly string[] = ['name', 'about', 'say', 'seed', 'mark', 'options', 'program', 'code', 'data'];

/** `plain` is a scenario, or one of its lines. */
export function listAmbiguousValues(plain: unknown, path: YamlPath = []): AmbiguousValue[] {
  if (typeof plain === 'string') {
    const found = path.includes('repeat')
      ? findEndlessLoop(plain, path)
      : (findMinutes(plain, path) ?? findZeroOf(plain));
    return found === null ? [] : [{ ...found, path }];
  }

  if (Array.isArray(plain)) return plain.flatMap((each, i) => listAmbiguousValues(each, [...path, i]));
  if (!isRecord(plain)) return [];

  // An operation's `expect` is data too.
  const isText = (key: string): boolean => TEXT_KEYS.includes(key) || (key === 'expect' && path.length > 0);
  return Object.entries(plain).flatMap(([key, each]) => (isText(key) ? [] : listAmbiguousValues(each, [...path, key])));
}

function findEndlessLoop(text: string, path: YamlPath): Ambiguity | null {
  if (path.at(-1) !== 'repeat' || !ENDLESS.test(text)) return null;

  const problem = `"repeat" needs a count or a list, but got "${text}". For requests without an end, use a workload`;
  return { problem, likely: '100', literal: [text] };
}

function findMinutes(text: string, path: YamlPath): Ambiguity | null {
  const amount = text.endsWith('m') ? MINUTES.exec(text)?.[1] : undefined;
  if (amount === undefined) return null;

  const isShort = / p\d\d /.test(text) || path.some((key) => SHORT_TIMES.includes(key));
  if (!isShort && Number(amount) < MINUTES_MAX) return null;

  const problem = `${amount}m would be ${amount} minutes. Write ${amount}ms or ${amount}min`;
  return { problem, likely: `${text}s`, literal: `${text}in` };
}

function findZeroOf(text: string): Ambiguity | null {
  if (!/^(?:not )?0 of /.test(text) || parseCondition(text) === null) return null;

  return {
    problem: '"0 of" would mean at least 0, which is always true. Write "exactly 0 of"',
    likely: text.replace('0 of', 'exactly 0 of'),
    literal: text.replace('0 of', 'at least 0 of'),
  };
}
