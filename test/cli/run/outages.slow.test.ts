// `zablab run` with a map of outages, in the built command, because its runs need worker threads.

import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { experimentJson } from '../../../src/cli/experiment/experiment-json.ts';
import { listWorseCells, readBaseline } from '../../../src/cli/outages/baseline.ts';
import type { CellJson } from '../../../src/cli/outages/cell-json.ts';
import { zablab, type Ran } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { runNode } from '../../support/node-process.ts';

const MAP = resolve('test/kept/experiment-outages.yaml');
const BASELINE = resolve('test/kept/experiment-outages.json');
const LAUNCHER = resolve('src/cli/zablab.mjs');
let folder = '';

beforeAll(() => {
  folder = newFolder();
  built('--version'); // Rebuilds the bundle if it is out of date.
});

function built(...argv: string[]): Ran {
  const { status, stdout, stderr } = runNode([LAUNCHER, ...argv], { cwd: folder });
  return { code: status ?? -1, out: stdout, err: stderr };
}

test('any number of jobs gives the same map, and a run replays from its command', { tags: ['release'] }, () => {
  const [one, three] = ['1', '3'].map((jobs) => {
    const { out } = built('run', MAP, '--json', '--jobs', jobs, '--baseline', BASELINE);
    return { ...experimentJson.parse(JSON.parse(out)), wallMs: 0 };
  });
  expect(three).toEqual(one);
  expect(one).toMatchObject({ ok: true, worse: [] });

  const { replay, leader } = one!.runs[0]!;
  const { code, out } = built(...replay.split(' ').slice(1));
  expect([code, out]).toEqual([
    0,
    expect.stringMatching(new RegExp(`s1 +loses power[^]*${leader} +is now the leader`)),
  ]);
});

test('a worse cell fails against the baseline, and the map saves as SVG', () => {
  writeFileSync(join(folder, 'x.yaml'), readFileSync(MAP, 'utf8').replace('servers: 3', 'servers: 2'));
  const { code, out } = built('run', 'x.yaml', '--baseline', BASELINE, '--plot', 'x.svg');

  expect(code).toBe(1);
  expect(out).toContain('Worse than the baseline: s1-off (now down)');
  expect(readFileSync(join(folder, 'x.svg'), 'utf8')).toContain('s2 loses power');
});

test('only these changes make a cell worse', () => {
  const [stored] = readBaseline(BASELINE);
  const cell = (outage: number, more = {}) => ({ ...stored!, leaders: { s1: { runs: 1, down: 0, outage } }, ...more });
  const why = (now: CellJson, before: CellJson | null): string | undefined =>
    listWorseCells([now], before === null ? [] : [before])[0]?.why;
  const down = cell(0, { verdict: 'down' });

  expect(why(down, cell(0))).toBe('now down');
  expect(why(down, null)).toBe('new, and down');
  expect(why(cell(0, { verdict: 'untried' }), cell(0))).toBe('no longer judged');
  expect(why(cell(0, { verdict: 'site-down', sitesDown: ['east'] }), cell(0))).toBe('now loses east');
  expect(why(cell(10_000), cell(5000))).toBe('its outage grew from 5 s to 10 s');

  const unchanged = [why(down, down), why(cell(0), null), why(cell(22_000), cell(12_000)), why(cell(4000), cell(0))];
  expect(unchanged).toEqual(Array(4).fill(undefined));
});

test('one cell says how often it went down, and names every cure that worked', { tags: ['release'] }, () => {
  writeFileSync(join(folder, 'usual.yaml'), 'outages: usual');
  expect(built('run', 'usual.yaml', '--set', 'faults=s1-s2-cut+s1-disk').out).toMatch(
    /Down in 10 of 10 runs that s1 led\.\nBack after: repair s1's disk .* mend s1-s2 /,
  );
});

test("one run's command to rerun it picks it again", async () => {
  const { out } = await zablab(['run', MAP, '--set', 'faults=s1-off', '--set', 'leader=s2']);
  expect(out).toMatch(/To rerun: .* --set faults=s1-off --set leader=s2 --seed 1 --preset 3\.10\.0/);
});

test.for([
  [['--set', 'faults=s1-of'], 's1-off'],
  [['--set', 'leader=s1'], 'Pick one with --set faults='],
  [['--baseline', 'package.json'], "doesn't have a map's cells"],
  [['--baseline', MAP], 'cells). Make one with `zablab run MAP --json > before.json`'],
  [['--csv', 'x.csv'], "doesn't work for a map"],
] as const)('%s is refused', async ([flags, message]) => {
  const { code, err } = await zablab(['run', MAP, ...flags]);
  expect([code, err]).toEqual([2, expect.stringContaining(message)]);
});

test('a whole fault can be a value, and its command picks it', { tags: ['release'] }, () => {
  const faults = 'vary:\n  fault: [{ kill: s1 }, { cut: s1 <> s2 }]\nshow: [s1 serving]\n';
  writeFileSync(join(folder, 'whole.yaml'), `${faults}script: [{ until: all serving }, $fault, { wait: 1s }]`);
  const { runs } = experimentJson.parse(JSON.parse(built('run', 'whole.yaml', '--json').out));

  expect(runs.map(({ values, measurements }) => [values['fault'], measurements['s1 serving']])).toEqual([
    ['{ kill: s1 }', 0],
    ['{ cut: s1 <> s2 }', 1],
  ]);
  expect(built('run', 'whole.yaml', '--set', 'fault={ kill: s1 }').out).toMatch(/s1 +is killed/);
});
