/** Tells whether a server stays behind because another one keeps ignoring its answers. */

import { entryCommand, hasStoreValues, writesIn } from '../payloads.ts';
import { trackEntry } from './copies.ts';
import { isEqual } from './disk-change.ts';
import { kindOf, senderOf } from './elections.ts';
import { lastOfEach, type Step } from './findings.ts';
import { actionsOf, isReceipt, pastOf, type History, type Moment, type Receipt } from './history.ts';
import { entryText } from './phrases.ts';

/**
 * Returns the step in which such an answer arrives, if the round has one. `behind` is the last event of the server
 * that's behind.
 */
export function ignoredAnswerSteps(history: History, round: readonly Moment[], behind: Moment): Step[] {
  const answer = round
    .filter(isReceipt)
    .find((receipt) => senderOf(receipt) === behind.node && isRejection(history, receipt));
  const needed = answer && findNeededWrite(history, behind);
  if (needed === undefined || answer === undefined) return [];

  const messagesOf = (moment: Moment): unknown[] =>
    actionsOf(moment, 'send').flatMap(({ to, message }) => (to === behind.node ? [message] : []));
  const later = (history.byServer.get(answer.node) ?? []).filter(({ number }) => number >= answer.number);
  const next = later.find((moment) => messagesOf(moment).length > 0);

  // A snapshot can stand for the write without showing it.
  const isOffered = later
    .flatMap(messagesOf)
    .some((message) => writesIn(message).includes(needed.write) || hasStoreValues(message));

  // A program may encode its messages, so that they show no write at all.
  const isVisible = history.moments.some(
    (moment) => isReceipt(moment) && writesIn(moment.arrival.action.message).includes(needed.write),
  );
  if (isOffered || !isVisible || next === undefined) return [];

  const note = `${behind.node} lacks entry ${needed.index}, ${needed.name}, but none of ${answer.node}'s later messages to it has that write.`;
  return [{ moment: answer, notes: [note], cites: 'send', citesLater: next, isDanger: true }];
}

/** The first applied write that the server's disk certainly lacks. */
function findNeededWrite(
  history: History,
  { applied, disk }: Moment,
): { index: number; name: string; write: string } | undefined {
  const writes = [...history.firstApplied].flatMap(([index, { value }]) => {
    const write = entryCommand(value);
    return index <= applied || write === null || write === 'get'
      ? []
      : [{ index, value, write, name: entryText(value) }];
  });
  return writes
    .sort((a, b) => a.index - b.index)
    .find(({ name, index, value }) => trackEntry(history, name, index, value).isMissingFrom(disk));
}

/** Whatever the protocol, an answer is likely a rejection if it differs from every other server's last one. */
function isRejection(history: History, answer: Receipt): boolean {
  if (answer.arrival.sender.arrival?.sender.node !== answer.node) return false;
  const alike = pastOf(history, answer.node, answer)
    .filter(isReceipt)
    .filter((receipt) => kindOf(receipt) === kindOf(answer));
  const others = lastOfEach(alike, senderOf).filter((receipt) => receipt !== answer);
  return others.every(({ arrival }) => !isEqual(arrival.action.message, answer.arrival.action.message));
}
