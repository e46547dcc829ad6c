/** Adds the requests on the harmed znode that no other step mentions. In a minimized run, the violation needs every one of them. */
import { truncateText } from '../../base/text.ts';
import { listTreeChanges } from '../../ensemble/txn-view.ts';
import { parentPath } from '../../properties/history/znode-history.ts';
import { describeResult, operationText } from '../../text/narration/operations.ts';
import { isWrite, type Operation } from '../../zookeeper/server/protocol.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { stepPosition, STEP_WEIGHTS, type StepCandidate } from './candidate.ts';
import { isListing, type Reply } from './data-flow.ts';
import { clientOfSession, unique, type ViolationEvidence } from './evidence.ts';
import { MISSING_TXN_LABEL } from './headlines.ts';
import { latestNote, notesOfType, type RecordedNoteOf } from './history.ts';
import { findProposal } from './program-steps.ts';
import { findCommitNote, writeStep } from './write-steps.ts';

interface Request {
  readonly sent: RecordedNoteOf<'client-invoked'>;
  readonly reply: Reply | undefined;
}

interface TracedRequest extends Request {
  readonly proposal: RecordedNoteOf<'broadcast'> | undefined;
}

type Position = ReturnType<typeof stepPosition>;

/** A run with more requests on the znode is unlikely to need them all, and listing them would bury the cause. */
const REQUESTS_MAX = 12;

/** Returns `steps`, which end with the violation, and the missing requests. `faults` are told between the steps. */
export function withZnodeRequests(
  evidence: ViolationEvidence,
  steps: readonly StepCandidate[],
  faults: readonly { readonly event: number }[],
): readonly StepCandidate[] {
  // A recipe's steps tell its calls, such as lock, instead of the requests inside them.
  if (['I-MUTEX', 'I-RECIPE'].includes(evidence.violation.property)) return steps;

  const all = listRequests(evidence);
  const named = listHarmedPaths(evidence, all);
  const paths = named.length > 0 ? named : listTransactionPaths(evidence);
  const requests = all.filter(({ sent }) => paths.some((path) => concerns(sent.note.operation, path)));
  if (requests.length > REQUESTS_MAX) return steps;

  const untold = requests.map((request) => traceRequest(evidence, request, all)).filter((request) => !isTold(steps, request));
  if (untold.length === 0) return steps;

  // A story about a transaction follows it through the logs, and its znode's other requests only set the scene.
  if (named.length === 0) {
    if (untold.length === 1 && isImplied(untold[0], paths)) return steps;
    const others = untold.map((request) => describeRequest(evidence, request)).join('; ');
    return steps.map((step) =>
      step.kind === 'violation' ? { ...step, sentences: [...step.sentences, `Also in this run, ${others}.`] } : step,
    );
  }

  const told = [...cleanupSteps(evidence, steps, paths), ...steps];

  // Requests share a step if nothing else is told between them.
  const groups = new Map<number, { position: Position; members: TracedRequest[] }>();
  for (const request of untold.toSorted((a, b) => positionOf(evidence, a).event - positionOf(evidence, b).event)) {
    const position = positionOf(evidence, request);
    const slot = [...told, ...faults].filter(({ event }) => event < position.event).length;
    const group = groups.get(slot) ?? { position, members: [] };
    group.members.push(request);
    groups.set(slot, group);
  }
  const added = [...groups.values()].map(({ position, members }) =>
    requestStep(evidence, awaitReply(position, members[0]?.reply, [...told, ...faults]), members, paths),
  );
  return [...added, ...told].sort((a, b) => a.event - b.event);
}

/** Returns the untold cleanups of containers and TTL znodes. Without them, the requests would create a znode that still seems to exist. */
function cleanupSteps(evidence: ViolationEvidence, steps: readonly StepCandidate[], paths: readonly string[]): StepCandidate[] {
  const cleanups = notesOfType(evidence.history, 'broadcast').filter(({ note: { txn, zxid } }) => {
    const body = bodyOf(txn);
    const isCleanup = body.type === 'deleteContainer' && clientOfSession(evidence.history, txn.session) === null;
    return isCleanup && paths.includes(body.path) && !steps.some(({ zxids = [] }) => zxids.includes(zxid));
  });
  return cleanups.map((proposal) => writeStep(evidence, proposal, STEP_WEIGHTS.related));
}

function listRequests({ history }: ViolationEvidence): Request[] {
  // The requests of one command, such as deleteall, share its number and follow each other.
  const replies = new Map<string, Reply[]>();
  const keyOf = ({ node, note }: Reply | Request['sent']): string => `${node} ${note.call}`;
  for (const reply of notesOfType(history, 'client-returned')) {
    const queue = replies.get(keyOf(reply)) ?? [];
    queue.push(reply);
    replies.set(keyOf(reply), queue);
  }
  return notesOfType(history, 'client-invoked').map((sent) => ({ sent, reply: replies.get(keyOf(sent))?.shift() }));
}

/** Returns the znodes that the violation names, or else those of the request that its client was waiting for. */
function listHarmedPaths({ paths, clients, violation }: ViolationEvidence, requests: readonly Request[]): readonly string[] {
  if (paths.length > 0) return paths;

  const awaited = requests.find(({ sent, reply }) => sent.node === clients[0] && (reply === undefined || reply.event === violation.event));
  if (awaited === undefined) return [];

  const { operation } = awaited.sent.note;
  const parts: readonly Operation[] = 'ops' in operation ? operation.ops : [operation];
  return unique(parts.flatMap((part) => ('path' in part && part.path !== null ? part.path : [])));
}

/** Returns the znodes of a transaction that's missing or that left a wrong tree. */
function listTransactionPaths({ history, zxids, harm, violation }: ViolationEvidence): string[] {
  if (harm.record !== MISSING_TXN_LABEL && violation.kind !== 'digest') return [];

  const proposals = notesOfType(history, 'broadcast').filter(({ note }) => note.zxid === zxids[0]);
  return unique(proposals.flatMap(({ note }) => listTreeChanges(note.txn).map(({ path }) => path)));
}

/** A znode's state includes which children it has. */
function concerns(operation: Operation, path: string): boolean {
  if ('ops' in operation) return operation.ops.some((each) => concerns(each, path));
  if (!('path' in operation) || operation.path === null) return false;
  if (operation.path === path) return true;
  if (isListing(operation)) return operation.path === parentPath(path);

  const isCreate = 'mode' in operation && 'acl' in operation;
  if (isCreate && path.replace(/\d{10}$/, '') === operation.path) return true;
  return (isCreate || operation.op === 'delete') && parentPath(operation.path) === path;
}

function traceRequest(evidence: ViolationEvidence, request: Request, all: readonly Request[]): TracedRequest {
  const { sent, reply } = request;
  if (reply !== undefined) return { ...request, proposal: reply.note.xid > 0 ? findProposal(evidence, reply) : undefined };

  // Only a reply has the request's xid, but a session's writes are proposed in the order in which they were sent.
  const session = latestNote(evidence.history, 'client-session', sent.node)?.note.session;
  const own = all.filter((each) => each.sent.node === sent.node);
  const answered = new Set(own.flatMap((each) => (each.reply?.note.session === session ? each.reply?.note.xid : [])));
  const crashed = latestNote(evidence.history, 'node-down', sent.node)?.event ?? 0;
  const waiting = own.filter((each) => each.reply === undefined && each.sent.event > crashed && isWrite(each.sent.note.operation));
  const proposals = notesOfType(evidence.history, 'broadcast').filter(
    ({ event, note: { txn } }) => event > crashed && txn.session === session && txn.cxid > 0 && !answered.has(txn.cxid),
  );
  return { ...request, proposal: proposals[waiting.indexOf(request)] };
}

function isTold(steps: readonly StepCandidate[], { sent, reply, proposal }: TracedRequest): boolean {
  if (steps.some(({ call, event }) => call === sent.note.call && (event === sent.event || event === reply?.event))) return true;

  // The transaction of a failed request doesn't say what was asked.
  if (proposal === undefined || listTreeChanges(proposal.note.txn).length === 0) return false;
  return steps.some(({ kind, zxids = [] }) => kind === 'request' && zxids.includes(proposal.note.zxid));
}

/** That an ordinary znode was created goes without saying once the story changes it. */
function isImplied(request: TracedRequest | undefined, paths: readonly string[]): boolean {
  const body = request?.proposal && bodyOf(request.proposal.note.txn);
  return body?.type === 'create' && !body.ephemeral && paths.includes(body.path);
}

/** A write is told at its commit, as in the other steps, and a read at its reply. Without those, a request is told when it's sent. */
function positionOf(evidence: ViolationEvidence, { sent, reply, proposal }: TracedRequest): Position {
  const commit = proposal && findCommitNote(evidence, proposal);
  const answer = reply !== undefined && reply.note.zxid >= 0 ? reply : undefined;
  const moment = [commit, answer].find((each) => each !== undefined && each.event < evidence.violation.event) ?? sent;
  return { ...stepPosition(moment), node: sent.node };
}

/** A heading quotes the reply, so its step waits for that, unless something else is told in between. */
function awaitReply(position: Position, reply: Reply | undefined, told: readonly { readonly event: number }[]): Position {
  if (reply === undefined || told.some(({ event }) => position.event <= event && event < reply.event)) return position;
  return stepPosition(reply);
}

function requestStep(
  evidence: ViolationEvidence,
  position: Position,
  requests: readonly TracedRequest[],
  paths: readonly string[],
): StepCandidate {
  const [title = '', ...later] = requests.map((request) => describeRequest(evidence, request));
  const isReplyLater = (requests[0]?.reply?.event ?? 0) > position.event;
  const submissions = notesOfType(evidence.history, 'acted').filter(({ note: { action } }) =>
    requests.some(({ sent }) => action.type === 'invoke' && action.node === sent.node && action.call === sent.note.call),
  );
  return {
    ...position,
    kind: 'request',
    weight: STEP_WEIGHTS.related,
    title: isReplyLater ? `${title}, which arrives later` : title,
    sentences: later.map((each) => `Then ${each}.`),
    clients: unique(requests.map(({ sent }) => sent.node)),
    paths,
    actionEvents: submissions.map(({ event }) => event),
  };
}

function describeRequest({ names }: ViolationEvidence, { sent, reply, proposal }: TracedRequest): string {
  const call = `${names.node(sent.node)} calls ${truncateText(operationText(sent.note.operation), 120)}`;
  if (reply !== undefined) return `${call} → ${truncateText(describeResult(reply.note.error, reply.note.result))}`;
  if (proposal === undefined) return `${call} → no reply yet`;

  const body = bodyOf(proposal.note.txn);
  const isRejected = (body.type === 'multi' ? body.txns : [body]).some(({ type }) => type === 'error');
  return `${call} → ${isRejected ? 'rejected by the leader' : `proposed as ${names.zxid(proposal.note.zxid)}`}`;
}
