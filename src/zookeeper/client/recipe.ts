/**
 * Helpers for ZooKeeper's lock, election, queue, and barrier recipes. A recipe is a program that requests one operation
 * after another and depends only on their answers. To wait, it sets a watch and requests its event.
 */

import type { Bytes } from '../../base/bytes.ts';
import { compareText } from '../../base/text.ts';
import { OPEN_ACL_UNSAFE, type CreateMode, type ErrorCode } from '../server/protocol.ts';
import type { ClientOperation } from './items.ts';
import type { OperationResult, Program, SequenceOutcome } from './sequence.ts';

const SUFFIX_LENGTH = 10;

/** Repeats an operation until it gets an answer. Only for operations that may be executed twice. */
export function* retryUntilAnswered(operation: ClientOperation): Program<OperationResult> {
  for (;;) {
    const answer = yield operation;
    if (answer.error !== 'CONNECTIONLOSS') return answer;
  }
}

/** Returns the children sorted by the sequence number at the end of their names. */
export function* childrenBySequence(path: string, watch: boolean): Program<readonly string[] | ErrorCode> {
  const { error, result } = yield* retryUntilAnswered({ op: 'getChildren', path, watch });
  if (error !== 'OK' || result === null || !('children' in result)) return error;
  return result.children.toSorted((a, b) => compareText(a.slice(-SUFFIX_LENGTH), b.slice(-SUFFIX_LENGTH)));
}

/**
 * Deletes the client's own node. A missing node counts as success: it disappeared with the session, or an earlier
 * delete succeeded without an answer.
 */
export function* removeOwn(node: string): Program {
  const { error } = yield* retryUntilAnswered({ op: 'delete', path: node, version: -1 });
  return { error: error === 'NONODE' ? 'OK' : error, output: [] };
}

export function createOf(path: string, data: Bytes | null, mode: CreateMode): ClientOperation {
  return { op: 'create', path, data, acl: OPEN_ACL_UNSAFE, mode };
}

export function pathOf({ error, result }: OperationResult): string | null {
  return error === 'OK' && result !== null && 'path' in result ? result.path : null;
}

export function withPath(path: string): SequenceOutcome {
  return { error: 'OK', output: [{ key: 'path', path }] };
}
