import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { huntJson } from '../../../src/cli/hunt/json.ts';
import { makeHuntPlan } from '../../../src/search/strategies/strategy.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { runNode, startNode } from '../../support/node-process.ts';

/** Writes a mutation that runs `code` when a vote for s5 arrives, and returns the arguments of a hunt with it. */
function huntWith(code: string, folder: string): string[] {
  const file = join(folder, 'mine.mjs');
  writeFileSync(
    file,
    `import { writeFileSync } from 'node:fs';
    const order = (a, b) => a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader;
    const to = (vote, mine) => { if (vote.leader === 5) { ${code} } return order(vote, mine) > 0; };
    export default { id: 'mine', edits: [{ layer: 'zab', set: 'voteBeats', to }] };`,
  );
  return ['hunt', '--bug', file, '--strategy', 'episodes', '--out', join(folder, 'found')];
}

const COMMAND = 'src/cli/zablab.mjs';

const saved = (folder: string) => huntJson.parse(JSON.parse(readFileSync(join(folder, 'found', 'hunt.json'), 'utf8')));

const WITH_S5 = Array.from({ length: 40 }, (_, i) => i + 1).filter(
  (seed) => makeHuntPlan('episodes', String(seed)).head.ensemble['servers'] === '5',
);
const [FIRST = 0, SECOND = 0] = WITH_S5;

test(
  'a hunt reports the seeds that crash, runs the others, and keeps the crashes when merged',
  { tags: ['release'] },
  async () => {
    const folder = newFolder();
    const junit = join(folder, 'junit.xml');
    const argv = [
      ...huntWith("throw new Error('oops');", folder),
      '--seeds',
      `1..${SECOND + 1}`,
      '--jobs',
      '1',
      '--junit',
      junit,
    ];

    const { code, out } = await zablab(argv);
    expect(out).toMatch(new RegExp(`Crash: [^]*oops\\n  seeds ${FIRST}, ${SECOND}\\b`));
    expect(out).not.toContain('No violations');
    expect(code).toBe(1);
    expect(saved(folder)).toMatchObject({ runs: SECOND + 1, complete: true, notRun: [] });
    expect(readFileSync(junit, 'utf8')).toContain('<failure type="crash"');
    const merged = await zablab(['hunt', '--json', '--merge', join(folder, 'found')]);
    expect(JSON.parse(merged.out).aborted).toEqual(saved(folder).aborted);
  },
);

test('a hunt reports an endless loop with its seed and continues', { tags: ['release'] }, () => {
  const folder = newFolder();
  const argv = [...huntWith('for (;;);', folder), '--seeds', `${FIRST}..${SECOND - 1}`, '--jobs', '1'];
  const { status, stdout } = runNode([COMMAND, ...argv]);
  expect(stdout).toMatch(new RegExp(`Hang: [^]*voteBeats\\s+doesn't[^]*\\n  seed ${FIRST} `));
  expect(status).toBe(1);
  expect(SECOND - FIRST).toBeGreaterThan(1);
  expect(saved(folder)).toMatchObject({ runs: SECOND - FIRST, complete: true });
});

test('SIGTERM ends a hunt whose worker thread is in an endless loop', { tags: ['release'] }, async () => {
  const folder = newFolder();
  const mark = join(folder, 'looping');
  const argv = [
    ...huntWith(`writeFileSync(${JSON.stringify(mark)}, ''); for (;;);`, folder),
    '--seeds',
    `${FIRST}..${FIRST + 15}`,
    '--jobs',
    '2',
  ];

  const child = startNode([COMMAND, ...argv], { stdio: 'ignore' });
  while (!existsSync(mark)) await pause(50);
  child.kill('SIGTERM');
  expect(await once(child, 'exit')).toEqual([1, null]);
  expect(saved(folder)).toMatchObject({ complete: false, aborted: [{ kind: 'hang', seeds: [FIRST] }] });
});

test(
  'a second Ctrl-C ends a hunt with one job before its endless loop is detected',
  { tags: ['release'] },
  async ({ onTestFinished }) => {
    const folder = newFolder();
    const mark = join(folder, 'looping');
    const loop = `writeFileSync(${JSON.stringify(mark)}, ''); for (;;);`;
    const child = startNode([COMMAND, ...huntWith(loop, folder), '--seeds', `${FIRST}..${FIRST + 15}`, '--jobs', '1']);
    onTestFinished(() => void child.kill('SIGKILL'));
    let out = '';
    child.stdout.on('data', (chunk) => (out += String(chunk)));
    while (!existsSync(mark)) await pause(50);

    // Two signals of the same kind could merge into one.
    for (const signal of ['SIGINT', 'SIGTERM'] as const) child.kill(signal);
    expect([...(await once(child, 'close')), out]).toEqual([130, null, '']);
  },
);
