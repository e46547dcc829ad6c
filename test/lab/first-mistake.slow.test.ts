// A grade starts with one wrong call, its arguments, its worst result, and its run.

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { gradeInSandbox } from '../../src/lab/sandbox/grade-task.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { gradeOf, solutionOf } from './solutions.ts';

const starterOf = (lab: string): string => requireLab(lab, 'test').files['starter.ts']!;

async function report(lab: string, source: string, ...flags: string[]): Promise<string> {
  const folder = newFolder();
  writeFileSync(join(folder, `${lab}.ts`), source);
  const { out } = await zablab([
    'lab',
    'grade',
    folder,
    '--runs',
    '1',
    '--jobs',
    '1',
    '--out',
    join(folder, 'runs'),
    ...flags,
  ]);
  return out.replaceAll(/zablab run .*-(\d)\.yaml.*/g, 'zablab run $1.yaml');
}

test('the command shows one mistake, and the others only in detail', async () => {
  await expect(await report('sync', starterOf('sync'))).toMatchFileSnapshot('../golden/lab/first-mistake.txt');
  expect(await report('sync', starterOf('sync'), '--level', 'detail')).toMatch(
    /digest[^]*I-LOG: [^]*zablab run 4\.yaml/,
  );
});

test("the worst result is the one that a client would notice, although it isn't the first", async () => {
  const text = `name: A server with a gap becomes the leader
ensemble: { commitLogCount: 2, snapshotSizePermille: -1 }
clients: [{ name: alice, servers: s3 }]
script: [until: all serving, alice: create /a, kill: s2, { repeat: 5, do: [alice: create -s /b] }, start: s2, wait: 3s, kill: s3, wait: 3s]`;
  const task = {
    lab: 'sync',
    source: starterOf('sync'),
    file: 'sync.ts',
    scenarios: [{ file: 'public-1.yaml', text }],
    seed: 0,
    seeds: 1,
  };
  const [mark] = (await gradeInSandbox(task)).marks;
  expect([mark?.why[1], mark?.summary?.[1]]).toEqual([
    expect.stringContaining('skipped'),
    expect.stringContaining('without committed'),
  ]);
});

test('an error comes with the call that threw it, in public runs, hidden runs, and samples', async () => {
  const source = 'export function planSync({ committedLog }) { return committedLog[999].zxid; }';
  const { marks } = await gradeOf('sync', source, 1);
  expect(marks.map(({ call }) => /committedLog: (.*)/.exec(call ?? '')?.[1])).toEqual([
    ...Array(5).fill('[]'),
    '[1.101 to 1.600]',
  ]);
});

test("a syntax error isn't blamed on a test", async () => {
  expect(await report('vote', 'const x = ;')).toMatch(/Fix this first:\n.*syntax error/);
});

test('a misspelled field comes before its symptoms', { tags: ['release'] }, async () => {
  const out = await report('vote', solutionOf('vote').replaceAll('.peerEpoch', '.epoch'));
  expect(out).toMatch(
    /Fix this first.*\n.*no such field[^]*candidate: \{ leader: \d, zxid: \d\.\d, electionEpoch: \d+, peerEpoch: \d \}/,
  );
});

test("a lock that uses zkCli's name for a Stat's field is told its line", async () => {
  const source = `export const release = async () => {}, guardedSet = release;
    export const acquire = async (zk, root) => zk.create(root + '/' + zk.name + (await zk.exists('/')).dataVersion);`;
  expect(await report('lock', source)).toMatch(
    /Fix this first.*\n.*lock\.ts:2: a Stat has no field "dataVersion"\. Did you mean version\?/,
  );
});

test("a lock's mistake names the call's arguments", async () => {
  const { marks } = await gradeOf('lock', starterOf('lock'), 1);
  expect(marks[0]?.call).toMatch(/^acquire was called with\n {2}zk.name: "bob-\d+"\n {2}root: "\/\S+"$/);
});

test('a needless snapshot is the wrong call if a scenario expects a DIFF', async () => {
  const { marks } = await gradeOf('sync', "export const planSync = () => ({ mode: 'SNAP' });", 1);
  expect(marks[1]?.summary?.[0]).toContain('but DIFF with 1.3 to 1.5 is enough');
});

test("another valid tie-break isn't blamed for a wrong quorum", async () => {
  const source = solutionOf('vote', [
    ['candidate.leader > mine.leader', 'candidate.leader < mine.leader'],
    ['> voters.length / 2', '>= voters.length / 2'],
  ]);
  expect((await gradeOf('vote', source, 1)).marks[2]?.call).toMatch(/^containsQuorum/);
});

test("under a lab's `npm test`, advice puts its flags where npm passes them on", async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('npm_lifecycle_event', 'test');
  vi.stubEnv('npm_lifecycle_script', 'tsc -p . && zablab lab grade . --out runs');
  expect(await report('sync', starterOf('sync'))).toContain('in full, run npm test -- --level detail');
});

test("a failing run's replay says whose code it runs, and that it's a copy", { tags: ['release'] }, async () => {
  const runs = newFolder();
  await report('vote', starterOf('vote'), '--out', runs);
  const file = join(
    runs,
    readdirSync(runs).find((name) => name.endsWith('-1.yaml'))!,
  );

  const { out } = await zablab(['run', file]);
  expect(out).toMatch(/passes without your voteBeats/);
  expect(out).toContain('the code that is saved in the scenario');

  const withoutCode = await zablab(['run', file, '--bug', 'none', '--until', '1ms']);
  expect(withoutCode.code).toBe(1);
  expect(withoutCode.out).not.toContain('saved in the scenario');
});
