/** Picks the packets of a client's request by their client, operation, path, and result. */

import { at, lengthOf } from '../base/deque.ts';
import { peek } from '../base/parts.ts';
import type { Item } from '../base/step.ts';
import type { LinkPart } from '../kernel/network-state.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import {
  CLIENT_PORT,
  PING_XID,
  type ClientPacket,
  type Operation,
  type ServerPacket,
} from '../zookeeper/server/protocol.ts';
import { sessionHex } from '../zookeeper/server/session-id.ts';
import { externalClientsRefAt } from './external-clients-state.ts';
import { clientRefAt, isSimulatedClient } from './memory.ts';

export interface RequestPattern {
  /** Name of a simulated client or an application, or a session such as 0x1a2b. */
  readonly client?: string | undefined;
  readonly op?: string | undefined;
  readonly path?: string | undefined;
  /** `ok`, or an error code. Only replies have one. */
  readonly result?: string | undefined;
}

const CREATE_OPERATIONS = ['create', 'create2', 'createContainer', 'createTTL'] as const;
const LIST_OPERATIONS = ['getChildren', 'getChildren2'] as const;

/**
 * The operations that each name stands for. The names are those of the Java client's methods, and zkCli's where they
 * differ.
 */
const OPERATIONS: ReadonlyMap<string, readonly Operation['op'][]> = new Map(
  Object.entries({
    create: CREATE_OPERATIONS,
    delete: ['delete', 'deleteContainer'],
    setData: ['setData'],
    set: ['setData'],
    getData: ['getData'],
    get: ['getData'],
    exists: ['exists'],
    stat: ['exists'],
    getChildren: LIST_OPERATIONS,
    ls: LIST_OPERATIONS,
    getACL: ['getACL'],
    setACL: ['setACL'],
    multi: ['multi', 'multiRead'],
    check: ['check'],
    sync: ['sync'],
    getEphemerals: ['getEphemerals'],
    getAllChildrenNumber: ['getAllChildrenNumber'],
    addWatch: ['addWatch'],
    removeWatches: ['removeWatches', 'checkWatches'],
    setWatches: ['setWatches', 'setWatches2'],
    reconfig: ['reconfig'],
    auth: ['auth', 'sasl'],
    whoAmI: ['whoAmI'],
    ping: ['ping'],
    closeSession: ['closeSession'],
    // Last, so that an operation's own name is found first.
    write: [...CREATE_OPERATIONS, 'delete', 'deleteContainer', 'setData', 'setACL', 'multi'],
  } as const),
);

export const OPERATION_NAMES: readonly string[] = [...OPERATIONS.keys()];

/** Returns the first name that stands for the operation; null if a pattern can't name it. */
export function operationNameOf({ op }: Operation): string | null {
  return OPERATION_NAMES.find((name) => OPERATIONS.get(name)?.includes(op) === true) ?? null;
}

/** Whether the path matches the pattern, in which `*` stands for any characters. */
export function matchesPath(pattern: string, path: string): boolean {
  const [first = '', ...middle] = pattern.split('*');
  const last = middle.pop();
  if (last === undefined || !path.startsWith(first)) return path === pattern;

  let from = first.length;
  for (const piece of middle) {
    const found = path.indexOf(piece, from);
    if (found === -1) return false;
    from = found + piece.length;
  }

  return path.length - last.length >= from && path.endsWith(last);
}

/** A reply matches if its request does. Pings match only if `op` asks for them, because they'd use up most faults. */
export function matchesRequest(world: World, link: Readonly<LinkPart>, item: Item, pattern: RequestPattern): boolean {
  if (link.port !== CLIENT_PORT) return false;
  const { client, op, path, result } = pattern;
  const packet = item as ClientPacket | ServerPacket;
  const { names } = senderOf(world, link);
  if (client !== undefined && !names.includes(client)) return false;
  if (result !== undefined && (packet.type !== 'REPLY' || errorOf(packet) !== result.toUpperCase())) return false;
  if (packet.type === 'EVENT') return op === undefined && (path === undefined || matchesPath(path, packet.path));
  if (packet.type !== 'OP' && packet.type !== 'REPLY') return op === undefined && path === undefined;

  const operation = operationIn(world, link, packet);
  return operation !== undefined && (operation.op !== 'ping' || op === 'ping') && matchesOperation(operation, pattern);
}

/** Returns the operation that a request asks for, or that a reply answers. */
export function operationIn(
  world: World,
  link: Readonly<LinkPart>,
  packet: Extract<ClientPacket | ServerPacket, { readonly type: 'OP' | 'REPLY' }>,
): Operation | undefined {
  if (packet.type === 'OP') return packet.operation;
  return packet.xid === PING_XID ? { op: 'ping' } : senderOf(world, link).requestOf(packet.xid);
}

/** A multi reports its failure in the results of its parts. */
function errorOf({ error, result }: Extract<ServerPacket, { type: 'REPLY' }>): string {
  return (result?.op === 'multi' ? result.results.find((each) => each.error !== 'OK')?.error : undefined) ?? error;
}

/** A multi also matches if one of its parts does. */
export function matchesOperation(operation: Operation, { op, path }: RequestPattern): boolean {
  const hasName = (each: Operation): boolean => op === undefined || OPERATIONS.get(op)?.includes(each.op) === true;
  const hasPath = (each: Operation): boolean =>
    path === undefined || ('path' in each && matchesPath(path, each.path ?? ''));
  const parts = 'ops' in operation ? operation.ops : [];
  return [operation, ...parts].some((each) => (hasName(each) || hasName(operation)) && hasPath(each));
}

interface Sender {
  /** The ways in which a pattern can name the client. */
  readonly names: readonly string[];
  readonly requestOf: (xid: number) => Operation | undefined;
}

function senderOf(world: World, link: Readonly<LinkPart>): Sender {
  const { node } = link.ends[0];
  if (isSimulatedClient(world, node)) {
    const { pending } = peek(world.parts, clientRefAt(world, node));
    const requestOf = (xid: number): Operation | undefined => {
      for (let i = 0; i < lengthOf(pending); i++) if (at(pending, i).xid === xid) return at(pending, i).operation;
      return undefined;
    };
    return { names: [nodeOf(world, node).name], requestOf };
  }

  const { connections, callers } = peek(world.parts, externalClientsRefAt(world, node));
  const [number = -1, connection] = [...connections].find(([, each]) => each.link === link.id) ?? [];
  const { app = '', session = '' } = callers.get(number) ?? {};
  return {
    names: session === '' ? [app] : [app, sessionHex(session)],
    requestOf: (xid) => connection?.pending.get(xid),
  };
}
