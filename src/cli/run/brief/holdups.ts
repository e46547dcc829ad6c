/** Tells what the servers are waiting for when no leader serves for a while, although a quorum can talk. */

import type { Ensemble } from '../../../ensemble/ensemble.ts';
import type { Run } from '../../../simulation/run-scenario.ts';
import type { CauseEvidence } from '../../../view/causes/evidence.ts';
import { describeHoldup } from '../../../view/holdup-text.ts';
import { recordHoldup, type LastingHoldup } from '../../../view/live/holdup.ts';
import type { NarratedLine } from '../narrated-line.ts';
import type { Narration } from '../narrator.ts';

/** Returns the narration with a line in each such silence, including one in which the run ends. */
export function withHoldups(narration: Narration, run: Run, evidence: CauseEvidence): Narration {
  const holdups: LastingHoldup[] = [];
  let told = 0;

  const tell = ({ world }: Ensemble): NarratedLine[] => {
    const holdup = holdups[told];
    if (holdup === undefined) return [];

    // An action from outside came first, or the run has ended.
    if (holdup.at > world.now) {
      holdups.pop();
      return [];
    }

    told += 1;
    const { event, at } = holdup;
    return [{ event, at, subject: '', note: null, text: describeHoldup(holdup, at), reasons: [] }];
  };

  const next = (ensemble: Ensemble): NarratedLine[] => {
    const lines = tell(ensemble);
    recordHoldup(holdups, ensemble, evidence);
    return [...lines, ...narration.next(ensemble)];
  };

  const finish: Narration['finish'] = (result) => {
    const { last, fold } = narration.finish(result);
    return { last: [...tell(run.ensemble), ...last], fold };
  };

  return { ...narration, next, finish };
}
