/**
 * Recognizes the solutions in Zablab's repository. The package has only a fingerprint of each: the hash of the file or
 * of a few token sequences, which can't be put back together. test/generated/fingerprints.ts writes them.
 */

import { createHash } from 'node:crypto';
import { hashString } from '../../base/hash.ts';
import { compareText } from '../../base/text.ts';
import { tokenize } from '../../lab/similarity.ts';
import { stripTypes } from '../../library/sandbox/strip-types.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { GradingReportJson } from './json.ts';
import fingerprints from './published.generated.json' with { type: 'json' };
import type { StudentFile } from './submissions.ts';

const FINGERPRINTS: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(fingerprints));
const SEQUENCE_LENGTH = 14;
export const RESEMBLANCE_MIN_PERCENT = 60;
const KEYWORD = /^(if|else|elif|for|while|in|of|return|await|try|catch|throw|new|def|class|and|or|not|this|self)$/;
/** Formatters add and remove these. */
const OPTIONAL_TOKEN = /^[;,'"`{}]$/;
/**
 * Honest answers to the other labs are so short that they can match token for token, so only a verbatim copy counts
 * there.
 */
export const LONG_LABS: readonly string[] = ['lock', 'log'];

export function findPublishedCopies(submitted: readonly StudentFile[]): GradingReportJson['published'] {
  return submitted.flatMap(({ lab: { id: lab, files }, student, source, helpers = {} }) => {
    const published = FINGERPRINTS.get(lab);
    if (published === undefined) return [];
    if (!LONG_LABS.includes(lab)) return published.includes(hashFile(source)) ? [{ lab, student, percent: 100 }] : [];

    const own = new Set([source, ...Object.values(helpers)].flatMap(hashSequences));
    // A variant may hand out a part of the solution.
    const given = new Set(
      Object.entries(files).flatMap(([name, text]) => (name.startsWith('starter.') ? hashSequences(text) : [])),
    );
    const shares = published
      .map((each) => each.split(' '))
      .map((hashes) => hashes.filter((hash) => own.has(hash) && !given.has(hash)).length / hashes.length);
    const percent = Math.floor(100 * Math.max(...shares));
    return percent >= RESEMBLANCE_MIN_PERCENT ? [{ lab, student, percent }] : [];
  });
}

/** Ignores only white space, which editors change. */
export function hashFile(source: string): string {
  return createHash('sha256').update(source.replaceAll(/\s/g, '')).digest('hex');
}

/** The sorted hashes of a text's token sequences. They ignore layout, comments, types, and names. */
export function hashSequences(source: string): string[] {
  const tokens = tokenize(withoutTypes(source).replace(/(^|\s)#( .*)?$/gm, '')).filter(
    (token) => !OPTIONAL_TOKEN.test(token),
  );
  const shape = tokens.map((token) => (/^[\p{L}\d_$]/u.test(token) && !KEYWORD.test(token) ? '_' : token));
  const sequences = shape.slice(SEQUENCE_LENGTH - 1).map((_, i) => shape.slice(i, i + SEQUENCE_LENGTH).join(' '));
  return [...new Set(sequences.map((sequence) => (hashString(sequence) >>> 0).toString(36)))].sort(compareText);
}

function withoutTypes(source: string): string {
  try {
    return stripTypes(source, 'submission');
  } catch (error) {
    if (error instanceof InputError) return source; // another language
    throw error;
  }
}
