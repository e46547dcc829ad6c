/** Finds the requests that a story tells: all that were submitted in a short run, and those on the harmed znode. */
import { listTreeChanges } from '../../ensemble/txn-view.ts';
import { parentPath } from '../../properties/history/znode-history.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { isWrite, type Operation } from '../../zookeeper/server/protocol.ts';
import { isListing, type Reply } from './data-flow.ts';
import { unique, type ViolationEvidence } from './evidence.ts';
import { MISSING_TXN_LABEL } from './headlines.ts';
import { latestNote, notesOfType, type RecordedNoteOf } from './history.ts';
import { findProposal } from './program-steps.ts';

interface Request {
  readonly sent: RecordedNoteOf<'client-invoked'>;
  readonly reply: Reply | undefined;
}

/** A request, or a command that makes several, such as lock or deleteall. */
export interface TracedRequest {
  readonly operation: Operation | Submission;
  readonly sent: RecordedNoteOf<'client-invoked' | 'client-sequence'>;
  readonly reply: RecordedNoteOf<'client-returned' | 'client-sequence-done'> | undefined;
  readonly proposal: RecordedNoteOf<'broadcast'> | undefined;
  /** The event at which a script or a user submitted it. Programs and workloads make their own requests. */
  readonly submitted: number | undefined;
  /** Whether it concerns a znode that the violation names. */
  readonly isOnHarmed: boolean;
}

/** A longer run is unlikely to need all of its requests, and listing them would bury the cause. */
export const ACTIONS_MAX = 20;
const REQUESTS_ON_ZNODE_MAX = 12;
/** Bounds the work for a script whose few lines are repeated. */
const SUBMISSIONS_MAX = 500;

/** Returns the requests to tell, and the znodes that the violation names. */
export function selectRequests(evidence: ViolationEvidence): { readonly requests: TracedRequest[]; readonly paths: readonly string[] } {
  const { history, violation, scriptLines } = evidence;
  const all = listRequests(evidence);
  const submissions = listSubmissions(evidence);
  const actions = unique([...submissions.values()].map((event) => scriptLines.get(event) ?? `click ${event}`));
  const isShort = actions.length <= ACTIONS_MAX && submissions.size <= SUBMISSIONS_MAX;

  // A recipe's steps tell its calls, such as lock, instead of the requests inside them.
  const paths = ['I-MUTEX', 'I-RECIPE'].includes(violation.property) ? [] : listHarmedPaths(evidence, all);
  const followed = paths.length > 0 ? paths : listTransactionPaths(evidence);
  const concerned = all.filter(({ sent }) => followed.some((path) => concerns(sent.note.operation, path)));
  const onZnode = concerned.length > REQUESTS_ON_ZNODE_MAX ? [] : concerned;

  const isWanted = (sent: TracedRequest['sent']): boolean => isShort && submissions.has(keyOf(sent));
  const commands = notesOfType(history, 'client-sequence').filter(isWanted);
  const isInCommand = ({ sent }: Request): boolean => commands.some((command) => keyOf(command) === keyOf(sent));
  const plain = all
    .filter((request) => onZnode.includes(request) || (isWanted(request.sent) && !isInCommand(request)))
    .map((request) => ({
      ...request,
      operation: request.sent.note.operation,
      proposal: traceProposal(evidence, request, all),
      isOnHarmed: paths.length > 0 && onZnode.includes(request),
    }));
  const whole = commands.map((sent) => ({
    sent,
    reply: notesOfType(history, 'client-sequence-done').find((done) => keyOf(done) === keyOf(sent)),
    operation: sent.note.command,
    proposal: undefined,
    isOnHarmed: false,
  }));

  return { requests: [...whole, ...plain].map((request) => ({ ...request, submitted: submissions.get(keyOf(request.sent)) })), paths };
}

function keyOf({ node, note }: { readonly node: number; readonly note: { readonly call: number } }): string {
  return `${node} ${note.call}`;
}

function listSubmissions({ history }: ViolationEvidence): Map<string, number> {
  const submissions = new Map<string, number>();
  for (const { event, note } of notesOfType(history, 'acted')) {
    if (note.action.type === 'invoke') submissions.set(keyOf({ node: note.action.node, note: note.action }), event);
  }
  return submissions;
}

function listRequests({ history }: ViolationEvidence): Request[] {
  // The requests of one command, such as deleteall, share its number and follow each other.
  const replies = new Map<string, Reply[]>();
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

function traceProposal(evidence: ViolationEvidence, request: Request, all: readonly Request[]): TracedRequest['proposal'] {
  const { sent, reply } = request;
  if (reply !== undefined) return reply.note.xid > 0 ? findProposal(evidence, reply) : undefined;

  // Only a reply has the request's xid, but a session's writes are proposed in the order in which they were sent.
  const session = latestNote(evidence.history, 'client-session', sent.node)?.note.session;
  const own = all.filter((each) => each.sent.node === sent.node);
  const answered = new Set(own.flatMap((each) => (each.reply?.note.session === session ? each.reply?.note.xid : [])));
  const crashed = latestNote(evidence.history, 'node-down', sent.node)?.event ?? 0;
  const waiting = own.filter((each) => each.reply === undefined && each.sent.event > crashed && isWrite(each.sent.note.operation));
  const proposals = notesOfType(evidence.history, 'broadcast').filter(
    ({ event, note: { txn } }) => event > crashed && txn.session === session && txn.cxid > 0 && !answered.has(txn.cxid),
  );
  return proposals[waiting.indexOf(request)];
}
