/** Resolves the names that a lesson's step gives with `as`. */

import { resolveNodes, type NameBindings } from '../../actions/server-ref.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { LessonBeat } from '../../scenario/lesson/beat-schema.ts';

/**
 * Returns the names known so far, extended by those that the beat defines. They refer to the nodes in the beat's
 * initial state.
 */
export function bindBeatNames(ensemble: Ensemble, { as = {} }: LessonBeat, bound: NameBindings): NameBindings {
  return Object.entries(as).reduce<NameBindings>(
    (before, [name, refs]) => [
      ...before.filter(([other]) => other !== name),
      [name, resolveNodes(ensemble, refs, before)],
    ],
    bound,
  );
}
