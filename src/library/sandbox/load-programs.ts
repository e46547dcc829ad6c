/** Loads what's needed to run the code in a scenario. Other scenarios load no interpreter. */

import { installInterpreter } from '../../programs/interpreter.ts';
import { hasPrograms } from '../../scenario/programs/embed.ts';

let installing: Promise<void> | null = null;

/** Call this before opening a scenario from outside, once in each thread. */
export async function loadPrograms(text: string): Promise<void> {
  if (!hasPrograms(text)) return;
  installing ??= install().catch((error: unknown) => {
    installing = null; // a browser's download can be tried again
    throw error;
  });
  await installing;
}

async function install(): Promise<void> {
  const { loadInterpreter } = await import('./interpreter.ts');
  installInterpreter(await loadInterpreter());
}
