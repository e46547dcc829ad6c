// A line means what it says or is refused, and a run that 0.16.0 stored keeps the meaning that it had.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { qualityOf } from '../../src/kernel/link-path.ts';
import { convertStoredText } from '../../src/scenario/former/stored-text.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { prepareShrinkJob } from '../../src/search/shrink/shrink.ts';
import { writeSweptText } from '../../src/search/sweep/swept-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';

const open = (text: string) => openRun(parseScenario(text, 't.yaml'));
const failedLines = (text: string): string[] =>
  runToEnd(open(text)).expectations.flatMap((each) => (each.ok ? [] : each.text));

test.for([
  ['rest', 'ok'],
  ['other-servers', 'CONNECTIONLOSS'],
])('a client that no group lists is with %s, and gets %s', ([word, result]) => {
  const script = `until: a is connected, partition: [[s1], ${word}], { a: create /x, expect: ${result} }`;
  expect(failedLines(`clients: [{ name: a, servers: s2, timeout: 4s }]\nscript: [${script}]`)).toEqual([]);
});

test.for([
  ['[s3, s1]', 's3'],
  ['[s2, s3, s1]', 's2'],
  ['[west, s1]', 's2'],
])('a client with the servers %s tries %s first', ([servers, first]) => {
  const head = `sites: { west: [s2], east: [s1, s3, a] }\nclients: [{ name: a, servers: ${servers}, start: none }]`;
  const script = `until: all serving, start: a, until: a is connected, check: a is connected to ${first}`;
  expect(failedLines(`${head}\nscript: [${script}]`)).toEqual([]);
});

test.for([
  ['', 0, 5000],
  [', for: 1s', 0, 200],
  [', for: 10s', 0, 5000],
  [', loss: 1%', 10_000, 5000],
] as const)("a link with '%s' has a timed fault's loss only while that lasts", ([more, loss, latency]) => {
  const link = more.includes('for') ? `latency: 5ms }${more}` : `latency: 5ms${more} }`;
  const qualityAt = (until: string) => {
    const script = `{ network: { loss: 40% }, for: 2s }, { link: { from: s1, to: s2, ${link} }`;
    const run = open(`start: none\nnetwork: { latency: 200us }\nuntil: ${until}\nscript: [${script}]`);
    runToEnd(run);
    const { lossPerMillion, latencies } = qualityOf(run.ensemble.world, 0, 1);
    return [lossPerMillion, latencies[0]];
  };

  expect(qualityAt('500ms')).toEqual([loss || 400_000, 5000]);
  expect(qualityAt('3s')).toEqual([loss, latency]);
});

const REFUSED = [
  ['script: [{ until: all serving, measure: up }]\nexpect: [up below 100m]', 'Write 100ms or 100min'],
  ['network: { latency: 1ms..2m }', 'Write 2ms or 2min'],
  ['vary: { t: [500m] }\nscript: [wait: $t]', 'Write 500ms or 500min'],
  ['script: [{ repeat: forever, do: { say: $it } }]', '"repeat" needs a count'],
  ['script: [check: 0 of all are LEADING]', 'Write "exactly 0 of"'],
  ['seed: 1..20\nscript: [wait: 1s]', 'For a range, use "seeds"'],
  ['clients: [a]\nscript: [stall: { server: a, thread: EventThread }]', 'runs no program'],
  ['clients: [a]\nscript: [stall: { server: a, thread: SyncThread }]', 'a is a client'],
  ['script: [stall: { server: s1, thread: SendThread }]', 'only clients have'],
  ['script: [stall: { server: follower, thread: PrepRequestProcessor }]', 'only a leader has'],
  ['script: [stall: { server: leader, thread: FollowerRequestProcessor }]', 'a leader has no'],
] as const;

test.for(REFUSED)('%j is refused, but opens from a stored run, with its comments', ([text, problem]) => {
  expect(() => open(text)).toThrow(problem);

  const converted = convertStoredText(`# Mine\n${text}`).text;
  expect(converted).toMatch(/^# Mine\n/);
  expect(convertStoredText(converted).text).toBe(converted);
  expect(open(converted).scenario.lines).toHaveLength(Number(text.includes('script')));
  expect(() => open(`${text}\ntraceHash: 0123456789abcdef\ntraceVersion: 0.16.0`)).not.toThrow();
});

test.for([
  'script: [wait: 5m, wait: 100min, say: 500m]',
  'clients: [a]\nscript: [{ a: get /, expect: 100m }, stall: { server: a, thread: SendThread }]',
  'script: [{ repeat: [forever], do: { say: $it } }, check: exactly 0 of all are LEADING]',
  'seed: 2024-01\nscript: [stall: { server: s1, thread: PrepRequestProcessor }]',
])('%j is accepted', (text) => {
  expect(open(text).scenario.lines.length).toBeGreaterThan(0);
});

test('--seed refuses a range', async () => {
  expect(await zablab(['run', 'failures/leader-crash', '--seed', '1..20'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('--seeds 1..20'),
  });
});

// 0.16.0 wrote these with every form that has changed its meaning or is refused.
test.for(['former-meanings-0.16.0.fragment', 'former-meanings-0.16.0.yaml'])('%s has its trace', async (name) => {
  const file = `test/kept/${name}`;
  const stored = readFileSync(file, 'utf8').trim();
  const { out } = await zablab(['run', name.endsWith('yaml') ? file : stored, '--json']);

  expect(JSON.parse(out)).toMatchObject({ traceHash: /(?:traceHash: |&h=)"?(\w{16})/.exec(stored)?.[1] });
});

test("a copy of an earlier counterexample keeps its meanings and its first fault's time", () => {
  const text = `mutations: ZOOKEEPER-2332
mode: coarse
traceVersion: 0.16.0
clients: [app]
script: [{ until: all serving, within: 100m }, disk: { server: s1, full: true }]
expect: [violates: I-BOOT]`;

  expect(prepareShrinkJob(text, 't.yaml')).not.toBeNull();
  expect(runToEnd(open(writeSweptText(parseScenario(text, 't.yaml'), {}, []))).violation?.id).toBe('I-BOOT');
});
