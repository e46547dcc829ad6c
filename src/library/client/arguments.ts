/**
 * Validates the arguments of the library's API. JavaScript callers can pass any value, and a wrong one would otherwise
 * fail far from the call.
 */

import { bytesOfArray, bytesOfUtf8, type Bytes } from '../../base/bytes.ts';
import { closestMatch } from '../../base/text.ts';
import type { Report } from '../../programs/program.ts';
import type { Data } from '../simulate-types.d.ts';

const REPORT_TEXT_MAX = 1000;

/** A valid argument that's too large for Zablab. */
export class LimitError extends TypeError {}

export function checkPathArgument(what: string, path: unknown): void {
  if (typeof path !== 'string') {
    throw new TypeError(`${what}: the path must be a string, but got ${describeValue(path)}`);
  }
}

/** Encodes a znode's data. */
export function encodeData(what: string, data: Data): Bytes {
  if (typeof data === 'string') return bytesOfUtf8(data);
  // Avoids instanceof, because under Jest the global Uint8Array isn't the class that Buffer extends.
  if (typeof data === 'object' && data !== null && 'length' in data) return bytesOfArray(data);
  throw new TypeError(`${what}: the data must be a string or a Uint8Array, but got ${describeValue(data)}`);
}

export function checkDurationArgument(what: string, ms: unknown): void {
  if (typeof ms !== 'number' || !(ms >= 0)) {
    throw new TypeError(`${what}: expected a non-negative number of milliseconds, but got ${describeValue(ms)}`);
  }
}

export function checkFunctionArgument(what: string, found: unknown): void {
  if (typeof found !== 'function') throw new TypeError(`${what}: expected a function, but got ${describeValue(found)}`);
}

export function checkOptionKeys(what: string, options: object, known: Readonly<Record<string, true>>): void {
  const names = Object.keys(known);
  for (const key of Object.keys(options)) {
    if (names.includes(key)) continue;
    const near = closestMatch(key, names);
    throw new TypeError(
      `${what} has no option "${key}". ${near === null ? `The options are ${names.join(', ')}.` : `Did you mean ${near}?`}`,
    );
  }
}

/** Scenarios refer to these names in conditions, so each must be one word. */
function checkName(what: string, name: unknown, example: string): void {
  if (typeof name !== 'string' || !/^[^\s\p{C}]{1,64}$/u.test(name)) {
    throw new TypeError(`${what}: a name must be one word, such as "${example}", but got ${describeValue(name)}`);
  }
}

export function checkWorkloadName(name: unknown): void {
  checkName('measure', name, 'edits');
}

/** Turns the argument of `report` into text. Anything but a string becomes JSON. */
export function parseReport(values: unknown): Report {
  if (typeof values !== 'object' || values === null || Array.isArray(values)) {
    throw new TypeError(`report: expected an object such as { role: 'active' }, but got ${describeValue(values)}`);
  }
  return Object.entries(values).map(([name, value]: [string, unknown]) => {
    checkName('report', name, 'role');
    const text = typeof value === 'string' ? value : (JSON.stringify(value, listEntries) ?? 'null');
    if (text.length > REPORT_TEXT_MAX) {
      throw new LimitError(`report: "${name}" has ${text.length} characters, but the limit is ${REPORT_TEXT_MAX}`);
    }
    return [name, text];
  });
}

function listEntries(_: string, value: unknown): unknown {
  if (value instanceof Map) return Object.fromEntries(value);
  return value instanceof Set ? [...value] : value;
}

function describeValue(value: unknown): string {
  return typeof value === 'function' ? 'a function' : String(JSON.stringify(value));
}
