/** The settings of hidden runs with random faults. */

import { FAST_RETRANSMIT_NETWORK, SHORT_TIMEOUT_ENSEMBLE, type FixedEnsemble } from '../search/strategies/plan.ts';
import type { HiddenRunSetting } from './lab.ts';

/** Every situation of labs 1 to 3 comes up within this many runs, which is what `npm test` makes in a student's folder. */
export const ROUND_RUNS = 40;

export function randomFaultSetting(voters: number): FixedEnsemble {
  const clients = ['c1', 'c2'].map((name) => ({ name, timeout: '4s', connectDelay: '100ms' }));
  return {
    voters,
    observers: 0,
    head: {
      ensemble: { servers: String(voters), ...SHORT_TIMEOUT_ENSEMBLE },
      network: FAST_RETRANSMIT_NETWORK,
      clients,
    },
  };
}

/** Fills a round of hidden runs: each situation once, and random faults for the rest. */
export function withRandomRuns(
  situations: readonly HiddenRunSetting[],
  ensembles: readonly FixedEnsemble[],
): HiddenRunSetting[] {
  const random = Array.from({ length: ROUND_RUNS }, () => ensembles).flat();
  return [...situations, ...random.slice(0, ROUND_RUNS - situations.length)];
}
