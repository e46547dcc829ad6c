/**
 * The state of a real client, for conditions. An application may have several sessions and connections, and is in a
 * state if any of them is.
 */

import { peek } from '../base/parts.ts';
import type { LinkId } from '../base/step.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import type { ExternalClient } from '../ensemble/external-clients-state.ts';
import { realClients } from '../ensemble/real-clients.ts';
import { linkOf } from '../kernel/link-index.ts';
import type { ReceivedEvents } from '../zookeeper/client/received-events.ts';
import { resolveClientOrApp } from './client-ref.ts';

export interface RealClientState {
  /** Without a session or a connection, a client is closed. Between two connections of one session, it's connecting. */
  readonly state: 'connected' | 'connecting' | 'closed';
  /** Nodes of the servers that it's connected to. */
  readonly servers: readonly number[];
  /** Its connections to those servers. */
  readonly links: readonly LinkId[];
  readonly isReadOnly: boolean;
  /** Number of requests without a reply. */
  readonly pending: number;
  /** Its sessions, including those that have ended. */
  readonly sessions: readonly string[];
  readonly received: ReceivedEvents | undefined;
}

/** Finds the client by its name, address, session, or ephemeral znode. One that doesn't exist is closed. */
export function realClientState(ensemble: Ensemble, ref: string): RealClientState {
  const { world, outside } = ensemble;
  const [client] = resolveClientOrApp(ensemble, ref);
  if (client === undefined || 'node' in client || outside === null) {
    return {
      state: 'closed',
      servers: [],
      links: [],
      isReadOnly: false,
      pending: 0,
      sessions: [],
      received: undefined,
    };
  }

  const { callers, connections, apps, received } = peek(world.parts, outside.outside);
  const isIts = (number: number | null, { app, session }: Pick<ExternalClient, 'app' | 'session'>): boolean =>
    'app' in client
      ? app === client.app
      : 'session' in client
        ? session === client.session
        : number === client.connection;

  const own = [...callers].filter(([number, caller]) => isIts(number, caller));
  const open = own.flatMap(([number]) => connections.get(number) ?? []);

  // The client may not have noticed a reset yet, but a script that has just caused one shouldn't find it connected.
  const established = open.flatMap(({ access, link: id }) => {
    const link = access === null ? null : linkOf(world, id);
    return link?.ends[0].reset === null ? [link] : [];
  });
  const servers = established.map(({ ends }) => ends[1].node);

  const isDown = 'app' in client && apps.get(client.app)?.process === 'down';
  const isTrying = (): boolean => realClients(ensemble).some((each) => isIts(each.connection, each));
  return {
    state: isDown ? 'closed' : servers.length > 0 ? 'connected' : isTrying() ? 'connecting' : 'closed',
    servers: isDown ? [] : servers,
    links: isDown ? [] : established.map(({ id }) => id),
    isReadOnly: open.some(({ access }) => access === 'read-only'),
    pending: open.reduce((sum, { pending }) => sum + pending.size, 0),
    sessions: [...new Set(own.flatMap(([, { session }]) => (session === '' ? [] : [session])))],
    received: received.get('app' in client ? client.app : 'session' in client ? client.session : ''),
  };
}
