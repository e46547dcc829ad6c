/** Tells whether waiting could still change an ensemble, and how long its timeouts take. */

import { sessionRecordOf } from '../../actions/script-memory.ts';
import { peek } from '../../base/parts.ts';
import { sortedKeys } from '../../base/table.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, isQuorumPossible, isRunning, type WorkingQuorum } from '../../ensemble/health.ts';
import { clientView, currentServers, serverContextOf } from '../../ensemble/views.ts';
import { linkOf } from '../../kernel/link-index.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { packetsInFlight } from '../../kernel/network-faults.ts';
import type { World } from '../../kernel/world.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import { sessionEntries } from '../../zookeeper/server/session-table.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { ephemeralTypeOf, ttlOf } from '../../zookeeper/server/tree/ephemeral-type.ts';

/** After any other verb, such as `stall` or `hold`, an ensemble can look healthy while a timeout runs. */
const PLAIN_VERBS: ReadonlySet<ScriptLine['verb']> = new Set([
  ...(['operation', 'wait', 'until', 'check', 'say', 'pick', 'workload', 'calm', 'recover'] as const),
  ...(['start', 'stop', 'kill', 'power-loss', 'pause', 'resume', 'restart', 'upgrade', 'wipe'] as const),
  ...(['partition', 'isolate', 'cut', 'mend', 'heal', 'cut-off', 'let-back'] as const),
  ...(['open', 'close', 'disconnect', 'expire', 'lose-reply', 'lose-request'] as const),
]);

const MINUTE_US = 60_000_000;

/** Whether every process has drawn its conclusions from the script's faults. When in doubt, it's false. */
export function isSettled(ensemble: Ensemble, lines: readonly ScriptLine[]): boolean {
  if (!lines.every(({ verb }) => PLAIN_VERBS.has(verb))) return false;

  const { world } = ensemble;
  const quorum = findWorkingQuorum(ensemble);
  if (quorum === null ? isQuorumPossible(ensemble) : !isQuorumSettled(ensemble, quorum)) return false;

  const members = quorum?.members ?? [];
  const outsiders = currentServers(ensemble).filter(
    (server) => isRunning(world, server.node) && !members.includes(server),
  );
  if (!outsiders.every((server) => hasGivenUp(ensemble, server, members))) return false;

  const clients = ensemble.clients.filter(({ node }) => isRunning(world, node));
  const areClientsSettled = clients.every(
    ({ node }) => clientView(ensemble, node).state === 'CLOSED' || isServed(ensemble, node, members),
  );
  return areClientsSettled && !hasPacketsToDeliver(world);
}

/** Whether the leader has no learner left to drop, no session to expire, and no container or TTL node to delete. */
function isQuorumSettled(ensemble: Ensemble, { leader, members }: WorkingQuorum): boolean {
  const { parts } = ensemble.world;
  if (!members.every(({ refs }) => peek(parts, refs.peer).serving)) return false;

  const handlers = peek(parts, leader.refs.leader).handlers.map(({ ref }) => peek(parts, ref));
  const alive = handlers.filter((handler) => handler.alive);
  if (alive.length !== members.length - 1 || alive.some(({ closing }) => closing)) return false;

  const served = ensemble.clients.flatMap(({ node }) =>
    isServed(ensemble, node, members) ? clientView(ensemble, node).session : [],
  );
  const sessions = sessionEntries(parts, leader.refs.sessions).map(({ session }) => session);
  const local = sessionRecordOf(ensemble.world).known.flatMap(({ session, home, end }) =>
    home !== null && end === null ? session : [],
  );
  if (![...sessions, ...local].every((session) => served.includes(session))) return false;

  return sortedKeys(peek(parts, leader.refs.containers)).every(
    (path) => nodeAt(parts, leader.refs, path)?.children.length !== 0,
  );
}

/** Whether a server outside the quorum has left its role, and has nobody to join. */
function hasGivenUp(ensemble: Ensemble, { node, refs }: ServerHandle, members: readonly ServerHandle[]): boolean {
  const { world } = ensemble;
  if (serverContextOf(ensemble, node).config.readOnlyModeEnabled) return false;

  return (
    peek(world.parts, refs.peer).state === 'LOOKING' &&
    !members.some((member) => canRoundTrip(world, node, member.node))
  );
}

/** Whether the client's heartbeats reach a member of the quorum. */
function isServed(ensemble: Ensemble, node: number, members: readonly ServerHandle[]): boolean {
  const { world } = ensemble;
  const { state, server, session } = clientView(ensemble, node);
  const member = members.find((each) => each.node === server);
  if (!isRunning(world, node) || state !== 'CONNECTED' || member === undefined) return false;

  return canRoundTrip(world, node, server) && peek(world.parts, member.refs.connections).bySession.has(session);
}

/** After a partition heals, TCP can take so long to retransmit that a timeout comes first. */
function hasPacketsToDeliver(world: World): boolean {
  return packetsInFlight(world).some(({ link }) => {
    const [from, to] = linkOf(world, link)?.ends ?? [];
    if (from === undefined || to === undefined) return false;
    return isRunning(world, from.node) && isRunning(world, to.node) && canRoundTrip(world, from.node, to.node);
  });
}

/** Returns the time that's enough for `syncLimit` or any client's session to run out. It depends only on the settings. */
export function longestTimeoutUs(ensemble: Ensemble): number {
  // A follower reports heartbeats late, and the leader only checks at each tick.
  return Math.max(
    ...listTimeouts(ensemble).map(({ syncUs, sessionUs, tickUs }) => Math.max(syncUs, sessionUs) + 2 * tickUs),
  );
}

/**
 * Returns the time that's enough for each kind of timeout to run out in turn: a lost leader's, a failed sync's, a
 * session's, and a znode's.
 */
export function allTimeoutsUs(ensemble: Ensemble): number {
  // A client gives its session up after 4/3 of the timeout.
  const totals = listTimeouts(ensemble).map(
    ({ syncUs, initUs, sessionUs, tickUs }) => syncUs + initUs + (sessionUs * 4) / 3 + 4 * tickUs,
  );
  return Math.max(...totals) + Math.max(...ensemble.servers.map((server) => longestZnodeLifeUs(ensemble, server)));
}

/** The longest that a run waits for its ensemble to settle. */
export function horizonUs(ensemble: Ensemble): number {
  return Math.ceil(allTimeoutsUs(ensemble) / MINUTE_US) * MINUTE_US;
}

function listTimeouts(ensemble: Ensemble) {
  const requestedMs = Math.max(0, ...ensemble.spec.clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs));
  return ensemble.servers.map(({ node }) => {
    const { tickUs, syncLimit, initLimit, minSessionTimeoutMs, maxSessionTimeoutMs } = serverContextOf(
      ensemble,
      node,
    ).config;
    const sessionUs = Math.min(Math.max(requestedMs, minSessionTimeoutMs), maxSessionTimeoutMs) * 1000;
    return { tickUs, syncUs: syncLimit * tickUs, initUs: initLimit * tickUs, sessionUs };
  });
}

/** How long a container or a TTL node can outlast its last child; 0 if the server has none. */
function longestZnodeLifeUs(ensemble: Ensemble, { node, refs }: ServerHandle): number {
  const { parts } = ensemble.world;
  const owners = sortedKeys(peek(parts, refs.containers)).flatMap(
    (path) => nodeAt(parts, refs, path)?.ephemeralOwner ?? [],
  );
  if (owners.length === 0) return 0;

  const ttlMs = owners.reduce(
    (longest, owner) => Math.max(longest, ephemeralTypeOf(owner) === 'TTL' ? ttlOf(owner) : 0),
    0,
  );

  return (ttlMs + serverContextOf(ensemble, node).config.containerCheckIntervalMs) * 1000;
}
