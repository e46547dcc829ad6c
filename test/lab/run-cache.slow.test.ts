// Grading a class makes each run only once, and gives each submission the same points as when it is graded alone.

import { expect, test } from 'vitest';
import { runHiddenTests, type HiddenRunResults } from '../../src/lab/hidden-runs.ts';
import type { CodeLab } from '../../src/lab/lab.ts';
import { STEP_ORDER_LAB } from '../../src/lab/order-lab.ts';
import {
  recordCalls,
  makeRunCache,
  cachedResult,
  type CachedRunsByName,
  type RunCache,
} from '../../src/lab/run-cache.ts';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';
import type { SandboxedCode } from '../../src/lab/sandboxed-code.ts';
import { openSubmission } from '../../src/lab/submission.ts';
import { SYNC_LAB } from '../../src/lab/sync-lab.ts';
import { VOTE_LAB } from '../../src/lab/vote-lab.ts';
import { sampleOf } from '../support/sample.ts';
import { solutionOf } from './solutions.ts';

const { open } = await loadSandbox();

function hiddenRunsOf(lab: CodeLab, source: string, known: RunCache): HiddenRunResults {
  const code = recordCalls(open(source, `${lab.id}.ts`));
  const playing = runHiddenTests({ ...openSubmission(lab, source, code), code, known }, 5, 14);
  for (;;) {
    const step = playing.next();
    if (step.done === true) return step.value.results;
  }
}

const MISTAKES = {
  vote: ['> voters.length / 2', '>= voters.length / 2'],
  order: ["'fsync', 'write-current-epoch', 'ack'];", "'write-current-epoch', 'fsync', 'ack'];"],
  sync: ['zxid > peerLastZxid)', 'zxid >= peerLastZxid)'],
} as const;

test.for(sampleOf([STEP_ORDER_LAB, VOTE_LAB, SYNC_LAB], 1))(
  'lab $number: cached runs give the same verdicts as grading from scratch',
  { tags: ['release'] },
  (lab) => {
    const right = solutionOf(lab.id);
    const wrong = solutionOf(lab.id, [MISTAKES[lab.id as keyof typeof MISTAKES]]);
    const known = makeRunCache();
    const alone = [right, wrong].map((source) => hiddenRunsOf(lab, source, makeRunCache()));
    for (const end of ['', '\n// again']) {
      expect([right, wrong].map((source) => hiddenRunsOf(lab, source + end, known))).toEqual(alone);
    }
  },
);

function codeOf(isEven: (n: number) => boolean): SandboxedCode {
  return {
    file: 'code.ts',
    exports: [],
    read: () => null,
    output: () => [],
    call: (_, [n]) => isEven(Number(n)),
    drive: () => ({ is: 'done', value: null }),
    trace: () => [],
    lastCall: () => null,
    findUnknownFields: () => [],
    close: () => undefined,
  };
}

const makeCache = (): CachedRunsByName<boolean> => ({ runs: new Map(), answers: new Map() });

test('submissions that give the same answers share a cached run, and a different answer starts a new one', () => {
  const known = makeCache();
  let made = 0;
  const run = (isEven: (n: number) => boolean): boolean => {
    const code = recordCalls(codeOf(isEven));
    return cachedResult(known, code, 'run', () => {
      made += 1;
      return code.call('isEven', [2]) === true && code.call('isEven', [3]) === true;
    });
  };

  expect([run((n) => n % 2 === 0), run((n) => n === 2), made]).toEqual([false, false, 1]);
  expect([run(() => true), run(() => false), made]).toEqual([true, false, 3]);
  expect([run((n) => n < 4), made]).toEqual([true, 3]);
});

test("the cache keeps a call's original arguments even if the caller changes them later", () => {
  const known = makeCache();
  let made = 0;
  for (let i = 0; i < 2; i++) {
    const code = recordCalls(codeOf((n) => n % 2 === 0));
    cachedResult(known, code, 'run', () => {
      made += 1;
      const requested = [2];
      const answer = code.call('isEven', requested) === true;
      requested[0] = 3;
      return answer;
    });
  }
  expect(made).toBe(1);
});

test("runs of driven programs aren't cached", () => {
  const known = makeCache();
  const code = recordCalls(codeOf(() => true));
  const run = (): boolean => cachedResult(known, code, 'run', () => code.drive('lock', [], []).is === 'done');
  run();
  run();
  expect(known.runs.size).toBe(0);
});
