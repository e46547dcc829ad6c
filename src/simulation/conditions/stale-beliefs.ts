/**
 * A process that hasn't noticed a fault still believes in its role or its connection. A condition rests on such a
 * belief if it wouldn't hold once the process had noticed.
 *
 * A wait doesn't accept a belief that was already wrong when it began. It does accept one that arises while it waits,
 * because scripts use that to catch a process in a mistake.
 */

import type { NameBindings } from '../../actions/server-ref.ts';
import { joinFirstFew } from '../../base/english.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isRunning } from '../../ensemble/health.ts';
import type { EventRecord } from '../../kernel/world.ts';
import { affirmed, CLIENT_STATES, type Condition } from '../../scenario/condition.ts';
import { clientNameAt, clientsInCondition } from './client-state.ts';
import {
  conditionHolds,
  isAboutBeliefs,
  mayHoldAfter,
  meaningOf,
  subjectsOf,
  type ConditionScope,
} from './evaluate-condition.ts';
import { listContacts, listWrongClients, listWrongServers, type Belief, type Contact } from './wrong-beliefs.ts';

export interface WaitScope extends ConditionScope {
  /** The beliefs that were wrong when the wait began. */
  readonly staleBeliefs: readonly Belief[];
}

/** Returns the `staleBeliefs` of a wait that begins now. */
export function listStaleBeliefs(ensemble: Ensemble, parsed: Condition, bindings: NameBindings): Belief[] {
  return listBeliefs(ensemble, parsed, bindings, ({ isInDoubt }) => isInDoubt);
}

/** Whether the condition holds without any stale belief. */
export function endsWait(ensemble: Ensemble, parsed: Condition, scope: WaitScope): boolean {
  if (!conditionHolds(ensemble, parsed, scope)) return false;

  const aware = listStaleHolders(ensemble, parsed, scope);
  return aware.length === 0 || conditionHolds(ensemble, parsed, { ...scope, aware });
}

/** Whether this event can end a wait. Any packet can prove a belief right. */
export function mayEndWait(record: EventRecord, condition: Condition, { staleBeliefs }: WaitScope): boolean {
  return staleBeliefs.length > 0 || mayHoldAfter(record, condition);
}

/** Says whose stale belief a waiting condition rests on; null if it doesn't hold, or holds anyway. */
export function describeStaleBelief(ensemble: Ensemble, parsed: Condition, scope: WaitScope): string | null {
  if (!conditionHolds(ensemble, parsed, scope)) return null;
  return describeDependence(ensemble, parsed, scope, listStaleHolders(ensemble, parsed, scope));
}

/** Says whose wrong belief a final condition rests on; null if it doesn't hold, or holds anyway. */
export function describeWrongBelief(ensemble: Ensemble, parsed: Condition, scope: ConditionScope): string | null {
  if (!isAboutBeliefs(parsed) || !conditionHolds(ensemble, parsed, scope)) return null;

  const wrong = listBeliefs(ensemble, parsed, scope.bindings, ({ isPaused }) => isPaused);
  return describeDependence(ensemble, parsed, scope, listHolders(wrong));
}

function describeDependence(
  ensemble: Ensemble,
  parsed: Condition,
  scope: ConditionScope,
  holders: readonly string[],
): string | null {
  const needs = (aware: readonly string[]): boolean => !conditionHolds(ensemble, parsed, { ...scope, aware });
  if (holders.length === 0 || !needs(holders)) return null;

  // A count can rest on several processes together.
  const decisive = holders.filter((holder) => needs([holder]));
  const names = decisive.length > 0 ? decisive : holders;

  const { world } = ensemble;
  const isPaused = (name: string): boolean =>
    world.nodes.some((node) => node.name === name && !isRunning(world, node.index));
  const [is, has] = names.length === 1 ? ['is', "hasn't"] : ['are', "haven't"];
  return `${joinFirstFew(names)} ${names.every(isPaused) ? `${is} paused` : `${has} noticed a fault yet`}`;
}

function listStaleHolders(ensemble: Ensemble, parsed: Condition, { staleBeliefs, bindings }: WaitScope): string[] {
  if (staleBeliefs.length === 0) return [];

  const current = new Map(listBeliefs(ensemble, parsed, bindings, () => true).map(({ id, about }) => [id, about]));

  // A server that begins to serve has a new belief.
  const persists = ({ id, about }: Belief): boolean =>
    about === 'election' ? current.get(id) === 'election' : current.has(id);
  return listHolders(staleBeliefs.filter(persists));
}

function listHolders(beliefs: readonly Belief[]): string[] {
  return [...new Set(beliefs.map(({ holder }) => holder))];
}

/** Returns the wrong beliefs that the condition could rest on, and those contacts of its clients that count. */
function listBeliefs(
  ensemble: Ensemble,
  parsed: Condition,
  bindings: NameBindings,
  counts: (contact: Contact) => boolean,
): Belief[] {
  if (!isAboutBeliefs(parsed)) return [];

  const clients = findClients(ensemble, meaningOf(ensemble, affirmed(parsed), bindings), bindings);
  if (clients === null) return listWrongServers(ensemble);

  return [...listWrongClients(ensemble, clients), ...listContacts(ensemble, clients).filter(counts)];
}

/** Returns null if the condition is about servers. */
export function findClients(ensemble: Ensemble, condition: Condition, bindings: NameBindings): string[] | null {
  if ('client' in condition) return clientsInCondition(ensemble, condition.client, bindings);
  if (!('state' in condition) || !CLIENT_STATES.includes(condition.state)) return null;

  return subjectsOf(ensemble, condition, bindings).map((node) => clientNameAt(ensemble, node));
}
