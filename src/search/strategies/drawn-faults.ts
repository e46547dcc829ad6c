/**
 * Which faults the strategies draw, and what they leave out. A new fault verb counts as drawn until it's listed here,
 * and a test checks that.
 */

import type { Action } from '../../actions/action.ts';
import { isFaultVerb, isVerb, VERB_NAMES, type VerbName } from '../../actions/catalog.ts';
import { actionToScriptLine } from '../../actions/line.ts';

/** These only combine other faults, which runs inject directly. */
const SHORTHANDS: readonly VerbName[] = ['isolate', 'chaos'];

export const UNDRAWN_FAULTS: readonly VerbName[] = [
  'clock',
  'link',
  'drop',
  'deliver',
  'duplicate',
  'lose-reply',
  'lose-request',
  'close',
  'cut-off',
  'remove',
  'wipe',
  'upgrade',
  'restart',
];

export const DRAWN_FAULTS = VERB_NAMES.filter(
  (verb) => isFaultVerb(verb) && !SHORTHANDS.includes(verb) && !UNDRAWN_FAULTS.includes(verb),
);

/** Ensembles and loads that a scenario can have, but that no strategy draws. */
export const UNDRAWN_CONDITIONS: readonly string[] = [
  'voters with a weight of 0',
  'a load that keeps a server busy for a whole timeout',
];

/**
 * Returns the verb that a counterexample's script has for the action, or null if it has none. `names` holds the name of
 * each node.
 */
export function verbOfAction(action: Action, names: readonly string[]): VerbName | null {
  return action.type === 'invoke' ? null : (Object.keys(actionToScriptLine(action, names) ?? {}).find(isVerb) ?? null);
}
