/**
 * Reads a real server's DataTree from its memory. A client couldn't, because it would need a quorum for its session,
 * and every permission.
 */

import { setTimeout } from 'node:timers/promises';
import { bytesOfArray } from '../base/bytes.ts';
import type { Znode } from '../zookeeper/server/tree/znode.ts';
import type { JavaHeap } from './java-heap.ts';
import { JdwpError } from './jdwp-packet.ts';

export type ComparedZnode = Pick<Znode, 'data' | 'version' | 'cversion' | 'aversion' | 'ephemeralOwner'>;
export type FinalTree = readonly { readonly path: string; readonly node: ComparedZnode }[];

/** A JVM that dies meanwhile never replies. */
const READ_MS_MAX = 60_000;

/** Returns null if the tree can't be read. The server never runs again. */
export async function readFinalTree(heap: JavaHeap): Promise<FinalTree | null> {
  try {
    return await Promise.race([readNodes(heap), setTimeout(READ_MS_MAX, null, { ref: false })]);
  } catch (error) {
    if (error instanceof JdwpError) return null;
    throw error;
  }
}

async function readNodes(heap: JavaHeap): Promise<FinalTree> {
  await heap.freeze();
  const peer = await heap.instanceOf('org.apache.zookeeper.server.quorum.QuorumPeer');
  const nodes = await heap.entries(await heap.field(peer, 'zkDb.dataTree.nodes.nodes'));

  // The root is stored under both '' and '/'.
  nodes.delete('/');
  return Promise.all([...nodes].map(async ([path, node]) => ({ path: path || '/', node: await readNode(heap, node) })));
}

async function readNode(heap: JavaHeap, node: bigint): Promise<ComparedZnode> {
  const data = await heap.field(node, 'data');
  const stat = await heap.field(node, 'stat');
  return {
    data: data === 0n ? null : bytesOfArray(await heap.arrayBytes(data)),
    version: Number(await heap.field(stat, 'version')),
    cversion: Number(await heap.field(stat, 'cversion')),
    aversion: Number(await heap.field(stat, 'aversion')),
    ephemeralOwner: (await heap.field(stat, 'ephemeralOwner')).toString(16).padStart(16, '0'),
  };
}
