/**
 * Pass that lowers a count together with the requests that fill it. If a violation needs the zxid counter to run out at
 * `maxCounter: 66`, no request can go while the count stays, and the count can't fall while the requests stay.
 */

import { assert } from '../../base/assert.ts';
import type { SETTING_SCHEMAS } from '../../scenario/document.ts';
import { allowedSettingValues } from '../../scenario/setting-values.ts';
import {
  asText,
  ensembleOf,
  isRequestLine,
  scriptLinesOf,
  withEnsemble,
  withScriptLines,
  type PlainMapping,
} from './document.ts';
import { acceptFirstCandidate, type ShrinkState } from './state.ts';

/** Settings that count requests, or the transactions and snapshots that requests lead to. */
const COUNTS = [
  'maxCounter',
  'snapCount',
  'snapRetainCount',
  'commitLogCount',
  'globalOutstandingLimit',
  'request_throttle_max_requests',
] as const satisfies (keyof (typeof SETTING_SCHEMAS)['ensemble']['shape'])[];

type CountName = (typeof COUNTS)[number];

/** Requests that only fill a count are interchangeable, so a few places are enough to find some. */
const PLACES_MAX = 4;

export function* lowerCounts(shrinking: ShrinkState): Generator<void> {
  for (const name of COUNTS) {
    let size = Math.floor(requestIndexes(shrinking.best).length / 2);
    while (size > 0) {
      const isLowered = yield* acceptFirstCandidate(shrinking, withLowerCount(shrinking.best, name, size));
      if (!isLowered) size = Math.floor(size / 2);
    }
  }
}

/**
 * Yields variants that lack `size` consecutive requests, and have a lower count. Yields none if the count isn't set, or
 * can't fall.
 */
function* withLowerCount(document: PlainMapping, name: CountName, size: number): Generator<PlainMapping> {
  const written = asText(ensembleOf(document)[name]);
  const requests = requestIndexes(document);
  if (written === null || size > requests.length) return;

  // A count that's reached once falls by the number of requests. One that's reached repeatedly or at random, as
  // snapCount is, falls in proportion.
  const count = Number(written);
  const proportional = Math.floor((count * (requests.length - size)) / requests.length);
  const lowerValues = [count - size, proportional]
    .map((each) => Math.max(each, lowestValue(name)))
    .filter((each) => each < count);

  for (const value of lowerValues) {
    for (const first of spreadEvenly(requests.length - size)) {
      const removed = requests.slice(first, first + size);
      const lines = scriptLinesOf(document).filter((_, index) => !removed.includes(index));
      yield withEnsemble(withScriptLines(document, lines), name, String(value));
    }
  }
}

function requestIndexes(document: PlainMapping): number[] {
  return scriptLinesOf(document).flatMap((line, index) => (isRequestLine(line) ? [index] : []));
}

/** Returns at least 1, because 0 turns a limit off. */
function lowestValue(name: CountName): number {
  const allowed = allowedSettingValues('ensemble', name);
  assert(allowed !== null && allowed !== 'flag', 'a count is a whole number');
  return Math.max(1, allowed.minimum);
}

/** Returns numbers from 0 to `last`, including both. */
function spreadEvenly(last: number): number[] {
  return Array.from({ length: PLACES_MAX }, (_, i) => Math.floor((last * i) / (PLACES_MAX - 1)));
}
