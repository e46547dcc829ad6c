/**
 * Reads an expectation of a parsed scenario. It's apart from the schemas in document.ts, so that a run needn't load
 * them.
 */

import type { Expectation } from './document.ts';

/** Returns the condition or limit that an expectation states; null if it's about the trace or an invariant. */
export function expectedCondition(expected: Expectation): string | null {
  if ('may-miss' in expected) return expected['may-miss'];
  return 'state' in expected ? expected.state : null;
}
