/** State of the node that represents all real clients: their connections, addresses, names and sessions. */

import { makePartKind, peek, type Ref } from '../base/parts.ts';
import type { LinkId } from '../base/step.ts';
import { compareText } from '../base/text.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import type { ReceivedEvents } from '../zookeeper/client/received-events.ts';
import type { ClientPacket, Operation } from '../zookeeper/server/protocol.ts';

/**
 * Connection of a real client. `link` is -1 until the connection is established. `held` is set while the client does
 * not read.
 *
 * `unsent` holds packets sent before the connection was established. Only a replay by another version has any, because
 * connecting may take longer there.
 */
export interface ExternalConnection {
  readonly link: LinkId;
  readonly held: boolean;
  readonly unsent: readonly ClientPacket[];
  /** What the server has granted; null until the client has a session on this connection. */
  readonly access: 'read-write' | 'read-only' | null;
  /** Requests that have no reply yet, by xid. Pings are left out. */
  readonly pending: Map<number, Operation>;
}

/** The real client that opened a connection. */
export interface ExternalClient {
  readonly address: string;
  /** Session that the client has or asks to resume; '' for none. */
  readonly session: string;
  /** Name given by the verb `name-client`, or else that of the application; '' for none. */
  readonly name: string;
  /** Application that opened the connection, known from its own port or its program in `zablab/node`; '' if unknown. */
  readonly app: string;
}

export interface AppState {
  /** Current name, which `name-client` can change. */
  readonly name: string;
  readonly isCutOff: boolean;
  /** The application's own network endpoint. Null in recordings from before applications had one. */
  readonly endpoint: number | null;
  readonly process: 'running' | 'paused' | 'down';
}

/** A session that has to reconnect to one server. The others turn it away, at most `refusals` more times. */
interface PendingMove {
  readonly server: number;
  readonly refusals: number;
}

export interface ExternalClientsState {
  readonly connections: Map<number, ExternalConnection>;
  /** Clients by connection number. Closed connections stay until there are more than CALLERS_MAX. */
  readonly callers: Map<number, ExternalClient>;
  /** Sessions of clients that are cut off. A new connection that resumes such a session is cut off too. */
  readonly cutOff: Set<string>;
  /** Applications keyed by the name that they connect under. An entry outlives the application's sessions. */
  readonly apps: Map<string, AppState>;
  /** Keyed by session. */
  readonly moves: Map<string, PendingMove>;
  /** Watch events by application, or by session for other clients. */
  readonly received: Map<string, ReceivedEvents>;
}

export const EXTERNAL_CLIENTS_STATE = makePartKind<ExternalClientsState>('outside', {
  copy: ({ connections, callers, cutOff, apps, moves, received }) => ({
    connections: new Map(
      [...connections].map(([number, each]) => [number, { ...each, pending: new Map(each.pending) }]),
    ),
    callers: new Map(callers),
    cutOff: new Set(cutOff),
    apps: new Map(apps),
    moves: new Map(moves),
    received: new Map([...received].map(([client, events]) => [client, new Map(events)])),
  }),
  essence: ({ connections, cutOff, apps }) => [
    ...[...connections].sort(([a], [b]) => a - b).map(([, { link, held }]) => [link, held]),
    ...[...cutOff, ...[...apps].flatMap(([app, { isCutOff }]) => (isCutOff ? [app] : []))].sort(compareText),
  ],
});

export function makeExternalClientsState(): ExternalClientsState {
  return {
    connections: new Map(),
    callers: new Map(),
    cutOff: new Set(),
    apps: new Map(),
    moves: new Map(),
    received: new Map(),
  };
}

const CALLERS_MAX = 1000;

export function addExternalClient(
  { callers, connections, apps, received }: ExternalClientsState,
  connection: number,
  address: string,
  app: string,
): void {
  if (app !== '' && !apps.has(app)) apps.set(app, { name: app, isCutOff: false, endpoint: null, process: 'running' });
  callers.set(connection, { address, session: '', name: apps.get(app)?.name ?? '', app });

  // Open connections are never forgotten, so don't search thousands of them for a closed one that isn't there.
  const keptCount = Math.max(CALLERS_MAX, connections.size);
  for (const [oldest, { session }] of callers) {
    if (callers.size <= keptCount) return;
    if (connections.has(oldest)) continue;
    callers.delete(oldest);
    if (received.has(session) && ![...callers.values()].some((each) => each.session === session)) {
      received.delete(session);
    }
  }
}

/** Records the server's answer to a handshake. A resumed session already has its name. */
export function setExternalClientSession({ callers }: ExternalClientsState, connection: number, session: string): void {
  const { address = '', name = '', app = '' } = callers.get(connection) ?? {};
  callers.set(connection, { address, session, name, app });
}

/** Records the session that a client asks to resume. The client keeps the name and the application that it had. */
export function resumeExternalClientSession(
  { callers }: ExternalClientsState,
  connection: number,
  session: string,
): void {
  const { address = '', name = '', app = '' } = callers.get(connection) ?? {};
  const named = [...callers.values()].findLast((caller) => caller.session === session && caller.name !== '');
  callers.set(connection, { address, session, name: named?.name ?? name, app: app === '' ? (named?.app ?? '') : app });
}

/** Whether the connection's session or application is cut off. */
export function isExternalClientCutOff(
  { cutOff, apps }: Readonly<ExternalClientsState>,
  { session, app }: Pick<ExternalClient, 'session' | 'app'>,
): boolean {
  return cutOff.has(session) || apps.get(app)?.isCutOff === true;
}

/**
 * Names the client of these connections, and its application unless `app` is ''. The name is removed from any other
 * client.
 */
export function nameExternalClients(
  { callers, apps }: ExternalClientsState,
  connections: readonly number[],
  app: string,
  name: string,
): void {
  for (const [each, state] of apps) {
    if (each === app || state.name === name) apps.set(each, { ...state, name: each === app ? name : '' });
  }
  for (const [connection, caller] of callers) {
    if (connections.includes(connection)) callers.set(connection, { ...caller, name });
    else if (caller.name === name) callers.set(connection, { ...caller, name: '' });
  }
}

export function externalClientName({ name, address }: ExternalClient): string {
  return name === '' ? address : name;
}

/** Finds the state by its node, for code that has the world but not the ensemble. */
export function externalClientsRefAt(world: World, node: number): Ref<ExternalClientsState> {
  return (nodeOf(world, node).memory as { readonly outside: Ref<ExternalClientsState> }).outside;
}

/** Returns the connection; null before it is opened and after it ends. */
export function findExternalConnection(world: World, node: number, connection: number): ExternalConnection | null {
  return peek(world.parts, externalClientsRefAt(world, node)).connections.get(connection) ?? null;
}
