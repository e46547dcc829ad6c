/** Marks the bugs that Zablab attributes to a release although they have no ticket, and no real server has shown them. */

import { joinWithAnd } from '../../base/english.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { bugEvidenceOf } from './evidence.ts';

/** False for a user's own bug and for one invented for teaching, because no release is said to have those. */
export function isModelOnly(id: string): boolean {
  const mutation = findMutation(id);
  return mutation !== null && mutation.versions !== '' && bugEvidenceOf(mutation).kind === 'model';
}

/** Returns the mark that follows the bug's ID or title, with its leading space; empty if the bug has other evidence. */
export function modelOnlyMark(id: string): string {
  return isModelOnly(id) ? ' (seen only in the model)' : '';
}

export function markBugId(id: string): string {
  return id + modelOnlyMark(id);
}

/** Says in a sentence which of the bugs only the model has shown; empty if there are none. */
export function describeModelOnly(ids: readonly string[]): string {
  const marked = [...new Set(ids)].filter(isModelOnly);
  return marked.length === 0
    ? ''
    : `${joinWithAnd(marked)} ${marked.length === 1 ? 'has' : 'have'} been seen only in the model.`;
}
