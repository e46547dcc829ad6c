/** Checks the user's change to Zab in the sandbox, and writes it as a scenario that other workers can load. */
import { readCarriedRules } from '../../../src/lab/own-rules.ts';
import { loadFueledSandbox } from '../../../src/lab/sandbox/fueled-sandbox.ts';
import { customMutationName, editedRules } from '../../../src/mutations/custom-mutations.ts';
import { InputError } from '../../../src/scenario/input-error.ts';
import { UNPACKED_BYTES_MAX } from '../../../src/scenario/link.ts';
import { makeFixedEnsemble, type FixedEnsemble } from '../../../src/search/strategies/plan.ts';
import { CHANGE_ERRORS, CHANGE_FILE, CHANGE_ID } from '../../text/change.ts';
import { findMisspelledFields } from './misspelled-fields.ts';

export interface ChangeInput {
  readonly source: string;
  /** Null for a random ensemble in each run. */
  readonly servers: number | null;
}

export interface CodeNote {
  /** 0 if the note is about the whole code. */
  readonly line: number;
  readonly message: string;
  readonly isError: boolean;
}

export interface CheckedChange {
  readonly notes: readonly CodeNote[];
  /** Null after an error. */
  readonly change: {
    readonly mutation: string;
    readonly rules: readonly string[];
    readonly ensemble: FixedEnsemble | null;
    /** A scenario that carries the code. */
    readonly text: string;
  } | null;
}

export async function checkChange({ source, servers }: ChangeInput): Promise<CheckedChange> {
  const refuse = (line: number, message: string): CheckedChange => ({
    notes: [{ line, message, isError: true }],
    change: null,
  });

  const mutation = customMutationName(CHANGE_ID, source);
  // JSON is YAML too, and keeps the code exactly.
  const text = `name: ${CHANGE_ID}\ncode: ${JSON.stringify({ [mutation]: source })}\n`;
  if (new TextEncoder().encode(text).length > UNPACKED_BYTES_MAX) return refuse(0, CHANGE_ERRORS.tooLarge);

  try {
    const code = (await loadFueledSandbox())(source, CHANGE_FILE);
    if (code.exports.length === 0) return refuse(0, CHANGE_ERRORS.noExport);

    const { edits, warnings } = readCarriedRules(code, CHANGE_ID);
    const ensemble = servers === null ? null : makeFixedEnsemble(servers);
    return {
      notes: [
        ...warnings.map(({ place, what }) => ({ line: place.line, message: what })),
        ...findMisspelledFields(source).map(({ line, field, meant }) => ({
          line,
          message: CHANGE_ERRORS.misspelled(field, meant),
        })),
      ].map((note) => ({ ...note, isError: false })),
      change: { mutation, rules: editedRules(edits), ensemble, text },
    };
  } catch (error) {
    if (error instanceof InputError) return refuse(error.place.line, error.what);
    throw error;
  }
}
