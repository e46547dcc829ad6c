/**
 * Picks the changes of a recipe's role at which playback holds. Routine ones, such as a lock's turns, pass without a
 * caption.
 */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { EventLog } from '../record/event-log.ts';
import { latestAt } from './history.ts';
import type { Role } from './roles.ts';

export interface RoleFacts {
  readonly kind: 'role';
  readonly client: string;
  readonly role: Role;
  readonly after: 'watch' | 'expiry';
}

/** A role that changes hands this many times without an expiry is taken in turns. */
const TURNS = 3;
const TURN_MAX_US = 5_000_000;

/** The history must already include the latest event. */
export function roleFacts(
  { live: { application: history }, expiries }: EventLog,
  { world }: Ensemble,
): RoleFacts | null {
  const { id, at, node } = world.record;
  const changes = history.processes.get(node) ?? [];
  const role = changes.at(-1)?.role ?? null;
  const former = latestAt(changes, id - 1)?.role ?? null;
  if (role === null || former === null || role.name === former.name) return null;

  const client = nodeOf(world, node).name;
  const expired = expiries.findLast((each) => each.node === node)?.event ?? 0;
  const since = changes[changes.findLastIndex((each) => each.event < id && each.role !== former) + 1]?.event ?? 0;
  if (expired > since && former.isHolder) return { kind: 'role', client, role, after: 'expiry' };
  if ((history.watchEvents.get(node)?.at(-1)?.event ?? 0) <= since) return null;

  const lastExpiry = expiries.at(-1)?.event ?? 0;
  const turns = (history.gains.get(role.name) ?? []).slice(-TURNS - 1, -1).filter(({ event }) => event > lastExpiry);
  const isRoutine = turns.length === TURNS || turns.some((turn) => at - turn.at < TURN_MAX_US);
  return isRoutine ? null : { kind: 'role', client, role, after: 'watch' };
}
