// A missed measurement says where its time went, or what its count consists of. Each claim is checked against the run's
// own events.

import { expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { explainLine } from '../../src/explain/line/explain-line.ts';
import type { Span } from '../../src/explain/measurement/critical-path.ts';
import type { Piece } from '../../src/explain/measurement/pieces.ts';
import {
  finishMeasurementRecord,
  makeMeasurementRecord,
  recordMeasurementEvent,
} from '../../src/explain/measurement/record.ts';
import { splitTime } from '../../src/explain/measurement/time-split.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { followEveryCall } from '../../src/measurements/state.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { buildRunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { shortTimeText } from '../../src/text/time.ts';
import { isWorkloadCall } from '../../src/zookeeper/client/workload.ts';
import { formatScenario, generateScenario } from '../support/generated-scenarios.ts';
import { repeats } from '../support/sample.ts';

interface Row {
  readonly at: number;
  readonly who: string;
  readonly actor: string;
  readonly input: string;
  readonly cause: number;
  readonly notes: readonly EventNote[];
}

function play(text: string) {
  const scenario = parseScenario(text, 't.yaml');
  const run = openRun(scenario, { traced: true });
  const { measurements } = run.monitor;
  followEveryCall(measurements);
  const record = makeMeasurementRecord();
  const rows: Row[] = [];
  const simulation = openSimulation(run, (ensemble) => {
    const { at, node, actor, input, cause } = ensemble.world.record;
    const who = ensemble.world.nodes[node]?.name ?? '';
    rows.push({ at, who, actor, input: input?.type ?? '', cause, notes: [...notesOf(ensemble.world.record)] });
    recordMeasurementEvent(record, measurements, ensemble);
  });

  advanceSimulation(simulation, {});
  finishMeasurementRecord(record, measurements, run.ensemble, run.ensemble.world.now);
  const result = buildRunResult(run, simulation);
  const why = (): string => runToCompletion(explainLine(scenario, {}, result.expectations, 0))?.cause ?? '';
  return { scenario, rows, record, result, why };
}

/** Whether the events show that the time could have been spent that way. */
function isShown({ from, to, use, place }: Piece, span: Span, rows: readonly Row[]): boolean {
  const spans = (row: Row): boolean => row.at >= to && (rows[row.cause - 1]?.at ?? Infinity) <= from;
  const has = (row: Row, ...types: string[]): boolean => row.notes.some(({ type }) => types.includes(type));
  const isThere = ({ who }: Row): boolean => place.includes(who);
  const endsInElection =
    span.endEvent === null ||
    rows.some((row) => row.at >= to && row.at <= span.to && has(row, 'established', 'serving'));
  const isSilent = (row: Row): boolean =>
    row.at >= to && row.notes.some((note) => 'limit' in note && JSON.stringify(note).includes('syncLimit'));
  switch (use) {
    case 'disk':
      return rows.some((row) => row.actor === 'disk' && isThere(row) && spans(row));
    case 'network':
      return rows.some(
        (row) => spans(row) && (rows[row.cause - 1]?.who !== row.who || ['closed', 'refused'].includes(row.input)),
      );
    case 'timer':
    case 'session':
    case 'other-client':
      return rows.some((row) => row.input === 'timeout' && isThere(row) && spans(row));
    case 'paused':
      return has(
        rows.findLast((row) => row.at <= from && isThere(row) && has(row, 'node-paused', 'node-resumed')) ?? rows[0]!,
        'node-paused',
      );
    case 'timeout':
    case 'leader-timeout':
      return rows.some(isSilent);
    case 'election':
      return endsInElection && rows.some((row) => row.at <= from && has(row, 'left-role', 'election-started'));
    case 'cut':
    case 'no-quorum':
    case 'no-server':
      return rows.some((row) => row.at <= from && row.at > 0 && has(row, 'acted'));
    // A wait that ended has a cause for every moment, unless the script itself ended it.
    case 'other':
    case 'scheduled':
      return span.endEvent === null || rows.some((row) => row.at === to && row.actor === 'driver');
    default:
      return true;
  }
}

const generated = (seed: number): string =>
  formatScenario(generateScenario(seed)).replace('hardware: { data: 1MB }', '');
const seeds = (all: number, sample: number): number[] =>
  Array.from({ length: repeats(all, sample) }, (_, i) => 1 + i * 5);

test(
  "the parts of a generated wait cover it exactly once, and the run's events show each",
  { tags: ['release'] },
  () => {
    const problems: string[] = [];
    const uses = new Set<string>();
    // Few waits include an election, as that of seed 81 does.
    for (const seed of new Set([81, ...seeds(60, 7)])) {
      const { scenario, rows, record } = play(generated(seed));
      const app = record.subjects.get('app');
      const requests = [...(app?.timed ?? [])].sort(([a], [b]) => a - b).map(([, span]) => span);
      const spans = [requests[requests.length >> 1], requests.at(-1), app?.longestWait, ...record.waits.values()];
      for (const span of spans.flatMap((each) => (each && each.to > each.from ? each : []))) {
        const pieces = runToCompletion(splitTime(scenario, {}, span)).pieces.toSorted((a, b) => a.from - b.from);
        const starts = [...pieces.map(({ from }) => from), span.to];
        if (starts.join() !== [span.from, ...pieces.map(({ to }) => to)].join()) {
          problems.push(`seed ${seed}: a gap or an overlap`);
        }

        for (const piece of pieces) {
          if (!isShown(piece, span, rows)) problems.push(`seed ${seed}: ${JSON.stringify([piece, span])}`);
        }

        for (const { use } of pieces) uses.add(use);
      }
    }

    expect(problems).toEqual([]);
    expect([...uses]).toEqual(expect.arrayContaining(['network', 'disk', 'queue', 'timer', 'election', 'reconnect']));
  },
);

const usOf = (amount: string, unit: string): number => Math.round(Number(amount) * (unit === 's' ? 1e6 : 1e3));

/** The total, and each part with its words. */
function readSplit(cause: string) {
  const [, amount = '', unit = '', rest = ''] =
    /(?:took|unfinished after) ([\d.]+) (m?s)(.*?)(?:\. |\.$)/.exec(cause) ?? [];
  const totalUs = usOf(amount, unit);
  const text = rest.replaceAll(/ \(.*?\)/g, '').replace('all of it', `${amount} ${unit}`);
  const parts = [...text.matchAll(/([\d.]+) (m?s) (\D+)/g)].map(([, own, ownUnit, words]) => ({
    us: usOf(own!, ownUnit!),
    words: words!,
  }));

  return { totalUs, parts, usIn: (words: string): number => parts.find((part) => part.words.includes(words))?.us ?? 0 };
}

test('the printed parts of a generated miss add up to the measured figure', () => {
  const problems: string[] = [];
  for (const [i, seed] of seeds(60, 3).entries()) {
    const measure = ['p50', 'p99', 'outage'][i % 3]!;
    const { result, why } = play(`${generated(seed)}expect: [app has ${measure} below 1us]`);
    const figure = result.measurements.find(({ name }) => name === `app ${measure}`)?.value ?? null;
    if (figure === null || result.expectations.slice(0, -1).some(({ ok }) => !ok)) continue;

    const cause = why();
    const { totalUs, parts } = readSplit(cause);
    const sum = parts.reduce((total, { us }) => total + us, 0);
    if (Math.abs(totalUs - figure) > figure / 100 || (parts.length > 0 && sum !== totalUs)) {
      problems.push(`seed ${seed}, ${figure}: ${cause}`);
    }
  }
  expect(problems).toEqual([]);
});

test('the errors of a generated miss have the names, counts, and times of their replies', { tags: ['release'] }, () => {
  let checked = 0;
  for (const seed of seeds(60, 14)) {
    const { rows, result, why } = play(`${generated(seed)}expect: [app has errors below 1]`);
    const replies = rows.flatMap(({ at, notes }) =>
      notes.flatMap((note) => ('call' in note && isWorkloadCall(note.call) ? { at, note } : [])),
    );
    const isPlain = replies.every(
      ({ note }) => note.type !== 'client-sequence' && !('operation' in note && note.operation.op === 'multi'),
    );
    const errors = replies.flatMap(({ at, note }) =>
      note.type === 'client-returned' && note.error !== 'OK' ? { at, name: note.error } : [],
    );
    if (!isPlain || errors.length === 0 || result.expectations.slice(0, -1).some(({ ok }) => !ok)) continue;

    const cause = why();
    for (const name of new Set(errors.map((each) => each.name))) {
      const times = errors.filter((each) => each.name === name).map(({ at }) => shortTimeText(at));
      const when = times[0] === times.at(-1) ? `at ${times[0]}` : `between ${times[0]} and ${times.at(-1)}`;
      expect(cause).toContain(` ${times.length} got ${name} ${when}`);
      checked += 1;
    }
  }
  expect(checked).toBeGreaterThan(2);
});

function explain(head: string, lines: string, limit: string): string {
  const setup = 'until: all serving, admin: create /k, until: app is connected';
  const clients = head.includes('clients') ? '' : 'clients: [admin, { name: app, count: 3 }]';
  return play(`${head}\n${clients}\nscript: [${setup}, ${lines}]\nexpect: [${limit}]`).why();
}

const writes = (pace: string): string => `{ workload: { clients: app, do: set /k x, ${pace} } }`;
const FAR =
  'sites: { east: [s1, app], west: [s2, s3] }\nnetwork: { between: { east - west: 40ms } }\nclients: [admin, { name: app, servers: east }]';

test.each(['rate: 2/s', 'rate: 300/s'])(
  'a round trip between sites counts as network, even if fsyncs serve batches (%s)',
  { tags: ['release'] },
  (pace) => {
    const cause = explain(
      FAR,
      `{ disk: { server: all, slow: 10 } }, ${writes(pace)}, wait: 1s`,
      'app has p50 below 20ms',
    );

    expect(cause).toContain('80');
    expect(cause).toContain('between east and west');
    expect(readSplit(cause).usIn('network')).toBeGreaterThanOrEqual(80_000);
    expect(readSplit(cause).usIn('network')).toBeLessThan(90_000);
    expect(readSplit(cause).usIn('disks')).toBeGreaterThan(readSplit(cause).usIn('queues'));
  },
);

test.each([
  [
    '',
    'power-loss: leader, { until: new leader, measure: failover }',
    'failover below 2s',
    /10\.0 s while the followers waited out syncLimit.* 0\.\d s in the election/,
  ],
  [
    '',
    'kill: followers, { until: new leader, measure: failover, within: 3s }',
    'failover below 2s',
    /unfinished after 3\.00 s, all of it with too few servers/,
  ],
  [
    '',
    'admin: create -e /e, kill: admin, { until: /e missing on leader, measure: gone }',
    'gone below 1s',
    /waiting for a session to time out/,
  ],
  [
    'hardware: { data: 20MB }',
    'kill: s1, wipe: s1, start: s1, { until: all serving, measure: back }',
    'back below 10ms',
    /ms: [\d.]+ ms waiting for disks/,
  ],
  [
    'clients: [admin, { name: app, servers: s1 }]',
    `${writes('rate: 5/s')}, kill: s1, wait: 4s, start: s1, wait: 4s`,
    'app has outage below 1s',
    /4\.00 s with no server to connect to \(app knows only s1, and s1 was down\)/,
  ],
  [
    'clients: [admin, { name: app, servers: s1 }]',
    `${writes('rate: 5/s')}, wait: 1s, pause: s1, wait: 2s, resume: s1`,
    'app has p99 below 1s',
    /s in a pause \(.*on s1\)/,
  ],
  [
    '',
    '{ workload: { clients: app, do: [lock /k, unlock /k], rate: 10/s } }, wait: 2s',
    'app.lock has p50 below 1ms',
    /waiting for other clients/,
  ],
  [
    '',
    `${writes('rate: 2/s')}, wait: 1s`,
    'app has throughput above 50/s',
    /^The workload's own rate is only 6\/s in all\.$/,
  ],
  [
    '',
    `${writes('outstanding: 2, for: 100ms')}, wait: 1s`,
    'app has throughput above 5000/s',
    /keeps only 6 requests in flight, and a typical request/,
  ],
  [
    'hardware: { request: 1ms }',
    '{ workload: { clients: app, do: get /k, outstanding: 20, for: 300ms } }',
    'app has throughput above 9000/s',
    /^The limit is s\d's CPU/,
  ],
  [
    '',
    `${writes('rate: 10/s')}, wait: 1s, pause: leader, wait: 15s`,
    'app has throughput above 25/s',
    /longest wait for an answer.*syncLimit/,
  ],
  [
    '',
    `${writes('rate: 1/s')}, pause: app2, wait: 15s`,
    'app has expired below 1',
    /^1 session expired: app2's at [\d.]+ s; .* while app2 was paused\.$/,
  ],
  [
    '',
    `${writes('rate: 5/s')}, wait: 1s, kill: app1, wait: 2s`,
    'app has throughput above 14/s',
    /^The servers kept up with app's requests/,
  ],
  [
    '',
    '{ workload: { clients: app, do: [get /k, set /k x], rate: 4/s } }, wait: 1s',
    'app.get has throughput above 10/s',
    /^The servers kept up with app\.get's requests/,
  ],
  [
    'hardware: { request: 5ms }',
    '{ workload: { clients: app1, as: app, do: get /k, rate: 400/s, for: 500ms } }, wait: 500ms',
    'app has throughput above 350/s',
    /^The limit is s\d's CPU/,
  ],
  ['', `${writes('rate: 1/s, for: 1s')}, wait: 1s`, 'app has confirmed above 9', /^Of app's 3 requests, none failed/],
  [
    '',
    `${writes('rate: 2/s')}, wait: 1s, kill: followers, wait: 120s`,
    'app has errors below 1',
    /got CONNECTIONLOSS between ([\d.]+) s .* At \1 s, app\d.* (killed|quorum)/,
  ],
  [
    '',
    `${writes('rate: 1/s')}, pause: leader, wait: 1s`,
    'app has errors below 1',
    /no reply .* At [\d.]+ s, app\d .* was paused/,
  ],
  ['', 'kill: s3, wait: 2s', 'elections below 1', /1 more followed: s2 at/],
  [
    '',
    '{ workload: { clients: app1, as: app, do: [get /k, get /no], rate: 4/s, for: 1s } }, wait: 1s',
    'app has confirmed above 3',
    /^Of app's 4 requests, 2 succeeded, and 2 got NONODE between/,
  ],
  [
    'ensemble: { forceSync: false }',
    `${writes('rate: 5/s, for: 1s')}, wait: 2s, power-loss: all, start: all, wait: 3s`,
    'app has lost below 1',
    /led without 15 confirmed writes at/,
  ],
])('%s %s: "%s" gets its cause', (head, lines, limit, cause) => {
  expect(explain(head, lines, limit)).toMatch(cause);
});

const TWO_KILLS = '{ kill: s1, for: 8s }, { kill: s2, for: 3s }';

test.each([
  [TWO_KILLS, 's1 is not down', /all of it waiting for a scheduled fault or repair/],
  [TWO_KILLS, 'all serving', /: 8\.00 s waiting for a scheduled fault or repair/],
  [TWO_KILLS, 's2 serving', /: 3\.00 s with too few servers/],
  ['isolate: s3', 's3 is not LEADING', /all of it waiting for timeouts and timers \(.*in s3's/],
])('after %s, a wait for "%s" is charged only to what it depended on', (faults, condition, cause) => {
  expect(explain('', `wait: 1s, ${faults}, { until: ${condition}, measure: took }`, 'took below 1s')).toMatch(cause);
});

test('a limit that a line of the script checks is explained as of that line', () => {
  const lines =
    '{ workload: { clients: app1, as: app, do: get /no, rate: 1/s } }, wait: 1500ms, check: app has errors below 1, wait: 5s';
  expect(explain('', lines, '')).toMatch(/^Of app's 2 requests, 2 got NONODE/);
});

test('an unfinished wait lasts until the end of the run, as its measurement does', () => {
  const lines = `until: all serving, until: app is connected, { workload: { clients: app, do: get /, rate: 1/s } }, pause: all, wait: 1500ms`;
  const { result, why } = play(`clients: [app]\nscript: [${lines}]\nexpect: [app has outage below 1s]`);
  const { atLeast = 0 } = result.measurements.find(({ name }) => name === 'app outage')!;
  expect(Math.abs(readSplit(why()).totalUs - atLeast)).toBeLessThanOrEqual(5000);
});

test('a wait for a server that has fallen silent isn’t blamed on the client’s timers', () => {
  const lines =
    '{ workload: { clients: app, do: set / x, rate: 5/s } }, wait: 1s, pause: s3, wait: 7s, resume: s3, wait: 3s';
  expect(explain('clients: [admin, { name: app, servers: s1 }]', lines, 'app has outage below 1s')).toMatch(
    /: 6\.\d+ s on a connection that brought no answer/,
  );
});

test("a program's measured work is split too", async () => {
  const main =
    "export async function app(zk) { for (;;) await zk.measure('job', async () => { await zk.sleep(300); await zk.set('/', 'x'); }); }";
  const head = `clients: [admin, { name: app, run: app }]\nprogram: { main.mjs: "${main}" }`;
  await loadPrograms(head);
  expect(explain(head, 'wait: 2s', 'job has p50 below 100ms')).toMatch(
    /: 300 ms waiting for timeouts and timers \(on app\)/,
  );
});

test("the followers' wait for syncLimit isn't charged to the election that their restarted leader begins", () => {
  const lines =
    'until: all serving, wait: 1500ms, { power-loss: s3, for: 4s }, { until: leader elected, measure: took }';
  expect(play(`script: [${lines}]\nexpect: [took below 1s]`).why()).toMatch(
    /: 9\.\d+ s while the followers waited out syncLimit/,
  );
});

test.each([
  ['app', '{ partition: [[s3, app]], for: 12s }', 'outage below 500ms', 11e6, 'app and the quorum'],
  ['{ name: app, servers: s2 }', '{ cut: s2 <> s3, for: 3s }', 'p99 below 20ms', 2.4e6, 's2 and s3'],
  ['{ name: app, servers: s2 }', '{ cut: s2 <> app, for: 3s }', 'outage below 1s', 2.4e6, 's2 and app'],
  ['{ name: app, servers: s2 }', '{ cut: s2 <> s3, for: 14s }', 'outage below 1s', 13e6, 'app and the quorum'],
])('the time that %s spends behind "%s" is charged to that cut', (client, fault, limit, leastUs, ends) => {
  const cause = explain(
    `clients: [admin, ${client}]`,
    `${writes('rate: 2/s')}, wait: 1s, ${fault}, wait: 16s`,
    `app has ${limit}`,
  );

  expect(readSplit(cause).usIn('behind a cut'), cause).toBeGreaterThan(leastUs);
  expect(cause).toContain(`between ${ends})`);
});
