// DatadirCleanupManager: the files that it deletes, and that a server can start from the remaining ones.

import { expect, test } from 'vitest';
import { serverContextOf } from '../../../src/ensemble/views.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';

const WRITES = Array.from(
  { length: 40 },
  (_, i) => `  - alice: set /a ${i}\n  - until: all has applied 1.${i + 3}\n`,
).join('');

/** Returns the zxids in the names of s1's remaining files after many snapshots. */
function filesLeft(settings: string): { snapshots: number[]; logs: number[] } {
  const text = `name: purging
ensemble: { snapCount: 4${settings} }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /a x
${WRITES}  - wait: 3s
  - kill: all
  - start: all
  - until: all serving
expect: [same tree on all, /a = 39 on all]
`;

  const run = openRun(parseScenario(text, 'purging.yaml'), {});
  const result = runToEnd(run);
  expect(result.expectations.filter(({ ok }) => !ok)).toEqual([]);
  expect(result.properties.filter(({ status }) => status === 'violated')).toEqual([]);
  const names = serverContextOf(run.ensemble, 0).disk.names();
  const counters = (prefix: string): number[] =>
    names
      .flatMap((name) =>
        name.startsWith(prefix) && !name.endsWith('.tmp')
          ? [Number.parseInt(name.slice(prefix.length), 16) % 2 ** 32]
          : [],
      )
      .sort((a, b) => a - b);

  return { snapshots: counters('snapshot.'), logs: counters('log.') };
}

test('a purge keeps the newest snapshots and every log needed to replay from the oldest of them [DISK-32] [CFG-16]', () => {
  const all = filesLeft('');
  expect(all.snapshots.length).toBeGreaterThan(8);
  expect(all.logs[0]).toBe(1);
  const { snapshots, logs } = filesLeft(', purgeInterval: 1s, snapRetainCount: 4');
  expect(snapshots).toHaveLength(4);
  const [oldest = 0] = snapshots;
  const [first = 0, second = 0] = logs;
  expect([first <= oldest, second > oldest]).toEqual([true, true]);
});

/** s1 has more snapshots than a purge keeps, and is stalled at the first deletion of the purge that follows its restart. */
const STALLED_PURGE = `name: a sync during a purge
ensemble: { snapCount: 2, purgeInterval: 1h }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - repeat: 10
    do: [{ alice: create -s /a }, { wait: 20ms }]
  - kill: s1
  - start: s1
  - until: s1 noted purged
  - stall: { server: s1, thread: PurgeTask }
  - wait: 2s
  - check: s1 not serving
`;

test.for([
  ['ends', ''],
  ['fails', '  - disk: { server: s1, fail: delete }\n'],
])('a sync waits until the purge that has begun %s', ([, fault]) => {
  const text = `${STALLED_PURGE}${fault}  - unstall: { server: s1, thread: PurgeTask }\n  - until: s1 serving\n    within: 1s\n`;
  expect(runToEnd(openRun(parseScenario(text, 'purging.yaml'), {})).ok).toBe(true);
});
