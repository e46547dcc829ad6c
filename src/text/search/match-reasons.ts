/**
 * Presents the reasons for a search hit: the matching words, marked in the text, and the part of the query that they
 * match.
 */

/** Part of the query, and the words of the entry that match it. */
export interface MatchReason {
  readonly said: string;
  /** Matching words; equal to `said` if the entry uses the same ones. */
  readonly here: string;
}

/** Returns the reasons whose words differ from the query, so that the match needs an explanation. */
export function indirectMatches(why: readonly MatchReason[]): readonly MatchReason[] {
  const stem = (text: string): string => text.toLowerCase().slice(0, 5);
  return why.filter(({ said, here }) => stem(said) !== stem(here));
}
