/** Records the injected faults, and what they cost once the ensemble has settled. Faults that overlap share one result. */
import { faultEffectOf } from '../../actions/action-effect.ts';
import { notesOf, type ActionNote } from '../../actions/note.ts';
import type { Action } from '../../actions/action.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { isServer } from '../../ensemble/views.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import type { Checker } from '../../properties/checker.ts';
import { itemAt } from '../../properties/ghost/chunked-list.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { EventLog, RunChecks } from '../record/event-log.ts';
import type { FaultSnapshot } from '../record/fault-spans.ts';
import { runningCountdowns, sessionDeadline } from './countdowns.ts';
import { absentServers, findWorkingQuorum, isQuorumPossible, isRunning } from '../../ensemble/health.ts';
import { outageParts, type OutagePart } from './outage-parts.ts';
import { listWaits, longestWaitSince } from './request-totals.ts';
import { STUCK_US } from '../../measurements/outages.ts';
import type { OutcomeCounts } from '../../text/measurements.ts';
import {
  canDetectLoss,
  isMeasured,
  medianLatency,
  stallsSince,
  tallyAt,
  waitingRequests,
  type RequestRecord,
  type Stall,
} from './requests.ts';
import { findCondition, type Condition } from './status.ts';
import { applicationCost, haveProgramsSettled, type ApplicationCost } from '../application/cost.ts';
import { hasPrograms } from '../application/history.ts';

/** An action that began or ended a fault. */
export interface FaultAction {
  readonly event: number;
  readonly at: number;
  readonly isRepair: boolean;
  readonly isByUser: boolean;
  /** `isolate` is a partition that separates one group from all others, or a client that's cut off. */
  readonly verb: Action['type'] | 'isolate';
  readonly targets: readonly string[];
  /** The action's narration, for the verbs that have no wording of their own. */
  readonly text: string;
  /** Whether enough servers could still reach each other afterward. */
  readonly isQuorumPossible: boolean;
  /** Whether it's too slight to hold up the servers, or affects only clients, or servers that were already out of reach. */
  readonly sparesServers: boolean;
}

/** What the clients saw, from the most to the least severe. */
export type ClientImpact =
  | { readonly kind: 'still-stopped'; readonly condition: Condition }
  | { readonly kind: 'stopped'; readonly durationUs: number; readonly hasResumed: boolean }
  | { readonly kind: 'interrupted'; readonly clients: readonly string[]; readonly didOthersWrite: boolean }
  | { readonly kind: 'slowed'; readonly slowestUs: number }
  | { readonly kind: 'unnoticed' }
  | { readonly kind: 'no-writes' };

export interface FaultResult {
  /** The event at which the result was determined. */
  readonly event: number;
  readonly at: number;
  /** False if the result was due before the ensemble had settled. Another one then follows when it does. */
  readonly isSettled: boolean;
  /** The first few faults, and how many there were. */
  readonly faults: readonly [FaultAction, ...FaultAction[]];
  readonly faultCount: number;
  readonly impact: ClientImpact;
  readonly application: ApplicationCost | null;
  /** The winner of the last election since the first fault; null if there was none. */
  readonly elected: { readonly name: string; readonly isAgain: boolean } | null;
  readonly parts: readonly OutagePart[];
  /** The longest that one client waited for an answer, as in Metrics. That's longer than the stop if another client was back first. */
  readonly longestWait: { readonly client: string; readonly durationUs: number; readonly isUnfinished: boolean } | null;
  /** Outcomes of the writes that ended since the first fault. */
  readonly writes: OutcomeCounts;
  /** How many of the unknown writes were committed, and how many of the failed ones were never sent. */
  readonly tookEffect: number;
  readonly neverSent: number;
  readonly canDetectLoss: boolean;
}

export interface FaultHistory {
  readonly actions: FaultAction[];
  readonly results: FaultResult[];
  /** Events at which a client lost its connection or its process. */
  readonly interruptions: { readonly event: number; readonly node: number }[];
}

/** How long roles must be stable and writes flowing before a result is due. */
const SETTLED_US = 2_000_000;
/** A result is due this long after the last fault or repair, even if nothing has settled. */
const OVERDUE_US = 30_000_000;
/** An application may never settle while one of its processes is cut off, so its result is due sooner. */
const PROGRAMS_OVERDUE_US = 15_000_000;
const FAULTS_KEPT = 4;
/** Writes count as slowed if the slowest took this long, and several times longer than was usual before the fault. */
const SLOW_US = 50_000;
const SLOW_FACTOR = 5;
const BASELINE_REQUESTS = 50;

export function makeFaultHistory(): FaultHistory {
  return { actions: [], results: [], interruptions: [] };
}

export function faultHistoryUpTo({ actions, results, interruptions }: FaultHistory, id: number): FaultHistory {
  const cut = <T extends { readonly event: number }>(list: readonly T[]): T[] => list.slice(0, countUpToEvent(list, id));
  return { actions: cut(actions), results: cut(results), interruptions: cut(interruptions) };
}

/** Records the latest event. The lanes, requests, and steps must already include it. */
export function recordFaults(eventLog: EventLog, ensemble: Ensemble, checks: RunChecks): void {
  const { actions, results, interruptions } = eventLog.live.faults;
  const { record } = ensemble.world;
  for (const note of notesOf(record)) {
    if (note.type === 'acted' && note.applied && faultEffectOf(note.action) !== null)
      actions.push(describeAction(eventLog, ensemble, note));
    const isLoss = note.type === 'client-state' && note.state !== 'CONNECTED' && note.why !== 'opened' && note.why !== 'closed';
    const isHalt = (note.type === 'node-down' || note.type === 'node-paused') && !isServer(ensemble, record.node);
    if (isLoss || isHalt) interruptions.push({ event: record.id, node: record.node });
  }
  const last = actions.at(-1);
  const previous = results.at(-1);
  if (last === undefined || record.at - last.at < SETTLED_US || (previous?.isSettled === true && previous.event > last.event)) return;
  const [first, ...rest] = unsettledActions(eventLog.live.faults);
  if (first === undefined) return;
  const isSettled = hasSettled(eventLog, ensemble, checks);
  const isOverdue =
    record.at - last.at >= (hasPrograms(ensemble) ? PROGRAMS_OVERDUE_US : OVERDUE_US) && (previous?.event ?? 0) < last.event;
  if (isSettled || isOverdue) results.push(buildResult(eventLog, ensemble, checks, [first, ...rest], isSettled));
}

/** Returns the actions since the last settled result, starting at the first one that injects a fault. */
function unsettledActions({ actions, results }: FaultHistory): readonly FaultAction[] {
  const since = actions.slice(countUpToEvent(actions, results.findLast(({ isSettled }) => isSettled)?.event ?? 0));
  const first = since.findIndex(({ isRepair }) => !isRepair);
  return first === -1 ? [] : since.slice(first);
}

function describeAction({ faultSnapshots, live }: EventLog, ensemble: Ensemble, note: ActionNote): FaultAction {
  const { id: event, at, node, actor } = ensemble.world.record;
  const { action } = note;
  const names = makeNameLookup(ensemble);
  // Setting a link, a disk, or a clock back to normal uses the same verb as breaking it.
  const isRestored = (faultSnapshots.at(-1)?.active.length ?? 0) < (faultSnapshots.at(-2)?.active.length ?? 0);
  const isRepair = faultEffectOf(action) === 'heal' || (isRestored && RESTORING_VERBS.includes(action.type));
  const [group, ...others] = action.type === 'partition' ? action.groups : [];
  const isolated = others.length === 0 ? group : undefined;
  return {
    event,
    at,
    isRepair,
    isByUser: actor === 'input' && !live.isChaosOn,
    verb: isolated !== undefined || (action.type === 'cut-off' && node !== -1) ? 'isolate' : action.type,
    targets: (isolated ?? (node === -1 ? [] : [node])).map(names.node),
    text: describeNote(note, names),
    isQuorumPossible: isQuorumPossible(ensemble),
    sparesServers: sparesServers(faultSnapshots.at(-1), ensemble),
  };
}

/** A momentary fault, such as a reset, may well affect the servers. */
function sparesServers(snapshot: FaultSnapshot | undefined, ensemble: Ensemble): boolean {
  if (snapshot === undefined || !snapshot.active.some(({ event }) => event === snapshot.event)) return false;
  const blocks = snapshot.obstacles.filter(({ event, severity }) => event < snapshot.event && severity === 'total');
  const isMoot = (link: readonly number[]): boolean =>
    link.length === 2 && blocks.some(({ nodes }) => (nodes.length === 1 ? link.includes(nodes[0] ?? -1) : nodes.join() === link.join()));
  return !snapshot.obstacles.some(
    ({ event, nodes }) => event === snapshot.event && nodes.every((node) => isServer(ensemble, node)) && !isMoot(nodes),
  );
}

const RESTORING_VERBS: readonly Action['type'][] = ['link', 'network', 'disk', 'clock'];

function hasSettled(eventLog: EventLog, ensemble: Ensemble, { measurements }: RunChecks): boolean {
  const { lanes, live } = eventLog;
  const { world, clients } = ensemble;
  const { id, at } = world.record;
  const stableSince = at - SETTLED_US;
  // The ensemble isn't settled if any role changed recently. A server without a quorum stays LOOKING, so it causes no delay here.
  if ((lanes.phases.at(-1)?.at ?? 0) > stableSince) return false;
  // The others need a moment to react to the znodes that an expiry deletes.
  if (live.application.expiries.some((each) => each.at > stableSince && each.deleted.length > 0)) return false;
  if (!hasPrograms(ensemble) && stallsSince(live.requests, stableSince, id, at).some(({ from, to }) => to - from >= STUCK_US)) return false;
  const quorum = findWorkingQuorum(ensemble);
  if (quorum === null || absentServers(ensemble, quorum).some(({ why }) => why === 'cut-off' || why === 'joining')) return false;
  if (hasPrograms(ensemble) && !haveProgramsSettled(eventLog, ensemble, measurements, quorum, stableSince)) return false;
  const open = waitingRequests(live.requests, id).filter((request) => !isMeasured(request));
  const isClientSettled = (handle: (typeof clients)[number]): boolean => {
    const { phase, server, session } = peek(world.parts, handle.client);
    const canReach = (node: number): boolean => isRunning(world, handle.node) && canRoundTrip(world, handle.node, node);
    // A session has no deadline once the leader has decided to expire it, but it lasts until that's committed.
    const isExpiring = measurements.expiries.get(session) === 'proposed' || peek(world.parts, quorum.leader.refs.ephemerals).has(session);
    if (phase !== 'ESTABLISHED' || !canReach(server)) return !isExpiring && sessionDeadline(ensemble, handle, quorum) === null;
    const isWaiting = open.some(({ node, at: sent }) => node === handle.node && at - sent > STUCK_US);
    return !isWaiting && quorum.members.some(({ node }) => node === server);
  };
  return clients.every(isClientSettled) && runningCountdowns(ensemble, quorum, open, at).length === 0;
}

function buildResult(
  eventLog: EventLog,
  ensemble: Ensemble,
  { checker, measurements }: RunChecks,
  actions: readonly [FaultAction, ...FaultAction[]],
  isSettled: boolean,
): FaultResult {
  const { requests: history, steps } = eventLog.live;
  const { id: event, at } = ensemble.world.record;
  const [first, ...later] = actions;
  const others = later.filter(({ isRepair }) => !isRepair);
  const leaders = eventLog.lanes.phases.filter(({ role }) => role === 'leader');
  const [winner, former] = [leaders.at(-1), leaders.findLast((phase) => phase.event < first.event)];
  const hasElected = winner !== undefined && winner.event > first.event;
  const ended = history.requests.filter(({ isWrite, end }) => isWrite && end !== null && end.event >= first.event);
  const stalls = outages(stallsSince(history, first.at, event, at), ended, hasElected ? winner.at : null).map((stall) => ({
    ...stall,
    from: Math.max(stall.from, first.at),
  }));
  const count = (outcome: string): number => ended.filter(({ end }) => end?.outcome === outcome).length;
  const durationUs = stalls.reduce((sum, { from, to }) => sum + to - from, 0);
  const quorum = findWorkingQuorum(ensemble);
  const isStopped = !isSettled && (stalls.at(-1)?.isOver === false || quorum === null);
  const countdowns = runningCountdowns(ensemble, quorum, waitingRequests(history, event), at);
  const names = makeNameLookup(ensemble);
  const writes = history.requests.filter(({ isWrite }) => isWrite);
  const wait = longestWaitSince(listWaits(writes, history, measurements, ensemble, at), first.at);
  return {
    event,
    at,
    isSettled,
    faults: [first, ...others.slice(0, FAULTS_KEPT - 1)],
    faultCount: 1 + others.length,
    application: applicationCost(eventLog, ensemble, measurements, first),
    impact: isStopped
      ? { kind: 'still-stopped', condition: findCondition(ensemble, quorum, countdowns) }
      : durationUs > 0
        ? { kind: 'stopped', durationUs, hasResumed: stalls.at(-1)?.hasResumed === true }
        : milderImpact(eventLog, ensemble, first, ended),
    elected: hasElected ? { name: names.node(winner.node), isAgain: winner.node === former?.node } : null,
    parts: isStopped ? [] : outageParts(stalls, actions, steps.slice(countUpToEvent(steps, first.event))),
    longestWait: wait === null ? null : { client: names.node(wait.node), durationUs: wait.to - wait.from, isUnfinished: wait.isUnfinished },
    writes: {
      confirmed: count('confirmed'),
      failed: count('failed'),
      unknown: count('unknown'),
      lost: tallyAt(history, event).lost - tallyAt(history, first.event - 1).lost,
    },
    canDetectLoss: canDetectLoss(writes),
    tookEffect: countCommitted(checker, ended),
    neverSent: ended.filter(({ end }) => end?.outcome === 'failed' && end.xid === 0).length,
  };
}

/**
 * Selects the write stalls that the timeline shades: the long ones, or else the one that ended with the new leader's first reply. Other
 * short ones may only be gaps between one client's writes while another is disconnected.
 */
function outages(stalls: readonly Stall[], writes: readonly RequestRecord[], electedAt: number | null): readonly Stall[] {
  const long = stalls.filter(({ from, to }) => to - from >= STUCK_US);
  if (long.length > 0 || electedAt === null) return long;
  const answers = writes.flatMap(({ end }) => (end?.outcome === 'confirmed' && end.at >= electedAt ? end.at : []));
  const firstAnswer = answers.reduce((earliest, each) => Math.min(earliest, each), Infinity);
  return stalls.filter(({ to }) => to === firstAnswer);
}

function milderImpact({ live }: EventLog, ensemble: Ensemble, first: FaultAction, ended: readonly RequestRecord[]): ClientImpact {
  const { interruptions } = live.faults;
  const nodes = new Set(interruptions.slice(countUpToEvent(interruptions, first.event - 1)).map(({ node }) => node));
  const confirmed = ended.filter(({ end }) => end?.outcome === 'confirmed');
  const clients = ensemble.clients.filter(({ node }) => nodes.has(node)).map(({ name }) => name);
  if (clients.length > 0) return { kind: 'interrupted', clients, didOthersWrite: confirmed.some(({ node }) => !nodes.has(node)) };
  if (ended.length === 0) return { kind: 'no-writes' };
  const { requests } = live.requests;
  const before = countUpToEvent(requests, first.event);
  const usual = requests
    .slice(Math.max(0, before - BASELINE_REQUESTS), before)
    .filter(({ end }) => end !== null && end.event < first.event);
  const slowestUs = ended.reduce((most, { end }) => Math.max(most, end?.latencyUs ?? 0), 0);
  return slowestUs >= Math.max(SLOW_US, SLOW_FACTOR * (medianLatency(usual) ?? 0)) ? { kind: 'slowed', slowestUs } : { kind: 'unnoticed' };
}

/** Counts the unknown writes whose transaction was committed and changed the tree. */
function countCommitted({ state: { ghost } }: Checker, ended: readonly RequestRecord[]): number {
  const keys = new Set(ended.flatMap(({ end }) => (end?.outcome === 'unknown' ? `${end.session} ${end.xid}` : [])));
  let count = 0;
  for (let i = 0; keys.size > 0 && i < ghost.committed.length; i++) {
    const txn = itemAt(ghost.committed, i);
    if (txn !== undefined && keys.has(`${txn.session} ${txn.cxid}`) && bodyOf(txn).type !== 'error') count += 1;
  }
  return count;
}
