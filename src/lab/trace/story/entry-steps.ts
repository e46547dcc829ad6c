/** Follows one entry through a run: where it's stored, committed, and lost. */

import { countCopies, type TrackedEntry } from './copies.ts';
import { electionSteps } from './elections.ts';
import { evidenceSteps } from './evidence.ts';
import { asRoutine, stepAt, stepsAt, type Step } from './findings.ts';
import { isElection, pastOf, type History, type Moment } from './history.ts';
import { earlierDiskNote } from './phrases.ts';

const COPIES_MAX = 3;

/** `commit` is where a server applied the entry, or told the client that it succeeded. */
export function entrySteps(
  history: History,
  entry: TrackedEntry,
  commit: Moment,
  end: Moment,
  cites: 'apply' | 'reply',
): Step[] {
  const before = history.moments.slice(0, commit.number);
  const after = history.moments.slice(commit.number, end.number);
  const { notes, isMinority } = countCopies(history, entry, commit);
  const stores = before.filter(
    ({ disk, previous }) => entry.isOn(disk) && (previous === null || !entry.isOn(previous.disk)),
  );

  // Once a leader lacks the entry, more losses are only the consequence.
  const leader = findLeaderWithout(entry, after);
  const lateLosses = after
    .filter((moment) => loses(moment, entry))
    .filter(({ number }, i) => i === 0 || number < (leader ?? end).number);
  const losses = [...before.filter((moment) => loses(moment, entry)).slice(-2), ...lateLosses.slice(0, COPIES_MAX)];
  const lossStep = (moment: Moment): Step => {
    const isDanger = moment.number > commit.number;
    const details = moment.event.type === 'start' ? [] : [earlierDiskNote(moment)];
    return {
      moment,
      notes: [...(isDanger ? details : []), ...countCopies(history, entry, moment).notes],
      details,
      cites: 'persist',
      isDanger,
    };
  };

  const steps: Step[] = [
    { moment: commit, notes, cites, isDanger: isMinority, isRoutine: !isMinority },
    ...losses.map(lossStep),
    ...asRoutine(stepsAt([...stores.slice(0, COPIES_MAX), stores.findLast(({ node }) => node === commit.node)])),
    ...(isMinority ? evidenceSteps(history, entry, commit) : []),
    ...lateLosses.slice(0, 1).flatMap((loss) => formerLeaderSteps(history, loss)),
  ];
  if (leader === undefined) return steps;

  const lacked = entry.index === null ? entry.name : `${entry.name} as entry ${entry.index}`;
  const ending = `but it lacks ${lacked}, which ${commit.node} has ${cites === 'apply' ? 'applied' : 'confirmed'}`;

  // In Zab, a new leader replaces its followers' logs before it reports that it leads.
  const wasLostAnyway =
    isMinority ||
    lateLosses.some(({ number, arrival }) => number < leader.number && arrival?.sender.node !== leader.node);
  return [
    ...steps,
    { moment: leader, ending, notes: [], cites: 'lead', isDanger: true },
    ...(wasLostAnyway ? [] : electionSteps(history, leader)),
  ];
}

function loses({ previous, disk, change }: Moment, entry: TrackedEntry): boolean {
  const isCompaction = change.compacted.length > 0 && change.deleted.length === 0;
  return previous !== null && entry.isOn(previous.disk) && entry.isMissingFrom(disk) && !isCompaction;
}

/** If a loss came from a server that a later leader had replaced, finds whether that server had heard of it. */
function formerLeaderSteps(history: History, loss: Moment): Step[] {
  const sender = loss.arrival?.sender;
  const latest = history.moments.slice(0, loss.number).findLast(isElection);
  if (sender === undefined || latest === undefined || sender.epoch === null || sender.node === latest.node) return [];

  // In Zab, the next leader replaces its followers' logs before it reports that it leads.
  if (history.moments.slice(loss.number).find(isElection)?.arrival?.sender === loss) return [];

  const news = pastOf(history, sender.node, sender).find(
    ({ number, change }) => number > latest.number && change.keys.length > 0,
  );
  return [
    ...stepAt(loss, `${sender.node} last won epoch ${sender.epoch}, and ${latest.node} has won epoch ${latest.epoch}.`),
    ...stepAt(news),
  ];
}

/** A Paxos leader may win without an entry, and then recover it. */
function findLeaderWithout(entry: TrackedEntry, moments: readonly Moment[]): Moment | undefined {
  const recovers = (win: Moment): boolean => {
    const later = moments.filter(({ number }) => number > win.number);
    const next = later.find((moment) => isElection(moment) || (moment.node === win.node && entry.isOn(moment.disk)));
    return next !== undefined && !isElection(next);
  };
  return moments.find((moment) => isElection(moment) && entry.isMissingFrom(moment.disk) && !recovers(moment));
}
