/** Reads what a lesson says, without checking the lesson or loading the simulator. */

import { readPlainOrNull, valueAt } from './yaml-text.ts';

const PROSE_KEYS: readonly string[] = ['say', 'ask', 'why'];

/**
 * Returns the prose of each step: its text, its question, and the reasons for its answers. Empty if there are no steps
 * to read.
 */
export function readStepTexts(text: string): string[] {
  const beats = valueAt(readPlainOrNull(text), ['beats']);
  return Array.isArray(beats) ? beats.map((beat) => proseIn(beat).join(' ').replaceAll(/\s+/g, ' ')) : [];
}

function proseIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) =>
    typeof each === 'string' && PROSE_KEYS.includes(key) ? each : proseIn(each),
  );
}
