/** What a fault cost the application, and who took over. The waits are the ones that `zablab run` reports as outages. */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isRunning, type WorkingQuorum } from '../../ensemble/health.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { isUnusuallyIdle } from '../../measurements/idle-periods.ts';
import { STUCK_US, type Wait } from '../../measurements/outages.ts';
import type { MeasurementState } from '../../measurements/state.ts';
import { ofSimulatedClients, type ClientExpiry } from '../facts/session-ends.ts';
import { requestsIn, type Period } from '../live/periods.ts';
import { listWaits, longestWaitSince } from '../live/request-totals.ts';
import { isMeasured, type RequestRecord } from '../live/requests.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';
import { detectLocks, lockPathOf } from '../record/lock-lanes.ts';
import type { HealthItem } from './health.ts';
import { hasPrograms, latestAt } from './history.ts';
import { hasProblem } from './problem.ts';
import type { Role } from './roles.ts';
import { LONG_WAIT_US } from './status.ts';

export interface ClientWait {
  readonly client: string;
  readonly durationUs: number;
  readonly isUnfinished: boolean;
}

/**
 * From the most to the least severe:
 * waiting: a running client still has no answer.
 * stopped: no client succeeded during the wait, and nothing failed outside it.
 * delayed: a client waited unusually long, and any failures came during that wait.
 * unstarted: nobody waited or failed, but no request began for unusually long.
 */
const EFFECTS = ['waiting', 'stopped', 'delayed', 'failed', 'unstarted', 'continued', 'idle'] as const;

export interface WorkloadCost {
  readonly name: string;
  readonly effect: (typeof EFFECTS)[number];
  readonly failed: number;
  /** The wait that `effect` is about, and the longest of all, which may be a paused client's. */
  readonly wait: ClientWait | null;
  readonly outage: ClientWait | null;
  /** An unusually long period without any request; null for none. */
  readonly gap: Omit<ClientWait, 'client'> | null;
}

/** A znode, or the first place in a line of sequential ones, passed on because its owner's session expired. */
export interface Handover {
  readonly event: number;
  readonly at: number;
  readonly path: string;
  readonly isLine: boolean;
  readonly to: string;
  /** The role that the successor then took; null for none. */
  readonly role: Role | null;
  /** How long the owner was paused or down, or there was none; null if it was running. */
  readonly vacantUs: number | null;
}

export interface ApplicationCost {
  readonly hasPrograms: boolean;
  /** What's still wrong, although the application has had time to recover. */
  readonly broken: HealthItem | null;
  /** Whether a rule or a workload has a problem, so the cost may grow. */
  readonly hasProblem: boolean;
  /** The worst first. */
  readonly workloads: readonly WorkloadCost[];
  readonly expiries: readonly { readonly event: number; readonly at: number; readonly client: string }[];
  readonly handover: Handover | null;
}

/** A wait is worth telling if it's this much longer than those shortly before the fault. Its figure is exact either way. */
const UNUSUAL_FACTOR = 1.5;
const BASELINE_US = 5_000_000;

/** Whether the programs have had time to react to the faults, and have been served since `stableSince`. */
export function haveProgramsSettled(
  { expiries, live, faultSnapshots }: EventLog,
  { world, clients }: Ensemble,
  { workloads }: MeasurementState,
  { leader }: WorkingQuorum,
  stableSince: number,
): boolean {
  const { at: changedAt = 0, ruleCount = 0 } = faultSnapshots.at(-1) ?? {};
  if (ruleCount > 0 || changedAt > stableSince) return false;

  if ([...live.application.scores.values()].some((scores) => (scores.at(-1)?.lastFailedAt ?? 0) > stableSince)) {
    return false;
  }

  // A restarted process leaves a session behind, which is yet to expire.
  const sessions = new Set(clients.map(({ client }) => peek(world.parts, client).session));
  if ([...peek(world.parts, leader.refs.sessions).keys()].some((session) => !sessions.has(session))) return false;

  const disturbedAt = Math.max(changedAt, expiries.at(-1)?.at ?? 0);
  const failing = [...workloads.values()].flatMap((tally) =>
    [...tally.clients.values()].filter(({ hasFailed }) => hasFailed),
  );
  const waiting = [...live.requests.open.values()].filter(
    (request) => isMeasured(request) && request.at <= disturbedAt,
  );
  return ![...failing, ...waiting].some(({ node }) => isRunning(world, node));
}

/** Returns null for a run without programs in which nothing changed hands. */
export function applicationCost(
  eventLog: EventLog,
  ensemble: Ensemble,
  measurements: MeasurementState,
  period: Period,
): ApplicationCost | null {
  const all = ofSimulatedClients(eventLog.expiries);
  const expiries = all.slice(countUpToEvent(all, period.event - 1));
  const handover = findHandover(eventLog, ensemble, expiries);
  if (handover === null && !hasPrograms(ensemble)) return null;

  const workloads = [...measurements.workloads.keys()].map((name) =>
    workloadCost(name, eventLog, ensemble, measurements, period),
  );
  const items = eventLog.live.application.health.at(-1)?.items ?? [];
  return {
    broken: items.find(({ isBroken }) => isBroken) ?? null,
    hasProblem: items.some(hasProblem),
    hasPrograms: hasPrograms(ensemble),
    workloads: workloads.sort((a, b) => EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect)),
    expiries: expiries.map(({ event, at, node }) => ({ event, at, client: nodeOf(ensemble.world, node).name })),
    handover,
  };
}

function workloadCost(
  name: string,
  { live }: EventLog,
  ensemble: Ensemble,
  measurements: MeasurementState,
  period: Period,
): WorkloadCost {
  const { world } = ensemble;
  const requests = live.requests.requests.filter(({ workload }) => workload === name);
  const ends = requestsIn(requests, period).flatMap(({ end }) => end ?? []);
  const failures = ends.filter(({ outcome }) => outcome !== 'confirmed');
  const waits = listWaits(requests, live.requests, measurements, ensemble, world.now);
  const ofRunning = waits.filter(({ node }) => isRunning(world, node));
  const isOpen = ({ node, from }: Wait): boolean =>
    measurements.workloads.get(name)?.clients.get(node)?.waitingSince === from;
  const stuck = longestWaitSince(
    ofRunning.filter((each) => each.isUnfinished && isOpen(each) && each.to - each.from >= LONG_WAIT_US),
    period.from,
  );

  const wait =
    stuck ??
    longestWaitSince(
      ofRunning.filter((each) => !each.isUnfinished && !isOpen(each)),
      period.from,
    );

  const usual = longestWaitSince(
    waits.filter(({ to }) => to <= period.from),
    period.from - BASELINE_US,
  );

  const gap = findGap(requests.filter(isMeasured), period.from, world.now);
  const findEffect = (): WorkloadCost['effect'] => {
    if (stuck !== null) return 'waiting';
    const isUnusual =
      wait !== null &&
      wait.to - wait.from >= Math.max(STUCK_US, usual === null ? 0 : UNUSUAL_FACTOR * (usual.to - usual.from));

    // A request that dies with its process has no error, and says nothing about the service.
    if (isUnusual && failures.every(({ at, error }) => error === null || (at >= wait.from && at <= wait.to))) {
      const isServed = requests.some(
        ({ end }) => end?.outcome === 'confirmed' && end.at > wait.from && end.at < wait.to,
      );
      return isServed ? 'delayed' : 'stopped';
    }

    if (failures.length > 0) return 'failed';
    if (gap !== null) return 'unstarted';
    return ends.length > 0 ? 'continued' : 'idle';
  };

  const describe = (each: Wait | null): ClientWait | null =>
    each && { client: nodeOf(world, each.node).name, durationUs: each.to - each.from, isUnfinished: each.isUnfinished };
  return {
    name,
    gap,
    effect: findEffect(),
    failed: failures.length,
    wait: describe(wait),
    outage: describe(longestWaitSince(waits, period.from)),
  };
}

function findGap(requests: readonly RequestRecord[], faultAt: number, now: number): WorkloadCost['gap'] {
  let [busyUntil, usualUs] = [requests[0]?.at ?? now, 0];
  let longest = { durationUs: 0, isUnfinished: false };
  for (const { at, end } of requests) {
    if (at <= faultAt) usualUs = Math.max(faultAt - at > BASELINE_US ? 0 : usualUs, at - busyUntil);
    else if (at - busyUntil > longest.durationUs) longest = { durationUs: at - busyUntil, isUnfinished: false };
    busyUntil = Math.max(busyUntil, end?.at ?? now);
  }

  if (now - busyUntil > longest.durationUs) longest = { durationUs: now - busyUntil, isUnfinished: true };
  return requests.length > 1 && isUnusuallyIdle(longest.durationUs, usualUs) ? longest : null;
}

function findHandover(eventLog: EventLog, { world }: Ensemble, expiries: readonly ClientExpiry[]): Handover | null {
  if (expiries.every(({ deleted }) => deleted.length === 0)) return null;
  const { processes, chosenNames } = eventLog.live.application;
  const { locks } = detectLocks(eventLog, world.now);
  for (const { event, node, session, deleted } of expiries.toReversed()) {
    for (const { path, spans } of locks) {
      const index = spans.findLastIndex((span) => span.session === session);
      const [held, next] = [spans[index], spans[index + 1]];
      const successor = eventLog.sessionOwners.get(next?.session ?? '') ?? node;
      if (held?.isLost !== true || next === undefined || successor === node) continue;

      const changes = processes.get(successor) ?? [];
      const gain = changes.find(({ at, role }) => at >= next.from && at <= next.to && role?.isHolder === true);
      if (gain === undefined && latestAt(changes, event)?.status !== 'running') continue;

      const owner = latestAt(processes.get(node), event);
      return {
        event: gain?.event ?? event,
        at: gain?.at ?? next.from,
        path,
        isLine: deleted.some((each) => each !== path && lockPathOf(each, chosenNames) === path),
        to: nodeOf(world, successor).name,
        role: gain?.role ?? null,
        vacantUs: owner === undefined || owner.status === 'running' ? null : next.from - Math.max(owner.at, held.from),
      };
    }
  }

  return null;
}
