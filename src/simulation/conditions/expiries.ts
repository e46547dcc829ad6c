/** Conditions on the sessions that have expired so far, such as `session of alice not expired`. */

import { describeNobody } from '../../actions/client-ref.ts';
import { sessionRecordOf } from '../../actions/script-memory.ts';
import type { NameBindings } from '../../actions/server-ref.ts';
import type { Expiry } from '../../actions/session-record.ts';
import { joinFirstFew, pluralize } from '../../base/english.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { isInRange, type Condition } from '../../scenario/condition.ts';
import { clientFacts, clientsInCondition } from './client-state.ts';

export type ExpiryCondition = Extract<Condition, { readonly is: 'expired' }>;

export function expiryHolds(ensemble: Ensemble, condition: ExpiryCondition, bindings: NameBindings): boolean {
  const clients = condition.clients === null ? null : clientsInCondition(ensemble, condition.clients, bindings);
  if (clients?.length === 0) return false;
  if (condition.count !== null) return isInRange(listExpiries(ensemble, clients).length, condition.count);
  return (clients ?? []).every((client) => listExpiries(ensemble, [client]).length > 0);
}

/** Null stands for every client. */
export function listExpiries(ensemble: Ensemble, clients: readonly string[] | null): readonly Expiry[] {
  const { expiries } = sessionRecordOf(ensemble.world);
  if (clients === null || expiries.length === 0) return expiries;

  const nodes = ensemble.clients.flatMap(({ name, node }) => (clients.includes(name) ? node : []));
  const sessions = clients.flatMap((client) => clientFacts(ensemble, client).sessions);
  return expiries.filter(
    ({ session, client }) => sessions.includes(session) || (client !== null && nodes.includes(client)),
  );
}

export function describeExpiries(ensemble: Ensemble, condition: ExpiryCondition, bindings: NameBindings): string {
  const clients = condition.clients === null ? null : clientsInCondition(ensemble, condition.clients, bindings);
  if (clients?.length === 0) return describeNobody(ensemble, condition.clients ?? '');

  const expiries = listExpiries(ensemble, clients);
  if (expiries.length === 0) return `no session${clients === null ? '' : ` of ${joinFirstFew(clients)}`} has expired`;

  const names = makeNameLookup(ensemble);
  const owners = new Set(
    expiries.map(({ session, client }) => (client === null ? names.holder(session) : names.node(client))),
  );
  return `${pluralize(expiries.length, 'session')} of ${joinFirstFew([...owners])} ${expiries.length === 1 ? 'has' : 'have'} expired`;
}
