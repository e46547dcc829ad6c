import { spawnSync } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { openBuild, openCheckout } from '../../scripts/planted-bugs/builds.ts';
import { readPlantedBugs } from '../../scripts/planted-bugs/planted-bug.ts';
import { sampleOf } from '../support/sample.ts';

test("each planted bug's scenario fails with the bug, and passes without it", () => {
  const ids = sampleOf(readPlantedBugs(), 1).map(({ id }) => id);
  const command = [
    '--import',
    './test/support/use-typescript.mjs',
    'scripts/planted-bugs/main.ts',
    '--scenarios',
    ...ids,
  ];

  const { stdout, stderr, status } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  const lines = stdout.trimEnd().split('\n');
  expect(lines.map((line) => line.replace(/ +/, ' '))).toEqual(
    ids.map((id) => `${id} fails with the bug, and passes without it`),
  );

  expect({ stderr, status }).toEqual({ stderr: '', status: 0 });
});

test(
  "a run's hash depends on its seed and on what clients get, but not on earlier runs",
  { tags: ['release'] },
  async () => {
    const checkout = openCheckout();
    const edit = {
      file: 'src/zookeeper/client/client-cnxn.ts',
      old: "type: 'client-returned',",
      new: "type: 'client-returned', extra: 1,",
    };

    const [unedited, edited] = await Promise.all([openBuild(checkout, []), openBuild(checkout, [edit])]);
    onTestFinished(() => [unedited, edited].forEach(({ close }) => close()));
    const [first, second, again] = await Promise.all([1, 2, 1].map((seed) => unedited.call('runSeed', seed)));
    expect(again?.hash).toBe(first?.hash);
    expect(second?.hash).not.toBe(first?.hash);
    expect((await edited.call('runSeed', 1)).hash).not.toBe(first?.hash);
  },
);
