/** Tells whether a count could still rise because of what has already happened. */

import { sessionRecordOf } from '../actions/script-memory.ts';
import { hasExpired } from '../actions/session-record.ts';
import { peek } from '../base/parts.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { findWorkingQuorum, isQuorumPossible } from '../ensemble/health.ts';
import { clientRefAt } from '../ensemble/memory.ts';
import { NO_SESSION } from '../zookeeper/server/protocol.ts';
import { canBeServed } from './outages.ts';
import type { MeasurementState } from './state.ts';
import type { ClientTally, WorkloadTally } from './tally.ts';

export function isElectionPending({ leaders }: MeasurementState, ensemble: Ensemble): boolean {
  return leaders.length > 0 && findWorkingQuorum(ensemble) === null && isQuorumPossible(ensemble);
}

/** Only a leader's history shows what's lost. Disks that kept everything they acknowledged leave no doubt. */
export function isLossPending(state: MeasurementState, { name }: WorkloadTally, ensemble: Ensemble): boolean {
  const isAtRisk = state.hasUnsafeDisk || (state.hasLostPower && !ensemble.spec.zoo.forceSync);
  return isAtRisk && (state.confirmedWrites.get(name)?.length ?? 0) > 0 && findWorkingQuorum(ensemble) === null;
}

export function isExpiryPending({ clients }: WorkloadTally, ensemble: Ensemble, now: number): boolean {
  const active = [...clients.values()].filter(({ to, waiting }) => now < to || waiting > 0);
  return hasUnservedSession(ensemble, active);
}

/** Whether one of the clients has a session that it can't keep alive. */
export function hasUnservedSession(
  ensemble: Ensemble,
  clients: readonly Pick<ClientTally, 'node' | 'hasWritten'>[],
): boolean {
  const { world } = ensemble;
  const quorum = findWorkingQuorum(ensemble);
  return clients.some((client) => {
    const { session, closing } = peek(world.parts, clientRefAt(world, client.node));
    const isOpen = session !== NO_SESSION && !closing && !hasExpired(sessionRecordOf(world), session);
    return isOpen && !canBeServed(ensemble, quorum, client);
  });
}
