/** Chooses the remarks that a step needs when it's read in order with the others. */
import type { Failure } from './failure.ts';
import { actionsOf, isReceipt, isRestart, type Moment } from './history.ts';
import { causeRemarks, printRemarks, tellsEveryMessage } from './sentences.ts';

export function chooseBriefRemarks(failure: Failure, moment: Moment, remarks: readonly string[]): readonly string[] {
  const { steps, opening, verdict } = failure;
  const position = steps.findIndex((step) => step.moment === moment);
  if (position === -1 || moment === opening) return remarks;

  // Once the disputed entry is in danger, the rest is the consequence. Only a crash can still reveal what was never saved.
  const isConsequence = verdict.index !== null && moment.number > opening.number;
  if (isConsequence && !isRestart(moment) && moment.next?.event.type !== 'crash') return printRemarks(moment);

  const repeated = !isConsequence && followsFrom(moment, steps[position - 1]?.moment) ? causeRemarks(moment) : [];
  return remarks.filter((remark) => !repeated.includes(remark));
}

/** Whether an event promptly receives the only message that the step before it sent there. */
function followsFrom(moment: Moment, previous: Moment | undefined): boolean {
  if (!isReceipt(moment)) return false;
  const { sender, isDuplicate, isLate } = moment.arrival;
  const sent = actionsOf(sender, 'send').filter(({ to }) => to === moment.node);
  return sender === previous && !isDuplicate && !isLate && sent.length === 1 && tellsEveryMessage(sender);
}
