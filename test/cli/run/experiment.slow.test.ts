// `zablab run` with an experiment, in the built command, because its runs need worker threads.

import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { deflateRawSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { experimentJson } from '../../../src/cli/experiment/experiment-json.ts';
import { runJson, runsJson } from '../../../src/cli/run/run-json.ts';
import { runExperiment } from '../../../src/index.ts';
import { zablab, type Ran } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { runNode, startNode } from '../../support/node-process.ts';
import { sampleOf } from '../../support/sample.ts';

const TEXT = readFileSync('test/kept/experiment.yaml', 'utf8');
const LAUNCHER = resolve('src/cli/zablab.mjs');
let folder = '';

beforeAll(() => {
  folder = newFolder();
  writeFileSync(join(folder, 'x.yaml'), TEXT);
  built('--version'); // Rebuilds the bundle if it is out of date.
});

function built(...argv: string[]): Ran {
  const { status, stdout, stderr } = runNode([LAUNCHER, ...argv], { cwd: folder });
  return { code: status ?? -1, out: stdout, err: stderr };
}

test('any number of jobs gives the same table, CSV, and plot, and so does the library', async () => {
  // The library runs one job, so CI starts the command only with three.
  const [three, ...others] = sampleOf(['3', '1'], 1).map((jobs) => ({
    ...built('run', 'x.yaml', '--jobs', jobs, '--csv', 'x.csv', '--plot', 'x.svg'),
    files: ['x.csv', 'x.svg'].map((name) => readFileSync(join(folder, name), 'utf8')),
  }));

  for (const other of others) expect(other).toEqual(three);
  expect(three).toMatchObject({ code: 1, err: '' });
  await expect(three!.out).toMatchFileSnapshot('../../golden/cli/run-experiment.txt');
  const result = await runExperiment(TEXT);
  expect([result.csv(), result.svg()]).toEqual(three!.files);
  expect(result.svg()).toMatch(/Paused: s3[^]*becomes the leader[^]*Confirmed after/);
});

test('the command beside each run repeats exactly that run', { tags: ['release'] }, async () => {
  const { runs } = experimentJson.parse(
    JSON.parse(built('run', 'x.yaml', '--json', '--preset', '3.9.1', '--seeds', '5..6').out),
  );
  expect(new Set(runs.map(({ traceHash }) => traceHash)).size).toBe(4);
  for (const { replay, traceHash, measurements, ok } of runs) {
    const argv = replay.replace('x.yaml', '-').split(' ').slice(1);
    const again = runJson.parse(JSON.parse((await zablab([...argv, '--json'], { stdin: TEXT })).out));
    expect(again).toMatchObject({ traceHash, measurements, ok, replay: argv.join(' ').replace(/^/, 'zablab ') });
  }
});

test('the run of each seed settles', { tags: ['release'] }, () => {
  const file = join(newFolder(), 'early.yaml');
  writeFileSync(file, 'script: [until: all serving, power-loss: followers]\nexpect: [leader serving]');
  const { code, out } = built('run', file, '--seeds', '1..3', '--jobs', '1');

  expect(code).toBe(1);
  expect(out).toContain('leader serving');
});

test("a folder's experiments run in full, and count as one result each", { tags: ['release'] }, () => {
  const { code, out } = built('run', '.', '--json', '--set', 'fault=kill');
  const { runs, experiments } = runsJson.parse(JSON.parse(out));
  expect([code, runs.length, experiments.map((each) => each.runs.length)]).toEqual([0, 0, [3]]);
});

test('Ctrl-C prints the runs so far, spread evenly over the settings', { tags: ['release'] }, async () => {
  for (let waitMs = 1500; ; waitMs *= 2) {
    const child = startNode([LAUNCHER, 'run', 'x.yaml', '--seeds', '1..50000', '--jobs', '1', '--json'], {
      cwd: folder,
    });
    let out = '';
    child.stdout.on('data', (bytes: Buffer) => (out += bytes.toString()));
    await pause(waitMs);
    child.kill('SIGINT');
    const [code] = (await once(child, 'close')) as [number | null];
    // A busy machine may not have finished any run yet.
    if (!out.includes('traceHash') && waitMs < 60_000) continue;

    const { complete, ok, answer, runs } = experimentJson.parse(JSON.parse(out));
    expect([code, complete, ok, answer.slice(0, 7)]).toEqual([130, false, false, 'So far,']);
    expect(runs.filter(({ values }) => values['fault'] === 'kill')).toHaveLength(Math.ceil(runs.length / 2));
    return;
  }
});

test.for([
  ['run - --seeds 20', 'Write --seeds 1..20 for that many seeds, or --seed 20 for just that one'],
  ['run - --seeds 1..2 --seed 1', "can't be combined with --seeds"],
  ['run - --seeds 1..50001', 'the limit is 100,000 runs'],
  ['run - --set falt=kill', 'unknown variable "falt": did you mean fault?'],
  ['run - --set fault', 'For example: --set fault=kill'],
  ['run - --set fault=kill,paws', '(with fault=paws)'],
  ['run - --plot x.png', 'must end in .svg'],
  ['run - --level detail', 'Pick one with just --set fault=kill --seed 1'],
  ['run basics/watch --set a=1', 'this scenario has no "vary"'],
  ['explain -', 'has 2 settings, but this command takes only one. Pick one with --set fault=kill'],
  ['hunt -', 'Pick one with --set fault=kill'],
  ...['shrink -', 'explore -', 'replay -', 'serve -'].map((command) => [command, 'keep one value for each variable']),
])('%s says what to do', async ([command, advice]) => {
  const { code, out, err } = await zablab(command!.split(' '), { stdin: TEXT });
  expect(err).toContain(advice);
  expect([code, out]).toEqual([2, '']);
});

test("the library stops when it's told to, and each run's scenario opens as a link", async () => {
  const stop = new AbortController();
  const onProgress = (done: number): void => (done === 2 ? stop.abort() : undefined);
  const { complete, runs } = await runExperiment(TEXT, { seeds: '4..9', signal: stop.signal, onProgress });
  expect([complete, runs.map(({ values, seed }) => `${values['fault']} ${seed}`)]).toEqual([
    false,
    ['kill 4', 'pause 4'],
  ]);

  const { scenario, traceHash } = runs[1]!;
  const { out } = await zablab(['run', `#t=${deflateRawSync(scenario).toString('base64url')}`, '--json']);
  expect(JSON.parse(out)).toMatchObject({ seed: '4', traceHash });
});
