/**
 * Decides which bugs a counterexample is blamed on. A seed may need a second bug only because that bug changes the
 * run's timing. The hunt turns off what it blames, so it would never find that bug.
 */

import { activeMutationIds } from '../shrink/mutations.ts';
import { currentShrinkResult, prepareShrinkJob } from '../shrink/shrink.ts';
import type { Counterexample } from './campaign.ts';

/** Minimizes a counterexample until it needs only one bug, or as far as possible. */
export function minimizeBlame(find: Counterexample): Counterexample {
  const job = find.repro === null ? null : prepareShrinkJob(find.repro, `${find.property}.yaml`);
  if (job === null) return find;

  const needsSeveral = (): boolean => activeMutationIds(job.shrinking.best).length > 1;
  while (needsSeveral() && job.passes.next().done !== true) continue;
  const { text, deviations, result } = currentShrinkResult(job);
  return { ...find, mutations: result.mutations, repro: text, deviations };
}
