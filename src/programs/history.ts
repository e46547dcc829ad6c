/**
 * The inputs and outputs of one client's program, as a tree that all forks of a run share. A suspended function can't
 * be copied, so a world holds only the number of its latest turn. Repeating a turn needs no interpreter, and a new
 * branch rebuilds the program from its inputs.
 */

import { assert } from '../base/assert.ts';
import { installedInterpreter, type ProgramOwner, type RunningProgram } from './interpreter.ts';
import type { ClientProgram, ProgramInput, ProgramOutput } from './program.ts';

export interface Turn {
  readonly id: number;
  readonly previous: number;
  readonly input: ProgramInput;
  readonly output: ProgramOutput;
  /** About the bytes that the turn keeps in memory. */
  readonly size: number;
}

export interface ProgramHistory {
  readonly program: ClientProgram;
  readonly owner: ProgramOwner;
  readonly turns: Turn[];
  /** The turns that have followed each turn. */
  readonly following: Map<number, readonly Turn[]>;
  /** Live programs, by the turn that they took last. */
  readonly running: Map<number, RunningProgram>;
}

/** The turn of a process whose program hasn't started. */
export const NO_TURN = -1;

export function makeProgramHistory(program: ClientProgram, owner: ProgramOwner): ProgramHistory {
  return { program, owner, turns: [], following: new Map(), running: new Map() };
}

export function takeTurn(history: ProgramHistory, previous: number, input: ProgramInput): Turn {
  const { turns, following, running } = history;
  const siblings = following.get(previous) ?? [];
  const known = siblings.find((turn) => JSON.stringify(turn.input) === JSON.stringify(input));
  if (known !== undefined) return known;

  let program = running.get(previous) ?? rebuild(history, previous);
  let output = program(input);
  while (output === null) {
    program = rebuild(history, previous);
    output = program(input);
  }

  const turn = { id: turns.length, previous, input, output, size: estimateSize(input) + estimateSize(output.commands) };
  turns.push(turn);
  following.set(previous, [...siblings, turn]);
  running.delete(previous);
  running.set(turn.id, program);
  return turn;
}

function rebuild({ program, owner, turns }: ProgramHistory, last: number): RunningProgram {
  const interpreter = installedInterpreter();
  assert(interpreter !== null, 'the interpreter is installed before a program runs');
  const inputs: ProgramInput[] = [];
  for (let turn = turns[last]; turn !== undefined; turn = turns[turn.previous]) inputs.push(turn.input);
  const running = interpreter.start(program, owner);
  for (const input of inputs.toReversed()) running(input);
  return running;
}

function estimateSize(value: unknown): number {
  if (typeof value === 'string') return value.length;
  return typeof value === 'object' && value !== null
    ? Object.values(value).reduce((sum: number, each) => sum + estimateSize(each), 0)
    : 8;
}
