/**
 * Every call that the programs made, to ZooKeeper or to each other, with its line, its result, and the write that it
 * committed.
 */

import type { CallOutcome, SourceLine } from '../../programs/program.ts';
import type { RequestLife } from '../../view/record/requests.ts';
import { errorOf, type OperationResult } from '../../zookeeper/client/sequence.ts';
import { isWrite, type Operation } from '../../zookeeper/server/protocol.ts';
import { traceData, type Reply, type Write } from './data-flow.ts';
import type { ViolationEvidence } from './evidence.ts';
import { latestNote, notesOfType } from './history.ts';
import type { Moment } from './sequence-record.ts';

interface CallBase {
  readonly id: number;
  readonly node: number;
  readonly place: SourceLine | null;
  readonly sent: Moment;
  /** Null if it had no result before the failure. */
  readonly end: Moment | null;
  /** The code that it threw. */
  readonly error: string | null;
}

export interface RequestCall extends CallBase {
  readonly kind: 'request';
  readonly request: RequestLife;
  readonly operation: Operation;
  readonly reply: Reply | undefined;
  readonly write: Write | undefined;
}

interface PeerCall extends CallBase {
  readonly kind: 'peer';
  readonly peer: string;
  readonly message: string;
  readonly outcome: CallOutcome | undefined;
  readonly isReceived: boolean;
}

export type ProgramCall = RequestCall | PeerCall;

const known = new WeakMap<ViolationEvidence, readonly ProgramCall[]>();

/** Returns the calls in the order in which they were made. */
export function listProgramCalls(evidence: ViolationEvidence): readonly ProgramCall[] {
  const calls =
    known.get(evidence) ??
    [...listRequests(evidence), ...listPeerCalls(evidence)].sort((a, b) => a.sent.event - b.sent.event || a.id - b.id);
  known.set(evidence, calls);
  return calls;
}

/** Returns the calls that a client's process had made by an event, since it last started. */
export function callsUpTo(evidence: ViolationEvidence, node: number, event: number): ProgramCall[] {
  const started = latestNote(evidence.history, 'node-down', node, event - 1)?.event ?? 0;
  return listProgramCalls(evidence).filter(
    (call) => call.node === node && call.sent.event > started && call.sent.event <= event,
  );
}

/** Returns the client's calls after this one's result, including those after a restart. */
export function callsAfter(evidence: ViolationEvidence, { node, sent, end }: ProgramCall): ProgramCall[] {
  return listProgramCalls(evidence).filter(
    (call) => call.node === node && call.sent.event > sent.event && call.sent.event >= (end ?? sent).event,
  );
}

/** Whether the process made another call while it was still waiting for this one. */
export function isOverlapped(evidence: ViolationEvidence, call: ProgramCall): boolean {
  const calls = listProgramCalls(evidence);
  const next = calls.slice(calls.indexOf(call) + 1).find(({ node }) => node === call.node);
  return next !== undefined && next.sent.event < (call.end?.event ?? Infinity);
}

/** Returns the event in which the program got the call's result, and acted on it. */
export function handledIn(call: ProgramCall): number | undefined {
  return call.kind === 'request' ? call.request.handledIn : call.end?.event;
}

export function writeOf(call: ProgramCall): Write | undefined {
  return call.kind === 'request' ? call.write : undefined;
}

/** Whether the call tries to change something outside its process. */
export function isAction(call: ProgramCall): boolean {
  return call.kind === 'peer' || isWrite(call.operation);
}

/** Identifies the expression that made the call, as well as its line can. */
export function siteOf(call: ProgramCall): string {
  return `${call.place?.file}:${call.place?.line} ${call.kind === 'peer' ? 'call' : call.operation.op}`;
}

export function pathsOf(operation: Operation): string[] {
  if ('ops' in operation) return operation.ops.flatMap(pathsOf);
  return 'path' in operation && operation.path !== null ? [operation.path] : [];
}

/** A failed multi has its error among its results, and `exists` returns null for a missing znode. */
export function errorThrownBy({ op }: Operation, answer: OperationResult): string | null {
  const error = errorOf(answer);
  return error === 'OK' || (error === 'NONODE' && op === 'exists') ? null : error;
}

function listRequests(evidence: ViolationEvidence): RequestCall[] {
  const { writesByRequest } = traceData(evidence);
  return evidence.history.requests.all.flatMap((request): RequestCall[] => {
    const { invoked: sent, origin, reply } = request;
    if (origin?.by !== 'program') return [];

    const { call: id, operation } = sent.note;
    const call = { kind: 'request', id, node: sent.node, place: origin.place, sent, operation, request } as const;
    const error = reply === undefined ? null : errorThrownBy(operation, reply.note);
    return [{ ...call, reply, end: reply ?? null, error, write: writesByRequest.get(request) }];
  });
}

function listPeerCalls({ history }: ViolationEvidence): PeerCall[] {
  const ends = new Map(notesOfType(history, 'call-ended').map((each) => [each.note.call, each]));
  const received = new Set(notesOfType(history, 'call-received').map(({ note }) => note.call));
  return notesOfType(history, 'call-sent').map(({ node, event, at, note: { call: id, place, peer, message } }) => {
    const end = ends.get(id) ?? null;
    const outcome = end?.note.outcome;
    const error = outcome !== undefined && 'code' in outcome ? outcome.code : null;
    return {
      kind: 'peer',
      id,
      node,
      place,
      sent: { event, at },
      end,
      error,
      peer,
      message,
      outcome,
      isReceived: received.has(id),
    };
  });
}

/** Lists the numbers and strings in a message, at any depth. Strings keep their quotes. */
export function jsonFields(json: string): { readonly key: string; readonly value: string }[] {
  const fields = json.matchAll(/(?:"(\w+)":)?("(?:[^"\\]|\\.)*"|-?[\d.]+)(:?)/g);
  return [...fields].flatMap(([, key = '', value = '', colon]) => (colon === '' ? { key, value } : []));
}
