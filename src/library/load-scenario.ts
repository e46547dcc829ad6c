/** `loadScenario`: reads a scenario with its programs, so that the synchronous `simulate` can take it. */

import { loadPrograms } from './sandbox/load-programs.ts';

/** The file that each text came from, for messages about its lines. */
const files = new Map<string, string>();

export function loadedFileOf(text: string): string | undefined {
  return files.get(text);
}

export async function loadScenario(path: string | URL): Promise<string> {
  // Loaded on demand, because the rest of the library needs nothing from Node.
  const { readScenarioWithPrograms } = await import('./program-files.ts');
  const text = readScenarioWithPrograms(path);
  await loadPrograms(text);
  files.set(text, String(path));
  return text;
}
