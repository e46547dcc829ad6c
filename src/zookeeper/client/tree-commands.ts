/**
 * zkCli's commands on whole subtrees, with the same requests as ZKUtil. They work without a snapshot, so other clients
 * may change the tree meanwhile.
 */

import { compareText } from '../../base/text.ts';
import type { Acl, ErrorCode, Operation } from '../server/protocol.ts';
import { childPath } from '../server/tree/path.ts';
import type { ClientOperation } from './items.ts';
import { errorOf, type Program, type SequenceOutcome, type OutputLine } from './sequence.ts';

const DONE: SequenceOutcome = { error: 'OK', output: [] };

export function failed(error: ErrorCode): SequenceOutcome {
  return { error, output: [] };
}

/**
 * Returns the names of a node's children, or an error code. `op` selects the request without a Stat (getChildren) or
 * with one (getChildren2).
 */
export function* childrenOf(
  path: string,
  op: 'getChildren' | 'getChildren2',
  watch = false,
): Program<readonly string[] | ErrorCode> {
  const { error, result } = yield { op, path, watch };
  return error === 'OK' && result !== null && 'children' in result ? result.children : error;
}

/**
 * ZKUtil.deleteRecursive: lists the subtree breadth first and deletes it from the end. Each multi deletes `batchSize`
 * nodes; 0 deletes them one by one. Java sends up to ten requests at once, but here each waits for the previous one.
 */
export function* deleteAll(root: string, batchSize: number): Program {
  const tree = [root];
  for (const path of tree) {
    const children = yield* childrenOf(path, 'getChildren');
    if (typeof children === 'string') return failed(children);
    for (const name of children) tree.push(childPath(path, name));
  }

  const deletes = tree.reverse().map((path): Operation & ClientOperation => ({ op: 'delete', path, version: -1 }));
  if (batchSize <= 0) {
    for (const operation of deletes) {
      const { error } = yield operation;
      if (error !== 'OK') return failed(error);
    }
    return DONE;
  }

  for (let i = 0; i < deletes.length; i += batchSize) {
    const error = errorOf(yield { op: 'multi', ops: deletes.slice(i, i + batchSize) });
    if (error !== 'OK') return { error, output: [{ key: 'not-all-deleted' }] };
  }

  return DONE;
}

/** Returns the program to run at a node; null for none. */
type Visitor = (path: string) => Program<SequenceOutcome | null> | null;

/**
 * ZKUtil.visitSubTreeDFS: visits a subtree. All children of a node are visited before any of its grandchildren. The
 * root is read first, to check that it exists.
 *
 * A visitor that returns an outcome ends the walk. Returns null if none did.
 */
export function* visitSubTree(root: string, watch: boolean, visit: Visitor): Program<SequenceOutcome | null> {
  const { error } = yield { op: 'getData', path: root, watch };
  if (error !== 'OK') return failed(error);
  return (yield* visitOne(root, visit)) ?? (yield* visitBelow(root, watch, visit));
}

function* visitOne(path: string, visit: Visitor): Program<SequenceOutcome | null> {
  const visited = visit(path);
  return visited === null ? null : yield* visited;
}

function* visitBelow(parent: string, watch: boolean, visit: Visitor): Program<SequenceOutcome | null> {
  const children = yield* childrenOf(parent, 'getChildren2', watch);
  if (children === 'NONODE') return null; // deleted meanwhile
  if (typeof children === 'string') return failed(children);

  const paths = children.toSorted(compareText).map((name) => childPath(parent, name));
  for (const path of paths) {
    const end = yield* visitOne(path, visit);
    if (end !== null) return end;
  }

  for (const path of paths) {
    const end = yield* visitBelow(path, watch, visit);
    if (end !== null) return end;
  }

  return null;
}

export function* lsRecursive(root: string, watch: boolean): Program {
  const output: OutputLine[] = [];
  const end = yield* visitSubTree(root, watch, (path) => {
    output.push({ key: 'path', path });
    return null;
  });
  return { error: end?.error ?? 'OK', output };
}

/** Sets the ACL of a whole subtree. A node that fails is reported, and the command continues. */
export function* setAclRecursive(root: string, acl: Acl, version: number): Program {
  const output: OutputLine[] = [];
  const end = yield* visitSubTree(root, false, function* set(path) {
    const { error } = yield { op: 'setACL', path, acl, version };
    if (error !== 'OK') output.push({ key: 'acl-not-set', path, error });
    return null;
  });
  return { error: end?.error ?? 'OK', output };
}
