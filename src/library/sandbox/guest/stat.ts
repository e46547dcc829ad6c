/** Notices when code reads a field that a Stat doesn't have. No sandbox checks types, and the read still gives undefined. */

export type UnknownReadListener = (field: string, known: readonly string[], stack: string) => void;

/** Keeps the reports far below the limit on calls to the host. */
const UNKNOWN_READS_MAX = 20;
const unknownReads = new Set<string>();

/** `await` and JSON look for these on any object. */
export const isProbe = (key: string | symbol): boolean => typeof key !== 'string' || key === 'then' || key === 'toJSON';

const reportUnknownRead = (stat: object, field: string, onUnknown: UnknownReadListener): void => {
  if (unknownReads.size >= UNKNOWN_READS_MAX) return;

  const { stack = '' } = new Error();
  if (unknownReads.has(field + stack)) return;
  unknownReads.add(field + stack);
  onUnknown(field, Object.keys(stat), stack);
};

const observeStat = (value: unknown, onUnknown: UnknownReadListener): unknown => {
  if (typeof value !== 'object' || value === null || !('ephemeralOwner' in value)) return value;

  return new Proxy(value, {
    get: (stat, key): unknown => {
      if (!(key in stat) && !isProbe(key)) reportUnknownRead(stat, String(key), onUnknown);
      return Reflect.get(stat, key);
    },
  });
};

/** Returns a request's result, with each Stat in it observed. */
export const observeStats = (result: unknown, onUnknown: UnknownReadListener): unknown => {
  if (typeof result !== 'object' || result === null) return result;
  if ('stat' in result) return { ...result, stat: observeStat(result.stat, onUnknown) };
  return Array.isArray(result) ? result.map((each) => observeStat(each, onUnknown)) : observeStat(result, onUnknown);
};
