/**
 * Picks one student's bugs pseudorandomly, seeded by the student's name and the teacher's secret. The teacher's own
 * bugs are used before those that come with the lab.
 */

import { createHmac } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { joinFirstFew } from '../../base/english.ts';
import { compareText } from '../../base/text.ts';
import { LAB_BUGS, type KnownBug } from '../../lab/bugs.ts';
import { BUG_FINDING_LAB, readScriptLines } from '../../lab/find-lab.ts';
import { sealBug } from '../../lab/sealed-bug.ts';
import { InputError } from '../../scenario/input-error.ts';
import { decodeLeniently } from '../../scenario/share/decode-text.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';

export interface AssignedBug {
  /** The bug in obfuscated form, to be embedded in the student's file. */
  readonly sealed: string;
  /** Description for the teacher. */
  readonly about: string;
}

export function assignBugs(student: string, secret: string, own: readonly KnownBug[]): AssignedBug[] {
  const orderOf = (text: string): string => createHmac('sha256', secret).update(`${student} ${text}`).digest('hex');
  const shuffled = (bugs: readonly KnownBug[]): KnownBug[] =>
    [...bugs].sort((a, b) => compareText(orderOf(a.id), orderOf(b.id)));
  const drawn = [...shuffled(own), ...shuffled(LAB_BUGS)].slice(0, BUG_FINDING_LAB.hiddenBugs.length);
  return shuffled(drawn).map((bug) => ({ sealed: sealBug(bug, orderOf('')), about: `${bug.id}: ${bug.about}` }));
}

/**
 * Reads a teacher's bugs: NAME.ts exports the changed rules, and NAME.yaml has a script that shows the bug. Throws
 * InputError if one is missing.
 */
export function readTeacherBugs(folder: string, terminal: Terminal): KnownBug[] {
  let files: string[];
  try {
    files = readdirSync(folder).filter((name) => !name.startsWith('.'));
  } catch {
    throw new InputError(wholeFileLocation('--bugs'), `can't read the directory "${folder}".`);
  }

  const names = files.filter((name) => /^[^.]+\.ts$/.test(name));
  if (names.length === 0) {
    throw new InputError(
      wholeFileLocation('--bugs'),
      `"${folder}" contains no bugs. Each bug needs NAME.ts, plus NAME.yaml with a script that triggers it.`,
    );
  }

  const skipped = files.filter((name) => !names.includes(name.replace(/\.yaml$/, '.ts'))).sort(compareText);
  if (skipped.length > 0) {
    terminal.err(
      `--bugs: skipped ${joinFirstFew(skipped)}, because a bug is NAME.ts and NAME.yaml, with no dot in NAME\n`,
    );
  }

  return names.sort(compareText).map((file) => {
    const id = file.slice(0, -'.ts'.length);
    const code = textOf(join(folder, file));
    const [, about = ''] = /^\/(?:\/|\*\*?) *(.*?)(?: *\*\/)?$/m.exec(code) ?? [];
    const script = join(folder, `${id}.yaml`);
    return { id, about, code, lines: readScriptLines(textOf(script), script).length };
  });
}

function textOf(file: string): string {
  try {
    return decodeLeniently(readFileSync(file));
  } catch {
    throw new InputError(
      wholeFileLocation(file),
      "can't read this file. Each bug needs NAME.ts, plus NAME.yaml with a script that triggers it.",
    );
  }
}
