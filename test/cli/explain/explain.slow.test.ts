import { cpSync, symlinkSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { explainJson } from '../../../src/cli/explain/explain-json.ts';
import { findPreventingChanges } from '../../../src/explain/prevention.ts';
import { zookeeper4643 } from '../../../src/mutations/bugs/zookeeper-4643.ts';
import { applyMutations } from '../../../src/mutations/mutation.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

test('explain shows the first differing event, the decisive event, and the consequences', async () => {
  const { code, out, err } = await zablab(['explain', 'bugs/zookeeper-4712']);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  await expect(out).toMatchFileSnapshot('../../golden/cli/explain.txt');
});

test('explain --json prints the documented object', async () => {
  const { code, out } = await zablab(['explain', 'bugs/zookeeper-2845', '--json']);
  expect(code).toBe(0);
  const { difference, decisive } = explainJson.parse(JSON.parse(out));
  expect(difference?.decisions[0]).toMatchObject({ point: 'zab.leaderShutdownPlan', askedAt: difference?.event });
  expect(decisive?.event).toBe(difference?.event);
});

test('explain reports identical runs and exits with 1 when the mutation is never reached', async () => {
  const { code, out } = await zablab(['explain', 'failures/leader-crash', '--bug', 'take-when-read']);
  expect(code).toBe(1);
  expect(out).toContain('identical');
});

test('explain applies a --bug mutation to only one of the two runs', { tags: ['release'] }, async () => {
  const inFile = await zablab(['explain', 'bugs/zookeeper-2845', '--json']);
  const said = await zablab(['explain', 'bugs/zookeeper-2845', '--json', '--bug', 'ZOOKEEPER-2845']);
  expect(said).toEqual(inFile);
  const { difference } = explainJson.parse(
    JSON.parse((await zablab(['explain', 'failures/leader-crash', '--json', '--bug', 'ZOOKEEPER-4643'])).out),
  );
  expect([difference?.mutated.mutations, difference?.fixed.mutations]).toEqual([['ZOOKEEPER-4643'], []]);
});

test(
  'explain lists the single changes that prevent a violation when no mutation causes it',
  { tags: ['release'] },
  async () => {
    const { code, out } = await zablab(['explain', 'failures/stale-sync', '--json']);
    expect(code).toBe(0);
    const { difference, saving } = explainJson.parse(JSON.parse(out));
    expect(difference).toBeNull();
    expect(saving?.violation.property).toBe('I-SYNC');
    expect(saving?.faults).toContain('kill: all except old');
    expect(saving?.message?.event).toBeLessThan(saving?.violation.event ?? 0);
  },
);

test('savingChanges finds the faults behind a bug that the run does not list as a mutation', () => {
  const text = readFileSync('scenarios/bugs/zookeeper-4643.yaml', 'utf8').replace(/^mutations:.*\n/m, '');
  const scenario = parseScenario(text, 'found.yaml');
  const saved = findPreventingChanges(scenario, { wrapDecisions: (table) => applyMutations(table, [zookeeper4643]) });
  expect(saved?.violation.property).toBe('I-LOSS');
  expect(saved?.faults).toEqual(expect.arrayContaining(['kill: s3', 'kill: s1']));

  // A repair counts too, and can decide the exit code.
  expect(saved?.faults).toContainEqual(expect.stringMatching(/^start: /));
  expect(findPreventingChanges(scenario)).toBeNull();
});

/** Makes a modified build with a bug that its runs do not mention. */
function defectiveBuild(): string {
  const folder = newFolder();
  mkdirSync(join(folder, 'src', 'cli'), { recursive: true });
  const launcher = pathToFileURL(resolve('src/cli/zablab.mjs')).href;
  writeFileSync(
    join(folder, 'src', 'cli', 'zablab.mjs'),
    `process.argv.push('--bug', 'ZOOKEEPER-4643');\nawait import('${launcher}');\n`,
  );
  cpSync('dist/cli', join(folder, 'dist', 'cli'), { recursive: true });
  cpSync('package.json', join(folder, 'package.json'));
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');

  return folder;
}

test(
  'explain --against shows the first event that differs in another build, and what that build violates',
  { tags: ['release'] },
  async () => {
    const folder = defectiveBuild();
    const text = readFileSync('scenarios/bugs/zookeeper-4643.yaml', 'utf8').replace(/^mutations:.*\n/m, '');
    const { code, out, err } = await zablab(['explain', '-', '--against', folder, '--json'], { stdin: text });
    expect({ code, err }).toEqual({ code: 0, err: '' });
    const { against } = explainJson.parse(JSON.parse(out));
    expect(against).toMatchObject({ violatedHere: [], violatedThere: ['I-LOSS'] });
    expect(against?.here).toMatch(/^s\d\.\w+: /);
    expect(against?.there).not.toBe(against?.here);
    expect(against?.field?.here).not.toBe(against?.field?.there);
    expect(await zablab(['explain', 'failures/leader-crash', '--against', newFolder()])).toMatchObject({
      code: 2,
      err: expect.stringContaining("isn't a Zablab checkout"),
    });
  },
);

test('run, explain, and report show the same steps, as text and as JSON', { tags: ['release'] }, async () => {
  const [name, out] = ['bugs/zookeeper-4643', newFolder()];
  const report = await zablab(['report', name, '--out', out, '--no-onset']);
  const steps = report.out.slice(0, report.out.indexOf('\nWrote:'));
  expect(steps).toMatch(/^A committed write was lost\n.*\n {2}5\. /s);
  expect((await zablab(['run', name])).out).toContain(steps);
  expect((await zablab(['explain', name])).out).toContain(steps);
  expect(readFileSync(join(out, 'story.md'), 'utf8')).toContain('4. **s3 truncates 1.3**');
  const { explanation } = explainJson.parse(JSON.parse((await zablab(['explain', name, '--json'])).out));
  expect(explanation?.brokenRule).toMatchObject({ event: 680, server: 's1', rule: 'adoptEpoch' });
  expect(explanation?.steps[3]).toMatchObject({ kind: 'sync', servers: ['s3'], zxids: ['1.3'] });
  expect(JSON.parse((await zablab(['run', name, '--json'])).out)).toMatchObject({ explanation });
  expect(JSON.parse(readFileSync(join(out, 'result.json'), 'utf8'))).toMatchObject({ explanation });
});

test("a disconnect counts as a fault, and releasing a held message doesn't", async () => {
  expect((await zablab(['explain', 'bugs/retry-duplicates', '--level', 'detail'])).out).toMatch(
    /without "disconnect: alice".*no violation/i,
  );
  expect((await zablab(['explain', 'bugs/zookeeper-1496', '--level', 'detail'])).out).not.toContain('"release:');
});

test('explain succeeds although some lines define names and so have to stay', async () => {
  const stdin = `
name: Each fault has a spare
clients: [{ name: alice, servers: s3 }]
script:
  - kill: s1
  - kill: s1
  - until: alice is connected
  - kill: s2, s3
  - kill: s2, s3
  - add: s4
  - add: s5
  - restart: { server: "s1, s4, s5", voters: all }
  - wait: 1s
`;
  expect((await zablab(['explain', '-'], { stdin })).code).toBe(0);
});
