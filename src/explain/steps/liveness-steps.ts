/** I-LIVE only notices that a deadline has passed. These steps and sentences say what is stuck, and what that costs. */

import { joinWithAnd, pluralize } from '../../base/english.ts';
import { epochOf } from '../../base/zxid.ts';
import { currentServers, nodeOfSid, serverView, type ServerView } from '../../ensemble/views.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import { shortTimeText } from '../../text/time.ts';
import { configIn } from '../../zookeeper/zab/quorum-config.ts';
import { stepPosition, STEP_WEIGHTS, subjectAndVerb, type StepCandidate } from './candidate.ts';
import { listStuckProposals, type ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType } from './history.ts';

/** Returns the server that hasn't joined the leader because it has won an election itself. */
export function findStuckWinner({ violation, ensemble, servers: [node] }: ViolationEvidence): ServerView | undefined {
  if (violation.property !== 'I-LIVE' || violation.kind !== 'not-joined' || node === undefined) return undefined;

  const server = serverView(ensemble, node);
  return server.state === 'LEADING' ? server : undefined;
}

/** Returns a step for the first server that rejected the stuck winner's epoch. */
export function rejectedEpochSteps(evidence: ViolationEvidence): StepCandidate[] {
  const { history, names } = evidence;
  const winner = findStuckWinner(evidence);
  const win = winner && latestNote(history, 'elected', winner.node);
  if (winner === undefined || win === undefined) return [];

  const refusal = notesOfType(history, 'epoch-refused').find(
    ({ node, event }) => event > win.event && latestNote(history, 'elected', node, event)?.note.leader === winner.sid,
  );
  if (refusal === undefined) return [];

  const { epoch, accepted } = refusal.note;
  const title = `${names.node(refusal.node)} rejects ${winner.name}'s epoch ${epoch}, because it has already accepted epoch ${accepted}`;
  const servers = [refusal.node, winner.node];
  return [{ ...stepPosition(refusal), kind: 'election', weight: STEP_WEIGHTS.direct, title, sentences: [], servers }];
}

/** Returns a title for the violation where the invariant's own sentence would mislead, or else null. */
export function livenessTitle(evidence: ViolationEvidence): string | null {
  const { names } = evidence;
  const winner = findStuckWinner(evidence);
  const leader = winner && listLeaders(evidence)[0];
  if (winner !== undefined && leader !== undefined) {
    return `${winner.name} is still trying to lead, so it hasn't joined ${leader.name}, the leader of epoch ${leader.currentEpoch}`;
  }

  const [oldest, ...blocked] = listStuckProposals(evidence);
  if (oldest === undefined || blocked.length === 0) return null;

  const later = pluralize(blocked.length, 'later proposal');
  return `${names.node(oldest.node)} still hasn't committed ${names.zxid(oldest.note.zxid)}, which blocks ${later}`;
}

/** Says what the violation costs clients, unless its title already does. */
export function livenessSentences(evidence: ViolationEvidence): string[] {
  const { violation } = evidence;
  if (violation.property !== 'I-LIVE') return [];

  if (violation.kind === 'no-leader' || violation.kind === 'not-joined') {
    return outageSentences(evidence, violation.operands.calmAt);
  }

  if (violation.kind === 'several-leaders') return deposedLeaderSentences(evidence);
  return stuckProposalSentences(evidence);
}

function listRunning({ ensemble }: ViolationEvidence): ServerView[] {
  return currentServers(ensemble)
    .map(({ node }) => serverView(ensemble, node))
    .filter(({ power }) => power === 'up');
}

function listLeaders(evidence: ViolationEvidence): ServerView[] {
  return listRunning(evidence).filter(({ state, zabState }) => state === 'LEADING' && zabState === 'BROADCAST');
}

function outageSentences(evidence: ViolationEvidence, calmAt: number): string[] {
  const { history, names, ensemble, violation } = evidence;
  const idle = listRunning(evidence).flatMap(({ node, serving }) => (serving ? [] : node));
  if (idle.length === 0) return [];

  const changes = idle.flatMap((node) => [latestNote(history, 'serving', node), latestNote(history, 'node-up', node)]);
  const since = Math.max(calmAt, ...changes.flatMap((change) => change?.at ?? []));
  const subject = subjectAndVerb(idle, names, "hasn't", "haven't");
  const service = ensemble.spec.zoo.readOnlyModeEnabled ? 'accept writes' : 'serve clients';
  return [`${subject} been able to ${service} for the last ${shortTimeText(violation.at - since)}.`];
}

function deposedLeaderSentences(evidence: ViolationEvidence): string[] {
  const leaders = listLeaders(evidence);
  const newest = Math.max(...leaders.map(({ currentEpoch }) => currentEpoch));
  return leaders
    .filter(({ currentEpoch, serving }) => serving && currentEpoch < newest)
    .map(({ name }) => `${name} still serves clients, but they can't see any write of epoch ${newest}.`);
}

function stuckProposalSentences(evidence: ViolationEvidence): string[] {
  const { history, names, ensemble } = evidence;
  const [oldest] = listStuckProposals(evidence);
  if (oldest === undefined) return [];

  const { zxid, txn } = oldest.note;
  const cost = `Proposals commit in order, so no later write of epoch ${epochOf(zxid)} can succeed before it.`;
  const verifier = configIn(txn)?.verifier;
  const copies = notesOfType(history, 'logged').filter(({ note }) => note.zxid === zxid);
  const hasLogged = (sid: number): boolean => copies.some(({ node }) => node === nodeOfSid(ensemble, sid));
  if (verifier === undefined || formsQuorum(verifier, verifier.voters.filter(hasLogged))) return [cost];

  const missing = verifier.voters.filter((sid) => !hasLogged(sid));
  const observers = listRunning(evidence).flatMap(({ sid, state }) => (state === 'OBSERVING' ? sid : []));
  const quorum = `a quorum of the new voters (${names.servers(verifier.voters)})`;
  const reason = missing.every((sid) => observers.includes(sid)) ? ', because observers get no proposals' : '';
  return [
    `${names.zxid(zxid)} needs ${quorum}, but ${joinWithAnd(missing.map(names.server))} never logged it${reason}.`,
    cost,
  ];
}
