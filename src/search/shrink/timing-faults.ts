/** Removes an application's faults that only shift the timing, by finding another way to the same timing. */

import { withTime } from './clicks.ts';
import {
  asText,
  clicksOf,
  isPlainMapping,
  isRecoveryLine,
  isRepairLine,
  lineVerb,
  withKey,
  type PlainMapping,
} from './document.ts';
import { timeOf } from './inline-clicks.ts';
import { acceptFirstCandidate, PREFERRED_SEEDS, type ShrinkState } from './state.ts';

const FAULTS_MAX = 4;
const SKIPS = ['0', '1', '2'];
/** Time for the skipped requests to pass, and for the program to react, before the next fault. */
const ROOM_US = 3_000_000;

export function* removeTimingFaults(shrinking: ShrinkState): Generator<void> {
  const { best, wanted } = shrinking;
  const clicks = clicksOf(best);
  const faults = clicks.filter((click) => !isRepairLine(click));

  // The other kinds show only after a recovery, so each candidate would take a whole run.
  if (faults.length < 2 || faults.length > FAULTS_MAX || (wanted.kind !== 'assertion' && wanted.kind !== 'exception')) {
    return;
  }

  const faultless = withKey(best, 'clicks', clicks.filter(isRecoveryLine));
  yield* acceptFirstCandidate(shrinking, [
    ...PREFERRED_SEEDS.map((seed) => withKey(faultless, 'seed', seed)),
    ...faults
      .flatMap((fault) =>
        aimAtOtherRequests(
          clicks.filter((click) => click !== fault),
          timeOf(fault),
        ),
      )
      .map((fewer) => withKey(best, 'clicks', fewer)),
  ]);
}

/** A fault that waits for the next request hits another one once a fault before it is gone. */
function aimAtOtherRequests(clicks: readonly PlainMapping[], since: number): PlainMapping[][] {
  const aimed = clicks.find(
    (click) => timeOf(click) >= since && ['lose-reply', 'lose-request'].includes(lineVerb(click)),
  );
  if (aimed === undefined) return [];

  const value = aimed[lineVerb(aimed)];
  const selector = isPlainMapping(value) ? value : { client: asText(value) };
  const index = clicks.indexOf(aimed);
  const later = clicks.slice(index + 1).map((click) => withTime(click, timeOf(click) + ROOM_US));
  return SKIPS.map((skip) => [
    ...clicks.slice(0, index),
    withKey(aimed, lineVerb(aimed), { ...selector, skip }),
    ...later,
  ]);
}
