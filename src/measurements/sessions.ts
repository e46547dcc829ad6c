/** Follows the clients' sessions: a process's first connection isn't measured, and each expiry counts once. */

import { sessionRecordOf } from '../actions/script-memory.ts';
import type { EventRecord, World } from '../kernel/world.ts';
import { isOnlyConnecting } from './outages.ts';
import { updateRequest } from './requests.ts';
import type { MeasurementState } from './state.ts';

export function onFirstConnection(state: MeasurementState, { node, at }: EventRecord): void {
  for (const request of state.waiting.values()) {
    if (request.client !== node) continue;
    // A recipe holds up the commands after it.
    const client = state.workloads.get(request.workload)?.clients.get(node);
    if (client !== undefined && request.isSequence) client.connectionLagUs = at - request.dueAt;
    updateRequest(state, {
      ...request,
      isTimed: false,
      dueAt: isOnlyConnecting(state, node, request.dueAt, at) ? at : request.dueAt,
    });
  }
  for (const { clients } of state.workloads.values()) {
    const client = clients.get(node);
    if (
      client === undefined ||
      client.waitingSince === null ||
      !isOnlyConnecting(state, node, client.waitingSince, at)
    ) {
      continue;
    }

    client.waitingSince = client.waiting > 0 ? at : null;
    client.hasFailed = false;

    // A client with a rate makes up for the time that it took to connect, so its throughput is already right.
    if (!client.hasRate && client.answeredAt === 0) client.from = Math.max(client.from, at);
  }
  state.connected.add(node);
}

/** Charges each new expiry to the workloads that its client is part of. */
export function countExpiries(state: MeasurementState, world: World): void {
  const { expiries } = sessionRecordOf(world);
  for (const { client: node } of expiries.slice(state.countedExpiries)) {
    for (const tally of state.workloads.values()) {
      const client = node === null ? undefined : tally.clients.get(node);
      if (client !== undefined && (world.record.at < client.to || client.waiting > 0)) tally.expired += 1;
    }
  }
  state.countedExpiries = expiries.length;
}
