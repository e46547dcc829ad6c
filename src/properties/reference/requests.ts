/** Pairs each committed transaction with the request that caused it, even if the client never gets the reply. */

import { counterOf, epochOf, type Zxid } from '../../base/zxid.ts';
import { isWrite } from '../../zookeeper/server/protocol.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn, NoteOrigin } from '../fact.ts';
import { countCommittedUpTo, isCommitted, lastAppliedZxid } from '../ghost/applied-history.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { GhostState } from '../ghost/ghost.ts';
import { identifyCall, type CallIdentity, type CallReturn } from '../history/history.ts';
import type { AclCaller } from './access.ts';
import { checkReconfigTransaction } from './reconfig.ts';
import { checkReadReply, checkWriteReply } from './replies.ts';
import type { ReferenceTree } from './tree.ts';
import { checkTransaction, type ReferenceMismatch } from './writes.ts';

/** A call that has returned, with or without a reply. */
export interface FinishedRequest {
  readonly entry: CallReturn;
  readonly xid: number;
  readonly caller: AclCaller;
}

export interface CallMismatch {
  readonly kind: 'request' | 'answer';
  readonly operands: ReferenceMismatch & { readonly call: CallIdentity };
}

/** What the leader knew when it proposed a transaction. A linked list, newest first, that forks of the run share. */
interface Proposal {
  readonly zxid: Zxid;
  /** Whether the leader had applied all earlier transactions before it prepared this one. */
  readonly wasIdle: boolean;
  readonly config: GhostState['config'];
  readonly earlier: Proposal | null;
}

export interface RequestTracker {
  /** Writes without a reply whose transaction isn't committed yet, and may never be. */
  unanswered: readonly FinishedRequest[];
  proposals: Proposal | null;
}

export function recordProposal(
  requests: RequestTracker,
  { servers, committed, config }: GhostState,
  { zxid, timeMs }: Txn,
  { node }: NoteOrigin,
): void {
  const leader = servers[node];
  const wasIdle =
    leader !== undefined && lastAppliedZxid(leader.line, committed) === zxid - 1 && leader.deliveredAt < timeMs * 1000;
  requests.proposals = { zxid, wasIdle, config, earlier: requests.proposals };
}

function isCausedBy({ session, cxid }: Txn, { entry, xid }: FinishedRequest): boolean {
  return session === entry.session && cxid === xid;
}

function toCallMismatch(
  kind: CallMismatch['kind'],
  { entry }: FinishedRequest,
  wrong: ReferenceMismatch | null,
): CallMismatch | null {
  return wrong && { kind, operands: { call: identifyCall(entry), ...wrong } };
}

/** Number of the latest transactions that are searched for a write whose reply was lost. */
const RECENT_TXNS_MAX = 64;

export function checkReturnedCall(
  requests: RequestTracker,
  model: ReferenceTree,
  ghost: GhostState,
  request: FinishedRequest,
): CallMismatch | null {
  const { committed } = ghost;
  const { entry, caller } = request;
  const { operation, outcome, zxid } = entry;
  if (outcome === 'unknown' && isWrite(operation)) {
    for (let i = committed.length - 1; i >= Math.max(0, committed.length - RECENT_TXNS_MAX); i--) {
      const txn = itemAt(committed, i);
      if (txn !== undefined && isCausedBy(txn, request)) {
        return toCallMismatch('request', request, checkEffect(requests, model, ghost, request, txn));
      }
    }
    requests.unanswered = [...requests.unanswered.slice(1 - RECENT_TXNS_MAX), request];
  }

  const txn = itemAt(committed, countCommittedUpTo(committed, zxid) - 1);
  // The tree at an uncommitted zxid is unknown, and I-UNC reports a reply that shows it.
  if (outcome !== 'answered' || (counterOf(zxid) !== 0 && txn?.zxid !== zxid)) return null;
  if (!isWrite(operation)) return toCallMismatch('answer', request, checkReadReply(model, caller, operation, entry));

  if (txn !== undefined && isCausedBy(txn, request)) {
    return (
      toCallMismatch('request', request, checkEffect(requests, model, ghost, request, txn)) ??
      toCallMismatch('answer', request, checkWriteReply(model, txn, entry))
    );
  }

  // A server can refuse a write by itself, and it closes a local session without a transaction.
  if (entry.error !== 'OK' || operation.op === 'closeSession') return null;
  return toCallMismatch('answer', request, {
    path: '',
    what: "it succeeded, but the reply's zxid isn't that of its transaction",
  });
}

/** Checks a transaction that a server applies, if it's committed and its client has given up waiting for it. */
export function checkCommitOfUnansweredWrite(
  requests: RequestTracker,
  model: ReferenceTree,
  ghost: GhostState,
  txn: Txn,
): CallMismatch | null {
  const request = requests.unanswered.find((each) => isCausedBy(txn, each));
  if (request === undefined || !isCommitted(ghost.committed, txn)) return null;
  requests.unanswered = requests.unanswered.filter((each) => each !== request);
  return toCallMismatch('request', request, checkEffect(requests, model, ghost, request, txn));
}

function checkEffect(
  { proposals }: RequestTracker,
  model: ReferenceTree,
  ghost: GhostState,
  { entry: { operation }, caller }: FinishedRequest,
  txn: Txn,
): ReferenceMismatch | null {
  let proposal = proposals;
  while (proposal !== null && proposal.zxid !== txn.zxid) proposal = proposal.earlier;
  const spec = ghost.reader?.spec;
  const situation = {
    model,
    before: itemAt(ghost.committed, countCommittedUpTo(ghost.committed, txn.zxid) - 2)?.zxid ?? 0,
    caller,
    hasTtls: spec?.server.extendedTypesEnabled === true,
    quotas: spec?.server.enforceQuota !== true ? 'off' : proposal?.wasIdle === true ? 'exact' : 'lagging',
  } as const;
  if (operation.op !== 'reconfig') return checkTransaction(situation, operation, bodyOf(txn));

  // A deposed leader may not know the newest configuration.
  if (spec === undefined || proposal === null || epochOf(proposal.config.version) > epochOf(txn.zxid)) return null;
  return checkReconfigTransaction(situation, spec.zoo, proposal.config, operation, bodyOf(txn));
}
