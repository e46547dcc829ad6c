/** Finds the znodes that a path with `*` stands for. */

import type { Parts } from '../base/parts.ts';
import { matchesPath } from '../ensemble/request-pattern.ts';
import { childrenOf, type TreeRefs } from '../zookeeper/server/tree/data-tree.ts';

export function isPathPattern(path: string): boolean {
  return path.includes('*');
}

/** ZooKeeper's own znodes match only if the pattern starts with their path. */
export function* matchingPaths(parts: Parts, refs: TreeRefs, pattern: string): Generator<string> {
  const prefix = pattern.slice(0, pattern.indexOf('*'));
  const parents = [prefix.slice(0, prefix.lastIndexOf('/'))];
  for (const parent of parents) {
    for (const child of childrenOf(parts, refs, parent || '/') ?? []) {
      const path = `${parent}/${child}`;
      if (!path.startsWith(prefix) || (path === '/zookeeper' && prefix !== path)) continue;
      if (matchesPath(pattern, path)) yield path;
      parents.push(path);
    }
  }
}
