/**
 * Reads a user's own change to ZooKeeper from a module. Unlike a lab, it may replace every rule that takes and returns
 * plain data.
 */

import { z } from 'zod';
import { closestMatch } from '../base/text.ts';
import { BUG_FREE_DECISIONS } from '../ensemble/spec.ts';
import { MUTATIONS } from '../mutations/catalog.ts';
import type { DecisionEdit } from '../mutations/mutation.ts';
import { InputError } from '../scenario/input-error.ts';
import { callPredicate } from './check-answers.ts';
import { exportedDecisions } from './exported-decisions.ts';
import { placeOfExport, type ModuleExports } from './sandboxed-code.ts';

type NamedExports = Pick<ModuleExports, 'file' | 'exports' | 'lineOf'>;

interface Rule {
  readonly layer: string;
  readonly fixed: unknown;
}

/** The client's functions are generators, which can't cross the sandbox's boundary. */
const RULES: ReadonlyMap<string, Rule> = new Map(
  Object.entries(BUG_FREE_DECISIONS).flatMap(([layer, rules]: [string, object]) =>
    Object.entries(rules).flatMap(([name, fixed]: [string, unknown]) =>
      layer === 'client' && typeof fixed === 'function' ? [] : [[name, { layer, fixed }] as const],
    ),
  ),
);

/** Returns an edit for each export that's named after a rule. Throws an InputError for an invalid value. */
export function namedRuleEdits(code: ModuleExports): DecisionEdit[] {
  return code.exports.flatMap((name) => {
    const rule = RULES.get(name);
    if (rule === undefined) return [];

    if (name === 'losesPacket') {
      return [{ layer: 'kernel', set: name, to: (...args) => callPredicate(code, name, args) }];
    }

    if (typeof rule.fixed === 'function') return exportedDecisions({ ...code, exports: [name] });
    const edit = { layer: rule.layer, set: name, to: code.read(name) };
    assertValidValue(code, edit, rule);
    return [edit];
  });
}

/** Returns a warning for each export that has no effect. `declaring` are the exports of the form `{ id, edits }`. */
export function describeIgnoredExports(code: NamedExports, declaring: readonly string[]): InputError[] {
  return code.exports.flatMap((name) => {
    const why = declaring.includes(name) ? null : whyIgnored(name, declaring.length > 0);
    return why === null ? [] : [new InputError(placeOfExport(code, name), `"${name}" is ignored, because ${why}`)];
  });
}

function whyIgnored(name: string, hasDeclaration: boolean): string | null {
  if (RULES.has(name)) return hasDeclaration ? 'the file also exports { id, edits }. Add it to the edits.' : null;
  const near = closestMatch(name, [...RULES.keys()]);
  const advice = near === null ? '`zablab list rules` has their names.' : `Did you mean ${near}?`;
  return `it isn't a rule that can be exported by name. ${advice}`;
}

export function noRuleError(code: NamedExports): InputError {
  for (const name of code.exports) {
    const near = closestMatch(name, [...RULES.keys()]);
    if (near !== null) {
      return new InputError(placeOfExport(code, name), `"${name}" isn't a rule. Did you mean ${near}?`);
    }
  }
  return errorIn(
    code,
    "this module doesn't export a bug. It needs `export default { id, edits }`, or a rule from `zablab list rules`.",
  );
}

const DECLARATION = z.object({ id: z.string(), edits: z.array(z.unknown()) });
const SET_EDIT = z.object({ layer: z.string(), set: z.string(), to: z.unknown().optional() });
const text = z.string();
const PLAN_EDIT = z.union([
  z.strictObject({ plan: text, move: text, before: text }),
  z.strictObject({ plan: text, move: text, after: text }),
  z.strictObject({ plan: text, remove: text }),
  z.strictObject({ plan: text, replace: text, by: text }),
  z.strictObject({ plan: text, insert: text, before: text }),
]);

/**
 * Reads the bug `id` from untrusted code, which declares it as `{ id, edits }` or exports its rules by name. Throws an
 * InputError.
 */
export function readCarriedRules(code: ModuleExports, id: string): { edits: DecisionEdit[]; warnings: InputError[] } {
  const declared = code.exports.flatMap((name) => {
    const { data } = DECLARATION.safeParse(RULES.has(name) ? null : code.read(name));
    return data === undefined ? [] : [{ name, ...data }];
  });

  const warnings = describeIgnoredExports(
    code,
    declared.map(({ name }) => name),
  );

  if (declared.length === 0) {
    const edits = namedRuleEdits(code);
    if (edits.length === 0) throw noRuleError(code);
    return { edits, warnings };
  }

  const own = declared.length === 1 ? declared[0] : declared.find((each) => each.id === id);
  if (own === undefined) throw errorIn(code, `this module exports several bugs, but none has the ID "${id}".`);
  return { edits: own.edits.flatMap((edit, i) => readDeclaredEdit(code, edit, `${own.name}/${i}`)), warnings };
}

function readDeclaredEdit(code: ModuleExports, edit: unknown, path: string): DecisionEdit[] {
  const { data: setting } = SET_EDIT.safeParse(edit);
  if (setting?.set === 'planSync') {
    throw errorIn(code, 'a scenario can carry planSync only as a named export, in the form of lab 3.');
  }

  if (setting !== undefined && RULES.get(setting.set)?.layer === setting.layer) {
    const call: ModuleExports['call'] = (name, args) => code.call(`${path}/${name}`, args);
    return namedRuleEdits({
      file: code.file,
      lineOf: code.lineOf,
      exports: [setting.set],
      read: () => setting.to,
      call,
    });
  }

  const { data: change } = PLAN_EDIT.safeParse(edit);
  if (change !== undefined && hasKnownSteps(change)) return [change];

  throw errorIn(
    code,
    `${JSON.stringify(edit)} isn't an edit of a rule that a scenario can carry. See \`zablab list rules\`.`,
  );
}

function hasKnownSteps(change: { readonly plan: string }): change is Extract<DecisionEdit, { readonly plan: string }> {
  const known = knownChoices(change.plan);
  const isKnown = ([key, step]: [string, string]): boolean =>
    key === 'plan' || known.includes(step) || (key === 'before' && step === 'end');
  return Array.isArray(RULES.get(change.plan)?.fixed) && Object.entries(change).every(isKnown);
}

function assertValidValue(
  code: ModuleExports,
  edit: { readonly set: string; readonly to: unknown },
  { fixed }: Rule,
): asserts edit is Extract<DecisionEdit, { readonly set: string }> {
  const expected = unmetExpectation(edit.set, fixed, edit.to);
  if (expected === null) return;
  throw new InputError(
    placeOfExport(code, edit.set),
    `${edit.set} must ${expected}, but got ${JSON.stringify(edit.to) ?? 'no plain value'}.`,
  );
}

/** Returns what the value should have been, or null if it's valid. */
function unmetExpectation(name: string, fixed: unknown, value: unknown): string | null {
  if (typeof fixed === 'boolean') return typeof value === 'boolean' ? null : 'be true or false';
  if (typeof fixed === 'number') {
    return Number.isSafeInteger(value) && Number(value) >= 0 ? null : 'be a nonnegative integer';
  }

  if (name === 'versionText') return typeof value === 'string' ? null : 'be a string';
  const known = knownChoices(name);
  if (!Array.isArray(fixed)) return known.includes(value) ? null : `be one of ${known.join(', ')}`;

  // A flush waits for the disk, so its steps can't form an atomic group.
  const steps: unknown[] = Array.isArray(value) ? value.flat(name === 'flushPlan' ? 0 : 1) : [null];
  const isValid = steps.every((step) => known.includes(step)) && new Set(steps).size === steps.length;
  return isValid ? null : `list steps from ${known.join(', ')} without repeating any`;
}

const SYNCHRONIZATION_PLANS = ['newLeaderPlan', 'upToDatePlan'];

/** Returns a rule's values, or a plan's steps. The model has only those that the fix or some bug needs. */
function knownChoices(name: string): unknown[] {
  const names = SYNCHRONIZATION_PLANS.includes(name) ? SYNCHRONIZATION_PLANS : [name];
  const ofBugs = MUTATIONS.flatMap(({ edits }) => edits).flatMap((edit): unknown[] => {
    if (!names.includes('set' in edit ? edit.set : edit.plan)) return [];
    if ('set' in edit) return [edit.to];
    if ('by' in edit) return [edit.by];
    return 'insert' in edit ? [edit.insert] : [];
  });
  return [...new Set([...names.map((each) => RULES.get(each)?.fixed), ...ofBugs].flat(2))];
}

function errorIn({ file }: Pick<ModuleExports, 'file'>, message: string): InputError {
  return new InputError({ file, line: 0, column: 0 }, message);
}
