/**
 * Compares the servers' trees. Servers with identical trees are compared only once, so an ensemble that agrees costs
 * almost nothing.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import type { Znode } from '../../zookeeper/server/tree/znode.ts';
import { groupByKey } from '../logs/collapse.ts';

/** Servers with identical trees. */
export type IdenticalTreeGroup = readonly [ServerHandle, ...ServerHandle[]];

/** One state of a znode, and the nodes of the servers that have it. `znode` is null for servers that lack it. */
export interface ZnodeVariant {
  readonly znode: Znode | null;
  readonly nodes: number[];
}

export function groupByIdenticalTree(
  { world: { parts } }: Ensemble,
  servers: readonly ServerHandle[],
): IdenticalTreeGroup[] {
  return groupByKey(servers, ({ refs }) => {
    const { digest, nodeCount, applyingZxid } = peek(parts, refs.tree);
    // Without a digest, equal zxids don't prove that the trees are equal.
    return digest === 0 || applyingZxid !== 0
      ? null
      : `${digest} ${nodeCount} ${peek(parts, refs.database).lastProcessedZxid}`;
  });
}

export function isSameVersion(a: Znode | null, b: Znode | null): boolean {
  if (a === null || b === null) return a === b;
  return a.czxid === b.czxid && a.mzxid === b.mzxid && a.data === b.data && a.aversion === b.aversion;
}

/** Returns the distinct states of a znode, starting with the first group's. */
export function znodeVariants(
  { world: { parts } }: Ensemble,
  copies: readonly IdenticalTreeGroup[],
  path: string,
): ZnodeVariant[] {
  const versions: ZnodeVariant[] = [];
  for (const copy of copies) {
    const znode = nodeAt(parts, copy[0].refs, path);
    const nodes = copy.map(({ node }) => node);
    const known = versions.find((version) => isSameVersion(version.znode, znode));
    if (known === undefined) versions.push({ znode, nodes });
    else known.nodes.push(...nodes);
  }
  for (const { nodes } of versions) nodes.sort((a, b) => a - b);
  return versions;
}
