/**
 * The client's own validation of paths (CLI-17, TREE-15), which reports the position of an error. The server validates
 * them again.
 */

import { CommandError, type Expectation } from './command-error.ts';
import type { Word } from './zkcli-words.ts';

/** Control characters (TREE-15). */
const controls = /\p{Cc}/u;
/** Further invalid characters, by UTF-16 unit: surrogates, private use, and the last block of the basic plane (TREE-29). */
const refused = /[\ud800-\uf8ff\ufff0-\uffff]/;

/**
 * Throws CommandError for an invalid path. The path of a sequential node may end in a slash, because the server appends
 * a number (TREE-14).
 */
export function checkPath(word: Word, isSequential: boolean): void {
  const path = isSequential ? `${word.text}1` : word.text;
  if (!word.text.startsWith('/')) throw fault(word, 0, 'leading-slash');

  for (const characters of [controls, refused]) {
    const at = path.search(characters);
    if (at !== -1) throw fault(word, at, 'path-character');
  }

  if (path === '/') return;
  if (path.endsWith('/')) throw fault(word, path.length - 1, 'no-trailing-slash');

  let start = 1;
  for (const name of path.slice(1).split('/')) {
    if (name === '' || name === '.' || name === '..') throw fault(word, start, 'node-name');
    start += name.length + 1;
  }
}

/**
 * Returns an error at a character of the path. If the word consists of several quoted pieces, the column is
 * approximate.
 */
function fault(word: Word, offset: number, expected: Expectation): CommandError {
  const column = word.column + offset + (word.isQuoted ? 1 : 0);
  const found = expected === 'path-character' ? word.text.charAt(offset) : word.text;
  return new CommandError({ column, found, expected, choices: [], nearest: null });
}
