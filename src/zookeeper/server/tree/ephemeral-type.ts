/**
 * EphemeralType: the type of a node, which its owner field encodes (TREE-18). With extended types off, Java takes the
 * mark of a TTL node for a session id. Here server ids end at 254, so no session id looks like such a mark. The owner
 * alone therefore determines the type.
 */

import { int64OfNumber } from '../../../base/int64.ts';
import { NO_SESSION } from '../protocol.ts';

export type EphemeralType = 'VOID' | 'NORMAL' | 'CONTAINER' | 'TTL';

/** Owner field of every container: Long.MIN_VALUE. */
export const CONTAINER_OWNER = '8000000000000000';
/** Longest time to live, in milliseconds: 40 bits, or 34 years. */
export const TTL_MAX_MS = 0xff_ffff_ffff;

const ttlMark = 'ff0000';

export function ephemeralTypeOf(owner: string): EphemeralType {
  if (owner === NO_SESSION) return 'VOID';
  if (owner === CONTAINER_OWNER) return 'CONTAINER';
  return owner.startsWith(ttlMark) ? 'TTL' : 'NORMAL';
}

/** TTL.toEphemeralOwner: the owner field of a TTL node. `ttlMs` must be between 1 and TTL_MAX_MS. */
export function ttlOwner(ttlMs: number): string {
  return ttlMark + int64OfNumber(ttlMs).slice(ttlMark.length);
}

/** TTL.getValue: the time to live in milliseconds. */
export function ttlOf(owner: string): number {
  return parseInt(owner.slice(ttlMark.length), 16);
}
