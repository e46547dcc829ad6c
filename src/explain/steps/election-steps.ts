/**
 * Steps about leadership: who won an election and why, who led an epoch first, and why a server keeps giving up its
 * role.
 */

import { pluralize } from '../../base/english.ts';
import { type NameLookup } from '../../ensemble/names.ts';
import { nodeOfSid } from '../../ensemble/views.ts';
import { describeLeaveReason } from '../../text/narration/left-role.ts';
import type { VoteOperands } from '../../zookeeper/zab/note.ts';
import { subjectAndVerb, stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import type { ViolationEvidence } from './evidence.ts';
import { endOfLeaving, notesOfType, latestNote, type RecordedNoteOf, type RunHistory } from './history.ts';
import { findStuckWinner } from './liveness-steps.ts';

/** Invariants that are about the leader itself, so its election is part of the cause. */
const LEADER_INVARIANTS: readonly string[] = ['I-LOSS', 'I-LEAD'];

export function electionSteps(evidence: ViolationEvidence): StepCandidate[] {
  const { history, ensemble, servers, violation } = evidence;
  const [server = -1] = servers;
  const leader = nodeOfSid(ensemble, latestNote(history, 'elected', server)?.note.leader ?? -1);
  const wins = notesOfType(history, 'elected').filter(({ node, note }) => nodeOfSid(ensemble, note.leader) === node);
  const win = wins.findLast(({ node }) => node === leader) ?? wins.at(-1);
  const isFirst = win === wins[0];
  const isAboutWinner = LEADER_INVARIANTS.includes(violation.property) || findStuckWinner(evidence) !== undefined;
  const weight = isAboutWinner ? STEP_WEIGHTS.direct : isFirst ? STEP_WEIGHTS.background : STEP_WEIGHTS.related - 1;
  return [
    ...(win === undefined ? [] : [electionStep(evidence, win, weight)]),
    ...rivalLeaderSteps(evidence),
    ...leftRoleSteps(evidence),
  ];
}

function electionStep(evidence: ViolationEvidence, win: RecordedNoteOf<'elected'>, weight: number): StepCandidate {
  const { history, names, ensemble } = evidence;
  const since = latestNote(history, 'election-started', win.node, win.event)?.event ?? 0;
  const isDuring = ({ event }: { readonly event: number }): boolean => event >= since && event <= win.event;
  const duels = [
    ...notesOfType(history, 'vote-adopted').flatMap((each) =>
      isDuring(each) ? [{ winner: each.note.theirs, loser: each.note.mine }] : [],
    ),
    ...notesOfType(history, 'vote-kept').flatMap((each) =>
      isDuring(each) ? [{ winner: each.note.mine, loser: each.note.theirs }] : [],
    ),
  ].filter(
    ({ winner, loser }) => winner.leader === win.note.leader && loser.leader !== winner.leader && loser.leader >= 0,
  );

  // A new connection repeats a server's last vote, which may be for a leader from before it led, and would misstate
  // that leader's history.
  const isOutdated = ({ leader, peerEpoch }: VoteOperands): boolean =>
    peerEpoch < (latestNote(history, 'established', nodeOfSid(ensemble, leader), since)?.note.epoch ?? 0);

  // Compare with the losing candidate that has the longest log, because it best shows which transactions the winner may
  // lack.
  const [duel] = duels.filter(({ loser }) => !isOutdated(loser)).toSorted((a, b) => b.loser.zxid - a.loser.zxid);
  const quorum = latestNote(history, 'quorum-agrees', win.node, win.event);
  const isItsQuorum = quorum !== undefined && isDuring(quorum) && quorum.note.vote.leader === win.note.leader;
  const voters = isItsQuorum ? quorum.note.voters.map((sid) => nodeOfSid(ensemble, sid)) : [];
  const reason = duel === undefined ? null : voteComparisonReason(duel.winner, duel.loser);
  const votes = voters.length === 0 ? [] : [`${subjectAndVerb(voters, names, 'votes', 'vote')} for it.`];
  return {
    ...stepPosition(win),
    kind: 'election',
    weight,
    title: `${names.node(win.node)} wins the election`,
    sentences:
      duel === undefined
        ? votes
        : [`${voteText(duel.winner, names)} beats ${voteText(duel.loser, names)}${reason?.clause}.`],
    servers: [win.node, ...voters.filter((node) => node !== win.node)],
    callouts: [{ node: win.node, text: reason?.callout ?? 'Won the election' }],
  };
}

function voteText({ leader, peerEpoch, zxid }: VoteOperands, names: NameLookup): string {
  return `${names.server(leader)} (epoch ${peerEpoch}, zxid ${names.zxid(zxid)})`;
}

/**
 * Names the field that decided a comparison of votes. With a bug in the comparison, the winner may be worse in that
 * field.
 */
function voteComparisonReason(
  winner: VoteOperands,
  loser: VoteOperands,
): { readonly clause: string; readonly callout: string } {
  if (winner.peerEpoch < loser.peerEpoch) {
    return { clause: ', although its epoch is older', callout: 'Elected despite an older epoch' };
  }

  if (winner.peerEpoch > loser.peerEpoch) {
    return winner.zxid < loser.zxid
      ? { clause: ' because epochs are compared before zxids', callout: 'Elected on its epoch, despite an older log' }
      : { clause: ' because its epoch is newer', callout: 'Elected on its epoch' };
  }

  if (winner.zxid < loser.zxid) {
    return { clause: ', although its zxid is lower', callout: 'Elected despite an older log' };
  }

  if (winner.zxid > loser.zxid) return { clause: ' because its zxid is higher', callout: 'Elected on its zxid' };
  return winner.leader > loser.leader
    ? { clause: ' because the higher server ID breaks the tie', callout: 'Elected on its server ID' }
    : { clause: '', callout: 'Won the election' };
}

/**
 * Returns a step for the other leader: the first of two in the same epoch, the newer leader that an old one conflicts
 * with, or the last one that took over while an old one kept leading.
 */
function rivalLeaderSteps({ history, names, violation }: ViolationEvidence): StepCandidate[] {
  const { operands } = violation;
  const named =
    violation.property === 'I-LEAD' ? violation.operands.epoch : 'laterEpoch' in operands ? operands.laterEpoch : null;
  const established = notesOfType(history, 'established');
  const rival =
    named === null
      ? established.findLast((each) => isSplitBrain(history, each, findSittingLeader(history, each)))
      : established.find(({ note }) => note.epoch === named);
  if (rival === undefined) return [];

  const { epoch } = rival.note;
  const sitting = findSittingLeader(history, rival);
  return [
    {
      ...stepPosition(rival),
      kind: 'election',
      weight: STEP_WEIGHTS.subject,
      title: `${names.node(rival.node)} becomes the leader of epoch ${epoch}`,
      sentences:
        sitting === undefined
          ? []
          : [`${names.node(sitting.node)} still leads epoch ${sitting.note.epoch}, so there are two leaders.`],
      servers: [rival.node],
      callouts: [{ node: rival.node, text: `Became the leader of epoch ${epoch}` }],
    },
  ];
}

type Establishment = RecordedNoteOf<'established'>;

/** Returns another server that's an established leader when `next` becomes one. */
function findSittingLeader(history: RunHistory, next: Establishment): Establishment | undefined {
  return notesOfType(history, 'established').findLast(
    (each) => each.event < next.event && each.node !== next.node && endOfTerm(history, each) > next.event,
  );
}

function endOfTerm({ processes }: RunHistory, { node, event }: Establishment): number {
  return processes.servers.find((change) => change.node === node && change.event > event)?.event ?? Infinity;
}

/** A deposed leader often takes a while to notice. That's worth a step only if something commits meanwhile. */
function isSplitBrain(history: RunHistory, next: Establishment, sitting: Establishment | undefined): boolean {
  if (sitting === undefined) return false;
  const end = endOfTerm(history, sitting);
  return notesOfType(history, 'committed').some(({ event }) => event > next.event && event < end);
}

/**
 * Returns a step that says why a stuck server last left its role. If it left repeatedly for that reason, the step is
 * the first of those times.
 */
function leftRoleSteps({ history, names, servers, violation }: ViolationEvidence): StepCandidate[] {
  if (violation.property !== 'I-LIVE' && !(violation.property === 'I-STUCK' && violation.kind === 'no-leader')) {
    return [];
  }

  const left = notesOfType(history, 'left-role').filter(
    ({ node, note }) => servers.includes(node) && note.why !== 'stopped',
  );
  const calm = notesOfType(history, 'calm').at(-1)?.event ?? 0;
  const recent = left.filter(({ event }) => event >= calm);

  // A winner's reason says more about why nobody leads than its followers' lost connections do.
  const leading = violation.property === 'I-STUCK' ? recent.findLast(({ note }) => note.role === 'LEADING') : undefined;
  const last = leading ?? recent.at(-1);
  const own = left.filter(({ node, event }) => node === last?.node && event <= last.event);
  const repeats = own.slice(own.findLastIndex(({ note }) => note.why !== last?.note.why) + 1);
  const [first] = repeats;
  if (first === undefined) return [];

  const title = `${names.node(first.node)} ${first.note.role === 'LEADING' ? 'steps down' : 'leaves its leader'}`;
  const again = repeats.length === 1 ? [] : [`This happens ${pluralize(repeats.length - 1, 'more time')}.`];
  const sentences = [`It gives up because ${describeLeaveReason(first.note)}.`, ...again];
  const until = endOfLeaving(history, first);
  return [
    {
      ...stepPosition(first),
      until,
      kind: 'election',
      weight: STEP_WEIGHTS.cause,
      title,
      sentences,
      servers: [first.node],
    },
  ];
}
