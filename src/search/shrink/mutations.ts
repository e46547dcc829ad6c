/**
 * Pass that removes unnecessary mutations. Applied to a preset, it finds which of the preset's bugs cause the
 * violation.
 */

import { findMutation, sortMutations } from '../../mutations/catalog.ts';
import { presetMutations } from '../../mutations/presets.ts';
import { replaceBugCodes } from '../../scenario/former/bug-codes.ts';
import { deltaDebug } from './delta-debugging.ts';
import { parseNameList, asText, withKey, type PlainMapping } from './document.ts';
import { tryAcceptCandidate, withoutMutations, type ShrinkState } from './state.ts';

export function* shrinkMutations(shrinking: ShrinkState): Generator<void> {
  const { best } = shrinking;
  const all = activeMutationIds(best);
  yield* deltaDebug(all, (part) => tryAcceptCandidate(shrinking, withMutations(best, part)));
}

/** Returns the ids of all active mutations, including those of the preset. */
export function activeMutationIds(document: PlainMapping): string[] {
  const ofPreset = presetMutations(asText(document['preset']) ?? 'fixed') ?? [];
  const added = replaceBugCodes(parseNameList(document['mutations'])).flatMap((name) => findMutation(name) ?? []);
  return sortMutations([...ofPreset, ...added]).map(({ id }) => id);
}

export function withMutations(document: PlainMapping, ids: readonly string[]): PlainMapping {
  return withKey(
    withoutMutations(document),
    'mutations',
    ids.length === 0 ? null : ids.length === 1 ? (ids[0] ?? null) : ids,
  );
}
