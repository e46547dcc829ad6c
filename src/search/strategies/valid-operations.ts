/** Chooses client operations that are likely to succeed, because runs in which most calls fail test little. */

import type { Action } from '../../actions/action.ts';
import { bytesOfUtf8 } from '../../base/bytes.ts';
import { peek } from '../../base/parts.ts';
import { clientRefAt, isSimulatedClient, serverRefsAt } from '../../ensemble/memory.ts';
import type { World } from '../../kernel/world.ts';
import type { ClientOperation, Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE, type Operation } from '../../zookeeper/server/protocol.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { listOf } from '../../zookeeper/server/tree/name-set.ts';
import type { Znode } from '../../zookeeper/server/tree/znode.ts';
import { pickFrom, type RandomInt } from './plan.ts';
import { isUp, findLeader } from './roles.ts';
import { WORKLOAD_PATHS } from './swarm-operations.ts';

/**
 * Returns the next call of one of these clients. If a client has closed its session, the action may open a new one
 * instead. Null if no client is connected.
 */
export function drawLikelyValidCall(
  world: World,
  servers: number,
  clients: readonly number[],
  below: RandomInt,
  draw: () => Submission,
): Action | null {
  return drawUncheckedCall(world, clients, below, () => drawLikelyValidOperation(world, servers, below, draw));
}

/** Like drawLikelyValidCall, but submits exactly the operation that `draw` returns. */
export function drawUncheckedCall(
  world: World,
  clients: readonly number[],
  below: RandomInt,
  draw: () => Submission,
): Action | null {
  const isIn =
    (state: string): ((node: number) => boolean) =>
    (node) =>
      isUp(world, node) &&
      isSimulatedClient(world, node) &&
      peek(world.parts, clientRefAt(world, node)).state === state;

  const connected = clients.filter(isIn('CONNECTED'));
  const closed = clients.find(isIn('CLOSED'));
  if (closed !== undefined && (connected.length === 0 || below(3) === 0)) return { type: 'open-client', node: closed };
  if (connected.length === 0) return null;
  return { type: 'invoke', node: pickFrom(below, connected), call: world.record.id, operation: draw() };
}

/**
 * Returns the drawn operation, or a preparatory one if the current tree would reject it. One operation in eight is
 * returned unchecked, to test error replies too.
 */
function drawLikelyValidOperation(world: World, servers: number, below: RandomInt, draw: () => Submission): Submission {
  const operation = draw();
  if (below(8) === 0) return operation;
  const find = makeZnodeLookup(world, servers);
  return find === null ? operation : (prerequisiteFor(operation, find) ?? maybeMakeConditional(operation, find, below));
}

/**
 * Makes one write in three conditional on the znode's current version or, rarely, on the next version. Other clients'
 * writes in flight then decide whether it succeeds.
 */
function maybeMakeConditional(operation: Submission, find: ZnodeLookup, below: RandomInt): Submission {
  const isConditional = below(3) === 0;
  const ahead = below(8) === 0 ? 1 : 0;
  return isConditional && operation.op !== 'multi' ? withVersion(operation, find, ahead) : operation;
}

function withVersion(operation: Submission, find: ZnodeLookup, ahead: number): Submission {
  if (operation.op !== 'setData' && operation.op !== 'delete' && operation.op !== 'setACL') return operation;
  const node = operation.version === -1 ? find(operation.path) : null;
  if (node === null) return operation;
  return { ...operation, version: (operation.op === 'setACL' ? node.aversion : node.version) + ahead };
}

type ZnodeLookup = (path: string) => Znode | null;

/**
 * Returns a lookup in the leader's tree, or in that of any running server if there is no leader. Null if no server
 * runs, or if this one has no tree yet because it's still reading its disk.
 */
function makeZnodeLookup(world: World, servers: number): ZnodeLookup | null {
  let node = findLeader(world, servers);
  for (let each = 0; node === null && each < servers; each++) if (isUp(world, each)) node = each;
  if (node === null) return null;

  const refs = serverRefsAt(world, node);
  return nodeAt(world.parts, refs, '/') === null ? null : (path) => nodeAt(world.parts, refs, path);
}

/**
 * Returns the operation needed before `operation` can succeed, or null if none is. It creates a missing node and
 * deletes children before their parent. An existing node is written instead of created.
 */
function prerequisiteFor(operation: Submission | Operation, find: ZnodeLookup): ClientOperation | null {
  if (operation.op === 'multi') {
    for (const each of operation.ops) {
      const lacked = prerequisiteFor(each, find);
      if (lacked !== null) return lacked;
    }
    return null;
  }

  if (!('path' in operation) || operation.path === null || operation.op === 'sync' || operation.op === 'exists') {
    return null;
  }

  const { path } = operation;
  const node = find(path);
  if ('mode' in operation && 'data' in operation) {
    const parent = path.slice(0, path.lastIndexOf('/')) || '/';
    if (find(parent) === null) return createWithAncestors(parent, find);
    return node === null || operation.mode.includes('SEQUENTIAL')
      ? null
      : { op: 'setData', path, data: operation.data, version: -1 };
  }

  if (node === null) return createWithAncestors(path, find);
  const [child] = operation.op === 'delete' ? listOf(node.children) : [];
  return child === undefined ? null : { op: 'delete', path: `${path}/${child}`, version: -1 };
}

function createWithAncestors(path: string, find: ZnodeLookup): ClientOperation {
  const creation = { op: 'create', path, data: null, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' } as const;
  return prerequisiteFor(creation, find) ?? creation;
}

/** Writes each node of the workload that exists, and creates the others. */
export function writeAllZnodes(world: World, servers: number): ClientOperation {
  const find = makeZnodeLookup(world, servers);
  const data = bytesOfUtf8('end');
  const ops = [...WORKLOAD_PATHS, '/late'].map((path): Operation => {
    const isThere = find !== null && find(path) !== null;
    return isThere
      ? { op: 'setData', path, data, version: -1 }
      : { op: 'create', path, data, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' };
  });
  return { op: 'multi', ops };
}
