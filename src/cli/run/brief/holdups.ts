/**
 * Tells what the servers are waiting for when no leader serves for a while, although a quorum can talk, and when a line
 * times out in a silence.
 */

import { notesOf } from '../../../actions/note.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import type { Run } from '../../../simulation/run-scenario.ts';
import type { CauseEvidence } from '../../../view/causes/evidence.ts';
import { describeHoldup } from '../../../view/holdup-text.ts';
import { findFirstWait, serverCountdowns } from '../../../view/live/countdowns.ts';
import { findHoldup, LASTING_US, recordHoldup, type LastingHoldup } from '../../../view/live/holdup.ts';
import type { NarratedLine } from '../narrated-line.ts';
import type { Narration } from '../narrator.ts';

/** Returns the narration with a line in each such silence, including one in which the run ends. */
export function withHoldups(narration: Narration, run: Run, evidence: CauseEvidence): Narration {
  const holdups: LastingHoldup[] = [];
  let told = 0;
  let silentSince = 0;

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

    // A holdup that has been told explains the silence after it.
    const isUnexplained = (holdups[told - 1]?.at ?? -1) < silentSince && ensemble.world.now - silentSince >= LASTING_US;
    if (isUnexplained) lines.push(...tellUnfinishedWait(ensemble));

    const own = narration.next(ensemble);
    if (own.length > 0) silentSince = ensemble.world.now;
    return [...lines, ...own];
  };

  const finish: Narration['finish'] = (result) => {
    const { last, fold } = narration.finish(result);
    return { last: [...tell(run.ensemble), ...tellStandstill(run.ensemble, evidence, holdups), ...last], fold };
  };

  return { ...narration, next, finish };
}

/** Returns a line if a script line has just timed out before a server's timeout could, which would have been told. */
function tellUnfinishedWait(ensemble: Ensemble): NarratedLine[] {
  const { record } = ensemble.world;
  if (!notesOf(record).some((note) => note.type === 'script' && note.what === 'timed-out')) return [];

  const { id: event, at } = record;
  const wait = findFirstWait(serverCountdowns(ensemble, at), ['follower', 'leader', 'joining']);
  if (wait === null) return [];

  const text = describeHoldup({ standstill: null, wait, failing: null, stuck: null }, at);
  return [{ event, at, subject: '', note: null, text, reasons: [] }];
}

/** Returns a line if the run ends in an outage that would never have ended. */
function tellStandstill(ensemble: Ensemble, evidence: CauseEvidence, told: readonly LastingHoldup[]): NarratedLine[] {
  const { events: event, now: at } = ensemble.world;
  const holdup = findHoldup(ensemble, evidence, at);
  if (holdup === null || holdup.standstill === null) return [];

  const cause = describeHoldup(holdup, at);
  const last = told.at(-1);
  const isTold = last !== undefined && describeHoldup(last, at) === cause;
  const text = isTold
    ? 'the run ends, and still no write can commit'
    : `the run ends while no write can commit: ${cause}`;
  return [{ event, at, subject: '', note: null, text, reasons: [] }];
}
