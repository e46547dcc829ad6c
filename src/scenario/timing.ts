/** Decides which timing a scenario runs with. It needs no YAML parser, because every page reads links. */

import { predates } from '../base/version.ts';
import type { TimingName } from '../ensemble/timing.ts';
import { isEarlierCounterexample, MEANINGS_SINCE } from './former/meanings-version.ts';
import { contentStart, indentOfKeys, topLevelKeys } from './header.ts';
import { alignWhitespace } from './whitespace.ts';

const SIMPLE_TIMING_ENTRY = 'timing: simple';

/** YAML's optional marker for the end of a document. */
const DOCUMENT_END = /^\.\.\.(?=\s|$)/m;

export function timingOf({ timing }: { readonly timing?: TimingName | undefined }): TimingName {
  return timing ?? 'realistic';
}

/** Whether a run that this version saved has simple timing, unless it names another. Null counts as today's version. */
export function defaultsToSimpleTiming(version: string | null): boolean {
  return predates(version, MEANINGS_SINCE);
}

/**
 * Returns a file's keys, with `timing: simple` if they imply it. An earlier version's counterexample ran that way, and
 * so do explorations, which write a schedule, and graders. Whatever is saved from these keys then keeps the timing.
 */
export function withImpliedTiming(keys: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const { timing, schedule, studentFile } = keys;
  if (timing !== undefined) return keys;

  const isEarlier = isEarlierCounterexample(keys);
  return isEarlier || schedule !== undefined || studentFile !== undefined ? { ...keys, timing: 'simple' } : keys;
}

/**
 * Returns a scenario's text with `timing: simple`, unless it names a timing or has no keys. Every line keeps its
 * number, so errors still point into the file.
 */
export function withSimpleTiming(text: string): string {
  const keys = topLevelKeys(text);
  if (keys.length === 0 || keys.includes('timing')) return text;

  const aligned = alignWhitespace(text);
  const start = contentStart(aligned);
  if (aligned[start] === '{') return `${text.slice(0, start + 1)} ${SIMPLE_TIMING_ENTRY},${text.slice(start + 1)}`;

  const end = DOCUMENT_END.exec(text)?.index ?? text.length;
  const lines = text[end - 1] === '\n' ? text.slice(0, end) : `${text}\n`;
  return `${lines}${indentOfKeys(aligned)}${SIMPLE_TIMING_ENTRY}\n${text.slice(end)}`;
}
