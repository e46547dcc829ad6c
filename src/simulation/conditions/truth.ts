/**
 * A condition is true, false, or unreadable, as in Kleene's three-valued logic. Only a true one ends a wait or passes a
 * check.
 */

export type Truth = 'true' | 'false' | 'unreadable';

const OPPOSITES: Readonly<Record<Truth, Truth>> = { true: 'false', false: 'true', unreadable: 'unreadable' };

export function truthOf(holds: boolean): Truth {
  return holds ? 'true' : 'false';
}

export function negate(truth: Truth): Truth {
  return OPPOSITES[truth];
}

/**
 * Returns whether something is true of every item. One false item settles that, and without items there's nothing to
 * read.
 */
export function readEach<T>(items: readonly T[], read: (item: T) => Truth): Truth {
  let result: Truth = items.length === 0 ? 'unreadable' : 'true';

  for (const item of items) {
    const truth = read(item);
    if (truth === 'false') return truth;
    if (truth === 'unreadable') result = truth;
  }

  return result;
}
