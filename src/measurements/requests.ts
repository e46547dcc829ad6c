/**
 * The only code that turns notes into requests: when each one began, and how it ended. The tallies and the workbench
 * both get them from here. It only reads the notes, so measuring never changes a run.
 */

import type { EventNote } from '../actions/note.ts';
import { workloadAt } from '../actions/verbs/workload.ts';
import { peek } from '../base/parts.ts';
import { noZxid, type Zxid } from '../base/zxid.ts';
import { clientRefAt } from '../ensemble/memory.ts';
import type { EventRecord, World } from '../kernel/world.ts';
import { isRegistrationCall } from '../zookeeper/client/registration.ts';
import { errorOf } from '../zookeeper/client/sequence.ts';
import { isWorkloadCall } from '../zookeeper/client/workload.ts';
import { isWrite, type ErrorCode } from '../zookeeper/server/protocol.ts';
import { addConfirmedWrite } from './lost-writes.ts';
import { updateWait, type Wait } from './outages.ts';
import { addSample, type RequestOutcome, type RequestSample } from './samples.ts';
import type { MeasurementState } from './state.ts';
import { countEnded, countSubmitted, joinWorkload } from './tally.ts';

export interface RequestEnding {
  readonly outcome: Exclude<RequestOutcome, 'lost'>;
  /** `OK` for a success, and null if the client's process died first. */
  readonly error: string | null;
  /** Whether the service did its job. A success or a rejection, such as NONODE, is an answer, and ends an outage. */
  readonly isAnswered: boolean;
}

/** What one event did to the requests. */
export type RequestChange =
  | { readonly type: 'began'; readonly request: RequestSample }
  /**
   * A recipe has submitted one of its requests, or got the reply. In between, it waits for other clients and not for a
   * server.
   */
  | { readonly type: 'step'; readonly request: RequestSample; readonly reply: RequestEnding | null }
  | { readonly type: 'ended'; readonly request: RequestSample; readonly ending: RequestEnding }
  | { readonly type: 'waited'; readonly wait: Wait }
  | { readonly type: 'lost'; readonly zxids: ReadonlySet<Zxid> };

export interface NewRequest {
  readonly workload: string;
  /** Unique among the client's pending requests. */
  readonly call: number;
  readonly isWrite: boolean;
  /** How long ago the request was due. */
  readonly lateUs: number;
}

/** Stands for the workload of a call that a script line or a user made. */
export const NO_WORKLOAD = '';

/** Errors that the client library reports by itself when no reply can come anymore. */
const UNANSWERED: readonly ErrorCode[] = ['CONNECTIONLOSS', 'SESSIONEXPIRED', 'AUTHFAILED'];
/** Errors that say nothing about the request, only that it can't be served now. */
const UNAVAILABLE: readonly string[] = [...UNANSWERED, 'NOTREADONLY', 'THROTTLEDOP', 'SESSIONMOVED', 'UNKNOWNSESSION'];

type Reply = Extract<EventNote, { readonly type: 'client-returned' | 'client-sequence-done' }>;

/** `wasSent` says whether any of a recipe's requests left the client. */
export function endingOf(note: Reply, wasSent: boolean): RequestEnding {
  const isPlain = note.type === 'client-returned';
  const error = isPlain ? errorOf(note) : note.error;
  const mayHaveArrived = UNANSWERED.includes(error) && (isPlain ? note.xid > 0 && note.zxid === noZxid : wasSent);
  const failure = mayHaveArrived ? 'unknown' : 'failed';
  return { outcome: error === 'OK' ? 'confirmed' : failure, error, isAnswered: error === 'OK' || isRejection(error) };
}

export function isRejection(error: string): boolean {
  return !UNAVAILABLE.includes(error);
}

export function followRequests(state: MeasurementState, world: World, note: EventNote): void {
  const { record } = world;
  if (note.type === 'workload-request') {
    return beginRequest(state, record, note, latestCommand(state, world, note.workload));
  }

  if (note.type === 'measure-began') return beginRequest(state, record, { ...note, isWrite: true, lateUs: 0 });
  if (note.type === 'node-down') return abandonRequests(state, world);
  if (!('call' in note)) return;

  const request = pendingRequest(state, record.node, note.call);
  if (request !== undefined) onProgress(state, record, request, note);
  else if (state.changes !== null && note.type === 'client-invoked' && isCounted(note)) {
    beginRequest(state, record, {
      workload: NO_WORKLOAD,
      call: note.call,
      isWrite: isWrite(note.operation),
      lateUs: 0,
    });
  }
}

export function pendingRequest({ waiting }: MeasurementState, node: number, call: number): RequestSample | undefined {
  return waiting.get(requestKey(node, call));
}

/** Only the calls of workloads have IDs that are unique across clients. */
export function requestKey(node: number, call: number): number | string {
  return isWorkloadCall(call) ? call : `${node} ${call}`;
}

export function updateRequest({ waiting }: MeasurementState, request: RequestSample): void {
  waiting.set(requestKey(request.client, request.call), request);
}

/** Begins a request of the event's node. A workload that no script line has started is measured from its first request. */
export function beginRequest(
  state: MeasurementState,
  { node, at, id }: EventRecord,
  made: NewRequest,
  command: string | null = null,
): void {
  const client = made.workload === NO_WORKLOAD ? null : joinWorkload(state.workloads, made.workload, node, at);
  if (client !== null) client.connectionLagUs = Math.min(client.connectionLagUs, made.lateUs);
  const request: RequestSample = {
    workload: made.workload,
    command,
    client: node,
    call: made.call,
    isWrite: made.isWrite,
    isSequence: false,
    isTimed: true,
    dueAt: at - made.lateUs + (client?.connectionLagUs ?? 0),
    session: '',
    xid: 0,
    endedAt: null,
    event: id,
    outcome: 'waiting',
    error: null,
    zxid: noZxid,
  };

  if (client !== null) {
    state.submitted += 1;
    countSubmitted(client, request);
  }

  updateRequest(state, request);
  state.changes?.push({ type: 'began', request });
}

export function endRequest(
  state: MeasurementState,
  { at }: EventRecord,
  pending: RequestSample,
  ending: RequestEnding,
): void {
  const { outcome, error } = ending;
  const tally = state.workloads.get(pending.workload);
  const client = tally?.clients.get(pending.client);
  const isTimed = pending.isTimed && at >= (client?.from ?? 0);
  const request = {
    ...pending,
    isTimed,
    endedAt: at,
    outcome,
    error,
    zxid: outcome === 'confirmed' ? pending.zxid : noZxid,
  };

  state.waiting.delete(requestKey(request.client, request.call));
  state.changes?.push({ type: 'ended', request, ending });
  if (request.zxid > 0) addConfirmedWrite(state, request);
  if (tally === undefined || client === undefined) return;

  countEnded(tally, client, request, ending, at);
  updateWait(state, tally, client, request, ending, at);
  state.samples = addSample(state.samples, request);
}

/** Whether the client was asked to do this work. Closing a session and registering in one don't count. */
export function isCounted({ call, operation }: Extract<EventNote, { readonly type: 'client-invoked' }>): boolean {
  return operation.op !== 'closeSession' && !isRegistrationCall(call);
}

/**
 * The name under which the request that was just submitted is also measured; null unless its workload has several
 * commands.
 */
function latestCommand({ workloads }: MeasurementState, world: World, workload: string): string | null {
  const { node } = world.record;
  const names = workloads.get(workload)?.clients.get(node)?.commands ?? [];
  return names.length === 0
    ? null
    : (names[((workloadAt(world, node, workload)?.submitted ?? 1) - 1) % names.length] ?? null);
}

function onProgress(state: MeasurementState, record: EventRecord, request: RequestSample, note: EventNote): void {
  if (note.type === 'client-sequence') updateRequest(state, { ...request, isSequence: true });
  else if (note.type === 'workload-sent') updateRequest(state, { ...request, session: note.session, xid: note.xid });
  else if (note.type === 'client-invoked' && request.isSequence) {
    state.changes?.push({ type: 'step', request, reply: null });
  } else if (note.type === 'client-sequence-done') endRequest(state, record, request, endingOf(note, request.xid > 0));
  else if (note.type === 'measure-ended') endRequest(state, record, request, measuredEnding(note.error));
  else if (note.type === 'client-returned') {
    const reply = endingOf(note, request.xid > 0);
    const zxid = reply.outcome === 'confirmed' && isWrite(note.operation) ? note.zxid : request.zxid;
    if (!request.isSequence) {
      return endRequest(state, record, { ...request, zxid, session: note.session, xid: note.xid }, reply);
    }

    updateRequest(state, { ...request, zxid });
    state.changes?.push({ type: 'step', request, reply });
  }
}

/** Only the application knows what its errors mean, so each counts toward an outage. */
function measuredEnding(error: string | null): RequestEnding {
  return error === null
    ? { outcome: 'confirmed', error: 'OK', isAnswered: true }
    : { outcome: 'failed', error, isAnswered: false };
}

/** A dead client never learns the outcome of its requests. Its memory still shows which ones it had sent. */
function abandonRequests(state: MeasurementState, world: World): void {
  const { record } = world;
  for (const request of state.waiting.values()) {
    if (request.client !== record.node) continue;
    const { pending, session } = peek(world.parts, clientRefAt(world, record.node));
    const xid = request.xid || (pending.items.slice(pending.head).find(({ call }) => call === request.call)?.xid ?? 0);
    endRequest(
      state,
      record,
      { ...request, session, xid },
      { outcome: xid > 0 ? 'unknown' : 'failed', error: null, isAnswered: false },
    );
  }
}
