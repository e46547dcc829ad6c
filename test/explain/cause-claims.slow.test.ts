// Checks the facts of every cause against the trace, and its "yet" and the replays' verdicts by editing the scenario's
// text and running it again.

import { expect, test } from 'vitest';
import { chainOf, describeCause } from '../../src/explain/line/cause.ts';
import { concludeLine } from '../../src/explain/line/explain-line.ts';
import { examineLine } from '../../src/explain/line/history.ts';
import { replayFailedLine } from '../../src/explain/line/replays.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { repeats } from '../support/sample.ts';
import { listFalseClaims } from './false-claims.ts';
import { listFalseFacts, REWINDING } from './false-facts.ts';
import { listFailures } from './generated-failures.ts';

await loadPrograms('program: app.ts');

/**
 * These are too rare for a small sample: a cause with "yet", a cut that follows a pause, the second follower of a
 * silent leader, a taken lock behind a fault, and a winner that reaches no majority.
 */
const RARE_SEEDS = [5011, 5111, 5262, 5019, 17];

const NO_REPLAYS = {
  sentences: [],
  faults: [],
  needed: [],
  areRedundant: false,
  shaping: [],
  bugs: [],
  isDecided: true,
  isRace: false,
  isComplete: true,
};
const TOO_EARLY = "the script didn't wait long enough";

const resultsOf = (text: string) => runToEnd(openRun(parseScenario(text, 't'), {})).expectations;
const examine = (text: string, results: ReturnType<typeof resultsOf>) =>
  runToCompletion(examineLine(parseScenario(text, 't'), {}, results))!;

let generated: ReturnType<typeof examineGenerated> | undefined;
function examineGenerated() {
  return [...listFailures(repeats(300, 6)), ...RARE_SEEDS.flatMap((seed) => [...listFailures(1, seed)])].map(
    ({ seed, text, expectations }) => ({
      title: `seed ${seed}`,
      text,
      findings: examine(text, expectations),
    }),
  );
}
const failures = () => (generated ??= examineGenerated());

test('every fact of a cause is true of the run', { tags: ['release'] }, () => {
  const wrong = failures().flatMap(({ title, text, findings }) =>
    listFalseFacts(text, findings.event, findings.account.cause).map((each) => `${title}: ${each}`),
  );
  expect(wrong).toEqual([]);
  expect(
    failures().filter(({ findings }) => findings.account.cause !== null).length / failures().length,
  ).toBeGreaterThan(0.8);
});

const ACK_FAULTS = [
  'kill: X',
  'pause: X',
  'isolate: X',
  'cut: X > L',
  'cut: L > X',
  'hold: { type: PROPOSAL, to: X }',
  'hold: { type: ACK, from: X }',
  'delay: { type: ACK, from: X, by: 9s }',
  'disk: { server: X, slow: 100000 }',
  'stall: { server: X, thread: SyncThread }',
];

test('a stalled write accounts for the ack of every voter, whatever keeps each follower from giving one', () => {
  for (let i = 0; i < repeats(200, 5); i++) {
    const servers = i % 2 === 0 ? 5 : 3;
    const faults = Array.from({ length: servers - 1 - (i % 4 === 0 ? 1 : 0) }, (_, k) =>
      ACK_FAULTS[(i * 3 + k * (1 + Math.floor(i / 10))) % ACK_FAULTS.length]!.replace('X', `s${k + 1}`).replace(
        /\bL\b/,
        `s${servers}`,
      ),
    );
    const lines = ['until: all serving', 'until: a is connected', ...faults, '{ a: create /x, within: 2s }'];
    const head = `seed: ${i}\nensemble: { servers: ${servers} }\nclients: [{ name: a, servers: s${servers} }]`;
    const text = `${head}\nscript:\n${lines.map((line) => `  - ${line}\n`).join('')}`;

    // A leader steps down at once if too many of its followers exit.
    if (faults.filter((fault) => fault.startsWith('kill')).length > servers / 2) continue;

    const { event, account } = examine(text, resultsOf(text));
    expect(account.cause?.kind, text).toBe('unacked');
    expect(listFalseFacts(text, event, account.cause), text).toEqual([]);
  }
});

test("a write that times out is explained by its acks, unless a held packet is all that's wrong", () => {
  const kindsAfter = (...faults: string[]): string[] => {
    const lines = ['until: all serving', 'until: a is connected', ...faults, '{ a: create /x, expect: ok }'];
    const text = `clients: [{ name: a, servers: s3 }]\nscript:\n${lines.map((line) => `  - ${line}\n`).join('')}`;
    return chainOf(examine(text, resultsOf(text)).account.cause).map(({ kind }) => kind);
  };

  expect(kindsAfter('hold: { type: PROPOSAL, to: s1 }', 'kill: s2')).toContain('unacked');
  expect(kindsAfter('hold: { type: OP, client: a }')).not.toContain('unacked');
});

test('a condition is false "yet" only if a longer wait makes it true', () => {
  const claims = failures().flatMap(({ title, text, findings }) => {
    const lines = text.split('\n');
    const condition = /^ {2}- (?:check: (.*)|\{ until: (.*), within: 3s \})$/
      .exec(lines[findings.place.line - 1]!)
      ?.slice(1)
      .join('');

    const { cause } = concludeLine(findings, NO_REPLAYS);
    // After a failed request, "yet" is about the moment of that request.
    if (
      condition === undefined ||
      !/\byet\b/.test(cause ?? '') ||
      chainOf(findings.account.cause).some(({ kind }) => REWINDING.includes(kind))
    ) {
      return [];
    }

    const patient = lines.with(findings.place.line - 1, `  - { until: ${condition}, within: 3min }`).join('\n');

    // An earlier line can fail by itself, as a fault that never fires does.
    const fromLine = resultsOf(patient).filter(({ place }) => place.line >= findings.place.line);
    return { title, cause, isTrue: fromLine.every(({ ok }) => ok) };
  });
  expect(claims.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(claims.length).toBeGreaterThan(0);
});

test("the replays' verdicts are true, and only add to the cause", { tags: ['release'] }, () => {
  const claims = failures().flatMap(({ title, text, findings }) => {
    const replays = runToCompletion(replayFailedLine(parseScenario(text, 't'), {}, findings));
    const why = concludeLine(findings, replays);
    const recorded = describeCause(findings.account.cause, findings.outlook) ?? '';
    expect((why.cause ?? '').toLowerCase()).toContain(recorded.toLowerCase().replace(TOO_EARLY, ''));
    return replays.faults.length === 0 ? [] : { title, wrong: listFalseClaims(text, why) };
  });

  expect(claims.filter(({ wrong }) => wrong.length > 0)).toEqual([]);
  expect(claims.length).toBeGreaterThan(repeats(15, 4));
});
