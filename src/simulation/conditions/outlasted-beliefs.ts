/**
 * A condition under `always` asks what a process believes, but a paused one can't notice its own timeout. So a leader
 * stops counting after `syncLimit`, and a client's connection once its session has ended.
 */

import { scriptMemoryOf, sessionRecordOf } from '../../actions/script-memory.ts';
import { establishedLeader } from '../../actions/server-ref.ts';
import { findSession } from '../../actions/session-record.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { affirmed, type Condition } from '../../scenario/condition.ts';
import { scriptStateOf } from '../driver.ts';
import { clientFacts } from './client-state.ts';
import { meaningOf, readCondition } from './evaluate-condition.ts';
import { findClients } from './stale-beliefs.ts';
import type { Truth } from './truth.ts';

interface OutlastedBelief {
  readonly holder: string;
  readonly reason: string;
}

/**
 * Reads only the servers that are serving. A tree is empty or partial during a restart or a sync, but no client can see
 * it then. `at` is a later time, if nothing happens until then.
 */
export function readAlways(ensemble: Ensemble, condition: Condition, at = ensemble.world.now): Truth {
  const scope = scriptStateOf(ensemble.world);
  const aware = listOutlastedBeliefs(ensemble, condition, at).map(({ holder }) => holder);
  return readCondition(ensemble, condition, aware.length === 0 ? scope : { ...scope, aware }, 'served');
}

export function listOutlastedBeliefs(ensemble: Ensemble, parsed: Condition, at: number): OutlastedBelief[] {
  const condition = affirmed(parsed);
  if (condition.is === 'leader-elected') return listOverdueLeader(ensemble, at);

  const isAboutConnection =
    condition.is === 'connected-to' || ('state' in condition && condition.state === 'connected');
  if (!isAboutConnection) return [];

  const { bindings } = scriptStateOf(ensemble.world);
  const clients = findClients(ensemble, meaningOf(ensemble, condition, bindings), bindings) ?? [];
  return clients
    .filter((name) => hasOutlivedSession(ensemble, name))
    .map((holder) => ({ holder, reason: `${holder}'s session has expired` }));
}

function listOverdueLeader(ensemble: Ensemble, at: number): OutlastedBelief[] {
  const { pauses } = scriptMemoryOf(ensemble.world);
  const leader = pauses.length === 0 ? null : establishedLeader(ensemble);
  const pause = pauses.find(({ node }) => node === leader?.node);

  // If every process was paused, the event that ends the pause is the first that can notice its length.
  if (leader === null || pause === undefined || (pause.to ?? at) < at) return [];

  const { syncLimit, tickUs } = serverContextOf(ensemble, leader.node).config;
  if (at - pause.from <= syncLimit * tickUs) return [];
  return [{ holder: leader.name, reason: `${leader.name}'s pause outlasts syncLimit` }];
}

function hasOutlivedSession(ensemble: Ensemble, client: string): boolean {
  const { state, sessions } = clientFacts(ensemble, client);
  const hasEnded = (session: string): boolean =>
    (findSession(sessionRecordOf(ensemble.world), session)?.end ?? null) !== null;
  return state === 'connected' && sessions.length > 0 && sessions.every(hasEnded);
}
