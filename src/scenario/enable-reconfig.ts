/** Edits a scenario's text so that clients may reconfigure the ensemble. */

import { isMap, isScalar, type YAMLMap } from 'yaml';
import type { TextEdit } from './steps.ts';
import { alignWhitespace } from './whitespace.ts';
import { parseDraft } from './yaml-text.ts';

/** Settings that must be true. `skipACL` is needed because the ACL otherwise allows a reconfig only to the super user. */
const SETTINGS = ['reconfigEnabled', 'skipACL'] as const;

/**
 * Turns the settings on, and adds a client if there is none. The rest of the text stays unchanged. Returns null if the
 * text is not a map.
 */
export function enableReconfig(text: string): string | null {
  const source = alignWhitespace(text);
  const { contents } = parseDraft(source);
  if (!isMap(contents)) return null;

  const ensemble = contents.get('ensemble', true);
  const edits = isMap(ensemble)
    ? SETTINGS.map((key) => setTrue(source, ensemble, key))
    : [insertEntryEdit(source, contents, `ensemble: { ${SETTINGS.map((key) => `${key}: true`).join(', ')} }`)];
  if (!contents.has('clients')) edits.push(insertEntryEdit(source, contents, 'clients: [operator]'));

  // Applies the last edit first, so that the offsets of the others stay valid.
  return edits
    .toSorted((a, b) => b.from - a.from)
    .reduce((changed, { from, to, insert }) => changed.slice(0, from) + insert + changed.slice(to), text);
}

function setTrue(text: string, map: YAMLMap, key: string): TextEdit {
  const value = map.get(key, true);
  if (isScalar(value) && value.range) return { from: value.range[0], to: value.range[1], insert: 'true' };
  return insertEntryEdit(text, map, `${key}: true`);
}

/** Inserts an entry at the start of the map. */
function insertEntryEdit(text: string, { flow, range }: YAMLMap, entry: string): TextEdit {
  const from = range?.[0] ?? 0;
  if (flow === true) return { from: from + 1, to: from + 1, insert: ` ${entry},` };
  const column = from - (text.lastIndexOf('\n', from - 1) + 1);
  return { from, to: from, insert: `${entry}\n${' '.repeat(column)}` };
}
