import { expect, test } from 'vitest';
import { harmOf } from '../../src/lab/worst-failure.ts';
import type { PropertyId } from '../../src/properties/catalog.ts';

const harm = (...ids: PropertyId[]) => harmOf(ids.map((id) => ({ id }) as never));

test.for(['I-LIVE', 'I-STUCK'] as const)('a run that violates %s is stuck, unless it also loses a write', (id) => {
  expect([harm(id), harm(id, 'I-LOSS')]).toEqual(['stuck', 'unsafe']);
});
