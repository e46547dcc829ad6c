/** Follows one entry through a run: where it's stored, committed, and lost. */
import { countCopies, type TrackedEntry } from './copies.ts';
import { electionSteps, kindOf, senderOf } from './elections.ts';
import { lastOfEach, stepAt, stepsAt, type Step } from './findings.ts';
import { isElection, isReceipt, pastOf, type History, type Moment } from './history.ts';
import { code, diskNote } from './phrases.ts';

const COPIES_MAX = 3;

const isCompaction = ({ change }: Moment): boolean => change.compacted.length > 0 && change.deleted.length === 0;

/** `commit` is where a server applied the entry, or told the client that it succeeded. */
export function entrySteps(history: History, entry: TrackedEntry, commit: Moment, end: Moment, cites: 'apply' | 'reply'): Step[] {
  const moments = history.moments.slice(0, end.number);
  const { notes, isMinority } = countCopies(history, entry, commit);
  const had = ({ previous }: Moment): boolean => previous !== null && entry.isOn(previous.disk);

  const stores = moments.filter((moment) => moment.number <= commit.number && entry.isOn(moment.disk) && !had(moment));
  const losses = moments.filter((moment) => had(moment) && entry.isMissingFrom(moment.disk) && !isCompaction(moment));
  const [lateLoss] = losses.filter(({ number }) => number > commit.number);
  const shownLosses = [...losses.filter(({ number }) => number <= commit.number).slice(-2), ...(lateLoss === undefined ? [] : [lateLoss])];
  const usurper = moments.slice(commit.number).find((moment) => isElection(moment) && entry.isMissingFrom(moment.disk));
  // Once a leader lacks the entry, more losses are only the consequence.
  const moreLosses = losses.filter(({ number }) => number > commit.number && number < (usurper ?? end).number).slice(1, COPIES_MAX);
  const lacked = entry.index === null ? entry.name : `${entry.name} as entry ${entry.index}`;
  const ending = `but it lacks ${lacked}, which ${commit.node} has ${cites === 'apply' ? 'applied' : 'confirmed'}`;

  return [
    { moment: commit, notes, cites, isDanger: isMinority },
    ...[...shownLosses, ...moreLosses].map((moment): Step => ({
      moment,
      notes: countCopies(history, entry, moment).notes,
      cites: 'persist',
      isDanger: moment.number > commit.number,
    })),
    ...(usurper === undefined ? [] : [{ moment: usurper, ending, notes: [], cites: 'lead' as const, isDanger: true }]),
    ...stepsAt([...stores.slice(0, COPIES_MAX), stores.findLast(({ node }) => node === commit.node)]),
    ...(isMinority ? evidenceSteps(history, commit) : []),
    ...(usurper === undefined || isMinority || countCopies(history, entry, usurper).isMinority ? [] : electionSteps(history, usurper)),
  ];
}

/** Finds what a server had to go by when it committed an entry that too few had stored. */
function evidenceSteps(history: History, commit: Moment): Step[] {
  if (!isReceipt(commit)) return [];
  const alike = pastOf(history, commit.node, commit)
    .filter(isReceipt)
    .filter((receipt) => kindOf(receipt) === kindOf(commit));
  const { sender } = commit.arrival;
  const before = alike.findLast((receipt) => receipt !== commit && senderOf(receipt) === sender.node);
  const others = commit.epoch === null ? [] : lastOfEach(alike, senderOf).filter((receipt) => receipt !== commit);
  return [
    ...stepAt(sender, diskNote(sender)),
    ...stepAt(before),
    ...others.flatMap((receipt) =>
      stepAt(receipt, `This is its last ${code(kindOf(receipt))} from ${senderOf(receipt)} before it commits.`),
    ),
  ];
}
