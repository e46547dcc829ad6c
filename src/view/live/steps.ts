/**
 * Records the steps, which are the moments at which playback pauses for a caption. An election or a request has up to four, and a fault has
 * one. The list of steps is the only state, so a copy of it is enough to look ahead.
 */
import { faultEffectOf } from '../../actions/action-effect.ts';
import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { truncateText } from '../../base/text.ts';
import { zxidText } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { currentServers, findServer, serverContextOf } from '../../ensemble/views.ts';
import { describeOutput, describeResult, operationText } from '../../text/narration/operations.ts';
import { isSequence } from '../../zookeeper/client/sequence.ts';
import { isWrite } from '../../zookeeper/server/protocol.ts';
import type { LeaveReason, VoteOperands } from '../../zookeeper/zab/note.ts';
import { isParticipant } from '../../zookeeper/zab/quorum-config.ts';
import { findWorkingQuorum, isQuorum, isRunning } from '../../ensemble/health.ts';
import { endingOf, type RequestEnding } from '../../measurements/requests.ts';
import { hasPrograms } from '../application/history.ts';
import type { ApplicationFacts } from '../application/steps.ts';
import { isNarrated } from '../../text/narration/narrate.ts';

export interface VoteSwitch {
  readonly voter: string;
  readonly candidate: string;
  /** The candidate that the voter gave up. */
  readonly rival: string;
  /** The first field in which the candidate is ahead. */
  readonly by: 'epoch' | 'zxid' | 'id' | null;
}

export type StepFacts =
  /** The event's narration says it all. */
  | { readonly kind: 'event'; readonly isSaid?: boolean }
  | { readonly kind: 'application'; readonly what: ApplicationFacts }
  /** The first line of the script that timed out or was skipped. */
  | { readonly kind: 'off-course'; readonly line: string; readonly hasTimedOut: boolean }
  /** `why` is null if the server had no role to leave. `leader` is the one that it had, or itself. */
  | { readonly kind: 'trigger'; readonly server: string; readonly leader: string; readonly why: LeaveReason | null }
  | ({ readonly kind: 'vote' } & VoteSwitch)
  | { readonly kind: 'winner'; readonly server: string }
  | { readonly kind: 'established'; readonly server: string; readonly epoch: number; readonly followers: readonly string[] }
  /** `server` is null while the client has no connection. */
  | { readonly kind: 'request'; readonly client: string; readonly command: string; readonly server: string | null }
  | { readonly kind: 'proposal'; readonly leader: string; readonly zxid: string }
  | { readonly kind: 'commit'; readonly leader: string; readonly zxid: string; readonly acks: readonly string[] }
  | {
      readonly kind: 'reply';
      readonly client: string;
      readonly command: string;
      readonly result: string;
      readonly outcome: RequestEnding['outcome'];
      /** The server that answered a read from its own copy; otherwise null. */
      readonly readFrom: string | null;
    };

export type StepSequence = {
  /** Event of its first step. */
  readonly first: number;
  readonly count: number;
  /** Whether only its last step is shown, except in a slow replay. */
  readonly isBrief: boolean;
} & (
  | { readonly topic: 'event' | 'election' }
  | { readonly topic: 'request'; readonly node: number; readonly call: number; readonly command: string; readonly isByScript: boolean }
);

export interface Step {
  readonly event: number;
  readonly at: number;
  readonly sequence: StepSequence;
  /** Position in the sequence, from 1. */
  readonly index: number;
  readonly facts: StepFacts;
  /** Set if it's part of a loop, so that playback never pauses for it. */
  readonly isFolded?: true;
}

/** Playback pauses for only this many of a script's requests. Later ones are treated as background traffic. */
const SCRIPT_REQUESTS_MAX = 16;
/** An election that keeps failing stops showing its attempts after this many steps. */
const ELECTION_STEPS_MAX = 6;
/** Number of recent playback steps that are searched for a request's earlier steps. */
const RECENT_STEPS = 64;
const COMMAND_LENGTH_MAX = 48;

type NextStep = Pick<Step, 'sequence' | 'index' | 'facts'>;

/** Records the playback steps of the latest event. Under chaos (random faults), only each new leader is shown. */
export function recordSteps(steps: Step[], ensemble: Ensemble, isChaosOn: boolean, what: ApplicationFacts | null = null): void {
  const { record } = ensemble.world;
  if (what !== null && (!isChaosOn || what.kind === 'failure')) {
    steps.push({ event: record.id, at: record.at, ...singleStep(record.id, { kind: 'application', what }) });
    return;
  }
  for (const note of notesOf(record)) {
    const step =
      electionStep(steps, ensemble, note, isChaosOn) ??
      requestStep(steps, ensemble, note) ??
      (isChaosOn ? null : eventStep(steps, ensemble, note));
    if (step === null) continue;
    steps.push({ event: record.id, at: record.at, ...step });
    return;
  }
}

/** An election's or a request's step has to stay, because the later ones build on it. */
export function foldLastStep(steps: Step[]): void {
  const step = steps.pop();
  if (step !== undefined && step.sequence.topic !== 'event') steps.push({ ...step, isFolded: true });
}

function eventStep(steps: readonly Step[], ensemble: Ensemble, note: EventNote): NextStep | null {
  const { id, at } = ensemble.world.record;
  const hasFailed = note.type === 'script' && isNarrated(note, 'story');
  if ((hasFailed || note.type === 'said') && isOffCourse(steps)) return null;
  if (hasFailed) return singleStep(id, { kind: 'off-course', line: truncateText(note.text), hasTimedOut: note.what === 'timed-out' });
  // Programs have steps of their own, and ZooKeeper's inner workings would crowd them out.
  if (!isNotable(ensemble, note) || (note.type !== 'acted' && note.type !== 'said' && hasPrograms(ensemble))) return null;
  const last = steps.at(-1);
  // A line with several targets is one step.
  if (last?.at === at && last.facts.kind === 'event' && last.facts.isSaid !== true) return null;
  return singleStep(id, { kind: 'event', isSaid: note.type === 'said' });
}

/** Once a line has failed, what the script says may no longer be true. */
export function isOffCourse(steps: readonly Step[]): boolean {
  return steps.some(({ facts }) => facts.kind === 'off-course');
}

function singleStep(event: number, facts: StepFacts): NextStep {
  return { sequence: { topic: 'event', first: event, count: 1, isBrief: false }, index: 1, facts };
}

function isNotable(ensemble: Ensemble, note: EventNote): boolean {
  const isByLeader = (): boolean => findWorkingQuorum(ensemble)?.leader.node === ensemble.world.record.node;
  switch (note.type) {
    case 'acted':
      return note.applied && ensemble.world.now > 0 && faultEffectOf(note.action) !== null && !isClientStart(ensemble, note);
    case 'said':
      return true;
    case 'left-role':
      // A deposed leader's exit changes nothing for anyone else.
      return note.why !== 'stopped' && note.role !== 'LEADING' && findWorkingQuorum(ensemble) !== null;
    case 'sync-plan':
      return (note.mode !== 'DIFF' || note.proposals > 0) && isByLeader();
    case 'session-expired':
      return isByLeader();
    default:
      return false;
  }
}

function isClientStart({ clients }: Ensemble, { action }: Extract<EventNote, { readonly type: 'acted' }>): boolean {
  return action.type === 'start' && clients.some(({ node }) => node === action.node);
}

const ELECTION_NOTES: ReadonlySet<EventNote['type']> = new Set([
  'left-role',
  'election-started',
  'vote-adopted',
  'elected',
  'established',
  'serving',
]);

function electionStep(steps: readonly Step[], ensemble: Ensemble, note: EventNote, isChaosOn: boolean): NextStep | null {
  if (!ELECTION_NOTES.has(note.type)) return null;
  const { world } = ensemble;
  const server = findServer(ensemble, world.record.node);
  if (server === undefined) return null;
  const names = makeNameLookup(ensemble);
  const last = steps.findLast(({ sequence }) => sequence.topic === 'election');
  if (last === undefined || last.index === last.sequence.count) {
    const why = note.type === 'left-role' ? note.why : null;
    if ((why === null && note.type !== 'election-started') || why === 'stopped' || findWorkingQuorum(ensemble) !== null) return null;
    if (!isParticipant(serverContextOf(ensemble, server.node))) return null;
    // Whether a leader has been replaced before. The election at startup doesn't count, hence more than one.
    const hasSeenOne = steps.filter(({ facts }) => facts.kind === 'established').length > 1;
    const isLearner = note.type === 'left-role' && note.role !== 'LEADING';
    const leader = isLearner ? names.server(peek(world.parts, server.refs.learner).leader) : server.name;
    const sequence = {
      topic: 'election',
      first: world.record.id,
      count: 4,
      isBrief: isChaosOn || hasSeenOne || hasPrograms(ensemble),
    } as const;
    return { sequence, index: 1, facts: { kind: 'trigger', server: server.name, leader, why } };
  }
  const isDragging = steps.filter((step) => step.sequence.first === last.sequence.first).length >= ELECTION_STEPS_MAX;
  const sequence = isDragging ? { ...last.sequence, isBrief: true } : last.sequence;
  if (note.type === 'vote-adopted' && hasQuorumOfVotes(ensemble, note.theirs)) {
    const vote = describeVoteSwitch(ensemble, server.name, note);
    return last.facts.kind === 'vote' && last.facts.candidate === vote.candidate
      ? null
      : { sequence, index: 2, facts: { kind: 'vote', ...vote } };
  }
  if (note.type === 'elected' && note.leader === server.sid) return { sequence, index: 3, facts: { kind: 'winner', server: server.name } };
  if (note.type === 'established') {
    const followers = peek(world.parts, server.refs.leader).newLeaderAcks.filter((sid) => sid !== server.sid);
    return {
      sequence,
      index: 4,
      facts: { kind: 'established', server: server.name, epoch: note.epoch, followers: followers.map(names.server) },
    };
  }
  // The old leader got its quorum back before anyone replaced it.
  const isCalledOff = note.type === 'serving' && note.serving && findWorkingQuorum(ensemble) !== null;
  return isCalledOff ? { sequence: { ...sequence, count: 1 }, index: 1, facts: { kind: 'event' } } : null;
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
  // `by` ends up null if the new vote isn't ahead (a bug or a student's rule may prefer it), or if the voter had no candidate before.
  const [by = null, lead = 0] = leads.find(([, difference]) => difference !== 0) ?? [];
  return { voter, candidate: server(theirs.leader), rival: server(mine.leader), by: lead > 0 && mine.leader >= 0 ? by : null };
}

function requestStep(steps: readonly Step[], ensemble: Ensemble, note: EventNote): NextStep | null {
  if (note.type === 'acted') return firstRequestStep(steps, ensemble, note);
  if (note.type !== 'broadcast' && note.type !== 'committed' && note.type !== 'client-returned' && note.type !== 'client-sequence-done')
    return null;
  const finished = new Set<number>();
  for (let i = steps.length - 1; i >= Math.max(0, steps.length - RECENT_STEPS); i--) {
    const step = steps[i];
    if (step?.sequence.topic !== 'request' || finished.has(step.sequence.first)) continue;
    finished.add(step.sequence.first);
    const next = step.index === step.sequence.count ? null : continueRequest(ensemble, step, step.sequence, note);
    if (next !== null) return next;
  }
  return null;
}

function firstRequestStep(
  steps: readonly Step[],
  ensemble: Ensemble,
  { action, applied }: Extract<EventNote, { readonly type: 'acted' }>,
): NextStep | null {
  if (action.type !== 'invoke' || !applied) return null;
  const { world, clients } = ensemble;
  const { node, call, operation } = action;
  const handle = clients.find((each) => each.node === node);
  const isByScript = world.record.actor === 'driver';
  const scripted = steps.filter(({ sequence, index }) => sequence.topic === 'request' && sequence.isByScript && index === 1);
  if (handle === undefined || (isByScript && (scripted.length >= SCRIPT_REQUESTS_MAX || hasPrograms(ensemble)))) return null;
  const count = !isSequence(operation) && isWrite(operation) ? 4 : 2;
  const isBrief = isByScript && (count < 4 || scripted.some(({ sequence }) => sequence.count === 4));
  const command = truncateText(operationText(operation), COMMAND_LENGTH_MAX);
  const { phase, server } = peek(world.parts, handle.client);
  return {
    sequence: { topic: 'request', first: world.record.id, count, isBrief, node, call, command, isByScript },
    index: 1,
    facts: {
      kind: 'request',
      client: handle.name,
      command,
      server: phase === 'ESTABLISHED' ? makeNameLookup(ensemble).node(server) : null,
    },
  };
}

function continueRequest(
  ensemble: Ensemble,
  { facts }: Step,
  sequence: Extract<StepSequence, { readonly topic: 'request' }>,
  note: Extract<EventNote, { readonly type: 'broadcast' | 'committed' | 'client-returned' | 'client-sequence-done' }>,
): NextStep | null {
  const { world, clients } = ensemble;
  const { node, call, command, count } = sequence;
  const handle = clients.find((each) => each.node === node);
  if (handle === undefined) return null;
  const names = makeNameLookup(ensemble);
  const who = names.node(world.record.node);
  const { session, pending, sequences } = peek(world.parts, handle.client);
  if (note.type === 'broadcast') {
    const { txn } = note;
    const isOwn = txn.session === session && pending.items.slice(pending.head).some((sent) => sent.call === call && sent.xid === txn.cxid);
    return count === 4 && isOwn ? { sequence, index: 2, facts: { kind: 'proposal', leader: who, zxid: zxidText(note.zxid) } } : null;
  }
  if (note.type === 'committed') {
    if (facts.kind !== 'proposal' || facts.zxid !== zxidText(note.zxid)) return null;
    return { sequence, index: 3, facts: { kind: 'commit', leader: who, zxid: facts.zxid, acks: note.acks.map(names.server) } };
  }
  if (world.record.node !== node || note.call !== call || sequences.some((running) => running.call === call)) return null;
  const isPlain = note.type === 'client-returned';
  const result = truncateText(
    isPlain ? describeResult(note.error, note.result) : describeOutput(note.error, note.output),
    COMMAND_LENGTH_MAX,
  );
  const { outcome } = endingOf(note, true);
  const isLocalRead = isPlain && note.server !== null && note.result !== null && READS.includes(note.operation.op);
  const readFrom = isLocalRead ? names.node(note.server) : null;
  return { sequence, index: count, facts: { kind: 'reply', client: who, command, result, outcome, readFrom } };
}

const READS: readonly string[] = ['getData', 'exists', 'getChildren', 'getChildren2', 'getACL'];
