/**
 * Every view model from the worker is a fresh copy. Keeping its unchanged parts lets components skip them with a
 * comparison by reference.
 */

type Fields = Record<string, unknown>;

function isPlain(value: unknown): value is Fields {
  return (
    typeof value === 'object' &&
    value !== null &&
    (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype)
  );
}

/**
 * Returns `old` if it equals `fresh`. Otherwise returns `fresh`, after replacing each of its parts that's unchanged
 * with the old one.
 */
export function shareUnchanged<T>(old: unknown, fresh: T): T {
  if (old === fresh || !isPlain(old) || !isPlain(fresh) || Array.isArray(old) !== Array.isArray(fresh)) return fresh;
  const parts: Fields = fresh;
  const keys = Object.keys(parts);
  let isEqual = keys.length === Object.keys(old).length;
  for (const key of keys) {
    const before = Object.hasOwn(old, key) ? old[key] : NaN;
    if (typeof parts[key] === 'object') parts[key] = shareUnchanged(before, parts[key]);
    isEqual &&= parts[key] === before;
  }

  return isEqual ? (old as T) : fresh;
}
