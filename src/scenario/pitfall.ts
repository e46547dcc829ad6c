/**
 * A pitfall is a built-in demonstration that's also told in a few steps. They only watch its script, so it's the same
 * run with or without them. It plays like a lesson, but doesn't count as one.
 */

export function isPitfall(id: string | null): boolean {
  return id?.startsWith('pitfalls/') === true;
}

/** Returns a pitfall's text as a demonstration. Its steps are the last key, so every other line keeps its number. */
export function withoutSteps(text: string): string {
  return text.replace(/^beats:.*/ms, '');
}
