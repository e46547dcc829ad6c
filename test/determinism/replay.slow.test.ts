// A seed always gives the same run: repeated, beside other runs, forked, traced, or with properties checked.

import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { forkEnsemble, type Ensemble } from '../../src/ensemble/ensemble.ts';
import { runNext } from '../../src/kernel/run.ts';
import { makeChecker, observeEvent } from '../../src/properties/checker.ts';
import { repeats } from '../support/sample.ts';
import { contentOf, hashOf, openSwarm, playSwarm } from '../support/swarm-world.ts';

/** Returns the seeds of a range, of which CI tries the first two. */
const seeds = (first: number, last: number): number[] =>
  Array.from({ length: repeats(last + 1 - first, 2) }, (_, i) => first + i);

/** Draws a number below `n` for the `i`-th choice that this test makes for a seed. */
function pick(seed: number, i: number, n: number): number {
  return drawBelow(makeKey(`test ${seed}`), streamOf('determinism'), i, n);
}

test('running a seed twice gives the same trace hash and the same final state', () => {
  for (const seed of seeds(1, 12)) {
    const once = playSwarm(openSwarm(seed));
    const again = playSwarm(openSwarm(seed));
    expect(hashOf(again), `seed ${seed}`).toBe(hashOf(once));
    expect(contentOf(again)).toEqual(contentOf(once));
  }
});

test("interleaved worlds in one process don't affect each other", () => {
  const alone = seeds(41, 48).map((seed) => hashOf(playSwarm(openSwarm(seed), 3000)));
  const together = seeds(41, 48).map((seed) => openSwarm(seed));
  for (let i = 0; i < 3000; i++) for (const { world } of together) runNext(world);
  expect(together.map(({ world }) => hashOf(world))).toEqual(alone);
});

test("tracing and invariant checking don't change a run", () => {
  for (const seed of seeds(1, 10)) {
    const bare = playSwarm(openSwarm(seed));
    const traced = openSwarm(seed);
    traced.world.traced = true;
    const checked = openSwarm(seed);
    const checker = makeChecker(checked);
    checked.world.observe = () => observeEvent(checker, checked);
    expect(hashOf(playSwarm(traced)), `seed ${seed}, traced`).toBe(hashOf(bare));
    expect(contentOf(traced.world)).toEqual(contentOf(bare));
    expect(hashOf(playSwarm(checked)), `seed ${seed}, judged`).toBe(hashOf(bare));
    expect(contentOf(checked.world)).toEqual(contentOf(bare));
  }
});

test('a fork and its original both continue exactly like an unforked run', () => {
  for (const seed of seeds(1, 10)) {
    const whole = playSwarm(openSwarm(seed));
    const original = openSwarm(seed);
    const forks: Ensemble[] = [];
    for (let i = 0; i < 4; i++) {
      playSwarm(original, pick(seed, i, whole.events));
      forks.push(forkEnsemble(original));
    }

    // One fork runs before the original and the others after it. Forks of forks must give the same run too.
    const [first, ...others] = forks;
    for (const fork of [first, original, ...others, ...others.map((each) => forkEnsemble(each))]) {
      if (fork === undefined) continue;
      expect(hashOf(playSwarm(fork, whole.events)), `seed ${seed}`).toBe(hashOf(whole));
      expect(contentOf(fork.world)).toEqual(contentOf(whole));
    }
  }
});

test("running a fork doesn't change its original or a sibling fork", () => {
  for (const seed of seeds(57, 66)) {
    const original = openSwarm(seed);
    playSwarm(original, 500 + pick(seed, 0, 2500));
    const before = contentOf(original.world);
    const [fork, sister] = [forkEnsemble(original), forkEnsemble(original)];
    expect(contentOf(fork.world)).toEqual(before);
    playSwarm(fork);
    expect(contentOf(original.world)).toEqual(before);
    expect(contentOf(sister.world)).toEqual(before);
  }
});

test("no step writes to shared state, so freezing it between events doesn't change the run", () => {
  for (const seed of seeds(77, 86)) {
    const free = playSwarm(openSwarm(seed), 4000);
    const guarded = playSwarm(openSwarm(seed, { guard: true }), 4000);
    expect(hashOf(guarded), `seed ${seed}`).toBe(hashOf(free));
  }
});
