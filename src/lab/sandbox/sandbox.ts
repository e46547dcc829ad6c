/**
 * Runs untrusted code in a separate interpreter, QuickJS in WebAssembly. The code has no access to the clock, random
 * numbers, the network, the disk, or the page.
 *
 * Its limits are counted in steps and bytes rather than time, so the result is the same on every computer.
 */

import variant from '@jitl/quickjs-singlefile-mjs-release-sync';
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSHandle,
  type QuickJSRuntime,
} from 'quickjs-emscripten-core';
import stat from '../../library/sandbox/guest/stat.ts?raw';
import { linkScript } from '../../library/sandbox/link-script.ts';
import { stripTypes } from '../../library/sandbox/strip-types.ts';
import { InputError, type SourceLocation } from '../../scenario/input-error.ts';
import type { AsyncCallState, SandboxedCode, UnknownField } from '../sandboxed-code.ts';
import type { UnknownStatRead } from './guest/client.ts';
import client from './guest/client.ts?raw';
import globals from './guest/globals.ts?raw';
import type { JournalEntry } from './guest/journal.ts';
import journal from './guest/journal.ts?raw';
import main from './guest/main.ts?raw';

export interface Sandbox {
  /**
   * Runs a module and keeps its exports. The `setup` script runs first. Throws an InputError that gives the line of the
   * error.
   */
  readonly open: (source: string, file: string, setup?: string) => SandboxedCode;
}

/**
 * Maximum number of interrupts during one call, or while the module is loaded. QuickJS interrupts the code about every
 * ten thousand steps.
 */
const INTERRUPTS_MAX = 100;
const MEMORY_BYTES = 8 * 1024 * 1024;
/**
 * Memory of the interpreter itself, in pages of 64 KB. Some built-in functions allocate memory that MEMORY_BYTES does
 * not limit.
 */
const ENGINE_PAGES = { initial: 256, maximum: 1024 } as const;
/** Stack size of the interpreted code. With a larger one, the stack of the host engine could overflow first. */
const STACK_BYTES = 64 * 1024;
const ANSWERS_MAX = 10_000;
const PROBED_CALLS_MAX = 200;
const OUTPUT_LINES_MAX = 20;
const OUTPUT_LINE_MAX = 300;

let prelude: string | null = null;

/** The script that runs before the untrusted code, which therefore can't replace the functions that it uses. */
function preludeScript(): string {
  prelude ??= linkScript('OUTPUT_LINE_MAX', [journal, globals, stat, client, main], 'entries');
  return `${prelude}(${OUTPUT_LINE_MAX})`;
}

/**
 * Called with true before each call into untrusted code, and with false after it. Some built-in functions run for hours
 * and cannot be interrupted. Another thread can use these calls to detect that, and terminate this one.
 */
export type SandboxCallListener = (isInside: boolean) => void;

/** Creates a sandbox with an interpreter of its own, so that a program cannot use up the memory of others. */
export async function loadSandbox(onCall: SandboxCallListener = () => {}): Promise<Sandbox> {
  const wasmMemory = new WebAssembly.Memory(ENGINE_PAGES);
  const engine = await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmMemory }));
  return { open: (source, file, setup = '') => openCode(engine.newRuntime(), source, file, setup, onCall) };
}

/** Names an export, or the function at a path such as `default/0/commits`, in a message. */
export function quoteExport(name: string): string {
  return `\`${name.slice(name.lastIndexOf('/') + 1)}\``;
}

export function openCode(
  runtime: QuickJSRuntime,
  source: string,
  file: string,
  setup: string,
  onCall: SandboxCallListener,
): SandboxedCode {
  const script = stripTypes(source, file);
  runtime.setMemoryLimit(MEMORY_BYTES);
  runtime.setMaxStackSize(STACK_BYTES);
  let interrupts = 0;
  runtime.setInterruptHandler(() => ++interrupts > INTERRUPTS_MAX);
  const inside = <T>(work: () => T): T => {
    interrupts = 0;
    onCall(true);
    try {
      return work();
    } finally {
      onCall(false);
    }
  };

  const context = runtime.newContext();
  const printed = capturePrinting(context);
  const own = context.unwrapResult(context.evalCode(preludeScript(), 'zablab'));
  context.unwrapResult(context.evalCode(setup, 'zablab')).dispose();
  const evaluated = inside(() => context.evalCode(script, file, { type: 'module' }));
  const code = unwrapResult(context, evaluated, file, 'the file');
  /** Calls the function named `how` in the prelude, the trusted script that's loaded before the student's code. */
  const run = (how: string, name: string, text = ''): unknown => {
    const handles = [context.getProp(own, how), context.newString(name), context.newString(text)] as const;
    const [ask, nameText, argsText] = handles;
    try {
      const called = inside(() => context.callFunction(ask, context.undefined, code, nameText, argsText));
      const answer = unwrapResult(context, called, file, quoteExport(name));
      const json = context.typeof(answer) === 'string' ? context.getString(answer) : null;
      answer.dispose();
      return json === null ? undefined : JSON.parse(json);
    } finally {
      for (const handle of handles) handle.dispose();
    }
  };

  /** Runs the program until it waits for an answer. */
  const settle = (name: string): void => {
    const { error } = inside(() => runtime.executePendingJobs());
    if (error !== undefined) throw toInputError(dumpAndDispose(error.context, error), file, `\`${name}\``);
  };

  const drive: SandboxedCode['drive'] = (name, args, received) => {
    run('start', name, JSON.stringify(args));
    settle(name);
    for (const answer of received) {
      run('answer', name, JSON.stringify(answer));
      settle(name);
    }
    return run('look', name) as AsyncCallState;
  };

  const remembered = rememberAnswers(printed);
  return {
    file,
    exports: exportedNames(context, code),
    read: (name) => run('read', name),
    output: () => printed.lines,
    ...trackCalls(file, run, remembered),
    drive: (name, args, received) =>
      remembered(`${name}${JSON.stringify([args, received])}`, () => drive(name, args, received)),
    trace: (name, args, received) => keepJournal(file, run, () => drive(name, args, received)),
    close: () => {
      for (const handle of [own, code]) handle.dispose();
      context.dispose();
      runtime.dispose();
    },
  };
}

/** Returns what the code does during `work`, up to an error if it throws one. */
function keepJournal(
  file: string,
  run: (how: string, name: string) => unknown,
  work: () => void,
): ReturnType<SandboxedCode['trace']> {
  run('openJournal', '');
  try {
    work();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  const entries = run('closeJournal', '') as JournalEntry[];
  return entries.map(({ stack, ...act }) => ({ ...act, line: locationInStack(stack, file).line }));
}

/** Calls exported functions, and keeps the arguments as JSON, because servers later modify the lists that they passed. */
function trackCalls(
  file: string,
  run: (how: string, name: string, args: string) => unknown,
  remembered: ReturnType<typeof rememberAnswers>,
): Pick<SandboxedCode, 'call' | 'lastCall' | 'findUnknownFields'> {
  const probed: { name: string; json: string }[] = [];
  let last: (typeof probed)[number] | null = null;
  return {
    call: (name, args) => {
      const json = JSON.stringify(args);
      last = { name, json };
      return remembered(`${name}${json}`, () => {
        if (probed.length < PROBED_CALLS_MAX) probed.push({ name, json });
        return run('call', name, json);
      });
    },
    lastCall: () => last && { name: last.name, args: JSON.parse(last.json) as unknown[] },
    findUnknownFields: () => {
      const ofArguments = probed.flatMap(({ name, json }) => run('probe', name, json) as UnknownField[]);
      const ofStats = run('unknownStatReads', '', '') as UnknownStatRead[];
      return [
        ...ofArguments,
        ...ofStats.map(({ field, known, stack }) => ({ field, known, place: locationInStack(stack, file) })),
      ];
    },
  };
}

interface PrintedLines {
  lines: string[];
}

/** Gives the prelude a global `print`. It keeps the last lines, which are closest to a failure. */
function capturePrinting(context: QuickJSContext): PrintedLines {
  const printed: PrintedLines = { lines: [] };
  const print = context.newFunction('print', (text) => {
    printed.lines = [...printed.lines, context.getString(text).slice(0, OUTPUT_LINE_MAX)].slice(-OUTPUT_LINES_MAX);
  });
  context.setProp(context.global, 'print', print);
  print.dispose();
  return printed;
}

/** Returns a memoizer for calls into the sandbox. A repeated call gets the stored result and the same printed output. */
function rememberAnswers(printed: PrintedLines): <T>(question: string, ask: () => T) => T {
  const answers = new Map<string, { readonly answer: unknown; readonly lines: string[] }>();
  return <T>(question: string, ask: () => T): T => {
    const known = answers.get(question);
    printed.lines = known?.lines ?? [];
    if (known !== undefined) return known.answer as T;

    if (answers.size === ANSWERS_MAX) answers.clear();
    const answer = ask();
    answers.set(question, { answer, lines: printed.lines });
    return answer;
  };
}

type Result = ReturnType<QuickJSContext['evalCode']>;

function unwrapResult(context: QuickJSContext, result: Result, file: string, what: string): QuickJSHandle {
  if (result.error === undefined) return result.value;
  throw toInputError(dumpAndDispose(context, result.error), file, what);
}

function dumpAndDispose(context: QuickJSContext, error: QuickJSHandle): unknown {
  const value: unknown = context.dump(error);
  error.dispose();
  return value;
}

function exportedNames(context: QuickJSContext, code: QuickJSHandle): string[] {
  const names = context.unwrapResult(context.getOwnPropertyNames(code, { strings: true, onlyEnumerable: true }));
  return names.map((name) => {
    const text = context.getString(name);
    name.dispose();
    return text;
  });
}

/** Messages for exceeded limits, by QuickJS's own message. */
const LIMIT_MESSAGES: Readonly<Record<string, string>> = {
  interrupted: "didn't return within a million steps. Check for an infinite loop.",
  'out of memory': `needs more than ${MEMORY_BYTES / 1024 / 1024} MB of memory`,
  'stack overflow': 'overflowed the stack. Check for infinite recursion.',
};

function toInputError(error: unknown, file: string, what: string): InputError {
  const name = errorProperty(error, 'name');
  const message = errorProperty(error, 'message') || String(error);
  const stack = errorProperty(error, 'stack');
  const place = locationInStack(stack, file);
  if (name === 'SyntaxError') return new InputError(place, `syntax error: ${message}`);
  return new InputError(place, `${what} ${LIMIT_MESSAGES[message] ?? `threw an error: ${message}`}`);
}

/** Innermost line of the student's file in a stack trace. The column is unknown, because removing the types shifts it. */
function locationInStack(stack: string, file: string): SourceLocation {
  const at = stack.split('\n').find((line) => line.includes(`${file}:`));
  return { file, line: Number(/:(\d+)(?::\d+)?\)?\s*$/.exec(at ?? '')?.[1] ?? 0), column: 1 };
}

/** Property of a thrown value as text; '' if it is missing. A program can throw any value. */
function errorProperty(error: unknown, key: string): string {
  const value: unknown = typeof error === 'object' && error !== null ? Reflect.get(error, key) : '';
  return typeof value === 'string' ? value : '';
}
