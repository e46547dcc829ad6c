/** Follows the requests of real clients, except for pings. */

import { notesOf } from '../actions/note.ts';
import { peek } from '../base/parts.ts';
import type { Operation } from '../zookeeper/server/protocol.ts';
import type { Gateway } from './gateway.ts';

export interface ClientRequest {
  /** '' for a client on a shared port. */
  readonly app: string;
  readonly operation: Operation;
}

/** Calls `listener` whenever a request from now on reaches that stage. Returns a function that unsubscribes it. */
export function watchRequests(
  gateway: Gateway,
  stage: 'sent' | 'answered',
  listener: (request: ClientRequest) => void,
): () => void {
  const { world, outside } = gateway.ensemble;
  const pending = new Map<string, ClientRequest>();
  return gateway.watch(() => {
    for (const note of notesOf(world.record)) {
      if (note.type === 'acted' && note.action.type === 'tcp-packet' && outside !== null) {
        const { connection, packet } = note.action;
        if (packet.type !== 'OP' || packet.operation.op === 'ping') continue;
        const request = {
          app: peek(world.parts, outside.outside).callers.get(connection)?.app ?? '',
          operation: packet.operation,
        };
        if (stage === 'sent') listener(request);
        else pending.set(`${connection} ${packet.xid}`, request);
      } else if (note.type === 'outside-heard' && note.packet.type === 'REPLY') {
        const key = `${note.connection} ${note.packet.xid}`;
        const request = pending.get(key);
        pending.delete(key);
        if (request !== undefined) listener(request);
      }
    }
  });
}
