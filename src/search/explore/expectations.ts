/** The entries of a scenario's `expect` that an exploration judges. It refuses the others. */

import { affirmed, parseCondition, type Condition } from '../../scenario/condition.ts';
import type { Expectation } from '../../scenario/document.ts';
import { expectedCondition } from '../../scenario/expected-condition.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';

/** An entry about znodes. The other kinds need real timing or a whole run. */
export interface ZnodeExpectation {
  readonly text: string;
  readonly condition: Condition;
}

/** `explored` are the invariants that the search checks anyway. Throws InputError. */
export function readExpectations({ document, placeOf }: Scenario, explored: readonly string[]): ZnodeExpectation[] {
  return (document.expect ?? []).flatMap((expected, i) => {
    if ('holds' in expected && expected.holds.every((id) => explored.includes(id))) return [];

    const aboutZnode = readZnodeExpectation(expected);
    if (aboutZnode !== null) return aboutZnode;

    throw new InputError(
      placeOf(['expect', i]),
      `an exploration can't check this entry of "expect", but only the znodes' final state, such as "/a exists on all" or "same tree on all". Remove it, or use \`zablab run\``,
    );
  });
}

function readZnodeExpectation(expected: Expectation): ZnodeExpectation | null {
  const text = 'state' in expected && !('before' in expected) ? expectedCondition(expected) : null;
  const condition = text === null ? null : parseCondition(text);
  if (text === null || condition === null) return null;

  return ['node', 'fact', 'same-tree'].includes(affirmed(condition).is) ? { text, condition } : null;
}
