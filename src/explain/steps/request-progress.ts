/** When a request can be told, and what held it up. */

import { firstIndexBeyond } from '../../base/binary-search.ts';
import { kindOf } from '../../base/step.ts';
import { threadNameOf } from '../../ensemble/thread-names.ts';
import type { RequestLife } from '../../view/record/requests.ts';
import { SLOW_US } from './call-steps.ts';
import type { ViolationEvidence } from './evidence.ts';
import type { RecordedNote } from './history.ts';
import { findCommitNote } from './write-steps.ts';

type Moment = Omit<RecordedNote, 'note'>;

/** A call and a result that are this close count as one moment. */
const PROMPT_US = 10_000;

export function isPrompt(call: Moment, result: Moment): boolean {
  return result.at - call.at < PROMPT_US;
}

/** Returns a write's commit or else a server's reply, if that comes before the violation. */
export function findResult(evidence: ViolationEvidence, { proposal, reply }: RequestLife): Moment | undefined {
  const commit = proposal && findCommitNote(evidence, proposal);
  const answer = reply !== undefined && reply.note.zxid >= 0 ? reply : undefined;
  return [commit, answer].find((each) => each !== undefined && each.event < evidence.violation.event);
}

/**
 * Whether telling the request at its result would put it behind a later call of its client, because that one never gets
 * a result.
 */
export function isOvertaken(evidence: ViolationEvidence, request: RequestLife): boolean {
  const { all } = evidence.history.requests;
  const countBefore = (event: number): number =>
    firstIndexBeyond(all.length, (i) => (all[i]?.invoked.event ?? Infinity) >= event);

  // Results come in order, so it's enough to follow the last call that's made while each one waits.
  for (let current = request; ;) {
    const result = findResult(evidence, current);
    if (result === undefined) return current !== request;

    const meanwhile = all.slice(countBefore(current.invoked.event + 1), countBefore(result.event));
    const last = meanwhile.findLast(({ invoked }) => invoked.node === request.invoked.node);
    if (last === undefined) return false;

    current = last;
  }
}

/**
 * Says where a request that hangs was last seen, or which commit a sync had to wait for. A proposal has steps of its
 * own.
 */
export function delaySentences({ names, violation }: ViolationEvidence, request: RequestLife | undefined): string[] {
  if (request === undefined || request.proposal !== undefined) return [];

  const { invoked, sent, lastSeen, pendingSync, reply } = request;
  const hangs = (reply?.note.zxid ?? -1) === -1 && (reply ?? violation).at - invoked.at >= SLOW_US;
  if (hangs && lastSeen?.isAnswered === true) return [`${names.node(lastSeen.node)} does send a reply.`];

  if (pendingSync !== undefined) {
    const wait = `on ${names.node(pendingSync.node)} until ${names.zxid(pendingSync.zxid)} commits`;
    return [`This sync has to wait ${wait}${hangs ? ", and isn't seen again" : ''}.`];
  }

  if (!hangs) return [];
  if (sent === undefined) return [`This request never leaves ${names.node(invoked.node)}.`];
  if (lastSeen === undefined) return ['No server reads this request.'];
  return [`This request is last seen in ${names.node(lastSeen.node)}'s ${threadNameOf(kindOf(lastSeen.thread))}.`];
}
