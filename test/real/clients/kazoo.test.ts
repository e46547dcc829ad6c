// Runs kazoo's own test suite, from Debian's python3-kazoo, with pytest against Zablab's servers.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { sampleWhere } from '../../support/sample.ts';
import { suite } from '../../support/suites.ts';
import { failuresOf, type Results, runPytest } from './pytest.ts';
import { findKazoo } from './tools.ts';

const testsFolder = '/usr/lib/python3/dist-packages/kazoo/tests';
const RUN_MS = 240_000;

/**
 * Modules that share one pytest process and one ensemble. The runs are parallel, because the tests mostly wait. All
 * modules not listed here form one more run.
 */
const runs: readonly (readonly string[])[] = [
  ['test_eventlet_handler.py'],
  ['test_partitioner.py', 'test_connection.py'],
  ['test_client.py', 'test_gevent_handler.py'],
  ['test_watchers.py', 'test_lock.py'],
  ['test_sasl.py'],
];

/**
 * The modules that CI runs, which send every kind of request. The soak adds kazoo's recipes, handlers, connections,
 * and SASL.
 */
const SAMPLE = ['test_client.py', 'test_watchers.py'];

/** Tests that need the environment of kazoo's developers. They are skipped on every machine. */
const skippedEverywhere = [
  'test_build.py::TestBuildEnvironment::test_zookeeper_version',
  'test_sasl.py::TestSASLGSSAPIAuthentication::test_connect_gssapi_auth',
  'test_sasl.py::TestSASLGSSAPIAuthentication::test_invalid_gssapi_auth',
];

/**
 * Runs with servers of its own. A server in read-only mode accepts only local sessions, which the other tests do not
 * use.
 */
const readOnlyTest = 'test_connection.py::TestReadOnlyMode::test_read_only';

suite('kazoo', findKazoo(), (python) => {
  const installed = readdirSync(testsFolder).filter((name) => /^test_.*\.py$/.test(name));
  const modules = sampleWhere(installed, (name) => SAMPLE.includes(name));
  const isChosen = (id: string): boolean => modules.some((name) => id.startsWith(name));
  let results: Results;

  beforeAll(async () => {
    const named = new Set(runs.flat());
    const rest = modules.filter((name) => !named.has(name));
    const chosen = [...runs, rest, [readOnlyTest]].map((run) => run.filter(isChosen)).filter((run) => run.length > 0);
    const found = await Promise.all(chosen.map((run) => runModules(python, run)));
    results = Object.assign({}, ...found) as Results;
  }, 2 * RUN_MS);

  describe("Kazoo's own test suite", () => {
    test.for(modules)('%s passes', (name) => {
      const mine = Object.entries(results).filter(([id]) => id.startsWith(`${name}::`));
      expect(mine.length).toBeGreaterThan(0);
      expect(failuresOf(Object.fromEntries(mine))).toEqual([]);
    });

    test('skips only what it skips on the real server too', () => {
      const skipped = Object.keys(results).filter((id) => results[id]?.[0] === 'skipped');
      expect(skipped.toSorted()).toEqual(skippedEverywhere.filter(isChosen));
    });
  });
});

/**
 * Runs modules and repeats each failed test once with new servers. Some tests depend on timing: one expects a reply to
 * be lost, and `test_lock` hangs if the next contender takes the lock before the main thread has seen it free.
 */
async function runModules(python: string, modules: readonly string[]): Promise<Results> {
  const results = await runTests(python, modules);
  const failed = Object.keys(results).filter((id) => results[id]?.[0] === 'failed');
  if (failed.length === 0) return results;

  console.log(`tried a second time:\n${failuresOf(results).join('\n')}`);
  return { ...results, ...(await runTests(python, failed)) };
}

/** Runs modules, or single tests by their ids. */
function runTests(python: string, names: readonly string[]): Promise<Results> {
  const paths = names.map((name) => join(testsFolder, name));
  const isReadOnlyMode = names.includes(readOnlyTest);
  const without = isReadOnlyMode ? [] : [readOnlyTest];
  return runPytest(python, {
    paths,
    without,
    plugins: ['zablab_kazoo'],
    withinMs: RUN_MS,
    target: { isWhole: true, isReadOnlyMode },
  });
}
