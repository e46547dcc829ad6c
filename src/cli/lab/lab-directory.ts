/** Finds a lab by its name, its number, or its directory, and reads its files. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isLabSource } from '../../lab/application/files.ts';
import { MANIFEST, type LabFiles } from '../../lab/directory/define.ts';
import { isLabFile, loadLab, type LoadedLab } from '../../lab/directory/load.ts';
import type { Lab } from '../../lab/lab.ts';
import { findLab, LABS } from '../../lab/labs.ts';
import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';
import { decodeTextFile } from '../../scenario/share/decode-text.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import { packageFolder } from '../package-root.ts';
import { openEntry } from './entries.ts';

/** Where `lab start` puts a student's copy of an instructor's lab. */
export const LAB_COPY = 'lab';

function builtInFiles({ folder }: Lab): LabFiles {
  const directory = join(packageFolder, 'docs', 'labs', folder);
  const names = readdirSync(directory).filter(isLabFile);
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(directory, name), 'utf8')]));
}

const loadBuiltInLab = (lab: Lab): LoadedLab => loadLab(lab.id, builtInFiles(lab), builtInFiles);

export const builtInLabs = (): LoadedLab[] => LABS.map(loadBuiltInLab);

/** Throws an InputError located at `where` if `name` is neither a built-in lab nor a lab's directory. */
export function requireLab(name: string, where: string): LoadedLab {
  const lab = findLab(name);
  // Instructors' directories had lab 5's names before it did.
  if (lab !== null && !(lab.number === 5 && existsSync(join(name, MANIFEST)))) return loadBuiltInLab(lab);
  if (existsSync(name)) return readLabDirectory(name);

  const known = LABS.map(({ id }) => id);
  const message = /[/\\]/.test(name)
    ? `there's no directory "${name}". A lab's directory contains ${MANIFEST}.`
    : `${unknownNameMessage('lab', name, known)}. Run \`zablab lab list\` to see their subjects.`;
  throw new InputError(wholeFileLocation(where), message);
}

function readLabDirectory(path: string): LoadedLab {
  const entries = openEntry(path).list?.() ?? "it's a file";
  if (typeof entries === 'string') {
    throw new InputError(wholeFileLocation(path), `this isn't a lab's directory (${entries}).`);
  }

  const files: Record<string, string> = {};
  for (const entry of entries) {
    const refuse = (why: string): InputError => new InputError(wholeFileLocation(entry.path), why);
    if (/^[^.].*\.ya?ml$/i.test(entry.name) && !isLabFile(entry.name) && !entry.name.startsWith('solution')) {
      throw refuse(
        `the lab wouldn't use this file. Name it ${MANIFEST}, public-NAME.yaml, or hidden-NAME.yaml, or move it to a subdirectory.`,
      );
    }

    if (!isLabFile(entry.name)) continue;
    const bytes = entry.read();
    const text = typeof bytes === 'string' ? null : decodeTextFile(bytes);
    // A source file matters only if a scenario uses it, and then it's reported as missing.
    if (text === null && isLabSource(entry.name)) continue;

    if (text === null) {
      throw refuse(
        typeof bytes === 'string' ? `can't read this file (${bytes}).` : "this file isn't text. Save it as UTF-8.",
      );
    }

    files[entry.name] = text;
  }

  return loadLab(path.replace(/(?<=.)[/\\]+$/, ''), files, builtInFiles);
}
