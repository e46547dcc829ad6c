/**
 * Keeps one sheet from replacing another, or someone's edits. The key ends with a comment that records the sheet's
 * secret, its problems, and a hash of each file.
 */

import { hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import { InputError } from '../../../scenario/input-error.ts';
import { ownFormat } from '../../io/output-formats.ts';
import { assertWritable, ensureWritableDirectory, withOutputErrors, writeOutput } from '../../io/output.ts';
import { wholeFileLocation } from '../../io/scenario-input.ts';
import type { Terminal } from '../../io/terminal.ts';

export interface SheetFile {
  /** Its path in the folder, with forward slashes. */
  readonly name: string;
  readonly content: string | Uint8Array;
}

export interface Sheet {
  /** Empty for a public sheet. */
  readonly secret: string;
  readonly problems: readonly string[];
  readonly files: readonly SheetFile[];
}

export const KEY_FILE = 'key.html';

const RECORD_COMMENT = /<!-- zablab lab sheet (.*) -->\n/;

const recordSchema = z.object({
  secret: z.string(),
  problems: z.array(z.string()),
  hashes: z.record(z.string(), z.string()),
});

type SheetRecord = z.infer<typeof recordSchema>;

/** By the time that a file is written, its hash has shown that it can be made again. */
const CHECKED_FILE = ownFormat("a sheet's file", () => true);

/** Returns the secret in the folder's key; null if there's no key, or if the sheet is public. */
export function readSheetSecret(folder: string): string | null {
  return readRecord(folder)?.secret || null;
}

/** Throws InputError before it writes anything, so that a sheet never ends up beside another one's key. */
export function writeSheetFolder(folder: string, sheet: Sheet, terminal: Terminal): void {
  const earlier = readRecord(folder);
  const obstacle = findObstacle(folder, earlier, sheet);
  if (obstacle !== null) {
    throw new InputError(
      wholeFileLocation('--out'),
      `won't replace what's in "${folder}", because ${obstacle}. Choose another directory with --out, or delete that one first.`,
    );
  }

  // Figures of other seeds stay in the folder, so their hashes stay too.
  const hashes = { ...earlier?.hashes, ...Object.fromEntries(sheet.files.map((file) => [file.name, hashFile(file)])) };
  const comment = formatRecord({ secret: sheet.secret, problems: [...sheet.problems], hashes });
  const outputOf = (name: string) => ({ flag: '--out', path: join(folder, name), format: CHECKED_FILE });

  ensureWritableDirectory('--out', join(folder, 'figures'));
  for (const { name } of sheet.files) assertWritable(outputOf(name));
  for (const { name, content } of sheet.files) {
    writeOutput(outputOf(name), name === KEY_FILE ? `${content.toString()}${comment}` : content, terminal);
  }
}

/** Returns why the sheet can't be written into the folder; null if that would lose nothing. */
function findObstacle(folder: string, earlier: SheetRecord | null, sheet: Sheet): string | null {
  if (earlier !== null) {
    if (!isDeepStrictEqual(earlier.problems, sheet.problems)) {
      return `that sheet has other problems (${earlier.problems.join(', ')})`;
    }
    if (earlier.secret === '' && sheet.secret !== '') return 'that sheet was made with --public';
    if (earlier.secret !== sheet.secret) return `that sheet has another secret, which is in its ${KEY_FILE}`;
  }

  for (const file of sheet.files) {
    const content = readIfPresent(join(folder, file.name));
    if (content.length === 0) continue;

    const recorded = earlier?.hashes[file.name];
    const found = hashFile({ name: file.name, content });
    if (found === recorded || found === hashFile(file)) continue;

    return recorded === undefined ? `no key there accounts for its ${file.name}` : `its ${file.name} has been edited`;
  }
  return null;
}

function hashFile({ name, content }: SheetFile): string {
  return hash('sha256', name === KEY_FILE ? content.toString().replace(RECORD_COMMENT, '') : content, 'base64url');
}

function formatRecord(record: SheetRecord): string {
  // A secret mustn't be able to end the comment, or its line.
  const escape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `<!-- zablab lab sheet ${JSON.stringify(record).replaceAll(/[<>\u2028\u2029]/g, escape)} -->\n`;
}

/** Returns null if the folder has no key, or one without a whole record. */
function readRecord(folder: string): SheetRecord | null {
  const json = RECORD_COMMENT.exec(readIfPresent(join(folder, KEY_FILE)).toString())?.[1];
  if (json === undefined) return null;

  try {
    return recordSchema.parse(JSON.parse(json));
  } catch {
    return null;
  }
}

function readIfPresent(path: string): Buffer {
  return withOutputErrors({ flag: '--out', path }, () =>
    statSync(path, { throwIfNoEntry: false })?.isFile() === true ? readFileSync(path) : Buffer.alloc(0),
  );
}
