/**
 * The steps of an election, from the loss of a leader to the next one's epoch. Each is placed where the stage shows
 * what its caption says.
 */

import type { EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { epochOf } from '../../base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, isQuorum, isRunning } from '../../ensemble/health.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { currentServers, findServer, serverAt, serverContextOf } from '../../ensemble/views.ts';
import type { VoteOperands } from '../../zookeeper/zab/note.ts';
import { isParticipant } from '../../zookeeper/zab/quorum-config.ts';
import { hasPrograms } from '../application/history.ts';
import { listPassedOver } from './passed-over.ts';
import type { NextStep, Step, StepFacts, VoteSwitch } from './steps.ts';
import { findSentPacket, type Sync } from './syncs.ts';

/** A server that leaves its role still shows it until it has shut down, so playback waits for its first vote. */
const INDEXES = { departure: 0, trigger: 1, vote: 2, winner: 3, epoch: 4, sync: 5, established: 6 } as const;
/** An election that keeps failing stops showing its attempts after this many steps. */
const STEPS_MAX = 9;
const TOGETHER_US = 50_000;
const ELECTION_NOTES: ReadonlySet<EventNote['type']> = new Set([
  'left-role',
  'election-started',
  'vote-adopted',
  'elected',
  'established',
  'serving',
]);

/** The latest step of the election that's under way. */
export function findOpenStep(steps: readonly Step[]): Step | undefined {
  const last = steps.findLast(({ sequence }) => sequence.topic === 'election');
  return last?.index === last?.sequence.count ? undefined : last;
}

export function isElectionOpen(steps: readonly Step[]): boolean {
  return findOpenStep(steps) !== undefined;
}

/** A new leader's step names only the followers that `syncs` show to be repaired. */
export function electionStep(
  steps: readonly Step[],
  ensemble: Ensemble,
  note: EventNote,
  isChaosOn: boolean,
  syncs: readonly Sync[] = [],
): NextStep | null {
  if (!ELECTION_NOTES.has(note.type)) return null;
  const server = findServer(ensemble, ensemble.world.record.node);
  if (server === undefined) return null;

  const last = findOpenStep(steps);
  if (last === undefined) return firstStep(steps, ensemble, server, note, isChaosOn);

  const { facts, index } = last;
  const isDragging = steps.filter((step) => step.sequence.first === last.sequence.first).length >= STEPS_MAX;
  const sequence = isDragging ? { ...last.sequence, isBrief: true } : last.sequence;
  if (
    note.type === 'election-started' &&
    index === INDEXES.departure &&
    facts.kind === 'trigger' &&
    facts.server === server.name
  ) {
    return { sequence, index: INDEXES.trigger, facts };
  }

  if (note.type === 'election-started' && index === INDEXES.trigger && isLatecomer(last, ensemble, server)) {
    return { sequence, index, facts: { kind: 'latecomer', server: server.name }, isQuiet: true };
  }

  if (note.type === 'vote-adopted') {
    const vote = describeVoteSwitch(ensemble, server.name, note);
    const isRepeat = facts.kind === 'vote' && facts.candidate === vote.candidate;
    return isRepeat || !hasQuorumOfVotes(ensemble, note.theirs)
      ? null
      : { sequence, index: INDEXES.vote, facts: { kind: 'vote', ...vote } };
  }

  if (note.type === 'elected' && note.leader === server.sid) {
    const vote = facts.kind === 'vote' && facts.candidate === server.name ? { ...facts, event: last.event } : null;
    return {
      sequence,
      index: INDEXES.winner,
      facts: { kind: 'winner', server: server.name, vote, passedOver: listPassedOver(ensemble, server) },
    };
  }

  if (note.type === 'established') {
    const acks = peek(ensemble.world.parts, server.refs.leader).newLeaderAcks.filter((sid) => sid !== server.sid);
    const isRepaired = (name: string): boolean =>
      syncs.findLast(({ learner }) => learner === name)?.end?.outcome === 'repaired';
    const followers = acks.map(makeNameLookup(ensemble).server).filter(isRepaired);
    return {
      sequence,
      index: INDEXES.established,
      facts: { kind: 'established', server: server.name, epoch: note.epoch, followers },
    };
  }

  const leader = note.type === 'serving' && note.serving ? findWorkingQuorum(ensemble)?.leader.name : undefined;
  return leader === undefined
    ? null
    : { sequence: { ...sequence, count: 1 }, index: 1, facts: { kind: 'called-off', leader } };
}

/**
 * The servers that start an election together share its first step. The first to come later gets one too, because they
 * may have waited for it.
 */
function isLatecomer({ facts, at }: Step, ensemble: Ensemble, { name, node }: ServerHandle): boolean {
  const isLate = facts.kind === 'trigger' && facts.server !== name && ensemble.world.now - at > TOGETHER_US;
  return isLate && isParticipant(serverContextOf(ensemble, node));
}

/** The steps in which the winner's first LEADERINFO, and then its first synchronization, set out. */
export function winnerPacketStep(steps: readonly Step[], ensemble: Ensemble, sync: Sync | null): NextStep | null {
  const sent = findSentPacket(ensemble, [sync?.mode ?? 'LEADERINFO']);
  const last = sent === null ? undefined : findOpenStep(steps);
  if (sent === null || last === undefined) return null;

  const { sequence, facts } = last;
  const server = makeNameLookup(ensemble).node(ensemble.world.record.node);
  if (sync === null && facts.kind === 'winner' && facts.server === server) {
    return { sequence, index: INDEXES.epoch, facts: { kind: 'epoch', server, epoch: epochOf(sent.zxid) } };
  }

  // A follower whose log needs repair has steps of its own, which take this one's place.
  const isTold = steps.slice(steps.lastIndexOf(last)).some((step) => step.facts.kind === 'sync');
  if (sync !== null && !isTold && facts.kind === 'epoch' && facts.server === server) {
    return { sequence, index: INDEXES.sync, facts: { kind: 'sync', sync } };
  }

  return null;
}

function firstStep(
  steps: readonly Step[],
  ensemble: Ensemble,
  server: ServerHandle,
  note: EventNote,
  isChaosOn: boolean,
): NextStep | null {
  const { record } = ensemble.world;
  const why = note.type === 'left-role' ? note.why : null;
  if ((why === null && note.type !== 'election-started') || why === 'stopped' || findWorkingQuorum(ensemble) !== null) {
    return null;
  }

  if (!isParticipant(serverContextOf(ensemble, server.node))) return null;
  // Whether a leader has been replaced before. The election at startup doesn't count, hence more than one.
  const hasSeenOne = steps.filter(({ facts }) => facts.kind === 'established').length > 1;
  return {
    sequence: {
      topic: 'election',
      first: record.id,
      count: INDEXES.established,
      isBrief: isChaosOn || hasSeenOne || hasPrograms(ensemble),
    },
    facts: describeTrigger(ensemble, note),
    ...(why === null ? { index: INDEXES.trigger } : { index: INDEXES.departure, isFolded: true }),
  };
}

export function describeTrigger(ensemble: Ensemble, note: EventNote): StepFacts {
  const { id: event, at, node } = ensemble.world.record;
  const { name, refs } = serverAt(ensemble, node);
  const isLearner = note.type === 'left-role' && note.role !== 'LEADING';
  const leader = isLearner ? makeNameLookup(ensemble).server(peek(ensemble.world.parts, refs.learner).leader) : name;
  return {
    kind: 'trigger',
    server: name,
    leader,
    why: note.type === 'left-role' ? note.why : null,
    isTimeout: note.type === 'left-role' && note.limit !== undefined,
    left: { event, at },
  };
}

/** Whether a quorum of looking servers now votes for this candidate. */
function hasQuorumOfVotes(ensemble: Ensemble, { leader, electionEpoch }: VoteOperands): boolean {
  const { world } = ensemble;
  const voters = currentServers(ensemble).filter(({ node, refs }) => {
    const { stage, proposal, logicalclock } = peek(world.parts, refs.election);
    return isRunning(world, node) && stage !== 'idle' && proposal.leader === leader && logicalclock === electionEpoch;
  });
  return voters[0] !== undefined && isQuorum(ensemble, voters[0], voters);
}

export function describeVoteSwitch(
  ensemble: Ensemble,
  voter: string,
  { mine, theirs }: { readonly mine: VoteOperands; readonly theirs: VoteOperands },
): VoteSwitch {
  const { server } = makeNameLookup(ensemble);
  const leads = [
    ['epoch', theirs.peerEpoch - mine.peerEpoch],
    ['zxid', theirs.zxid - mine.zxid],
    ['id', theirs.leader - mine.leader],
  ] as const;
  // `by` ends up null if the new vote isn't ahead (a bug or a student's rule may prefer it), or if the voter had no
  // candidate before.
  const [by = null, lead = 0] = leads.find(([, difference]) => difference !== 0) ?? [];
  return {
    voter,
    candidate: server(theirs.leader),
    rival: server(mine.leader),
    by: lead > 0 && mine.leader >= 0 ? by : null,
  };
}
