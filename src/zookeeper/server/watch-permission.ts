/**
 * Permission check of ServerCnxn.process (WATCH-23): a watch event is sent only to connections with READ permission.
 * The ACL is that of the node, or of its parent for NodeChildrenChanged. A standard watch is removed even if its event
 * is withheld.
 */

import type { Zxid } from '../../base/zxid.ts';
import { connectionAt } from './connections.ts';
import type { ServerContext } from './context.ts';
import { PERMS, type Acl } from './protocol.ts';
import { isAllowed } from './tree/acl.ts';
import { nodeAt } from './tree/data-tree.ts';
import type { WatchDelivery } from './watch-manager.ts';

/** Removes the events, from index `from` on, whose connections lack READ permission. */
export function dropUnreadable(
  ctx: ServerContext,
  events: WatchDelivery[],
  from: number,
  acl: Acl,
  parentAcl: Acl,
  zxid: Zxid,
): void {
  if (!ctx.decide.server.checksReadOfWatchers) return;
  let end = from;
  for (const delivery of events.slice(from)) {
    if (mayRead(ctx, delivery.connection, delivery.event === 'NodeChildrenChanged' ? parentAcl : acl)) {
      events[end++] = delivery;
    } else {
      noteWithheld(ctx, delivery, zxid);
    }
  }
  events.length = end;
}

/** Returns the events of a setWatches that its connection may get. A deleted node has no ACL left to check. */
export function readableMissedEvents(ctx: ServerContext, events: WatchDelivery[]): WatchDelivery[] {
  if (events.length === 0 || !ctx.decide.server.checksReadOfWatchers || !ctx.decide.server.setWatchesChecksAcl) {
    return events;
  }

  const readable: WatchDelivery[] = [];
  for (const delivery of events) {
    const node = nodeAt(ctx.parts, ctx.refs, delivery.path);
    if (node === null || mayRead(ctx, delivery.connection, node.acl)) readable.push(delivery);
    else noteWithheld(ctx, delivery, -1);
  }
  return readable;
}

function noteWithheld(ctx: ServerContext, { connection, event, path }: WatchDelivery, zxid: Zxid): void {
  const session = connectionAt(ctx, connection)?.session;
  if (session !== undefined) ctx.note({ type: 'watch-withheld', session, event, path, zxid });
}

function mayRead(ctx: ServerContext, id: number, acl: Acl): boolean {
  const { skipACL, authProviders } = ctx.config;
  if (isAllowed(acl, PERMS.READ, { authInfo: [], skipACL })) return true; // every client may read the node
  return isAllowed(acl, PERMS.READ, { authInfo: connectionAt(ctx, id)?.authInfo ?? [], skipACL, authProviders });
}
