/** Decides whether two hunts started from the same script. */

import { isRecord, readPlainOrNull } from '../../scenario/yaml-text.ts';

/**
 * Returns a text that two scripts share if they differ only in their titles or layout. A hunt's script has no `about`
 * in the first place.
 */
export function scriptKey(script: string): string {
  const plain = readPlainOrNull(script);
  if (!isRecord(plain)) return script;

  const entries = Object.entries(plain).filter(([key]) => key !== 'name');
  return JSON.stringify(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
