/** Finds the znode that makes a server's digest wrong, by comparing its tree with the committed history. */

import { zxidText, type Zxid } from '../../base/zxid.ts';
import { serverAt, serverView } from '../../ensemble/views.ts';
import { describeZnodeDifference } from '../../properties/checks/reference.ts';
import { itemAt } from '../../properties/ghost/chunked-list.ts';
import { makeReferenceTree, znodeAtZxid, catchUpReferenceTree } from '../../properties/reference/tree.ts';
import { dumpTree, nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { quoteZnodeData } from './candidate.ts';
import type { ReplayedRun } from './evidence.ts';

export interface MismatchedZnode {
  readonly path: string;
  /** What's wrong with the znode, worded to follow its path, such as "is missing". */
  readonly what: string;
  /** The committed transaction that last changed the znode or its children; 0 if the znode shouldn't exist. */
  readonly zxid: Zxid;
}

/** Returns null if the committed history doesn't say what the tree should be, or if no znode differs. */
export function findMismatchedZnode({ ensemble, ghost }: ReplayedRun, node: number): MismatchedZnode | null {
  const { committed } = ghost;
  const zxid = serverView(ensemble, node).lastProcessedZxid;
  if (ghost.startsWithData || zxid > (itemAt(committed, committed.length - 1)?.zxid ?? 0)) return null;

  const model = makeReferenceTree();
  catchUpReferenceTree(model, ghost);
  if (model.flaw !== null) return null;

  const { parts } = ensemble.world;
  const { refs } = serverAt(ensemble, node);
  const keys = new Set([
    ...model.states.keys(),
    ...dumpTree(parts, refs).map(({ path }) => (path === '/' ? '' : path)),
  ]);

  const wrong = [...keys].flatMap((key) => {
    const expected = znodeAtZxid(model, key, zxid);
    const actual = nodeAt(parts, refs, key);
    const field = /^\/zookeeper(\/|$)/.test(key) ? null : describeZnodeDifference(expected, actual);
    if (field === null) return [];

    const hasOtherData = expected !== null && actual !== null && expected.data !== actual.data;
    const what = hasOtherData
      ? `is ${quoteZnodeData(actual.data)} instead of ${quoteZnodeData(expected.data)}`
      : field.replaceAll(/\d+/g, (digits) => (field.includes('zxid') ? zxidText(Number(digits)) : digits));
    return [
      { path: key === '' ? '/' : key, what, zxid: (field.includes('pzxid') ? expected?.pzxid : expected?.mzxid) ?? 0 },
    ];
  });

  // A wrong child makes its parent's Stat wrong too, so the longest path is closest to the cause.
  return wrong.toSorted((a, b) => b.path.length - a.path.length)[0] ?? null;
}
