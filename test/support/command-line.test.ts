// An internal error fails a test of a command, even one that ignores the exit code.

import { expect, test } from 'vitest';
import { InputError } from '../../src/scenario/input-error.ts';
import { abortedGroupTitle } from '../../src/search/hunt/aborted-runs.ts';
import { runCatchingCrash } from '../../src/search/hunt/chunk.ts';
import { hasCrashed, zablab } from './command-line.ts';
import { runNode, startNode } from './node-process.ts';

const CRASH = ['-e', 'console.error("planted"); process.exit(3)'];

test("an internal error in the test's process is thrown with the command's output", async () => {
  const unreadable = new Proxy(new Uint8Array(1), {
    get: () => {
      throw new TypeError('planted');
    },
  });
  await expect(zablab(['run', '-'], { stdin: unreadable })).rejects.toThrow(
    /zablab run - had an internal error[^]*planted/,
  );
});

test('bad input is no internal error', async () => {
  expect((await zablab(['run', '--nope'])).code).toBe(2);
});

test('an internal error in another process is thrown too', () => {
  expect(() => runNode(CRASH)).toThrow(/internal error:\nplanted/);
});

test("a hunt's report of an exception in a run counts as a crash, unless the user's code threw it", () => {
  const reportOf = (error: Error): string => {
    const aborted = runCatchingCrash(1, (): never => {
      throw error;
    });
    return abortedGroupTitle({ ...aborted, seeds: [1] });
  };
  expect(hasCrashed(1, reportOf(new TypeError('planted')))).toBe(true);
  expect(
    hasCrashed(1, reportOf(new InputError({ file: 'mine.mjs', line: 1, column: 1 }, 'voteBeats threw: TypeError: x'))),
  ).toBe(false);
});

test('a process that crashes in the background fails its test', { fails: true }, async () => {
  await new Promise((resolve) => startNode(CRASH).on('exit', resolve));
});
