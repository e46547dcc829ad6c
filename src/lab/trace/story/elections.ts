/** Finds the messages that made a server the leader, without knowing the protocol. */
import { joinWithAnd, pluralize } from '../../../base/english.ts';
import { messageName, messageText } from '../payloads.ts';
import { changesDisk, isEqual } from './disk-change.ts';
import { lastOfEach, stepAt, stepsAt, type Findings, type Step } from './findings.ts';
import { actionsOf, isElection, isReceipt, pastOf, type History, type Moment, type Receipt } from './history.ts';
import { code, diskNote, diskText, timeOf } from './phrases.ts';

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
const CHAIN_MAX = 8;

export const kindOf = ({ arrival }: Receipt): string => messageName(arrival.action.message);
export const senderOf = ({ arrival }: Receipt): string => arrival.sender.node;

/** The candidacy and each voter's decision, with the disks that they were based on. */
export function electionSteps(history: History, win: Moment): Step[] {
  const election = findElection(history, win);
  const { candidacy, votes, others } = election;
  const decision = ({ arrival: { sender } }: Receipt): Step[] =>
    stepAt(sender, `Before this, its disk held ${diskText(sender.diskBefore)}.`);
  return [
    ...stepAt(win, ...tallyNotes(history, election)),
    ...votes.flatMap(decision),
    ...stepAt(candidacy, diskNote(candidacy)),
    ...stepsAt(votes.filter(({ arrival }) => arrival.isDuplicate || arrival.isLate)),
    // What the voters answered shows how the winner used the earlier phases.
    ...stepsAt(votes.map(({ arrival }) => arrival.sender.arrival?.sender).filter((asked) => asked?.node === win.node)),
    ...stepsAt(others.map(({ arrival }) => arrival.sender)),
  ];
}

export function explainTwoLeaders(history: History, end: Moment): Findings | null {
  const first = history.moments.find((moment) => isElection(moment) && moment.epoch === end.epoch && moment.node !== end.node);
  if (first === undefined) return null;

  const [one, other] = [findElection(history, first), findElection(history, end)];
  const steps = [
    ...[one, other].map((election): Step => ({ moment: election.win, notes: [], cites: 'lead', isDanger: lacksVotes(history, election) })),
    ...sharedVoterSteps(history, one, other),
    ...[one, other].flatMap(({ win, votes }) => [...electionSteps(history, win), ...stepsAt(votes)]),
    ...[one, other].flatMap((election) => (lacksVotes(history, election) ? earlierVotes(history, election) : [])),
  ];
  return { steps, end, verdict: { headline: `Two servers became the leader of epoch ${end.epoch}` } };
}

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
  const original = own.find((moment) => actionsOf(moment, 'send').some(({ message }) => isEqual(message, asked))) ?? root;
  const begun = root === win ? (calls.at(-1) ?? own[0] ?? win) : original;
  const candidacy = saved !== undefined && saved.number > begun.number ? saved : begun;

  const received = own.filter(isReceipt).filter(({ number }) => number >= candidacy.number);
  const isVote = (receipt: Receipt): boolean => isReceipt(win) && kindOf(receipt) === kindOf(win);
  const others = lastOfEach(
    received.filter((receipt) => !isVote(receipt)),
    (receipt) => `${senderOf(receipt)} ${kindOf(receipt)}`,
  );
  const votes = received.filter(isVote);
  return { win, candidacy, votes: votes.length > VOTES_MAX ? lastOfEach(votes, senderOf) : votes, others: others.slice(-OTHERS_MAX) };
}

function tallyNotes({ trace }: History, { win, candidacy, votes }: Election): string[] {
  const senders = [...new Set(votes.map(senderOf))];
  if (!isReceipt(win)) return [];
  return [
    `Since ${timeOf(candidacy)}, it has received ${code(kindOf(win))} from ${joinWithAnd(senders)}. The cluster has ${pluralize(trace.servers.length, 'server')}.`,
  ];
}

/** Whether the winner and the servers that answered this attempt are no majority. */
function lacksVotes({ trace }: History, { win, candidacy, votes }: Election): boolean {
  const answers = votes.filter(({ arrival: { sender } }) => (sender.arrival?.sender ?? sender).number >= candidacy.number);
  return 2 * new Set([win.node, ...answers.map(senderOf)]).size <= trace.servers.length;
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
    const parts = [one, other].flatMap(({ win, candidacy, votes }) => {
      const vote = votes.find((each) => senderOf(each) === server)?.arrival;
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
      { moment: second.moment, notes: [note], isDanger },
      ...stepsAt(between.filter(({ change, reported }) => change.keys.length + reported.length > 0).slice(-3)),
      ...stepsAt(lastOfEach(between.filter(isReceipt), kindOf).slice(-2)),
    ];
  });
}
