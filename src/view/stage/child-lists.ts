/** Where a znode's children are what matters, a server's card lists them in place of its value, as `ls` does. */

import { pluralize } from '../../base/english.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { sortedListOf } from '../../zookeeper/server/tree/name-set.ts';
import type { Znode } from '../../zookeeper/server/tree/znode.ts';
import type { ZnodeCopy } from '../lesson/server-data.ts';
import type { Step } from '../live/steps.ts';
import { isCommitted, isUncommitted, type CommittedCounters } from '../record/commits.ts';
import { hasLoadedTree } from '../znodes/copy-status.ts';

/** More names than this wouldn't fit on any card. */
const LISTED_MAX = 12;

/** Returns whether a client watches the znode's children, or the latest step about the znode says that they changed. */
export function isAboutChildren(ensemble: Ensemble, path: string, latest: Step | undefined): boolean {
  if (latest?.facts.kind === 'watch') return latest.facts.event === 'NodeChildrenChanged';

  const { parts } = ensemble.world;
  const isWatchedAt = ({ refs }: ServerHandle): boolean =>
    (peek(parts, refs.watches).child.byPath.get(path)?.length ?? 0) > 0;
  return ensemble.servers.some(isWatchedAt);
}

/** Returns each server's copy with its children as the value. A server without a tree in memory has none to list. */
export function withChildLists(
  { ensemble, committed }: { readonly ensemble: Ensemble; readonly committed: CommittedCounters },
  servers: readonly ServerHandle[],
  copies: readonly ZnodeCopy[],
): ZnodeCopy[] {
  const znodes = copies.map(({ path }, i) => {
    const server = servers[i];
    return server !== undefined && hasLoadedTree(ensemble, server)
      ? nodeAt(ensemble.world.parts, server.refs, path)
      : null;
  });
  const committedChanges = znodes.flatMap((znode) =>
    znode !== null && isCommitted(committed, znode.pzxid) ? znode.pzxid : [],
  );

  return copies.map((copy, i) => {
    const znode = znodes[i] ?? null;
    if (znode === null) return copy.value === null ? copy : { ...copy, value: '' };

    return {
      ...copy,
      value: childListText(znode),
      isUncommitted: isUncommitted(committed, znode.pzxid),
      isStale: committedChanges.some((zxid) => zxid > znode.pzxid),
    };
  });
}

function childListText({ children }: Readonly<Znode>): string {
  if (children.length > LISTED_MAX) return pluralize(children.length, 'child', 'children');
  return `[${sortedListOf(children).join(', ')}]`;
}
