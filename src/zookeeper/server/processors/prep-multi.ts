/**
 * Operations of a multi in PrepRequestProcessor: which ones are allowed, and how they are converted (MULTI-02,
 * MULTI-06).
 */

import type { ServerContext } from '../context.ts';
import type { CreateOperation, Operation } from '../protocol.ts';
import { isTtl, type AnyCreateOperation } from './prep-create.ts';

export type MultiOperation = Extract<Operation, { readonly op: 'delete' | 'setData' | 'check' }> | AnyCreateOperation;

/**
 * MultiOperationRecord.deserialize and Op. Returns null if the multi cannot be decoded: it contains an operation that
 * is not allowed, or a create with an impossible mode.
 */
export function multiOperations(ctx: ServerContext, ops: readonly Operation[]): readonly MultiOperation[] | null {
  const made: MultiOperation[] = [];
  for (const op of ops) {
    const each = multiOperation(ctx, op);
    if (each === null) return null;
    made.push(each);
  }
  return made;
}

function multiOperation(ctx: ServerContext, operation: Operation): MultiOperation | null {
  switch (operation.op) {
    case 'delete':
    case 'setData':
    case 'check':
      return operation;
    case 'createTTL':
      return isTtl(operation.mode) ? operation : byMode(ctx, { ...operation, op: 'create' });
    case 'create':
    case 'create2':
    case 'createContainer':
      return byMode(ctx, operation);
    default:
      return null;
  }
}

/** Converts a create operation. The mode CONTAINER always makes a container. */
function byMode(
  ctx: ServerContext,
  operation: CreateOperation<'create' | 'create2' | 'createContainer'>,
): MultiOperation | null {
  const { path, data, acl, mode } = operation;
  if (isTtl(mode)) return null;
  if (mode === 'CONTAINER') return { op: 'createContainer', path, data, acl, mode };

  // ZOOKEEPER-4026: only the mode counted. A create2 therefore returned no Stat, and a createContainer made a plain
  // node.
  if (!ctx.decide.server.multiKeepsCreateOperation) return { op: 'create', path, data, acl, mode };
  return mode === 'UNKNOWN' ? null : { op: operation.op, path, data, acl, mode };
}

/** Whether a multi may contain the operation (OpKind.TRANSACTION). */
export function isMultiWrite({ op }: Operation): boolean {
  switch (op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
    case 'delete':
    case 'setData':
    case 'check':
      return true;
    default:
      return false;
  }
}
