/**
 * Reads programs from the disk. A scenario can reach only the script files under its own directory, by their real
 * paths.
 */

import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizeSource, SCRIPT_FILE } from '../programs/files.ts';
import { InputError } from '../scenario/input-error.ts';
import { embedPrograms, type ProgramReader } from '../scenario/programs/embed.ts';
import { decodeTextFile } from '../scenario/share/decode-text.ts';

const PROGRAM_BYTES_MAX = 500_000;

export function readScenarioWithPrograms(path: string | URL): string {
  const file = typeof path === 'string' ? path : fileURLToPath(path);
  return embedPrograms(readText(file), file, makeProgramReader(dirname(file)));
}

export function makeProgramReader(directory: string): ProgramReader {
  return (name) => {
    const file = join(directory, name);
    if (!existsSync(file) || !statSync(file).isFile()) return null;

    const inside = relative(realpathSync(directory), realpathSync(file));
    if (inside.split(sep)[0] === '..' || isAbsolute(inside) || !SCRIPT_FILE.test(inside)) {
      throw fileError(
        file,
        "this is a link to something other than a script under the scenario's directory. Copy the script there instead.",
      );
    }

    if (statSync(file).size > PROGRAM_BYTES_MAX) {
      throw fileError(file, `a program's file can have at most ${PROGRAM_BYTES_MAX} bytes.`);
    }

    return normalizeSource(readText(file));
  };
}

function readText(file: string): string {
  const text = decodeTextFile(readBytes(file));
  if (text === null) throw fileError(file, "this file isn't valid UTF-8 or UTF-16 text. Save it as UTF-8.");
  return text;
}

function readBytes(file: string): Uint8Array {
  try {
    return readFileSync(file);
  } catch (error) {
    throw fileError(file, `can't read this file (${String(Reflect.get(Object(error), 'code'))}).`);
  }
}

function fileError(file: string, message: string): InputError {
  return new InputError({ file, line: 0, column: 0 }, message);
}
