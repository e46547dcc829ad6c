/** Tells what the servers are waiting for when no leader serves for a while, although a quorum can talk. */

import type { Ensemble } from '../../../ensemble/ensemble.ts';
import type { CauseEvidence } from '../../../view/causes/evidence.ts';
import { describeHoldup } from '../../../view/holdup-text.ts';
import { recordHoldup, type LastingHoldup } from '../../../view/live/holdup.ts';
import type { NarratedLine } from '../narrated-line.ts';

export interface HoldupNarrator {
  /** Returns the line about the silence before the latest event, if there is one. It must see every event. */
  readonly next: (ensemble: Ensemble) => NarratedLine[];
  /** Returns the line about the silence in which the run ended, if there is one. */
  readonly finish: (ensemble: Ensemble) => NarratedLine[];
}

export function makeHoldupNarrator(evidence: CauseEvidence): HoldupNarrator {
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
    return [{ event, at, subject: '', note: null, text: describeHoldup(holdup, 'present'), reasons: [] }];
  };

  const next = (ensemble: Ensemble): NarratedLine[] => {
    const lines = tell(ensemble);
    recordHoldup(holdups, ensemble, evidence);
    return lines;
  };

  return { next, finish: tell };
}
