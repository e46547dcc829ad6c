/** Wraps decision tables, to record which decisions an event evaluates or to switch rules during a run. */

import type { DecisionTable } from './mutation.ts';

/** A named place where protocol behavior can vary, such as `newLeaderPlan` in the `zab` layer. */
export interface DecisionPoint {
  readonly layer: keyof DecisionTable;
  readonly name: string;
}

/** Wraps the decision table that a run uses. `eventNow` returns the number of the current event. */
export type DecisionTableWrapper = (table: DecisionTable, eventNow: () => number) => DecisionTable;

const LAYERS = ['zab', 'server', 'client', 'kernel'] as const;

/** Returns a table that calls `onRequested` whenever one of its points is read. */
export function observeDecisionReads(table: DecisionTable, onRequested: (point: DecisionPoint) => void): DecisionTable {
  return mapDecisionPoints(table, (layer, name, value) => {
    onRequested({ layer, name });
    return value;
  });
}

/** A decision that a run evaluated. */
export interface EvaluatedDecision extends DecisionPoint {
  /** Arguments of a predicate. Empty for a plain value. */
  readonly args: readonly unknown[];
}

/**
 * Returns a table that calls `onDecided` for every decision. A predicate decides when it is called, any other value
 * when it is read.
 */
export function observeDecisionResults(
  table: DecisionTable,
  onDecided: (decided: EvaluatedDecision) => void,
): DecisionTable {
  return mapDecisionPoints(table, (layer, name, value) => {
    if (typeof value !== 'function') {
      onDecided({ layer, name, args: [] });
      return value;
    }
    return (...args: unknown[]): unknown => {
      onDecided({ layer, name, args });
      return Reflect.apply(value, undefined, args);
    };
  });
}

/**
 * Applies a fix partway through a run: uses the run's own decision table before event number `event`, and `right` from
 * then on.
 */
export function switchDecisionsAtEvent(event: number, right: DecisionTable): DecisionTableWrapper {
  const rules = new Map(LAYERS.map((layer) => [layer, new Map<string, unknown>(Object.entries(right[layer]))]));
  return (table, eventNow) =>
    mapDecisionPoints(table, (layer, name, value) => (eventNow() >= event ? rules.get(layer)?.get(name) : value));
}

/** Returns a copy of the table in which `answer` computes each point whenever it is read. */
function mapDecisionPoints(
  table: DecisionTable,
  answer: (layer: keyof DecisionTable, name: string, value: unknown) => unknown,
): DecisionTable {
  const made = {
    zab: { ...table.zab },
    server: { ...table.server },
    client: { ...table.client },
    kernel: { ...table.kernel },
  };
  for (const layer of LAYERS) {
    for (const [name, value] of Object.entries(table[layer])) {
      Object.defineProperty(made[layer], name, { get: () => answer(layer, name, value), enumerable: true });
    }
  }
  return made;
}

export interface DecisionDifference extends DecisionPoint {
  readonly left: unknown;
  readonly right: unknown;
}

/** Returns the decision points at which two tables differ. */
export function decisionDifferences(left: DecisionTable, right: DecisionTable): DecisionDifference[] {
  return LAYERS.flatMap((layer) => {
    const other = new Map<string, unknown>(Object.entries(right[layer]));
    return Object.entries(left[layer]).flatMap(([name, value]: [string, unknown]) =>
      isSameDecision(value, other.get(name)) ? [] : [{ layer, name, left: value, right: other.get(name) }],
    );
  });
}

/** Whether two values are equal. Functions are compared by identity, plans by content. */
function isSameDecision(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  return typeof left === 'object' && typeof right === 'object' && JSON.stringify(left) === JSON.stringify(right);
}
