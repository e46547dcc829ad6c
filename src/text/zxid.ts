/** Converts between the two ways to write a zxid: `1.2` in this simulator, and `0x100000002` in real servers' logs. */

import { parseZxid, zxidHex, zxidText } from '../base/zxid.ts';

/** Matches a number with one dot, unless it's a duration, a percentage, or part of a version. */
const ZXID_PATTERN = /(?<![\w.])\d+\.\d+(?![\w.%]| m?s\b)/g;

/** Lists the zxids in a text with their hex form, such as `1.2 = 0x100000002`. Returns '' if there are none. */
export function listZxidsInHex(text: string): string {
  const found = [...new Set(text.match(ZXID_PATTERN))].flatMap((each) => {
    const zxid = parseZxid(each);
    return zxid === null ? [] : [`${each} = 0x${zxidHex(zxid)}`];
  });
  return found.join(', ');
}

/** Returns a list with the word and, if the word is a hex zxid, its short form too. */
export function withShortZxidForm(word: string): readonly string[] {
  const zxid = /^0x/i.test(word) ? parseZxid(word) : null;
  return zxid === null ? [word] : [word, zxidText(zxid)];
}
