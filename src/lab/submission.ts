/** Opens a student's file and registers it as a mutation. Its name consists of the lab's id and a hash of the text. */

import { predates } from '../base/version.ts';
import { BUG_FREE_DECISIONS } from '../ensemble/spec.ts';
import { addCustomMutation, customMutationName, customMutations, editedRules } from '../mutations/custom-mutations.ts';
import type { ScenarioDocument } from '../scenario/document.ts';
import { InputError } from '../scenario/input-error.ts';
import { codeKeyOf, INSTRUCTOR_LAB_PREFIX } from './embed-code.ts';
import { exportedDecisions } from './exported-decisions.ts';
import { isCodeLab, isBugFindingLab, type CodeLab } from './lab.ts';
import { findLab } from './labs.ts';
import { readCarriedRules } from './own-rules.ts';
import type { SandboxedCode } from './sandboxed-code.ts';
import { loadSealedBug } from './sealed-bug.ts';

type CarriedCode = Readonly<Record<string, string>>;

export interface Submission {
  readonly lab: CodeLab;
  readonly source: string;
  readonly code: SandboxedCode;
  /** Name of the mutation, such as `vote@1f6ab03c`. */
  readonly mutation: string;
}

/** Throws an InputError if the file lacks a required export. */
export function openSubmission(lab: CodeLab, source: string, code: SandboxedCode): Submission {
  const missing = lab.exports.filter((name) => !code.exports.includes(name));
  if (missing.length > 0) {
    throw new InputError({ file: code.file, line: 0, column: 0 }, `this file must export ${missing.join(' and ')}.`);
  }

  const edits = lab.editsOf(code);
  // On the servers, an export has the name of the rule that it replaces, and any other only answers a question.
  const studentExports = lab.tracerOf === undefined ? editedRules(edits) : lab.exports;
  const { id: mutation } = addCustomMutation(
    { id: lab.id, edits, carriedAs: codeKeyOf(lab), traceFunction: lab.tracerOf?.(code), studentExports },
    source,
    BUG_FREE_DECISIONS,
  );

  return { lab, source, code, mutation };
}

/**
 * Opens the code that a scenario contains, and returns warnings. A key is a built-in lab's ID, an instructor's lab
 * after `lab/`, or else the name of the user's own bug. With its hash, that name can't be taken for a lab's.
 */
export function openCodeInScenario(
  carried: CarriedCode,
  open: (source: string, file: string) => SandboxedCode,
): InputError[] {
  return Object.entries(carried).flatMap(([key, source]) => {
    const file = `${key}.ts`;
    const lab = findLab(key);
    if (lab !== null && isCodeLab(lab)) openSubmission(lab, source, open(source, file));
    else if (lab !== null && isBugFindingLab(lab)) loadSealedBug(key, source, open);
    else return openRules(key, source, () => open(source, file));
    return [];
  });
}

/**
 * Up to 0.6, a run from an instructor's lab has a bare key. Unlike a file that a user wrote, it names its mutation with
 * the hash.
 */
export function withLabPrefixes(code: CarriedCode, { mutations = [], traceVersion }: ScenarioDocument): CarriedCode {
  if (traceVersion !== undefined && !predates(traceVersion, '0.7.0')) return code;
  const isInstructors = (key: string, source: string): boolean =>
    findLab(key) === null && mutations.includes(customMutationName(key, source));
  return Object.fromEntries(
    Object.entries(code).map(([key, source]) => [
      isInstructors(key, source) ? INSTRUCTOR_LAB_PREFIX + key : key,
      source,
    ]),
  );
}

/**
 * A run from an instructor's lab opens without the lab's directory, because the exports say which decisions they
 * replace.
 */
function openRules(key: string, source: string, open: () => SandboxedCode): InputError[] {
  const isLab = key.startsWith(INSTRUCTOR_LAB_PREFIX);
  const id = isLab ? key.slice(INSTRUCTOR_LAB_PREFIX.length) : key.replace(/@[\da-f]{8}$/, '');
  if (!/^[\w.-]+$/.test(id)) {
    throw new InputError(
      { file: 'code', line: 0, column: 0 },
      `"${key}" isn't a valid name. Use only letters, digits, dots, underscores, and hyphens.`,
    );
  }

  // A file that the user passes overrides the copy in the scenario.
  if (!isLab && customMutations().some(({ slug, file = null }) => slug === id && file !== null)) return [];
  // Every lab replaces one of the labs' rules, so code without any has only been taken for one.
  const labEdits = isLab ? exportedDecisions(open()) : [];
  if (labEdits.length > 0) {
    addCustomMutation(
      { id, edits: labEdits, carriedAs: key, studentExports: editedRules(labEdits) },
      source,
      BUG_FREE_DECISIONS,
    );
    return [];
  }

  const { edits, warnings } = readCarriedRules(open(), id);
  addCustomMutation(
    { id, edits, carriedAs: customMutationName(id, source), isChange: true },
    source,
    BUG_FREE_DECISIONS,
  );

  // Code that a hunt has saved got its warnings then.
  return key === id ? [...warnings] : [];
}
