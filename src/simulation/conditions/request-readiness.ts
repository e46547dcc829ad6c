/** A request that follows a wait for servers isn't spent on an attempt to connect that's bound to fail. */

import type { ClientHandle, Ensemble } from '../../ensemble/ensemble.ts';
import { isBeingTurnedAway } from '../../ensemble/turned-away.ts';
import type { Condition } from '../../scenario/condition.ts';
import { isServingCondition } from './evaluate-condition.ts';
import { isTryingWrongServer } from './working-servers.ts';

export function isWaitForServers(awaited: Condition | null): boolean {
  return isServingCondition(awaited) || awaited?.is === 'new-leader';
}

/** Whether a request that's made as the wait for `awaited` ends has to wait for its client. */
export function holdsRequest(ensemble: Ensemble, client: ClientHandle, awaited: Condition | null): boolean {
  return isWaitForServers(awaited) && (isBeingTurnedAway(ensemble, client) || isTryingWrongServer(ensemble, client));
}
