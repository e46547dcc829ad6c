/** Calls to the host, and the conversions that they need. */
import type { Callback } from './state.ts';

declare const host: (json: string) => string;
declare const toBuffer: (json: string) => ArrayBuffer;

/** Taken before the program can replace them. */
export const { parse, stringify }: { parse: (json: string) => unknown; stringify: JSON['stringify'] } = JSON;

export const define = (object: object, key: string, value: unknown): unknown => {
  Object.defineProperty(object, key, { value, writable: true, enumerable: true, configurable: true });
  return value;
};

export const toBytes = (units: string): Uint8Array => new Uint8Array(toBuffer(stringify(units)));

export const toUnits = (bytes: Uint8Array): string => {
  let units = '';
  for (let at = 0; at < bytes.length; at += 2048) units += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + 2048));
  return units;
};

const listEntries = (_key: string, value: unknown): unknown => {
  if (value instanceof Map) return Object.fromEntries(value);
  return value instanceof Set ? [...value] : value;
};

export const show = (value: unknown): string => {
  try {
    return typeof value === 'object' && !(value instanceof Error) ? stringify(value, listEntries) : String(value);
  } catch {
    return '[object]';
  }
};

const replacers: Readonly<Record<string, (key: string, value: unknown) => unknown>> = {
  request: (_key, value) => (value instanceof Uint8Array ? { $bytes: toUnits(value) } : value),
  report: (key, value) => listEntries(key, value) ?? null,
};

/** Calls one of the methods in host.ts. An empty `stack` saves time where the host needs no line. */
export const ask = (method: string, args: readonly unknown[], stack = new Error().stack): unknown => {
  const request = stringify([method, Object.assign({}, args), stack], replacers[method]);
  const { value, refusal } = parse(host(request)) as { value?: unknown; refusal?: string };
  if (refusal !== undefined) throw new TypeError(refusal);
  return value;
};

/** A program can throw any value. */
export const fieldOf = (error: unknown, field: 'stack' | 'code'): unknown => (error as Record<string, unknown> | null | undefined)?.[field];

export const crash = (error: unknown): unknown => ask('fail', ['exception', show(error)], String(fieldOf(error, 'stack')));

/** Returns the number by which the warning can be withdrawn. */
export const warn = (cause: string, error: unknown): string => String(ask('warn', [cause, show(error)], String(fieldOf(error, 'stack'))));

export const misuse = (message: string): never => {
  const error = new TypeError(message);
  crash(error);
  throw error;
};

export const needFunction = (what: string, value: unknown): Callback => {
  if (typeof value !== 'function') misuse(`${what}: expected a function, but got ${value instanceof Promise ? 'a Promise' : show(value)}`);
  return value as Callback;
};

export const attempt = async (work: Callback, ...args: unknown[]): Promise<unknown> => work(...args);

export const background = (work: Callback, ...args: unknown[]): void => void attempt(work, ...args).catch(crash);

export const isBug = (error: unknown): boolean => error instanceof TypeError || error instanceof ReferenceError;

export const codeOf = (error: unknown): string => {
  const code = fieldOf(error, 'code');
  return typeof code === 'string' ? code : 'FAILED';
};
