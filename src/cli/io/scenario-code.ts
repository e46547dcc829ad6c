/** Loads the code that a scenario contains, and reports its errors at their place in the scenario. */
import { customMutations } from '../../mutations/custom-mutations.ts';
import { hasCode, locateCodeError } from '../../scenario/carried-code.ts';
import type { InputError } from '../../scenario/input-error.ts';
import type { Terminal } from './terminal.ts';

/** The scenario with code that each command has read last. That code may fail at any later time. */
const latest = new WeakMap<Terminal, { readonly text: string; readonly file: string }>();

export async function loadScenarioCode(text: string, file: string, terminal: Terminal): Promise<void> {
  if (!hasCode(text)) return;
  // A link has no lines to look up.
  if (file !== 'link') latest.set(terminal, { text, file });
  const { loadEmbeddedCode } = await import('../../lab/sandbox/embedded-code.ts');
  for (const warning of await loadEmbeddedCode(text, file)) terminal.err(`zablab: warning: ${describeInputError(warning, terminal)}\n`);
}

export function describeInputError(error: InputError, terminal: Terminal): string {
  const scenario = latest.get(terminal);
  const isInOwnFile = customMutations().some(({ file }) => file === error.place.file);
  return (scenario === undefined || isInOwnFile ? error : locateCodeError(error, scenario.text, scenario.file)).message;
}
