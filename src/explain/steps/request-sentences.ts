/** Describes requests with their results, and folds repeats and plain setup. */

import { joinFirstFew, joinWithAnd } from '../../base/english.ts';
import { truncateText } from '../../base/text.ts';
import { classifyTxn } from '../../ensemble/txn-view.ts';
import { describeOutput, describeResult, operationText } from '../../text/narration/operations.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { unique, type ViolationEvidence } from './evidence.ts';
import type { RecordedNoteOf } from './history.ts';
import type { TracedRequest } from './requests.ts';

export type Repeats = [TracedRequest, ...TracedRequest[]];

/** How a request's call and reply lie around the moment at which it's told. */
interface Timing {
  readonly isCallEarlier: boolean;
  readonly isReplyLater: boolean;
}

/** More requests than this are told by their first and last. */
const LISTED_MAX = 6;

/** Groups the consecutive requests that are alike and end alike. */
export function foldRepeats(evidence: ViolationEvidence, requests: readonly TracedRequest[]): Repeats[] {
  const folded: Repeats[] = [];
  for (const request of requests) {
    const last = folded.at(-1);
    if (last !== undefined && isRepeat(evidence, last[0], request)) last.push(request);
    else folded.push([request]);
  }
  return folded;
}

function isRepeat(evidence: ViolationEvidence, first: TracedRequest, next: TracedRequest): boolean {
  if (first.sent.node !== next.sent.node || first.reply?.note.error !== next.reply?.note.error) return false;
  if ([first, next].some((request) => findHiddenEffect(evidence, request) !== undefined)) return false;

  if (operationText(first.operation) === operationText(next.operation)) {
    // A write's result only counts up, but a read that returns something else is news.
    return first.proposal !== undefined || resultText(evidence, first) === resultText(evidence, next);
  }

  if (first.isOnHarmed || next.isOnHarmed) return false;

  const [one, other] = [first.operation, next.operation];
  if (one.op === 'setData' && other.op === 'setData' && one.path === other.path) return true;
  if (one.op === 'create' && other.op === 'create' && one.mode === other.mode) return true;
  return one.op === 'delete' && other.op === 'delete';
}

/** Returns a clause, such as "alice calls create -s /n- twice → created /n-0000000000, then created /n-0000000001". */
export function describeRepeats(
  evidence: ViolationEvidence,
  [first, ...later]: Repeats,
  { isCallEarlier, isReplyLater }: Timing,
): string {
  const who = evidence.names.node(first.sent.node);
  const last = later.at(-1) ?? first;
  const arrival = isReplyLater ? ', which arrives later' : '';
  const effect = findHiddenEffect(evidence, first);
  const ending = effect === undefined ? arrival : `, but it takes effect as ${evidence.names.zxid(effect.note.zxid)}`;
  const quote = (request: TracedRequest): string => `${commandText(request)} → ${resultText(evidence, request)}`;
  if (later.length === 0) return `${who}${isCallEarlier ? "'s" : ' calls'} ${quote(first)}${ending}`;

  const count = later.length + 1;
  if (later.some((request) => commandText(request) !== commandText(first))) {
    if (count === 2) return `${who} calls ${quote(first)} and ${quote(last)}${ending}`;
    if (count <= LISTED_MAX) {
      return `${who} calls ${joinWithAnd([first, ...later].map(commandText))} → ${resultText(evidence, last)} (the others likewise)${ending}`;
    }
    return `${who} makes ${count} calls from ${commandText(first)} to ${quote(last)}${ending}`;
  }

  const results = [first, ...later].map((request) => resultText(evidence, request));
  const outcome =
    unique(results).length === 1
      ? results[0]
      : `${results[0]}, ${count === 2 ? 'then' : 'and finally'} ${results.at(-1)}`;

  return `${who} calls ${commandText(first)} ${count === 2 ? 'twice' : `(${count} times)`} → ${outcome}${ending}`;
}

/** Returns the transaction of a write that was committed although its client got an error. */
export function findHiddenEffect(
  { history }: ViolationEvidence,
  { reply, proposal }: Pick<TracedRequest, 'reply' | 'proposal'>,
): RecordedNoteOf<'broadcast'> | undefined {
  if (reply === undefined || reply.note.error === 'OK' || proposal === undefined) return undefined;

  const { txn } = proposal.note;
  return classifyTxn(txn) === 'changes-nodes' && history.commits.txns.some((commit) => commit.txn === txn)
    ? proposal
    : undefined;
}

/** Returns a sentence such as "Earlier, alice created /a and /b, and bob read /a.", or none. */
export function setupSentences({ names }: ViolationEvidence, setup: readonly TracedRequest[]): string[] {
  const paths = new Map<string, string[]>();
  for (const { sent, operation } of setup) {
    const opening = `${names.node(sent.node)} ${pastVerb(operation.op)}`;
    if ('path' in operation && operation.path !== null) {
      paths.set(opening, [...(paths.get(opening) ?? []), truncateText(operation.path)]);
    }
  }

  const clauses = [...paths].map(([opening, own]) => `${opening} ${joinFirstFew(unique(own))}`);
  return clauses.length === 0
    ? []
    : [`Earlier, ${clauses.length === 2 ? clauses.join(', and ') : joinWithAnd(clauses)}.`];
}

function pastVerb(op: TracedRequest['operation']['op']): string {
  if (op === 'sync') return 'synced';
  return op === 'getData' ? 'read' : 'created';
}

function commandText({ operation }: TracedRequest): string {
  return truncateText(operationText(operation), 120);
}

function resultText({ names }: ViolationEvidence, { reply, proposal }: TracedRequest): string {
  if (reply !== undefined) {
    const { note } = reply;
    return truncateText(
      note.type === 'client-returned'
        ? describeResult(note.error, note.result)
        : describeOutput(note.error, note.output),
    );
  }

  if (proposal === undefined) return 'no reply yet';

  const body = bodyOf(proposal.note.txn);
  const isRejected = (body.type === 'multi' ? body.txns : [body]).some(({ type }) => type === 'error');
  return isRejected ? 'rejected by the leader' : `proposed as ${names.zxid(proposal.note.zxid)}`;
}
