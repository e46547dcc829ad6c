/**
 * I-SPEC: every step of the run is one that the rules of Zab allow (src/spec). It names the broken condition at the
 * moment of the mistake, so it needs neither the faults that turn the mistake into harm nor a fixed build to compare
 * with.
 *
 * Exercised by any step of the protocol.
 */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { brokenCondition, describePurge, type Firing } from '../../spec/firing.ts';
import { copyRefinement, openRefinement, refineEvent, type Refinement } from '../../spec/refinement.ts';
import { outOfScopeText } from '../../spec/scope-limits.ts';
import type { CheckState } from '../check-state.ts';
import { defineInvariant } from '../property.ts';

interface Finding {
  readonly property: 'I-SPEC';
  /** The rule and the condition that doesn't hold. */
  readonly kind: `${string}: ${string}`;
  readonly operands: { readonly sid: number; readonly firing: Firing };
}

/**
 * State of the check against Zab's specification. It's created at the first event, because it has to read the servers'
 * disks.
 */
interface Memory {
  refinement: Refinement | null;
}

export const specificationInvariant = defineInvariant({
  id: 'I-SPEC',
  isOptional: true,
  isHunted: true,
  statement: 'a server takes a step of Zab only if all the conditions of its rule hold',
  exercisedBy: 'a server starts',
  memory: {
    make: (): Memory => ({ refinement: null }),
    copy: ({ refinement }) => ({ refinement: refinement && copyRefinement(refinement) }),
    key: null,
  },
  types: [],
  onNote: () => null,
  onEvent: check,
  gaveUp: (memory) => whyGaveUp(memory) !== null,
  whyGaveUp,
  sentence,
});

function check({ counts }: CheckState, ensemble: Ensemble, memory: Memory): Finding | null {
  const refinement = (memory.refinement ??= openRefinement(ensemble));
  const { steps } = refinement;
  refineEvent(refinement, ensemble.world);
  if (refinement.steps === steps) return null;

  counts['I-SPEC'] = refinement.steps;
  if (refinement.end?.type !== 'broken') return null;

  const { firing } = refinement.end;
  return {
    property: 'I-SPEC',
    kind: `${firing.rule}: ${brokenCondition(firing)?.text}`,
    operands: { sid: firing.sid, firing },
  };
}

function whyGaveUp({ refinement }: Memory): string | null {
  return refinement?.end?.type === 'out-of-scope' ? outOfScopeText(refinement.end) : null;
}

function sentence({ operands: { firing } }: Finding): string {
  const broken = brokenCondition(firing);
  return describePurge(firing) ?? `${firing.call} breaks the condition "${broken?.text}": ${broken?.values}`;
}
