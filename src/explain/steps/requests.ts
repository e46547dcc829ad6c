/** Finds the requests that a story tells: all that were submitted in a short run, and those on the harmed znode. */

import { listTreeChanges } from '../../ensemble/txn-view.ts';
import { parentPath } from '../../properties/history/znode-history.ts';
import { originOf, type CallOrigin, type RequestLife } from '../../view/record/requests.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import { isListing } from './data-flow.ts';
import { unique, type ViolationEvidence } from './evidence.ts';
import { MISSING_TXN_LABEL } from './headlines.ts';
import { notesOfType, type RecordedNoteOf } from './history.ts';

/** A request, or a command that makes several, such as lock or deleteall. */
export interface TracedRequest {
  readonly operation: Operation | Submission;
  readonly sent: RecordedNoteOf<'client-invoked' | 'client-sequence'>;
  readonly reply: RecordedNoteOf<'client-returned' | 'client-sequence-done'> | undefined;
  readonly proposal: RecordedNoteOf<'broadcast'> | undefined;
  /** Undefined for a command. */
  readonly life: RequestLife | undefined;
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
export function selectRequests(evidence: ViolationEvidence): {
  readonly requests: TracedRequest[];
  readonly paths: readonly string[];
} {
  const { history, violation, scriptLines } = evidence;
  const { all, origins } = history.requests;
  const submissions = [...origins.values()].flatMap((origin) => submissionOf(origin) ?? []);
  const actions = unique(submissions.map((event) => scriptLines.get(event) ?? `click ${event}`));
  const isShort = actions.length <= ACTIONS_MAX && submissions.length <= SUBMISSIONS_MAX;

  // A recipe's steps tell its calls, such as lock, instead of the requests inside them.
  const paths = ['I-MUTEX', 'I-RECIPE'].includes(violation.property) ? [] : listHarmedPaths(evidence);
  const followed = paths.length > 0 ? paths : listTransactionPaths(evidence);
  const concerned = all.filter(({ invoked }) => followed.some((path) => concerns(invoked.note.operation, path)));
  const onZnode = concerned.length > REQUESTS_ON_ZNODE_MAX ? [] : concerned;

  const commands = isShort ? listScriptCommands(evidence) : [];
  const isWanted = ({ origin }: RequestLife): boolean =>
    isShort && origin?.by === 'script' && !commands.some(({ submitted }) => submitted === origin.event);
  const plain = all
    .filter((request) => onZnode.includes(request) || isWanted(request))
    .map((request) => ({
      operation: request.invoked.note.operation,
      sent: request.invoked,
      reply: request.reply,
      proposal: request.proposal,
      life: request,
      submitted: submissionOf(request.origin),
      isOnHarmed: paths.length > 0 && onZnode.includes(request),
    }));

  return { requests: [...commands, ...plain], paths };
}

function submissionOf(origin: CallOrigin | undefined): number | undefined {
  return origin?.by === 'script' ? origin.event : undefined;
}

function listScriptCommands({ history }: ViolationEvidence): TracedRequest[] {
  return notesOfType(history, 'client-sequence').flatMap((sent) => {
    const { call, command: operation } = sent.note;
    const submitted = submissionOf(originOf(history.requests, sent.node, call));
    if (submitted === undefined) return [];

    const reply = notesOfType(history, 'client-sequence-done').find(
      ({ node, note }) => node === sent.node && note.call === call,
    );
    return { operation, sent, reply, proposal: undefined, life: undefined, submitted, isOnHarmed: false };
  });
}

/** Returns the znodes that the violation names, or else those of the request that its client was waiting for. */
function listHarmedPaths({ paths, clients, violation, history }: ViolationEvidence): readonly string[] {
  if (paths.length > 0) return paths;

  const awaited = history.requests.all.find(
    ({ invoked, reply }) => invoked.node === clients[0] && (reply === undefined || reply.event === violation.event),
  );
  if (awaited === undefined) return [];

  const { operation } = awaited.invoked.note;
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
