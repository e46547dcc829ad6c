/**
 * A memory is the state that an invariant keeps between checks. It's plain data, so it can be copied when the
 * simulation forks.
 */

import type { EventNote } from '../actions/note.ts';
import type { NoteType, NoteOrigin } from './fact.ts';
import type { GhostState } from './ghost/ghost.ts';

export interface PropertyMemory<M> {
  /** Creates the invariant's state at the start of a run. */
  readonly make: (ghost: GhostState) => M;
  /** Copies the state for a fork of the run. */
  readonly copy: (memory: M) => M;
  /**
   * Returns everything in the state that can influence a later check, without timestamps. `explore` merges two states
   * only if their keys are equal. Null if the state can't be summarized, in which case `explore` doesn't check the
   * invariant.
   */
  readonly key: ((memory: M) => unknown) | null;
  /**
   * For state that updates itself: `learn` is called for each note of the listed types, after the invariants have
   * checked that note.
   */
  readonly learning?: {
    readonly types: readonly NoteType[];
    readonly learn: (memory: M, ghost: GhostState, note: EventNote, where: NoteOrigin) => void;
  };
}

/** An invariant's state in one run, with the functions that copy and hash it. */
export interface PropertyMemoryValue {
  readonly kind: PropertyMemory<unknown>;
  readonly value: unknown;
}

export function copyPropertyMemoryValue({ kind, value }: PropertyMemoryValue): PropertyMemoryValue {
  return { kind, value: kind.copy(value) };
}
