/** Opens the code that a scenario contains. This must happen before the scenario is run. */

import type { InputError } from '../../scenario/input-error.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import type { SandboxedCode } from '../sandboxed-code.ts';
import { openCodeInScenario, withLabPrefixes } from '../submission.ts';
import { loadFueledSandbox } from './fueled-sandbox.ts';

/** The latest code stays open, because each job and each check of the editor asks for it again. */
let latest: { readonly key: string; readonly open: (source: string, file: string) => SandboxedCode } | null = null;

/** Returns warnings about the code. Throws an InputError if `text` is not a scenario, or if its code is invalid. */
export async function loadEmbeddedCode(text: string, file: string): Promise<InputError[]> {
  return (await prepareEmbeddedCode(text, file))();
}

/** Loads the interpreter. The returned function runs the code, registers its mutations, and returns its warnings. */
export async function prepareEmbeddedCode(text: string, file: string): Promise<() => InputError[]> {
  const { document } = parseScenario(text, file);
  if (document.code === undefined) return () => [];

  const code = withLabPrefixes(document.code, document);
  const key = JSON.stringify(code);
  if (latest?.key !== key) latest = { key, open: openingOnce(await loadFueledSandbox()) };
  const { open } = latest;
  return () => openCodeInScenario(code, open);
}

function openingOnce(open: (source: string, file: string) => SandboxedCode): typeof open {
  const opened = new Map<string, SandboxedCode>();
  return (source, file) => {
    const code = opened.get(file + source) ?? open(source, file);
    opened.set(file + source, code);
    return code;
  };
}
