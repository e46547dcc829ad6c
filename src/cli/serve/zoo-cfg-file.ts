/** Reads a zoo.cfg as Java does, with one character per byte (ISO-8859-1), regardless of its actual encoding. */

import { dirname, resolve } from 'node:path';
import { looksLikeZooCfg } from '../../gateway/resolve-config.ts';
import { inputSizeLimit, readFileWithLimit, readScenarioInput } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';

export interface ConfigOrScenarioInput {
  readonly file: string;
  readonly text: string;
}

/** Reads a zoo.cfg, or a scenario in UTF-8. Throws InputError if the file cannot be read. */
export async function readConfigOrScenario(named: string, terminal: Terminal): Promise<ConfigOrScenarioInput> {
  const bytes = named === '-' ? await terminal.readStdin(inputSizeLimit) : bytesOrNull(named);
  const file = named === '-' ? '<stdin>' : named;
  const text = bytes === null ? '' : decodeLatin1(bytes);
  // The scenario reader refuses an input that was cut off at the limit.
  if (bytes !== null && bytes.length <= inputSizeLimit(bytes) && looksLikeZooCfg(text, file)) return { file, text };

  // A copy of the terminal also keeps `listMistakes` from rereading the file, where it would take real clients' names
  // for mistakes.
  return readScenarioInput(named, bytes === null ? terminal : { ...terminal, readStdin: () => Promise.resolve(bytes) });
}

/** Returns a function that reads the files named in a zoo.cfg, relative to its folder. */
export function relativeFileReader(file: string): (name: string) => string | null {
  return (name) => {
    const bytes = bytesOrNull(resolve(dirname(file), name));
    return bytes === null ? null : decodeLatin1(bytes);
  };
}

export function decodeLatin1(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('latin1');
}

function bytesOrNull(path: string): Uint8Array | null {
  try {
    return readFileWithLimit(path);
  } catch {
    return null;
  }
}
