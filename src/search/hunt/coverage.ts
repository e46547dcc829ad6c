/**
 * Tracks the abstract states that a run passes through. For each server, a state holds its role, its phase, and whether
 * it's receiving a snapshot. It also holds how the server's epoch compares with the newest established epoch, its log's
 * epoch, and its last ack's epoch, and how its log compares with the committed history. Server identities are ignored.
 * Two runs with the same states count as having tested the same behavior.
 */

import { epochOf } from '../../base/zxid.ts';
import type { World } from '../../kernel/world.ts';
import { lastCommittedZxid, type GhostState, type ServerGhost } from '../../properties/ghost/ghost.ts';

export type StateCoverage = Set<number>;

export function makeStateCoverage(): StateCoverage {
  return new Set();
}

/** Adds the states of another run. Returns the number of new ones. */
export function mergeCoverage(coverage: StateCoverage, other: ReadonlySet<number>): number {
  const before = coverage.size;
  for (const state of other) coverage.add(state);
  return coverage.size - before;
}

/** Types of notes that can change an abstract state. */
const RELEVANT_NOTE_TYPES: ReadonlySet<string> = new Set([
  'state',
  'zab-state',
  'logged',
  'log-synced',
  'committed',
  'current-epoch',
  'accepted-epoch',
  'node-down',
  'node-up',
  'truncated',
  'snapshot-installed',
  'database-cleared',
  'fast-forwarded',
  'learner-acked-newleader',
  'recovered',
]);

export function recordAbstractState(coverage: StateCoverage, ghost: GhostState, { record }: World): void {
  for (const note of record.notes) {
    if (!RELEVANT_NOTE_TYPES.has(note.type)) continue;
    coverage.add(abstractState(ghost));
    return;
  }
}

const STATES: readonly string[] = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'];
const ZAB_STATES: readonly string[] = ['ELECTION', 'DISCOVERY', 'SYNCHRONIZATION', 'BROADCAST'];

function abstractState(ghost: GhostState): number {
  const committed = lastCommittedZxid(ghost);
  let sum = 0;
  for (const server of ghost.servers) {
    if (server !== undefined) sum = (sum + mixBits(encodeServerState(server, ghost, committed))) | 0;
  }
  return sum;
}

/** Encodes the abstract state of one server in about 13 bits. */
function encodeServerState(server: ServerGhost, { maxEstablished }: GhostState, committed: number): number {
  if (!server.up) return server.refused ? 2 : 1;
  const role = STATES.indexOf(server.state) * 4 + ZAB_STATES.indexOf(server.zabState);
  const epoch = Math.sign(server.currentEpoch - maxEstablished) + 1;
  const log = Math.sign(server.lastLogged - committed) + 1;
  const logEpoch = Math.sign(epochOf(Math.max(0, server.lastLogged)) - server.currentEpoch) + 1;
  const acked = Math.sign(server.ackedEpoch - server.currentEpoch) + 1;
  return 4 + role + 16 * (epoch + 3 * (log + 3 * (logEpoch + 3 * (acked + 3 * (server.incoming === null ? 0 : 1)))));
}

/** Hashes a server's state, so that the sum over all servers identifies the multiset of their states. */
function mixBits(value: number): number {
  let x = Math.imul(value + 1, 0x9e37_79b1);
  x ^= x >>> 15;
  x = Math.imul(x, 0x85eb_ca77);
  return (x ^ (x >>> 13)) | 0;
}
