/**
 * I-LIVE, bounded liveness: within a time limit after the last fault has ended there is one leader, and every live
 * server is in BROADCAST. From then on each client call is answered within that limit, possibly with an error. No
 * server is silent for so long that a client gives up the connection, because a client that only loses calls is never
 * answered. Every proposal of the leader is committed, whether or not a client waits for it: a reconfiguration without
 * a quorum of its new members would block all later writes.
 *
 * The limit is shorter if every server was in an election when the fault ended, because no attempt can then be waiting
 * out an older initLimit. That limit also applies in events, because votes may circulate in almost no time. The shorter
 * limit also applies if every running server had already joined a leader. If a stable ensemble runs out of zxids before
 * the deadline, the limit starts again.
 *
 * A `calm` note says that everything is healed and started; a later fault cancels it. The property is checked at the
 * deadline. An ensemble may be stuck if its live servers aren't a quorum of the voters, because the others refused to
 * start (I-BOOT's concern) or ended by themselves. The report then says so and nothing is checked. Exercised by a
 * deadline, or an end of the run, at which the ensemble is stable.
 */

import { faultEffectOf } from '../../actions/action-effect.ts';
import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import { counterOf, epochOf, type Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import { shortTimeText } from '../../text/time.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { sidOfNode, type GhostState, type ServerGhost } from '../ghost/ghost.ts';
import { describeLivelock, type Livelock } from '../ghost/livelock.ts';
import type { LivenessState } from '../ghost/liveness-state.ts';
import { awaitsPendingVoters } from '../ghost/unbacked-configs.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  /**
   * At the deadline, one of three failures: the live servers `sids` have no leader or several, one has not joined, or a
   * call is unanswered.
   */
  | {
      readonly property: 'I-LIVE';
      readonly kind: 'no-leader' | 'several-leaders';
      readonly operands: { readonly calmAt: number; readonly sids: readonly number[] };
    }
  | {
      readonly property: 'I-LIVE';
      readonly kind: 'not-joined';
      readonly operands: { readonly calmAt: number; readonly sid: number; readonly zabState: string };
    }
  | {
      readonly property: 'I-LIVE';
      readonly kind: 'unanswered';
      readonly operands: { readonly calmAt: number; readonly client: string; readonly call: number };
    }
  | {
      readonly property: 'I-LIVE';
      readonly kind: 'silent';
      readonly operands: { readonly calmAt: number; readonly client: string; readonly sid: number };
    }
  /** The leader `sid` proposed `zxid` earlier than the limit allows, and it is still not committed. */
  | {
      readonly property: 'I-LIVE';
      readonly kind: 'unfinished';
      readonly operands: { readonly calmAt: number; readonly sid: number; readonly zxid: Zxid };
    }
  /** A livelock, reported at any time: the servers outvote each other forever, which no fault can justify. */
  | { readonly property: 'I-LIVE'; readonly kind: 'circling'; readonly operands: Livelock };

export const livenessInvariant = defineInvariant({
  id: 'I-LIVE',
  statement: 'once faults stop, a leader is elected, every running server joins it, and every request completes',
  exercisedBy: 'the run continues for a while after the last fault',
  memory: null,
  types: ['calm', 'acted', 'client-state', 'node-down', 'state', 'left-role'],
  onNote: checkNote,
  atDeadline: checkDeadline,
  atEnd: checkEnd,
  sentence,
});

function checkNote(check: CheckState, note: EventNote, where: NoteOrigin): Finding | null {
  const { live, ghost } = check;
  if (note.type === 'calm') {
    live.calmAt = where.at;
    live.phase = 'settling';
    live.backoffUs = ghost.reader?.voteBackoffUs() ?? 0;
    const resumesAt = where.at + live.backoffUs;
    live.settledBy = (live.waitsForTcp ? resumesAt : where.at) + live.withinUs;
    const isElecting =
      areAllElecting(ghost) && !hasTwoVoters(ghost) && isNextEpochNew(ghost) && !mayElectOnLostZxid(ghost);
    live.ledEpoch = haveAllJoinedLeader(ghost) ? ghost.maxEstablished : -1;
    live.deadline =
      isElecting || live.ledEpoch !== -1 ? Math.min(resumesAt + live.electionUs, live.settledBy) : live.settledBy;
    live.lastEvent = isElecting ? where.event + live.electionEvents : Infinity;
    live.excuse = null;
  } else if (note.type === 'acted' && note.applied && faultEffectOf(note.action) === 'fault') {
    live.calmAt = -1;
    live.phase = 'faults';
    live.deadline = Infinity;
    live.lastEvent = Infinity;
  } else if (note.type === 'node-down') {
    if (live.phase === 'settling' && live.deadline < live.settledBy) dropShortLimits(live);
  } else if (note.type === 'state') {
    // A server has lost its leader, or has failed to establish itself as leader. The others may wait for it until they
    // time out.
    if (live.phase === 'settling' && note.state === 'LOOKING' && hasRole(ghost.servers[where.node])) {
      dropShortTimeLimit(live);
    }
  } else if (note.type === 'left-role') {
    if (live.phase === 'settling' && isRolloverOfStableEnsemble(check, where.node)) restartTimeLimit(live, where.at);
  } else if (note.type === 'client-state') {
    return live.phase === 'stable' ? checkSilence(ghost, note, where, live.calmAt) : null;
  }
  return null;
}

/**
 * Drops the shorter liveness limits when a server that was asked to stop exits only after the faults have ended. Others
 * may still vote for it and then time out waiting for it.
 */
function dropShortLimits(live: LivenessState): void {
  dropShortTimeLimit(live);
  live.lastEvent = Infinity;
}

/**
 * Drops the shorter time limit but keeps the limit on events, because votes and roles may change forever in almost no
 * virtual time.
 */
function dropShortTimeLimit(live: LivenessState): void {
  live.ledEpoch = -1;
  live.deadline = live.settledBy;
}

/**
 * Whether this server is the leader, has used up its epoch's zxids (BCAST-01), and had been joined by every running
 * server.
 */
function isRolloverOfStableEnsemble(check: CheckState, node: number): boolean {
  const { ghost } = check;
  const leader = leaderOf(ghost);
  if (leader?.node !== node || ghost.reader === null || epochOf(leader.lastBroadcast) !== leader.currentEpoch) {
    return false;
  }
  return counterOf(leader.lastBroadcast) + 1 >= ghost.reader.spec.zoo.maxCounter && findInstability(check) === null;
}

/** The ensemble has met its limit, and the next election gets one of its own. */
function restartTimeLimit(live: LivenessState, at: number): void {
  live.settledBy = Math.max(live.settledBy, at + live.withinUs);
  dropShortLimits(live);
}

function checkEnd(check: CheckState, at: number): Finding | null {
  if (at >= check.live.deadline) return checkDeadline(check, at);
  if (check.live.phase === 'settling' && findInstability(check) === null) check.counts['I-LIVE'] += 1;
  return null;
}

/**
 * Whether every condition of the deadlines already holds: one leader, all servers joined, no unanswered call, no
 * uncommitted write.
 */
export function isEnsembleHealthy(check: CheckState): boolean {
  const { ghost } = check;
  // The cheapest test comes first, because a fault search calls this after every event.
  if (!ghost.clients.every((client) => client === undefined || client.calls.size === 0)) return false;
  return pendingProposalZxid(ghost) === -1 && findInstability(check) === null && findExemption(ghost) === null;
}

/** Checks liveness at the first event at or after the deadline. */
function checkDeadline(check: CheckState, at: number): Finding | null {
  const { live, ghost } = check;
  live.deadline = Infinity;
  live.lastEvent = Infinity;
  if (live.phase === 'stable') return checkCalls(check, at);

  if (at < live.settledBy) {
    live.deadline = live.settledBy;
    const found = findExemption(ghost) === null ? findInstability(check) : null;
    if (live.ledEpoch === -1) {
      return found?.kind === 'no-leader' && !haveVotersLeftLeadersRound(ghost) && !isVoteSplit(ghost) ? found : null;
    }
    return found?.kind === 'not-joined' && live.ledEpoch === ghost.maxEstablished ? found : null;
  }

  live.excuse = findExemption(ghost);
  if (live.excuse !== null) {
    live.phase = 'excused';
    return null;
  }

  const found = findInstability(check);
  if (found !== null) return found;

  check.counts['I-LIVE'] += 1;
  live.phase = 'stable';
  live.stableAt = at;
  trackPendingProposal(ghost, live, at);
  live.deadline = at + live.withinUs;
  return null;
}

function isLive(server: ServerGhost): boolean {
  return server.up && !server.refused;
}

function liveServers(servers: GhostState['servers']): ServerGhost[] {
  return servers.filter((server): server is ServerGhost => server !== undefined && isLive(server));
}

function hasRole(server: ServerGhost | undefined): boolean {
  return server !== undefined && server.state !== 'LOOKING';
}

/** Whether every running server is in an election. */
function areAllElecting({ servers }: GhostState): boolean {
  return servers.every((server) => server === undefined || !isLive(server) || server.state === 'LOOKING');
}

/**
 * Whether there are exactly two voters. If the follower then connects too early and gives up, the leader waits until
 * its timeout.
 */
function hasTwoVoters({ config }: GhostState): boolean {
  return config.verifier.voters.length === 2;
}

/**
 * Whether the next epoch will be new to every voter, because at least half of them have the highest acceptedEpoch. A
 * voter that had already accepted it wouldn't count as an ack (DISC-17), and the leader might wait until its timeout.
 */
function isNextEpochNew({ servers }: GhostState): boolean {
  const accepted = servers.flatMap((server) => (server?.isVoter === true ? [server.acceptedEpoch] : []));
  const newest = Math.max(...accepted);
  return accepted.filter((epoch) => epoch === newest).length * 2 >= accepted.length;
}

/**
 * Whether others may still vote for a server using a zxid that the server lost when it restarted. The last leader's
 * tree was at (epoch, 0), which no log contains. After a restart the server adopts such votes for itself (ELEC-17),
 * refuses the learners that are ahead of its disk (DISC-20), and waits for their acks until its timeout. The next round
 * has fresh votes.
 */
function mayElectOnLostZxid({ servers, epochs, maxEstablished }: GhostState): boolean {
  const leader = servers[epochs.get(maxEstablished)?.leader ?? -1];
  if (leader === undefined || leader.ledEpoch === maxEstablished) return false;
  const recovered = recoveredZxid(leader);
  return (
    epochOf(recovered) < maxEstablished &&
    servers.some((server) => server?.isVoter === true && recoveredZxid(server) > recovered)
  );
}

/**
 * Whether an elected leader lacks a quorum because its voters have moved on to a later round, in which they ignore its
 * votes (ELEC-18). It may have counted votes that a fault had delayed, or discarded a notification from that round
 * during its finalizeWait (ELEC-25). It then waits until its timeout.
 */
function haveVotersLeftLeadersRound({ servers, config, reader }: GhostState): boolean {
  if (reader === null) return false;
  const live = liveServers(servers);
  const sidsUpTo = (round: number): number[] =>
    live.filter(({ node }) => reader.election(node).state.logicalclock <= round).map(({ sid }) => sid);
  return live.some(
    ({ state, node }) =>
      state === 'LEADING' && !formsQuorum(config.verifier, sidsUpTo(reader.election(node).state.logicalclock)),
  );
}

/**
 * Whether some voters have accepted a leader, while the others took a better vote just before their finalizeWait ended
 * (ELEC-25), and neither side is a quorum. They stay apart until the leader's timeout.
 */
function isVoteSplit({ servers, config, reader }: GhostState): boolean {
  const live = liveServers(servers);
  const leader = live.find(({ state }) => state === 'LEADING');
  if (reader === null || leader === undefined) return false;

  const rivals = live
    .filter(({ state, node }) => state === 'LOOKING' && reader.election(node).state.proposal.leader !== leader.sid)
    .map(({ sid }) => sid);
  const supporters = live.map(({ sid }) => sid).filter((sid) => !rivals.includes(sid));
  return !formsQuorum(config.verifier, rivals) && !formsQuorum(config.verifier, supporters);
}

/** Zxid that a server reads from its disk at its start. */
function recoveredZxid({ lastLogged, snapshot }: ServerGhost): Zxid {
  return Math.max(lastLogged, snapshot);
}

/**
 * Whether there is exactly one leader, every running server has joined it, and together they form a quorum. A server
 * that is still in an election may have outdated votes.
 */
function haveAllJoinedLeader({ servers, config }: GhostState): boolean {
  const live = liveServers(servers);
  return (
    live.every(({ zabState }) => zabState === 'BROADCAST') &&
    live.filter(({ state }) => state === 'LEADING').length === 1 &&
    formsQuorum(
      config.verifier,
      live.map(({ sid }) => sid),
    )
  );
}

function findExemption(ghost: GhostState): CheckState['live']['excuse'] {
  const { servers, config, reader } = ghost;
  // Servers with different member lists may each have a quorum of their own, or none.
  const lists = new Set(
    servers.flatMap((server) => (server !== undefined && isLive(server) ? [String(server.editedVoters)] : [])),
  );
  if (lists.size > 1) return 'different-members';
  if (reader?.haveSettingsConflict() === true) return 'conflicting-settings';

  // A server that knows a pending configuration takes part only with a quorum of that one too.
  const live = liveServers(servers);
  const sids = live.map(({ sid }) => sid);
  const unblocked = live.filter(({ node }) => !awaitsPendingVoters(ghost, node, sids)).map(({ sid }) => sid);
  if (formsQuorum(config.verifier, unblocked)) return null;
  return servers.some((server) => server?.isVoter === true && server.refused) ? 'refused-to-start' : 'no-quorum';
}

function findInstability({ ghost, live: { calmAt } }: CheckState): Finding | null {
  const live = liveServers(ghost.servers);
  const leaders = live.filter(isLeading);
  if (leaders.length !== 1) {
    const sids = (leaders.length === 0 ? live : leaders).map(({ sid }) => sid);
    return {
      property: 'I-LIVE',
      kind: leaders.length === 0 ? 'no-leader' : 'several-leaders',
      operands: { calmAt, sids },
    };
  }

  for (const server of live) {
    if (server.zabState === 'BROADCAST') continue;
    return { property: 'I-LIVE', kind: 'not-joined', operands: { calmAt, sid: server.sid, zabState: server.zabState } };
  }

  return null;
}

/** A ping is queued behind the session's other requests, so silence means that the session is stuck. */
function checkSilence(
  ghost: GhostState,
  { why, server }: NoteOf<'client-state'>,
  { node }: NoteOrigin,
  calmAt: number,
): Finding | null {
  if (why !== 'read-timeout' || server === null) return null;
  const client = ghost.clients[node]?.name ?? '';
  return { property: 'I-LIVE', kind: 'silent', operands: { calmAt, client, sid: sidOfNode(ghost, server) } };
}

/** Calls of a client are answered in order, so only its oldest one needs a check. */
function checkCalls({ ghost, live }: CheckState, at: number): Finding | null {
  let next = at + live.withinUs;
  for (const client of ghost.clients) {
    if (client === undefined) continue;
    for (const [call, madeAt] of client.calls) {
      const dueAt = Math.max(madeAt, live.stableAt) + live.withinUs;
      if (dueAt <= at) {
        return { property: 'I-LIVE', kind: 'unanswered', operands: { calmAt: live.calmAt, client: client.name, call } };
      }
      next = Math.min(next, dueAt);
      break;
    }
  }
  live.deadline = next;
  return checkProposal(ghost, live, at);
}

/**
 * Reports a proposal that the leader hasn't committed in time. It has its own timer, because client calls may be
 * checked more often.
 */
function checkProposal(ghost: GhostState, live: LivenessState, at: number): Finding | null {
  const { proposed: zxid, proposedBy, withinUs, calmAt } = live;
  if (at - proposedBy < withinUs) return null;

  trackPendingProposal(ghost, live, at);
  const leader = leaderOf(ghost);
  if (zxid === -1 || leader === undefined || leader.currentEpoch !== epochOf(zxid) || leader.lastCommit >= zxid) {
    return null;
  }

  return { property: 'I-LIVE', kind: 'unfinished', operands: { calmAt, sid: leader.sid, zxid } };
}

function trackPendingProposal(ghost: GhostState, live: LivenessState, at: number): void {
  live.proposed = pendingProposalZxid(ghost);
  live.proposedBy = at;
}

function leaderOf({ servers }: GhostState): ServerGhost | undefined {
  return servers.find((server) => server !== undefined && isLive(server) && isLeading(server));
}

function isLeading({ state, zabState }: ServerGhost): boolean {
  return state === 'LEADING' && zabState === 'BROADCAST';
}

/** Latest uncommitted proposal of the leader; -1 for none. */
function pendingProposalZxid(ghost: GhostState): Zxid {
  const { lastBroadcast = -1, lastCommit = -1, currentEpoch = -1 } = leaderOf(ghost) ?? {};
  return epochOf(lastBroadcast) === currentEpoch && lastBroadcast > lastCommit ? lastBroadcast : -1;
}

function sentence(f: Finding, w: NameLookup): string {
  if (f.kind === 'circling') return describeLivelock(f.operands, w);
  const since = `even though the last fault ended at ${shortTimeText(f.operands.calmAt)}`;
  switch (f.kind) {
    case 'no-leader':
      return `the running servers (${w.servers(f.operands.sids)}) still have no leader, ${since}`;
    case 'several-leaders':
      return `several servers (${w.servers(f.operands.sids)}) are still acting as leader, ${since}`;
    case 'not-joined':
      return `${w.server(f.operands.sid)} is stuck in ${f.operands.zabState} and hasn't joined the leader, ${since}`;
    case 'unanswered':
      return `${f.operands.client} never got a reply to a request, ${since}`;
    case 'unfinished':
      return `the leader, ${w.server(f.operands.sid)}, never committed its proposal ${w.zxid(f.operands.zxid)}, ${since}`;
    case 'silent':
      return `${f.operands.client} timed out waiting for ${w.server(f.operands.sid)}, ${since}`;
    default:
      return unreachable(f);
  }
}
