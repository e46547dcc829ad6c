/**
 * The inputs and outputs of one client's program, as a tree that all forks of a run share. A suspended function can't
 * be copied, so a world holds only the number of its latest turn. Repeating a turn needs no interpreter, and a new
 * branch replays its inputs since the latest turn that has a live program.
 */

import { assert } from '../base/assert.ts';
import { installedInterpreter, type Interpreter, type ProgramOwner, type RunningProgram } from './interpreter.ts';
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

/** Where a program is in its history. */
interface ProgramPosition {
  readonly history: ProgramHistory;
  readonly turn: number;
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

  let program = takeProgram(history, previous);
  let output = program(input);
  while (output === null) {
    program = takeProgram(history, previous);
    output = program(input);
  }

  const turn = { id: turns.length, previous, input, output, size: estimateSize(input) + estimateSize(output.commands) };
  turns.push(turn);
  following.set(previous, [...siblings, turn]);
  running.set(turn.id, program);
  return turn;
}

/**
 * Returns a function that puts live programs back at these positions of one run. It only saves time: a fork from there
 * then needn't compile and replay them.
 */
export function snapshotPositions(positions: readonly ProgramPosition[]): () => void {
  const pasts = positions.map(({ history, turn }) => ({
    program: history.program,
    inputs: listInputs(history, NO_TURN, turn),
  }));
  const [first] = positions;
  const restore = first === undefined ? null : interpreter().snapshot(pasts, first.history.owner);
  if (restore === null) return () => {};

  return () => {
    const programs = restore();
    for (const [i, { history, turn }] of positions.entries()) {
      const program = programs[i];
      assert(program !== undefined, 'a snapshot has all of its programs');
      history.running.clear();
      history.running.set(turn, program);
    }
  };
}

/** Returns a program that has just taken the turn `last`, and removes it from the live ones. */
function takeProgram(history: ProgramHistory, last: number): RunningProgram {
  const { turns, running } = history;
  let live = last;
  while (live !== NO_TURN && !running.has(live)) live = turns[live]?.previous ?? NO_TURN;

  const program = running.get(live) ?? interpreter().start(history.program, history.owner);
  running.delete(live);
  for (const input of listInputs(history, live, last)) program(input);
  return program;
}

/** Returns the inputs on the way from one turn to a later one. */
function listInputs({ turns }: ProgramHistory, from: number, to: number): ProgramInput[] {
  const inputs: ProgramInput[] = [];
  for (let turn = turns[to]; turn !== undefined && turn.id !== from; turn = turns[turn.previous]) {
    inputs.push(turn.input);
  }
  return inputs.reverse();
}

function interpreter(): Interpreter {
  const installed = installedInterpreter();
  assert(installed !== null, 'the interpreter is installed before a program runs');
  return installed;
}

function estimateSize(value: unknown): number {
  if (typeof value === 'string') return value.length;
  return typeof value === 'object' && value !== null
    ? Object.values(value).reduce((sum: number, each) => sum + estimateSize(each), 0)
    : 8;
}
