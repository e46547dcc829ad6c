/** An entry in the bug catalog: a mutation (an injected bug) with its title and symptom. */

import type { BugImpact, Mutation } from '../../mutations/mutation.ts';
import { MUTATION_TEXT } from './descriptions.ts';

export interface BugCatalogEntry {
  readonly id: string;
  readonly slug: string;
  /** Numbers of other issues that report the same bug. */
  readonly issues: readonly number[];
  readonly title: string;
  /** Effect that a user would notice. */
  readonly symptom: string;
  /** Ids of the properties that the bug violates, the most likely first. */
  readonly breaks: readonly string[];
  readonly harm: BugImpact | null;
  /** Affected releases; empty for a bug invented for teaching. */
  readonly versions: string;
  readonly difficulty: number;
}

/** Returns the id of the scenario that shows a mutation. The scenario need not exist. */
export function bugScenarioId({ id }: Pick<Mutation, 'id'>): string {
  return `bugs/${id.toLowerCase()}`;
}

/**
 * Builds the entry of a mutation. `summary` is the name and description of its scenario, used unless `MUTATION_TEXT`
 * has an entry.
 */
export function makeBugCatalogEntry(
  mutation: Mutation,
  summary: { readonly name: string; readonly about: string } | null,
): BugCatalogEntry {
  const { id, slug, issues, properties, harm, versions, difficulty } = mutation;
  const { title, symptom } = MUTATION_TEXT[id] ?? { title: summary?.name ?? slug, symptom: summary?.about ?? '' };
  return { id, slug, issues, title, symptom, breaks: properties, harm, versions, difficulty };
}
