/** Tells which servers and connections really work, whatever their processes believe. */

import { isShuttingDown } from '../../actions/verbs/stop.ts';
import { peek } from '../../base/parts.ts';
import type { LinkId } from '../../base/step.ts';
import type { ClientHandle, Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { isQuorum, isRunning } from '../../ensemble/health.ts';
import { linkOf } from '../../kernel/link-index.ts';
import { canRoundTrip, canRoundTripOn } from '../../kernel/link-path.ts';
import type { World } from '../../kernel/world.ts';

/** Whether the client is disconnected and tries a server that doesn't work, although it could reach one that does. */
export function isTryingWrongServer(ensemble: Ensemble, { node, client }: ClientHandle): boolean {
  const { world } = ensemble;
  const { state, server, hosts } = peek(world.parts, client);
  if (state !== 'CONNECTING' || !isRunning(world, node)) return false;

  const usable = listWorkingServers(ensemble).filter(
    (each) => hosts.servers.includes(each) && canRoundTrip(world, node, each),
  );
  return usable.length > 0 && !usable.includes(server);
}

/**
 * Returns the nodes of the read-only servers, and of each leader that's still connected to a quorum, with its learners.
 * Unlike `findWorkingQuorum`, it foresees a shutdown or a reset, and reads only what a real server reveals too.
 */
export function listWorkingServers(
  ensemble: Ensemble,
  isUsable = (link: LinkId): boolean => isIntact(ensemble.world, link),
): number[] {
  const { world } = ensemble;
  const staying = ensemble.servers.filter(({ node }) => isRunning(world, node) && !isShuttingDown(world, node));

  return staying.flatMap((server) => {
    const { state, serving, readOnly } = peek(world.parts, server.refs.peer);
    if (readOnly) return server.node;
    if (state !== 'LEADING' || !serving) return [];

    const members = staying.filter((each) => each === server || isLearnerOf(ensemble, each, server, isUsable));
    return isQuorum(ensemble, server, members) ? members.map(({ node }) => node) : [];
  });
}

function isLearnerOf(
  { world, spec }: Ensemble,
  { name, node, refs }: ServerHandle,
  leader: ServerHandle,
  isUsable: (link: LinkId) => boolean,
): boolean {
  const { state } = peek(world.parts, refs.peer);
  if (state !== 'FOLLOWING' && state !== 'OBSERVING') return false;

  const isReal = spec.servers.some((server) => server.name === name && server.isReal === true);
  if (isReal) return canRoundTrip(world, node, leader.node);

  const { link } = peek(world.parts, refs.learner);
  return link !== null && linkOf(world, link)?.ends[1].node === leader.node && isUsable(link);
}

export function isIntact(world: World, id: LinkId): boolean {
  const link = linkOf(world, id);
  if (link === null || !canRoundTripOn(world, link, 0)) return false;

  return link.ends.every(({ state, reset }) => state === 'open' && reset === null);
}
