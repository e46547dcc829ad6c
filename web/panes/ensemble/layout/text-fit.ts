/** Estimates the width of text without a browser, and picks or shortens text to fit. The estimates err on the wide side. */
import { shortenMiddle } from '../../../../src/base/text.ts';

/** Widths of semibold Inter, as fractions of the font's size. */
const WIDTHS: readonly (readonly [characters: RegExp, width: number])[] = [
  [/[ .,:;'’!|ijlI]/, 0.29],
  [/[frt1/()[\]{}-]/, 0.43],
  [/[mwMW@%…→]/, 0.96],
  [/[a-z"“”_–EFL]/, 0.6],
  [/[A-Z]/, 0.72],
  [/[ -~]/, 0.66],
];
const OTHER_WIDTH = 1.2;
const SMALL_TYPE = 11;
const WHOLE_NAME_MAX = 8;
const NAME_END_MIN = 5;

export function measureText(text: string, fontSize = SMALL_TYPE): number {
  let width = 0;
  for (const character of text) width += WIDTHS.find(([characters]) => characters.test(character))?.[1] ?? OTHER_WIDTH;
  return Math.ceil(width * fontSize);
}

/** Returns as much of the text as fits. By default, it loses its middle. */
export function shortenToFit(text: string, room: number, fontSize = SMALL_TYPE, shorten = shortenMiddle): string {
  let length = Math.max(1, Math.min(text.length, Math.floor(room / (0.4 * fontSize))));
  while (length > 1 && measureText(shorten(text, length), fontSize) > room) length -= 1;
  return shorten(text, length);
}

/** Returns the first of the wordings that fits, or else the last one, shortened. */
export function firstToFit(wordings: readonly string[], room: number, shorten = shortenMiddle): string {
  return (
    wordings.find((text) => measureText(text) <= room) ?? shortenToFit(wordings.at(-1) ?? '', room, SMALL_TYPE, shorten)
  );
}

/** Returns a long name without the words that all the `names` start with, which would crowd out what tells them apart. */
export function dropSharedPrefix(name: string, names: readonly string[]): string {
  if (name.length <= WHOLE_NAME_MAX || names.length < 2) return name;
  const prefixes = [...name.matchAll(/[-_.](?=.)/g)].map(({ index }) => name.slice(0, index + 1));
  const shared = prefixes.findLast((prefix) => names.every((other) => other.startsWith(prefix)));
  return shared === undefined ? name : `…${name.slice(Math.min(shared.length, name.length - NAME_END_MIN))}`;
}
