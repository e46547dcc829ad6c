/** Replaces properties of Node's own objects, and restores them later. */

import { syncBuiltinESMExports } from 'node:module';

export interface GlobalReplacement {
  readonly in: object;
  readonly values: Readonly<Record<string, unknown>>;
}

/** Tells whether the simulation is still running. */
export interface SimulationStatus {
  readonly isOn: () => boolean;
}

/**
 * Returns a function that calls `virtual` during the simulation and `real` afterwards. Code may keep it beyond the end
 * of the simulation. Both functions must have the same parameters and result.
 */
export function withRealFallback<A extends unknown[], T>(
  { isOn }: SimulationStatus,
  virtual: (...args: A) => T,
  real: unknown,
): (...args: A) => T {
  return (...args) => (isOn() ? virtual : (real as typeof virtual))(...args);
}

/** Applies all replacements, or none if one fails. Returns a function that restores the previous values. */
export function patchGlobals(replacements: readonly GlobalReplacement[]): () => void {
  const before: (() => void)[] = [];
  const restore = (): void => {
    for (const undo of before.splice(0).reverse()) undo();
    syncBuiltinESMExports();
  };

  try {
    for (const { in: object, values } of replacements) {
      for (const [name, value] of Object.entries(values)) before.push(replaceOne(object, name, value));
    }
  } catch (error) {
    restore();
    throw error;
  }

  syncBuiltinESMExports(); // for `import { setTimeout } from 'node:timers'`
  return restore;
}

function replaceOne(object: object, name: string, value: unknown): () => void {
  const own = Object.getOwnPropertyDescriptor(object, name);
  Object.defineProperty(object, name, {
    value,
    writable: true,
    configurable: true,
    enumerable: own?.enumerable ?? false,
  });
  return () => {
    if (own === undefined) Reflect.deleteProperty(object, name);
    else Object.defineProperty(object, name, own);
  };
}
