import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explainViolation } from '../../src/explain/explain-violation.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readAllKeys } from '../../src/search/shrink/document.ts';
import { prepareShrinkJob } from '../../src/search/shrink/shrink.ts';
import { tryAcceptCandidate } from '../../src/search/shrink/state.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';

function blameOf(text: string, options: RunOptions = {}): string {
  const scenario = parseScenario(text, 'found.yaml');
  const [violation] = runToEnd(openRun(scenario, options)).properties.flatMap((each) => each.violation ?? []);
  return runToCompletion(explainViolation(scenario, options, violation!)).blame;
}

test('a story names the setting that stops real servers too, and the others that the run needs', () => {
  const text = readFileSync('test/kept/connect-delay-0.9.0.yaml', 'utf8').replace(
    'servers: 2,',
    'servers: 2, snapCount: 5000,',
  );
  const blame = blameOf(text);
  expect(blame).toMatch(
    /^The cause is the setting "leaderConnectDelayDuringRetryMs: 0"\..* also needs "tickTime: 169ms"/,
  );
  expect(blame).not.toContain('snapCount');
});

test("the same setting isn't blamed for an election that's stuck for another reason", () => {
  const text = readFileSync('scenarios/bugs/joiner-round-ignored.yaml', 'utf8')
    .replace(/^mutations: .*$/m, 'traceHash: a000000000000000')
    .replace('servers: 1,', 'servers: 1, leaderConnectDelayDuringRetryMs: 0,');
  // No bug is switched on, so this looks like a mistake in the model.
  const blame = blameOf(text, {
    adaptDecisions: (table) => ({ ...table, zab: { ...table.zab, dropsRoundOfEmptyVote: true } }),
  });
  expect(blame).toMatch(/^This run needs "reconfigEnabled: true"/);
  expect(blame).not.toContain('leaderConnectDelay');
});

test.for(['8800730', '930006017'])('a hunt blames the setting for seed %s, instead of the model', async (seed) => {
  const { out, code } = await zablab(['hunt', '--seed', seed, '--jobs', '1', '--no-shrink']);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('The cause is the setting "leaderConnectDelayDuringRetryMs: 0"');
  expect(out).not.toContain('false alarm');
  expect(code).toBe(1);
});

// Seed 730002000 reconfigures, so only its saved run still meets the setting.
test('the setting is blamed in a long run that 0.12.0 saved', () => {
  const blame = blameOf(readFileSync('test/kept/connect-delay-0.12.0.yaml', 'utf8'));
  expect(blame).toMatch(/^The cause is the setting "leaderConnectDelayDuringRetryMs: 0"/);
});

/** Its leader listens so late that the default delay wouldn't bridge the gap either. */
const UNEXPLAINED = `seed: episodes 8805298
mode: fine
ensemble: { observers: 1, tickTime: 164ms, initLimit: 35, maxNotificationInterval: 1030ms, fsync: 63us..126us, leaderConnectDelayDuringRetryMs: 0 }
network: { latency: 39us..156us }
script: [wait: 1s, wait: 1s, kill: s2]
expect: [violates: I-STUCK]`;

test('minimizing refuses a shorter run that has lost the known cause', () => {
  const { shrinking } = prepareShrinkJob(readFileSync('test/kept/connect-delay-0.9.0.yaml', 'utf8'), 'found.yaml')!;
  const candidate = readAllKeys(parseScenario(UNEXPLAINED, 'short.yaml'));
  const least = { at: 20_000_000, events: 10_000 };
  const accepts = (changes: object) =>
    runToCompletion(tryAcceptCandidate({ ...shrinking, least, refused: new Set(), ...changes }, candidate));

  expect(accepts({})).toBe(false);
  expect(accepts({ hasSettingCause: false })).toBe(true);
});
