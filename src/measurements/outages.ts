/** The periods in which a workload's client waits for an answer. The longest is the workload's outage. */

import { workloadAt } from '../actions/verbs/workload.ts';
import { peek } from '../base/parts.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { findWorkingQuorum, isRunning, type WorkingQuorum } from '../ensemble/health.ts';
import { clientRefAt } from '../ensemble/memory.ts';
import { processStatus } from '../ensemble/views.ts';
import { localTimeAt } from '../kernel/clock.ts';
import { canRoundTrip } from '../kernel/link-path.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import type { RequestEnding } from './requests.ts';
import type { RequestSample } from './samples.ts';
import type { MeasurementState } from './state.ts';
import type { ClientTally, WorkloadTally } from './tally.ts';

export interface Wait {
  readonly workload: string;
  readonly node: number;
  readonly from: number;
  readonly to: number;
  /**
   * Whether the run, the workload, or the client ended before service resumed, so that the length is only a lower
   * bound.
   */
  readonly isUnfinished: boolean;
}

/** A request counts as stuck after this long. */
export const STUCK_US = 1_000_000;
/** A client sleeps for up to two seconds between its attempts to connect (CLI-05), even if every server is up. */
export const CONNECTING_MAX_US = 2_500_000;

/** Accounts for a request that has just ended. */
export function updateWait(
  state: MeasurementState,
  tally: WorkloadTally,
  client: ClientTally,
  { isWrite }: RequestSample,
  { isAnswered, error }: RequestEnding,
  now: number,
): void {
  if (!isAnswered) {
    client.hasFailed ||= error !== null;
    client.needsWrite ||= error === 'NOTREADONLY';
    return;
  }

  if (client.needsWrite && !isWrite) return;
  const from = client.waitingSince ?? now;
  const isUsualOutdated = now - client.usualAt > 2 * client.usualUs;
  if (!client.hasFailed && (now - from > client.usualUs || isUsualOutdated)) {
    [client.usualUs, client.usualAt] = [now - from, now];
  }

  closeWait(state, tally, client, { workload: tally.name, node: client.node, from, to: now, isUnfinished: false });
  client.answeredAt = now;
  if (client.waiting > 0) client.waitingSince = now;
}

/** Ends a wait without an answer, because the client has died or its workload has stopped. */
export function abandonWait(state: MeasurementState, tally: WorkloadTally, client: ClientTally, now: number): void {
  if (client.waitingSince !== null) closeWait(state, tally, client, waitSoFar(state, tally, client, now));
}

/** Whether only the client's first connection has kept it waiting since this time, and no fault or limit. */
export function isOnlyConnecting(
  { connected, hasFaults, connectionLimit, leaders }: MeasurementState,
  node: number,
  since: number,
  now: number,
): boolean {
  if (connected.has(node)) return false;
  const hasFailedOver = leaders.length > 1 && (leaders.at(-1)?.at ?? 0) > since;
  return (!hasFaults && connectionLimit === null) || (!hasFailedOver && now - since <= CONNECTING_MAX_US);
}

/** The waits that haven't ended by `now`. A client that can't be served has one even if it's between two requests. */
export function openWaits(state: MeasurementState, tally: WorkloadTally, ensemble: Ensemble, now: number): Wait[] {
  const { world } = ensemble;
  const quorum = findWorkingQuorum(ensemble);
  return [...tally.clients.values()].flatMap((client) => {
    const overdueUs = overdueWhilePaused(world, tally, client, now);
    const isActive = client.waiting > 0 || now < client.to || overdueUs > 0;
    const isRepeating =
      processStatus(world, client.node) === 'up' && workloadAt(world, client.node, tally.name) !== undefined;
    const isStarting = quorum !== null && isAboutToConnect(state, client, now);
    const isBlocked = isActive && isRepeating && !isStarting && !canBeServed(ensemble, quorum, client);
    if (client.waitingSince === null && !isBlocked) return [];

    const wait = waitSoFar(state, tally, client, now);
    if (client.waitingSince === null) {
      return { ...wait, from: Math.max(client.answeredAt, now - overdueUs), to: now, isUnfinished: true };
    }

    return isBlocked ? { ...wait, isUnfinished: true } : wait;
  });
}

/** The waits of the clients that still get no answer. */
export function ongoingOutages(state: MeasurementState, ensemble: Ensemble): Wait[] {
  const waits = [...state.workloads.values()].flatMap((tally) => openWaits(state, tally, ensemble, ensemble.world.now));
  return waits.filter(({ isUnfinished }) => isUnfinished);
}

/** Whether nothing but the client's own pause between attempts delays its first connection. */
function isAboutToConnect(
  { connected, hasFaults, connectionLimit }: MeasurementState,
  { node, waitingSince }: ClientTally,
  now: number,
): boolean {
  return (
    !connected.has(node) && !hasFaults && connectionLimit === null && now - (waitingSince ?? now) <= CONNECTING_MAX_US
  );
}

function waitSoFar(state: MeasurementState, { name }: WorkloadTally, client: ClientTally, now: number): Wait {
  const { node, waiting, waitingSince, lastEndedAt, hasFailed, usualUs } = client;
  const to = waiting > 0 ? now : Math.min(now, Math.max(client.to, lastEndedAt));
  const from = waitingSince === null || isOnlyConnecting(state, node, waitingSince, to) ? to : waitingSince;
  return { workload: name, node, from, to, isUnfinished: hasFailed || to - from > Math.max(STUCK_US, 2 * usualUs) };
}

function closeWait({ changes }: MeasurementState, tally: WorkloadTally, client: ClientTally, wait: Wait): void {
  tally.outageUs = Math.max(tally.outageUs, wait.to - wait.from);
  tally.hasUnfinishedWait ||= wait.isUnfinished;
  client.waitingSince = null;
  client.hasFailed = false;
  client.needsWrite = false;
  changes?.push({ type: 'waited', wait });
}

/** A paused client submits nothing, but its requests still fall due. */
function overdueWhilePaused(world: World, { name }: WorkloadTally, { node }: ClientTally, now: number): number {
  const { paused, clock } = peek(world.parts, nodeOf(world, node).part);
  const workload = workloadAt(world, node, name);
  if (!paused || workload === undefined || (workload.rate ?? 0) === 0 || workload.nextAt >= workload.endsAt) return 0;
  return Math.max(0, localTimeAt(clock, now) - Math.floor(workload.nextAt));
}

export function canBeServed(
  { world }: Ensemble,
  quorum: WorkingQuorum | null,
  { node, hasWritten }: Pick<ClientTally, 'node' | 'hasWritten'>,
): boolean {
  const { phase, server, readOnly } = peek(world.parts, clientRefAt(world, node));
  if (
    phase !== 'ESTABLISHED' ||
    !isRunning(world, node) ||
    !isRunning(world, server) ||
    !canRoundTrip(world, node, server)
  ) {
    return false;
  }
  return readOnly ? !hasWritten : quorum?.members.some((member) => member.node === server) === true;
}
