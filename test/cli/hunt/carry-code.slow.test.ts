// A user's own rules are applied, and travel with their counterexamples.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { HuntJson } from '../../../src/cli/hunt/json.ts';
import { parseHuntOptions } from '../../../src/cli/hunt/options.ts';
import { readBuiltInScenario } from '../../../src/cli/io/scenario-input.ts';
import { refineUntil } from '../../../src/cli/workers/refine-task.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { embedStudentCode } from '../../../src/lab/embed-code.ts';
import { namedRuleEdits } from '../../../src/lab/own-rules.ts';
import { prepareEmbeddedCode } from '../../../src/lab/sandbox/embedded-code.ts';
import { customMutations, withoutCustomMutations } from '../../../src/mutations/custom-mutations.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import type { ScenarioCheckResult } from '../../../web/protocol/assist.ts';
import { handleEditorRequest } from '../../../web/worker/assist.ts';
import { prepareDraftCode } from '../../../web/worker/load-sandbox.ts';
import { zablab, type Ran } from '../../support/command-line.ts';
import { newFolder, savedAs } from '../../support/folder.ts';

const SCRIPT = 'name: a\nclients: [a]\nscript: [until: all serving, a: create /a]\n';
const EARLY_START =
  "newLeaderPlan = ['snapshot', 'start-processors', 'append-synced', 'fsync', 'write-current-epoch', 'ack']";
const carrying = (source: string): string =>
  `${SCRIPT}mutations: [carried]\ncode:\n  carried: ${JSON.stringify(source)}\n`;

function hunt(name: string, source: string, ...flags: string[]) {
  const file = join(newFolder(), name);
  writeFileSync(file, source);
  return zablab(['hunt', '--bug', file, '--jobs', '1', '--no-shrink', ...flags]);
}

test.for([
  ['one-ack.mjs', 'export const commits = (_, acks) => acks.length > 0; // $n\r\n\n'],
  ['lock.mjs', 'export const commits = (_, acks) => acks.length > 0;\n'],
  [
    'declared.mjs',
    `export default { id: 'declared', edits: [
      { plan: 'leaderLoadPlan', insert: 'snapshot', before: 'end' }, { layer: 'zab', set: 'commits', to: () => true }] };`,
  ],
] as const)('a counterexample of %s replays without the file', async ([name, source]) => {
  const [found] = (JSON.parse((await hunt(name, source, '--runs', '20', '--json')).out) as HuntJson).found;
  expect(found?.includesCode).toBe(true);
  const register = await prepareEmbeddedCode(found!.repro, 'found');
  const scenario = parseScenario(found!.repro, 'found');
  const replay = () => [register(), customMutations().map(({ id }) => id), runToEnd(openRun(scenario)).traceHash];
  expect(withoutCustomMutations(replay)).toEqual([[], found!.mutations, scenario.document.traceHash]);
});

test.for([
  ['explore', 'models/joining-follower', '--out', 'found.yaml'],
  ['hunt', 'failures/leader-crash', '--sweep', '--runs', '1', '--out', '.'],
])("%s saves the user's code with its counterexample", { tags: ['release'] }, async (words) => {
  const folder = newFolder();
  const source = `export const ${words[0] === 'explore' ? `commitNeedsPending = true, keepsPendingAfterNewLeader = false, ${EARLY_START}` : 'commits = (isQuorum) => isQuorum'};`;
  writeFileSync(join(folder, 'mine.mjs'), source);
  const { out } = await zablab([...words.slice(0, -1), join(folder, words.at(-1)!), '--bug', join(folder, 'mine.mjs')]);
  expect(out).toMatch(/Your code is included.*\n.*zablab (page|run|replay) \S+$/m);
  const saved = readFileSync(/zablab (?:page|run|replay) (\S+)$/m.exec(out)![1]!, 'utf8');
  expect(Object.values(parseScenario(saved, 'saved').document.code ?? {})).toEqual([source]);
});

test('shrink and explore say in their JSON that the code is included', async () => {
  const file = join(newFolder(), 'mine.mjs');
  writeFileSync(file, `export const commitNeedsPending = true, keepsPendingAfterNewLeader = false, ${EARLY_START};`);
  const { violation } = JSON.parse((await zablab(['explore', 'models/joining-follower', '--bug', file, '--json'])).out);
  const shrunk = JSON.parse(
    (await zablab(['shrink', '-', '--bug-file', file, '--json'], { stdin: violation.repro })).out,
  );
  expect([violation.includesCode, shrunk.includesCode]).toEqual([true, true]);
});

test('the code that a scenario carries stays with it through explore and shrink', async () => {
  const source = `export const commitNeedsPending = true, keepsPendingAfterNewLeader = false,\r\n  ${EARLY_START}; \n\n`;
  const model = `${readBuiltInScenario('models/joining-follower')}mutations: [travels]\ncode: { travels: ${JSON.stringify(source)} }\n`;
  const { violation } = JSON.parse((await zablab(['explore', '-', '--json'], { stdin: model })).out);
  const shrunk = JSON.parse((await zablab(['shrink', '-', '--json'], { stdin: violation.repro })).out);
  for (const { includesCode, repro } of [violation, shrunk]) {
    expect([includesCode, Object.values(parseScenario(repro, 'saved').document.code ?? {})]).toEqual([true, [source]]);
  }
});

test("explore warns if the runs that it saves need the user's file", async () => {
  const folder = newFolder();
  writeFileSync(join(folder, 'other.mjs'), 'export const yes = true;');
  writeFileSync(join(folder, 'imports.mjs'), "import { yes } from './other.mjs';\nexport const commitsInOrder = yes;");
  const flags = ['--mode', 'coarse', '--bug', join(folder, 'imports.mjs'), '--out', join(folder, 'run.yaml'), '--json'];
  const { results } = JSON.parse((await zablab(['explore', 'models/one-write', ...flags])).out);
  expect(results.warnings).toContainEqual(expect.stringMatching(/^Your file is needed/));
});

const HANGS_LATER = 'export const commits = (_, acks) => { while (acks[0] === 1); return true; };';

function expectHangReported({ code, out }: Ran): void {
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(/A server broke a rule.*a run hung.*commits doesn't return/);
  expect(out).not.toMatch(/showed no harm|To search longer/);
  expect(code).toBe(1);
}

test('a rule that hangs during the search for harm ends it, and the broken rule is still reported', async () => {
  const folder = newFolder();
  const { found, mutations } = JSON.parse(
    (await hunt('hangs.mjs', HANGS_LATER, '--runs', '100', '--json', '--out', folder)).out,
  );
  const { settings } = parseHuntOptions({ bug: mutations }, null);

  // The command's own watchdog would wait for half a minute.
  const refined = await refineUntil(
    { found: found[0], settings, minimizes: true, deadlineMs: Infinity },
    () => false,
    600,
  );

  const file = join(folder, 'hunt.json');
  const json = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(file, JSON.stringify({ ...json, found: [{ ...refined, repro: json.found[0].repro }] }));
  expectHangReported(await zablab(['hunt', '--merge', folder]));
});

test("the command's own watchdog ends a search for harm that hangs", { tags: ['release'] }, async () => {
  expectHangReported(
    await zablab(['hunt', '--bug', savedAs('hangs.mjs', HANGS_LATER), '--runs', '100', '--jobs', '1']),
  );
});

test('a search for harm that runs out of memory after a rule has thrown reports both', async () => {
  const file = join(newFolder(), 'fills.mjs');
  writeFileSync(
    file,
    `import { HeapFullError } from '${pathToFileURL('src/simulation/run-guard.ts').href}';
    let calls = 0;
    export function commits(_, acks) {
      if (acks[0] !== 1) return true;
      throw calls++ === 0 ? new Error('oh') : new HeapFullError({ file: '', line: 0 }, 'full');
    }`,
  );
  const { out } = await zablab(['hunt', '--bug', file, '--runs', '1', '--jobs', '1']);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(
    /2 runs of the search for harm failed.* oh\b.*\. Then a run ran out of memory/,
  );
});

test("a search for harm whose runs all failed isn't reported as skipped", async () => {
  const folder = newFolder();
  await hunt('always.mjs', 'export const commits = () => true;', '--runs', '1', '--out', folder);
  const file = join(folder, 'hunt.json');
  const json = JSON.parse(readFileSync(file, 'utf8'));
  json.found[0].crashes = { runs: 3, message: 'oh' };
  writeFileSync(file, JSON.stringify(json));
  expect((await zablab(['hunt', '--merge', folder])).out).toContain('but no run of the search for harm finished');
});

test('a hunt that finds nothing names the change, warns of other exports, and says how to search longer', async () => {
  const { code, out, err } = await hunt('same.mjs', 'export const epochNeedsQuorum = true, comits = 1;', '--runs', '1');
  expect(out).toMatch(
    /^Inconclusive[^]*epochNeedsQuorum was consulted in 1 of 1 run[^]*no\s+trace\s+differed[^]*--seeds 2\.\.1001/,
  );
  expect(err).toMatch(/"comits" is ignored.*Did you mean commits\?/);
  expect(code).toBe(0);
});

test('every rule of plain data can be exported by name', () => {
  const rules = Object.values(BUG_FREE_DECISIONS).flatMap(
    (layer: object) => Object.entries(layer) as [string, unknown][],
  );
  const values = new Map(rules);
  const edits = namedRuleEdits({
    file: 'all.ts',
    exports: [...values.keys()],
    read: (name) => values.get(name),
    call: () => true,
  });
  expect(edits).toHaveLength(rules.length - ['acquires', 'releases', 'writesGuarded'].length);
});

test.for([true, false])(
  "an instructor's lab applies only a lab's rules, without a warning (key with lab/: %s)",
  async (isInstructors) => {
    const source = 'export const commits = (isQuorum) => isQuorum, epochNeedsQuorum = false, helper = 1;';
    const register = await prepareEmbeddedCode(
      embedStudentCode(SCRIPT, 'a', { id: 'acks', isInstructors }, source),
      'a',
    );
    expect(withoutCustomMutations(() => [register(), customMutations()[0]?.edits])).toMatchObject([
      [],
      [{ set: 'commits' }],
    ]);
  },
);

test("the user's own code isn't taken for a lab's when a later file has no version", async () => {
  const source = 'export const commits = (isQuorum) => isQuorum, proposesToSyncing = false;';
  const rulesOf = async (text: string) => {
    const register = await prepareEmbeddedCode(text, 'a');
    return withoutCustomMutations(() => (register(), customMutations()[0]!));
  };
  const { id, code } = await rulesOf(carrying(source));
  expect((await rulesOf(`${SCRIPT}mutations: [${id}]\ncode: ${JSON.stringify(code)}\n`)).edits).toHaveLength(2);
});

test.for([
  ['export const commits = () => { throw new Error("oh"); };', /`commits` threw an error: oh/],
  ['export const commits = () => 1;', /must return true or false/],
  ['export const commits = () => Array(2 ** 32 - 1).includes(1);', /`commits` didn't return/],
  ['export const leaderAppliesAt = "never";', /leaderAppliesAt must be one of commit, proposal/],
  ['export default { id: "x", edits: [{ plan: "flushPlan", insert: "x", before: "end" }] };', /isn't an edit/],
  ['export const commits = () => process.pid > 0;', /'?process'? is not defined/],
] as const)('carried code is located when it fails: %s', { tags: ['release'] }, async ([source, message]) => {
  const { code, err } = await zablab(['run', '-'], { stdin: carrying(source) });
  expect(err).toMatch(message);
  expect([code, /<stdin>:\d+:\d+: /.test(err)]).toEqual([2, true]);
});

test("the editor checks a draft with its own code, and shows the code's errors at its key", async () => {
  const check = async (text: string) =>
    (
      handleEditorRequest(
        { kind: 'check', text, seed: null, overrides: {} },
        await prepareDraftCode(text),
      ) as ScenarioCheckResult
    ).errors;
  expect(await check(carrying('export const commits = () => true;'))).toEqual([]);
  expect(await check(carrying('export const commits = ;'))).toMatchObject([{ line: 6 }]);
});
