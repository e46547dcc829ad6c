// Pinned trace hashes of some runs, which must be the same on every machine and engine. A commit that changes them
// gives the reason. `npx vitest run -u` updates them.

import { expect, test } from 'vitest';
import { makeEnsemble } from '../../src/ensemble/ensemble.ts';
import { runUntil } from '../../src/kernel/run.ts';
import { DEFAULT_WRITE_LOAD, writeLoadSpec } from '../../src/search/strategies/write-load.ts';
import { stateKey } from '../support/state-key.ts';
import { hashOf, openSwarm, playSwarm } from '../support/swarm-world.ts';

const GOLDEN = '../golden/determinism/trace-hashes.txt';

test('pinned runs keep their trace hashes', async () => {
  const lines: string[] = [];
  for (const mode of ['fine', 'coarse'] as const) {
    for (const events of [100, 1000, 10_000]) {
      const { world } = makeEnsemble(writeLoadSpec(DEFAULT_WRITE_LOAD, { mode }));
      runUntil(world, Infinity, events);
      lines.push(`write load, ${mode}: trace ${hashOf(world)}, state ${stateKey(world)}`);
    }
  }
  for (let seed = 1; seed <= 10; seed++) {
    const world = playSwarm(openSwarm(seed));
    lines.push(`swarm seed ${seed}, ${world.config.mode}: trace ${hashOf(world)}, state ${stateKey(world)}`);
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(GOLDEN);
});
