/** Explains why a znode is missing, exists, or has its data. */

import { notesOf } from '../../actions/note.ts';
import type { Item } from '../../base/step.ts';
import { closestMatch, truncateText } from '../../base/text.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, isRunning } from '../../ensemble/health.ts';
import { kindOfChange, listTreeChanges, type ChangeKind } from '../../ensemble/txn-view.ts';
import { logView, serverView } from '../../ensemble/views.ts';
import { canRoundTrip } from '../../kernel/link-path.ts';
import { operationText } from '../../text/narration/operations.ts';
import { rejectionIn } from '../../view/live/request-steps.ts';
import { isMissed } from '../../view/record/missed-write.ts';
import { requestOf } from '../../view/record/requests.ts';
import { errorOf } from '../../zookeeper/client/sequence.ts';
import { parentPath } from '../../zookeeper/server/tree/path.ts';
import { isTxn } from '../../zookeeper/zab/txn-log.ts';
import { decisive, faultsAmong, stepOf, withSteps, type Account } from './account.ts';
import { explainBlockedPacket } from './caught-packets.ts';
import { causeOf, type Cause, type Facts } from './cause.ts';
import {
  attemptStep,
  changeFacts,
  changeStep,
  dataText,
  isInternal,
  isMadeBy,
  listChanges,
  listFailedAttempts,
} from './changes.ts';
import { znodeHistory, type Change, type FailedAttempt, type PathTest, type Reply } from './changes.ts';
import {
  accountForConnection,
  accountForWaiting,
  accountForDisconnect,
  accountForUnsent,
  connectionHistory,
} from './connection.ts';
import { findNotes, ownerName, rewindScene, type Scene } from './record.ts';
import { explainOutage, quorumHistory } from './servers.ts';
import { accountForLiveSession, accountForSessionEnd } from './session.ts';

/** The run as one server saw it. */
export interface Viewpoint extends Scene {
  /** The last transaction that it had applied. */
  readonly zxid: Zxid;
  /** The call that's being explained, which isn't its own cause; -1 for none. */
  readonly call: number;
}

/** Shorter paths, such as /a and /b, are all alike. */
const TYPO_LENGTH_MIN = 5;
const SEQUENCE_SUFFIX = /^\d{10}$/;

/** Returns the view of a server that has applied every commit. */
export function committedView(scene: Scene): Viewpoint {
  return { ...scene, zxid: Infinity, call: -1 };
}

/**
 * Returns the committed changes that the viewpoint's server has applied. It includes those that were rolled back, since
 * a tree without them needs explaining.
 */
export function visibleChanges(view: Viewpoint, isWanted: PathTest): Change[] {
  return listChanges(view, isWanted).filter(
    ({ isCommitted, txn, rollback }) => isCommitted && (txn.zxid <= view.zxid || rollback !== undefined),
  );
}

/** The creations of the znodes that exist at the viewpoint's zxid, except for those that the run began with. */
export function listLiving(view: Viewpoint, isWanted: PathTest): Change[] {
  const standing = visibleChanges(view, isWanted).filter(
    ({ kind, rollback }) => rollback === undefined && (kind === 'create' || kind === 'delete'),
  );
  return [...new Map(standing.map((change) => [change.path, change])).values()].filter(({ kind }) => kind === 'create');
}

export interface Lag {
  readonly server: number;
  readonly isWanted: PathTest;
  /** Whether a change would have helped the line. */
  readonly matters?: (change: Change) => boolean;
  readonly client?: Facts['unapplied']['client'];
  /** The event of the request, if the server answered one. */
  readonly asked?: number;
}

/** Why a server lacks a committed change. Null if it lacks none. */
export function accountForLag(
  view: Viewpoint,
  { server, isWanted, matters = () => true, client, asked = Infinity }: Lag,
): Account | null {
  const { ensemble, names } = view;
  const unseen = listChanges(view, isWanted).filter(
    (each) => each.isCommitted && each.rollback === undefined && each.txn.zxid > view.zxid && matters(each),
  );
  const stale = unseen.findLast(({ event, txn }) => isMissed({ event, zxid: txn.zxid }, view.zxid, asked));
  const missed = stale ?? unseen[0];
  if (missed === undefined) return null;

  const leader = findWorkingQuorum(ensemble)?.leader.node ?? missed.node;
  const faults = faultsAmong(view, [server, leader], missed.event).filter(
    ({ event, isDecisive }) => isDecisive === true || event < missed.event,
  );
  const others = znodeHistory(view, isWanted).filter(({ event }) => event !== missed.event);
  const steps = [decisive(changeStep(view, missed, true)), ...others, ...faults];
  const zxid = names.zxid(missed.txn.zxid);
  if (stale === undefined && client !== undefined) {
    return { cause: causeOf('overtaken', { ...changeFacts(view, missed), reader: client.name, zxid }), steps };
  }

  const isOver = (later: Ensemble): boolean => serverView(later, server).lastProcessedZxid >= missed.txn.zxid;
  const facts = { server: names.node(server), zxid, ...(client && { client }) };
  const because = explainLag(view, server, missed);
  return { cause: causeOf('unapplied', facts, { because, prospect: { from: ensemble, isOver } }), steps };
}

/** Why a server hasn't received a commit, or null. An outage explains nothing if the commit could still have reached it. */
function explainLag(scene: Scene, server: number, { node: committer, txn }: Change): Cause | null {
  const { ensemble } = scene;
  const isListening = (node: number): boolean => serverView(ensemble, node).serving && isRunning(ensemble.world, node);
  const isInContact = [server, committer].every(isListening) && canRoundTrip(ensemble.world, server, committer);
  if (!isInContact) return explainOutage(scene, server);

  const isCommit = ({ type, zxid }: Item): boolean => zxid === txn.zxid && /^(COMMIT|INFORM)/.test(type);
  return explainBlockedPacket(scene, server, isCommit);
}

export function accountForMissing(view: Viewpoint, path: string): Account {
  const isIt: PathTest = (each) => each === path;
  // Include the other sequence numbers, so that the history shows which ones were used.
  const stem = (each: string): string => each.replace(/\d{10}$/, '#');
  const steps = znodeHistory(view, (each) => stem(each) === stem(path));
  const changes = visibleChanges(view, isIt);
  const last = changes.at(-1);

  // Losing a later write wouldn't have removed the znode.
  if (last !== undefined && last.kind !== 'delete') {
    return accountForLoss(view, changes.findLast(({ kind }) => kind === 'create') ?? last);
  }

  const attempt = accountForAttempt(view, path, 'create', last);
  if (attempt !== null) return withSteps(attempt, steps);
  if (last !== undefined) return withSteps(accountForDeletion(view, last), steps);

  const servers = listStartingHolders(view, path);
  if (servers.length > 0) {
    return { cause: causeOf('in-starting-logs', { path, servers }), steps: [...steps, ...quorumHistory(view, [], 0)] };
  }

  const others = [...new Set(visibleChanges(view, () => true).map((each) => each.path))];
  const numbered = others.find((each) => each.startsWith(path) && SEQUENCE_SUFFIX.test(each.slice(path.length)));
  const similar = numbered ?? (path.length < TYPO_LENGTH_MIN ? null : closestMatch(path, others));
  const cause = causeOf('never-created', { path, similar, isNumbered: numbered !== undefined });
  return { cause, steps: [...steps, ...znodeHistory(view, (each) => each === similar)] };
}

/** Names the servers whose logs, as the run began with them, create a znode and don't delete it. */
function listStartingHolders({ start, names }: Scene, path: string): string[] {
  if (start === null) return [];

  const holds = (node: number): boolean => {
    const changes = logView(start, node).flatMap(({ record }) => (isTxn(record) ? listTreeChanges(record) : []));
    const last = changes.findLast((each) => each.path === path);
    return last !== undefined && last.kind !== 'delete';
  };
  return start.servers.filter(({ node }) => holds(node)).map(({ node }) => names.node(node));
}

/** Explains a committed change that the tree contradicts. The servers must have lost it. */
export function accountForLoss(view: Viewpoint, change: Change): Account {
  const steps = [decisive(changeStep(view, change)), ...quorumHistory(view, [], change.event)];
  const { rollback } = change;
  const cause =
    rollback === undefined
      ? null
      : causeOf('rolled-back', { ...changeFacts(view, change), leader: view.names.node(rollback.node) });
  return { cause, steps: [...steps, ...znodeHistory(view, (each) => each === change.path)] };
}

export function accountForDeletion(view: Viewpoint, deletion: Change): Account {
  const { path, body, txn } = deletion;
  const steps = [decisive(changeStep(view, deletion))];
  if (body === null) {
    const end = accountForSessionEnd(view, txn.session);
    return {
      cause: causeOf('deleted-with-session', { path, client: ownerName(view, txn.session) }, { because: end.cause }),
      steps: [...steps, ...end.steps],
    };
  }

  if (body.type !== 'deleteContainer') {
    return { cause: causeOf('deleted', { path, client: ownerName(view, txn.session) }), steps };
  }

  const created = visibleChanges(view, (each) => each === path).findLast(({ kind }) => kind === 'create')?.body;
  if (created?.type === 'createTTL') return { cause: causeOf('reaped', { path, isTtl: true }), steps };

  const children = znodeHistory(view, (each) => parentPath(each) === path);
  return { cause: causeOf('reaped', { path, isTtl: false }), steps: [...steps, ...children] };
}

export function accountForExisting(view: Viewpoint, path: string): Account {
  const isIt: PathTest = (each) => each === path;
  const steps = znodeHistory(view, isIt);
  const created = visibleChanges(view, isIt).findLast(({ kind }) => kind === 'create' || kind === 'delete');
  if (created === undefined) return { cause: causeOf('initial', { path }), steps };
  if (created.kind === 'delete' || created.rollback !== undefined) return accountForLoss(view, created);

  const attempt = accountForAttempt(view, path, 'delete', created);
  return withSteps(attempt ?? accountForCreation(view, created), [decisive(changeStep(view, created))], steps);
}

export function accountForCreation(view: Viewpoint, { path, body, txn }: Change): Account {
  if (body?.type === 'createContainer' || body?.type === 'createTTL') {
    const children = znodeHistory(view, (each) => parentPath(each) === path);
    return { cause: causeOf('unreaped', { path, isTtl: body.type === 'createTTL' }), steps: children };
  }
  if (body !== null && 'ephemeral' in body && body.ephemeral) {
    const session = accountForLiveSession(view, txn.session);
    return { cause: causeOf('ephemeral', { path }, { because: session.cause }), steps: session.steps };
  }
  return { cause: causeOf('persistent', { path, client: ownerName(view, txn.session) }), steps: [] };
}

/** Why the znode has the data `actual`, and none of the `wanted` ones. */
export function accountForData(view: Viewpoint, path: string, actual: string, wanted: readonly string[]): Account {
  const isIt: PathTest = (each) => each === path;
  const steps = znodeHistory(view, isIt);
  const dataOf = ({ body }: Change): string | null => (body !== null && 'data' in body ? dataText(body.data) : null);
  const writes = visibleChanges(view, isIt).filter((change) => dataOf(change) !== null);
  const last = writes.at(-1);
  if (isInternal(path)) return { cause: null, steps };
  if (last === undefined) return { cause: causeOf('unwritten', { path }), steps };

  if (dataOf(last) !== actual || last.rollback !== undefined) {
    const lost = writes.findLast((each) => each.rollback !== undefined && wanted.includes(dataOf(each) ?? ''));
    return accountForLoss(view, lost ?? last);
  }

  const carriesWanted = ({ operation }: FailedAttempt): boolean =>
    'data' in operation && wanted.includes(dataText(operation.data));
  const attempt =
    accountForAttempt(view, path, 'set', last, carriesWanted) ??
    accountForAttempt(view, path, 'create', last, carriesWanted);
  const all = [decisive(changeStep(view, last)), ...steps];
  if (attempt !== null) return withSteps(attempt, all);

  const latest = changeFacts(view, last);
  const earlier = writes.findLast((each) => wanted.includes(dataOf(each) ?? ''));
  const isLagging = listChanges(view, isIt).some(({ isCommitted, txn }) => isCommitted && txn.zxid > view.zxid);
  if (earlier === undefined || earlier !== writes.at(-2) || last.kind === 'create') {
    return { cause: causeOf('last-write', { ...latest, isLagging }), steps: all };
  }

  return {
    cause: causeOf('overwritten', { ...latest, replaced: truncateText(dataOf(earlier) ?? '', 40) }),
    steps: [decisive(changeStep(view, earlier)), ...all],
  };
}

/** Explains the last request since `after` that should have made such a change, but didn't. Null if there's none. */
export function accountForAttempt(
  view: Viewpoint,
  path: string,
  kind: ChangeKind,
  after: Change | undefined,
  isWanted: (attempt: FailedAttempt) => boolean = () => true,
): Account | null {
  const attempt = listFailedAttempts(view, (each) => each === path).findLast(
    (each) => kindOfChange(each.operation.op) === kind && each.call.note.call !== view.call && isWanted(each),
  );
  if (attempt === undefined || (attempt.reply?.event ?? Infinity) < (after?.event ?? 0)) return null;

  const { call, reply, operation } = attempt;
  const isOwnPath: PathTest = (each) =>
    each === path || (each.startsWith(path) && SEQUENCE_SUFFIX.test(each.slice(path.length)));

  // A later call of the same client may have made up for this one.
  const own = listChanges(view, isOwnPath).filter((each) => {
    const invoked = requestOf(view.requests, each.txn)?.invoked;
    return (
      each.kind === kind && invoked?.node === call.node && (invoked.event > call.event || isMadeBy(view, each, call))
    );
  });

  const error = reply === undefined ? null : errorOf(reply.note);
  const isOpen = error === null || error === 'CONNECTIONLOSS' || (error === 'SESSIONEXPIRED' && reply?.note.xid !== 0);
  if (isOpen && own.some(({ isCommitted }) => isCommitted)) return null;

  const facts = {
    path,
    client: view.names.node(call.node),
    request: truncateText(operationText(operation)),
    event: (reply ?? call).event,
  };

  const steps = [decisive(attemptStep(view, attempt))];
  const { proposal } = requestOf(view.requests, call.note) ?? {};
  const refusal =
    proposal !== undefined && proposal.event <= view.ensemble.world.events ? rejectionIn(proposal.note.txn) : null;
  if (isOpen && refusal !== null) {
    const request = truncateText(operationText(call.note.operation));
    return { cause: causeOf('refused-unanswered', { ...facts, request, error: refusal }), steps };
  }

  const context = [...connectionHistory(view, call.node, call.event), ...quorumHistory(view, [], call.event)];
  if (reply === undefined) return withSteps(accountForPending(view, call, facts), steps, context);

  if (error === 'CONNECTIONLOSS') {
    return withSteps(
      reply.note.xid === 0 ? accountForUnsent(view, reply, true) : accountForDropped(view, reply, facts, own),
      steps,
      context,
    );
  }

  return withSteps(accountForRefusal(view, reply, facts, kind), steps);
}

function accountForPending(
  view: Viewpoint,
  { node, note: { call } }: FailedAttempt['call'],
  facts: Facts['uncommitted'],
): Account {
  const isOver = ({ world }: Ensemble): boolean =>
    world.record.node === node &&
    notesOf(world.record).some(
      (note) => note.type === 'client-returned' && note.call === call && errorOf(note) === 'OK',
    );
  const { cause: because } = accountForWaiting(view, node);
  return { cause: causeOf('uncommitted', facts, { because, prospect: { from: view.ensemble, isOver } }), steps: [] };
}

/**
 * Explains a request that ended with CONNECTIONLOSS and had no effect. `own` are the proposals of such a change from
 * this call, and from the client's later ones.
 */
function accountForDropped(
  view: Viewpoint,
  reply: Reply,
  facts: Facts['uncommitted'],
  own: readonly Change[],
): Account {
  const proposal = own.find((change) => isMadeBy(view, change, reply));
  const discards = findNotes(view, 'truncated').filter(
    ({ event, node, note }) =>
      proposal !== undefined && node === proposal.node && event > proposal.event && note.zxid < proposal.txn.zxid,
  );

  const discard = discards.slice(0, 1);
  const because = discard.length === 0 ? accountForDisconnect(view, reply).cause : null;
  const cause = causeOf(
    'dropped',
    { ...facts, discardedBy: discard.map(({ node }) => view.names.node(node)) },
    { because },
  );

  const steps = [
    ...(proposal === undefined ? [] : [changeStep(view, proposal)]),
    ...discard.map((each) => stepOf(view, each)),
  ];

  return { cause, steps: steps.map(decisive) };
}

function accountForRefusal(view: Viewpoint, reply: Reply, attempt: Facts['uncommitted'], kind: ChangeKind): Account {
  const { operation, zxid, call } = reply.note;
  const facts = { ...attempt, error: errorOf(reply.note) };
  if (operation.op === 'multi') return { cause: causeOf('refused-multi', facts), steps: [] };

  const missingParent = facts.error === 'NONODE' && kind === 'create' ? parentPath(facts.path) : null;
  const then = rewindScene(view, reply.event);
  const existing =
    then !== null && facts.error === 'NODEEXISTS' ? accountForExisting({ ...then, zxid, call }, facts.path) : null;
  const ended = then !== null && facts.error === 'SESSIONEXPIRED' ? accountForConnection(then, reply.node) : null;
  const { cause: because = null, steps = [] } = existing ?? ended ?? {};
  return { cause: causeOf('refused', { ...facts, missingParent }, { because }), steps };
}
