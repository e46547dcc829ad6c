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
import type { ContentPattern, LinkPart } from '../kernel/network-state.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import type { ServerRequest } from '../zookeeper/server/processors/request.ts';
import {
  CLIENT_PORT,
  NO_SESSION,
  type ClientPacket,
  type Operation,
  type ServerPacket,
} from '../zookeeper/server/protocol.ts';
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

/** `write` stands for the zxids of the transactions that change that path. The other keys pick a client's request. */
export function matchesContent(world: World, link: Readonly<LinkPart>, packet: Item, pattern: ContentPattern): boolean {
  const { write, ...request } = pattern;
  if (write === undefined) return matchesRequest(world, link, packet, request);
  if (Object.keys(request).length > 0 && !matchesRequest(world, link, packet, request)) return false;

  const txn = findTxn(world, link, packet);
  return txn !== undefined && listTreeChanges(txn).some(({ path }) => matchesPath(write, path));
}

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

/** The kernel passes on what `findCargo` returned, without knowing its type. */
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

/** A COMMIT may wait behind its PROPOSAL, and outlive the leader that sent both. */
function findInFlight({ flows }: Readonly<LinkPart>, zxid: Zxid): Txn | undefined {
  const packets = flows[1].queue.items.slice(flows[1].queue.head).map(({ packet }) => packet as QuorumPacket);
  return packets.flatMap((packet) => (packet.type === 'PROPOSAL' && packet.zxid === zxid ? packet.txn : []))[0];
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

/** A server knows a new session's connection before the client knows the session. */
function findClient(world: World, session: string): number | undefined {
  const servers = world.nodes.filter(({ index }) => isSimulatedServer(world, index));
  const connections = servers.flatMap(({ index }) => peek(world.parts, serverRefsAt(world, index).connections).slots);
  return connections.flatMap((each) => (each?.session === session ? (linkOf(world, each.link)?.origin ?? []) : []))[0];
}

function isSimulatedServer(world: World, node: number): boolean {
  return serverProgramOf(nodeOf(world, node)) !== null;
}
