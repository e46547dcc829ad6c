/**
 * Reads options as JavaScript does, including those that come from a prototype or from a class's getters. Spreading an
 * object would drop them.
 */

import { CLIENT_KEYS, SERVER_KEYS, SETTING_SCHEMAS } from '../scenario/document.ts';
import { isRecord } from '../scenario/yaml-text.ts';

const ENSEMBLE_KEYS = Object.keys(SETTING_SCHEMAS.ensemble.shape);

/** The keys of each option that's an object, or a list of objects. */
const NESTED_KEYS: ReadonlyMap<string, readonly string[]> = new Map([
  ['clients', CLIENT_KEYS],
  ['servers', SERVER_KEYS],
  ['ensemble', ENSEMBLE_KEYS],
  ['config', ENSEMBLE_KEYS],
  ['network', Object.keys(SETTING_SCHEMAS.network.shape)],
]);

/**
 * Returns a plain copy with the object's own keys, and the `known` ones that it inherits. A class may have methods and
 * other getters for its own use, so those are left alone. An unknown key of its own stays, for the caller to refuse.
 */
export function withInherited<T extends object>(options: T, known: readonly string[]): T {
  const own = Object.keys(options);
  const isOption = (key: string): boolean => key in options && typeof Reflect.get(options, key) !== 'function';
  const inherited = known.filter((key) => !own.includes(key) && isOption(key));

  const entries = [...own, ...inherited].map((key) => [
    key,
    copyNested(Reflect.get(options, key), NESTED_KEYS.get(key)),
  ]);

  return Object.fromEntries(entries) as T;
}

function copyNested(value: unknown, known: readonly string[] | undefined): unknown {
  if (known === undefined) return value;
  if (Array.isArray(value)) return value.map((item) => copyNested(item, known));
  return isRecord(value) ? withInherited(value, known) : value;
}
