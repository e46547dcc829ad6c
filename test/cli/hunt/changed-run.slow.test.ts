// What a hunt saves and says about a change that alters runs.

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explainJson } from '../../../src/cli/explain/explain-json.ts';
import { huntJson, type HuntJson } from '../../../src/cli/hunt/json.ts';
import { zablab } from '../../support/command-line.ts';
import { buildWith } from '../../support/edited-build.ts';
import { newFolder, savedAs } from '../../support/folder.ts';
import { runNode } from '../../support/node-process.ts';

const hunt = (...flags: string[]) => zablab(['hunt', ...flags, ...(flags.includes('--merge') ? [] : ['--jobs', '1'])]);
const jsonOf = async (...flags: string[]): Promise<HuntJson> =>
  huntJson.parse(JSON.parse((await hunt(...flags, '--json')).out));
const printed = (command: string, out: string): string[] =>
  new RegExp(`^ {2}zablab (${command} .*)`, 'm').exec(out)![1]!.split(' ');
const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');

const smallScenario = (): string => savedAs('small.yaml', 'name: Small\nensemble: { servers: 1 }\nclients: [alice]\n');

function bugFlags(code: string): string[] {
  const file = join(newFolder(), 'mine.mjs');
  writeFileSync(file, code);
  return ['--bug', file];
}

test(
  'an edit that changes a stat is saved as a short run, and the printed command shows the same difference',
  { tags: ['release'] },
  async () => {
    const { folder } = buildWith(
      'server/tree/znode.ts',
      'numChildren: node.children.length',
      'numChildren: node.children.length + 1',
    );

    const out = newFolder();
    const shown = await hunt(smallScenario(), '--against', folder, '--runs', '1', '--out', out);
    expect(shown.code).toBe(0);
    expect(shown.out).toMatch(/With your change .* with \S*numChildren 0\n {2}Without it .* with \S*numChildren 1\n/);

    const { changedRun } = await jsonOf('--merge', out);
    expect(changedRun).toMatchObject({
      change: 'edit',
      seed: 1,
      repro: readFileSync(join(out, 'changed-1.yaml'), 'utf8'),
    });

    expect(changedRun?.deviations).toBeLessThan(4);
    const explained = await zablab([...printed('explain', shown.out), '--json']);
    expect([explained.code, explainJson.parse(JSON.parse(explained.out)).against?.client]).toEqual([
      0,
      changedRun?.difference,
    ]);

    expect(await zablab(['run', out])).toMatchObject({ code: 0, err: '' });

    // Without the other checkout, a resumed hunt can only keep the run.
    expect((await jsonOf(smallScenario(), '--runs', '2', '--out', out, '--resume')).changedRun).toEqual(changedRun);

    rmSync(join(folder, 'dist/cli/probe.js'));
    expect(await hunt('--against', folder, '--runs', '1')).toMatchObject({
      code: 2,
      err: expect.stringContaining('probe.js'),
    });
  },
);

test(
  "a changed rule's run is saved by the printed command, merged, and replaced when the hunt is resumed",
  { tags: ['release'] },
  async () => {
    const flags = [...bugFlags('export const rearmsWatches = false;'), '--invariant', 'I-LEAD', '--no-shrink'];
    const shown = await hunt(...flags, '--seeds', '2..3');
    expect(shown.code).toBe(0);

    const [out, other] = [newFolder(), newFolder()];
    const { changedRun } = await jsonOf(...printed('hunt', shown.out).slice(1, -1), out, '--no-shrink');
    expect(changedRun).toMatchObject({ change: 'rules', seed: 3, includesCode: true, difference: { kind: 'client' } });
    expect(shown.out).toContain(changedRun?.difference.unchanged?.text);
    expect(shown.out.split('The first event that differs:')[1]).toContain(changedRun?.firstEvent?.unchanged?.text);

    await hunt(...flags, '--seeds', '2..2', '--out', other);
    expect((await jsonOf('--merge', other, out)).changedRun).toEqual(changedRun);
    await hunt(...flags, '--seeds', '1..3', '--out', out, '--resume');
    expect(readdirSync(out).toSorted()).toEqual(['changed-1.yaml', 'hunt.json']);
  },
);

test('explain says what a client sees differently in a run that violates nothing', async () => {
  const stdin = 'clients: [alice]\nuntil: 3s\nscript: [{ alice: create /a, async: true }]';
  const flags = bugFlags('export const commits = () => false;');
  const { code, out } = await zablab(['explain', '-', ...flags], { stdin });
  expect([code, out]).toEqual([
    0,
    expect.stringMatching(/^Client alice sees something else:\n {2}with .*\n {2}without .* is connected/),
  ]);

  expect((await zablab(['explain', '-', ...flags, '--level', 'detail'], { stdin })).out).not.toMatch(/\b(bug|fix)\b/);
});

test(
  'a finding says whether the other checkout has it too, and no longer counts consulted rules',
  { tags: ['release'] },
  async () => {
    const flags = ['--bug', 'commit-with-minority', '--runs', '9', '--no-shrink'];
    const harmless = buildWith('zab/sync-with-leader.ts', 'ctx.decide.zab.exitsWhenNotTruncated', 'false').folder;
    const { out } = await hunt(...flags, '--against', harmless);
    expect(oneLine(out)).toMatch(/also violates I-\w+ in this run/);
    expect(out).not.toMatch(/consulted|makes the difference/);
    expect((await hunt('--runs', '1')).out).toContain('add `--against`');
  },
);

test("an installed package's finding says that the other checkout doesn't have it", { tags: ['release'] }, () => {
  // The copy is like an installed package, and has a bug of its own.
  const edited = buildWith(
    'server/tree/znode.ts',
    'numChildren: node.children.length',
    'numChildren: node.children.length + 1',
  ).folder;

  const huntThere = (...more: string[]): string =>
    oneLine(
      runNode([join(edited, 'src/cli/zablab.mjs'), 'hunt', '--runs', '1', '--jobs', '1', '--no-shrink', ...more])
        .stdout,
    );

  expect(huntThere('--against', '.', '--out', newFolder())).toMatch(
    /in \. doesn't violate I-\w+ in this run.* zablab explain \S+ --against \./,
  );

  expect(huntThere()).toMatch(/^(?!.*--against).*false alarm/);
  expect(huntThere('--invariant', 'I-LEAD')).toMatch(/^No violations found(?!.*--against)/);
});

test('a rule that every run consults gets a scenario only if it changes that one', async () => {
  const suggestionFor = async (code: string) =>
    (await jsonOf(...bugFlags(code), '--runs', '2', '--no-shrink')).untested?.[0]?.suggestion;
  expect(await suggestionFor('export const commits = (isQuorum, acks) => isQuorum || acks.length >= 9;')).toBeNull();
  expect(await suggestionFor('export const cachesSyncedTxns = false;')).toMatchObject({ rule: 'cachesSyncedTxns' });
});
