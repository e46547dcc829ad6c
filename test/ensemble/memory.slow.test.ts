// Measures the memory of an ensemble in objects. A million znodes and a million writes fit into one process only if
// this number stays small.

import { expect, test } from 'vitest';
import { countCompletedWrites } from '../../src/cli/bench/load.ts';
import { makeEnsemble } from '../../src/ensemble/ensemble.ts';
import { ZOO_DEFAULTS } from '../../src/ensemble/spec.ts';
import { runNext } from '../../src/kernel/run.ts';
import { writeLoadSpec } from '../../src/search/strategies/write-load.ts';
import { repeats } from '../support/sample.ts';

interface Load {
  readonly servers?: number;
  readonly znodes: number;
  readonly writes: number;
  readonly snapCount?: number;
}

/** Counts the objects that a world holds after `writes` writes of one client. */
function heapAfter({ servers = 3, znodes, writes, snapCount = ZOO_DEFAULTS.snapCount }: Load): HeapSize {
  const load = { servers, clients: 1, outstanding: 20, znodes, dataBytes: 10 };
  const { world } = makeEnsemble(writeLoadSpec(load, { zoo: { ...ZOO_DEFAULTS, snapCount } }));
  for (let answered = 0; answered < writes && runNext(world);) answered += countCompletedWrites(world);
  return count(world.parts.values);
}

interface HeapSize {
  readonly objects: number;
  /** Total length of all arrays. */
  readonly places: number;
}

function count(root: unknown): HeapSize {
  const seen = new Set<object>();
  const left: unknown[] = [root];
  let places = 0;
  while (left.length > 0) {
    const value = left.pop();
    if (typeof value !== 'object' || value === null || seen.has(value)) continue;

    seen.add(value);
    if (Array.isArray(value)) places += value.length;
    for (const each of value instanceof Map ? value.values() : Object.values(value)) left.push(each);
  }

  return { objects: seen.size, places };
}

/** Returns the memory used by each further write, measured up to 1,000 writes and beyond. */
function costs(of: (writes: number) => Load): HeapSize[] {
  const sizes = [300, 1000, repeats(10_000, 2500)];
  const heaps = sizes.map((writes) => heapAfter(of(writes)));
  return heaps.slice(1).map(({ objects, places }, i) => {
    const more = (sizes[i + 1] ?? 0) - (sizes[i] ?? 0);
    return { objects: (objects - (heaps[i]?.objects ?? 0)) / more, places: (places - (heaps[i]?.places ?? 0)) / more };
  });
}

test('all servers share one copy of a znode and its transaction', { tags: ['release'] }, () => {
  for (const servers of [3, 5]) {
    for (const { objects } of costs((writes) => ({ servers, znodes: writes, writes }))) expect(objects).toBeLessThan(4);
  }
});

test("all logs share one copy of a write's transaction", () => {
  for (const { objects, places } of costs((writes) => ({ znodes: 1, writes }))) {
    expect(objects).toBeLessThan(2.5);
    expect(places).toBeLessThan(4.5); // One element in each server's log.
  }
});

test('a snapshot shares znodes with the tree instead of copying them', { tags: ['release'] }, () => {
  const load = { znodes: 2000, writes: 4000 };
  const without = heapAfter(load);
  const sizes = heapAfter({ ...load, snapCount: 400 });
  const records = sizes.places - without.places;
  expect(records).toBeGreaterThan(20_000); // Enough records for a meaningful ratio.

  // A snapshot may keep the old version of each changed node, and one array for every 64 records.
  expect((sizes.objects - without.objects) / records).toBeLessThan(0.2);
});
