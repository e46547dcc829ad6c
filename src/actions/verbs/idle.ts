/** Verbs that do not act on the ensemble: they wait, check, bind a name or print a sentence. */
import { DURATION_SHAPE, TEXT_SHAPE, NODE_LIST_SHAPE } from '../value-shape.ts';
import { defineControlVerb } from '../verb.ts';

export const waitVerb = defineControlVerb({ does: 'Waits for a length of time.', takes: DURATION_SHAPE });

export const untilVerb = defineControlVerb({
  does: 'Waits until a condition holds. It fails after 60s, or after the time in `within`.',
  takes: { is: 'text', names: 'condition' },
  beside: ['within', 'as', 'measure'],
});

export const checkVerb = defineControlVerb({
  does: 'Fails unless the conditions hold at this point.',
  takes: { is: 'texts', names: 'condition' },
});

export const pickVerb = defineControlVerb({
  does: 'Remembers which servers or clients match right now, under the name in `as`.',
  takes: NODE_LIST_SHAPE,
  beside: ['as'],
  flaw: (_, { as }) => (as === undefined ? '"pick" needs "as" to name the result. For example: { pick: leader, as: old }' : null),
});

export const sayVerb = defineControlVerb({ does: 'Prints a line in the narration.', takes: TEXT_SHAPE });
