import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';

test('a hunt finds a counterexample for an injected bug', async () => {
  // Seed 11 is the first to find it.
  const { code, out } = await zablab([
    'hunt',
    '--bug',
    'ZOOKEEPER-2845',
    '--seeds',
    '11..200',
    '--no-shrink',
    '--jobs',
    '1',
    '--json',
  ]);
  expect(JSON.parse(out).found).toMatchObject([{ mutations: ['ZOOKEEPER-2845'] }]);
  expect(code).toBe(1);
});
