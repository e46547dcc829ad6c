/** Parses the direction of a network link: `s1 > s2` is one way, and `s1 <> s2` is both ways. */

import type { VerbContext } from './verb.ts';

const DIRECTION = /^([^<>]+?)\s*(<>|>)\s*([^<>]+)$/;

interface Direction {
  readonly from: string;
  readonly to: string;
  readonly isBoth: boolean;
}

/** Commas separate links in a text with several arrows. With one arrow, they separate the names at an end. */
function splitLinks(texts: readonly string[]): string[] {
  return texts.flatMap((text) =>
    text.indexOf('>') === text.lastIndexOf('>') ? text : text.split(',').map((part) => part.trim()),
  );
}

/** Parses one direction; null for invalid text. */
function parseDirection(text: string): Direction | null {
  const [, from, arrow, to] = DIRECTION.exec(text.trim()) ?? [];
  return from === undefined || to === undefined ? null : { from, to, isBoth: arrow === '<>' };
}

export function directionEndpoints(texts: readonly string[]): string[] {
  return splitLinks(texts).flatMap((text) => {
    const direction = parseDirection(text);
    return direction === null ? [] : [direction.from, direction.to];
  });
}

export function validateDirections(texts: readonly string[]): string | null {
  const strange = splitLinks(texts).find((text) => parseDirection(text) === null);
  return strange === undefined
    ? null
    : `"${strange}" isn't a link. Write two names with an arrow between them, such as s1 > s2, s1 <> s2, or s1 <> all`;
}

/** Lists the directions as pairs of nodes. `<>` gives two. */
export function parseDirections(
  texts: readonly string[],
  { pairs }: VerbContext,
): { readonly from: number; readonly to: number }[] {
  return splitLinks(texts).flatMap((text) => {
    const direction = parseDirection(text);
    if (direction === null) return [];
    return pairs(direction.from, direction.to).flatMap(([from, to]) => [
      { from, to },
      ...(direction.isBoth ? [{ from: to, to: from }] : []),
    ]);
  });
}
