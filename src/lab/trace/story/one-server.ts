/**
 * Explains a violation that one server commits by itself, such as an exception, by what that server last received and
 * changed.
 */

import { messageText } from '../payloads.ts';
import { readBreakdown } from './breakdown.ts';
import { changesLog } from './disk-change.ts';
import { senderOf } from './elections.ts';
import { endangeredEntrySteps } from './endangered.ts';
import { lastOfEach, stepAt, stepsAt, type Findings } from './findings.ts';
import { actionsOf, isElection, isReceipt, isRestart, pastOf, type History, type Moment } from './history.ts';
import { appliedText, diskNote } from './phrases.ts';

const RECEIPTS_MAX = 6;

const HEADLINES: ReadonlyMap<string, string> = new Map([
  ['apply order', 'applied entries out of order'],
  ['disk limit', 'ran out of disk space'],
  ['I/O protocol', 'broke the I/O protocol'],
  ['response time limit', "didn't respond in time"],
  ['determinism', 'responded differently in the same run'],
]);

export function explainOneServer(history: History, end: Moment, rule: string, text: string): Findings {
  const past = pastOf(history, end.node, end).slice(0, -1);
  const breakdown =
    rule === 'I/O protocol' || rule === 'response time limit' ? readBreakdown(history.trace, end, text) : null;
  const receipts = lastOfEach(
    past.filter(isReceipt).slice(-2 * RECEIPTS_MAX),
    (each) => `${senderOf(each)} ${messageText(each.arrival.action.message)}`,
  );

  const compaction = past.findLast(({ change }) => change.compacted.length > 0);
  const notes =
    end.event.type === 'start' || end.previous === null
      ? []
      : [diskNote(end), `Before this, it had ${appliedText(end.previous.applied)}.`];

  const steps = [
    ...stepAt(end, ...notes),
    ...stepsAt(receipts.slice(breakdown === null ? -1 : -RECEIPTS_MAX)),
    ...stepsAt([
      past.findLast(({ change }) => changesLog(change)),
      past.findLast(({ change }) => change.keys.length > 0),
      past.findLast(({ change }) => change.deleted.length > 0),
      past.findLast(isElection),
      past.findLast(isRestart),
      past.findLast((moment) => actionsOf(moment, 'snapshot').length > 0),
      rule === 'apply order' ? past.findLast((moment) => actionsOf(moment, 'apply').length > 0) : null,
      compaction,
      isReceipt(end) ? end.arrival.sender : null,
    ]),
    ...endangeredEntrySteps(history, end).map((step) => ({ ...step, isDanger: false })),
  ];

  const deed = HEADLINES.get(rule);
  const headline = deed === undefined ? `The run violated ${rule}` : `${end.node} ${deed}`;
  if (breakdown === null) return { steps, end, verdict: { headline } };
  return { steps, end, verdict: { headline, ...breakdown.verdict }, breakdown };
}
