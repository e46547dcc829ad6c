/** Matches what a client receives against a step's `got` conditions. */

import type { EventNote } from '../../actions/note.ts';
import { matchesPath } from '../../ensemble/request-pattern.ts';
import type { Receipt } from '../../scenario/lesson/step-condition.ts';
import { matchesResult, matchesSequenceResult } from '../../scenario/result-match.ts';
import { operationText } from '../../text/narration/operations.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { errorOf, type OperationResult } from '../../zookeeper/client/sequence.ts';
import { formatAcl } from '../../zookeeper/client/zkcli-acl.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';

type Request = Operation | Submission;

const ANY = 'any ';

export function isReceipt(note: EventNote, { result, from }: Receipt): boolean {
  switch (note.type) {
    case 'client-event':
      return (result === 'event' || result === note.event) && note.path.startsWith(from);
    case 'client-returned': {
      const replies = from.startsWith(ANY) ? splitBatch(note.operation, note) : [[note.operation, note] as const];
      return replies.some(([request, reply]) => matchesCommand(from, request) && matchesResult(result, reply));
    }
    case 'client-sequence-done':
      return matchesCommand(from, note.command) && matchesSequenceResult(result, note);
    default:
      return false;
  }
}

/** A multi fails as a whole, but each part of a multiread has its own result. */
function splitBatch(request: Request, reply: OperationResult): (readonly [Request, OperationResult])[] {
  if (request.op !== 'multi' && request.op !== 'multiRead') return [[request, reply]];
  const results =
    errorOf(reply) === 'OK' && reply.result !== null && 'results' in reply.result ? reply.result.results : [];
  return request.ops.map((part, i) => [part, results[i] ?? reply]);
}

function matchesCommand(from: string, request: Request): boolean {
  if (!from.startsWith(ANY)) return operationText(request).startsWith(from);
  const words = listWords(request);
  const has = (choices: string): boolean =>
    choices.split('|').some((pattern) => words.some((word) => matchesPath(pattern, word)));
  const [, ...wanted] = from.split(/\s+/);
  return wanted.every((each) => (each.startsWith('!') ? !has(each.slice(1)) : has(each)));
}

/** The verb, flags, path, and ACL entries. The data is left out, because a reader could make it look like any of those. */
function listWords(request: Request): string[] {
  const [verbAndFlags = ''] = operationText(request).split(/ ["'/]/, 1);
  return [
    ...verbAndFlags.split(' '),
    ...('path' in request && request.path !== null ? [request.path] : []),
    ...('acl' in request ? formatAcl(request.acl).split(',') : []),
  ];
}
