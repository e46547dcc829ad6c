// Scenarios open in the page and in the terminal in any encoding that an editor may have used.

import { expect, test } from 'vitest';
import { decodeLeniently, decodeTextFile } from '../../src/scenario/share/decode-text.ts';

const TEXT = 'name: Zoë\n';
const little = Buffer.from(`\ufeff${TEXT}`, 'utf16le');

test.for([
  ['UTF-8', Buffer.from(TEXT), TEXT],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`), TEXT],
  ['UTF-16, as Windows saves it', little, TEXT],
  ['UTF-16 the other way round', Buffer.from(little).swap16(), TEXT],
  ['Latin-1', Buffer.from(TEXT, 'latin1'), null],
  ['UTF-16 without a byte order mark', Buffer.from('name: Zoe', 'utf16le'), null],
  ['UTF-16 that ends in half a character', little.subarray(0, -1), null],
  ['a picture', Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0]), null],
] as const)('%s', ([, bytes, text]) => expect(decodeTextFile(bytes)).toBe(text));

test('lenient decoding follows the byte order mark too, and replaces only what is invalid', () => {
  expect(decodeLeniently(little)).toBe(TEXT);
  expect(decodeLeniently(Buffer.from(TEXT, 'latin1'))).toBe('name: Zo\ufffd\n');
});
