// A claim that a test never checks fails its process.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { forSeeds } from '../../src/library/for-seeds.ts';
import { newFolder } from '../support/folder.ts';
import { runNode } from '../support/node-process.ts';

const LOSE_REPLY = { client: 'alice', op: 'create', path: '/job' } as const;
const FAULT = `sim.fault({ 'lose-reply': ${JSON.stringify(LOSE_REPLY)} })`;
const create = (sim: string, path: string): string =>
  `await ${sim}.run(() => ${sim}.clients.alice.create('${path}').catch(() => {}))`;

const CASES: readonly (readonly [body: string, fails: boolean])[] = [
  [`${FAULT}; ${create('sim', '/other')}`, true],
  [FAULT, true],
  [`${FAULT}; sim.fork()`, true],
  [`sim.eventually('never', () => false, 5000); await sim.advance(10)`, true],
  [`sim.always('s1 runs', () => sim.server('s1').state !== 'down'); sim.kill('s1')`, true],
  [`simulate({ scenario: 'script: [wait: 1min, check: all serving]' })`, true],
  [`simulate({ scenario: 'script: [wait: 1min, until: all serving]' })`, false],
  [`${FAULT}; ${create('sim', '/job')}`, false],
  [`${FAULT.replace('}', ', optional: true }')}; sim.addClient('bob'); await sim.advance(10)`, false],
  [`${FAULT}; const fork = sim.fork(); ${create('fork', '/job')}`, false],
  [`const fork = sim.fork(); ${FAULT.replace('sim', 'fork')}; fork.eventually('never', () => false, 5000)`, false],
  [`${FAULT}; await sim.until(() => false, 10).catch(() => {})`, false],
  [`sim.eventually('already', () => true, 5000)`, false],
];

test('the process fails for exactly the simulations that left a claim unchecked', () => {
  const source = [
    `import { simulate } from '${pathToFileURL('src/library/simulate.ts').href}';`,
    ...CASES.map(([body]) => `{ const sim = simulate({ clients: ['alice'] }); ${body}; }`),
  ];
  const file = join(newFolder(), 'claims.mjs');
  writeFileSync(file, source.join('\n'));

  const { status, stderr } = runNode([file]);
  const failed = [...stderr.matchAll(/FAILED\. The simulation at .*claims\.mjs:(\d+)/g)].map(([, line]) =>
    Number(line),
  );
  expect(
    failed.toSorted((a, b) => a - b),
    stderr,
  ).toEqual(CASES.flatMap(([, fails], i) => (fails ? i + 2 : [])));
  expect(status).toBe(1);
  expect(stderr).toMatch(/Zablab: The simulation at .* hasn't seen "never" become true, and nothing is advancing it/);
});

test('forSeeds fails a fault that fires in no seed, although each has a drawn fault', async () => {
  const search = forSeeds(2, { clients: ['alice'], faults: ['pause'] }, async (sim) => {
    sim.fault({ 'lose-reply': LOSE_REPLY });
    await sim.advance(30_000);
  });
  await expect(search).rejects.toThrow('never fired');
});
