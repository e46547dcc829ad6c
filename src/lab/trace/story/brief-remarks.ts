/** Chooses the remarks that a step needs when it's read in order with the others. */

import { changesLog } from './disk-change.ts';
import type { Failure } from './failure.ts';
import type { Step } from './findings.ts';
import { actionsOf, isElection, isReceipt, isRestart, type Moment } from './history.ts';
import { diskNote } from './phrases.ts';
import {
  causeRemarks,
  crashRemarks,
  gapRemarks,
  printRemarks,
  reportRemarks,
  sendRemarks,
  tellsEveryMessage,
} from './sentences.ts';

export function chooseBriefRemarks(failure: Failure, moment: Moment, remarks: readonly string[]): readonly string[] {
  const step = failure.steps.find((each) => each.moment === moment);
  if (step === undefined) return remarks;
  if (isConsequence(failure, moment)) return printRemarks(moment);

  if (isFolded(failure, step)) {
    return [...gapRemarks(moment), ...crashRemarks(moment), ...printRemarks(moment), ...step.notes];
  }

  const omitted = [
    ...(step.details ?? []),
    ...(needsCause(failure, moment) ? [] : causeRemarks(moment)),
    ...(needsSends(failure, moment) ? [] : [...sendRemarks(moment), ...reportRemarks(moment)]),
    // A restart already says what's on the disk.
    ...(isRestart(moment) ? [diskNote(moment)] : []),
  ];

  return remarks.filter((remark) => !omitted.includes(remark));
}

/**
 * Once the disputed entry is in danger, the rest is the consequence. Only a crash can still reveal what was never
 * saved.
 */
function isConsequence({ verdict, opening }: Failure, moment: Moment): boolean {
  return (
    verdict.index !== null &&
    moment.number > opening.number &&
    !isRestart(moment) &&
    moment.next?.event.type !== 'crash'
  );
}

function isFolded({ opening }: Failure, { moment, isRoutine }: Step): boolean {
  return isRoutine === true && moment !== opening && !isRestart(moment);
}

/**
 * If a row already names a deed, its messages matter only where they arrive. But a suspect leader's first ones show
 * what it decided.
 */
function needsSends({ opening }: Failure, moment: Moment): boolean {
  if (isElection(moment)) return moment === opening;
  return !changesLog(moment.change) && actionsOf(moment, 'apply').length === 0;
}

/** The step to look at first always says what the program acted on. */
function needsCause(failure: Failure, moment: Moment): boolean {
  if (moment === failure.opening) return true;
  return moment.event.type !== 'timer' && !isQuotedBySender(failure, moment);
}

/** Whether an event receives, for the first time, the only message that its sender's latest step sent there. */
function isQuotedBySender(failure: Failure, moment: Moment): boolean {
  if (!isReceipt(moment)) return false;
  const { sender, isDuplicate } = moment.arrival;
  const latest = failure.steps.findLast(
    (step) => step.moment.node === sender.node && step.moment.number < moment.number,
  );
  if (isDuplicate || latest?.moment !== sender) return false;

  const isQuoted =
    !isConsequence(failure, sender) &&
    !isFolded(failure, latest) &&
    needsSends(failure, sender) &&
    tellsEveryMessage(sender);

  return isQuoted && actionsOf(sender, 'send').filter(({ to }) => to === moment.node).length === 1;
}
