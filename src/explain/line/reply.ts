/** Explains the reply to a request, or why none came. */

import { truncateText } from '../../base/text.ts';
import { kindOfChange } from '../../ensemble/txn-view.ts';
import { serverAt, serverContextOf, serverView } from '../../ensemble/views.ts';
import { RESULT_NAMES } from '../../scenario/result-match.ts';
import { resolveChild } from '../../simulation/conditions/znode-facts.ts';
import { operationText } from '../../text/narration/operations.ts';
import { requestOf } from '../../view/record/requests.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { errorOf } from '../../zookeeper/client/sequence.ts';
import { formatAcl } from '../../zookeeper/client/zkcli-acl.ts';
import { isLocalRead, isWrite, type Acl, type ErrorCode, type Operation } from '../../zookeeper/server/protocol.ts';
import { nodeAt } from '../../zookeeper/server/tree/data-tree.ts';
import { nameOf } from '../../zookeeper/server/tree/path.ts';
import { parentPath } from '../../zookeeper/server/tree/path.ts';
import { decisive, faultsAmong, stepOf, stepsWhere, withSteps, type Account } from './account.ts';
import { causeOf } from './cause.ts';
import {
  attemptStep,
  changeFacts,
  changeStep,
  childrenTest,
  dataText,
  isMadeBy,
  listChanges,
  listFailedAttempts,
} from './changes.ts';
import { znodeHistory, type Change, type PathTest, type Reply } from './changes.ts';
import {
  accountForConnection,
  accountForDisconnect,
  accountForUnsent,
  accountForWaiting,
  connectionHistory,
} from './connection.ts';
import { findNotes, type Scene } from './record.ts';
import { listFellowVoters, quorumHistory } from './servers.ts';
import {
  accountForExpiry,
  accountForLiveSession,
  accountForSessionEnd,
  explainSurvival,
  wasExpiredByServers,
} from './session.ts';
import { accountForCreation, accountForData, accountForExisting, accountForLag, accountForMissing } from './znode.ts';
import { listLiving, visibleChanges, type Viewpoint } from './znode.ts';

/** A request that a server has answered. For a multi, `operation` is the part that failed. */
interface Answered extends Viewpoint {
  readonly reply: Reply;
  readonly client: string;
  readonly server: number;
  readonly operation: Operation;
  readonly path: string;
}

const ERROR_ACCOUNTS: Partial<Record<ErrorCode, (view: Answered) => Account>> = {
  NONODE: accountForNoNode,
  NODEEXISTS: (view) => accountForRetry(view) ?? accountForExisting(view, view.path),
  BADVERSION: (view) => accountForRetry(view) ?? accountForVersion(view),
  NOAUTH: accountForAcl,
  NOTEMPTY: accountForChildren,
  NOCHILDRENFOREPHEMERALS: (view) => ({
    cause: causeOf('ephemeral-parent', { path: parentPath(view.path) }),
    steps: znodeHistory(view, (each) => each === parentPath(view.path)),
  }),
  QUOTAEXCEEDED: accountForQuota,
  NOTREADONLY: (view) => ({
    cause: causeOf('read-only', {
      client: view.client,
      server: view.names.node(view.server),
      isRead: isLocalRead(view.reply.note.operation),
    }),
    steps: [...connectionHistory(view, view.reply.node), ...quorumHistory(view)],
  }),
  UNIMPLEMENTED: ({ operation }) => ({
    cause: operation.op === 'createTTL' ? causeOf('setting-off', { setting: 'extendedTypesEnabled' }) : null,
    steps: [],
  }),
  INVALIDACL: accountForInvalidAcl,
  RECONFIGDISABLED: () => ({ cause: causeOf('setting-off', { setting: 'reconfigEnabled' }), steps: [] }),
  NEWCONFIGNOQUORUM: (view) => ({ cause: causeOf('new-voters-absent', {}), steps: quorumHistory(view) }),
};

const STAT_FIELD = /^\w+ = /;
const CHILD_READS: readonly string[] = ['getChildren', 'getChildren2', 'getAllChildrenNumber'];

/** `wanted` are the results that the line expects. */
export function accountForReply(scene: Scene, reply: Reply, wanted: readonly string[]): Account {
  return withSteps(accountForResult(scene, reply, wanted), [decisive(stepOf(scene, reply))]);
}

function accountForResult(scene: Scene, reply: Reply, wanted: readonly string[]): Account {
  const { node, note } = reply;
  const error = errorOf(note);
  if (error === 'CONNECTIONLOSS' && note.xid !== 0) return accountForLostReply(scene, reply);
  if (error === 'CONNECTIONLOSS') return accountForUnsent(scene, reply, false);

  if (error === 'SESSIONEXPIRED' && wasExpiredByServers(scene, note.session)) {
    return withSteps(accountForExpiry(scene, note), connectionHistory(scene, node));
  }

  // The client refuses this by itself.
  if (error === 'NOWATCHER') return accountForNoWatcher(scene, reply);
  if (note.server === null || note.zxid < 0 || error === 'SESSIONEXPIRED') return accountForConnection(scene, node);

  const operation = failedPartOf(reply);
  const path = pathOf(operation) ?? '/';

  // A write's own transaction isn't part of the state that it met.
  const zxid = isWrite(note.operation) && error === 'OK' ? note.zxid - 1 : note.zxid;
  const view: Answered = {
    ...scene,
    zxid,
    call: note.call,
    reply,
    client: scene.names.node(node),
    server: note.server,
    operation,
    path,
  };

  const isListing = CHILD_READS.includes(operation.op) && error === 'OK' && !wanted.includes('NONODE');
  const isRead: PathTest = isListing ? childrenTest(path) : (each) => each === path;
  const stale = isWrite(note.operation) || error === 'NOTREADONLY' ? null : accountForStaleRead(view, isRead, wanted);
  if (stale !== null) return stale;
  if (error === 'OK') return accountForSuccess(view, wanted);

  const account = accountForOwnPart(view) ??
    ERROR_ACCOUNTS[error]?.(view) ?? { cause: null, steps: znodeHistory(view, isRead) };
  if (operation === note.operation || account.cause === null) return account;
  return {
    ...account,
    cause: causeOf('multi-part', { request: truncateText(operationText(operation)) }, { because: account.cause }),
  };
}

function accountForNoWatcher(scene: Scene, { node, note }: Reply): Account {
  const path = pathOf(note.operation) ?? '/';
  const steps = stepsWhere(
    scene,
    (each, place) => place.node === node && each.type === 'client-event' && each.path === path,
  );
  return { cause: causeOf('no-such-watch', { client: scene.names.node(node), path }), steps };
}

function pathOf(operation: Operation | Submission): string | null {
  return 'path' in operation ? operation.path : null;
}

function failedPartOf({ note: { operation, result } }: Reply): Operation {
  if (operation.op !== 'multi' || result?.op !== 'multi') return operation;
  return operation.ops[result.results.findIndex(({ error }) => error !== 'OK')] ?? operation;
}

/** A part of a multi meets the effects of the parts before it, which no history shows. */
function accountForOwnPart({ reply, operation, path }: Answered): Account | null {
  const whole = reply.note.operation;
  const earlier = whole.op === 'multi' ? whole.ops.slice(0, whole.ops.indexOf(operation)) : [];
  const error = errorOf(reply.note);
  const part = earlier.findLast((each) => {
    const [kind, other] = [kindOfChange(each.op), pathOf(each)];
    if (kind === undefined || other === null) return false;
    if (kind === 'set') return other === path && error === 'BADVERSION';
    if (parentPath(other) === path) return kind === 'create' && error === 'NOTEMPTY';
    return other === path || (other === parentPath(path) && kindOfChange(operation.op) === 'create');
  });

  return part === undefined
    ? null
    : { cause: causeOf('own-part', { request: truncateText(operationText(part)) }), steps: [] };
}

/** Whether the change would have brought the result closer to what the line expects. */
function isAwaited({ reply: { note } }: Answered, { kind, path, body }: Change, wanted: readonly string[]): boolean {
  if (note.error !== 'OK') return note.error === 'NONODE' && kind === 'create';
  if (wanted.includes('NONODE')) return kind === 'delete';
  if (wanted.every((text) => RESULT_NAMES.includes(text))) return false;
  if (wanted.some((text) => STAT_FIELD.test(text))) return true;
  if (note.result?.op === 'getData') return body !== null && 'data' in body && wanted.includes(dataText(body.data));
  if (note.result === null || !('children' in note.result)) return true;
  return namesIn(wanted[0] ?? '').includes(nameOf(path)) !== note.result.children.includes(nameOf(path));
}

function namesIn(listing: string): string[] {
  const names = listing.replace(/^\[(.*)\]$/, '$1').trim();
  return names === '' ? [] : names.split(/, ?/);
}

function accountForStaleRead(view: Answered, isRead: PathTest, wanted: readonly string[]): Account | null {
  const { server, client: name, reply } = view;
  const asked = requestOf(view.requests, reply.note)?.invoked.event ?? reply.event;
  return accountForLag(view, {
    server,
    isWanted: isRead,
    matters: (change) => isAwaited(view, change, wanted),
    client: { name, role: 'read from' },
    asked,
  });
}

function accountForSuccess(view: Answered, wanted: readonly string[]): Account {
  const { operation, path, reply } = view;
  const { result } = reply.note;
  const isCreate = kindOfChange(operation.op) === 'create';
  const own = znodeHistory(view, (each) => each === path);
  if (wanted.includes('SESSIONEXPIRED')) return accountForSurvival(view);
  if (wanted.includes('CONNECTIONLOSS') || wanted.includes('NOTREADONLY')) return accountForService(view);

  // The line doesn't say which part of a multi should have failed.
  if (operation.op === 'multi') {
    return { cause: null, steps: znodeHistory(view, (each) => operation.ops.some((part) => pathOf(part) === each)) };
  }

  // These succeed whatever the tree holds.
  if (pathOf(operation) === null || operation.op === 'sync' || operation.op === 'addWatch') {
    return { cause: null, steps: own };
  }

  if (wanted.includes('NONODE')) return accountForExisting(view, isCreate ? parentPath(path) : path);
  if (wanted.includes('NODEEXISTS') && result !== null && 'path' in result && result.path === path) {
    return accountForMissing(view, path);
  }

  if (wanted.includes('NOAUTH')) return accountForAcl(view);
  if (wanted.includes('BADVERSION')) return accountForVersion(view);

  if (wanted.includes('NOTEMPTY')) {
    return { cause: causeOf('children', { path, children: [] }), steps: znodeHistory(view, childrenTest(path)) };
  }

  if (wanted.includes('QUOTAEXCEEDED')) return accountForQuota(view);
  if (wanted.every((text) => RESULT_NAMES.includes(text))) return { cause: null, steps: own };
  if (wanted.some((text) => STAT_FIELD.test(text))) return accountForStat(view, wanted);
  if (result?.op === 'getData') return accountForData(view, path, dataText(result.data), wanted);
  if (result !== null && 'children' in result) return accountForListing(view, result.children, wanted);

  if (CHILD_READS.includes(operation.op)) {
    return { cause: null, steps: znodeHistory(view, (each) => each.startsWith(path)) };
  }

  if (!isCreate || result === null || !('path' in result) || result.path === path) return { cause: null, steps: own };
  const cause = causeOf('sequence-number', { path: parentPath(path) });
  return { cause, steps: znodeHistory(view, childrenTest(parentPath(path))) };
}

function accountForStat(view: Answered, wanted: readonly string[]): Account {
  const { path, reply } = view;
  const isAboutChildren = wanted.some((text) => /^(numChildren|cversion|pzxid) /.test(text));
  const steps = znodeHistory(view, isAboutChildren ? childrenTest(path) : (each) => each === path);
  const { result } = reply.note;
  const stat = result !== null && 'stat' in result ? result.stat : null;
  const changes = visibleChanges({ ...view, zxid: reply.note.zxid }, (each) => each === path);
  const sets = changes
    .slice(changes.findLastIndex(({ kind }) => kind === 'create') + 1)
    .filter(({ kind }) => kind === 'set');
  if (stat?.version !== sets.length || !wanted.some((text) => text.startsWith('version '))) {
    return { cause: null, steps };
  }

  return {
    cause: causeOf('version', { path, version: stat.version }),
    steps,
  };
}

function accountForListing(view: Answered, children: readonly string[], wanted: readonly string[]): Account {
  const names = namesIn(wanted[0] ?? '');
  const pathTo = (name: string): string => resolveChild(view.path, name);
  const steps = znodeHistory(view, childrenTest(view.path));

  if (wanted.length > 1) return { cause: null, steps };

  const missing = names.find((name) => !children.includes(name));
  if (missing?.startsWith('/') === true) {
    return { cause: causeOf('listed-path', { path: missing, name: nameOf(missing) }), steps };
  }

  if (missing !== undefined) return withSteps(accountForMissing(view, pathTo(missing)), steps);
  const extra = children.find((name) => !names.includes(name));
  if (extra !== undefined) return withSteps(accountForExisting(view, pathTo(extra)), steps);
  return { cause: causeOf('listing-format', { isEmpty: children.length === 0 }), steps: [] };
}

function accountForNoNode(view: Answered): Account {
  const { operation, path } = view;
  if (kindOfChange(operation.op) !== 'create') return accountForRetry(view) ?? accountForMissing(view, path);
  const parent = accountForMissing(view, parentPath(path));
  return { ...parent, cause: causeOf('needs-parent', { path }, { because: parent.cause }) };
}

/** A request that's repeated after CONNECTIONLOSS may meet its own effect. */
function accountForRetry(view: Answered): Account | null {
  const { path, operation, reply } = view;
  const isIt: PathTest = (each) => each === path;
  const kind = kindOfChange(operation.op);
  const done = visibleChanges(view, isIt).findLast((each) => each.kind === kind);
  const lost = listFailedAttempts(view, isIt).filter(
    (each) => each.call.node === reply.node && each.reply?.note.error === 'CONNECTIONLOSS',
  );
  const first = done && lost.find(({ call }) => isMadeBy(view, done, call));
  if (done === undefined || first?.reply === undefined) return null;

  const steps = [...[changeStep(view, done), attemptStep(view, first)].map(decisive), ...znodeHistory(view, isIt)];
  const cause = causeOf('retried', changeFacts(view, done));
  return {
    cause,
    steps: [...steps, ...faultsAmong(view, [reply.node, first.reply.note.server ?? view.server], first.call.event)],
  };
}

/** The ACL at the reply's zxid. The tree tells only that of a znode whose ACL no transaction has set. */
function findAcl(view: Answered, path: string): Acl | undefined {
  const { ensemble, server } = view;
  const setsAcl = ({ kind }: Change): boolean => kind === 'create' || kind === 'setAcl';
  const body = visibleChanges(view, (each) => each === path).findLast(setsAcl)?.body;
  if (body !== undefined) return body !== null && 'acl' in body ? body.acl : undefined;
  if (listChanges(view, (each) => each === path).some(setsAcl)) return undefined;
  return nodeAt(ensemble.world.parts, serverAt(ensemble, server).refs, path)?.acl;
}

function accountForVersion(view: Answered): Account {
  const { operation, path, reply } = view;
  const steps = znodeHistory(view, (each) => each === path);
  if (!('version' in operation)) return { cause: null, steps };
  if (operation.version === -1) return { cause: causeOf('any-version', {}), steps };

  if (errorOf(reply.note) === 'OK') {
    return { cause: causeOf('right-version', { path, version: operation.version }), steps };
  }

  const changes = visibleChanges(view, (each) => each === path);
  const last = changes.findLast(
    ({ kind }) => kind === 'create' || kind === (operation.op === 'setACL' ? 'setAcl' : 'set'),
  );
  if (last === undefined || last.body === null) return { cause: null, steps };

  const version = 'version' in last.body ? last.body.version : 0;
  // An earlier part of the same multi may have changed the version.
  if (version === operation.version) return { cause: null, steps };

  const cause = causeOf('wrong-version', {
    ...changeFacts(view, last),
    required: operation.version,
    version,
    isAcl: operation.op === 'setACL',
  });

  return { cause, steps: [decisive(changeStep(view, last)), ...steps] };
}

function accountForAcl(view: Answered): Account {
  const { operation, path, reply, client } = view;
  const kind = kindOfChange(operation.op);
  const checked = kind === 'create' || kind === 'delete' ? parentPath(path) : path;
  const permission = { create: 'create', delete: 'delete', set: 'write', setAcl: 'admin', read: 'read' }[
    kind ?? 'read'
  ];
  const logins = findNotes(view, 'client-returned', reply.node).filter(({ note }) => note.operation.op === 'auth');
  const steps = [...znodeHistory(view, (each) => each === checked), ...logins.map((each) => stepOf(view, each))];
  if (operation.op === 'reconfig') return { cause: causeOf('reconfig-denied', {}), steps };

  const acl = findAcl(view, checked);
  const isAllowed = errorOf(reply.note) === 'OK';
  if (acl === undefined || pathOf(operation) === null || (isAllowed && kind === 'setAcl')) {
    return { cause: null, steps };
  }

  if (isAllowed && operation.op === 'exists') return { cause: null, steps };
  const facts = { path: checked, isParent: checked !== path, acl: truncateText(formatAcl(acl), 100) };
  if (isAllowed) return { cause: causeOf('acl-allows', facts), steps };

  const needsLogin = logins.length === 0 && acl.some(({ scheme }) => scheme === 'digest');
  return {
    cause: causeOf('acl-denies', { ...facts, client, permission, needsLogin }),
    steps,
  };
}

function accountForInvalidAcl(view: Answered): Account {
  const { operation, client, reply } = view;
  const hasLogin = findNotes(view, 'client-returned', reply.node).some(({ note }) => note.operation.op === 'auth');
  const needsLogin = 'acl' in operation && operation.acl.some(({ scheme }) => scheme === 'auth') && !hasLogin;
  return {
    cause: needsLogin ? causeOf('no-identity', { client }) : null,
    steps: [],
  };
}

function accountForChildren(view: Answered): Account {
  const { path } = view;
  const steps = znodeHistory(view, childrenTest(path));
  const children = listLiving(view, childrenTest(path));
  const [first] = children;
  if (first === undefined) return { cause: null, steps };

  // The line may have counted on a session's end to remove them.
  const isOwned = children.every(({ body }) => body !== null && 'ephemeral' in body && body.ephemeral);
  const owner = isOwned ? accountForCreation(view, first) : { cause: null, steps: [] };
  const cause = causeOf(
    'children',
    { path, children: children.map((each) => nameOf(each.path)) },
    { because: owner.cause },
  );

  return { cause, steps: [...steps, ...owner.steps] };
}

function accountForQuota(view: Answered): Account {
  const quotas = findNotes(view, 'client-sequence-done').filter(
    ({ note }) => note.command.op === 'setquota' && `${view.path}/`.startsWith(`${note.command.path}/`),
  );
  const root = quotas.at(-1)?.note.command.path ?? view.path;
  const steps = [
    ...quotas.map((each) => decisive(stepOf(view, each))),
    ...znodeHistory(view, (each) => `${each}/`.startsWith(`${root}/`)),
  ];

  if (errorOf(view.reply.note) === 'OK') {
    const isEnforced = serverContextOf(view.ensemble, view.server).config.enforceQuota;
    return { cause: isEnforced ? null : causeOf('setting-off', { setting: 'enforceQuota' }), steps };
  }

  return {
    cause: quotas.length === 0 ? null : causeOf('quota', { path: root }),
    steps,
  };
}

function accountForSurvival(view: Answered): Account {
  const { session } = view.reply.note;
  if (wasExpiredByServers(view, session)) {
    const { cause: because, steps } = accountForSessionEnd(view, session);
    return {
      cause: causeOf('unaware-of-expiry', { name: view.names.node(view.server), hasAnswered: true }, { because }),
      steps,
    };
  }
  return { cause: explainSurvival(view, session), steps: connectionHistory(view, view.reply.node) };
}

/** For a request that was expected to fail for lack of a server. */
function accountForService(view: Answered): Account {
  const { ensemble, client, server, names, reply } = view;
  const steps = [...connectionHistory(view, reply.node), ...quorumHistory(view)];
  const ends = { client, server: names.node(server) };
  const voters = listFellowVoters(view, server);
  if (voters !== null) return { cause: causeOf('served', { ...ends, voters }), steps };

  const isLocal =
    !isWrite(reply.note.operation) && reply.note.operation.op !== 'sync' && serverView(ensemble, server).serving;
  return { cause: isLocal ? causeOf('served-alone', ends) : null, steps };
}

function accountForLostReply(scene: Scene, reply: Reply): Account {
  const own = listChanges(scene, () => true).find((change) => isMadeBy(scene, change, reply));
  const { cause, steps } = accountForDisconnect(scene, reply);
  if (own === undefined) return { cause, steps };

  const committed = causeOf('reply-lost', { zxid: scene.names.zxid(own.txn.zxid) }, { because: cause });
  return { cause: own.isCommitted ? committed : cause, steps: [...steps, changeStep(scene, own)] };
}

/** Explains a recipe, or a command of several requests, that has ended. */
export function accountForSequence(
  scene: Scene,
  node: number,
  call: number,
  command: Submission,
  error: ErrorCode,
): Account {
  const last = findNotes(scene, 'client-returned', node).findLast(
    ({ note }) => note.call === call && errorOf(note) === error,
  );
  const done = stepsWhere(
    scene,
    (note, place) => place.node === node && note.type === 'client-sequence-done' && note.call === call,
  ).map(decisive);
  if (error === 'SESSIONEXPIRED') return withSteps(accountForConnection(scene, node), done);

  const path = pathOf(command) ?? '/';
  const created =
    last !== undefined && kindOfChange(last.note.operation.op) === 'create' ? pathOf(last.note.operation) : null;
  if (last !== undefined && error === 'NONODE' && created !== null && parentPath(created) === path) {
    const { cause, steps } = accountForMissing({ ...scene, zxid: last.note.zxid, call }, path);
    return {
      cause: causeOf('recipe-needs-parent', { path, recipe: command.op }, { because: cause }),
      steps: [...steps, ...done],
    };
  }

  if (last !== undefined && error !== 'OK') return withSteps(accountForResult(scene, last, ['ok']), done);
  const cause = command.op === 'take' && error === 'NONODE' ? causeOf('empty-queue', { path }) : null;
  return { cause, steps: [...znodeHistory(scene, childrenTest(path)), ...done] };
}

/** Explains a call that hasn't returned. */
export function accountForSilence(scene: Scene, node: number, call: number, command: Submission): Account {
  const connection = accountForWaiting(scene, node);
  const own = stepsWhere(
    scene,
    (note, place) => place.node === node && 'call' in note && note.call === call && note.type !== 'client-returned',
  );

  const wait = findNotes(scene, 'client-waits', node).findLast(({ note }) => note.call === call);
  const isWaiting = wait !== undefined && wait.event >= (own.at(-1)?.event ?? 0);
  if (connection.cause !== null || !isWaiting) {
    const [sent] = own;
    return withSteps(connection, own.slice(0, 1).map(decisive), quorumHistory(scene, [], sent?.event));
  }

  const view = { ...scene, zxid: Infinity, call };
  const [name, path] = [scene.names.node(node), pathOf(command) ?? '/'];
  const steps = [decisive(stepOf(scene, wait)), ...znodeHistory(scene, childrenTest(path))];
  const present = listLiving(view, childrenTest(path));
  if (command.op === 'enter') {
    return {
      cause: causeOf('barrier', { path, size: command.size, present: present.length }),
      steps,
    };
  }

  const ahead = present.find((each) => each.path === wait.note.before);
  if (ahead === undefined) return { cause: null, steps };

  const holder = accountForLiveSession(scene, ahead.txn.session);
  return {
    cause: causeOf('queued', { path: ahead.path, client: name, name: nameOf(ahead.path) }, { because: holder.cause }),
    steps: [...steps, ...holder.steps],
  };
}
