/** Takes clocks and randomness away from the untrusted code, and gives it a console. */
import { addEntry } from './journal.ts';

declare const OUTPUT_LINE_MAX: number;

/** Taken before the untrusted code can replace them. */
export const { parse, stringify }: { parse: (...args: Parameters<JSON['parse']>) => unknown; stringify: JSON['stringify'] } = JSON;

const refuse = (name: string): never => {
  throw new Error(`${name} is not available, because runs must be deterministic`);
};

Math.random = () => refuse('Math.random');
for (const name of ['Date', 'performance', 'setTimeout', 'setInterval', 'fetch', 'crypto'])
  Object.defineProperty(globalThis, name, { get: () => refuse(name) });

const print: (line: string) => void = globalThis.print;
Reflect.deleteProperty(globalThis, 'print');

const show = (value: unknown): string => {
  try {
    return typeof value === 'object' && !(value instanceof Error) ? stringify(value) : String(value);
  } catch {
    return '[object]';
  }
};

const log = (...values: unknown[]): void => {
  const text = values.map(show).join(' ').slice(0, OUTPUT_LINE_MAX);
  addEntry({ kind: 'print', text });
  print(text);
};

Object.assign(globalThis, { console: { log, info: log, warn: log, error: log, debug: log } });
