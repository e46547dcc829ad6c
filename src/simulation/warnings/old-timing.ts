/** An older link adds a `traceVersion` to its scenario, which someone who edits that scenario could overlook. */

import { restoresLinks, type EventNote } from '../../actions/note.ts';
import { lacksCorrection } from '../../base/corrections.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { hasLossyLink } from '../../kernel/link-path.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { RunWarning } from './warning.ts';

export function oldTimingWarning(
  { document, placeOf }: Scenario,
  ensemble: Ensemble,
  note: EventNote,
): RunWarning | null {
  // A recording gets its version from its header, which nobody edits.
  if (document.traceVersion === undefined || document.timing !== 'realistic' || ensemble.outside !== null) return null;
  // A counterexample replays only with its own version.
  if (document.traceHash !== undefined) return null;

  const flaw = describeOldTcp(document.traceVersion, ensemble, note);
  if (flaw === null) return null;
  return {
    kind: 'not-modeled',
    text: `${flaw}. Remove "traceVersion" for the corrected result`,
    place: placeOf(['traceVersion']),
  };
}

function describeOldTcp(version: string, { world }: Ensemble, note: EventNote): string | null {
  if (note.type === 'acted' && note.applied && restoresLinks(note.action) && lacksCorrection(version, 'tcp-backoff')) {
    return "TCP doesn't back off during partitions, because this run is from before Zablab 0.9";
  }
  if (note.type === 'client-invoked' && hasLossyLink(world) && lacksCorrection(version, 'tcp-loss-recovery')) {
    return 'every lost packet waits for a timeout, because this run is from before Zablab 0.10';
  }
  return null;
}
