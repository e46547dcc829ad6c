/**
 * Writes every output of a command. An output replaces only an empty file or one in its own format, and only once it's
 * whole. Commands also check their outputs before the work begins, so that no result is lost to an invalid path.
 */

import { accessSync, constants, existsSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { escapeControlChars } from '../../base/text.ts';
import { InputError } from '../../scenario/input-error.ts';
import { decodeLeniently } from '../../scenario/share/decode-text.ts';
import { readFilePart } from '../operate/read-chunks.ts';
import type { EditableFormat, OutputFormat, ResultFormat } from './output-formats.ts';
import { followLinks, isReplaced, openInPlace, openOutputSink, type OutputSink } from './output-sink.ts';
import type { Terminal } from './terminal.ts';

export interface Output<Format extends OutputFormat = OutputFormat> {
  /** The option or command that errors name. */
  readonly flag: string;
  readonly path: string;
  readonly format: Format;
}

export interface EditableOutput extends Output<EditableFormat> {
  /** What the command itself saved there earlier. A file that still has one of these texts needs no copy. */
  readonly ownTexts?: readonly string[];
}

export interface OutputStream {
  /** Throws InputError if writing fails, which also closes the stream. */
  readonly write: (content: string | Uint8Array) => void;
  readonly close: () => void;
}

/** Enough to recognize a format. */
const START_BYTES = 1 << 18;

/** Throws InputError if the output can't be written, or if it would replace a file of another kind. */
export function assertWritable(output: Output): void {
  const { flag, path, format } = output;
  const isForeign = withOutputErrors(output, () => {
    const there = statSync(path, { throwIfNoEntry: false });
    if (there?.isDirectory() === true) throw new Error('it is a directory');
    accessSync(there === undefined ? `${dirname(followLinks(path))}/.` : path, constants.W_OK);
    return holdsOtherFormat(output);
  });

  if (isForeign) {
    throw new InputError(
      { file: flag, line: 0, column: 0 },
      `won't replace "${path}", because it isn't ${format.name}. Write somewhere else, or delete that file first.`,
    );
  }
}

/**
 * Throws InputError where `assertWritable` does. A new file can be read as it grows, but an earlier one stays as it is
 * until the stream is closed.
 */
export function openOutput(output: Output<ResultFormat>): OutputStream {
  assertWritable(output);
  return openStream(output, existsSync(output.path) ? openOutputSink : openInPlace);
}

export function writeOutput(output: Output<ResultFormat>, content: string | Uint8Array): void {
  assertWritable(output);
  writeWhole(output, content);
}

/** Like `writeOutput`, but first copies a file that someone may have written or edited. */
export function writeEditableOutput(output: EditableOutput, text: string, terminal: Terminal): void {
  const earlier = withOutputErrors(output, () => readEarlierFile(output.path));
  if (earlier?.toString() === text) return;

  if (earlier !== null && !isOwnText(output, earlier)) {
    assertWritable(output);
    keepOriginal(output, earlier, terminal);
  }
  writeWhole(output, text);
}

/** Removes an outdated output. A file of another kind stays. */
export function removeOutput(output: Output<ResultFormat>): void {
  withOutputErrors(output, () => {
    if (isReplaced(output.path) && !holdsOtherFormat(output)) rmSync(output.path, { force: true });
  });
}

/** Like `removeOutput`, but first copies a file that someone has edited. */
export function removeEditableOutput(output: EditableOutput, terminal: Terminal): void {
  const earlier = withOutputErrors(output, () => readEarlierFile(output.path));
  if (earlier === null) return;

  if (!isOwnText(output, earlier)) {
    if (holdsOtherFormat(output)) return;
    keepOriginal(output, earlier, terminal);
  }
  withOutputErrors(output, () => rmSync(output.path));
}

/** Creates the folder if it does not exist. Throws InputError if nothing can be written into it. */
export function ensureWritableDirectory(flag: string, path: string): void {
  try {
    mkdirSync(path, { recursive: true });
    accessSync(path, constants.W_OK);
  } catch (error) {
    throw outputError(flag, path, error, 'Choose a writable directory.');
  }
}

function holdsOtherFormat({ path, format }: Output): boolean {
  if (!existsSync(path) || !isReplaced(path)) return false;

  const start = decodeLeniently(readFilePart(path, 0, START_BYTES));
  return start.trim() !== '' && !format.matches(start, path);
}

/** Returns null if writing there would lose nothing. */
function readEarlierFile(path: string): Buffer | null {
  return existsSync(path) && isReplaced(path) && statSync(path).size > 0 ? readFileSync(path) : null;
}

function isOwnText({ ownTexts = [] }: EditableOutput, earlier: Buffer): boolean {
  return ownTexts.includes(earlier.toString());
}

function keepOriginal(output: Output, earlier: Buffer, terminal: Terminal): void {
  const { path } = output;
  let copy = `${path}.orig`;
  for (let i = 2; existsSync(copy); i++) copy = `${path}.${i}.orig`;

  writeWhole({ ...output, path: copy }, earlier, statSync(path).mode);
  terminal.err(`zablab: kept the original as ${escapeControlChars(copy)}\n`);
}

function writeWhole(output: Output, content: string | Uint8Array, mode?: number): void {
  const stream = openStream(output, (path) => openOutputSink(path, mode));
  stream.write(content);
  stream.close();
}

function openStream(output: Output, open: (path: string) => OutputSink): OutputStream {
  const sink = withOutputErrors(output, () => open(output.path));
  let isOpen = true;
  const attempt = (act: () => void): void => {
    if (!isOpen) return;
    try {
      withOutputErrors(output, act);
    } catch (error) {
      isOpen = false;
      sink.discard();
      throw error;
    }
  };

  return {
    write: (content) => attempt(() => sink.write(content)),
    close: () => {
      attempt(sink.finish);
      isOpen = false;
    },
  };
}

/** Runs `act` and converts its system errors into an InputError. */
function withOutputErrors<T>({ flag, path }: Output, act: () => T): T {
  try {
    return act();
  } catch (error) {
    throw outputError(flag, path, error, 'Choose a writable file path.');
  }
}

function outputError(flag: string, path: string, error: unknown, expected: string): InputError {
  const why = error instanceof Error ? error.message : String(error);
  return new InputError({ file: flag, line: 0, column: 0 }, `can't write to "${path}" (${why}). ${expected}`);
}
