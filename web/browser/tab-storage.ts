/** Values that the browser keeps for as long as the tab is open, through reloads. */
import { VERSION } from '../../src/base/version.ts';

/**
 * Returns the saved value, or `otherwise` if there is none. Values saved by another Zablab version are ignored, because
 * their types may differ.
 */
export function readTabStorage<T>(name: string, otherwise: T): T {
  return (readTabValue(storageKey(name)) ?? otherwise) as T;
}

/** Reads a value whose key has no version, so that it outlasts an upgrade; null if there's none. */
export function readTabValue(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null');
  } catch {
    return null; // Storage is disabled, or the value is damaged.
  }
}

export function listTabKeys(): string[] {
  try {
    return Object.keys(sessionStorage);
  } catch {
    return []; // Storage is disabled.
  }
}

/**
 * Returns the saved value if it's valid, and if the page was reloaded or returned to. A link that's opened anew starts
 * afresh.
 */
export function readAfterReload<T extends object>(name: string, isValid: (value: Partial<T>) => value is T): T | null {
  if (navigationType() === 'navigate') return null;
  const value = readTabStorage<Partial<T> | null>(name, null);
  return typeof value === 'object' && value !== null && isValid(value) ? value : null;
}

/** How the browser came to this page: `navigate`, `reload`, or `back_forward`. */
export function navigationType(): string {
  const [navigation] = performance.getEntriesByType('navigation');
  return navigation !== undefined && 'type' in navigation ? String(navigation.type) : 'navigate';
}

export function writeTabStorage(name: string, value: unknown): void {
  writeTabValue(storageKey(name), value);
}

/** Null removes the value. */
export function writeTabValue(key: string, value: unknown): void {
  try {
    if (value === null) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, JSON.stringify(value));
  } catch {
    // Without storage, the value lasts until the page is left.
  }
}

const storageKey = (name: string): string => `zablab-${VERSION}-${name}`;
