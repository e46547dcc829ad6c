/**
 * Real clients, each identified by its session or, without one, by its connection. A client stays the same across
 * reconnects.
 */

import { peek } from '../base/parts.ts';
import type { LinkId } from '../base/step.ts';
import { NODES_MAX } from '../kernel/link-connect.ts';
import { linkOf } from '../kernel/link-index.ts';
import { hasSession } from '../zookeeper/server/session-table.ts';
import type { Ensemble } from './ensemble.ts';
import { isExternalClientCutOff } from './external-clients-state.ts';
import { linkOfConnection } from './tcp-action.ts';
import { processStatus } from './views.ts';

/** First number of a real client. Lower numbers are reserved for nodes, including those added later. */
export const FIRST_REAL_CLIENT_INDEX = NODES_MAX;

export interface RealClient {
  /**
   * The client's index in view models. It is greater than all node indexes and does not change when the client
   * reconnects.
   */
  readonly place: number;
  /** Address of the newest connection. */
  readonly address: string;
  /** Name given by the verb `name-client`, or else that of the application; '' for none. */
  readonly name: string;
  /** Application that the client belongs to; '' if unknown. */
  readonly app: string;
  /** Session id; '' for none. */
  readonly session: string;
  /** Number of the open connection; null while disconnected. */
  readonly connection: number | null;
  /** Link of the open connection; -1 while disconnected. */
  readonly link: LinkId;
  /** Node that the client is connected or connecting to; -1 for none. */
  readonly server: number;
  readonly isCutOff: boolean;
}

/** Lists the clients that are connected, are cut off, or have a live session. The oldest comes first. */
export function realClients(ensemble: Ensemble): RealClient[] {
  const { world, outside } = ensemble;
  if (outside === null) return [];

  const state = peek(world.parts, outside.outside);
  const { callers, connections, cutOff, apps } = state;
  const clients = new Map<
    number | string,
    Pick<RealClient, 'place' | 'address' | 'name' | 'app' | 'session' | 'connection'>
  >();

  for (const [number, { address, session, name, app }] of callers) {
    const who = session === '' ? number : session;
    const before = clients.get(who);
    const connection = connections.has(number) ? number : (before?.connection ?? null);
    clients.set(who, {
      place: before?.place ?? FIRST_REAL_CLIENT_INDEX + number,
      address,
      name,
      app,
      session,
      connection,
    });
  }

  const all = [...clients.values()];
  const present = all.filter(
    ({ connection, session }) => connection !== null || cutOff.has(session) || isSessionOpen(ensemble, session),
  );

  // An application that is cut off stays on the list between two attempts to connect.
  const absent = [...apps].flatMap(([app, { isCutOff }]) =>
    isCutOff && !present.some((client) => client.app === app)
      ? (all.findLast((client) => client.app === app) ?? [])
      : [],
  );

  return [...present, ...absent].map((client) => {
    const link = client.connection === null ? -1 : linkOfConnection(world, outside.node, client.connection);
    const part = linkOf(world, link);
    return {
      ...client,
      link,
      server: part?.ends[1].node ?? -1,
      isCutOff: part?.isCut === true || isExternalClientCutOff(state, client),
    };
  });
}

/** Finds a client by its name, or by the address of any of its connections. */
export function findRealClient(ensemble: Ensemble, who: string): RealClient | null {
  const { world, outside } = ensemble;
  const callers = outside === null ? [] : [...peek(world.parts, outside.outside).callers];
  const [number, caller] = callers.findLast(([, each]) => each.address === who || each.name === who) ?? [-1, null];
  const isIt = ({ connection, session }: RealClient): boolean =>
    caller === null || caller.session === '' ? connection === number : session === caller.session;
  return realClients(ensemble).find(isIt) ?? null;
}

/**
 * Finds an application by its current name or by the name that it connects under, and returns the name that it connects
 * under.
 */
export function findAppName({ world, outside }: Ensemble, who: string): string | null {
  if (outside === null) return null;
  const { apps, callers } = peek(world.parts, outside.outside);
  const named = [...apps].find(([, { name }]) => name === who)?.[0];
  return named ?? (apps.has(who) && ![...callers.values()].some(({ name }) => name === who) ? who : null);
}

function isSessionOpen({ world, servers }: Ensemble, session: string): boolean {
  return (
    session !== '' &&
    servers.some(
      ({ node, refs }) => processStatus(world, node) === 'up' && hasSession(world.parts, refs.sessions, session),
    )
  );
}
