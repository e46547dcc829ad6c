/** Finds what a server had to go by when it committed an entry that too few had stored. */

import { joinWithAnd } from '../../../base/english.ts';
import { compareText } from '../../../base/text.ts';
import { messageText } from '../payloads.ts';
import type { DiskContents } from '../stored-entries.ts';
import { differingEntries, holdsEntry, type TrackedEntry } from './copies.ts';
import { kindOf, senderOf } from './elections.ts';
import { lastOfEach, stepAt, stepsAt, type Step } from './findings.ts';
import { isReceipt, pastOf, type History, type Moment, type Receipt } from './history.ts';
import { code, diskNote } from './phrases.ts';

const SENDERS_MAX = 3;

export function evidenceSteps(history: History, entry: TrackedEntry, commit: Moment): Step[] {
  const past = pastOf(history, commit.node, commit);
  const receipts = past.filter(isReceipt);
  const last = receipts.at(-1);
  if (last === undefined) return [];

  const alike = receipts.filter((receipt) => kindOf(receipt) === kindOf(last));
  const latest = lastOfEach(alike, senderOf).filter((receipt) => commit.epoch !== null || receipt === commit);
  const earlier = latest.filter((receipt) => receipt !== commit);
  const repeated = [
    alike.findLast((receipt) => last === commit && receipt !== last && senderOf(receipt) === senderOf(last)),
    alike.findLast(({ arrival }) => arrival.isDuplicate || arrival.isLate),
  ].filter((receipt) => receipt !== undefined);

  // An exchange that was over before the entry existed, and whose sender had nothing that the server lacks, can't be
  // the mistake.
  const stored = past.findLast(({ diskBefore }) => !entry.isOn(diskBefore)) ?? commit;
  const isSound = ({ arrival: { sender } }: Receipt): boolean =>
    sender.number < stored.number && isPrefix(sender.disk, commit.disk);
  const doubtful = [
    last,
    ...earlier.filter(({ arrival }) => last !== commit && !entry.isOn(arrival.sender.disk)),
  ].filter((receipt) => !isSound(receipt));

  const shown = repeated.filter(
    (receipt) => !isSound(receipt) || receipt.arrival.isDuplicate || receipt.arrival.isLate,
  );
  return [
    ...doubtful.slice(0, SENDERS_MAX).flatMap(({ arrival: { sender } }) => stepAt(sender, diskNote(sender))),
    ...doubtful.flatMap((receipt) => unsavedAckSteps(entry, receipt, commit)),
    ...stepAt(commit, ...lastMessageNotes(earlier)),
    ...stepsAt(shown),
  ];
}

/** Blames a server that got the entry and had those before it, but acked without saving it. */
function unsavedAckSteps({ name, index, isMissingFrom }: TrackedEntry, answer: Receipt, commit: Moment): Step[] {
  const { sender, action } = answer.arrival;
  if (index === null || !isReceipt(sender) || senderOf(sender) !== commit.node || !isMissingFrom(sender.disk)) {
    return [];
  }

  const offered = [...(commit.disk.log ?? [])]
    .filter(([, { value }]) => holdsEntry(sender.arrival.action.message, value))
    .map(([at]) => at);
  const wasOffered = offered.includes(index);
  const before = Math.min(...offered) - 1;
  const hasGap = before > sender.applied && sender.disk.log?.has(before) !== true;
  const isRefusal = Object.values(action.message ?? {}).includes(false);
  if (!wasOffered || hasGap || isRefusal) return [];

  const note = `It answers without saving ${name} as entry ${index}, which ${commit.node} then applies.`;
  return [{ moment: sender, notes: [note], cites: 'send', isDanger: true }];
}

function isPrefix(part: DiskContents, whole: DiskContents): boolean {
  if (part.log === null || whole.log === null) return false;
  return Math.max(...part.log.keys()) <= Math.max(...whole.log.keys()) && differingEntries(part, whole).length === 0;
}

/** Quotes each server's last message, and names the senders of equal ones together. */
function lastMessageNotes(receipts: readonly Receipt[]): string[] {
  const textOf = ({ arrival }: Receipt): string => messageText(arrival.action.message);
  return lastOfEach(receipts, textOf).map((receipt) => {
    const senders = receipts.filter((each) => textOf(each) === textOf(receipt)).map(senderOf);
    return `Its last ${code(kindOf(receipt))} from ${joinWithAnd(senders.sort(compareText))} was ${code(textOf(receipt))}.`;
  });
}
