// The pytest fixture and the JUnit extension, used as the manual says, in a project that has Zablab in its
// node_modules.

import { copyFileSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { JVM } from '../../conformance/reference.ts';
import { blocksOf, isAsShown } from '../../manual/blocks.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { IS_SOAK } from '../../support/sample.ts';
import { suite } from '../../support/suites.ts';
import { runToEnd } from './process.ts';
import { findCurator, findKazoo, findPytest9 } from './tools.ts';

const [GUIDE, CASE_STUDIES] = ['docs/testing-applications.md', 'docs/found-bugs.md'];
const WITHIN_MS = 280_000;

/** Makes a project with the manual's files that have this extension. */
function createProject(extension: string): string {
  const project = newFolder();
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(resolve('.'), join(project, 'node_modules/zablab'));
  for (const { file, code } of [GUIDE, CASE_STUDIES].flatMap(blocksOf)) {
    if (file?.endsWith(extension) !== true) continue;
    mkdirSync(dirname(join(project, file)), { recursive: true });
    writeFileSync(join(project, file), code);
  }

  return project;
}

async function shell(project: string, script: string): Promise<string> {
  return (
    await runToEnd(
      'bash',
      ['-c', `cd '${project}'\n${script}`],
      { PYTHONDONTWRITEBYTECODE: '1', ZABLAB: '' },
      WITHIN_MS,
    )
  ).output;
}

/** Returns the first block of a page that contains the words. */
function blockWith(page: string, words: string): string {
  return blocksOf(page)
    .find(({ code }) => code.includes(words))!
    .code.trimEnd();
}

/** Runs the command that a failed test printed for this client, and compares its output with the manual's. */
async function expectHistory(project: string, report: string, client: string, shown: string): Promise<void> {
  const [, file = ''] = new RegExp(`^npx zablab run (\\S+) --client ${client}$`, 'm').exec(report) ?? [];
  const { out, err } = await zablab(['run', resolve(project, file), '--client', client]);
  expect(isAsShown(shown, out), `${shown}\nBut it printed:\n${out}${err}`).toBe(true);
}

suite('kazoo', findKazoo(), (python) => {
  test('the pytest fixture resets the ensemble, and keeps only the recordings of failed tests', async () => {
    const project = createProject('.py');
    copyFileSync('test/real/clients/python/fixture_cases.py', join(project, 'test_cases.py'));
    const report = await shell(
      project,
      `${blockWith(GUIDE, 'conftest.py')}\n${python} -m pytest -q -p no:cacheprovider`,
    );

    expect(report).toContain('3 failed, 4 passed, 2 errors');
    expect(report).toContain(blockWith(CASE_STUDIES, 'assert 2 == 1'));
    expect(isAsShown(`…\n${blockWith(GUIDE, 'Swept')}\n…`, report), report).toBe(true);
    expect(report).toMatch(/zablab serve didn't start[^]*nonsense/);
    expect(report).toContain(blockWith(GUIDE, 'Zablab recording'));
    expect(readdirSync(join(project, 'zablab-recordings')).toSorted()).toEqual([
      'test_cases-test_fails_in_teardown.ndjson',
      'test_counter-test_counts_once.ndjson',
      'test_jobs-test_adds_once-1.ndjson',
      'test_queue-test_joins_the_queue_once.ndjson',
    ]);

    const failures = report.slice(report.indexOf('_ test_joins_the_queue_once _'));
    await expectHistory(project, failures, 'worker', blockWith(GUIDE, 'orphaned'));
    const replayed = await zablab([
      'replay',
      join(project, 'zablab-recordings/test_cases-test_fails_in_teardown.ndjson'),
    ]);

    expect(replayed.out).toContain('The replay matches the recording.');
  });

  test(
    'the pytest fixture sweeps tests and reports armed faults, also from a nested package',
    { tags: ['release'] },
    async () => {
      const project = createProject('.none');
      const folder = join(project, 'app/tests');
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, '__init__.py'), '');
      writeFileSync(join(folder, 'conftest.py'), 'from .pytest_zablab import *\n');
      copyFileSync('fixtures/pytest_zablab.py', join(folder, 'pytest_zablab.py'));
      copyFileSync('test/real/clients/python/sweep_cases.py', join(folder, 'test_cases.py'));
      const report = await shell(project, `${python} -m pytest -q --strict-markers -p no:cacheprovider`);
      expect(report).toContain('5 failed, 7 passed, 2 xfailed');
      expect(report).toContain('PytestWarning: No rerun with a fault reached the end');
      expect(report.match(/^Untested: expire .* the test's own fault was refused .*session/gm)).toHaveLength(2);
      expect(report.match(/^FAILED \S+::test_fails_/gm)).toHaveLength(5);
      expect(report).toContain("ValueError: A sweep's options need their names");
      expect(report).toMatch(
        /never fired[^]*still running after 2 s[^]*Nothing was swept[^]*2 ended in a connection error[^]*Skipped: 2 reruns/,
      );
    },
  );

  test(
    'the pytest fixture works with pluggy 0.13, builds one opener, and gives each run its own timeout',
    { tags: ['release'] },
    async () => {
      const project = createProject('.none');
      copyFileSync('fixtures/pytest_zablab.py', join(project, 'pytest_zablab.py'));
      copyFileSync('test/real/clients/python/other_plugins.py', join(project, 'conftest.py'));
      writeFileSync(join(project, 'test_cases.py'), 'from conftest import test_swept\n');
      const report = await shell(project, `${python} -m pytest -q -p no:cacheprovider -p no:timeout`);
      expect(report).toMatch(/Swept .*: \d+ passed\n[^]*^1 passed/m);
    },
  );
});

// The tag is outside the suite, so that CI doesn't need pytest 9.
describe('subtests', { tags: ['release'] }, () => {
  suite('pytest 9', findPytest9(), (python) => {
    test('a test with subtests gets the verdict that it would get without them', async () => {
      const project = createProject('.none');
      copyFileSync('fixtures/pytest_zablab.py', join(project, 'conftest.py'));
      copyFileSync('test/real/clients/python/subtest_cases.py', join(project, 'test_cases.py'));
      const report = await shell(project, `'${python}' -m pytest -q -rA -p no:cacheprovider`);
      expect(report.match(/^FAILED \S+::test_fails_/gm), report).toHaveLength(5);
      expect(report).toMatch(/^PASSED \S+::test_fault_fires/m);
      expect(report.match(/^SUBFAILED/gm)).toHaveLength(1);

      // With CI set, pytest repeats each message in full in its summary.
      const details = report.slice(0, report.indexOf('short test summary info'));
      const causes = [...details.matchAll(/^ {2}At w's create (\S+), which fails the subtest \[(.*)\]:$/gm)];
      expect(causes.map(([, path, subtest]) => `${path} ${subtest}`).toSorted()).toEqual([
        "/a/n outer > path='/a'",
        "/b/n outer > path='/b'",
        '/n attempt=1',
        '/n creates once',
      ]);

      expect(details).toMatch(
        /::test_skips_because_of_the_fault -*\nSwept .*: 1 passed, 1 untested\nUntested: .* subtests was skipped\n/,
      );

      expect(details).toMatch(/::test_skips_without_a_fault -*\nSwept .*: \d+ passed\n/);
      expect(details.match(/^The sweep didn't start/gm)).toHaveLength(1);
      expect(readdirSync(join(project, 'zablab-recordings'))).toContain('test_cases-test_fails_without_a_fault.ndjson');
    });
  });
});

suite('Curator', findCurator(), () => {
  const run = blockWith(GUIDE, 'ConsoleLauncher')
    .replace(/^javac /m, `javac --release 11 ${JVM.map((flag) => `-J${flag}`).join(' ')} `)
    .replace(/^java /m, `java ${JVM.join(' ')} `);
  const runWith = (...files: string[]): Promise<string> =>
    shell(
      createProject('.none'),
      `mkdir -p src/test/java\ncp ${files.map((file) => `'${resolve(file)}'`).join(' ')} src/test/java\n${run}`,
    );

  test(
    'the JUnit extension sweeps a test, runs two ensembles, and reports an armed fault',
    { tags: ['release'] },
    async () => {
      const report = await runWith('fixtures/ZablabExtension.java', 'test/real/clients/java/SweepTest.java');
      expect(report).toMatch(/1 failed, 1 passed\nFailure in 1 rerun: NodeExistsException at SweepTest.java:\d+/);
      expect(report).toContain('zablab.fault("lose-reply: { client: w, op: create }");');
      expect(report).toMatch(/never fired[^]* 2 tests failed/);
    },
  );

  test("a sweep's failed rerun fails alone too, until the bug is fixed", { tags: ['release'] }, async () => {
    const project = createProject('.none');
    const files = ['fixtures/ZablabExtension.java', 'test/real/clients/java/SweepTest.java'].map(
      (file) => `'${resolve(file)}'`,
    );
    const select = (reruns: string): Promise<string> =>
      shell(project, run.replace(/--scan-class-?path.*/, `--select-iteration 'method:SweepTest#creates[${reruns}]'`));
    await shell(project, `mkdir -p src/test/java\ncp ${files.join(' ')} src/test/java`);
    if (IS_SOAK) expect(await select('2')).toMatch(/Rerun 2 can't run alone[^]* 1 tests failed/);
    expect(await select('0..2')).toMatch(/1 failed, 1 passed[^]* 1 tests failed/);

    // Rerun 2 carries the verdict, but it's rerun 1's fault that breaks the test.
    expect(await select('2')).toMatch(/NodeExistsException[^]*lose-reply[^]* 1 tests failed/);
    if (!IS_SOAK) return;

    await shell(project, "sed -i 's/create()/create().orSetData()/' src/test/java/SweepTest.java");
    expect(await select('1,2')).toMatch(/every fault but lose-reply[^]* 2 tests successful[^]* 0 tests failed/);
  });

  test("the JUnit extension resets the ensemble, and its recording explains Curator's two leaders", async () => {
    const project = createProject('.java');
    copyFileSync('test/real/clients/java/ExtensionTest.java', join(project, 'src/test/java/ExtensionTest.java'));
    const report = await shell(project, `${blockWith(GUIDE, 'ZablabExtension.java')}\n${run}`);
    expect(report).toMatch(/Alice and Bob both lead[^]* 4 tests successful[^]* 2 tests failed/);
    expect(report).toContain(blockWith(CASE_STUDIES, 'but was'));
    expect(readdirSync(join(project, 'zablab-recordings')).toSorted()).toEqual([
      'CounterTest-countsOnce.ndjson',
      'TwoLeadersTest-atMostOneLeadsAfterAnOutage.ndjson',
    ]);

    await expectHistory(project, report, 'alice', blockWith(CASE_STUDIES, 'first in line'));
  });
});
