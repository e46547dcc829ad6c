/**
 * Finds the consequences after two runs diverge: for each server or client, the first sentence in which its two
 * narrations differ.
 */

import type { EventRow } from '../timeline/event-row.ts';

export interface DivergenceConsequence {
  readonly subject: string;
  /** The sentence in this run; empty if the other run has all of its sentences about this server or client. */
  readonly mine: string;
  readonly theirs: string;
  /** The event in the displayed run by which both sentences have happened. */
  readonly event: number;
  readonly at: number;
}

const ROWS_MAX = 3;
/** An extra request delays the others by less than this. */
const SHIFT_MAX_US = 50_000;

/**
 * Returns the first differing sentences, earliest first. `eventBy` returns the last event of the shown run up to a
 * virtual time.
 */
export function firstConsequences(
  myRows: readonly EventRow[],
  theirRows: readonly EventRow[],
  eventBy: (time: number) => number,
): DivergenceConsequence[] {
  const mine = sentencesBySubject(myRows);
  const theirs = sentencesBySubject(theirRows);
  const subjects = new Set([...mine.keys(), ...theirs.keys()]);

  // Actions have no subject. The headline covers them.
  subjects.delete('');
  return [...subjects]
    .flatMap((subject) =>
      firstDifferingSentence(mine.get(subject) ?? [], theirs.get(subject) ?? []).map((each) => ({ subject, ...each })),
    )
    .toSorted((a, b) => a.at - b.at)
    .slice(0, ROWS_MAX)
    .map((row): DivergenceConsequence => ({ ...row, event: eventBy(row.at) }));
}

interface Narration {
  readonly at: number;
  readonly text: string;
}

const NO_SENTENCE: Narration = { at: 0, text: '' };

/** One run's extra sentence shifts the later ones, which both may have all the same. */
function firstDifferingSentence(
  mine: readonly Narration[],
  theirs: readonly Narration[],
): Omit<DivergenceConsequence, 'subject' | 'event'>[] {
  let same = 0;
  while (same < mine.length && isAlike(mine[same], theirs[same])) same += 1;

  const [myRest, theirRest] = [mine.slice(same), theirs.slice(same)];
  const unshared = [findUnshared(myRest, theirRest), findUnshared(theirRest, myRest)] as const;

  // With the same sentences in both, their order is the difference.
  const [one = NO_SENTENCE, other = NO_SENTENCE] = isAlike(...unshared) ? [myRest[0], theirRest[0]] : unshared;
  return isAlike(one, other) ? [] : [{ mine: one.text, theirs: other.text, at: Math.max(one.at, other.at) }];
}

/** Returns the first sentence that `others` don't have at about the same time. */
function findUnshared(own: readonly Narration[], others: readonly Narration[]): Narration {
  const isShared = (one: Narration): boolean =>
    others.some((other) => Math.abs(one.at - other.at) < SHIFT_MAX_US && isAlike(one, other));
  return own.find((one) => !isShared(one)) ?? NO_SENTENCE;
}

function isAlike(one = NO_SENTENCE, other = NO_SENTENCE): boolean {
  return stripEventNumbers(one.text) === stripEventNumbers(other.text);
}

/** Removes event numbers, which recipes put into node names. They differ between runs even if nothing else does. */
function stripEventNumbers(sentence: string): string {
  return sentence.replaceAll(/-\d+(?=-|$)/g, '');
}

function sentencesBySubject(rows: readonly EventRow[]): ReadonlyMap<string, Narration[]> {
  const tellings = new Map<string, Narration[]>();
  for (const row of rows) {
    const known = tellings.get(row.subject) ?? [];
    tellings.set(row.subject, known);
    known.push({ at: row.at, text: row.text });
  }
  return tellings;
}
