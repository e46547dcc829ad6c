/** Rewrites `not X` as a condition without `not`, so that both spellings get one cause. */

import { formatServerRefs, parseServerRefs } from '../../actions/server-ref.ts';
import { CLIENT_STATES, type Condition, type CountRange, type ZnodeFact } from '../../scenario/condition.ts';

/** Returns a condition that fails wherever this one holds, and for the same reason; null if the language has none. */
export function findOpposite(condition: Condition): Condition | null {
  switch (condition.is) {
    case 'node': {
      const { servers, path, data, exists } = condition;
      return data === null
        ? { ...condition, exists: !exists }
        : { is: 'fact', servers, path, fact: { about: 'other-data', data } };
    }
    case 'fact': {
      const { servers, path, fact } = condition;
      if (fact.about === 'other-data') return { is: 'node', servers, path, data: fact.data, exists: true };

      const opposite = findOppositeFact(fact);
      return opposite && { is: 'fact', servers, path, fact: opposite };
    }
    case 'session':
      return { ...condition, known: !condition.known };
    case 'received': {
      const { min, max } = oppositeOfGrowing({ min: condition.times, max: condition.timesMax ?? Infinity });
      return { ...condition, times: min, timesMax: max };
    }
    case 'at-least': {
      const { count, countMax = Infinity, ...subjects } = condition;
      const { min, max } = oppositeRange({ min: count, max: countMax });
      return { ...subjects, count: min, ...(max < Infinity && { countMax: max }) };
    }
    case 'client': {
      const servers = parseServerRefs(condition.client);
      return servers && { is: 'state', servers, state: condition.state, not: true };
    }
    case 'state': {
      const { servers, state, not } = condition;
      if (not && CLIENT_STATES.includes(state)) return { is: 'client', client: formatServerRefs(servers), state };
      return { ...condition, not: !not };
    }
    default:
      return 'not' in condition ? { ...condition, not: !condition.not } : null;
  }
}

function findOppositeFact(fact: ZnodeFact): ZnodeFact | null {
  if ('not' in fact) return { ...fact, not: !fact.not };
  if (!('range' in fact)) return null;

  const { about, range } = fact;
  if (about === 'version') return { about, range: oppositeOfGrowing(range) };

  const hasTwoSides = range.min > 0 && range.max < Infinity;
  return hasTwoSides ? null : { about, range: oppositeRange(range) };
}

/**
 * Returns the opposite for a count that only grows. A line that rules out its current value is waiting for a higher
 * one.
 */
function oppositeOfGrowing(range: CountRange): CountRange {
  return oppositeRange(range.max < Infinity ? { ...range, min: 0 } : range);
}

/** Returns the counts below the range, or if there are none, those above it. */
function oppositeRange({ min, max }: CountRange): CountRange {
  return min > 0 || max === Infinity ? { min: 0, max: min - 1 } : { min: max + 1, max: Infinity };
}
