/**
 * Encodes ("seals") the bugs of lab 6, so that students can run them but not read them. A bug is a program whose
 * exports replace rules of the servers.
 *
 * The text is only scrambled, because the student's own computer must be able to decode it. The same bug has a
 * different text for each student.
 */

import { base64OfBytes, bytesOfBase64 } from '../base/base64.ts';
import { byteAt, bytesLength, bytesOfArray, bytesOfUtf8, utf8OfBytes, type Bytes } from '../base/bytes.ts';
import { hashString } from '../base/hash.ts';
import { draw, makeKey, streamOf } from '../base/random.ts';
import { BUG_FREE_DECISIONS } from '../ensemble/spec.ts';
import { addCustomMutation } from '../mutations/custom-mutations.ts';
import { InputError } from '../scenario/input-error.ts';
import { DECISION_NAMES, exportedDecisions } from './exported-decisions.ts';
import type { SandboxedCode } from './sandboxed-code.ts';

export interface SealedBugCode {
  readonly code: string;
  /** Length of the shortest known script that reveals the bug, in lines. */
  readonly lines: number;
}

const STREAM = streamOf('sealed-bug');
const DIGITS = 8;

export function sealBug({ code, lines }: SealedBugCode, whose: string): string {
  const text = `${lines} ${code}`;
  const salt = hexHash(`${whose} ${text}`);
  return salt + base64OfBytes(scramble(bytesOfUtf8(hexHash(text) + text), salt));
}

/** Decodes a sealed bug. Throws an InputError for a damaged text. */
export function unsealBug(sealed: string, file: string): SealedBugCode {
  const bytes = bytesOfBase64(sealed.slice(DIGITS));
  const text = bytes === null ? '' : utf8OfBytes(scramble(bytes, sealed.slice(0, DIGITS)));
  const [, lines, code] = /^(\d+) (.*)$/s.exec(text.slice(DIGITS)) ?? [];
  if (code !== undefined && text.startsWith(hexHash(text.slice(DIGITS)))) return { code, lines: Number(lines) };

  throw new InputError(
    { file, line: 0, column: 0 },
    `the encoded bug "${sealed.slice(0, 20)}..." is damaged. Restore the line that your teacher gave you.`,
  );
}

function hexHash(text: string): string {
  return hashString(text).toString(16).padStart(DIGITS, '0');
}

/** Scrambles the bytes. Applied twice with the same salt, it restores them. */
function scramble(bytes: Bytes, salt: string): Bytes {
  const key = makeKey(salt);
  return bytesOfArray(
    Array.from({ length: bytesLength(bytes) }, (_, i) => byteAt(bytes, i) ^ (draw(key, STREAM, i) & 0xff)),
  );
}

/**
 * Opens a sealed bug and registers it as a mutation, named by the hash of the sealed text. Throws an InputError for an
 * invalid bug.
 */
export function loadSealedBug(
  id: string,
  sealed: string,
  open: (source: string, file: string) => SandboxedCode,
): SandboxedCode {
  const code = open(unsealBug(sealed, `${id}.yaml`).code, 'bug.ts');
  const edits = exportedDecisions(code);
  if (edits.length === 0) {
    throw new InputError(
      { file: code.file, line: 0, column: 0 },
      `a bug must export at least one of ${DECISION_NAMES.join(', ')}.`,
    );
  }

  addCustomMutation({ id, edits, carriedAs: id, isSealed: true }, sealed, BUG_FREE_DECISIONS);
  return code;
}
