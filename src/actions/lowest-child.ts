/**
 * A pattern such as `/lock/*` refers to its lowest ephemeral match. In ZooKeeper's recipes its owner is the leader, or
 * holds the lock.
 */

import type { Parts } from '../base/parts.ts';
import { compareText } from '../base/text.ts';
import { matchesPath } from '../ensemble/request-pattern.ts';
import { nodeAt, type TreeRefs } from '../zookeeper/server/tree/data-tree.ts';
import { isEphemeral } from '../zookeeper/server/tree/znode.ts';
import { matchingPaths } from './path-pattern.ts';

/** Whether `path` matches `ref` at the same depth. */
export function isChildOfRef(ref: string, path: string): boolean {
  return matchesPath(ref, path) && path.split('/').length === ref.split('/').length;
}

/** Returns the path of the lowest ephemeral child; null if there is none. */
export function lowestChild(parts: Parts, refs: TreeRefs, ref: string): string | null {
  const paths = [...matchingPaths(parts, refs, ref)].filter((path) => isChildOfRef(ref, path));
  const ephemerals = paths.filter((path) => {
    const node = nodeAt(parts, refs, path);
    return node !== null && isEphemeral(node);
  });
  return ephemerals.sort(compareChildren)[0] ?? null;
}

/**
 * Orders by sequence number, because Curator and kazoo start names with a random ID. Children without a number come
 * last, by name.
 */
export function compareChildren(a: string, b: string): number {
  const numberOf = (path: string): string => /\d{10}$/.exec(path)?.[0] ?? '~';
  return compareText(numberOf(a), numberOf(b)) || compareText(a, b);
}
