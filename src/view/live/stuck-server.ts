/** Finds a server that a quorum needs, but that can't do its part in an election. No timer ends that wait. */

import { peek } from '../../base/parts.ts';
import { threadId, type ThreadId } from '../../base/step.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { isQuorum } from '../../ensemble/health.ts';
import { threadNameOf } from '../../ensemble/thread-names.ts';
import { nodeOf, threadRef } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import { QUORUM_PEER, WORKER_RECEIVER, WORKER_SENDER } from '../../zookeeper/zab/thread-kinds.ts';
import { isThreadStalled } from '../application/picture/stalls.ts';

export interface StuckServer {
  readonly node: number;
  readonly name: string;
  /** Null if it's waiting for its slow disk instead. */
  readonly stalledThread: string | null;
}

const ELECTION_THREADS = [QUORUM_PEER, WORKER_RECEIVER, WORKER_SENDER];

/** Returns the first stuck one of these servers; null if there's none, or if the others are a quorum. */
export function findStuckServer(ensemble: Ensemble, servers: readonly ServerHandle[]): StuckServer | null {
  const { world } = ensemble;
  const stuck = servers.flatMap(({ node, name }): StuckServer[] => {
    const kind = ELECTION_THREADS.find((each) => isThreadStalled(world, node, each));
    if (kind !== undefined) return [{ node, name, stalledThread: threadNameOf(kind) }];

    return awaitsSlowDisk(world, node) ? [{ node, name, stalledThread: null }] : [];
  });

  const able = servers.filter(({ node }) => !stuck.some((each) => each.node === node));
  const hasQuorum = able.some((server) => isQuorum(ensemble, server, able));
  return hasQuorum ? null : (stuck[0] ?? null);
}

/** Whether the QuorumPeer thread waits for an fsync on a slow disk, or for the end of a thread that does. */
function awaitsSlowDisk(world: World, node: number): boolean {
  if (peek(world.parts, nodeOf(world, node).disk).faults.slow <= 1) return false;

  const threadAt = (id: ThreadId) => {
    const ref = threadRef(world, node, id);
    return ref === null ? null : peek(world.parts, ref);
  };

  const peer = threadAt(threadId(QUORUM_PEER, 0));
  const waiting = peer?.blockedOn?.on === 'end' ? threadAt(peer.blockedOn.thread) : peer;
  return waiting?.syncing === true;
}
