/** Edits a scenario's `traceVersion`, which selects the corrections that its run has (src/base/corrections.ts). */

import { lacksCorrection } from '../base/corrections.ts';
import { VERSION } from '../base/version.ts';
import { setEntry } from './edit-entry.ts';
import { InputError } from './input-error.ts';
import { hasPrograms } from './programs/embed.ts';
import { readYaml, valueAt } from './yaml-text.ts';

/**
 * Returns the text as that version ran it. It stays as it is if it has a version already, or if it's a draft that isn't
 * valid YAML.
 */
export function withTraceVersion(text: string, version: string): string {
  try {
    if (readTraceVersion(text) !== null) return text;

    // At the end, it leaves every line its number.
    return setEntry(text, 'traceVersion', /^[\w.-]+$/.test(version) ? version : JSON.stringify(version));
  } catch (error) {
    if (error instanceof InputError) return text;
    throw error;
  }
}

/** Changed code is no longer the saved run. */
export function withCurrentClient(text: string): string {
  const hasOldClient = hasPrograms(text) && lacksCorrection(readTraceVersion(text), 'program-client');
  return hasOldClient ? setEntry(text, 'traceVersion', VERSION) : text;
}

function readTraceVersion(text: string): string | null {
  const version = valueAt(readYaml(text, 'scenario').plain, ['traceVersion']);
  return typeof version === 'string' ? version : null;
}
