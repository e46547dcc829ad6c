/** Explains a condition on expired sessions, which fails because there are too many of them or too few. */

import type { NameBindings } from '../../actions/server-ref.ts';
import { findLatestSession, hasExpired } from '../../actions/session-record.ts';
import { clientsInCondition } from '../../simulation/conditions/client-state.ts';
import { listExpiries, type ExpiryCondition } from '../../simulation/conditions/expiries.ts';
import { withSteps, type Account } from './account.ts';
import { causeOf } from './cause.ts';
import { connectionHistory } from './connection.ts';
import { explainHindrance } from './heartbeats.ts';
import type { Scene } from './record.ts';
import {
  accountForExpiry,
  accountForLiveSession,
  accountForSessionEnd,
  hasSessionEnded,
  listThreats,
} from './session.ts';

export function accountForExpiries(
  scene: Scene,
  condition: ExpiryCondition,
  bindings: NameBindings,
  isDenied: boolean,
): Account {
  const { ensemble } = scene;
  const names = condition.clients === null ? null : clientsInCondition(ensemble, condition.clients, bindings);

  const hasUpperLimit = condition.count !== null && condition.count.max < Infinity;
  const areTooMany = hasUpperLimit !== isDenied;
  if (areTooMany) {
    const last = listExpiries(ensemble, names).at(-1);
    if (last === undefined) return { cause: null, steps: [] };
    return withSteps(accountForExpiry(scene, last), last.client === null ? [] : connectionHistory(scene, last.client));
  }

  // Without a count, one expiry is enough for each client.
  const named = ensemble.clients.filter(({ name }) => names === null || names.includes(name));
  const unmet = named.filter(({ name }) => condition.count !== null || listExpiries(ensemble, [name]).length === 0);
  const live = unmet.filter(({ node }) => findLiveSession(scene, node) !== undefined);
  const hindered = live.find(({ node }) => explainHindrance(scene, findLiveSession(scene, node) ?? '') !== null);
  const client = hindered ?? live.find(({ node }) => listThreats(scene, node).length > 0) ?? unmet[0];
  return client === undefined ? { cause: null, steps: [] } : accountForMissingExpiry(scene, client.node);
}

/** The client's oldest session that can still expire. It may have opened others since. */
function findLiveSession({ sessions }: Scene, node: number): string | undefined {
  return sessions.known.find(
    ({ session, client, end }) => client === node && end === null && !hasExpired(sessions, session),
  )?.session;
}

function accountForMissingExpiry(scene: Scene, node: number): Account {
  const client = scene.names.node(node);
  const steps = connectionHistory(scene, node);
  const session = findLiveSession(scene, node) ?? findLatestSession(scene.sessions, node)?.session;

  if (session === undefined || hasExpired(scene.sessions, session)) {
    return { cause: causeOf('sessionless', { client, hadOne: session !== undefined }), steps };
  }

  if (hasSessionEnded(scene, session)) return accountForSessionEnd(scene, session);

  const live = accountForLiveSession(scene, session);
  return { cause: causeOf('session-known', { client }, { because: live.cause }), steps: [...live.steps, ...steps] };
}
