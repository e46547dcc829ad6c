/**
 * Parses ACLs as zkCli's AclParser does: `world:anyone:cdrwa,digest:user:hash:r`. As an extension, permissions may also
 * be a number, which can contain bits without a letter.
 */

import { compareText } from '../../base/text.ts';
import type { Acl, AclEntry } from '../server/protocol.ts';
import { CommandError, type Expectation } from './command-error.ts';
import type { Word } from './zkcli-words.ts';

/** Permission letters in the order of ZKUtil.getPermString (ACL-01). */
const LETTERS = [
  ['c', 4],
  ['d', 8],
  ['r', 1],
  ['w', 2],
  ['a', 16],
] as const;

/** Parses an ACL. Throws CommandError for an invalid entry, which zkCli would only report and skip. */
export function parseAcl(word: Word): Acl {
  let offset = 0;
  return word.text.split(',').map((text) => {
    const entry = parseEntry(text, word, offset);
    offset += text.length + 1;
    return entry;
  });
}

/** Parses one entry. The id may contain colons: it extends from the first colon to the last. */
function parseEntry(text: string, word: Word, offset: number): AclEntry {
  const first = text.indexOf(':');
  const last = text.lastIndexOf(':');
  if (first === -1 || first === last) throw fault(word, offset, text, 'acl');

  const perms = permsOf(text.slice(last + 1));
  if (perms === null) throw fault(word, offset + last + 1, text.slice(last + 1), 'permissions');
  return { perms, scheme: text.slice(0, first), id: text.slice(first + 1, last) };
}

function permsOf(text: string): number | null {
  if (/^-?\d{1,10}$/.test(text)) return Number(text) === (Number(text) | 0) ? Number(text) : null;
  let perms = 0;
  for (const letter of text) {
    const bit = LETTERS.find(([each]) => each === letter)?.[1];
    if (bit === undefined) return null;
    perms |= bit;
  }
  return perms;
}

function fault(word: Word, offset: number, found: string, expected: Expectation): CommandError {
  return new CommandError({
    column: word.column + offset + (word.isQuoted ? 1 : 0),
    found,
    expected,
    choices: [],
    nearest: null,
  });
}

export function formatAcl(acl: Acl): string {
  return acl.map(({ scheme, id, perms }) => `${scheme}:${id}:${permissionsText(perms)}`).join(',');
}

/** Formats permissions as letters, or as a number if it has bits without a letter. */
export function permissionsText(perms: number): string {
  if ((perms & ~31) !== 0) return String(perms);
  return LETTERS.flatMap(([letter, bit]) => ((perms & bit) === 0 ? [] : [letter])).join('');
}

export function isSameAcl(a: Acl, b: Acl): boolean {
  return compareText(formatAcl(a), formatAcl(b)) === 0;
}
