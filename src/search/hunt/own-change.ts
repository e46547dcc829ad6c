/** What's special about a hunt of the user's own change, which nobody has shown to be harmful yet. */

import { isCustomMutation } from '../../mutations/custom-mutations.ts';
import type { Counterexample, HuntSettings } from './campaign.ts';

/** Number of other seeds in which a hunt looks for the harm of a broken rule. */
export const OWN_CHANGE_SEEDS = 1000;

/** Whether a hunt tests nothing but the user's own rules, or else the source as it is, which the user may have edited. */
function testsOwnChange({ preset, mutations }: Pick<HuntSettings, 'preset' | 'mutations'>): boolean {
  return preset === 'fixed' && mutations.every(isCustomMutation);
}

export function getsLongSearch(
  { mutations }: Pick<Counterexample, 'mutations'>,
  settings: Pick<HuntSettings, 'preset' | 'mutations'>,
): boolean {
  return mutations.some(isCustomMutation) || testsOwnChange(settings);
}

/** Returns a note for a broken rule, if the user's own `rules` decide what a quorum is. */
export function majorityNotes(rules: readonly string[]): string[] {
  return rules.includes('containsQuorum') || rules.includes('commits')
    ? ["Zablab's rules assume that quorums are majorities, so other quorums can break one even if they always overlap."]
    : [];
}
