/** The committed changes by path. It's built on demand, so a run without an application pays nothing for it. */

import { truncateText } from '../../../base/text.ts';
import type { Zxid } from '../../../base/zxid.ts';
import { parentPath } from '../../../zookeeper/server/tree/path.ts';
import { bodyOf } from '../../../zookeeper/server/tree/txn-body.ts';
import type { CommitRecord, CommittedTxn } from '../../record/commits.ts';
import { znodeChangesOf } from '../../record/znode-changes.ts';
import { TEXT_MAX } from './exchanges.ts';
import { sequenceOf } from './sequence.ts';

export interface ZnodeVersion {
  readonly event: number;
  readonly at: number;
  readonly zxid: Zxid;
  readonly path: string;
  readonly session: string;
  /** Null for a deletion. */
  readonly text: string | null;
  readonly isSet: boolean;
  readonly endsSession: boolean;
}

interface Family {
  size: number;
  /**
   * Each new record for the number of seats that the children need. A queue needs one more, for the znode that has just
   * left.
   */
  readonly peaks: { readonly event: number; readonly seats: number }[];
  readonly deletions: ZnodeVersion[];
}

export interface ZnodeIndex {
  readonly versions: Map<string, ZnodeVersion[]>;
  /** By the parent's path. */
  readonly families: Map<string, Family>;
  readonly deletions: ZnodeVersion[];
  /** The order in which paths first appeared. */
  readonly ranks: Map<string, number>;
  txnCount: number;
}

const indexes = new WeakMap<CommitRecord, ZnodeIndex>();

export function indexZnodes(commits: CommitRecord): ZnodeIndex {
  const index = indexes.get(commits) ?? {
    versions: new Map(),
    families: new Map(),
    deletions: [],
    ranks: new Map(),
    txnCount: 0,
  };

  indexes.set(commits, index);

  for (const commit of commits.txns.slice(index.txnCount)) addCommit(index, commit);
  index.txnCount = commits.txns.length;
  return index;
}

function addCommit(index: ZnodeIndex, { event, at, txn }: CommittedTxn): void {
  const shared = { event, at, zxid: txn.zxid, session: txn.session, endsSession: bodyOf(txn).type === 'closeSession' };
  for (const { path, text, isSet = false } of znodeChangesOf(txn)) {
    const version = { ...shared, path, isSet, text: text === null ? null : truncateText(text, TEXT_MAX) };
    const versions = index.versions.get(path) ?? [];
    versions.push(version);
    index.versions.set(path, versions);
    if (!isSet) updateFamily(index, version);
  }
}

function updateFamily({ families, deletions, ranks }: ZnodeIndex, version: ZnodeVersion): void {
  const { event, path, text } = version;
  const family = families.get(parentPath(path)) ?? { size: 0, peaks: [], deletions: [] };
  families.set(parentPath(path), family);

  if (text === null) {
    family.size -= 1;
    family.deletions.push(version);
    deletions.push(version);
    return;
  }

  if (!ranks.has(path)) ranks.set(path, ranks.size);
  family.size += 1;
  const seats = family.size + Number(sequenceOf(path) !== null);
  if (seats > (family.peaks.at(-1)?.seats ?? 0)) family.peaks.push({ event, seats });
}
