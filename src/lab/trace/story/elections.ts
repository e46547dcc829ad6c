/** Finds the messages that made a server the leader, without knowing the protocol. */

import { joinWithAnd, pluralize } from '../../../base/english.ts';
import { messageName, messageText } from '../payloads.ts';
import { changesDisk, isEqual } from './disk-change.ts';
import { lastOfEach, stepAt, stepsAt, type Findings, type Step } from './findings.ts';
import { actionsOf, isElection, isReceipt, pastOf, type History, type Moment, type Receipt } from './history.ts';
import { code, diskNote, earlierDiskNote, timeOf } from './phrases.ts';

interface Election {
  readonly win: Moment;
  /** The winner's event that began this attempt. */
  readonly candidacy: Moment;
  /** The messages of the kind that decided it. */
  readonly votes: readonly Receipt[];
  /** The last message of each other kind and sender, such as those of Zab's earlier phases. */
  readonly others: readonly Receipt[];
}

const VOTES_MAX = 5;
const OTHERS_MAX = 5;
const RECENT_MAX = 12;
const CHAIN_MAX = 8;

export const kindOf = ({ arrival }: Receipt): string => messageName(arrival.action.message);
export const senderOf = ({ arrival }: Receipt): string => arrival.sender.node;

/** The candidacy and each voter's decision, with the disks that they were based on. */
export function electionSteps(history: History, win: Moment): Step[] {
  const election = findElection(history, win);
  const { candidacy, votes, others } = election;
  const decision = ({ arrival: { sender } }: Receipt): Step[] => stepAt(sender, earlierDiskNote(sender));
  return [
    ...stepAt(win, ...tallyNotes(history, election)),
    ...votes.flatMap(decision),
    ...stepAt(candidacy, diskNote(candidacy)),
    ...stepsAt(votes.filter(({ arrival }) => arrival.isDuplicate || arrival.isLate)),
    // What the voters answered shows how the winner used the earlier phases.
    ...stepsAt(votes.map(({ arrival }) => arrival.sender.arrival?.sender).filter((asked) => asked?.node === win.node)),
    ...(hasPhases(history, election) ? earlierPhaseSteps(history, election) : []),
    ...stepsAt(others.filter(({ change, reported }) => changesDisk(change) || reported.length > 0)),
  ];
}

/** Whether the winner sent several kinds of messages before it won, as in Zab. */
function hasPhases(history: History, { win, candidacy, votes }: Election): boolean {
  const asked = pastOf(history, win.node, win).filter(
    ({ number }) => number >= candidacy.number && number < win.number,
  );
  const kinds = new Set(
    asked.flatMap((moment) => actionsOf(moment, 'send').map(({ message }) => messageName(message))),
  );
  for (const vote of votes) kinds.delete(kindOf(vote));
  return kinds.size > 1 || isReceipt(candidacy);
}

/** What the others told the winner before the last phase, and how it came by the values on its disk. */
function earlierPhaseSteps(history: History, { win, candidacy, others }: Election): Step[] {
  const past = pastOf(history, win.node, candidacy).slice(0, -1);
  const recent = past.slice(past.findLastIndex(({ event }) => event.type === 'start')).slice(-RECENT_MAX);
  const saves = [...candidacy.disk.keys.keys()].map((key) =>
    past.findLast(({ change }) => change.keys.some((each) => each.key === key)),
  );
  return stepsAt([
    ...others.map(({ arrival }) => arrival.sender),
    ...lastOfEach(recent.filter(isReceipt), kindOf).slice(-2),
    ...saves.slice(0, 3),
  ]);
}

export function explainTwoLeaders(history: History, end: Moment): Findings | null {
  const first = history.moments.find(
    (moment) => isElection(moment) && moment.epoch === end.epoch && moment.node !== end.node,
  );
  if (first === undefined) return null;

  const [one, other] = [findElection(history, first), findElection(history, end)];
  const steps = [
    ...[one, other].map((election): Step => ({
      moment: election.win,
      notes: tallyNotes(history, election),
      cites: 'lead',
      isDanger: lacksVotes(history, election),
    })),
    ...sharedVoterSteps(history, one, other),
    // No log decides who may win an epoch twice, so the disks are details.
    ...[one, other].flatMap((election) => [
      ...electionSteps(history, election.win).map(withNotesAsDetails),
      ...stepsAt(election.votes),
    ]),
    ...[one, other].flatMap((election) => (lacksVotes(history, election) ? earlierVotes(history, election) : [])),
  ];

  return { steps, end, verdict: { headline: `Two servers became the leader of epoch ${end.epoch}` } };
}

const withNotesAsDetails = (step: Step): Step => ({ ...step, notes: [], details: step.notes });

function findElection(history: History, win: Moment): Election {
  const past = pastOf(history, win.node, win);
  const since = past.findLastIndex((moment) => moment.event.type === 'start' || (moment !== win && isElection(moment)));
  const own = past.slice(Math.max(0, since));

  let root = win;
  for (let at: Moment = win, hops = 0; isReceipt(at) && hops < CHAIN_MAX; hops++) {
    at = at.arrival.sender;
    if (own.includes(at)) root = at;
  }

  // A timer that only repeats a message doesn't begin a new attempt.
  const calls = own.filter((moment) => moment.event.type === 'timer' && actionsOf(moment, 'send').length > 0);
  const saved = calls.findLast(({ change }) => changesDisk(change));
  const asked = actionsOf(root, 'send')[0]?.message;
  const original =
    own.find((moment) => actionsOf(moment, 'send').some(({ message }) => isEqual(message, asked))) ?? root;
  const begun = root === win ? (calls.at(-1) ?? own[0] ?? win) : original;
  const candidacy = saved !== undefined && saved.number > begun.number ? saved : begun;

  const received = own.filter(isReceipt).filter(({ number }) => number >= candidacy.number);
  const isVote = (receipt: Receipt): boolean => isReceipt(win) && kindOf(receipt) === kindOf(win);
  const others = lastOfEach(
    received.filter((receipt) => !isVote(receipt)),
    (receipt) => `${senderOf(receipt)} ${kindOf(receipt)}`,
  );

  const votes = received.filter(isVote);
  return {
    win,
    candidacy,
    votes: votes.length > VOTES_MAX ? lastOfEach(votes, senderOf) : votes,
    others: others.slice(-OTHERS_MAX),
  };
}

function tallyNotes({ trace }: History, { win, candidacy, votes }: Election): string[] {
  const senders = [...new Set(votes.map(senderOf))];
  if (!isReceipt(win)) return [];
  return [
    `Since ${timeOf(candidacy)}, it has received ${code(kindOf(win))} from ${joinWithAnd(senders)}. The cluster has ${pluralize(trace.servers.length, 'server')}.`,
  ];
}

/** Leaves out the answers to an earlier attempt. */
function currentVotes({ candidacy, votes }: Election): Receipt[] {
  return votes.filter(({ arrival: { sender } }) => (sender.arrival?.sender ?? sender).number >= candidacy.number);
}

/** Whether the winner and the servers that answered this attempt are no majority. */
function lacksVotes({ trace }: History, election: Election): boolean {
  return 2 * new Set([election.win.node, ...currentVotes(election).map(senderOf)]).size <= trace.servers.length;
}

function earlierVotes(history: History, { win, candidacy }: Election): Step[] {
  const earlier = pastOf(history, win.node, candidacy).filter(isReceipt);
  return stepsAt(
    lastOfEach(
      earlier.filter((receipt) => isReceipt(win) && kindOf(receipt) === kindOf(win)),
      senderOf,
    ),
  );
}

/** For each server that took part in both elections, finds what happened to it in between. */
function sharedVoterSteps(history: History, one: Election, other: Election): Step[] {
  return history.trace.servers.flatMap((server) => {
    const parts = [one, other].flatMap((election) => {
      const { win, candidacy } = election;
      const vote = currentVotes(election).find((each) => senderOf(each) === server)?.arrival;
      if (server === win.node) return [{ moment: candidacy, action: actionsOf(candidacy, 'send')[0] }];
      return vote === undefined ? [] : [{ moment: vote.sender, action: vote.action }];
    });

    const [first, second] = parts.sort((a, b) => a.moment.number - b.moment.number);
    if (first?.action === undefined || second?.action === undefined) return [];

    const between = pastOf(history, server, second.moment)
      .filter(({ number }) => number > first.moment.number)
      .slice(0, -1);
    const note = `At ${timeOf(first.moment)}, it sent ${code(messageText(first.action.message))} to ${first.action.to}.`;
    const isDeciding = (message: unknown): boolean =>
      [one, other].some(({ win }) => isReceipt(win) && isEqual(win.arrival.action.message, message));
    const isDanger = [first, second].every(
      ({ moment, action }) => moment === one.candidacy || moment === other.candidacy || isDeciding(action?.message),
    );
    if (!isDanger) return [];
    return [
      { moment: second.moment, notes: [note, earlierDiskNote(second.moment)], isDanger },
      ...stepsAt(between.filter(({ change, reported }) => change.keys.length + reported.length > 0).slice(-3)),
      ...stepsAt(lastOfEach(between.filter(isReceipt), kindOf).slice(-2)),
    ];
  });
}
