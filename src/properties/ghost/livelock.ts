/**
 * Detects a livelock: servers that outvote each other forever. If the order of votes is wrong, two votes may beat each
 * other. Notifications then circulate as fast as the servers can process them, and in coarse mode virtual time doesn't
 * advance.
 *
 * The repeating state is the servers' votes. The state of the whole world does not repeat, because each change of a
 * vote sends more notifications than are read meanwhile, so mailboxes and connections fill up.
 *
 * The rule: within one election round, servers returned to abandoned votes `VOTE_RETURNS_MAX` times in all. Meanwhile
 * no write was committed, no client was answered, and no server started, ended or changed its role. A correct run is
 * never flagged, however busy it is and however long it lacks a quorum: in one election round a correct server only
 * changes to a better vote, so no vote ever returns. Repeated notifications carry the same vote, a repeated election
 * has a round of its own, and writes, heartbeats and clients change no vote.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { pluralize } from '../../base/english.ts';
import { peek } from '../../base/parts.ts';
import { threadId } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { type NameLookup } from '../../ensemble/names.ts';
import { serverAt } from '../../ensemble/views.ts';
import type { World } from '../../kernel/world.ts';
import { timeSpanText } from '../../text/time.ts';
import type { Notification } from '../../zookeeper/zab/packet.ts';
import { QUORUM_PEER, WORKER_RECEIVER } from '../../zookeeper/zab/thread-kinds.ts';
import type { Vote } from '../../zookeeper/zab/vote.ts';

/** Description of a livelock. Averages are rounded to integers. */
export interface Livelock {
  /** Ids of the servers that outvote each other, ascending. A single server outvotes itself. */
  readonly servers: readonly number[];
  /** Type of the packets that circulate. */
  readonly packet: Notification['type'];
  /** Number of packets in one cycle of the livelock. */
  readonly packets: number;
  /** Number of events in one cycle of the livelock. */
  readonly events: number;
  /** Duration of one cycle in virtual microseconds; 0 if virtual time doesn't advance. */
  readonly us: number;
  /** The first event at which a server went back to a vote that it had abandoned. */
  readonly since: number;
}

/** State of the livelock detector. */
export interface LivelockDetector {
  /** Votes in each server's current election round, by node; null for a server that is not in an election. */
  readonly ballots: (Ballot | null)[];
  /** Current period without progress; null while no server has returned to an abandoned vote. */
  spell: Stall | null;
}

/** Votes of one server in its current election round. Immutable, so forks share it. */
interface Ballot {
  readonly vote: Vote;
  /**
   * Each distinct vote that the server has cast in this round (at most one per candidate), and how often it went back
   * to it.
   */
  readonly taken: readonly { readonly vote: Vote; readonly returns: number }[];
}

/** A period without progress, which starts when a server first goes back to an abandoned vote. */
interface Stall {
  readonly event: number;
  readonly at: number;
  /** Number of election notifications received since the period without progress began. */
  received: number;
  /** Time of the last event. */
  now: number;
  /** Number of consecutive events in which virtual time hasn't advanced. */
  still: number;
}

/**
 * Number of returns to abandoned votes that proves a livelock. Elections that finished despite a faulty vote ordering
 * had fewer than 300.
 */
const VOTE_RETURNS_MAX = 1000;
/** A server is part of the livelock only if it returns to votes at least a tenth as often as any other. */
const PARTICIPATION_RATIO = 10;

const LOOK_FOR_LEADER = threadId(QUORUM_PEER, 0);
const RECEIVER = threadId(WORKER_RECEIVER, 0);

export function makeLivelockDetector({ servers }: { readonly servers: readonly unknown[] }): LivelockDetector {
  return { ballots: servers.map(() => null), spell: null };
}

/** Copies the detector's memory for a fork of the world. */
export function copyLivelockDetector({ ballots, spell }: LivelockDetector): LivelockDetector {
  return { ballots: ballots.slice(), spell: spell === null ? null : { ...spell } };
}

/** Whether the detector must see the event. */
export function isRelevantToLivelock({ spell }: LivelockDetector, { thread }: World['record']): boolean {
  return spell !== null || thread === LOOK_FOR_LEADER;
}

/** Updates the detector from the latest event. Reports a livelock once, then starts counting again. */
export function observeLivelock(livelock: LivelockDetector, ensemble: Ensemble): Livelock | null {
  const { record } = ensemble.world;
  if (livelock.spell !== null) updateStall(livelock, livelock.spell, ensemble);
  if (record.thread !== LOOK_FOR_LEADER || !trackElection(livelock, ensemble, record.node)) return null;

  const circle = confirmLivelock(livelock, ensemble);
  if (circle !== null) resetDetector(livelock);
  return circle;
}

function updateStall(livelock: LivelockDetector, spell: Stall, { world: { record } }: Ensemble): void {
  spell.still = record.at === spell.now ? spell.still + 1 : 0;
  spell.now = record.at;
  if (record.thread === RECEIVER && record.input?.type === 'offer') spell.received += 1;
  if (notesOf(record).some(isProgress)) resetDetector(livelock);
}

/**
 * Whether the note shows progress. A server that starts or changes its role may bring the vote or the leader that ends
 * the livelock. A call that fails without a reply isn't progress.
 */
function isProgress(note: EventNote): boolean {
  if (note.type === 'client-returned') return note.zxid !== -1;
  return note.type === 'committed' || note.type === 'state' || note.type === 'node-down';
}

function resetDetector(livelock: LivelockDetector): void {
  livelock.ballots.fill(null);
  livelock.spell = null;
}

/** Whether the server has just returned to an abandoned vote. */
function trackElection(livelock: LivelockDetector, ensemble: Ensemble, node: number): boolean {
  const { world } = ensemble;
  const server = serverAt(ensemble, node);
  while (livelock.ballots.length <= node) livelock.ballots.push(null); // a server was added during the run
  const ballot = livelock.ballots[node] ?? null;
  const { stage, proposal, recvset } = peek(world.parts, server.refs.election);
  if (stage === 'idle') {
    if (ballot !== null) leaveRound(livelock, node);
    return false;
  }

  // Each change creates a new object, even if the vote is the same as before.
  return proposal !== ballot?.vote && trackVote(livelock, world, node, proposal, recvset.length === 0);
}

/**
 * Whether the server's new vote is one that it had abandoned. `isFirst` means that it hasn't counted any votes in this
 * election yet.
 */
function trackVote(livelock: LivelockDetector, world: World, node: number, proposal: Vote, isFirst: boolean): boolean {
  const ballot = livelock.ballots[node] ?? null;
  // A server that restarts its election under another configuration is in the same round again, and has counted no vote
  // yet.
  if (ballot === null || ballot.vote.electionEpoch !== proposal.electionEpoch || isFirst) {
    leaveRound(livelock, node);
    livelock.ballots[node] = { vote: proposal, taken: [{ vote: proposal, returns: 0 }] };
    return false;
  }

  const isReturn = ballot.taken.some(({ vote }) => isSameVote(vote, proposal));
  livelock.ballots[node] = {
    vote: proposal,
    taken: isReturn ? countReturn(ballot, proposal) : [...ballot.taken, { vote: proposal, returns: 0 }],
  };

  if (isReturn) livelock.spell ??= { event: world.events, at: world.now, received: 0, now: world.now, still: 0 };
  return isReturn;
}

function countReturn({ taken }: Ballot, proposal: Vote): Ballot['taken'] {
  return taken.map(({ vote, returns }) => ({ vote, returns: isSameVote(vote, proposal) ? returns + 1 : returns }));
}

/** Whether two votes of one election round are equal. */
function isSameVote(a: Vote, b: Vote): boolean {
  return a.leader === b.leader && a.zxid === b.zxid && a.peerEpoch === b.peerEpoch;
}

function leaveRound(livelock: LivelockDetector, node: number): void {
  livelock.ballots[node] = null;
  if (livelock.ballots.every((ballot) => countVoteReturns(ballot) === 0)) livelock.spell = null;
}

function countVoteReturns(ballot: Ballot | null | undefined): number {
  return ballot?.taken.reduce((sum, { returns }) => sum + returns, 0) ?? 0;
}

/** Describes the livelock; null while it may still end by itself. */
function confirmLivelock({ ballots, spell }: LivelockDetector, { spec, servers, world }: Ensemble): Livelock | null {
  const returns = ballots.map(countVoteReturns);
  if (spell === null || returns.reduce((sum, each) => sum + each, 0) < VOTE_RETURNS_MAX) return null;

  const most = Math.max(...returns);
  const members = servers.filter(({ node }) => (returns[node] ?? 0) * PARTICIPATION_RATIO >= most);
  const events = world.events - spell.event;
  const us = spell.still * 2 > events ? 0 : world.now - spell.at;

  // An observer's vote may keep changing until the voters agree, so a cycle among observers alone may still end.
  const isObserved = members.every(({ learnerType }) => learnerType === 'OBSERVER');
  if (isObserved && us > 0 && us < 2000 * spec.zoo.finalizeWaitMs) return null;

  const rounds = Math.max(...ballots.flatMap((ballot) => ballot?.taken.map((each) => each.returns) ?? []));
  return {
    servers: members.map(({ sid }) => sid),
    packet: 'NOTIFICATION',
    packets: Math.round(spell.received / rounds),
    events: Math.round(events / rounds),
    us: Math.round(us / rounds),
    since: spell.event,
  };
}

/** Describes the livelock in one sentence, without a final period. */
export function describeLivelock({ servers, packet, packets, us, since }: Livelock, w: NameLookup): string {
  const last = w.servers(servers.slice(-1));
  const who =
    servers.length === 1
      ? `${last} keeps outvoting itself`
      : `${w.servers(servers.slice(0, -1))} and ${last} keep outvoting each other`;
  const what = `${pluralize(packets, packet)} ${packets === 1 ? 'has' : 'have'} been circulating`;
  return `${who}: ${what} ${us === 0 ? 'with no time passing' : `every ${timeSpanText(us)}`} since event ${since}`;
}
