// `zablab hunt` from a scenario's script, and of an application.

import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { huntJson } from '../../../src/cli/hunt/json.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { writeHuntedScript } from '../../../src/search/from-script/hunted-script.ts';
import { readClicks } from '../../../src/simulation/parse-line.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

/** No strategy sets a counter, so only a hunt that keeps the script and its workload can overflow it. */
const NEAR_LIMIT = `name: Near the limit
clients: [app]
sites: { east: [s1, s2, app], west: [s3] }
network: { between: { east - west: 5ms } }
script:
  - until: all serving
  - app: create /q
  - set-counter: { path: /q, sequence: 2147483640 }
  - workload: { clients: app, do: create -s /q/n-, rate: 2/s }
`;

test('a hunt continues a passing script with its sites and workloads, and resumes only with the same script', async () => {
  const bug = ['--bug', 'sequence-number-sticks'];
  expect((await zablab(['run', '-', ...bug], { stdin: NEAR_LIMIT })).code).toBe(0);
  const hunt = ['hunt', '-', '--from-script', ...bug, '--runs', '10', '--jobs', '1', '--json', '--out', newFolder()];
  const { out, err } = await zablab(hunt, { stdin: NEAR_LIMIT });
  expect(err).not.toContain('Minimizing');
  const [found] = huntJson.parse(JSON.parse(out)).found;
  expect(found).toMatchObject({
    mutations: ['sequence-number-sticks'],
    shrunk: true,
    repro: expect.stringContaining('sites:') as string,
  });

  expect(found?.account?.steps.length).toBeGreaterThan(0);
  expect((await zablab(['replay', '-'], { stdin: found?.repro ?? '' })).code).toBe(0);
  expect((await zablab([...hunt, '--resume'], { stdin: NEAR_LIMIT.replace('2/s', '3/s') })).err).toContain(
    "can't resume",
  );
});

test("the hunted script repeats a link's run, with its seed and clicks", () => {
  const scenario = parseScenario(NEAR_LIMIT, 'link');
  const clicks = [{ at: 1_000_000, after: 700, line: '{"kill":"leader"}' }];
  const hunted = parseScenario(writeHuntedScript(scenario, { seed: '9' }, clicks), 'hunted');
  expect(runToEnd(openRun(hunted)).traceHash).toBe(
    runToEnd(openRun(scenario, { seed: '9', entries: readClicks(clicks) })).traceHash,
  );
});

test("an application's counterexample names the line, carries its source, and passes with the corrected file", async () => {
  const folder = newFolder();
  cpSync('scenarios/apps', folder, { recursive: true });
  const program = join(folder, 'master-failover.ts');
  const source = readFileSync(program, 'utf8');
  writeFileSync(program, source.replace(/if \(fencing.*/, ''));
  const out = join(folder, 'found');
  const hunted = await zablab([
    'hunt',
    join(folder, 'master-failover.yaml'),
    '--runs',
    '60',
    '--jobs',
    '1',
    '--out',
    out,
  ]);

  const line = source.split('\n').findIndex((each) => each.includes('zk.assert')) + 1;
  expect(hunted.err).toMatch(/^Minimizing 1 failing run\. Ctrl-C skips/);
  expect(hunted.out).toContain(`(I-APP)\n  journal failed an assertion at master-failover.ts:${line}`);
  expect(hunted.out).toMatch(/The application broke its rule[^]*ZooKeeper deletes \/active[^]*Minimized .*to 1\b/);

  // Later edits were still on their way to the journal.
  expect(hunted.out).not.toContain('"index":5');
  expect(hunted.out).toContain(`--program ${program}\n`);
  const file = join(out, readdirSync(out).find((name) => name.endsWith('.yaml')) ?? '');
  expect(readFileSync(file, 'utf8')).toMatch(/until: journal reports[^]*recover: all/);
  const unfixed = await zablab(['run', file, '--program', program]);
  expect(unfixed).toMatchObject({ code: 1, out: expect.stringContaining(`--program ${program}`) as string });
  writeFileSync(program, source);
  expect((await zablab(['run', file, '--program', program])).code).toBe(0);
  expect((await zablab(['replay', file])).code).toBe(0);
});

test.for([
  ['hunt --from-script', 'needs a scenario'],
  ['hunt apps/lock --strategy dense', "doesn't apply to an application"],
  ['run apps/lock --program missing.ts', 'no such file'],
  ['run basics/first-steps --program scenarios/apps/lock.ts', 'no program'],
])('%s is refused', async ([command = '', message = '']) => {
  expect(await zablab(command.split(' '))).toMatchObject({ code: 2, err: expect.stringContaining(message) as string });
});

test("a hunt's directory stands for its only counterexample, and a program isn't taken for YAML", async () => {
  const folder = newFolder();
  writeFileSync(join(folder, 'hunt.json'), '{}');
  cpSync('test/kept/application-counterexample.yaml', join(folder, '01.yaml'));
  expect((await zablab(['explain', folder])).out).toContain('The application broke its rule');
  expect((await zablab(['run', folder])).out).not.toContain('Skipped');
  cpSync(join(folder, '01.yaml'), join(folder, '02.yaml'));
  expect((await zablab(['explain', folder])).err).toMatch(/Name one of .*01.yaml and .*02.yaml/);
  expect((await zablab(['run', 'scenarios/apps/lock.ts'])).err).toContain('"program: lock.ts"');
});

test('a hunt says what it ignores, and checks `eventually`', async () => {
  const hunt = (key: string) =>
    zablab(['hunt', '-', '--runs', '1', '--jobs', '1', '--no-shrink'], {
      stdin: `name: member\nclients: [alice]\nscript: [until: all serving, alice: create -e /me hi]\n${key}: [/me = hi on all]\n`,
    });
  expect(await hunt('expect')).toMatchObject({ code: 0, err: expect.stringMatching(/"expect".*--sweep/s) as string });
  expect(await hunt('eventually')).toMatchObject({ code: 1, err: expect.not.stringContaining('warning') as string });
});

test.for([
  ['eventually: [app has errors below 1]', 1, /\(app errors: [1-9][^]*Minimized .*to 1\b/],
  ['eventually: [app has outage below 10min]', 0, /No violations/],
  ['eventually: [no leader]', 1, /needs no added fault/],
  ['always: [app has outage below 5s]', 2, /only works in .*"eventually"/],
  ['always: [no such condition]', 2, /:4:10: /],
] as const)('a hunt answers "%s"', async ([rule, code, text]) => {
  const stdin = `name: load\nclients: [app]\nscript: [until: all serving, workload: { clients: app, do: get /, rate: 1/s }, wait: 2s]\n${rule}\n`;
  const hunted = await zablab(['hunt', '-', '--runs', '5', '--jobs', '1'], { stdin });
  expect(hunted.out + hunted.err).toMatch(text);
  expect(hunted.code).toBe(code);
});
