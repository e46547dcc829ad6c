// Stories of server bugs contain their decisive event, and say what happened in their own run.

import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { explainViolation } from '../../src/explain/explain-violation.ts';
import { earliestViolation, runToCompletion } from '../../src/explain/run-in-slices.ts';
import type { Explanation } from '../../src/explain/steps/explanation.ts';
import { addCustomMutation } from '../../src/mutations/custom-mutations.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { voteBeats, type Vote } from '../../src/zookeeper/zab/vote.ts';
import { voteComparisonReason } from '../../web/text/election.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { NOTHING, scenarioText } from '../web/moment.ts';
import { play } from '../web/play-application.ts';

function explain(text: string): Explanation {
  const scenario = parseScenario(text, 'run.yaml');
  return runToCompletion(explainViolation(scenario, {}, earliestViolation(runToEnd(openRun(scenario)))!));
}

function tell(source: string): string {
  const { headline, steps, marks } = explain(source);
  return [
    headline,
    ...steps.map(({ title, text, sequel }) => `${title}. ${text} ${sequel}`),
    ...marks.map(({ label }) => label),
  ].join('\n');
}

test.for([
  ['numbered-by-children', /create -s \/q\/n- twice → .*\nalice calls delete \/q\/n-0000000000 → ok/],
  ['lead-when-woken', /^bob calls close /m],
  [
    'log-behind-partial-record',
    /^s1 recovers only through 1\.2, although it had acked 1\.4[^]*can't read it back\. s3 still has 1\.4/m,
  ],
  ['ack-before-fsync', /s3 recovers only through 1\.2, although it had acked 1\.3\. s2 comes back without 1\.3 too/],
  [
    'zookeeper-3598',
    /^A server applied a transaction twice[^]*s1 applied 1\.3 twice\. No request fails[^]*applied twice$/,
  ],
  ['pr-2111', /null pointer\)\. Then s1 stops following, and doesn't serve clients until .* No request fails/],
  ['out-of-order-commit', /Later, .* \(I-LOSS\)/],
  ['zookeeper-1277', /Later, alice's set \/a 3 fails with CONNECTIONLOSS/],
  ['zookeeper-4646', /alice gets CONNECTIONLOSS, but the request takes effect/],
] as const)('the steps of %s contain its decisive event', ([bug, event]) => {
  expect(tell(scenarioText(`bugs/${bug}`))).toMatch(event);
});

test("the bug's step shows the server that violates the rule, although another is in the same plan", () => {
  const text = `seed: 6
preset: 3.9.5
timing: simple
ensemble: { servers: 2, observers: 1, tickTime: 4s }
clients: [{ name: ann, servers: s3, timeout: 30s }]
script: [until: all serving, ann: create /o one, ann: get /o, ann: sync /, ann: set /o two, stop: s2, wait: 1s]`;
  expect(tell(text)).toMatch(/^s1 replays its log while[^]*^s1 applied 1\.3 twice/m);
});

test("a write that was never committed isn't said to take effect, and the bug's title claims no restart", () => {
  const text = scenarioText('bugs/zookeeper-2845');
  expect(tell(text)).not.toContain('takes effect');
  expect(parseScenario(text, 'run.yaml').document.name).not.toMatch(/restart|revive/);
});

const survivorWith = (lines: string): string => `name: t
mutations: ephemerals-not-deleted
clients: [{ name: ann, servers: s1 }]
script: [until: all serving,
  ann: create /unused,
  ann: create /z,
  ann: create -e /e,
  ${lines},
  ann: close]`;

test.for([
  [
    'ann: setAcl /z world:anyone:r, ann: set /z 1',
    /Earlier, ann created \/unused\.[^]*calls setAcl \/z[^]*set \/z 1 → NOAUTH/,
  ],
  ['ann: create /z/a, ann: deleteall /z', /calls deleteall \/z → /],
  ['{ repeat: 30, do: [ann: set /z x] }', /set \/z x \(30 times\) → ok \(version 1\), and finally ok \(version 30\)/],
  [
    'stall: { server: s1, thread: ClientWriter, for: 1s }, { ann: set /z 1, async: true }, wait: 100ms, disconnect: ann, wait: 3s',
    /set \/z 1 → CONNECTIONLOSS, but it takes effect as 1\.5/,
  ],
] as const)('a short run tells its requests on other znodes: %s', ([lines, expected]) => {
  expect(tell(survivorWith(lines))).toMatch(expected);
});

test('a run tells 20 requests, but not 21', () => {
  const withReads = (count: number) =>
    tell(survivorWith(Array.from({ length: count }, (_, i) => `ann: stat /k${i}`).join(',\n  ')));
  expect(withReads(16).match(/stat \/k/g)).toHaveLength(16);
  expect(withReads(17)).not.toContain('stat /k0');
});

test("the servers' cards follow the parent of a sequential znode that was never created", () => {
  const text = scenarioText('bugs/numbered-by-children');
  const { event, marks } = explain(text);
  const { subject } = frameAt(openSession({ text, file: 'run.yaml', seed: null, event }), NOTHING).stage;
  expect(subject?.servers.map(({ znode }) => znode?.path)).toEqual(['/q', '/q', '/q']);
  expect(marks).toMatchObject([{ path: '/q' }]);
});

function withReversedVotes(id: string, isSealed: boolean): string {
  const edits = [
    { layer: 'zab', set: 'voteBeats', to: (candidate: Vote, mine: Vote) => voteBeats(mine, candidate) },
  ] as const;
  return `mutations: ${addCustomMutation({ id, edits, carriedAs: id, isSealed }, '', BUG_FREE_DECISIONS).id}`;
}

test.for([
  ['your code', (): string => withReversedVotes('reversed', false)],
  ['a bug in this run', (): string => withReversedVotes('hidden', true)],
  ['s3’s zero weight', (): string => 'ensemble: { group.1: "1:2:3", weight.3: 0 }'],
] as const)('a vote that %s overrides names only that cause', ([cause, settings]) => {
  const { comparisons } = frameAt(play(`name: t\n${settings()}\nscript: [wait: 2s]`, 1), NOTHING).stage.election;
  expect(voteComparisonReason(comparisons.find(({ isByOrder }) => !isByOrder)!)).toContain(
    `, but ${cause} overrides them.`,
  );
});
