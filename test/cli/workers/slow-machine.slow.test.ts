// A result mustn't depend on how fast the machine is, or on whether it was suspended.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { beat } from '../../../src/base/heartbeat.ts';
import { parseHuntOptions, requestedBudgetMs } from '../../../src/cli/hunt/options.ts';
import { startAwakeClock, startCpuClock } from '../../../src/cli/workers/clocks.ts';
import { refineUntil } from '../../../src/cli/workers/refine-task.ts';
import { runWithWatchdog } from '../../../src/cli/workers/watchdog.ts';
import { HangError } from '../../../src/search/hunt/chunk.ts';
import type { RefinementProgress } from '../../../src/search/hunt/refine.ts';
import { describeBrokenRule, describeRefinementFailures } from '../../../src/search/hunt/refinement-text.ts';
import { HeapFullError, setRunGuard } from '../../../src/simulation/run-guard.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { startNode } from '../../support/node-process.ts';

/** To its thread, this is the same as a suspension: wall time passes, and CPU time doesn't. */
const freeze = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

async function orderFor(bug: string) {
  const { out } = await zablab(['hunt', '--bug', bug, '--runs', '32', '--jobs', '1', '--no-shrink', '--json']);
  const { found, mutations } = JSON.parse(out);
  const { settings } = parseHuntOptions({ bug: mutations }, null);
  return { found: found[0], settings, minimizes: true, deadlineMs: Infinity };
}

test('the watchdog lets frozen and slow work finish, and stops a loop', () => {
  const compute = (onTurn: () => void) => () => {
    const cpuMs = startCpuClock();
    while (cpuMs() < 1500) onTurn();
    return 'done';
  };

  expect(runWithWatchdog(() => freeze(1500), 600)).toBe('timed-out');
  expect(runWithWatchdog(compute(beat), 600)).toBe('done');
  expect(() =>
    runWithWatchdog(
      compute(() => {}),
      100,
    ),
  ).toThrow(HangError);
});

test('a suspension counts as one tick of waiting', () => {
  const awakeMs = startAwakeClock(10);
  freeze(50);
  expect(awakeMs()).toBe(10);
});

test('a hunt or sweep of chosen seeds has no time limit unless it gets one', () => {
  expect([{}, { seeds: '1..5' }, { runs: '5' }, { runs: '5', budget: '2s' }].map(requestedBudgetMs)).toEqual([
    60_000,
    Infinity,
    Infinity,
    2000,
  ]);
});

test(
  'a counterexample is refined in the same way if a run is frozen until the watchdog interrupts it',
  { tags: ['release'] },
  async ({ onTestFinished }) => {
    const order = await orderFor('commit-with-minority');
    const undisturbed = await refineUntil(order, () => false);
    expect(undisturbed).toMatchObject({ property: 'I-LOSS', shrunk: true });

    let looks = 0;
    onTestFinished(() => setRunGuard(() => {}));
    setRunGuard(() => void (++looks === 100 && freeze(Infinity)));
    expect(await refineUntil(order, () => false, 2000)).toEqual(undisturbed);
    expect(looks).toBeGreaterThan(100);
  },
);

test('harm that was found within the budget survives a suspension that outlasts the budget', async ({
  onTestFinished,
}) => {
  const file = join(newFolder(), 'late-harm.mjs');
  writeFileSync(
    file,
    `export const commits = () => true;
    export const voteBeats = (a, b) => {
      globalThis.onVote?.();
      return (a.peerEpoch - b.peerEpoch || a.zxid - b.zxid || a.leader - b.leader) > 0;
    };`,
  );

  const order = { ...(await orderFor(file)), deadlineMs: Number.MAX_SAFE_INTEGER - 1 };
  onTestFinished(() => void vi.unstubAllGlobals().restoreAllMocks());

  // No budget can end the first 201 runs, so they have to fail.
  let votes = 0;
  let isMinimizing = false;
  let wasSuspended = false;
  vi.stubGlobal('onVote', () => {
    if (++votes <= 201) throw new Error('not yet');
    if (!isMinimizing || wasSuspended) return;

    wasSuspended = true;
    votes = 0;
    vi.spyOn(Date, 'now').mockReturnValue(Number.MAX_SAFE_INTEGER);
    freeze(Infinity);
  });

  const noteStage = ({ stage }: RefinementProgress) => {
    isMinimizing = stage === 'minimizing';
    return false;
  };

  expect(await refineUntil(order, noteStage, 4000)).toMatchObject({ brokenRule: order.found.property, shrunk: true });
  expect(wasSuspended).toBe(true);
});

test("minimizing that gives up says why, and its file doesn't call itself minimized", async ({ onTestFinished }) => {
  onTestFinished(() => setRunGuard(() => {}));
  const fillHeapOnce = () => {
    setRunGuard(() => {});
    throw new HeapFullError({ file: '', line: 0, column: 0 }, 'full');
  };

  const order = await orderFor('commit-with-minority');
  setRunGuard(fillHeapOnce);
  const refined = await refineUntil(
    { ...order, settings: { ...order.settings, properties: [order.found.property] } },
    () => false,
  );

  expect(describeRefinementFailures(refined)).toEqual(['Minimizing gave up because a run ran out of memory.']);
  expect(refined).toMatchObject({ shrunk: false, repro: order.found.repro });
});

test("a search for harm that's stopped doesn't say that it showed no harm", async () => {
  const refined = await refineUntil(await orderFor('ZOOKEEPER-4643'), ({ runs }) => runs === 1);
  expect(describeBrokenRule(refined)).toBe('A server broke a rule, but the search for harm stopped early, after 1 run');
});

test("lab 7's grader keeps waiting for an answer after a suspension", async () => {
  const [folder, marks] = [newFolder(), newFolder()];
  const [asked, resumed] = [join(marks, 'asked'), join(marks, 'resumed')];
  writeFileSync(
    join(folder, 'log.py'),
    `import os, sys, time
for n, line in enumerate(sys.stdin):
    if n == 1 and not os.path.exists("${resumed}"):
        open("${asked}", "w").close()
        while not os.path.exists("${resumed}"): time.sleep(0.05)
    print('{"do":"done"}', flush=True)
`,
  );

  const grader = startNode([
    'src/cli/zablab.mjs',
    'lab',
    'grade',
    '--with',
    '',
    folder,
    '--step',
    '1',
    '--runs',
    '1',
    '--json',
  ]);
  const out = text(grader.stdout);

  while (!existsSync(asked) && grader.exitCode === null) await pause(20);
  grader.kill('SIGSTOP');
  await pause(6000);
  grader.kill('SIGCONT');
  await pause(500);
  writeFileSync(resumed, '');

  expect(JSON.parse(await out)).toMatchObject({ notJudged: [], submissions: [{ points: 0 }] });
  expect(existsSync(asked)).toBe(true);
});
