/** Finds the processes that haven't noticed a fault, and still believe in their role or their connection. */

import { sessionRecordOf } from '../../actions/script-memory.ts';
import { isUp } from '../../actions/server-ref.ts';
import { isServing } from '../../actions/server-states.ts';
import { findSession } from '../../actions/session-record.ts';
import { peek } from '../../base/parts.ts';
import type { LinkId } from '../../base/step.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { isQuorum, isRunning } from '../../ensemble/health.ts';
import { serverAt, serverContextOf } from '../../ensemble/views.ts';
import { linkOf } from '../../kernel/link-index.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import { trackerInCharge } from '../../zookeeper/server/session-tracker.ts';
import { clientFacts } from './client-state.ts';
import { isIntact, listWorkingServers } from './working-servers.ts';

export interface Belief {
  readonly holder: string;
  /**
   * service: a server believes that it serves, or a client that it's served.
   * role: a server believes that it leads or follows.
   * election: it believes that, but isn't serving.
   * contact: a client hasn't heard from its server since something came between them.
   */
  readonly about: 'service' | 'role' | 'election' | 'contact';
  /** A new process, epoch, or connection has another ID. */
  readonly id: string;
}

/** A healthy client pings after a third of its session timeout, so it's never silent for this much of it. */
const SILENCE_FRACTION = 0.4;

export function listWrongServers(ensemble: Ensemble): Belief[] {
  const { world } = ensemble;
  const working = listWorkingServers(ensemble);
  const lasting = listWorkingServers(ensemble, (link) => isIntact(world, link) && !mayTimeOut(ensemble, link));

  return ensemble.servers.flatMap((server) => {
    const { name, node, refs } = server;
    if (!isUp(ensemble, node) || lasting.includes(node)) return [];

    const { process } = peek(world.parts, nodeOf(world, node).part);
    const { currentEpoch, incarnation, stage } = peek(world.parts, refs.peer);
    // An election sets the state just before the role's incarnation begins.
    const term = stage === 'role' ? incarnation : incarnation + 1;
    const role: Belief = { holder: name, about: 'role', id: `${name} ${process} role ${term}` };
    if (!isServing(ensemble, server)) {
      return isElectedInVain(ensemble, server) ? [{ ...role, about: 'election' as const }] : [];
    }

    const service: Belief = { holder: name, about: 'service', id: `${name} ${process} ${currentEpoch}` };
    return working.includes(node) ? role : [service, role];
  });
}

/** Whether the server has a role that it can't establish. */
function isElectedInVain(ensemble: Ensemble, server: ServerHandle): boolean {
  const { world } = ensemble;
  const { state, stage, currentVote } = peek(world.parts, server.refs.peer);
  if (state === 'LOOKING') return false;
  if (!isRunning(world, server.node)) return true;

  const reachable = ensemble.servers.filter(
    ({ node }) => node === server.node || (isRunning(world, node) && canRoundTrip(world, server.node, node)),
  );
  if (state === 'LEADING') return !isQuorum(ensemble, server, reachable);

  // The vote names the leader only once the election has been left.
  if (stage !== 'role' || currentVote === null) return reachable.length === 1;
  return !reachable.some(({ sid }) => sid === currentVote.leader);
}

/** After a cut heals, TCP can take so long to retransmit that `syncLimit` runs out first. */
function mayTimeOut(ensemble: Ensemble, id: LinkId): boolean {
  const leader = linkOf(ensemble.world, id)?.ends[1].node;
  if (leader === undefined) return false;

  const { syncLimit, tickUs } = serverContextOf(ensemble, leader).config;
  return listResendDelaysUs(ensemble.world, id).some((delayUs) => delayUs > (syncLimit * tickUs) / 2);
}

/** Returns how late the next packet in each direction will be, if a cut has held it back. */
function listResendDelaysUs(world: World, id: LinkId): number[] {
  return (linkOf(world, id)?.flows ?? []).flatMap(({ queue }) => {
    const next = queue.items[queue.head];
    return next?.isResent === true ? next.at - next.sentAt : [];
  });
}

export function listWrongClients(ensemble: Ensemble, clients: readonly string[]): Belief[] {
  const { world } = ensemble;
  const working = listWorkingServers(ensemble);
  const leadsToService = (link: LinkId): boolean =>
    working.some((server) => linkOf(world, link)?.ends[1].node === server) && isIntact(world, link);

  return clients.flatMap((name): Belief[] => {
    const { links, sessions } = clientFacts(ensemble, name);
    if (links.length === 0) return [];

    const hasNoSession = sessions.length > 0 && sessions.every((session) => isEnding(ensemble, working, session));
    const isServed = links.some(leadsToService) && !hasNoSession;
    return isServed ? [] : [{ holder: name, about: 'service', id: `${name} ${links.join()}` }];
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

/** What a connected, simulated client last heard. Its ID changes with the next packet from its server. */
export interface Contact extends Belief {
  readonly isPaused: boolean;
  /** Whether its read timeout could come before that packet. */
  readonly isInDoubt: boolean;
}

export function listContacts({ world, clients }: Ensemble, names: readonly string[]): Contact[] {
  const wanted = new Set(names);

  return clients.flatMap(({ name, node, client }): Contact[] => {
    const { state, link, lastHeardAt, timeoutMs } = peek(world.parts, client);
    const { power, paused } = peek(world.parts, nodeOf(world, node).part);
    if (!wanted.has(name) || power !== 'up' || state !== 'CONNECTED' || link === null) return [];

    const isSilent = world.now - lastHeardAt > timeoutMs * 1000 * SILENCE_FRACTION;
    const isInDoubt = paused || isSilent || !isIntact(world, link) || listResendDelaysUs(world, link).length > 0;
    return [{ holder: name, about: 'contact', id: `${name} heard ${lastHeardAt}`, isPaused: paused, isInDoubt }];
  });
}
