/** Fits a znode's path and value into a card or a client's bubble. */
import { escapeControlChars, shortenMiddle, truncateText } from '../../../../src/base/text.ts';
import { measureText, shortenToFit } from '../layout/text-fit.ts';
import { sequenceOf } from '../../../../src/view/application/picture/sequence.ts';

export interface FittedValue {
  readonly text: string;
  readonly fontSize: number;
}

const SMALLEST_TYPE = 11;
/** The share of an excerpt that comes before the first difference, where a JSON value has its key. */
const LEAD = 0.65;

/** Uses the largest type that fits. A value that's too long for the smallest shows where it differs from the `others`. */
export function fitValue(
  value: string,
  others: readonly string[],
  room: number,
  fontSizes: readonly number[],
): FittedValue {
  const text = escapeControlChars(value);
  const fontSize = [...fontSizes, SMALLEST_TYPE].find((size) => text.length < room && measureText(text, size) <= room);
  if (fontSize !== undefined) return { text, fontSize };

  const differences = others
    .filter((other) => other !== value)
    .map((other) => commonLength(text, escapeControlChars(other)));
  const shorten = differences.length === 0 ? shortenMiddle : excerptAround(Math.min(...differences));
  return { text: shortenToFit(text, room, SMALLEST_TYPE, shorten), fontSize: SMALLEST_TYPE };
}

/** Sequential znodes differ only at the end, so text that ends in one loses its middle. Other text is left as it is. */
export function keepSequenceNumber(text: string, room: number, fontSize: number): string {
  return sequenceOf(text) === null ? text : shortenToFit(text, room, fontSize);
}

function commonLength(one: string, other: string): number {
  const [ours, theirs] = [Array.from(one), Array.from(other)];
  const first = ours.findIndex((character, i) => character !== theirs[i]);
  return first === -1 ? ours.length : first;
}

function excerptAround(at: number): typeof shortenMiddle {
  return (text, length) => {
    const characters = Array.from(text);
    const start = Math.min(at - Math.floor(LEAD * (length - 2)), characters.length - length + 1);
    return truncateText(start <= 1 ? text : `…${characters.slice(start).join('')}`, length);
  };
}
