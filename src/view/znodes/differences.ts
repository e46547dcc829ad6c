/**
 * Finds the znodes on which servers disagree. Usually one is just behind, and then the cost depends on its lag and not
 * on the tree's size.
 */

import { firstIndexBeyond } from '../../base/binary-search.ts';
import { peek, type Parts } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { listTreeChanges } from '../../ensemble/txn-view.ts';
import { isBlocked } from '../../kernel/link-path.ts';
import { childrenOf, nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { childPath, parentPath } from '../../zookeeper/server/tree/path.ts';
import type { CommitRecord, CommittedTxn } from '../record/commits.ts';
import { isSameVersion, type IdenticalTreeGroup } from './versions.ts';

export interface Differences {
  readonly all: ReadonlySet<string>;
  /** Those that aren't just a write on its way. */
  readonly lasting: ReadonlySet<string>;
}

type Pair = readonly [ServerHandle, ServerHandle];

/** Younger differences are listed too, but get no emphasis, or a large tree would unfold with every write. */
export const ON_ITS_WAY_US = 500_000;

/** Compares each group's tree with the first group's. */
export function findDifferences(
  { world }: Ensemble,
  commits: CommitRecord,
  [first, ...others]: readonly IdenticalTreeGroup[],
): Differences {
  const all = new Set<string>();
  const lasting = new Set<string>();
  if (first === undefined) return { all, lasting };

  for (const [other] of others) {
    const pair: Pair = [first[0], other];
    const missed = missedCommits(world.parts, commits, pair);
    const written = new Set(missed.flatMap(({ txn }) => listTreeChanges(txn).map(({ path }) => path || '/')));
    const isKeepingUp =
      !isBlocked(world, first[0].node, other.node) && missed.every(({ at }) => world.now - at < ON_ITS_WAY_US);
    const internal = new Set(pair.flatMap((server) => listSubtree(world.parts, server, '/zookeeper')));
    const suspects = new Set([...written, ...Array.from(written, parentPath), ...internal]);

    for (const path of compareSuspects(world.parts, pair, suspects) ?? compareAll(world.parts, pair)) {
      all.add(path);
      const isOnItsWay = isKeepingUp && (written.has(path) || (internal.has(path) && missed.length > 0));
      if (!isOnItsWay) lasting.add(path);
    }
  }

  return { all, lasting };
}

/** Returns the commits that only one of the two has applied, wholly or in part. */
function missedCommits(parts: Parts, { txns }: CommitRecord, pair: Pair): CommittedTxn[] {
  const applied = pair.map(({ refs }) => peek(parts, refs.database).lastProcessedZxid);
  const applying = pair.map(({ refs }) => peek(parts, refs.tree).applyingZxid).filter((zxid) => zxid !== 0);
  const indexAfter = (zxid: number): number =>
    firstIndexBeyond(txns.length, (i) => (txns[i]?.txn.zxid ?? Infinity) > zxid);
  return txns.slice(
    indexAfter(Math.min(...applied, ...applying.map((zxid) => zxid - 1))),
    indexAfter(Math.max(...applied, ...applying)),
  );
}

function listSubtree(parts: Parts, { refs }: ServerHandle, root: string): string[] {
  const paths = [root];
  for (const path of paths) for (const name of childrenOf(parts, refs, path) ?? []) paths.push(childPath(path, name));
  return paths;
}

/**
 * Returns the suspects that differ, or null unless the digests show that the rest is equal. Digests leave out
 * /zookeeper.
 */
function compareSuspects(parts: Parts, pair: Pair, suspects: ReadonlySet<string>): string[] | null {
  if (pair.some(({ refs }) => peek(parts, refs.tree).digest === 0)) return null;

  const [mine, theirs] = pair.map(({ refs }) => {
    const { digest, nodeCount } = peek(parts, refs.tree);
    const znodes = [...suspects].flatMap((path) => nodeAt(parts, refs, path) ?? []);
    return `${znodes.reduce((rest, znode) => rest - znode.digest, digest)} ${nodeCount - znodes.length}`;
  });
  if (mine !== theirs) return null;
  return [...suspects].filter(
    (path) => !isSameVersion(nodeAt(parts, pair[0].refs, path), nodeAt(parts, pair[1].refs, path)),
  );
}

/** A path is in the chunk with the same index on every server. */
function compareAll(parts: Parts, [first, other]: Pair): string[] {
  const found: string[] = [];
  for (const [i, chunk] of first.refs.chunks.entries()) {
    const mine = peek(parts, chunk);
    const theirs = peek(parts, other.refs.chunks[i] ?? chunk);
    let shared = 0;
    mine.forEach((znode, key) => {
      const copy = theirs.get(key) ?? null;
      if (copy !== null) shared += 1;
      if (!isSameVersion(znode, copy)) found.push(key || '/');
    });

    if (shared < theirs.size) for (const key of theirs.keys()) if (!mine.has(key)) found.push(key || '/');
  }
  return found;
}
