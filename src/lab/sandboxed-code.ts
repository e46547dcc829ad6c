import type { SourceLocation } from '../scenario/input-error.ts';
import type { FunctionCall } from '../text/lab-calls.ts';

/** The exports of a user's module. They exchange only plain data with Zablab. */
export interface ModuleExports {
  readonly file: string;
  readonly exports: readonly string[];
  /** Value of an export. */
  readonly read: (name: string) => unknown;
  /**
   * Calls an exported function. A repeated call with the same arguments returns the stored result, so state that the
   * program keeps between calls cannot influence a run. Throws an InputError that gives the line of the error.
   */
  readonly call: (name: string, args: readonly unknown[]) => unknown;
  /** Line that defines a name, for an error that has no stack; 0 if it's unknown. */
  readonly lineOf?: ((name: string) => number) | undefined;
}

export function placeOfExport({ file, lineOf }: Pick<ModuleExports, 'file' | 'lineOf'>, name: string): SourceLocation {
  return { file, line: lineOf?.(name) ?? 0, column: 1 };
}

/** A program by a student or another user, opened in a sandbox. */
export interface SandboxedCode extends ModuleExports {
  /** The lines that the latest call printed with `console`, or else those that loading the file printed. */
  readonly output: () => readonly string[];
  /** What the latest `call` passed; null before the first. */
  readonly lastCall: () => FunctionCall | null;
  /**
   * Runs an exported async function that uses a client, until it needs an answer that is not in `answers`. Each call
   * starts the function from its beginning.
   */
  readonly drive: (name: string, args: readonly unknown[], answers: readonly ClientAnswer[]) => AsyncCallState;
  /** Repeats a `drive`, and lists what the function does. `turn` is the number of answers that it had by then. */
  readonly trace: (
    ...drive: Parameters<SandboxedCode['drive']>
  ) => readonly (CodeAct & { readonly turn: number; readonly line: number })[];
  /** Repeats a sample of the calls so far, and watches which fields they read. */
  readonly findUnknownFields: () => readonly UnknownField[];
  readonly close: () => void;
}

/** The code read `field` from a value that has only the `known` ones. */
interface FieldRead {
  readonly field: string;
  readonly known: readonly string[];
}

export interface UnknownArgumentField extends FieldRead {
  /** The function that got the argument. */
  readonly caller: string;
}

interface UnknownStatField extends FieldRead {
  readonly place: SourceLocation;
}

export type UnknownField = UnknownArgumentField | UnknownStatField;

/** Result of a client call: a value, or an error code. A wait that a watch ended also has the event's type. */
export type ClientAnswer =
  | { readonly value: unknown; readonly event?: string | undefined }
  | { readonly error: string };

export type AsyncCallState =
  /** The function waits for the answer to this client call. */
  | { readonly is: 'asking'; readonly method: string; readonly args: readonly unknown[] }
  /**
   * The function waits for watches on `paths`, or sleeps for `ms` milliseconds (null if it does not sleep). The next
   * answer is the path of the changed znode, or '' when the time has passed.
   */
  | { readonly is: 'waiting'; readonly paths: readonly string[]; readonly ms: number | null }
  /** The function awaits a promise, but has no call, watch, or sleep that could resolve it. */
  | { readonly is: 'stuck' }
  | { readonly is: 'done'; readonly value: unknown }
  | { readonly is: 'failed'; readonly error: string };

export type CodeAct =
  | { readonly kind: 'request'; readonly method: string; readonly args: readonly unknown[] }
  | { readonly kind: 'watch'; readonly path: string; readonly event: string }
  | { readonly kind: 'sleep'; readonly ms: number }
  | { readonly kind: 'print'; readonly text: string };
