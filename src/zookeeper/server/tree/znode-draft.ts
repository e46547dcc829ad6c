/**
 * Creates nodes. Equal nodes are one object: all servers of an ensemble create the same nodes, so each is stored once
 * and its digest computed once. A cache of recent nodes makes this possible. Results do not depend on it.
 */

import type { Bytes } from '../../../base/bytes.ts';
import type { Acl } from '../protocol.ts';
import { nodeDigest } from './digest.ts';
import { isSameSet, noNames, type Names } from './name-set.ts';
import type { StatPersisted, Znode } from './znode.ts';

export type Draft = { -readonly [K in keyof Znode]: Znode[K] };

/**
 * Returns a mutable node without a digest. Every node is created by this literal, so all have the same hidden class and
 * are fast to read.
 */
export function draftOf(path: string, stat: StatPersisted, data: Bytes | null, acl: Acl, children: Names): Draft {
  return {
    type: 'snapshot-node',
    path,
    czxid: stat.czxid,
    mzxid: stat.mzxid,
    pzxid: stat.pzxid,
    ctime: stat.ctime,
    mtime: stat.mtime,
    version: stat.version,
    cversion: stat.cversion,
    aversion: stat.aversion,
    ephemeralOwner: stat.ephemeralOwner,
    data,
    acl,
    children,
    digest: 0,
  };
}

/** Returns a node without children. */
export function makeNode(path: string, stat: StatPersisted, data: Bytes | null, acl: Acl): Znode {
  return finished(draftOf(path, stat, data, acl, noNames));
}

/**
 * Sizes of the cache. It must hold all nodes by which a leader can be ahead of its followers; ZooKeeper allows 1000
 * requests (globalOutstandingLimit). Nodes with more than LARGE_BYTES of data share LARGE_PLACES entries, so the cache
 * keeps little memory after a run.
 */
const PLACES = 16_384;
const LARGE_PLACES = 16;
const LARGE_BYTES = 1000;
const made: (Znode | null)[] = Array.from({ length: PLACES }, () => null);

/** Completes a draft with its digest. Returns the existing object if another server has already created an equal node. */
export function finished(draft: Draft): Znode {
  const place = placeOf(draft);
  const known = made[place];
  if (known !== null && known !== undefined && isSame(known, draft)) return known;

  draft.digest = nodeDigest(draft.path, draft.data, draft);
  made[place] = draft;
  return draft;
}

/**
 * Index of a node in the cache. Nodes of successive transactions have different indices, and so do the numbered nodes
 * of one multi.
 */
function placeOf({ mzxid, pzxid, path, data }: Znode): number {
  let number = 0;
  for (let i = Math.max(0, path.length - 4); i < path.length; i++) number = 10 * number + path.charCodeAt(i);
  return (mzxid + pzxid + number) & ((data !== null && data.length > LARGE_BYTES ? LARGE_PLACES : PLACES) - 1);
}

function isSame(a: Znode, b: Znode): boolean {
  return (
    a.mzxid === b.mzxid &&
    a.pzxid === b.pzxid &&
    a.path === b.path &&
    a.version === b.version &&
    a.cversion === b.cversion &&
    a.aversion === b.aversion &&
    a.czxid === b.czxid &&
    a.mtime === b.mtime &&
    a.ctime === b.ctime &&
    a.ephemeralOwner === b.ephemeralOwner &&
    a.acl === b.acl &&
    a.data === b.data &&
    isSameSet(a.children, b.children)
  );
}
