/**
 * Guards for the inputs of a thread. Senders and receivers know the types of a thread's items, but the mailbox between
 * them does not. A guard checks each input once, and tells the compiler its type. An unknown input is a Bug.
 */

import { assert } from '../../base/assert.ts';
import type { HostInput, Item } from '../../base/step.ts';

/** Record with a key for each `type` in the union T, so that the compiler reports a missing one. */
type TypesOf<T extends Item> = Readonly<Record<T['type'], true>>;

/** Inputs that the host creates. */
export const HOST_INPUTS: TypesOf<HostInput> = {
  packet: true,
  closed: true,
  accepted: true,
  connected: true,
  refused: true,
  signalled: true,
  ended: true,
  interrupted: true,
  timeout: true,
  failed: true,
};

export type InputGuard<T extends Item> = (input: Item) => asserts input is T;

export function makeInputGuard<T extends Item>(thread: string, types: TypesOf<T>): InputGuard<T> {
  const known: ReadonlySet<string> = new Set(Object.keys(types));
  return (input) => assert(known.has(input.type), () => `${thread} got ${input.type}`);
}
