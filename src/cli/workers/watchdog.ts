/** Interrupts endless loops in simulated code. Node can stop synchronous code only through the timeout of its vm module. */

import { createContext, Script, type RunningScriptOptions } from 'node:vm';
import { onHeartbeat } from '../../base/heartbeat.ts';
import { HangError, type ChunkHost } from '../../search/hunt/chunk.ts';
import { startCpuClock, type Clock } from './clocks.ts';
import { takeUnfinishedRule, withoutWatchingRules } from './endless-rule.ts';

const CALL = new Script('work()');
const context = createContext({});

/**
 * Calls `work`. Returns null if it had to be interrupted after `limitMs`, or by Ctrl-C while the user's own rules may
 * be running.
 */
export function runWithTimeout<T extends object>(limitMs: number, work: () => T): T | null {
  return withoutWatchingRules((breakOnSigint) => runInterruptibly(work, { timeout: limitMs, breakOnSigint }));
}

/**
 * Calls `work`. Returns null if the timeout or Ctrl-C stopped it, whichever `options` allow. Nothing in it gets to
 * clean up.
 */
export function runInterruptibly<T extends object>(work: () => T, options: RunningScriptOptions): T | null {
  context['work'] = work;
  try {
    return CALL.runInContext(context, { ...options, displayErrors: false }) as T;
  } catch (error) {
    const code = typeof error === 'object' && error !== null && 'code' in error ? error.code : null;
    // The vm module consumed the signal, but the command has to see it too.
    if (code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED') process.emit('SIGINT');
    else if (code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    return null;
  }
}

/**
 * Calls `work`, and returns null if it has to be done again. Throws a HangError if it hangs. `step` tells the parts of
 * one job apart.
 */
export type Watchdog = <T>(work: () => T, step?: number) => { readonly value: T } | null;

const FIRST_LIMIT_MS = 3000;
/** Reading the CPU time is a system call, so it's done at most this often. */
const SAMPLE_MS = 100;

/**
 * Returns the watchdog for one job. The wall clock only decides when to look. Work is stalled if one event has used
 * half of `firstLimitMs` in CPU time, which a busy or suspended machine doesn't bring about. Runs are deterministic, so
 * a real hang stalls at the same event twice.
 */
export function makeWatchdog(firstLimitMs: number): Watchdog {
  let limitMs = firstLimitMs;
  let lastStall = { step: -1, events: -1 };

  return (work, step = 0) => {
    const { result, events, silentCpuMs } = runCountingEvents(limitMs, work);
    if (result !== null) return result;

    const rule = takeUnfinishedRule();
    if (silentCpuMs() < firstLimitMs / 2) limitMs *= 2;
    else if (step === lastStall.step && events === lastStall.events) throw new HangError(rule ?? '');
    else lastStall = { step, events };

    return null;
  };
}

function runCountingEvents<T>(
  limitMs: number,
  work: () => T,
): { result: { value: T } | null; events: number; silentCpuMs: Clock } {
  let events = 0;
  let sampledAt = performance.now();
  let silentCpuMs = startCpuClock();
  onHeartbeat(() => {
    events += 1;
    if (performance.now() - sampledAt < SAMPLE_MS) return;
    sampledAt = performance.now();
    silentCpuMs = startCpuClock();
  });

  try {
    const result = runWithTimeout(limitMs, () => ({ value: work() }));
    return { result, events, silentCpuMs };
  } finally {
    onHeartbeat(null);
  }
}

/**
 * Calls `work`, and throws a HangError if it hangs. Interrupted work can't continue, so work that was only slow starts
 * over with more time.
 */
export function runWithWatchdog<T>(work: () => T, firstLimitMs = FIRST_LIMIT_MS): T {
  const watch = makeWatchdog(firstLimitMs);
  for (;;) {
    const result = watch(work);
    if (result !== null) return result.value;
  }
}

export const NODE_CHUNK_HOST: ChunkHost = {
  now: () => performance.now(),
  supervise: (run, _seed, expectedMs) => runWithWatchdog(run, expectedMs),
};
