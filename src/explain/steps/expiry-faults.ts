/** An expiry that's told without the fault behind it would seem to come from whichever fault is told before it. */

import { isServer } from '../../ensemble/views.ts';
import { SESSION_EXPIRY_TEXT } from '../../text/session-expiry.ts';
import { shortTimeText } from '../../text/time.ts';
import { faultActionAt, faultsAt } from '../../view/record/fault-spans.ts';
import { withSentences } from './call-steps.ts';
import type { StepCandidate } from './candidate.ts';
import { clientOfSession, type ViolationEvidence } from './evidence.ts';
import { describeFaults, type FaultDescription } from './fault-steps.ts';
import { notesOfType, type RecordedNoteOf } from './history.ts';

type Expiry = RecordedNoteOf<'session-expired'>;

/** Names that fault in each expiry's step, unless it has a step of its own. */
export function withExpiryFaults(evidence: ViolationEvidence, steps: readonly StepCandidate[]): StepCandidate[] {
  const { history } = evidence;
  const faults = describeFaults(evidence);
  return steps.map((step) => {
    const expiry = notesOfType(history, 'session-expired').find(
      ({ event, note }) => event === step.event && clientOfSession(history, note.session) === step.node,
    );
    const fault = expiry && findFault(evidence, faults, expiry);
    if (fault === undefined || steps.some(({ event }) => event === fault.event)) return step;

    const sentence = `The expiry follows the fault at ${shortTimeText(fault.at)} (${fault.clause}).`;
    return withSentences(step, expiry?.note.isForced === true ? SESSION_EXPIRY_TEXT.byHand : sentence);
  });
}

/** Returns the fault that forced the expiry, that ended the session's process, or that still silences it. */
function findFault(
  { ensemble, history }: ViolationEvidence,
  faults: readonly FaultDescription[],
  { event, note }: Expiry,
): FaultDescription | undefined {
  const opening = notesOfType(history, 'client-session').find((each) => each.note.session === note.session);
  if (opening === undefined) return undefined;

  const during = faults.filter((fault) => fault.event > opening.event && fault.event <= event);
  const typeOf = (fault: FaultDescription): string => faultActionAt(history.faultSnapshots, fault.event)?.type ?? '';
  if (note.isForced === true) return during.findLast((fault) => typeOf(fault) === 'expire');

  const crash = during.find(({ crashes }) => crashes.some(({ node }) => node === opening.node));
  const active = faultsAt(history.faultSnapshots, event).filter(({ nodes }) => nodes.includes(opening.node));
  const isSilencing = (fault: FaultDescription): boolean =>
    ['pause', 'cut-off'].includes(typeOf(fault)) ||
    (typeOf(fault) === 'cut' && fault.nodes.some((node) => isServer(ensemble, node)));
  return (
    crash ?? during.findLast((fault) => isSilencing(fault) && active.some((each) => fault.events.includes(each.event)))
  );
}
