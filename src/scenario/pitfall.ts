/**
 * A pitfall is a built-in demonstration that's also told in a few steps. They only watch its script, so it's the same
 * run with or without them. It plays like a lesson, but doesn't count as one.
 */

export function isPitfall(id: string | null): boolean {
  return id?.startsWith('pitfalls/') === true;
}

/** Returns a pitfall's text as a demonstration. Its steps follow its script, so every line there keeps its number. */
export function withoutSteps(text: string): string {
  // A link may have added a timing after the steps.
  return text.replace(/^beats:.*\n(?:[ #].*\n?|\n)*/m, '');
}
