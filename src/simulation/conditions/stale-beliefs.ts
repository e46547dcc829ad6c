/**
 * A process that hasn't noticed a fault still believes that it serves, leads, or is connected. A wait doesn't accept a
 * belief that was already wrong when it began. It does accept one that arises while it waits, because scripts use that
 * to catch a process in a mistake.
 */

import { sessionRecordOf } from '../../actions/script-memory.ts';
import { establishedLeader, type NameBindings } from '../../actions/server-ref.ts';
import { isServing } from '../../actions/server-states.ts';
import { findSession } from '../../actions/session-record.ts';
import { peek } from '../../base/parts.ts';
import type { LinkId } from '../../base/step.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverAt } from '../../ensemble/views.ts';
import { linkOf } from '../../kernel/link-index.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { Condition } from '../../scenario/condition.ts';
import { trackerInCharge } from '../../zookeeper/server/session-tracker.ts';
import { clientFacts, clientNameAt, clientsInCondition } from './client-state.ts';
import {
  conditionHolds,
  isInState,
  meaningOf,
  serversOf,
  subjectsOf,
  type ConditionScope,
} from './evaluate-condition.ts';
import { isIntact, listWorkingServers } from './working-servers.ts';

export interface WaitScope extends ConditionScope {
  /** The IDs of the beliefs that were wrong when the wait began. */
  readonly staleBeliefs: readonly string[];
}

interface Belief {
  readonly holder: string;
  /** A new process, epoch, or connection has another ID. */
  readonly id: string;
}

/** Returns the `staleBeliefs` of a wait that begins now. */
export function listStaleBeliefs(ensemble: Ensemble, parsed: Condition, bindings: NameBindings): string[] {
  return listWrongBeliefs(ensemble, meaningOf(ensemble, parsed, bindings), bindings).map(({ id }) => id);
}

/** Whether the condition holds without any stale belief. */
export function endsWait(ensemble: Ensemble, parsed: Condition, scope: WaitScope): boolean {
  if (!conditionHolds(ensemble, parsed, scope)) return false;

  const unaware = listUnawareProcesses(ensemble, parsed, scope);
  if (unaware.length === 0) return true;

  const condition = meaningOf(ensemble, parsed, scope.bindings);
  if (condition.is !== 'at-least') return false;

  const subjects = subjectsOf(ensemble, condition, scope.bindings);
  const counted = subjects.filter((node) => isInState(ensemble, node, condition.state));
  return counted.length - unaware.length >= condition.count;
}

/** Returns the names of the condition's servers or clients that still hold a stale belief. */
export function listUnawareProcesses(
  ensemble: Ensemble,
  parsed: Condition,
  { staleBeliefs, bindings }: WaitScope,
): string[] {
  if (staleBeliefs.length === 0) return [];

  const wrong = listWrongBeliefs(ensemble, meaningOf(ensemble, parsed, bindings), bindings);
  return wrong.filter(({ id }) => staleBeliefs.includes(id)).map(({ holder }) => holder);
}

function listWrongBeliefs(ensemble: Ensemble, condition: Condition, bindings: NameBindings): Belief[] {
  switch (condition.is) {
    case 'leader-elected': {
      const leader = condition.not ? null : establishedLeader(ensemble);
      return leader === null ? [] : listWrongServers(ensemble, [leader.node]);
    }
    case 'serving':
      return condition.not ? [] : listWrongServers(ensemble, serversOf(ensemble, condition.servers, bindings));
    case 'client':
    case 'connected-to':
      if (condition.is === 'client' && condition.state !== 'connected') return [];
      return listWrongClients(ensemble, clientsInCondition(ensemble, condition.client, bindings));
    case 'at-least': {
      if (condition.state !== 'serving' && condition.state !== 'connected') return [];

      const subjects = subjectsOf(ensemble, condition, bindings);
      const counted = subjects.filter((node) => isInState(ensemble, node, condition.state));
      if (condition.state === 'serving') return listWrongServers(ensemble, counted);

      const names = counted.map((node) => clientNameAt(ensemble, node));
      return listWrongClients(ensemble, names);
    }
    default:
      return [];
  }
}

function listWrongServers(ensemble: Ensemble, nodes: readonly number[]): Belief[] {
  const { world } = ensemble;
  const believers = nodes.map((node) => serverAt(ensemble, node)).filter((server) => isServing(ensemble, server));
  if (believers.length === 0) return [];

  const working = listWorkingServers(ensemble);
  return believers
    .filter(({ node }) => !working.includes(node))
    .map(({ name, node, refs }) => {
      const { process } = peek(world.parts, nodeOf(world, node).part);
      return { holder: name, id: `${name} ${process} ${peek(world.parts, refs.peer).currentEpoch}` };
    });
}

function listWrongClients(ensemble: Ensemble, clients: readonly string[]): Belief[] {
  const { world } = ensemble;
  const working = listWorkingServers(ensemble);
  const leadsToService = (link: LinkId): boolean =>
    working.some((server) => linkOf(world, link)?.ends[1].node === server) && isIntact(world, link);

  return clients.flatMap((name) => {
    const { links, sessions } = clientFacts(ensemble, name);
    if (links.length === 0) return [];

    const hasNoSession = sessions.length > 0 && sessions.every((session) => isEnding(ensemble, working, session));
    return links.some(leadsToService) && !hasNoSession ? [] : { holder: name, id: `${name} ${links.join()}` };
  });
}

function isEnding(ensemble: Ensemble, working: readonly number[], session: string): boolean {
  const end = findSession(sessionRecordOf(ensemble.world), session)?.end ?? null;
  if (end !== null) return true;

  return working.some((node) => {
    const tracker = trackerInCharge(ensemble.world.parts, serverAt(ensemble, node).refs, session);
    return tracker !== null && (tracker.expiring.includes(session) || tracker.sessions.get(session)?.closing === true);
  });
}
