/**
 * Ends the command when a rule from the user's bug file doesn't return. The main thread can't handle a signal while
 * it's in such a loop, so another thread watches the calls, and interrupts it through the inspector.
 */

import { closeSync } from 'node:fs';
import { url as debuggerUrl } from 'node:inspector';
import { Worker } from 'node:worker_threads';
import { InputError } from '../../scenario/input-error.ts';
import { EXIT_CODE } from '../io/exit-code.ts';
import type { Terminal } from '../io/terminal.ts';

export interface RuleSource {
  readonly file: string;
  readonly rule: string;
}

export interface RuleWatch {
  /** Its only element identifies the call that's in progress, or is 0. */
  readonly call: Int32Array;
  /** Evaluating this in the main thread ends the command. */
  readonly stopExpression: string;
}

const STOP_KEY = 'zablab.stopEndlessRule';
const CALL_IDS = 2 ** 30;

const call = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
let lastCallId = 0;
let running: RuleSource | null = null;
let isWatching = false;

/** Starts watching this thread's calls to `callRule`. */
export function watchRules(terminal: Terminal): void {
  // Only the bundle has the thread's script, and a rule that waits at a breakpoint isn't endless.
  if (!import.meta.url.endsWith('.js') || debuggerUrl() !== undefined) return;
  isWatching = true;
  Reflect.set(globalThis, Symbol.for(STOP_KEY), () => {
    const message = takeUnfinishedRule();
    if (message === null) return;

    terminal.err(`${terminal.errIsTerminal ? '\r\u001B[2K' : ''}zablab: ${message}\n`);
    // Node would add "Waiting for the debugger to disconnect".
    process.on('exit', () => closeSync(process.stderr.fd));
    process.exit(EXIT_CODE.badInput);
  });

  const workerData: RuleWatch = { call, stopExpression: `globalThis[Symbol.for('${STOP_KEY}')]()` };
  new Worker(new URL('./endless-rule-worker.js', import.meta.url), { workerData }).unref();
}

/** Calls a rule from the user's file. An error that it throws becomes an InputError with the file and line. */
export function callRule(
  source: RuleSource,
  rule: (...args: readonly unknown[]) => unknown,
  args: readonly unknown[],
): unknown {
  running = source;
  if (isWatching) {
    lastCallId = (lastCallId % CALL_IDS) + 1;
    Atomics.store(call, 0, lastCallId);
  }
  try {
    return rule(...args);
  } catch (error) {
    if (error instanceof InputError) throw error;
    const stack = error instanceof Error ? (error.stack ?? '') : '';
    const [, line = 0, column = 0] = /^ +at .*:(\d+):(\d+)\)?$/m.exec(stack) ?? [];
    throw new InputError(
      { file: source.file, line: Number(line), column: Number(column) },
      `${source.rule} threw: ${String(error)}`,
    );
  } finally {
    running = null;
    Atomics.store(call, 0, 0);
  }
}

/**
 * Returns a message that names the rule that an interruption found running, or null. An interruption skips `finally`,
 * so this forgets that rule.
 */
export function takeUnfinishedRule(): string | null {
  if (running === null) return null;
  const { file, rule } = running;
  running = null;
  return new InputError({ file, line: 0, column: 0 }, `${rule} doesn't return. Look for an endless loop in it.`)
    .message;
}

/**
 * Runs work that has its own time limit, so an endless rule needn't end the command. `work` is told whether rules are
 * normally watched.
 */
export function withoutWatchingRules<T>(work: (wasWatching: boolean) => T): T {
  const wasWatching = isWatching;
  isWatching = false;
  try {
    return work(wasWatching);
  } finally {
    isWatching = wasWatching;
  }
}
