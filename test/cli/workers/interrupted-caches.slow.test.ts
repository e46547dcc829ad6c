// The watchdog stops a slow run anywhere and starts it over, so a cache that outlives the run must never be left with a
// wrong entry.

import { expect, test } from 'vitest';
import { hashPlain, hashText, makeHash } from '../../../src/base/hash.ts';
import { runWithTimeout } from '../../../src/cli/workers/watchdog.ts';
import { rollEvent } from '../../../src/kernel/trace-hash.ts';
import { digestText } from '../../../src/zookeeper/server/tree/digest.ts';

function hashOfState(key: number): string {
  const hash = makeHash();
  hashPlain(`text ${key}`, new Set(), hash);
  return hashText(hash);
}

function hashOfEvent(key: number): string {
  const hash = makeHash();
  rollEvent(hash, {
    at: 0,
    node: 0,
    slot: 0,
    cause: 0,
    thread: 0,
    input: { type: `${key} `.repeat(20) },
    effect: null,
  } as never);
  return hashText(hash);
}

/** More than any of the caches holds, so that each call fills an entry. */
const KEYS = 20_000;

test.for([
  ['digests', digestText],
  ["a state's texts", hashOfState],
  ["an event's names", hashOfEvent],
] as const)('an interrupted run leaves no wrong entry in the cache of %s', ([, compute]) => {
  const expected = Array.from({ length: KEYS }, (_, key) => compute(key));
  let key = 0;
  const fill = (): never => {
    for (; ; key = (key + 1) % KEYS) compute(key);
  };
  for (let interruptions = 0; interruptions < 150; interruptions++) {
    runWithTimeout(1, fill);
    expect(compute(key)).toBe(expected[key]);
  }
});
