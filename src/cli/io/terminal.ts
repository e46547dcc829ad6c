/**
 * Terminal interface of the commands: output streams, colors, progress, and Ctrl-C. Commands receive it as an argument,
 * so that tests can capture the output.
 */

import { fstatSync, writeFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { styleText } from 'node:util';
import stringWidth from 'string-width';
import { escapeControlChars } from '../../base/text.ts';
import { wrapWords } from '../../base/wrap-words.ts';
import { EXIT_CODE } from './exit-code.ts';

type Style = 'bold' | 'dim' | 'green' | 'red' | 'yellow';

export type Colors = Readonly<Record<Style, (text: string) => string>>;

export interface Terminal {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Prints a document, such as JSON or YAML, to stdout. Unlike `out`, it never wraps. */
  readonly data: (text: string) => void;
  /** Widths at which `out` and `err` wrap; Infinity if they don't. */
  readonly outWidth: number;
  readonly errWidth: number;
  /** Color functions. They return the text unchanged if stdout is not a terminal. */
  readonly colors: Colors;
  readonly outIsTerminal: boolean;
  readonly errIsTerminal: boolean;
  /** Whether the user typed `npx zablab`, so that their shell may not find `zablab` alone. */
  readonly isUnderNpx: boolean;
  /** Maximum line length for prose. */
  readonly columns: number;
  /** Reads stdin, but stops once it has more bytes than `limitOf` allows for an input that starts that way. */
  readonly readStdin: (limitOf: (start: Uint8Array) => number) => Promise<Uint8Array>;
  readonly stdin: () => AsyncIterable<Uint8Array>;
  /** Yields to the event loop. Resolves with true after Ctrl-C, SIGTERM, or SIGHUP. */
  readonly breathe: () => Promise<boolean>;
  /** Aborts at the first Ctrl-C, SIGTERM, or SIGHUP, for work that yields to the event loop by itself. */
  readonly signal: AbortSignal;
  /**
   * Runs or awaits work that can't check for Ctrl-C, so Ctrl-C ends the process at once. Use it only while nothing
   * needs cleaning up.
   */
  readonly atOnce: <T>(work: () => T | Promise<T>) => Promise<T>;
  /** Resolves at the first Ctrl-C, SIGTERM, or SIGHUP. */
  readonly untilInterrupted: () => Promise<void>;
  /** Makes the exit code 2, for a command that carries on after one of its outputs was cut short. */
  readonly noteLostOutput: () => void;
}

const COLUMNS_MAX = 100;
const WIDTH_MIN = 20;

/** Signals that end a command: Ctrl-C, the default signal of `kill`, and that of a terminal that closes. */
const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Returns the terminal of this process. A second Ctrl-C ends the process at once. */
export function processTerminal(): Terminal {
  const { stdout, stderr } = process;
  // isTTY is undefined for a stream that is no terminal, despite its type.
  const outIsTerminal = Boolean(stdout.isTTY);
  const errIsTerminal = Boolean(stderr.isTTY);
  let interrupts = 0;
  const stopping = new AbortController();
  const onInterrupt = (signal: NodeJS.Signals): void => {
    interrupts += 1;
    // A closing terminal's SIGHUP comes from both the shell and the kernel, and neither means impatience.
    if (interrupts > 1 && signal !== 'SIGHUP') process.exit(130);
    stopping.abort();
  };

  const listen = (how: 'on' | 'off'): void => {
    for (const signal of STOP_SIGNALS) process[how](signal, onInterrupt);
  };
  const atOnce: Terminal['atOnce'] = async (work) => {
    // A signal that's still queued would be lost with its listener. Two turns of the event loop always include the
    // phase that delivers it.
    await setImmediate();
    await setImmediate();
    if (interrupts > 0) process.exit(130);
    listen('off');
    try {
      return await work();
    } finally {
      listen('on');
    }
  };

  listen('on');
  const err = writerTo(stderr, noteLostOutput);
  const out = writerTo(stdout, ({ message }) => {
    err(`zablab: the output is incomplete, because writing to stdout failed (${message}).\n`);
    noteLostOutput();
  });
  return {
    out,
    err,
    data: out,
    outWidth: widthOf(stdout),
    errWidth: widthOf(stderr),
    colors: makeColors(outIsTerminal && allowsColor(process.env)),
    outIsTerminal,
    errIsTerminal,
    isUnderNpx:
      process.env['npm_lifecycle_event'] === 'npx' && /^['"]?zablab\b/.test(process.env['npm_lifecycle_script'] ?? ''),
    columns: Math.min(COLUMNS_MAX, widthOf(stdout)),
    readStdin: (limitOf) => atOnce(() => readUpTo(limitOf)),
    stdin: () => process.stdin,
    breathe: async () => {
      await setImmediate();
      return interrupts > 0;
    },
    signal: stopping.signal,
    atOnce,
    untilInterrupted: () =>
      new Promise((resolve) => {
        if (interrupts > 0) resolve();
        for (const signal of STOP_SIGNALS) process.once(signal, () => resolve());
      }),
    noteLostOutput,
  };
}

export function makeColors(isEnabled: boolean): Colors {
  const painter = (style: Style) => (text: string) =>
    isEnabled ? styleText(style, text, { validateStream: false }) : text;

  return {
    bold: painter('bold'),
    dim: painter('dim'),
    green: painter('green'),
    red: painter('red'),
    yellow: painter('yellow'),
  };
}

/** Whether a terminal gets colors. Node's own check would refuse them in any terminal or CI that it doesn't know. */
function allowsColor({ NO_COLOR, FORCE_COLOR, CI, TERM }: NodeJS.ProcessEnv): boolean {
  if (NO_COLOR) return false;
  return Boolean(FORCE_COLOR || CI) || process.platform === 'win32' || TERM !== 'dumb';
}

let isOutputLost = false;

function noteLostOutput(): void {
  // Only at the exit does this win over the command's own code.
  if (!isOutputLost) process.once('exit', () => (process.exitCode = EXIT_CODE.badInput));
  isOutputLost = true;
}

/** Output to a pipe or a file keeps its lines whole, so that it can be searched, unless COLUMNS asks for a width. */
function widthOf(stream: NodeJS.WriteStream): number {
  const width = (stream.isTTY && stream.columns) || Number(process.env['COLUMNS']);
  return width >= 1 ? Math.max(WIDTH_MIN, Math.floor(width)) : Infinity;
}

/**
 * Returns a writer that stops at the first error. A reader that has left, as in `zablab run ... | head`, isn't a
 * failure, so the exit code still reflects the verdict.
 */
function writerTo(
  stream: NodeJS.WriteStream & { fd: number },
  onFailure: (error: Error) => void,
): (text: string) => void {
  let isOpen = true;
  const stop = (error: NodeJS.ErrnoException): void => {
    const hasReaderLeft = error.code === 'EPIPE' || (stream.isTTY && error.code === 'EIO');
    const isFailure = isOpen && !hasReaderLeft;
    isOpen = false;
    if (isFailure) onFailure(error);
  };
  stream.on('error', stop);

  // Node's own stream doesn't notice when only a part of the text fits into a file.
  const isFile = fstatSync(stream.fd).isFile();
  return (text) => {
    if (!isOpen) return;
    try {
      if (isFile) writeFileSync(stream.fd, text);
      else stream.write(text);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      stop(error);
    }
  };
}

/** Number of bytes that tell one kind of input from another. */
const START_BYTES = 64;

async function readUpTo(limitOf: (start: Uint8Array) => number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  let limit = Infinity;
  for await (const chunk of process.stdin) {
    chunks.push(Buffer.from(chunk));
    size += chunks.at(-1)?.length ?? 0;
    if (limit === Infinity && size >= START_BYTES) limit = limitOf(Buffer.concat(chunks));
    if (size > limit) break;
  }

  return Buffer.concat(chunks);
}

/** Progress line on stderr, overwritten in place. Prints nothing if stderr is not a terminal. */
export interface ProgressLine {
  readonly show: (text: () => string) => void;
  readonly clear: () => void;
}

const SHOW_EVERY_MS = 200;

export function makeProgressLine(terminal: Terminal): ProgressLine {
  let shownAt = performance.now();
  let isShown = false;
  return {
    show: (text) => {
      if (!terminal.errIsTerminal || performance.now() - shownAt < SHOW_EVERY_MS) return;
      shownAt = performance.now();
      isShown = true;
      terminal.err(`\r\u001B[2K${text()}`);
    },
    clear: () => {
      if (isShown) terminal.err('\r\u001B[2K');
      isShown = false;
    },
  };
}

/** Wraps a text into lines of at most `columns`, each with `indent` in front. */
export function wrapText(text: string, columns: number, indent: string): string {
  const words = escapeControlChars(text.trim().replaceAll(/\s+/g, ' '));
  if (words === '') return '';
  return indent + wrapWords(words, columns - indent.length, stringWidth).join(`\n${indent}`);
}

/** Wraps a paragraph with a hanging indent: all lines but the first are indented. */
export function hangingIndent(text: string, columns: number): string {
  const [first = '', ...more] = wrapText(text, columns - 2, '').split('\n');
  return [first, ...more.map((line) => `  ${line}`)].join('\n');
}

const LAST_COLUMN_MIN = 40;

/**
 * Formats rows with aligned columns. The last column wraps within `room`, the line length, or moves below the others if
 * it would be too narrow.
 */
export function formatTable(cells: readonly (readonly string[])[], indent = '  ', room = Infinity): string {
  const rows = cells.map((row) => row.map((cell) => escapeControlChars(cell)));
  const widths: number[] = [];
  for (const row of rows) row.forEach((cell, i) => (widths[i] = Math.max(widths[i] ?? 0, stringWidth(cell))));
  return rows
    .map((row) => {
      const before = row.slice(0, -1).map((cell, i) => cell + ' '.repeat((widths[i] ?? 0) - stringWidth(cell) + 2));
      const start = indent + before.join('');
      const used = stringWidth(start);
      const last = row.at(-1) ?? '';
      if (last === '' || used + stringWidth(last) <= room) return `${start}${last}\n`;

      if (room - used >= LAST_COLUMN_MIN) {
        return `${start}${wrapText(last, room, ' '.repeat(used)).trimStart()}\n`;
      }

      return `${indent}${row.slice(0, -1).join('  ').trimEnd()}\n${wrapText(last, room, `${indent}    `)}\n`;
    })
    .join('');
}
