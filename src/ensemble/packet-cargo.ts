/**
 * Finds out what a packet is about. A COMMIT or an ACK has only a zxid, so its transaction comes from the servers at
 * the connection's ends.
 */

import { peek } from '../base/parts.ts';
import type { Item } from '../base/step.ts';
import { counterOf, type Zxid } from '../base/zxid.ts';
import { DiskReader } from '../kernel/disk-reader.ts';
import { linkOf } from '../kernel/link-index.ts';
import type { CaughtNote } from '../kernel/network-note.ts';
import type { LinkPart, MessageMatch } from '../kernel/network-state.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import type { ServerRequest } from '../zookeeper/server/processors/request.ts';
import {
  CLIENT_PORT,
  isWrite,
  NO_SESSION,
  type ClientPacket,
  type Operation,
  type ServerPacket,
} from '../zookeeper/server/protocol.ts';
import { CONFIG_NODE } from '../zookeeper/server/tree/data-tree.ts';
import { QUORUM_PORT, type QuorumPacket } from '../zookeeper/zab/packet.ts';
import { isTxn } from '../zookeeper/zab/txn-log.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';
import { serverRefsAt } from './memory.ts';
import { matchesPath, matchesRequest, operationIn } from './request-pattern.ts';
import { serverProgramOf } from './server-program.ts';
import { listTreeChanges } from './txn-view.ts';

/** A packet has at most one of `txn`, `operation`, and `event`. */
export interface Cargo extends Item {
  readonly type: 'cargo';
  readonly txn?: Txn;
  readonly operation?: Operation;
  readonly event?: Extract<ServerPacket, { readonly type: 'EVENT' }>;
  /** The endpoint of the client behind it, if that client is connected to a server. */
  readonly client?: number;
  /** On the quorum port, how many followers the leader has. */
  readonly followers?: number;
}

/** The zxid of any other packet only reports progress. */
const ABOUT_ONE_TXN: readonly string[] = [
  'PROPOSAL',
  'ACK',
  'COMMIT',
  'INFORM',
  'COMMITANDACTIVATE',
  'INFORMANDACTIVATE',
];

/** Whether the packet has the content that the fault names: a change to the path in `write`, or a client's request. */
export function matchesContent(world: World, link: Readonly<LinkPart>, packet: Item, match: MessageMatch): boolean {
  const { write, ...request } = match.content ?? {};
  if (write === undefined) return matchesRequest(world, link, packet, request);
  if (Object.keys(request).length > 0 && !matchesRequest(world, link, packet, request)) return false;

  const paths = listWrittenPaths(world, link, packet, match.packet !== undefined);
  return paths.some((path) => matchesPath(write, path));
}

/**
 * Returns the paths of the write that the packet is about. A request, or a packet that only reports progress, counts
 * only if the fault names its type.
 */
function listWrittenPaths(world: World, link: Readonly<LinkPart>, item: Item, isTypeNamed: boolean): string[] {
  const packet = item as QuorumPacket | ClientPacket | ServerPacket;
  if (packet.type === 'OP' || packet.type === 'REQUEST') {
    const { operation } = packet.type === 'OP' ? packet : (packet.request as ServerRequest);
    return isTypeNamed ? pathsRequestedBy(operation) : [];
  }

  if (packet.type === 'REPLY') {
    // Any other reply has the zxid of the last write that its server applied.
    const operation = operationIn(world, link, packet);
    const txn = operation === undefined || isWrite(operation) ? findTxn(world, link, packet) : undefined;
    return txn?.cxid === packet.xid ? pathsChangedBy(txn) : [];
  }

  const isAboutWrite = ABOUT_ONE_TXN.includes(packet.type) || packet.type === 'EVENT';
  return isAboutWrite || isTypeNamed ? pathsChangedBy(findTxn(world, link, packet)) : [];
}

function pathsChangedBy(txn: Txn | undefined): string[] {
  return txn === undefined ? [] : listTreeChanges(txn).map(({ path }) => path);
}

function pathsRequestedBy(operation: Operation): string[] {
  if (operation.op === 'multi') return operation.ops.flatMap(pathsRequestedBy);
  if (operation.op === 'reconfig') return [CONFIG_NODE];

  const isChange = isWrite(operation) && operation.op !== 'check';
  const path = 'path' in operation ? operation.path : null;
  return isChange && path !== null ? [path] : [];
}

/** Returns what the packet carries or stands for, and whose it is. */
export function findCargo(world: World, link: Readonly<LinkPart>, item: Item): Cargo {
  const packet = item as QuorumPacket | ClientPacket | ServerPacket;
  if (link.port === CLIENT_PORT) {
    const operation = packet.type === 'OP' || packet.type === 'REPLY' ? operationIn(world, link, packet) : undefined;
    return {
      type: 'cargo',
      client: link.origin,
      ...(operation && { operation }),
      ...(packet.type === 'EVENT' && { event: packet }),
    };
  }

  if (link.port !== QUORUM_PORT) return { type: 'cargo' };

  const txn = ABOUT_ONE_TXN.includes(packet.type) ? findTxn(world, link, packet) : undefined;
  const request = packet.type === 'REQUEST' ? (packet.request as ServerRequest) : undefined;
  const session = (txn ?? request)?.session;
  const client = session === undefined ? undefined : findClient(world, session);

  // Learners open these connections.
  const leader = link.ends[1].node;
  const followers = isSimulatedServer(world, leader)
    ? peek(world.parts, serverRefsAt(world, leader).leader).forwardingFollowers
    : [];
  return {
    type: 'cargo',
    followers: followers.length,
    ...(txn && { txn }),
    ...(request && { operation: request.operation }),
    ...(client !== undefined && { client }),
  };
}

/** Whether the packet asks for a new session, or is a step on the way to one. */
export function opensSession(item: Item, { txn, operation }: Cargo): boolean {
  const packet = item as ClientPacket;
  return packet.type === 'CONNECT'
    ? packet.session === NO_SESSION
    : (txn?.body.type ?? operation?.op) === 'createSession';
}

/** Returns what `findCargo` found for a caught packet. The kernel passes it on without knowing its type. */
export function cargoOf({ cargo }: CaughtNote): Cargo {
  return cargo as Cargo;
}

function findTxn(world: World, link: Readonly<LinkPart>, packet: Item): Txn | undefined {
  const { zxid = 0 } = packet;
  if ('txn' in packet) return packet.txn as Txn;
  if (zxid <= 0 || counterOf(zxid) === 0) return undefined;

  const servers = link.ends.map(({ node }) => node).filter((node) => isSimulatedServer(world, node));
  const search = (find: typeof findInLog): Txn | undefined =>
    servers.map((node) => find(world, node, zxid)).find(Boolean);
  return search(findInMemory) ?? findInFlight(link, zxid) ?? search(findInLog);
}

function findInMemory(world: World, node: number, zxid: Zxid): Txn | undefined {
  const { parts } = world;
  const { leader, learner, database } = serverRefsAt(world, node);
  const { outstandingProposals, toBeApplied } = peek(parts, leader);
  const { pendingTxns, packetsNotLogged } = peek(parts, learner);
  const lists = [
    outstandingProposals.map(({ txn }) => txn),
    toBeApplied,
    pendingTxns,
    packetsNotLogged,
    peek(parts, database).committedLog,
  ];

  return lists.map((list) => list.findLast((txn) => txn.zxid === zxid)).find(Boolean);
}

/** Returns the transaction of a PROPOSAL in flight. A COMMIT may wait behind it, and outlive the leader that sent both. */
function findInFlight({ flows }: Readonly<LinkPart>, zxid: Zxid): Txn | undefined {
  const { items, head } = flows[1].queue;
  for (let i = head; i < items.length; i++) {
    const packet = items[i]?.packet as QuorumPacket | undefined;
    if (packet?.type === 'PROPOSAL' && packet.zxid === zxid) return packet.txn;
  }
  return undefined;
}

function findInLog(world: World, node: number, zxid: Zxid): Txn | undefined {
  const disk = new DiskReader(world.parts, nodeOf(world, node).disk);
  for (const file of disk.names('log.')) {
    for (let i = disk.records(file) - 1; i >= 0; i--) {
      const record = disk.record(file, i);
      if (record?.zxid === zxid && isTxn(record)) return record;
    }
  }
  return undefined;
}

/** Returns the endpoint of a session's client. It asks the servers, because they know a new session before it does. */
function findClient(world: World, session: string): number | undefined {
  const servers = world.nodes.filter(({ index }) => isSimulatedServer(world, index));
  const connections = servers.flatMap(({ index }) => peek(world.parts, serverRefsAt(world, index).connections).slots);
  return connections.flatMap((each) => (each?.session === session ? (linkOf(world, each.link)?.origin ?? []) : []))[0];
}

function isSimulatedServer(world: World, node: number): boolean {
  return serverProgramOf(nodeOf(world, node)) !== null;
}
