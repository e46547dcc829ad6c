/** Predicts whether an item would have an effect on a client in its current state. */

import type { ActionResult } from '../../base/action-result.ts';
import { isOver } from './client-cnxn.ts';
import type { ClientState } from './client-state.ts';
import type { ClientItem } from './items.ts';

export function predictResult(client: Readonly<ClientState>, { type }: Pick<ClientItem, 'type'>): ActionResult {
  switch (type) {
    case 'move':
      return isOver(client) || client.closing ? 'no-session' : 'done';
    case 'disconnect':
      return client.link === null ? 'no-connection' : 'done';
    default:
      return 'done';
  }
}
