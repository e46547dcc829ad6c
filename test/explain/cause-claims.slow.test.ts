// Checks the facts of every cause against the trace, and its blame and its "yet" by editing the scenario's text and running it again.

import { expect, test } from 'vitest';
import { chainOf, isRefuted } from '../../src/explain/line/cause.ts';
import { concludeLine } from '../../src/explain/line/explain-line.ts';
import { examineLine } from '../../src/explain/line/history.ts';
import { replayFailedLine } from '../../src/explain/line/replays.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun, runToEnd } from '../../src/simulation/run-scenario.ts';
import { repeats } from '../support/sample.ts';
import { listFalseFacts, REWINDING } from './false-facts.ts';
import { listFailures } from './generated-failures.ts';

await loadPrograms('program: app.ts');

/** The replays refute what the run itself suggests. That's too rare for a small sample. */
const REFUTED_SEEDS = [414, 456, 9256];
/** So are a cause with "yet", a cut that follows a pause, the second follower of a silent leader, and a taken lock behind a fault. */
const RARE_SEEDS = [5011, 5111, 5262, 5019];

const resultsOf = (text: string) => runToEnd(openRun(parseScenario(text, 't'), {})).expectations;
const examine = (text: string, results: ReturnType<typeof resultsOf>) =>
  runToCompletion(examineLine(parseScenario(text, 't'), {}, results))!;

let generated: ReturnType<typeof examineGenerated> | undefined;
function examineGenerated() {
  return [...listFailures(repeats(300, 28)), ...[...REFUTED_SEEDS, ...RARE_SEEDS].flatMap((seed) => [...listFailures(1, seed)])].map(
    ({ seed, text, expectations }) => ({
      title: `seed ${seed}`,
      text,
      findings: examine(text, expectations),
    }),
  );
}
const failures = () => (generated ??= examineGenerated());

test('every fact of a cause is true of the run', () => {
  const wrong = failures().flatMap(({ title, text, findings }) =>
    listFalseFacts(text, findings.event, findings.account.cause).map((each) => `${title}: ${each}`),
  );
  expect(wrong).toEqual([]);
  expect(failures().filter(({ findings }) => findings.account.cause !== null).length / failures().length).toBeGreaterThan(0.8);
});

test('a condition is false "yet" only if a longer wait makes it true', () => {
  const claims = failures().flatMap(({ title, text, findings }) => {
    const lines = text.split('\n');
    const condition = /^ {2}- (?:check: (.*)|\{ until: (.*), within: 3s \})$/
      .exec(lines[findings.place.line - 1]!)
      ?.slice(1)
      .join('');
    const { cause } = concludeLine(findings, { sentences: [], faults: [], cleared: [], needed: [], bugs: [], isComplete: false });
    // After a failed request, "yet" is about the moment of that request.
    if (
      condition === undefined ||
      !/\byet\b/.test(cause ?? '') ||
      chainOf(findings.account.cause).some(({ kind }) => REWINDING.includes(kind))
    )
      return [];
    const patient = lines.with(findings.place.line - 1, `  - { until: ${condition}, within: 3min }`).join('\n');
    return { title, cause, isTrue: resultsOf(patient).every(({ ok }) => ok) };
  });
  expect(claims.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(claims.length).toBeGreaterThan(0);
});

test("a fault is blamed only if the line's result changes without it", () => {
  const blaming = failures().filter(({ findings }) => chainOf(findings.account.cause).some(({ blames }) => blames.length > 0));
  let refutations = 0;
  const claims = blaming.flatMap(({ title, text, findings }) => {
    const replays = runToCompletion(replayFailedLine(parseScenario(text, 't'), {}, findings));
    const chain = chainOf(findings.account.cause);
    const refuted = chain.findIndex((each) => isRefuted(each, replays.cleared));
    if (refuted !== -1) refutations += 1;
    const blamed = chain.slice(0, refuted === -1 ? undefined : refuted).flatMap(({ blames }) => blames);
    const removed = replays.faults.filter(({ event, isNeeded }) => blamed.includes(event) || !isNeeded);
    if (!removed.some(({ isNeeded }) => isNeeded))
      return blamed.some((event) => removed.some((each) => each.event === event)) ? { title, isTrue: false } : [];
    const numbers = removed.map(({ label }) => Number(/\d+/.exec(label)![0]));
    const blank = (line: string): string => (line.includes(', as: ') ? line.replace(/\{ [\w-]+:/, '{ pick:') : '  - wait: 0s');
    const foundIn = (script: string) => resultsOf(script).find(({ ok, place }) => !ok && place.line === findings.place.line)?.found;
    const edited = text.split('\n').map((line, i) => (numbers.includes(i + 1) ? blank(line) : line));
    const script = edited.join('\n');
    // A lock that's taken times out just like one that no server answers.
    const isOnlyNowQueued = () => chain[0]?.kind !== 'queued' && examine(script, resultsOf(script)).account.cause?.kind === 'queued';
    return { title, isTrue: foundIn(script) !== foundIn(text) || isOnlyNowQueued() };
  });
  expect(claims.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(claims.length).toBeGreaterThan(5);
  expect(refutations).toBeGreaterThanOrEqual(REFUTED_SEEDS.length);
});
