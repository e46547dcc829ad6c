/** Applies meanings.ts to the text of an earlier version's link, recording, or hunt, and keeps its comments and layout. */

import { formatFlowYaml } from '../click.ts';
import { removeEntry, replaceEntry } from '../edit-entry.ts';
import type { RunLink } from '../link.ts';
import { findMeantRange } from '../seed-range.ts';
import { readPlainOrNull, valueAt, type YamlPath } from '../yaml-text.ts';
import { applyChanges, listChanges } from './meanings.ts';

interface ConvertedText {
  readonly text: string;
  /** The text's own seed, if a file can't have it. Its reader passes it as an option. */
  readonly seed: string | null;
}

/** Converts everything but the seed. */
export function convertMeanings(stored: string): string {
  const plain = readPlainOrNull(stored);
  const changes = listChanges(plain);
  const converted = applyChanges(plain, changes);

  return changes.reduce((edited, [path]) => {
    const entry = enclosingEntry(path);
    return replaceEntry(edited, entry, `${entry.at(-1)}: ${formatFlowYaml(valueAt(converted, entry))}`);
  }, stored);
}

export function convertStoredText(stored: string): ConvertedText {
  const text = convertMeanings(stored);
  const seed = valueAt(readPlainOrNull(text), ['seed']);
  const isRange = typeof seed === 'string' && findMeantRange(seed) !== null;
  return isRange ? { text: removeEntry(text, ['seed']), seed } : { text, seed: null };
}

export function convertStoredLink(link: RunLink): RunLink {
  const clicks = link.clicks.map((click) => ({ ...click, line: convertClick(click.line) }));
  if (!('text' in link.scenario)) return { ...link, clicks };

  const { text, seed } = convertStoredText(link.scenario.text);
  const choices = seed === null ? link.choices : { seed, ...link.choices };
  return { ...link, scenario: { text }, choices, clicks };
}

function convertClick(line: string): string {
  const plain: unknown = JSON.parse(line);
  const changes = listChanges(plain);
  return changes.length === 0 ? line : JSON.stringify(applyChanges(plain, changes));
}

/** Returns the path up to its last key, because a list's item can't be replaced alone. */
function enclosingEntry(path: YamlPath): YamlPath {
  return path.slice(0, path.findLastIndex((step) => typeof step === 'string') + 1);
}
