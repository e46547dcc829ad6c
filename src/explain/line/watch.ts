/** Explains why a client didn't receive a watch event. */
import { matchesPath } from '../../ensemble/request-pattern.ts';
import { clientView, serverView } from '../../ensemble/views.ts';
import type { Condition } from '../../scenario/condition.ts';
import { operationText } from '../../text/narration/operations.ts';
import { decisive, stepOf, withSteps, type Account } from './account.ts';
import { causeOf, type Cause } from './cause.ts';
import {
  isInternal,
  changeStep,
  commandText,
  listChanges,
  parentPath,
  znodeHistory,
  type Change,
  type PathTest,
  type Reply,
} from './changes.ts';
import { findNotes, ownerName, type Scene } from './record.ts';
import { accountForConnection } from './connection.ts';
import { accountForSessionEnd, wasExpiredByServers } from './session.ts';
import { accountForMissing, accountForLag } from './znode.ts';

type Received = Extract<Condition, { readonly is: 'received' }>;

interface Watch extends Reply {
  readonly path: string;
  readonly kind: 'data' | 'child' | 'persistent' | 'recursive';
}

const EVENTS = { create: 'NodeCreated', delete: 'NodeDeleted', set: 'NodeDataChanged', setAcl: null } as const;
/** Only the latest changes are examined, since a workload makes thousands. */
const TRIGGERS_MAX = 20;
const CHILDREN_CHANGED = 'NodeChildrenChanged';
const WATCH_REMOVALS: readonly string[] = ['DataWatchRemoved', 'ChildWatchRemoved', 'PersistentWatchRemoved'];

export function accountForWatch(scene: Scene, node: number, wanted: Received): Account {
  const { event, path, times } = wanted;
  const isWatched: PathTest = (each) => matchesPath(path, each);
  const isChanged: PathTest = event === CHILDREN_CHANGED ? (each) => isWatched(parentPath(each)) || isWatched(each) : isWatched;
  const reads = findNotes(scene, 'client-returned', node).filter(
    ({ note: { operation } }) => 'watch' in operation || operation.op === 'addWatch',
  );
  const watches = reads.flatMap(watchOf);
  const received = findNotes(scene, 'client-event', node).filter(({ note }) => isWatched(note.path));
  const related = reads.filter(({ note: { operation } }) => 'path' in operation && isWatched(operation.path ?? ''));
  const inherited = watches.filter((each, i) => each.kind === 'recursive' || (related.length === 0 && i === watches.length - 1));
  const steps = [...[...related, ...inherited, ...received].map((each) => stepOf(scene, each)), ...znodeHistory(scene, isChanged)];
  const isBelow: PathTest = (each) => each !== '/' && (isWatched(parentPath(each)) || isBelow(parentPath(each)));
  const triggers = listChanges(scene, isChanged).filter((change) => change.isCommitted && isWatched(eventPath(change, event) ?? ''));
  if (isInternal(path)) return { cause: null, steps };
  const client = scene.names.node(node);
  const isRelated: PathTest = (each) => isWatched(each) || isBelow(each);
  const tooFew = (count: number, watch: Watch | undefined): Cause => {
    const since = watch && { request: operationText(watch.note.operation), event: watch.event };
    const last = listChanges(scene, isBelow).findLast(({ isCommitted, txn }) => isCommitted && txn.zxid > (watch?.note.zxid ?? 0));
    const ignored = event === CHILDREN_CHANGED && count === 0 && last !== undefined ? classifyIgnored(last, isWatched) : null;
    return causeOf('too-few-triggers', { client, watchEvent: event, path, count, since: since ?? null, ignored });
  };
  // If the client wasn't watching the writes that did happen, more of them wouldn't help.
  const isUnwatched =
    triggers.length > 0 && !triggers.some((change) => watches.some((each) => covers(each, eventPath(change, event) ?? '')));
  if (triggers.length < times && !isUnwatched) {
    const others = znodeHistory(scene, (each) => triggers.length === 0 && isBelow(each));
    // The writes may have gone to a path with a similar name.
    const similar = listChanges(scene, isWatched).length > 0 ? [] : accountForMissing({ ...scene, zxid: Infinity, call: -1 }, path).steps;
    return { cause: tooFew(triggers.length, undefined), steps: [...steps, ...others, ...similar] };
  }
  const recent = triggers.slice(-TRIGGERS_MAX).map((change) => accountForMissedChange(scene, node, event, change, watches));
  const unwatched = recent.filter((account) => account !== null);
  // A change that came before any watch doesn't matter if enough others were watched.
  const [missed] = recent.length - unwatched.length < times ? unwatched.slice(-1) : [];
  const idle = watches.find(
    (each) => isWatched(each.path) && reports(each, event) && each.note.zxid >= (triggers.at(-1)?.txn.zxid ?? Infinity),
  );
  // Then the line is waiting for one of the later writes, which isn't of the right kind.
  const later = znodeHistory(scene, isRelated).filter((step) => step.event > (idle?.event ?? Infinity));
  if (missed !== undefined && later.length > 0 && times === 1) return { cause: tooFew(0, idle), steps: [...steps, ...later] };
  return withSteps(missed ?? accountForDelivery(scene, node, isChanged), steps);
}

function classifyIgnored({ kind, path }: Change, isWatched: PathTest): 'child-data' | 'grandchild' | null {
  if (!isWatched(parentPath(path))) return 'grandchild';
  return kind === 'set' ? 'child-data' : null;
}

/** Why a client that has read a znode never looked at its latest change. Null unless it had watched the znode. */
export function accountForUnreadChange(scene: Scene, read: Reply): Account | null {
  const { node, note } = read;
  const path = 'path' in note.operation ? note.operation.path : null;
  const replies = findNotes(scene, 'client-returned', node).filter(
    ({ note: { operation } }) => 'path' in operation && operation.path === path,
  );
  const watches = replies.flatMap(watchOf);
  if (path === null || replies.at(-1)?.event !== read.event || watches.length === 0) return null;
  const isListing = note.result !== null && 'children' in note.result;
  const eventOf = ({ kind }: Change): string | null => (isListing ? CHILDREN_CHANGED : EVENTS[kind]);
  const unread = listChanges(scene, () => true).find(
    (each) => each.isCommitted && each.txn.zxid > note.zxid && eventPath(each, eventOf(each) ?? '') === path,
  );
  return unread === undefined ? null : accountForMissedChange(scene, node, eventOf(unread) ?? '', unread, watches);
}

/** The path for which the change causes this event; null if it doesn't. */
function eventPath({ kind, path }: Change, event: string): string | null {
  if (event === CHILDREN_CHANGED) return kind === 'create' || kind === 'delete' ? parentPath(path) : null;
  return EVENTS[kind] === event ? path : null;
}

/** Only `exists` leaves a watch on a missing znode. */
function watchOf(reply: Reply): Watch[] {
  const { operation, error } = reply.note;
  if (error !== 'OK' && !(error === 'NONODE' && operation.op === 'exists')) return [];
  if (operation.op === 'addWatch') return [{ ...reply, path: operation.path, kind: operation.mode === 0 ? 'persistent' : 'recursive' }];
  if (!('watch' in operation) || !operation.watch) return [];
  return [{ ...reply, path: operation.path, kind: operation.op === 'exists' || operation.op === 'getData' ? 'data' : 'child' }];
}

function covers({ path, kind }: Watch, watched: string): boolean {
  return path === watched || (kind === 'recursive' && (path === '/' || watched.startsWith(`${path}/`)));
}

function reports({ kind }: Watch, event: string): boolean {
  if (kind === 'child') return event === CHILDREN_CHANGED || event === 'NodeDeleted';
  return kind === 'persistent' || event !== CHILDREN_CHANGED;
}

/** Why the client had no watch for a change. Null if it had one. */
function accountForMissedChange(scene: Scene, node: number, event: string, change: Change, all: readonly Watch[]): Account | null {
  const client = scene.names.node(node);
  const path = eventPath(change, event) ?? change.path;
  const write =
    change.body === null ? `the deletion of ${change.path}` : `${ownerName(scene, change.txn.session)}'s ${commandText(change)}`;
  const steps = [decisive(changeStep(scene, change))];
  const onPath = all.filter((watch) => covers(watch, path));
  const suitable = onPath.filter((watch) => reports(watch, event));
  const [other] = onPath;
  if (other === undefined) return { cause: explainNoWatch(scene, node, path), steps };
  if (suitable.length === 0)
    return { cause: causeOf('wrong-watch', { client, request: operationText(other.note.operation), watchEvent: event }), steps };
  const earlier = suitable.filter(({ note }) => note.zxid < change.txn.zxid);
  if (earlier.length === 0) return { cause: causeOf('late-watch', { client, path, write }), steps };
  const endings = earlier.map((watch) => accountForEndOfWatch(scene, watch, change, write));
  return endings.includes(null) ? null : withSteps(endings.at(-1) ?? { cause: null, steps: [] }, steps);
}

function explainNoWatch(scene: Scene, node: number, path: string): Cause {
  const client = scene.names.node(node);
  const failed = findNotes(scene, 'client-returned', node).findLast(
    ({ note: { operation } }) => 'watch' in operation && operation.watch && operation.path === path,
  )?.note;
  if (failed === undefined) return causeOf('no-watch', { client, path });
  return causeOf('watch-refused', { client, request: operationText(failed.operation), error: failed.error });
}

/** Null if the watch was still set when the change came. */
function accountForEndOfWatch(scene: Scene, watch: Watch, change: Change, write: string): Account | null {
  const client = scene.names.node(watch.node);
  const missed = { client, path: watch.path, write };
  const { session, zxid } = watch.note;
  const steps = [decisive(stepOf(scene, watch))];
  const fires = (each: Change): boolean =>
    (each.path === watch.path && (watch.kind === 'data' ? each.kind !== 'setAcl' : each.kind === 'delete')) ||
    (watch.kind === 'child' && eventPath(each, CHILDREN_CHANGED) === watch.path);
  const isBetween = ({ isCommitted, txn }: Change): boolean => isCommitted && txn.zxid > zxid && txn.zxid < change.txn.zxid;
  const isOneTime = watch.kind === 'data' || watch.kind === 'child';
  const spender = isOneTime ? listChanges(scene, () => true).find((each) => isBetween(each) && fires(each)) : undefined;
  const events = findNotes(scene, 'client-event', watch.node).filter(({ event, note }) => event > watch.event && note.path === watch.path);
  if (spender !== undefined && events.length > 0) {
    const cause = causeOf('spent-watch', { ...missed, spender: commandText(spender) });
    return { cause, steps: [...steps, decisive(changeStep(scene, spender))] };
  }
  if (events.some(({ event, note }) => event < change.event && WATCH_REMOVALS.includes(note.event)))
    return { cause: causeOf('removed-watch', { client }), steps };
  if (wasExpiredByServers(scene, session, change.event)) {
    const end = accountForSessionEnd(scene, session);
    return { cause: causeOf('expired-watch', { client }, { because: end.cause }), steps: [...steps, ...end.steps] };
  }
  const sessions = findNotes(scene, 'client-session', watch.node);
  const renewed = sessions.find(({ event, note }) => event > watch.event && event < change.event && note.how === 'created');
  if (renewed !== undefined) return { cause: causeOf('earlier-watch', { client }), steps: [...steps, decisive(stepOf(scene, renewed))] };
  const states = findNotes(scene, 'client-state', watch.node);
  const away = states.findLast(({ event }) => event < change.event);
  const back = states.find(({ event, note }) => event > change.event && note.state === 'CONNECTED');
  if (away === undefined || away.note.state === 'CONNECTED' || back === undefined) return null;
  const gap = [away, back].map((each) => decisive(stepOf(scene, each)));
  return {
    cause: causeOf('interrupted-watch', { ...missed, event: change.event, isOneTime }),
    steps: [...steps, ...gap],
  };
}

/** The watch was set, so the event is still on its way. */
function accountForDelivery(scene: Scene, node: number, isChanged: PathTest): Account {
  const connection = accountForConnection(scene, node);
  if (connection.cause !== null) return connection;
  const { name, state, server } = clientView(scene.ensemble, node);
  if (state !== 'CONNECTED') return connection;
  const view = { ...scene, zxid: serverView(scene.ensemble, server).lastProcessedZxid, call: -1 };
  return accountForLag(view, { server, isWanted: isChanged, client: { name, role: 'watches through' } }) ?? connection;
}
