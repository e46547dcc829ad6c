/** Loads the sandboxed interpreter when a text contains a student's code or clients' programs. */
import { InputError } from '../../src/scenario/input-error.ts';
import { hasCode } from '../../src/scenario/carried-code.ts';

export async function loadSandboxIfNeeded(text: string): Promise<void> {
  if (text.includes('program')) await (await import('../../src/library/sandbox/load-programs.ts')).loadPrograms(text);
  if (!hasCode(text)) return;
  const { loadEmbeddedCode } = await import('../../src/lab/sandbox/embedded-code.ts');
  await loadEmbeddedCode(text, 'scenario');
}

/** Returns a function that registers the code in the editor's text. Undefined if it has none, or isn't a scenario yet. */
export async function prepareDraftCode(text: string): Promise<(() => unknown) | undefined> {
  if (!hasCode(text)) return undefined;
  const { prepareEmbeddedCode } = await import('../../src/lab/sandbox/embedded-code.ts');
  try {
    return await prepareEmbeddedCode(text, 'scenario');
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
