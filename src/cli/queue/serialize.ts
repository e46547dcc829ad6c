/** Serializes tasks and reports for Redis: JSON with support for Map and Set. */

import { assert } from '../../base/assert.ts';

const MAP_TAG = '$map';
const SET_TAG = '$set';

export function serializeForQueue(value: unknown): string {
  return JSON.stringify(value, (_, each: unknown) => {
    assert(typeof each !== 'number' || Number.isFinite(each), 'a number that JSON has');
    if (each instanceof Map) return { [MAP_TAG]: [...(each as Map<unknown, unknown>)] };
    if (each instanceof Set) return { [SET_TAG]: [...(each as Set<unknown>)] };
    return each;
  });
}

/**
 * Restores a serialized value. It needs no validation, because the sender has the same build. Throws SyntaxError for
 * truncated text.
 */
export function deserializeFromQueue(text: string): unknown {
  return JSON.parse(text, (_, each: unknown) => {
    if (typeof each !== 'object' || each === null) return each;
    if (MAP_TAG in each) return new Map(each[MAP_TAG] as [unknown, unknown][]);
    return SET_TAG in each ? new Set(each[SET_TAG] as unknown[]) : each;
  });
}
