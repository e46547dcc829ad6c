/**
 * When the faults on the network and on each process ended. A fault excuses only the failures of what it can reach, and
 * only for a while, so the invariants need more than the time of the last one.
 */

import { faultEffectOf, faultTraitsOf } from '../../actions/action-effect.ts';
import type { Action } from '../../actions/action.ts';
import { endsAllFaults, type ActionNote } from '../../actions/note.ts';
import type { ActiveFaults } from '../fact.ts';
import type { GhostState } from './ghost.ts';

/**
 * Virtual times in microseconds: -Infinity if there was no such fault, and Infinity while one lasts. Replaced, never
 * changed.
 */
export interface FaultWindows {
  readonly any: number;
  readonly network: number;
  /** Faults on the network or on any server. */
  readonly ensemble: number;
  /** Faults on each process, by node. */
  readonly nodes: readonly number[];
  /** Faults that hold up threads, clocks, disks, or single messages. A timeout may be late by as long as they last. */
  readonly delays: number;
}

const NEVER = -Infinity;
const NETWORK = -1;

export const NO_FAULTS: FaultWindows = { any: NEVER, network: NEVER, ensemble: NEVER, nodes: [], delays: NEVER };

/** Without access to the world, no fault is known to end. */
const UNKNOWN_FAULTS: ActiveFaults = { network: Infinity, nodes: [], delays: Infinity, drainedAt: Infinity };

export function updateFaultWindows(ghost: GhostState, { action, applied }: ActionNote, at: number): void {
  const { faults, reader, servers } = ghost;
  // Ignore actions that had no effect, because counterexamples omit them. The exception is `calm`, which is always
  // kept.
  const effect = applied || endsAllFaults(action) ? faultEffectOf(action) : null;
  if (effect === null || (effect === 'heal' && faults.any <= at)) return;

  const active = reader?.activeFaults() ?? UNKNOWN_FAULTS;
  const target = effect === 'fault' ? faultTarget(ghost, action) : null;
  const endOf = (before: number, isHit: boolean, lastsUntil: number): number =>
    isHit || before > at || lastsUntil > at ? Math.max(lastsUntil, active.drainedAt) : before;
  const network = endOf(faults.network, target === NETWORK, active.network);
  const nodes = active.nodes.map((lastsUntil, node) => endOf(faults.nodes[node] ?? NEVER, target === node, lastsUntil));
  ghost.faults = {
    any: Math.max(network, ...nodes),
    network,
    ensemble: Math.max(network, ...nodes.filter((_, node) => servers[node] !== undefined)),
    nodes,
    delays: endOf(faults.delays, faultTraitsOf(action)?.delaysTimeouts === true, active.delays),
  };
}

/** Returns the process that a fault hits, or NETWORK. A client's broken connection concerns only that client. */
function faultTarget({ clients }: GhostState, action: Action): number {
  if (action.type === 'break') return [action.a, action.b].find((node) => clients[node] !== undefined) ?? NETWORK;
  if ('client' in action && 'node' in action.client) return action.client.node;
  return 'node' in action && action.type !== 'dns' ? action.node : NETWORK;
}

/** End of the last fault that can affect a client: one on the network, on a server, or on the client itself. */
export function clientFaultsEndAt({ ensemble, nodes }: FaultWindows, client: number): number {
  return Math.max(ensemble, nodes[client] ?? NEVER);
}

/** End of the last fault on the network or on one of these servers. */
export function serverFaultsEndAt({ network, nodes }: FaultWindows, servers: readonly number[]): number {
  return Math.max(network, ...servers.map((node) => nodes[node] ?? NEVER));
}
