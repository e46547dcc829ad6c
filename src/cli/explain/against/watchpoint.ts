/** A debugger's watchpoint for plain data: reports the writes to the value at one path. */

import { stringifyValue, valueAtPath, type FieldKey } from '../../../base/differing-field.ts';

/**
 * Returns a proxy for `root`. `written` is called inside each write through it that assigns the field at `keys` or
 * changes its value in another way, so it can read the call stack.
 */
export function withWatchpoint<T extends object>(root: T, keys: readonly FieldKey[], written: () => void): T {
  const proxies = new WeakMap<object, object>();
  let last = stringifyValue(valueAtPath(root, keys));
  const wrap = (value: unknown, depth: number): unknown => {
    if (typeof value !== 'object' || value === null || Object.isFrozen(value) || ArrayBuffer.isView(value)) {
      return value;
    }

    const isOnPath = (key: unknown): boolean => depth >= keys.length || String(key) === String(keys[depth]);
    const level: ProxyHooks = {
      child: (key, found) => (isOnPath(key) ? wrap(found, depth + 1) : found),
      checked: (result, assigned) => {
        const now = stringifyValue(valueAtPath(root, keys));
        if (now !== last || (depth === keys.length - 1 && assigned !== undefined && isOnPath(assigned))) written();
        last = now;
        return result;
      },
    };

    const proxy = proxies.get(value) ?? (value instanceof Map ? mapProxy(value, level) : objectProxy(value, level));
    proxies.set(value, proxy).set(proxy, proxy);
    return proxy;
  };
  return wrap(root, 0) as T;
}

/** What the proxy of one container does after a read and after a write. */
interface ProxyHooks {
  readonly child: (key: unknown, found: unknown) => unknown;
  readonly checked: <R>(result: R, assigned?: PropertyKey) => R;
}

function objectProxy(object: object, { child, checked }: ProxyHooks): object {
  return new Proxy(object, {
    get: (target, key) => child(key, Reflect.get(target, key)),
    set: (target, key, value) => checked(Reflect.set(target, key, value), key),
    deleteProperty: (target, key) => checked(Reflect.deleteProperty(target, key)),
  });
}

/** A Map's methods work only on the Map itself, so each call is forwarded. */
function mapProxy(map: Map<unknown, unknown>, { child, checked }: ProxyHooks): object {
  const entries = (): [unknown, unknown][] => [...map].map(([key, value]) => [key, child(key, value)]);
  return new Proxy(map, {
    get: (target, name) => {
      if (name === 'get') return (key: unknown) => child(key, target.get(key));
      if (name === 'values') return () => new Map(entries()).values();
      if (name === 'entries' || name === Symbol.iterator) return () => entries().values();

      const member: unknown = Reflect.get(target, name);
      return typeof member === 'function'
        ? (...values: unknown[]): unknown => checked(Reflect.apply(member, target, values))
        : member;
    },
  });
}
