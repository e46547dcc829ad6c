/** Finds the first field in which two pieces of plain data differ. */

export type FieldKey = string | number;

export interface DifferingField {
  readonly keys: readonly FieldKey[];
  /** For example `effect.packet.zxid`. */
  readonly path: string;
  /** The values as JSON. Null if the field is absent. */
  readonly here: string | null;
  readonly there: string | null;
}

/** Returns null if the values are equal. The order of keys doesn't matter. */
export function findDifferingField(
  here: unknown,
  there: unknown,
  keys: readonly FieldKey[] = [],
): DifferingField | null {
  if (here === there) return null;
  const mine = fieldsOf(here);
  const theirs = fieldsOf(there);
  if (mine === null || theirs === null || Array.isArray(here) !== Array.isArray(there)) {
    const values = { here: stringifyValue(here), there: stringifyValue(there) };
    return values.here === values.there ? null : { keys, path: pathOf(keys), ...values };
  }

  for (const key of new Set([...mine.keys(), ...theirs.keys()])) {
    const found = findDifferingField(mine.get(key), theirs.get(key), [...keys, key]);
    if (found !== null) return found;
  }

  return null;
}

function fieldsOf(value: unknown): ReadonlyMap<FieldKey, unknown> | null {
  if (typeof value !== 'object' || value === null) return null;
  if (value instanceof Map) return value as Map<FieldKey, unknown>;
  return new Map<FieldKey, unknown>(Array.isArray(value) ? value.entries() : Object.entries(value));
}

function pathOf(keys: readonly FieldKey[]): string {
  const steps = keys.map((key) =>
    typeof key === 'string' && /^[a-z_]\w*$/i.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`,
  );
  return steps.join('').replace(/^\./, '');
}

export function valueAtPath(root: unknown, keys: readonly FieldKey[]): unknown {
  return keys.reduce((value: unknown, key): unknown => {
    if (value instanceof Map) return value.get(key);
    return typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
  }, root);
}

/** Like JSON.stringify, but it keeps Maps and infinite numbers. Returns null for an absent value. */
export function stringifyValue(value: unknown): string | null {
  const json = JSON.stringify(value, (_, each: unknown) => {
    if (each instanceof Map) return Object.fromEntries(each) as unknown;
    return typeof each === 'number' && !Number.isFinite(each) ? String(each) : each;
  }) as string | undefined;
  return json ?? null;
}
