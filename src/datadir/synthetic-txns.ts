/**
 * Reconstructs the state before the first logged transaction. A snapshot shows the sessions and znodes that still
 * existed.
 */

import type { TxnBody } from '../zookeeper/server/tree/txn-body.ts';
import { isEphemeral, type Znode } from '../zookeeper/server/tree/znode.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';
import type { DataDirectory } from './directory.ts';

/** Transactions that would create these sessions and znodes, in ascending order of zxids. */
export function synthesizeSnapshotTxns(directories: readonly DataDirectory[]): Txn[] {
  const logged = directories.flatMap(({ logs }) => logs.flatMap(({ txns }) => txns));
  const first = logged.reduce((least, { zxid }) => Math.min(least, zxid), Infinity);
  const whole = directories
    .flatMap(({ snapshots }) => snapshots.filter(({ looksWhole, problem }) => looksWhole && problem === null))
    .sort((a, b) => a.zxid - b.zxid);
  const base = whole.find(({ zxid }) => zxid >= first - 1) ?? whole.at(-1);
  if (base === undefined) return [];

  const opened = new Set(logged.filter(({ body }) => body.type === 'createSession').map(({ session }) => session));
  const sessions = base.sessions.filter(({ session }) => !opened.has(session));
  const nodes = base.nodes.filter(({ czxid }) => czxid > 0 && czxid < first).sort((a, b) => a.czxid - b.czxid);
  return [
    ...sessions.map(({ session, timeoutMs }) => txnOf(0, session, 0, { type: 'createSession', timeoutMs })),
    ...nodes.map((node) => txnOf(node.czxid, node.ephemeralOwner, node.ctime, creationOf(node))),
  ];
}

function creationOf(node: Znode): TxnBody {
  const { path, data, acl } = node;
  return { type: 'create', path, data, acl, ephemeral: isEphemeral(node), parentCVersion: 0 };
}

function txnOf(zxid: number, session: string, timeMs: number, body: TxnBody): Txn {
  return { type: 'txn', zxid, session, cxid: 0, timeMs, body, digest: '', bytes: 0 };
}
