// Runs the built command in a process of its own. As with `zablab()`, an internal error fails the test.

import {
  spawn,
  spawnSync,
  type ChildProcessWithoutNullStreams,
  type SpawnOptions,
  type SpawnSyncOptions,
} from 'node:child_process';
import { expect, onTestFinished } from 'vitest';
import { EXIT_CODE } from '../../src/cli/io/exit-code.ts';
import { hasCrashed } from './command-line.ts';

/** Vitest can't interrupt a synchronous call. */
const UNTIL_HUNG = { timeout: 600_000, killSignal: 'SIGKILL' } as const;

/** Runs Node to its end. `words` are its options, the launcher, and the command's arguments. */
export function runNode(
  words: readonly string[],
  { expectsCrash = false, ...options }: SpawnSyncOptions & { expectsCrash?: boolean } = {},
) {
  const ran = spawnSync(process.execPath, words, { ...UNTIL_HUNG, ...options, encoding: 'utf8' });
  const output = `${ran.stdout}${ran.stderr}`;
  if (expectsCrash) expect(ran.status, output).toBe(EXIT_CODE.bug);
  else if (hasCrashed(ran.status, output)) throw new Error(`node ${words.join(' ')} had an internal error:\n${output}`);
  return ran;
}

/** Starts Node inside a test, and checks its exit code when that test ends. */
export function startNode(words: readonly string[], options: SpawnOptions = {}): ChildProcessWithoutNullStreams {
  const child = spawn(process.execPath, words, options);
  onTestFinished(() => expect(child.exitCode, `node ${words.join(' ')} had an internal error`).not.toBe(EXIT_CODE.bug));
  return child as ChildProcessWithoutNullStreams;
}
