/** Repeats a run up to the end of one wait, and finds out where that wait's time went. */

import { joinFirstFew } from '../../base/english.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, isQuorum, isQuorumPossible } from '../../ensemble/health.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import { clientView, currentServers, processStatus, serverAt, serverView } from '../../ensemble/views.ts';
import { isBlocked } from '../../kernel/link-path.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { openSimulation } from '../../simulation/simulation.ts';
import { listKnownServers } from '../line/record.ts';
import { runInSlices } from '../run-in-slices.ts';
import { followCriticalPath, makePathLog, recordPathEvent, type CriticalPath, type Span } from './critical-path.ts';
import { divideLeaderless, listBackoffs, makeOutageLog, recordOutageEvent, type OutageLog } from './outage-log.ts';
import { clip, cover, lengthOf, sum, track, type Interval, type Piece, type TimeUse } from './pieces.ts';

export interface TimeSplit {
  /** They cover the span exactly once, in no particular order. */
  readonly pieces: readonly Piece[];
  /**
   * The busiest CPU or outgoing network on the wait's path, and for which share of the time it was busy. Null without
   * `hardware`.
   */
  readonly busiest: { readonly resource: string; readonly share: number } | null;
}

/** By resource: for how long it was busy, and up to when that's counted. */
type Loads = Map<string, { readonly node: number; readonly busyUs: number; readonly until: number }>;

/** Any resource is busy for most of a very short wait, so its load is taken over at least this long. */
const LOAD_MIN_US = 50_000;
/** The uses in which a client waits without progress. A cut in its way explains them better. */
const IDLE_USES: readonly TimeUse[] = [
  'unanswered',
  'reconnect',
  'timeout',
  'leader-timeout',
  'leaderless',
  'election',
  'other',
];

export function* splitTime(scenario: Scenario, options: RunOptions, span: Span): Generator<void, TimeSplit> {
  const run = openRun(scenario, { ...options, traced: true });
  const { ensemble } = run;
  const path = makePathLog(span);
  const outages = makeOutageLog();
  const loads: Loads = new Map();
  const loadPeriod = { from: Math.min(span.from, span.to - LOAD_MIN_US), to: span.to };
  const leaderless: Piece[] = [];
  const disconnected: Piece[] = [];
  const cuts: Record<'own' | 'all', Piece[]> = { own: [], all: [] };
  const deposed = new Map<number, readonly number[]>();
  const trackStates = (at: number): void => {
    const quorum = findWorkingQuorum(ensemble);
    if (quorum !== null && leaderless.at(-1)?.to === Infinity) {
      deposed.set(at, listDeposedLeaders(ensemble, quorum.leader.node));
    }

    track(leaderless, at, quorum === null ? { use: 'leaderless', place: '' } : null);
    if (span.client === null) return;

    track(disconnected, at, describeDisconnection(ensemble, span.client));
    const isBehindCut = makeCutTest(ensemble, span.client, quorum?.leader.node);
    const { name, state, server } = clientView(ensemble, span.client);
    const cut = { use: 'cut', place: `between ${name} and the quorum` } as const;
    track(cuts.own, at, state === 'CONNECTED' && isBehindCut(server) ? cut : null);
    track(cuts.all, at, listKnownServers(ensemble, span.client).every(isBehindCut) ? cut : null);
  };

  const simulation = openSimulation(run, ({ world: { record } }) => {
    recordPathEvent(path, ensemble);
    recordOutageEvent(outages, ensemble);
    if (record.at >= loadPeriod.from) recordLoad(loads, ensemble, loadPeriod);
    if (record.at >= span.from) trackStates(record.at);
  });

  yield* runInSlices(simulation, Infinity, { until: span.from - 1 });
  trackStates(span.from);
  yield* runInSlices(simulation, span.endEvent ?? Infinity, { until: span.to });

  const { pieces: steps, hops } = followCriticalPath(path, ensemble);
  const nodes = new Set(hops.map(({ node }) => node));
  const pieces = steps.flatMap((piece) => cover(piece, disconnected));
  const awaited = leaderless
    .filter(({ to }) => waitedForLeader(span, hops, to, deposed.get(to) ?? []))
    .map((each) => clip(each, span));
  const [resource, load] =
    [...loads].filter(([, { node }]) => nodes.has(node)).sort(([, a], [, b]) => b.busyUs - a.busyUs)[0] ?? [];
  const busiest =
    resource === undefined || load === undefined ? null : { resource, share: load.busyUs / lengthOf(loadPeriod) };
  const unexplained = span.client !== null && span.endEvent === null ? 'unanswered' : 'other';
  const covered = coverWithOutages(coverWithBackoff(pieces, outages), awaited, outages, unexplained);
  const waiter = span.client === null ? '' : nodeOf(ensemble.world, span.client).name;

  // A paused client makes no progress, whatever the servers and the network do.
  const pauses = path.pauses.get(span.client ?? -1) ?? [];
  const awake = covered.flatMap((piece) => (IDLE_USES.includes(piece.use) ? cover(piece, pauses) : piece));
  return {
    pieces: awake.flatMap((piece) => coverWithCuts(markScheduled(piece, span, outages), cuts, waiter)),
    busiest,
  };
}

/**
 * Returns a test for whether the network keeps a client from a server, or that server from a quorum that the others can
 * form.
 */
function makeCutTest(ensemble: Ensemble, client: number, leader: number | undefined): (server: number) => boolean {
  const isCut = (a: number, b: number): boolean => isBlocked(ensemble.world, a, b) || isBlocked(ensemble.world, b, a);

  return (server) => {
    if (isCut(client, server)) return true;
    if (leader !== undefined) return isCut(server, leader);

    const reachable = currentServers(ensemble).filter(({ node }) => !isCut(server, node));
    return !isQuorum(ensemble, serverAt(ensemble, server), reachable) && isQuorumPossible(ensemble);
  };
}

/** While the client could move to another server, an outage of the whole ensemble remains the better answer. */
function coverWithCuts(
  piece: Piece,
  { own, all }: Readonly<Record<'own' | 'all', readonly Piece[]>>,
  client: string,
): Piece[] {
  // A server's timer is a wait for its peers, but the client's own may be its program's sleep.
  const isIdle = IDLE_USES.includes(piece.use) || (piece.use === 'timer' && piece.place !== `on ${client}`);
  if (!isIdle) return [piece];
  return cover(piece, all).flatMap((each) => (each.use === 'unanswered' ? cover(each, own) : each));
}

/** Returns the other servers that still think that they lead. */
function listDeposedLeaders(ensemble: Ensemble, leader: number): number[] {
  return currentServers(ensemble)
    .map(({ node }) => node)
    .filter((node) => node !== leader && serverView(ensemble, node).state === 'LEADING');
}

/** Whether the wait depended on the outage that ended at `ledAt`, and didn't just overlap it. */
function waitedForLeader(span: Span, hops: CriticalPath['hops'], ledAt: number, deposed: readonly number[]): boolean {
  if (span.endEvent === null) return true;
  if (ledAt > span.to) return false;
  if (span.client !== null || ledAt === span.to) return true;

  // Neither the script's schedule nor a deposed leader waits for the other servers' election.
  const hop = hops.find(({ from }) => from <= ledAt);
  return hop !== undefined && !deposed.includes(hop.node);
}

/** A path that begins with a fault or a repair had to wait for it. */
function markScheduled(piece: Piece, { client, endEvent }: Span, { actions }: OutageLog): Piece {
  const isBeforePath = piece.use === 'other' && client === null && endEvent !== null;
  return isBeforePath && actions.some(({ at }) => at === piece.to) ? { ...piece, use: 'scheduled' } : piece;
}

/** If a timeout comes before TCP's retransmission, the wait's path shows only that timeout. */
function coverWithBackoff(pieces: readonly Piece[], outages: OutageLog): Piece[] {
  const waits = listBackoffs(outages);
  return pieces.flatMap((piece) =>
    ['timer', 'unanswered', 'other'].includes(piece.use) ? cover(piece, waits) : piece,
  );
}

function coverWithOutages(
  pieces: readonly Piece[],
  leaderless: readonly Piece[],
  outages: OutageLog,
  unexplained: TimeUse,
): Piece[] {
  const phases = leaderless.flatMap((each) => divideLeaderless(each, outages));
  const elections = phases.filter(({ use }) => use === 'election');
  const isTransfer = ({ use }: Piece): boolean => use === 'disk' || use === 'network';
  const transfers = pieces
    .filter(isTransfer)
    .flatMap((piece) => cover(piece, elections).filter(({ use }) => use === 'election'));

  // If an election mostly waits for a snapshot or a distant site, that's the better answer.
  const isMostlyTransfer = sum(transfers.map(lengthOf)) > sum(elections.map(lengthOf)) / 2;

  // While a follower on the path waits for its old leader, another server's election isn't what takes the time.
  const isSyncLimit = ({ use, to }: Piece): boolean =>
    use === 'timer' && outages.timeouts.some((each) => each.use === 'timeout' && each.to === to);
  const apartFromElections = phases.filter(({ use }) => use !== 'election');
  const overSyncLimit = leaderless.flatMap((each) => cover({ ...each, use: 'timeout' }, apartFromElections));
  const phasesOver = (piece: Piece): Piece[] => {
    if (isSyncLimit(piece)) return overSyncLimit;
    return isTransfer(piece) && isMostlyTransfer ? apartFromElections : phases;
  };

  return pieces
    .flatMap((piece) => (piece.use === 'other' ? cover({ ...piece, use: unexplained }, leaderless) : piece))
    .flatMap((piece) => cover(piece, phasesOver(piece)));
}

function describeDisconnection(ensemble: Ensemble, client: number): Pick<Piece, 'use' | 'place'> | null {
  const { world } = ensemble;
  if (peek(world.parts, clientRefAt(world, client)).phase === 'ESTABLISHED') return null;

  const { name, part } = nodeOf(world, client);
  if (peek(world.parts, part).paused) return { use: 'paused', place: `on ${name}` };

  const known = listKnownServers(ensemble, client);
  const isDown = (node: number): boolean => ['down', 'off'].includes(processStatus(world, node));
  if (known.length === 0 || known.length === currentServers(ensemble).length || !known.every(isDown)) {
    return { use: 'reconnect', place: '' };
  }

  const servers = joinFirstFew(known.map((node) => nodeOf(world, node).name));
  return {
    use: 'no-server',
    place: `${name} knows only ${servers}, and ${known.length === 1 ? `${servers} was` : 'they were'} down`,
  };
}

function recordLoad(loads: Loads, { world }: Ensemble, period: Interval): void {
  const { node, at, actor } = world.record;
  if (world.costs === null || actor !== 'thread') return;

  const { name, part } = nodeOf(world, node);
  const { cpuFreeAt, networkFreeAt } = peek(world.parts, part);
  const add = (resource: string, from: number, freeAt: number): void => {
    const { busyUs = 0, until = 0 } = loads.get(resource) ?? {};
    const added = clip({ from: Math.max(until, from), to: freeAt }, period);
    if (added.to > added.from) loads.set(resource, { node, busyUs: busyUs + added.to - added.from, until: freeAt });
  };

  add(`${name}'s CPU`, at, cpuFreeAt);
  // A packet waits for the CPU first, and the network is idle in the meantime.
  add(`${name}'s outgoing network`, Math.max(at, cpuFreeAt), networkFreeAt);
}
