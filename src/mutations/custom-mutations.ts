/**
 * Mutations that users provide as code. Files and links refer to them by name and code hash. The hash shows
 * whether the code has changed since the run was made.
 */

import { hashString } from '../base/hash.ts';
import { closestMatch } from '../base/text.ts';
import type { DecisionTable, DecisionEdit, Mutation } from './mutation.ts';
import type { DecisionPoint } from './observe-decisions.ts';

/** A mutation as its author defines it. */
export interface CustomMutation {
  readonly id: string;
  readonly edits: readonly DecisionEdit[];
  /** The key under a scenario's `code`, if the files of recorded runs include the mutation's code. */
  readonly carriedAs?: string;
  /** Whether that code is the user's own change to some rules, and not a lab's. */
  readonly isChange?: boolean;
  readonly isSealed?: boolean;
  readonly traceFunction?: Mutation['traceFunction'];
  readonly studentExports?: readonly string[];
}

let known = new Map<string, Mutation>();

/**
 * Registers the mutation under its id and the hash of `code`, such as `mine@1f6ab03c`. Throws a TypeError if an edit
 * refers to a decision point that `table` lacks. Identical code replaces the earlier registration.
 */
export function addCustomMutation(
  { id, edits, carriedAs, isChange = false, isSealed = false, traceFunction, studentExports }: CustomMutation,
  code: string,
  table: DecisionTable,
  file: string | null = null,
): Mutation {
  if (!/^[\w.-]+$/.test(id)) {
    throw new TypeError(`"${id}" isn't a valid mutation ID. Use only letters, digits, dots, underscores, and hyphens.`);
  }

  for (const edit of edits) {
    const flaw = describeInvalidEdit(edit, table);
    if (flaw !== null) throw new TypeError(`mutation ${id}: ${flaw}`);
  }

  const named = customMutationName(id, code);
  const own = {
    id: named,
    slug: id,
    issues: [],
    edits,
    properties: [],
    harm: null,
    versions: '',
    difficulty: 1,
    file,
    ...(traceFunction && { traceFunction }),
    ...(studentExports && { studentExports }),
  } as const;

  const mutation =
    carriedAs === undefined
      ? own
      : { ...own, code: { [carriedAs]: code }, change: isChange ? code : undefined, isSealed };

  known.delete(named);
  known.set(named, mutation);
  return mutation;
}

/**
 * Returns the name by which files refer to a user-defined mutation: its ID and the hash of its code, such as
 * `mine@1f6ab03c`.
 */
export function customMutationName(id: string, code: string): string {
  return `${id}@${hashString(code).toString(16).padStart(8, '0')}`;
}

/**
 * Returns the `code` field to save with a run that uses these mutations. Empty unless one of them is set to embed its
 * source code.
 */
export function embeddedMutationCode(names: readonly string[]): { readonly code?: Readonly<Record<string, string>> } {
  const carried = names.flatMap((name) => Object.entries(known.get(name)?.code ?? {}));
  return carried.length === 0 ? {} : { code: Object.fromEntries(carried) };
}

/** Calls `work` as if no mutation were registered, and forgets those that it registers. */
export function withoutCustomMutations<T>(work: () => T): T {
  const outer = known;
  forgetCustomMutations(() => true);
  try {
    return work();
  } finally {
    known = outer;
  }
}

export function forgetCustomMutations(isForgotten: (mutation: Mutation) => boolean): void {
  known = new Map([...known].filter(([, mutation]) => !isForgotten(mutation)));
}

/** Returns the registered mutations, oldest first. */
export function customMutations(): readonly Mutation[] {
  return [...known.values()];
}

/** Finds a mutation by its full name. If no code with that hash is registered, returns the latest one with the same id. */
export function findCustomMutation(name: string): Mutation | null {
  const [slug = ''] = name.split('@');
  return known.get(name) ?? customMutations().findLast((mutation) => mutation.slug === slug) ?? null;
}

/**
 * Returns the names of the rules that a user's own mutation replaces. Empty for a sealed bug and for any other
 * mutation.
 */
export function customMutationRules(name: string): string[] {
  const mutation = isCustomMutation(name) ? findCustomMutation(name) : null;
  return mutation === null || mutation.isSealed === true ? [] : editedRules(mutation.edits);
}

export function editedRules(edits: readonly DecisionEdit[]): string[] {
  return editedPoints(edits).map(({ name }) => name);
}

/** Returns each point once. */
export function editedPoints(edits: readonly DecisionEdit[]): DecisionPoint[] {
  return edits.map(pointOf).filter(({ name }, i, all) => all.findIndex((each) => each.name === name) === i);
}

function pointOf(edit: DecisionEdit): DecisionPoint {
  return 'set' in edit ? { layer: edit.layer, name: edit.set } : { layer: 'zab', name: edit.plan };
}

/** Whether a name refers to a user's own mutation. */
export function isCustomMutation(name: string): boolean {
  return /^[\w.-]+@[\da-f]{8}$/.test(name);
}

function describeInvalidEdit(edit: DecisionEdit, table: DecisionTable): string | null {
  const { layer, name } = pointOf(edit);
  const points = new Map<string, unknown>(Object.entries(table[layer]));
  const point = points.get(name);
  if (point === undefined) {
    const near = closestMatch(name, [...points.keys()]);
    return `there's no decision named ${layer}.${name}${near === null ? '' : `. Did you mean ${near}?`}`;
  }

  if (!('set' in edit) || kindOf(edit.to) === kindOf(point)) return null;
  return `${layer}.${name} must be a ${kindOf(point)}, but got a ${kindOf(edit.to)}`;
}

function kindOf(value: unknown): string {
  return Array.isArray(value) ? 'list' : typeof value;
}
