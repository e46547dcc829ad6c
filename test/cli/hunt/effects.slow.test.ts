// What a hunt says about the runs that a change affected.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { huntJson, type HuntJson } from '../../../src/cli/hunt/json.ts';
import { tenthsText } from '../../../src/text/time.ts';
import { zablab } from '../../support/command-line.ts';
import { buildWith } from '../../support/edited-build.ts';
import { newFolder, savedAs } from '../../support/folder.ts';

const hunt = (...flags: string[]) => zablab(['hunt', ...flags, ...(flags.includes('--merge') ? [] : ['--jobs', '1'])]);
const jsonOf = async (...flags: string[]): Promise<HuntJson> =>
  huntJson.parse(JSON.parse((await hunt(...flags, '--json')).out));

function bugFile(code: string): string {
  const file = join(newFolder(), 'mine.mjs');
  writeFileSync(file, code);
  return file;
}

test('a rule that no run consults is inconclusive, and the suggested command finds its bug', async () => {
  const { code, out } = await hunt('--bug', bugFile('export const exitsWhenNotTruncated = false;'), '--runs', '2');
  expect(code).toBe(0);
  expect(out).toMatch(
    /^Inconclusive: .* your change .*\nThe rule exitsWhenNotTruncated was consulted in none of 2 runs\./,
  );

  expect(out).not.toContain('Tested');

  const suggested = await jsonOf(.../zablab hunt (.*)/.exec(out)![1]!.split(' '), '--no-shrink');
  expect(suggested).toMatchObject({ found: [{ seed: 1 }], effects: [{ rules: [{ consulted: 1 }] }], untested: [] });
});

test("a rule that has an effect doesn't hide one that was never tested", async () => {
  const junit = join(newFolder(), 'junit.xml');
  const bug = bugFile('export const needsSnapshotAfter = () => true, sequenceWraps = false;');
  const { code, out } = await hunt('--bug', bug, '--runs', '1', '--no-shrink', '--junit', junit);
  expect(code).toBe(0);
  expect(out).toMatch(/^Inconclusive: .* your change to sequenceWraps affected/);
  expect(readFileSync(junit, 'utf8')).toMatch(/<skipped .*sequenceWraps/);

  const advised = await hunt(
    .../zablab hunt (.* --from-script)/.exec(out)![1]!.split(' '),
    '--runs',
    '1',
    '--no-shrink',
  );

  expect(advised).toMatchObject({ code: 1, err: '' });
  expect(advised.out).toMatch(/^1 run in \d/m);
});

test(
  'a change that affects runs and survives them is tested, and its counts survive resuming and merging',
  { tags: ['release'] },
  async () => {
    const bug = [
      '--bug',
      bugFile('export const needsSnapshotAfter = () => true, epochNeedsQuorum = true;'),
      '--no-shrink',
    ];

    const [early, late] = [newFolder(), newFolder()];
    const { effects } = await jsonOf(...bug, '--runs', '2');
    await hunt(...bug, '--runs', '1', '--out', early);
    await hunt(...bug, '--seeds', '2..2', '--out', late);

    expect((await jsonOf('--merge', late, early, late)).effects).toEqual(effects);
    expect((await jsonOf(...bug, '--runs', '2', '--out', early, '--resume')).effects).toEqual(effects);
    expect((await hunt('--merge', early)).out).toMatch(
      /^No violations found\.\nTested mine@[^]* 2 of 2 runs, and gave a different answer in 2\./,
    );
  },
);

test("runs that were saved without counts don't pass for runs without an effect", async () => {
  const folder = newFolder();
  cpSync('test/kept/hunt-effects-0.9.0', folder, { recursive: true });
  expect(await jsonOf('--merge', folder)).toMatchObject({
    against: { runs: 2 },
    untested: [{ suggestion: { scenario: 'bugs/zookeeper-3701' } }],
  });

  const file = join(folder, 'hunt.json');
  const added = ['effects', 'against', 'wallMsTotal'];
  writeFileSync(
    file,
    JSON.stringify(JSON.parse(readFileSync(file, 'utf8')), (key, value) => (added.includes(key) ? undefined : value)),
  );

  expect((await hunt('--merge', folder)).out).not.toMatch(/consulted|Inconclusive/);

  const later = newFolder();
  await hunt('--bug', 'ZOOKEEPER-3701', '--seeds', '3..3', '--strategy', 'varied', '--out', later);
  expect((await hunt('--merge', folder, later)).out).toContain('none of the 1 counted run.');

  const resumed = await hunt('--bug', 'ZOOKEEPER-3701', '--runs', '3', '--out', folder, '--resume');
  expect(resumed.out).toContain('none of 3 runs.');
});

test('the closing line gives the whole time', { tags: ['release'] }, async () => {
  const folder = newFolder();
  const small = savedAs('small.yaml', 'name: Small\nensemble: { servers: 1 }\nclients: [alice]\n');
  const { out } = await hunt(small, '--bug', 'ephemerals-not-deleted', '--runs', '9', '--out', folder);
  const { found, wallMs, wallMsTotal } = huntJson.parse(JSON.parse(readFileSync(join(folder, 'hunt.json'), 'utf8')));
  expect(found).toMatchObject([{ shrunk: true }]);
  expect(wallMsTotal).toBeGreaterThan(wallMs);
  expect(out).toContain(`events in ${tenthsText(wallMsTotal * 1000)}\n`);
});

test('--against is inconclusive for an edit that no run reaches', { tags: ['release'] }, async () => {
  const { folder } = buildWith('zab/sync-with-leader.ts', 'ctx.decide.zab.exitsWhenNotTruncated', 'false');
  const { code, out } = await hunt('--runs', '2', '--against', folder);
  expect(code).toBe(0);
  expect(out).toMatch(/^Inconclusive: .*\nYour change affected none of 2 runs\.[^]*SCENARIO --from-script --against /);

  // Each of these runs ends its chunk in the other build, because it violates an invariant there.
  const reached = await hunt(
    'bugs/zookeeper-3701',
    '--bug',
    'none',
    '--from-script',
    '--seeds',
    '5..6',
    '--no-shrink',
    '--against',
    folder,
  );

  expect(reached.out.split('\n', 2)).toEqual([
    'No violations found. The original violates an invariant in 2 of 2 runs (first at seed 5), and your change in none.',
    'Your change affected 2 of 2 runs (first at seed 5).',
  ]);
});

test('--against says so if the other checkout has the edit too', { tags: ['release'] }, async () => {
  const { out } = await hunt('--runs', '1', '--against', '.');
  expect(out).toContain('The checkout in . has the same code');
  expect(out).not.toContain('SCENARIO');
});

test("--against refuses a folder that can't repeat the runs", async () => {
  const { folder } = buildWith('zab/sync-with-leader.ts', 'ctx.decide.zab.exitsWhenNotTruncated', 'false');
  const withoutHashes =
    "import { parentPort } from 'node:worker_threads'; parentPort.on('message', () => parentPort.postMessage({}));";
  writeFileSync(join(folder, 'dist/cli/hunt-worker.js'), withoutHashes);
  expect(await hunt('--runs', '1', '--against', folder)).toMatchObject({
    code: 2,
    err: expect.stringMatching(/no\s+trace\s+hashes/),
  });

  writeFileSync(join(folder, 'src/cli/zablab.mjs'), "console.log('0.12.0');");
  for (const command of [['hunt'], ['explain', 'basics/first-steps']]) {
    expect(await zablab([...command, '--against', folder])).toMatchObject({
      code: 2,
      err: expect.stringMatching(/version\s+0\.12\.0[^]*git\s+worktree/),
    });
  }

  expect(await hunt('--against', newFolder())).toMatchObject({ code: 2, err: expect.stringContaining('zablab.mjs') });
});
