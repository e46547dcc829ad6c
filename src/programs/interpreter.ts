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

/** A program, and the inputs that have brought it to its state. */
export interface ProgramPast {
  readonly program: ClientProgram;
  readonly inputs: readonly ProgramInput[];
}

export interface Interpreter {
  /** Returns the names of the functions that the main file exports. Throws InputError if it can't be loaded. */
  readonly listExports: (files: ProgramFiles) => readonly string[];
  readonly listAssertions: (files: ProgramFiles) => readonly SourceLine[];
  readonly start: (program: ClientProgram, owner: ProgramOwner) => RunningProgram;
  /**
   * Replays the programs once, and returns a function that gives them back in that state, and discards all others.
   * Returns null if they need too much memory.
   */
  readonly snapshot: (pasts: readonly ProgramPast[], owner: ProgramOwner) => (() => RunningProgram[]) | null;
}

let installed: Interpreter | null = null;

export function installInterpreter(interpreter: Interpreter): void {
  installed = interpreter;
}

export function installedInterpreter(): Interpreter | null {
  return installed;
}
