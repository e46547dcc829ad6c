/**
 * Sets a znode's counters, which no client can do. The result is an ordinary multi by session 0, so it's logged,
 * replicated, and replayed like any write, and a real server can read it.
 */

import { assert } from '../../../base/assert.ts';
import type { Txn } from '../../zab/txn.ts';
import { NO_SESSION, OPEN_ACL_UNSAFE } from '../protocol.ts';
import { bodyOf, makeErrorTxn, type SubTxn, type TxnBody } from '../tree/txn-body.ts';
import { isEphemeral, statOfNew } from '../tree/znode.ts';
import { addChange, addDeletion, draftOf, recordFor, type Prep } from './prep-record.ts';
import { NO_CONNECTION, type Counters, type ServerRequest } from './request.ts';

export function makeCountersRequest(counters: Counters): ServerRequest {
  const from = {
    session: NO_SESSION,
    cxid: 0,
    connection: NO_CONNECTION,
    origin: NO_CONNECTION,
    owner: null,
    authInfo: [],
  };
  return { type: 'request', ...from, operation: { op: 'multi', ops: [] }, exception: 'OK', counters };
}

export function isCountersTxn(txn: Txn): boolean {
  return txn.session === NO_SESSION && bodyOf(txn).type === 'multi';
}

export function prepareCounters(prep: Prep, { path, sequence, version }: Counters): TxnBody {
  const key = path === '/' ? '' : path;
  if (recordFor(prep.ctx, key) === null) return makeErrorTxn('NONODE');
  return {
    type: 'multi',
    txns: [
      ...(sequence === undefined ? [] : raiseSequence(prep, key, sequence)),
      ...(version === undefined ? [] : [setVersion(prep, path, version)]),
    ],
  };
}

/** Only a create carries the parent's counter, so this creates a child and deletes it again. */
function raiseSequence(prep: Prep, key: string, sequence: number): SubTxn[] {
  const { ctx, zxid, timeMs } = prep;
  const parent = recordFor(ctx, key);
  const path = `${key}/set-counter-${zxid}`;
  if (
    parent === null ||
    isEphemeral(parent) ||
    ((sequence - parent.cversion) | 0) <= 0 ||
    recordFor(ctx, path) !== null
  ) {
    return [];
  }

  const raised = draftOf(parent, parent.data, parent.acl, parent.childCount + 1);
  raised.cversion = sequence;
  raised.pzxid = zxid;
  const child = draftOf(statOfNew(zxid, timeMs, NO_SESSION), null, OPEN_ACL_UNSAFE, 0);
  addChange(prep, key, parent, raised);
  addChange(prep, path, null, child);
  addDeletion(prep, key, raised, path, child);
  return [
    { type: 'create', path, data: null, acl: OPEN_ACL_UNSAFE, ephemeral: false, parentCVersion: sequence },
    { type: 'delete', path },
  ];
}

function setVersion(prep: Prep, path: string, version: number): SubTxn {
  const node = recordFor(prep.ctx, path);
  assert(node !== null, 'the znode was checked');
  const next = draftOf(node, node.data, node.acl, node.childCount);
  next.version = version;
  next.mzxid = prep.zxid;
  next.mtime = prep.timeMs;
  addChange(prep, path, node, next);
  return { type: 'setData', path, data: node.data, version };
}
