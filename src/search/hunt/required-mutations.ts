/** Finds which mutations a violation needs. Without any one of them, the same seed no longer violates the property. */

import { assert } from '../../base/assert.ts';
import { BUG_FREE_DECISIONS, type Decisions } from '../../ensemble/spec.ts';
import { findMutation, sortMutations } from '../../mutations/catalog.ts';
import { applyMutations, MutationConflict, type Mutation } from '../../mutations/mutation.ts';
import { presetMutations } from '../../mutations/presets.ts';
import type { PropertyId } from '../../properties/catalog.ts';
import type { RepeatableRun } from './hunt-run.ts';

/** Bugs of the ensemble under test. Mutations are given by id. */
export interface BugSelection {
  readonly preset: string;
  readonly mutations: readonly string[];
  /** Ids of known bugs to leave out of `preset` and `mutations`. */
  readonly without: readonly string[];
}

export function selectedMutations({ preset, mutations, without }: BugSelection): Mutation[] {
  const base = presetMutations(preset);
  assert(base !== null, () => `a preset called ${preset}`);
  const added = mutations.map((name) => {
    const found = findMutation(name);
    assert(found !== null, () => `a mutation called ${name}`);
    return found;
  });
  return sortMutations([...base, ...added]).filter(({ id }) => !without.includes(id));
}

export function decisionsForBugs(selection: BugSelection): Decisions {
  return applyMutations(BUG_FREE_DECISIONS, selectedMutations(selection));
}

/**
 * Returns a minimal list of mutation ids, in catalog order, with which the run still violates the property. Removes
 * large groups first, then single mutations.
 */
export function findMinimalMutations(
  repeat: RepeatableRun['repeat'],
  selection: BugSelection,
  property: PropertyId,
): string[] {
  let needed = selectedMutations(selection);
  for (let size = Math.ceil(needed.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let at = 0; at < needed.length;) {
      const fewer = [...needed.slice(0, at), ...needed.slice(at + size)];
      if (violates(repeat, fewer, property)) needed = fewer;
      else at += size;
    }
  }
  return needed.map(({ id }) => id);
}

function violates(repeat: RepeatableRun['repeat'], mutations: readonly Mutation[], property: PropertyId): boolean {
  const decisions = combineBugs(mutations);
  return decisions !== null && repeat(decisions).violations.some(({ id }) => id === property);
}

/** Returns null if the mutations can't be applied together, because one may edit what another inserts. */
export function combineBugs(mutations: readonly Mutation[]): Decisions | null {
  try {
    return applyMutations(BUG_FREE_DECISIONS, mutations);
  } catch (error) {
    if (error instanceof MutationConflict) return null;
    throw error;
  }
}
