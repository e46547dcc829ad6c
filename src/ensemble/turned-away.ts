/**
 * A server turns clients away until it serves, and the news takes a moment to reach them. A call made in that moment
 * fails with CONNECTIONLOSS, although the server is serving by then. So a call that follows a wait for serving servers
 * lets that moment pass.
 */

import { peek } from '../base/parts.ts';
import { linkSlots } from '../kernel/link-index.ts';
import type { ClientHandle, Ensemble } from './ensemble.ts';
import { processStatus } from './views.ts';

/** Whether the client's attempt to connect is bound to fail, although its server is serving now. */
export function isBeingTurnedAway(ensemble: Ensemble, { node, client }: ClientHandle): boolean {
  const { world } = ensemble;
  const { phase, server } = peek(world.parts, client);
  const target = ensemble.servers.find((each) => each.node === server);
  if ((phase !== 'DIALLING' && phase !== 'PRIMED') || target === undefined) return false;
  if (processStatus(world, server) !== 'up' || !peek(world.parts, target.refs.peer).serving) return false;

  const { slots, published } = peek(world.parts, target.refs.connections);
  return linkSlots(world, node).some((slot) => {
    const { id, state, answer, ends } = peek(world.parts, slot);
    if (ends[1].node !== server) return false;
    if (state === 'connecting') return answer?.how === 'refused';
    return (
      ends[0].state === 'open' &&
      (ends[1].state !== 'open' || slots.some((each) => each?.link === id && each.role !== published))
    );
  });
}
