/** Visits the reachable states of the specification breadth first, and checks the guarantees after every step. */

import { brokenGuarantees } from '../../src/spec/guarantees.ts';
import type { Scope } from '../../src/spec/rule.ts';
import { at, type Zab } from '../../src/spec/state.ts';
import { RULES, scopeOf, type Step } from '../../src/spec/step.ts';
import { makeVisitedSet } from './fingerprint.ts';
import { initialState, movesOf, type Bounds, type Waiver } from './model.ts';
import { pack, packedSize, unpack } from './packing.ts';

export interface SearchOptions {
  readonly waiver?: Waiver;
  /** Steps that every run begins with. */
  readonly start?: readonly Step[];
  /** Narrows the search to the steps that pass. */
  readonly allows?: (step: Step, scope: Scope) => boolean;
  readonly onState?: (zab: Zab) => void;
  /** Called after each level with the number of states so far. The search gives up if it returns true. */
  readonly givesUp?: (states: number, depth: number) => boolean;
}

export interface SearchResult {
  readonly states: number;
  readonly depth: number;
  /** Whether every reachable state was visited. */
  readonly isExhausted: boolean;
  /** A shortest run that breaks a guarantee, or null. */
  readonly failure: { readonly steps: readonly Step[]; readonly broken: readonly string[] } | null;
}

/** Steps that can break a guarantee on their way to a state that was already visited. */
const ALWAYS_CHECKED: readonly string[] = ['chooseHistory', 'commit', 'deliver'];

export function search(
  bounds: Bounds,
  { waiver, start = [], allows, onState, givesUp }: SearchOptions = {},
): SearchResult {
  const [before, zab] = [initialState(bounds), initialState(bounds)];
  const moves = movesOf(bounds, waiver ?? null).map(({ step, conditions }) => ({
    step,
    conditions: allows === undefined ? conditions : [...conditions, (scope: Scope) => allows(step, scope)],
    effect: RULES[step.rule].effect,
    isAlwaysChecked: ALWAYS_CHECKED.includes(step.rule),
    tested: scopeOf(before, step),
    changed: scopeOf(zab, step),
  }));

  const visit = makeVisitedSet(bounds);
  const size = packedSize(zab);
  /** For each state in the order found: the state that it came from, and the move that led to it. */
  const [parents, lastMoves] = [[-1], [-1]];
  const pathTo = (state: number): Step[] =>
    state === 0 ? [...start] : [...pathTo(at(parents, state)), at(moves, at(lastMoves, state)).step];
  let level: Uint8Array = new Uint8Array(size);
  for (const step of start) RULES[step.rule].effect(scopeOf(zab, step));
  pack(zab, level, 0);
  visit(zab);
  for (let depth = 0, first = 0; ; depth++) {
    const end = parents.length;
    let next: Uint8Array = new Uint8Array(size);
    for (let state = first; state < end; state++) {
      const offset = (state - first) * size;
      unpack(before, level, offset);
      onState?.(before);
      for (let index = 0; index < moves.length; index++) {
        const move = at(moves, index);
        if (!allHold(move.conditions, move.tested)) continue;

        unpack(zab, level, offset);
        move.effect(move.changed);
        const isNew = visit(zab);
        const broken = isNew || move.isAlwaysChecked ? brokenGuarantees({ before, step: move.step, zab }) : [];
        if (broken.length > 0) {
          return {
            states: parents.length,
            depth,
            isExhausted: false,
            failure: { steps: [...pathTo(state), move.step], broken },
          };
        }

        if (!isNew) continue;
        if ((parents.length - end) * size === next.length) next = doubled(next);
        pack(zab, next, (parents.length - end) * size);
        parents.push(state);
        lastMoves.push(index);
      }
    }

    const isExhausted = parents.length === end;
    if (isExhausted || givesUp?.(parents.length, depth + 1) === true) {
      return { states: parents.length, depth, isExhausted, failure: null };
    }

    [level, first] = [next, end];
  }
}

function allHold(conditions: readonly ((scope: Scope) => boolean)[], scope: Scope): boolean {
  for (const holds of conditions) if (!holds(scope)) return false;
  return true;
}

function doubled(bytes: Uint8Array): Uint8Array {
  const larger = new Uint8Array(2 * bytes.length);
  larger.set(bytes);
  return larger;
}
