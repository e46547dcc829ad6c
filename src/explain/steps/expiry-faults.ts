/** An expiry that's told without the fault behind it would seem to come from whichever fault is told before it. */

import { SESSION_EXPIRY_TEXT } from '../../text/session-expiry.ts';
import { shortTimeText } from '../../text/time.ts';
import { proveForcedExpiry, proveTimeout } from '../../view/causes/proofs.ts';
import { withSentences } from './call-steps.ts';
import type { StepCandidate } from './candidate.ts';
import { clientOfSession, type ViolationEvidence } from './evidence.ts';
import { describeFaults, type FaultDescription } from './fault-steps.ts';
import { notesOfType, type RecordedNoteOf, type RunHistory } from './history.ts';

/** Names that fault in each expiry's step, unless it has a step of its own. */
export function withExpiryFaults(evidence: ViolationEvidence, steps: readonly StepCandidate[]): StepCandidate[] {
  const { history } = evidence;
  const faults = describeFaults(evidence);
  return steps.map((step) => {
    const fault = findExpiryFault(history, faults, step);
    if (fault === undefined || steps.some(({ event }) => event === fault.event)) return step;

    const sentence = `The expiry follows the fault at ${shortTimeText(fault.at)} (${fault.clause}).`;
    return withSentences(step, expiryAt(history, step)?.note.isForced === true ? SESSION_EXPIRY_TEXT.byHand : sentence);
  });
}

/** Returns the one of `faults` that's proven to be behind the step's expiry, if the step has one. */
export function findExpiryFault(
  history: RunHistory,
  faults: readonly FaultDescription[],
  step: StepCandidate,
): FaultDescription | undefined {
  const expiry = expiryAt(history, step);
  if (expiry === undefined) return undefined;

  const { event, note } = expiry;
  const owner = { client: step.node, session: note.session, connection: null };
  const proof =
    note.isForced === true
      ? proveForcedExpiry({ evidence: history }, owner, event)
      : (proveTimeout(history, event) ?? []);
  return faults.find(({ events }) => proof.some((proven) => events.includes(proven)));
}

function expiryAt(history: RunHistory, step: StepCandidate): RecordedNoteOf<'session-expired'> | undefined {
  return notesOfType(history, 'session-expired').find(
    ({ event, note }) => event === step.event && clientOfSession(history, note.session) === step.node,
  );
}
