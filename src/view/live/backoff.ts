/** Finds the servers that a repaired cut still holds up, because TCP hasn't retransmitted yet. */

import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { isRunning, type WorkingQuorum } from '../../ensemble/health.ts';
import { currentServers, isServer } from '../../ensemble/views.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { listAwaitedRetransmissions, type AwaitedRetransmission } from '../stage/retransmissions.ts';
import type { Countdown } from './countdowns.ts';

export interface Backoff {
  readonly names: readonly string[];
  /** Virtual time of the last retransmission that they wait for. */
  readonly endsAt: number;
  readonly lengthUs: number;
}

/** Returns the waits that a cut has left between running servers. */
export function listBackoffs(ensemble: Ensemble): AwaitedRetransmission[] {
  const { world } = ensemble;
  const isRunningServer = (node: number): boolean => isServer(ensemble, node) && isRunning(world, node);
  return listAwaitedRetransmissions(world).filter(
    ({ from, to, isAfterCut }) =>
      isAfterCut && isRunningServer(from) && isRunningServer(to) && canRoundTrip(world, from, to),
  );
}

export const isWaitOf = ({ from, to }: AwaitedRetransmission, node: number): boolean => from === node || to === node;

/** Returns null if no server is held up. A member of the quorum only is while it's about to give up on its leader. */
export function findBackoff(
  ensemble: Ensemble,
  quorum: WorkingQuorum | null,
  countdowns: readonly Countdown[],
  repairedAt: number,
): Backoff | null {
  const waits = listBackoffs(ensemble);
  const isHeldUp = (node: number): boolean =>
    quorum?.members.some((member) => member.node === node) !== true ||
    countdowns.some((each) => each.kind === 'follower' && each.node === node);
  const waiting = currentServers(ensemble).filter(
    (server) => waits.some((wait) => concerns(ensemble, wait, server)) && isHeldUp(server.node),
  );

  const last = waits.findLast((wait) => waiting.some((server) => concerns(ensemble, wait, server)));
  return last === undefined
    ? null
    : { names: waiting.map(({ name }) => name), endsAt: last.at, lengthUs: last.at - repairedAt };
}

/** A learner needs only its connection to its leader. */
function concerns(ensemble: Ensemble, wait: AwaitedRetransmission, { node, refs }: ServerHandle): boolean {
  if (!isWaitOf(wait, node)) return false;

  const { parts } = ensemble.world;
  const { state } = peek(parts, refs.peer);
  if (state !== 'FOLLOWING' && state !== 'OBSERVING') return true;

  const { leader } = peek(parts, refs.learner);
  return ensemble.servers.some((server) => server.sid === leader && isWaitOf(wait, server.node));
}
