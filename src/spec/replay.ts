/** Plays a list of steps on three servers, for the runs of the Zab page. */

import { makeMajority } from '../zookeeper/zab/quorum-verifier.ts';
import { describeStep, type Firing } from './firing.ts';
import { brokenGuarantees } from './guarantees.ts';
import { copyZab, makeZab, type Zab } from './state.ts';
import { RULES, scopeOf, type Step } from './step.ts';

export interface ReplayedStep {
  readonly firing: Firing;
  /** The state after the step. */
  readonly zab: Zab;
  /** Names of the guarantees that don't hold after the step. */
  readonly broken: readonly string[];
}

/** Returns the first state of an ensemble whose servers are s1, s2, and so on. */
export function makeEmptyEnsemble(size: number): Zab {
  const sids = Array.from({ length: size }, (_, index) => index + 1);
  const servers = sids.map((sid) => ({ name: `s${sid}`, sid, isObserver: false }));
  return makeZab(servers, makeMajority(sids));
}

/** Applies the steps in order. Each takes effect even if its rule's conditions don't hold. */
export function replaySteps(steps: readonly Step[]): ReplayedStep[] {
  let zab = makeEmptyEnsemble(3);
  return steps.map((step) => {
    const before = zab;
    zab = copyZab(before);
    const firing = describeStep(zab, step);
    RULES[step.rule].effect(scopeOf(zab, step));
    return { firing, zab, broken: brokenGuarantees({ before, step, zab }) };
  });
}
