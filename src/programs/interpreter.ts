/**
 * The interpreter as the pure layers see it. It's large and loads asynchronously, so install it before opening a
 * scenario with programs.
 */

import type { ClientProgram, ProgramFiles, ProgramInput, ProgramOutput, SourceLine } from './program.ts';

/**
 * Handles the next input. Returns null if the interpreter has discarded the program to free memory, so it must be
 * started again.
 */
export type RunningProgram = (input: ProgramInput) => ProgramOutput | null;

/** Identifies a run together with its forks. */
export interface ProgramOwner {
  /** Number of clients that run programs. */
  readonly processes: number;
}

export interface Interpreter {
  /** Returns the names of the functions that the main file exports. Throws InputError if it can't be loaded. */
  readonly listExports: (files: ProgramFiles) => readonly string[];
  readonly listAssertions: (files: ProgramFiles) => readonly SourceLine[];
  readonly start: (program: ClientProgram, owner: ProgramOwner) => RunningProgram;
}

let installed: Interpreter | null = null;

export function installInterpreter(interpreter: Interpreter): void {
  installed = interpreter;
}

export function installedInterpreter(): Interpreter | null {
  return installed;
}
