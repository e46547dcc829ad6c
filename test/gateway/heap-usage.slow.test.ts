// The check for a full heap, in a process whose young generation is as large as its limit.

import { expect, test } from 'vitest';
import { runNode } from '../support/node-process.ts';

const FILL_HEAP = `
  import { heapLimitBytes, isHeapFull } from './src/gateway/heap-usage.ts';
  const kept = [];
  while (!isHeapFull(heapLimitBytes())) kept.push(Array.from({ length: 2000 }, (_, i) => ({ i })));
  console.log('full');`;

test('a heap counts as full before its young objects overflow it', () => {
  const flags = ['--max-old-space-size=32', '--min-semi-space-size=32', '--input-type=module'];
  const { status, stdout } = runNode([...flags, '--eval', FILL_HEAP], { timeout: 60_000 });

  expect([status, stdout]).toEqual([0, 'full\n']);
});
