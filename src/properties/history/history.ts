/**
 * History of the clients: each call, its time, and its reply. It contains nothing from the servers' internal state, so
 * histories that real clients recorded can be checked in the same way. Entries are in the order in which they
 * happened.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { isWrite, type ErrorCode, type Operation, type Result } from '../../zookeeper/server/protocol.ts';

export interface CallInvocation {
  readonly type: 'invoked';
  readonly client: string;
  readonly call: number;
  readonly operation: Operation;
}

/**
 * Return of a call. `zxid` is that of the reply's header. 'unknown': the call was sent and not answered, so it may take
 * effect at any later time, or never. 'unsent': it never left the client.
 */
export interface CallReturn {
  readonly type: 'returned';
  readonly client: string;
  readonly call: number;
  readonly session: string;
  readonly operation: Operation;
  readonly outcome: 'answered' | 'unknown' | 'unsent';
  readonly error: ErrorCode;
  readonly result: Result | null;
  readonly zxid: Zxid;
}

/** The client ended. None of its open calls will return. */
interface ClientExit {
  readonly type: 'ended';
  readonly client: string;
}

export type HistoryEntry = CallInvocation | CallReturn | ClientExit;

/** Identifies a call in violations. `zxid` is -1 if no reply contained one. */
export interface CallIdentity {
  readonly client: string;
  readonly call: number;
  readonly session: string;
  readonly op: Operation['op'];
  readonly path: string;
  readonly zxid: Zxid;
}

/** Converts what a simulated client reported into a history entry. Returns null if the note isn't part of the history. */
export function toHistoryEntry(note: EventNote, client: string): HistoryEntry | null {
  switch (note.type) {
    case 'client-invoked':
      return { type: 'invoked', client, call: note.call, operation: note.operation };
    case 'client-returned': {
      const { call, session, operation, error, result, zxid } = note;
      const outcome = zxid !== -1 ? 'answered' : note.xid > 0 ? 'unknown' : 'unsent';
      return { type: 'returned', client, call, session, operation, outcome, error, result, zxid };
    }
    case 'node-down':
      return { type: 'ended', client };
    default:
      return null;
  }
}

export function identifyCall({ client, call, session, operation, zxid }: CallReturn): CallIdentity {
  return { client, call, session, op: operation.op, path: pathOf(operation), zxid };
}

/** Describes a call for a violation message, such as `c1's setData /a (call 4, 1.7)`. */
export function describeCall({ client, call, op, path, zxid }: CallIdentity, w: NameLookup): string {
  return `${client}'s ${op}${path === '' ? '' : ` ${path}`} (call ${call}${zxid === -1 ? '' : `, ${w.zxid(zxid)}`})`;
}

function pathOf(operation: Operation): string {
  if (operation.op === 'multi' && operation.ops.length > 0) return operation.ops.map(pathOf).join(', ');
  return 'path' in operation && operation.path !== null ? operation.path : '';
}

/** Whether the call changed the tree. A multi with one failed operation has no effect (MULTI-04). */
export function didWriteTakeEffect({ operation, outcome, error, result }: CallReturn): boolean {
  if (outcome !== 'answered' || error !== 'OK' || !isWrite(operation)) return false;
  return result === null || result.op !== 'multi' || result.results.every((each) => each.error === 'OK');
}

/**
 * Errors of requests that were refused during preparation. Such a refusal has a zxid of its own, and reflects the tree
 * at that zxid (ID-03).
 */
const REJECTION_ERRORS: readonly ErrorCode[] = [
  'NONODE',
  'NODEEXISTS',
  'BADVERSION',
  'NOTEMPTY',
  'NOCHILDRENFOREPHEMERALS',
];

export function isRejectedWrite({ operation, outcome, error }: CallReturn): boolean {
  return outcome === 'answered' && isWrite(operation) && REJECTION_ERRORS.includes(error);
}

/** Whether the reply shows the tree at its zxid. */
export function isTreeRead({ op }: Operation): boolean {
  return TREE_READ_OPS.includes(op);
}

const TREE_READ_OPS: readonly Operation['op'][] = [
  'exists',
  'getData',
  'getACL',
  'getChildren',
  'getChildren2',
  'getAllChildrenNumber',
  'multiRead',
];
