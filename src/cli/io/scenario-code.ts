/** Loads the code that a scenario contains, and reports its errors at their place in the scenario. */

import { customMutations } from '../../mutations/custom-mutations.ts';
import { hasCode, locateCodeError } from '../../scenario/carried-code.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { ScenarioInput } from './scenario-input.ts';
import type { Terminal } from './terminal.ts';

/** The scenario with code that each command has read last. That code may fail at any later time. */
const latest = new WeakMap<Terminal, { readonly text: string; readonly file: string }>();

export async function loadScenarioCode({ text, file, studentFile }: ScenarioInput, terminal: Terminal): Promise<void> {
  if (!hasCode(text)) return;

  // An error in a student's file already has its place.
  if (studentFile === undefined) latest.set(terminal, { text, file });
  else latest.delete(terminal);

  const { loadEmbeddedCode } = await import('../../lab/sandbox/embedded-code.ts');
  for (const warning of await loadEmbeddedCode(text, file)) {
    terminal.err(`zablab: warning: ${describeInputError(warning, terminal)}\n`);
  }
}

export function describeInputError(error: InputError, terminal: Terminal): string {
  const scenario = latest.get(terminal);
  return (scenario === undefined ? error : placeInScenario(error, scenario.text, scenario.file)).message;
}

/**
 * Leaves an error as it is, unless it comes from the scenario's code. A worker calls this before it reduces the error
 * to a message.
 */
export function placeInScenario<T>(error: T, text: string, file: string): T | InputError {
  // A link has no lines to look up.
  if (!(error instanceof InputError) || file === 'link' || !hasCode(text)) return error;
  return customMutations().some((own) => own.file === error.place.file) ? error : locateCodeError(error, text, file);
}
