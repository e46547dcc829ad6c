// A check that passes because part of it matched nothing gets a warning. Real alternatives and checks of absence don't.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { mergeFindings } from '../../src/search/hunt/program-findings.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';
import { repeats } from '../support/sample.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';
import { listMisspellings, tryMisspelling } from './misspellings.ts';

const withRule = (rule: string): string => `clients: [{ name: m, count: 2, run: m }]
always: [${rule}]
script: [until: all serving, wait: 1s]
program:
  app.mjs: |
    export async function m(zk) {
      await zk.create('/jobs').catch(() => {});
      zk.report({ role: 'ACTIVE', load: 1 });
      await zk.sleep(60_000);
    }`;
const withLine = (line: string): string =>
  `clients: [app]\nscript: [until: all serving, app: create /queue ready, app: create /queue/a, wait: 1s, { ${line} }]`;
const never = (pattern: string): string =>
  `clients: [{ name: app, timeout: 4s }]\nscript: [until: app is connected, pause: app, wait: 8s]\nexpect: [{ trace: { note: ${pattern} }, times: 0 }]`;
const withDeadObserver = (condition: string): string =>
  `ensemble: { servers: 3, observers: 2 }\nscript: [until: all serving, kill: s1, kill: s4]\nexpect: [${condition}]`;

/** For each way to write a scenario, the checks that must warn, and those that mustn't. */
const CASES = [
  [
    withRule,
    [
      'at most 1 of m report role active',
      'at most 1 of m report role leader',
      'at most 0 of m report role active',
      'not m1 reports rolle ACTIVE',
      'at most 1 of m report role above 1',
      '/jobz/* missing on all',
    ],
    [
      'at most 2 of m report role ACTIVE',
      'at most 0 of m report role INACTIVE',
      'not m1 reports error yes',
      'at most 0 of m report load 2',
      'at most 1 of m report load above 5',
      '/jobs/* missing on all',
    ],
  ],
  [
    withLine,
    [
      'app: stat /queue, expect: [version = 0, numChildren = 2]',
      'app: get /queue, expect: [ok, done]',
      'app: get /queue, expect: [ready, NONOED]',
      'app: create /queue, expect: [/qeue, NODEEXISTS]',
      'app: ls /queue, expect: [a, "aa, b"]',
      'check: /queue != raedy on all',
      'check: not /queue has child A',
      'check: /queue/aa missing on all',
    ],
    [
      'app: ls /queue, expect: [ok, NONODE]',
      'app: ls /queue, expect: [a, "a, b"]',
      'app: ls /queue, expect: [a, b, ""]',
      'app: stat /queue, expect: [version = 0, version = 1, NONODE]',
      'app: get /queue, expect: [ready, done]',
      'check: /queue != ready2 on all',
      'check: /queue/b missing on all',
    ],
  ],
  [
    never,
    [
      'session-expired, client: app',
      'session-expired, session: app',
      'committed, zixd: 1.1',
      'committed, zxid: 0x100000001',
      'committed, acks: s9',
      'sync-plan, mode: diff',
      'delivered, txn.tyep: create',
    ],
    [
      'session-expired, isForced: true',
      'committed, zxid: 1.9',
      'committed, acks: s1',
      'sync-plan, mode: TRUNC',
      'client-returned, error: NONODE',
    ],
  ],
  [
    withDeadObserver,
    ['observers serving', '/ exists on observers', 'at most 0 of observers are down'],
    [
      'observers except s4 serving',
      '1 of observers serving',
      'followers serving',
      'all except voters except s4 serving',
    ],
  ],
] as const;

function warningsOf(text: string): string[] {
  const { ok, warnings } = runToEnd(openRun(parseScenario(text, 't.yaml')));
  expect(ok, text).toBe(true);
  return warnings.map(({ kind, text: sentence }) => `${kind}: ${sentence}`);
}

test('a passing check says which part matched nothing', async () => {
  const found = CASES.flatMap(([write, slips]) => slips.map((slip) => [slip, ...warningsOf(write(slip))]));

  await expect(found.map((lines) => `${lines.join('\n  ')}\n`).join('')).toMatchFileSnapshot(
    '../golden/unmatched-checks.txt',
  );
  expect(found.filter((lines) => lines.length !== 2)).toEqual([]);
});

test('real alternatives and checks of absence stay quiet', () => {
  expect(CASES.flatMap(([write, , meant]) => meant.flatMap((check) => warningsOf(write(check))))).toEqual([]);
});

test("a misspelled word in a built-in scenario's check fails, is refused, or warns", { timeout: 900_000 }, async () => {
  const current = SHIPPED.filter(([file]) => !file.includes('/earlier/'));
  const all = current.flatMap(([file, text]) => listMisspellings(file, text).map((each) => ({ file, ...each })));
  const count = repeats(all.length, 80);
  const sample = (
    await fc.sample(fc.shuffledSubarray(all, { minLength: count, maxLength: count }), { numRuns: 1 })
  ).flat();

  expect(all.length).toBeGreaterThan(2000);
  expect(
    sample.filter((each) => tryMisspelling(each) === 'unnoticed').map(({ file, check }) => `${file}: ${check}`),
  ).toEqual([]);
});

test('a hunt warns about a value that no run reported', async () => {
  const stdin = withRule('at most 1 of m report role active');
  const { code, out } = await zablab(['hunt', '-', '--seeds', '1..2', '--jobs', '1'], { stdin });
  expect([code, out]).toEqual([
    0,
    expect.stringContaining('no program ever reported role "active". Did you mean ACTIVE?'),
  ]);

  const matched = { unreached: [], warnings: [] };
  const unmatched = (text: string | null) => ({ ...matched, unmatched: [{ key: 'role', text }] });
  expect(mergeFindings([unmatched('slip'), matched])).toEqual(matched);
  expect(mergeFindings([unmatched(null), unmatched('slip')])).toEqual(unmatched('slip'));
});

test('a limit says that no program had measured its work', () => {
  const text = withRule('leader elected')
    .replace('wait: 1s', 'check: work has p99 below 20ms')
    .replace('60_000);', "60_000); await zk.measure('work', () => zk.get('/'));");
  expect(runToEnd(openRun(parseScenario(text, 't.yaml'))).expectations[1]?.found).toBe(
    'no program had measured "work" yet',
  );
});
