/**
 * What a run calls a student's code. It runs as a mutation, but it has its functions' names, and it may well have no
 * bug.
 */

import { joinWithAnd } from '../base/english.ts';
import { findCustomMutation, isCustomMutation } from '../mutations/custom-mutations.ts';

/**
 * Returns a name such as "your voteBeats and containsQuorum", or null unless every mutation is a student's code.
 * If `decision` is one of those functions, the others are left out.
 */
export function nameStudentCode(mutations: readonly string[], decision?: string): string | null {
  const exports = mutations.map((id) => (isCustomMutation(id) ? (findCustomMutation(id)?.studentExports ?? []) : []));
  if (exports.length === 0 || exports.some((names) => names.length === 0)) return null;

  const names = exports.flat();
  return `your ${names.find((name) => name === decision) ?? joinWithAnd(names)}`;
}
