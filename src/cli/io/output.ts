/**
 * Writes every output of a command, by one rule. An output replaces an empty file or an earlier one of its own, keeps a
 * copy of any other file in its format, and refuses the rest. Commands also check their outputs before the work begins,
 * so that no result is lost to an invalid path.
 */

import { accessSync, constants, existsSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { escapeControlChars } from '../../base/text.ts';
import { InputError } from '../../scenario/input-error.ts';
import { decodeLeniently } from '../../scenario/share/decode-text.ts';
import { readFilePart } from '../operate/read-chunks.ts';
import type { OutputFormat } from './output-formats.ts';
import { followLinks, isReplaced, openInPlace, openOutputSink, type OutputSink } from './output-sink.ts';
import type { Terminal } from './terminal.ts';

export interface Output<Format extends OutputFormat = OutputFormat> {
  /** The option or command that errors name. */
  readonly flag: string;
  readonly path: string;
  readonly format: Format;
  /** What the command itself saved there earlier. A file that still has one of these texts needs no copy. */
  readonly ownTexts?: readonly string[];
}

export interface OutputStream {
  /** Throws InputError if writing fails, which also closes the stream. */
  readonly write: (content: string | Uint8Array) => void;
  readonly close: () => void;
}

/** What's at an output's path. `nothing` includes whatever writing doesn't destroy, such as a pipe. */
type Occupant = 'nothing' | 'own' | 'same format' | 'foreign';

/** Enough to recognize a format. */
const START_BYTES = 1 << 18;

/** Throws InputError if the output can't be written, or if it would replace a file of another kind. */
export function assertWritable(output: Output): void {
  const { flag, path, format } = output;
  withOutputErrors(output, () => {
    const there = statSync(path, { throwIfNoEntry: false });
    if (there?.isDirectory() === true) throw new Error('it is a directory');
    accessSync(there === undefined ? `${dirname(followLinks(path))}/.` : path, constants.W_OK);
  });

  if (findOccupant(output) === 'foreign') {
    throw new InputError(
      { file: flag, line: 0, column: 0 },
      `won't replace "${path}", because it isn't ${format.name}. Write somewhere else, or delete that file first.`,
    );
  }
}

/**
 * Opens an output in a format that never needs a copy. Throws InputError where `assertWritable` does. A new file can be
 * read as it grows, but an earlier one stays as it is until the stream is closed.
 */
export function openOutput(output: Output<OutputFormat & { readonly isInFormat: null }>): OutputStream {
  assertWritable(output);
  return openStream(output, existsSync(output.path) ? openOutputSink : openInPlace);
}

/** Throws InputError where `assertWritable` does. An earlier file stays until the new one is whole. */
export function writeOutput(output: Output, content: string | Uint8Array, terminal: Terminal): void {
  const occupant = findOccupant(output);
  const needsCare = occupant === 'same format' || occupant === 'foreign';
  if (needsCare && readEarlierFile(output).equals(Buffer.from(content))) return;

  assertWritable(output);
  if (occupant === 'same format') keepOriginal(output, terminal);
  writeWhole(output, content);
}

/** Removes an outdated output. A file of another kind stays. */
export function removeOutput(output: Output, terminal: Terminal): void {
  const occupant = findOccupant(output);
  if (occupant === 'foreign') return;

  if (occupant === 'same format') keepOriginal(output, terminal);
  withOutputErrors(output, () => {
    if (isReplaced(output.path)) rmSync(output.path, { force: true });
  });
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

function findOccupant(output: Output): Occupant {
  const { path, format, ownTexts = [] } = output;
  const start = withOutputErrors(output, () =>
    existsSync(path) && isReplaced(path) ? decodeLeniently(readFilePart(path, 0, START_BYTES)) : '',
  );
  if (start.trim() === '') return 'nothing';

  if (format.isOwn(start, path)) return 'own';
  if (ownTexts.length > 0 && ownTexts.includes(readEarlierFile(output).toString())) return 'own';
  return format.isInFormat?.(start, path) === true ? 'same format' : 'foreign';
}

function readEarlierFile(output: Output): Buffer {
  return withOutputErrors(output, () => readFileSync(output.path));
}

function keepOriginal(output: Output, terminal: Terminal): void {
  const { path } = output;
  let copy = `${path}.orig`;
  for (let i = 2; existsSync(copy); i++) copy = `${path}.${i}.orig`;

  writeWhole({ ...output, path: copy }, readEarlierFile(output), statSync(path).mode);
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
export function withOutputErrors<T>({ flag, path }: Pick<Output, 'flag' | 'path'>, act: () => T): T {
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
