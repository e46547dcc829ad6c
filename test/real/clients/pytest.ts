// Runs Python test suites with pytest, each against its own target.

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { newFolder } from '../../support/folder.ts';
import { openFaultEndpoint } from './fault-endpoint.ts';
import { runToEnd } from './process.ts';
import { startTarget } from './start-target.ts';
import type { TargetOptions } from './target.ts';

/**
 * Outcome (`passed`, `failed` or `skipped`) and end of the report, by test id, such as
 * `test_lock.py::KazooLockTests::test_lock`.
 */
export type Results = Readonly<Record<string, readonly [outcome: string, report: string]>>;

export interface Pytest {
  readonly paths: readonly string[];
  /** Ids of the tests in these files to leave out. */
  readonly without?: readonly string[];
  readonly plugins: readonly string[];
  readonly withinMs: number;
  readonly target: TargetOptions;
}

export async function runPytest(
  python: string,
  { paths, without = [], plugins, withinMs, target: options }: Pytest,
): Promise<Results> {
  const target = await startTarget(options);
  const endpoint = await openFaultEndpoint(target);
  const file = join(newFolder(), 'results.json');
  const env = {
    PYTHONPATH: join('test', 'real', 'clients', 'python'),
    PYTHONDONTWRITEBYTECODE: '1',
    ZABLAB_SERVERS: target.servers.map(({ sid, host, port }) => `${sid}=${host}:${port}`).join(','),
    ZABLAB_FAULTS_URL: endpoint.url,
    ZABLAB_RESULTS: file,
  };

  const withPlugins = ['zablab_results', ...plugins].flatMap((plugin) => ['-p', plugin]);
  try {
    // Pytest prints the threads of a hanging test before the process is killed.
    const stacksAfter = `faulthandler_timeout=${withinMs / 2_000}`;
    const args = [
      '-m',
      'pytest',
      '-v',
      '-o',
      stacksAfter,
      '-p',
      'no:cacheprovider',
      `--rootdir=${dirname(paths[0]!)}`,
      ...withPlugins,
      ...without.flatMap((test) => ['--deselect', test]),
      ...paths,
    ];

    const { status, output } = await runToEnd(python, args, env, withinMs);
    // Pytest exits with 0 if all tests passed and with 1 if some failed. Other codes mean that pytest itself failed.
    if (status !== 0 && status !== 1) throw new Error(`pytest ended with ${status}:\n${output.slice(-5_000)}`);

    const results = JSON.parse(readFileSync(file, 'utf8')) as Results;
    // Pytest ignores an id that it can't match.
    for (const id of without) if (id in results) throw new Error(`pytest didn't leave out ${id}`);
    return results;
  } finally {
    await endpoint.close();
    await target.stop();
  }
}

export function failuresOf(results: Results): string[] {
  return Object.entries(results).flatMap(([id, [outcome, report]]) =>
    outcome === 'failed' ? [`${id}\n${report}`] : [],
  );
}
