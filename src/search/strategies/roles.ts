/** Finds the current leader and the state of servers, for strategies that choose their targets. */

import { lengthOf } from '../../base/deque.ts';
import { peek } from '../../base/parts.ts';
import { threadId } from '../../base/step.ts';
import { clientRefAt, serverRefsAt } from '../../ensemble/memory.ts';
import { nodeOf, threadRef } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';
import { QUORUM_PEER } from '../../zookeeper/zab/thread-kinds.ts';

export function isUp(world: World, node: number): boolean {
  return peek(world.parts, nodeOf(world, node).part).power === 'up';
}

/** Returns the first running server in state LEADING, or null. */
export function findLeader(world: World, servers: number): number | null {
  for (let node = 0; node < servers; node++) {
    if (isUp(world, node) && peerOf(world, node)?.state === 'LEADING') return node;
  }
  return null;
}

/** Returns the indices of the running servers. */
export function upServers(world: World, servers: number): number[] {
  const up: number[] = [];
  for (let node = 0; node < servers; node++) if (isUp(world, node)) up.push(node);
  return up;
}

/** Whether `is` holds for a running server. Called after every event, so it allocates no list. */
function someRunningServer(world: World, servers: number, is: (world: World, node: number) => boolean): boolean {
  for (let node = 0; node < servers; node++) if (isUp(world, node) && is(world, node)) return true;
  return false;
}

/** Whether a majority of the voters is running. */
export function hasQuorum(world: World, voters: number): boolean {
  return 2 * upServers(world, voters).length > voters;
}

/** Whether a leader is established and serves clients. */
export function hasServingLeader(world: World, servers: number): boolean {
  return someRunningServer(world, servers, isServingLeader);
}

function isServingLeader(world: World, node: number): boolean {
  const peer = peerOf(world, node);
  return peer !== null && peer.state === 'LEADING' && peer.serving;
}

/** Whether a leader is established and every running server has joined it. */
export function haveAllJoined(world: World, servers: number): boolean {
  return hasServingLeader(world, servers) && !someRunningServer(world, servers, hasNotJoined);
}

function hasNotJoined(world: World, node: number): boolean {
  return !hasJoinedLeader(world, node);
}

export function hasJoinedLeader(world: World, node: number): boolean {
  return peerOf(world, node)?.zabState === 'BROADCAST';
}

/** Whether a learner is being synchronized. */
export function isAnyLearnerSynchronizing(world: World, servers: number): boolean {
  return someRunningServer(world, servers, isSynchronizingLearner);
}

function isSynchronizingLearner(world: World, node: number): boolean {
  const peer = peerOf(world, node);
  return peer !== null && peer.zabState === 'SYNCHRONIZATION' && peer.state !== 'LEADING';
}

/**
 * Returns the memory of the node's QuorumPeer thread. Null before that thread exists, because a restarted process still
 * shows the memory of its predecessor.
 */
function peerOf(world: World, node: number) {
  return threadRef(world, node, threadId(QUORUM_PEER, 0)) === null
    ? null
    : peek(world.parts, serverRefsAt(world, node).peer);
}

/** Whether every running client has a session and no call without a reply. */
export function areClientsIdle(world: World, servers: number): boolean {
  return world.nodes.slice(servers, world.founders).every(({ index }) => {
    const { state, pending, outgoing } = peek(world.parts, clientRefAt(world, index));
    if (!isUp(world, index) || state === 'CLOSED' || state === 'AUTH_FAILED') return true;
    return state === 'CONNECTED' && lengthOf(pending) === 0 && lengthOf(outgoing) === 0;
  });
}
