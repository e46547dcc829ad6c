// A map of outages: its faults, its runs, and its verdicts.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hasConnectedMajority } from '../../src/ensemble/health.ts';
import { describeCell, describeHeadline, describeOtherCells } from '../../src/experiment/outages/answer.ts';
import {
  defeatsMajority,
  listFailedRuns,
  listRuns,
  nameRun,
  summarizeCells,
  type MapCell,
} from '../../src/experiment/outages/cells.ts';
import { readLayout, withLayout } from '../../src/experiment/outages/layout.ts';
import { parseOutageMap, type OutageMap } from '../../src/experiment/outages/map.ts';
import { measureOutage } from '../../src/experiment/outages/measure.ts';
import { findOpening, type PlayedOpenings } from '../../src/experiment/outages/openings.ts';
import { writeRunText } from '../../src/experiment/outages/run-text.ts';
import { NEWEST_RELEASE } from '../../src/mutations/releases.ts';
import { drawCells, openMapRun, READY_MAP_FILE, runMap, THREE_SITES } from '../generated/ready-map.ts';
import { runText } from '../support/run-text.ts';
import { everyNth, repeats } from '../support/sample.ts';

const parse = (text: string): OutageMap => parseOutageMap(text, 'map.yaml');
const only = (map: OutageMap, ...cells: string[]): OutageMap => ({
  ...map,
  cells: cells.map((cell) => cell.split('+')),
});
const ledBy = (map: OutageMap, leader: string): OutageMap => ({
  ...map,
  leaders: map.leaders.filter(({ name }) => name === leader),
});
const judge = (map: OutageMap) => summarizeCells(map, runMap(map));
const idsOf = (text: string): string[] => parse(text).faults.map(({ id }) => id);

test('the stored map is current, and has twelve pairs with a cause', () => {
  const stored: { map: OutageMap; cells: MapCell[] } = JSON.parse(readFileSync(READY_MAP_FILE, 'utf8'));
  const map = parseOutageMap(THREE_SITES, 'scenario');
  expect(stored.map, 'run `npm run generate`').toEqual(map);

  const withoutCures = stored.cells.filter(({ cures }) => cures === null);
  const sample = everyNth(withoutCures, 24);
  expect(judge({ ...map, cells: sample.map(({ faults }) => faults) }), 'run `npm run generate`').toEqual(sample);
  expect(stored.cells.filter(defeatsMajority).map(({ cause }) => cause !== null)).toEqual(Array(12).fill(true));
});

test('a map lists its faults, and leaves out a pair in which one covers the other', () => {
  const { faults, cells, leaders, preset } = parse(THREE_SITES);
  const names = cells.map((cell) => cell.join('+'));

  expect([faults.length, cells.length - faults.length, leaders.length, preset]).toEqual([15, 86, 5, NEWEST_RELEASE]);
  expect(names).toEqual(expect.arrayContaining(['mid-west-cut+s1-off', 's1-off+s2-disk', 'mid-west-cut+east-off']));
  for (const covered of ['s1-off+s1-disk', 's1-off+east-off', 'east-mid-cut+s3-off']) {
    expect(names).not.toContain(covered);
  }
});

test("the kinds can be chosen, observers have no faults, and the user's lines come last", () => {
  expect(idsOf('ensemble: { servers: 2, observers: 1 }\noutages: [{ pause: s3 }, power, cut]')).toEqual([
    's1-s2-cut',
    's1-off',
    's2-off',
    'pause-s3',
  ]);
});

test.for([
  ['outages: site', 'no site has several voters'],
  ['outages: [{ kill: s9 }]', 's9'],
  ['outages: [{ kill: s1 }, { kill: s1 }]', 'both be named'],
  ['ensemble: { servers: 1 }\noutages: usual', 'at least two voters'],
  ['hardware: { data: 1GB }\noutages: usual', 'fills the disks itself'],
  ['seed: abc\noutages: usual', 'must be a number'],
  ['seeds: 1..9000\noutages: usual', 'the limit is'],
] as const)('%s is refused', ([text, message]) => {
  expect(() => parse(text)).toThrow(message);
});

test.for([
  THREE_SITES,
  'ensemble: { servers: 3, observers: 2 }\noutages: power',
  'ensemble: { servers: 4, group.1: "1:2:3:4", weight.1: 3, weight.4: 0 }\noutages: power',
  'ensemble: { servers: 6, group.1: "1:2", group.2: "3:4", group.3: "5:6" }\noutages: power',
])('each leader wins, in a run that names the release: %s', (text) => {
  const map = parse(text);
  for (const { name: leader } of everyNth(map.leaders, 2)) {
    const key = { faults: [map.faults[0]!.id], leader, seed: '1' };
    expect(writeRunText(map, key)).toContain(`preset: ${NEWEST_RELEASE}`);
    expect(measureOutage(openMapRun(map, key)).outcome.unmet).toEqual([]);
  }
});

test('weights decide what a majority is', () => {
  const map = parse('ensemble: { servers: 3, group.1: "1:2:3", weight.1: 3 }\noutages: power');
  const cells = judge(only(map, 's1-off', 's2-off+s3-off'));

  expect(cells.map(({ verdict, hasMajority }) => [verdict, hasMajority])).toEqual([
    ['down', false],
    ['up', true],
  ]);
  expect(describeHeadline(map, cells)).toContain('One fault can keep you down: s1 loses power.');
});

test('the majority rule agrees with a search of all triples', async () => {
  const ids = [1, 2, 3, 4, 5];
  const links = ids.flatMap((a) => ids.filter((b) => a < b).map((b) => [a, b] as const));
  const triples = links.flatMap(([a, b]) => ids.filter((c) => b < c).map((c) => [a, b, c]));
  const few = fc.subarray(ids, { maxLength: 1 });

  const agrees = fc.property(fc.subarray(links, { maxLength: 5 }), few, few, (cuts, dead, hung) => {
    const script = [
      'until: all serving',
      ...hung.map((id) => `stall: { server: s${id}, thread: SyncThread }`),
      ...dead.map((id) => `power-loss: s${id}`),
      ...cuts.map(([a, b]) => `cut: s${a} <> s${b}`),
    ];
    const isFit = (triple: number[]): boolean =>
      !triple.some((id) => [...dead, ...hung].includes(id)) &&
      !cuts.some((link) => link.every((id) => triple.includes(id)));

    const { ensemble } = runText('ensemble: { servers: 5 }', script, { traced: false, check: [] });
    expect(hasConnectedMajority(ensemble)).toBe(triples.some(isFit));
  });
  await fc.assert(agrees, { numRuns: repeats(500, 25) });
});

test('an isolated site is down, and the rest is not', () => {
  const [cell] = judge(only(ledBy(parse(THREE_SITES), 's1'), 'east-west-cut+mid-west-cut'));
  expect(cell).toMatchObject({ verdict: 'site-down', sitesDown: ['west'] });
});

test('the summary names a single fault that cuts off a site, and times the others', () => {
  const map = only(ledBy(parse('sites: { a: [s1, s2], b: [s3] }\noutages: usual'), 's1'), 'a-b-cut', 's2-off');
  expect(describeOtherCells(map, judge(map))).toBe(
    "1 single fault stops no writes. If a-b is cut, clients in b can't reach the quorum.",
  );
});

test("an observer that reaches a quorum can't lead it", () => {
  const map = only(ledBy(parse('ensemble: { servers: 3, observers: 1 }\noutages: usual'), 's1'), 's1-s2-cut+s3-off');
  const [outcome] = runMap(map).values();

  expect(outcome).toMatchObject({ status: 'down', hasMajority: false, outageUs: 0 });
});

test.for([
  ['sites', `${THREE_SITES}clients: [alice]\nscript: [{ alice: create /a }]`, 25, 'shared'],
  ['own faults', 'outages: [power, { pause: s1 }, { cut: s1 > s2, for: 5s }, { cut: s2 > s3 }]', 1, 'shared'],
  ['a failing script', 'outages: power\nscript: [{ check: s1 is down }]', 1, 'unshared'],
] as const)('a shared opening changes no outcome, and saves its events: %s', ([, text, stride, expected]) => {
  const map = ledBy(parse(text), 's1');
  const keys = listRuns(map, new Map()).filter((_, i) => i % stride === 0);
  const openings: PlayedOpenings = new Map();
  let played = 0;

  const alone = keys.map((key) => measureOutage(openMapRun(map, key)).outcome);
  const shared = keys.map((key) => measureOutage(openMapRun(map, key), { openings, onEvent: () => played++ }).outcome);
  expect(shared).toEqual(alone);

  const saved = alone.reduce((sum, { events }) => sum + events, 0) - played;
  expect([openings.size, saved > 0]).toEqual(expected === 'shared' ? [1, true] : [0, false]);
});

test('runs with another leader, seed, setting, or script have openings of their own', () => {
  const key = { faults: ['s1-off'], leader: 's1', seed: '1' };
  const keyOf = (text: string, change = {}) =>
    findOpening(openMapRun(parse(`outages: power\n${text}`), { ...key, ...change }))?.key;

  expect(keyOf('', { faults: ['s2-off', 's3-off'] })).toBe(keyOf(''));
  const others = [
    keyOf('', { leader: 's2' }),
    keyOf('', { seed: '2' }),
    keyOf('network: { latency: 9ms }'),
    keyOf('script: [{ wait: 1s }]'),
    keyOf('script: [{ wait: 2s }]'),
  ];
  expect(new Set([keyOf(''), ...others]).size).toBe(6);
});

test('a run that takes too many events says so', () => {
  const map = only(ledBy(parse('outages: power'), 's1'), 's2-off');
  const key = { faults: ['s2-off'], leader: 's1', seed: '1' };
  const { outcome } = measureOutage(openMapRun(map, key));

  expect(listFailedRuns(map, new Map([[nameRun(key), { ...outcome, status: 'cut-short' }]]))).toEqual([
    { key, reason: 'Took too many events to judge' },
  ]);
});

test('a map that is cut short never says that a cell is safe', () => {
  const map = only(parse('outages: power'), 's1-off', 's1-off+s2-off');
  const cells = summarizeCells(map, runMap(only(ledBy(map, 's1'), 's1-off')));

  expect(cells.map(({ verdict }) => verdict)).toEqual(['untried', 'untried']);
  expect(describeHeadline(map, cells)).not.toMatch(/No (single|pair)/);
  expect(describeOtherCells(map, cells)).toBe('Not judged, so not known to be safe: s1-off and s1-off+s2-off.');
});

test('a script that fails leaves its cells unjudged', () => {
  const map = only(ledBy(parse('outages: power\nscript: [{ check: s1 is LOOKING }]'), 's1'), 's1-off');
  const results = runMap(map);

  expect(summarizeCells(map, results)[0]!.verdict).toBe('untried');
  expect(listFailedRuns(map, results)[0]!.reason).toContain('s1 is LOOKING');
});

test('an outage that no known cause explains says so', () => {
  const map = only(ledBy(parse('outages: [{ stall: { server: s1, thread: CommitProcessor } }]'), 's1'));
  const [cell] = judge({ ...map, cells: [[map.faults[0]!.id]] });
  expect(describeCell(map, cell!)).toBe('No writes in 3 min, and no cause found.');
});

// test/real/what-if/stalls.py plays these on real servers, and docs/fidelity.md has both results.
test.for([
  [THREE_SITES, 'mid-west-cut+s1-off', 'unheard-winner'],
  ['ensemble: { servers: 3 }\noutages: usual', 's1-s3-cut+s3-disk', 'leader-cannot-log'],
  [THREE_SITES, 'east-mid-cut+s4-off', null],
] as const)(
  'as on real servers, $1 gives the stall $2, and killing the leader cures one',
  { tags: ['release'] },
  ([text, faults, kind]) => {
    const layout = text.replace(/servers: \d/, '$&, tickTime: 1s');
    const [cell] = drawCells(only(ledBy(parse(`preset: 3.8.0\n${layout}`), 's3'), faults));
    const kill = cell!.cures?.find(({ label }) => label === 'kill s3');

    expect([cell!.verdict, cell!.cause?.kind ?? null]).toEqual([kind === null ? 'up' : 'down', kind]);
    expect(kill?.outagesUs.length).toBe(kind === null ? undefined : 5);
  },
);

test('any layout from the fields reads back, and keeps the rest of the text', async () => {
  const counts = fc.record({ voters: fc.integer({ min: 2, max: 3 }), observers: fc.integer({ min: 0, max: 1 }) });
  const readsBack = fc.property(fc.array(counts, { minLength: 1, maxLength: 3 }), (sizes) => {
    const sites = sizes.map((size, i) => ({ name: ['main', 'east', 'west'][i]!, ...size }));
    const text = withLayout(`# Ours\npreset: 3.8.4\n${THREE_SITES}`, sites);

    expect(readLayout(parse(text))).toEqual(sites);
    expect(text).toMatch(/^# Ours\npreset: 3.8.4\n/);
    expect(text.includes('east - west: 30ms')).toBe(sites.length === 3);
  });
  await fc.assert(readsBack, { numRuns: repeats(200, 10) });
});
