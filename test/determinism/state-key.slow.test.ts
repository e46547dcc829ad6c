// stateKey is equal for states that differ only in times and history, and different for all others.

import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { forkEnsemble, type Ensemble } from '../../src/ensemble/ensemble.ts';
import { choiceNamed, type Choice } from '../../src/kernel/enabled-events.ts';
import { choose, runNext } from '../../src/kernel/run.ts';
import type { World } from '../../src/kernel/world.ts';
import { choices } from '../support/choices.ts';
import { repeats } from '../support/sample.ts';
import { stateKey } from '../support/state-key.ts';
import { essenceOf, openSwarm, playSwarm, type Memo } from '../support/swarm-world.ts';

test('state keys and state contents map one to one across thousands of states of random runs', () => {
  const contentOfKey = new Map<string, string>();
  const keyOfContent = new Map<string, string>();
  const seeds = repeats(20, 4);
  let states = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const run = openSwarm(seed);
    const memo: Memo = new WeakMap();
    playSwarm(run, 300);
    for (let i = 0; i < 500 && runNext(run.world); i++, states++) {
      const key = stateKey(run.world);
      const content = createHash('sha1')
        .update(essenceOf(forkEnsemble(run).world, memo))
        .digest('base64');
      expect(contentOfKey.get(key) ?? content, `seed ${seed}, event ${run.world.events}`).toBe(content);
      expect(keyOfContent.get(content) ?? key, `seed ${seed}, event ${run.world.events}`).toBe(key);
      contentOfKey.set(key, content);
      keyOfContent.set(content, key);
    }
  }

  expect(states).toBe(500 * seeds);
  // Some events change only times, such as a tick in which nothing is due. Their states have equal keys.
  expect(contentOfKey.size).toBeGreaterThan(0.9 * states);
  expect(contentOfKey.size).toBeLessThan(states);
});

test('the key of a state does not depend on what was hashed before', () => {
  for (let seed = 21; seed <= repeats(30, 22); seed++) {
    const requested = openSwarm(seed);
    for (let i = 0; i < 2000; i++) {
      runNext(requested.world);
      stateKey(requested.world);
    }
    expect(stateKey(requested.world), `seed ${seed}`).toBe(stateKey(playSwarm(openSwarm(seed), 2000)));
  }
});

test('two events that are due now on different nodes reach the same state in either order', () => {
  const { pairs } = comparePairs(
    1,
    repeats(40, 8),
    (a, b, now) => isLocal(a) && isLocal(b) && a.at <= now && b.at <= now,
  );
  expect(pairs).toBeGreaterThan(repeats(500, 100));
});

test('events at different times also commute, unless the time decides a send or goes into a transaction or session ID', () => {
  const { pairs } = comparePairs(
    1,
    repeats(16, 4),
    (a, b) => isLocal(a) && isLocal(b) && a.at !== b.at && !tellsTime(a) && !tellsTime(b),
  );
  expect(pairs).toBeGreaterThan(repeats(500, 100));
});

test('every event that can happen next has a unique name', () => {
  for (let seed = 1; seed <= repeats(20, 4); seed++) {
    const run = openSwarm(seed);
    for (let i = 0; i < 100; i++) {
      playSwarm(run, run.world.events + 30);
      const names = choices(run.world).map(({ name }) => name);
      expect(new Set(names).size).toBe(names.length);
    }
  }
});

/** Whether the event belongs to a thread or disk. Its effects are then limited to its own node and to packets in flight. */
function isLocal({ name }: Choice): boolean {
  return !nodeOf(name).includes('-');
}

function tellsTime({ name }: Choice): boolean {
  return /PrepRequestProcessor|\.read CONNECT|\.Main\./.test(name);
}

function nodeOf(name: string): string {
  return name.split('.')[0] ?? '';
}

/** Runs pairs of possible events on different nodes in both orders, at many points of fine runs. */
function comparePairs(
  first: number,
  last: number,
  isWanted: (a: Choice, b: Choice, now: number) => boolean,
): { pairs: number } {
  let pairs = 0;
  for (let seed = first; seed <= last; seed++) {
    const run = openSwarm(seed, { mode: 'fine' });
    for (let point = 0; point < 40; point++) {
      playSwarm(run, run.world.events + 40);
      const near = choices(run.world).filter(({ at }) => at <= run.world.now + 2000);
      for (const [i, a] of near.entries()) {
        const b = near
          .slice(i + 1)
          .find((other) => nodeOf(other.name) !== nodeOf(a.name) && isWanted(a, other, run.world.now));
        if (b === undefined) continue;

        const [ab, ba] = [inOrder(run, a, b), inOrder(run, b, a)];
        if (stateKey(ab) !== stateKey(ba)) {
          // A send that waits for a later event may find that the peer's reset has arrived in the meantime.
          if (Math.max(a.at, b.at) > run.world.now && countFailedSends(ab) !== countFailedSends(ba)) continue;
          expect(essenceOf(ba).split('\n'), `seed ${seed}: ${a.name}, ${b.name}`).toEqual(essenceOf(ab).split('\n'));
        }

        expect(stateKey(ba)).toBe(stateKey(ab));
        pairs += 1;
      }
    }
  }
  return { pairs };
}

function countFailedSends(world: World): number {
  return essenceOf(world).split('"error":"broken"').length - 1;
}

function inOrder(run: Ensemble, ...order: readonly Choice[]): World {
  const { world } = forkEnsemble(run);
  for (const { name } of order) {
    const choice = choiceNamed(world, name);
    expect(choice, name).not.toBeNull();
    if (choice !== null) choose(world, choice);
  }
  return world;
}
