/**
 * Snapshots of a world's parts, for the explorer, which visits a hundred thousand states a second. One world runs all
 * of them; of each state only the difference from an image is stored.
 */

import type { Hash64 } from './hash.ts';
import { disown, ownedSlots, type Parts } from './parts.ts';

/** Complete, immutable copy of the parts. `hashes` belong to the caller and may differ from the parts' own hashes. */
export interface PartsImage {
  readonly values: readonly unknown[];
  readonly kinds: Parts['kinds'];
  readonly hashes: readonly (Hash64 | null)[];
  readonly free: readonly number[];
}

/**
 * The slots that differ from a saved copy of the parts (`PartsImage`). `kinds` is non-null if slots were added or
 * removed.
 */
export interface PartsChange {
  readonly slots: readonly number[];
  readonly values: readonly unknown[];
  readonly hashes: readonly (Hash64 | null)[];
  readonly kinds: Parts['kinds'] | null;
  readonly free: readonly number[];
}

type HashOf = (parts: Parts, slot: number) => Hash64 | null;

/** Takes an image of the parts. From then on every part is copied before a write. */
export function imageOf(parts: Parts, hashOf: HashOf): PartsImage {
  disown(parts);
  parts.kindsShared = true;
  parts.hashes = null;
  const { values, kinds, free } = parts;
  return { values: values.slice(), kinds, hashes: values.map((_, slot) => hashOf(parts, slot)), free: free.slice() };
}

/** Restores the parts from the image. */
export function load(parts: Parts, { values, kinds, free }: PartsImage): void {
  parts.values = values.slice();
  parts.kinds = kinds;
  parts.kindsShared = true;
  parts.hashes = null;
  disown(parts);
  parts.free = free.slice();
}

/** Collects the changes since the image was taken. */
export function changeSince(parts: Parts, image: PartsImage, hashOf: HashOf): PartsChange {
  const slots = ownedSlots(parts);
  return {
    slots,
    values: slots.map((slot) => parts.values[slot]),
    hashes: slots.map((slot) => hashOf(parts, slot)),
    kinds: parts.kinds === image.kinds ? null : parts.kinds,
    free: parts.kinds === image.kinds ? image.free : parts.free.slice(),
  };
}

/** Reverts the parts to the image. Only owned parts can have changed since. */
export function undo(parts: Parts, image: PartsImage, { slots, kinds }: PartsChange): void {
  const { values } = parts;
  for (const slot of slots) {
    values[slot] = image.values[slot];
    parts.owned[slot >> 4] = 0;
  }

  if (kinds === null) return;
  // Removes the slots that were allotted after the image was taken.
  values.length = image.values.length;
  parts.kinds = image.kinds;
  parts.kindsShared = true;
  parts.free = image.free.slice();
}

/** Returns a copy of the image with the changes applied in order. */
export function applyChanges(image: PartsImage, changes: readonly PartsChange[]): PartsImage {
  const values = image.values.slice();
  const hashes = image.hashes.slice();
  let { kinds, free } = image;
  for (const change of changes) {
    for (let i = 0; i < change.slots.length; i++) {
      const slot = change.slots[i] ?? 0;
      values[slot] = change.values[i];
      hashes[slot] = change.hashes[i] ?? null;
    }
    if (change.kinds !== null) ({ kinds, free } = { kinds: change.kinds, free: change.free });
  }

  return { values, hashes, kinds, free };
}
