/**
 * Outstanding changes of PrepRequestProcessor: the nodes that proposals will change when they are applied (PIPE-14),
 * with the tree's digest after each change (DIG-04). Only the leader uses them.
 */

import type { Bytes } from '../../../base/bytes.ts';
import type { Deque } from '../../../base/deque.ts';
import { at, copyDeque, lengthOf, makeDeque, push, shift } from '../../../base/deque.ts';
import type { Parts, Ref } from '../../../base/parts.ts';
import { makePartKind, own, peek, replace } from '../../../base/parts.ts';
import { copyTable, makeTable, type Table } from '../../../base/table.ts';
import type { Zxid } from '../../../base/zxid.ts';
import type { Acl } from '../protocol.ts';
import type { StatPersisted } from '../tree/znode.ts';

/** State of a node after an outstanding change. */
export interface PendingNode extends StatPersisted {
  readonly data: Bytes | null;
  readonly acl: Acl;
  readonly childCount: number;
  readonly digest: number;
}

export interface ChangeRecord {
  readonly zxid: Zxid;
  readonly key: string;
  /** Node after the change; null if the change deletes it. */
  readonly node: PendingNode | null;
  /** Digest of the whole tree after this change. */
  readonly treeDigest: number;
}

export interface OutstandingChanges {
  records: Deque<ChangeRecord>;
  /** Latest record of each path. */
  forPath: Table<ChangeRecord>;
}

export const outstandingChangesKind = makePartKind<OutstandingChanges>('outstanding-changes', {
  copy: (changes) => ({ records: copyDeque(changes.records), forPath: copyTable(changes.forPath) }),
  skip: ['ctime', 'mtime', 'digest', 'treeDigest'],
});

export function makeOutstandingChanges(): OutstandingChanges {
  return { records: makeDeque(), forPath: makeTable() };
}

export function outstandingFor(parts: Parts, ref: Ref<OutstandingChanges>, key: string): ChangeRecord | null {
  return peek(parts, ref).forPath.get(key) ?? null;
}

/** Returns the latest record of all paths; null if nothing is outstanding. */
export function lastOutstanding(parts: Parts, ref: Ref<OutstandingChanges>): ChangeRecord | null {
  const { records } = peek(parts, ref);
  const length = lengthOf(records);
  return length === 0 ? null : at(records, length - 1);
}

export function addOutstanding(parts: Parts, ref: Ref<OutstandingChanges>, record: ChangeRecord): void {
  const changes = own(parts, ref);
  push(changes.records, record);
  changes.forPath.set(record.key, record);
}

/** Removes the records of transactions up to `zxid`, because the tree now contains their changes. */
export function forgetUpTo(parts: Parts, ref: Ref<OutstandingChanges>, zxid: Zxid): void {
  const { records } = peek(parts, ref);
  if (lengthOf(records) === 0 || at(records, 0).zxid > zxid) return;
  const changes = own(parts, ref);
  while (lengthOf(changes.records) > 0 && at(changes.records, 0).zxid <= zxid) {
    const record = shift(changes.records);
    if (changes.forPath.get(record.key) === record) changes.forPath.delete(record.key);
  }
}

/**
 * Removes the records of the latest transaction, a multi that failed. Every path gets its previous record back. Java
 * restores only the paths in the operations and their parents (TREE-11), but not paths with a sequence suffix.
 */
export function rollBack(parts: Parts, ref: Ref<OutstandingChanges>, zxid: Zxid): void {
  if (lastOutstanding(parts, ref)?.zxid !== zxid) return;
  const changes = own(parts, ref);
  const remaining = makeDeque<ChangeRecord>();
  changes.forPath.clear();
  for (let i = 0; i < lengthOf(changes.records); i++) {
    const record = at(changes.records, i);
    if (record.zxid === zxid) break;
    push(remaining, record);
    changes.forPath.set(record.key, record);
  }

  changes.records = remaining;
}

export function clearOutstandingChanges(parts: Parts, ref: Ref<OutstandingChanges>): void {
  replace(parts, ref, makeOutstandingChanges());
}
