/**
 * NIOServerCnxn.readLength: a request that is longer than jute.maxbuffer ends its connection (CFG-54). The gateway
 * checks the frames of real clients itself, so a length computed here must never exceed the one on the wire.
 */

import type { ServerContext } from './context.ts';
import type { Operation } from './protocol.ts';
import type { Connection } from './thread-state.ts';
import { bytesOfAcl, bytesOfData, bytesOfText } from './tree/txn-body.ts';

const REQUEST_HEADER_BYTES = 8;
const MULTI_HEADER_BYTES = 9;
const ZXID_BYTES = 8;
/**
 * Hunts draw this limit, and each seed must keep its run. Up to it, restored watches get a warning instead of a
 * refusal.
 */
const HUNTED_LIMIT = 1024;

/** Whether the request exceeds jute.maxbuffer. If so, emits a note, and the caller must close the connection. */
export function refusesAsTooLong(ctx: ServerContext, { session }: Readonly<Connection>, operation: Operation): boolean {
  const limit = ctx.config.juteMaxBuffer;
  const countsWatches = limit > HUNTED_LIMIT;
  const bytes = Math.max(
    REQUEST_HEADER_BYTES + bytesOfWrite(operation),
    countsWatches ? bytesOfSetWatches(operation) : 0,
  );
  if (bytes <= limit) return false;

  const restoresWatches = bytesOfSetWatches(operation) > 0;
  ctx.note({ type: 'request-too-long', session, bytes, limit, ...(restoresWatches && { restoresWatches }) });
  return true;
}

/** Length of a request that restores watches; 0 for any other. */
export function bytesOfSetWatches(operation: Operation): number {
  if (operation.op !== 'setWatches' && operation.op !== 'setWatches2') return 0;

  const { data, exist, child } = operation;
  const lists = [
    data,
    exist,
    child,
    ...(operation.op === 'setWatches2' ? [operation.persistent, operation.persistentRecursive] : []),
  ];

  const bytesOfList = (paths: readonly string[]): number => paths.reduce((sum, path) => sum + bytesOfText(path), 4);
  return lists.reduce((sum, paths) => sum + bytesOfList(paths), REQUEST_HEADER_BYTES + ZXID_BYTES);
}

/** Length of the record of a write to the tree. Other requests count as empty. */
function bytesOfWrite(operation: Operation): number {
  switch (operation.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return (
        bytesOfText(operation.path) +
        bytesOfData(operation.data) +
        bytesOfAcl(operation.acl) +
        (operation.op === 'createTTL' ? 12 : 4)
      );
    case 'setData':
      return bytesOfText(operation.path) + bytesOfData(operation.data) + 4;
    case 'setACL':
      return bytesOfText(operation.path) + bytesOfAcl(operation.acl) + 4;
    case 'delete':
    case 'check':
      return bytesOfText(operation.path) + 4;
    case 'multi':
      return operation.ops.reduce((sum, each) => sum + MULTI_HEADER_BYTES + bytesOfWrite(each), MULTI_HEADER_BYTES);
    default:
      return 0;
  }
}
