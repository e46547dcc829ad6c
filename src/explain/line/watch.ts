/** Explains why a client didn't receive a watch event. */

import { matchesPath } from '../../ensemble/request-pattern.ts';
import { isEphemeralCreation, kindOfChange } from '../../ensemble/txn-view.ts';
import { clientView } from '../../ensemble/views.ts';
import { findPackets } from '../../kernel/network-faults.ts';
import type { Condition } from '../../scenario/condition.ts';
import { operationText } from '../../text/narration/operations.ts';
import { parentPath } from '../../zookeeper/server/tree/path.ts';
import { decisive, stepOf, withSteps, type Account } from './account.ts';
import { explainBlockedPacket } from './caught-packets.ts';
import { causeOf, type Cause } from './cause.ts';
import {
  isInternal,
  changeStep,
  commandText,
  listChanges,
  listFailedAttempts,
  znodeHistory,
  type Change,
  type PathTest,
  type Reply,
} from './changes.ts';
import { accountForConnection, connectionHistory } from './connection.ts';
import { listLingering, viewpointOf } from './presence.ts';
import { findNotes, ownerName, type Scene } from './record.ts';
import { accountForSessionEnd, wasExpiredByServers } from './session.ts';
import {
  accountForAttempt,
  accountForExisting,
  accountForLag,
  accountForMissing,
  committedView,
  listLiving,
} from './znode.ts';

export type Received = Extract<Condition, { readonly is: 'received' }>;

export interface Watch extends Reply {
  readonly path: string;
  readonly kind: 'data' | 'child' | 'persistent' | 'recursive';
}

/** An event that a client lacks, with the client's watches and the committed changes that cause such an event. */
interface AwaitedEvent extends Received {
  readonly node: number;
  readonly watches: readonly Watch[];
  readonly triggers: readonly Change[];
  readonly isWatched: PathTest;
  readonly isBelow: PathTest;
}

const EVENTS = { create: 'NodeCreated', delete: 'NodeDeleted', set: 'NodeDataChanged', setAcl: null } as const;
/** Only the latest changes are examined, since a workload makes thousands. */
const TRIGGERS_MAX = 20;
export const CHILDREN_CHANGED = 'NodeChildrenChanged';
const WATCH_REMOVALS: readonly string[] = ['DataWatchRemoved', 'ChildWatchRemoved', 'PersistentWatchRemoved'];

export function accountForWatch(scene: Scene, node: number, wanted: Received): Account {
  const { event, path } = wanted;
  const isWatched: PathTest = (each) => matchesPath(path, each);
  const isChanged: PathTest =
    event === CHILDREN_CHANGED ? (each) => isWatched(parentPath(each)) || isWatched(each) : isWatched;
  const isBelow: PathTest = (each) => each !== '/' && (isWatched(parentPath(each)) || isBelow(parentPath(each)));

  const reads = findNotes(scene, 'client-returned', node).filter(
    ({ note: { operation } }) => 'watch' in operation || operation.op === 'addWatch',
  );
  const watches = reads.flatMap(watchOf);
  const received = findNotes(scene, 'client-event', node).filter(({ note }) => isWatched(note.path));
  const related = reads.filter(({ note: { operation } }) => 'path' in operation && isWatched(operation.path ?? ''));
  const inherited = watches.filter(
    (each, i) => each.kind === 'recursive' || (related.length === 0 && i === watches.length - 1),
  );
  const steps = [
    ...[...related, ...inherited, ...received].map((each) => stepOf(scene, each)),
    ...znodeHistory(scene, isChanged),
  ];
  if (isInternal(path)) return { cause: null, steps };

  const triggers = listChanges(scene, isChanged).filter(
    (change) => change.isCommitted && isWatched(eventPath(change, event) ?? ''),
  );
  const account = accountForTriggers(scene, { ...wanted, node, watches, triggers, isWatched, isBelow });
  return withSteps(account ?? accountForDelivery(scene, node, wanted, isChanged), steps);
}

/** Returns why too few writes fired a watch; null if enough did. */
function accountForTriggers(scene: Scene, awaited: AwaitedEvent): Account | null {
  const { node, event, path, times, watches, triggers, isWatched, isBelow } = awaited;

  // If the client wasn't watching the writes that did happen, more of them wouldn't help.
  const isUnwatched =
    triggers.length > 0 &&
    !triggers.some((change) => watches.some((each) => covers(each, eventPath(change, event) ?? '')));
  if (triggers.length < times && !isUnwatched) {
    const others = znodeHistory(scene, (each) => triggers.length === 0 && isBelow(each));
    // The writes may have gone to a path with a similar name.
    const similar = listChanges(scene, isWatched).length > 0 ? [] : accountForMissing(committedView(scene), path).steps;
    return withSteps(accountForTooFewTriggers(scene, awaited), others, similar);
  }

  // A change that came before any watch doesn't matter if enough others were watched.
  const recent = triggers
    .slice(-TRIGGERS_MAX)
    .map((change) => accountForMissedChange(scene, node, event, change, watches));
  const unwatched = recent.filter((account) => account !== null);
  const missed = unwatched.at(-1);
  if (missed === undefined || recent.length - unwatched.length >= times) return null;

  const lastZxid = triggers.at(-1)?.txn.zxid ?? Infinity;
  const suitable = watches.filter((each) => isWatched(each.path) && reports(each, event));
  const idle = suitable.find(({ note }) => note.zxid >= lastZxid);
  if (missed.cause?.kind === 'late-watch' && accountForAwaitedWrite(scene, awaited) !== null) {
    return accountForTooFewTriggers(scene, awaited, suitable[0]);
  }

  if (idle === undefined || times > 1) return missed;

  // The line may be waiting for one of the later writes, which isn't of the right kind.
  const later = znodeHistory(scene, (each) => isWatched(each) || isBelow(each)).filter(
    (step) => step.event > idle.event,
  );
  return later.length === 0 ? missed : withSteps(accountForTooFewTriggers(scene, awaited, idle), later);
}

/** Returns how few writes could cause the event, and what held up another. With `watch`, only those after it count. */
function accountForTooFewTriggers(scene: Scene, awaited: AwaitedEvent, watch?: Watch): Account {
  const { node, event, path, triggers, isWatched, isBelow } = awaited;
  const isCounted = ({ isCommitted, txn }: Change): boolean => isCommitted && txn.zxid > (watch?.note.zxid ?? 0);
  const count = triggers.filter(isCounted).length;
  const since = watch === undefined ? null : { request: operationText(watch.note.operation), event: watch.event };

  const last = listChanges(scene, isBelow).findLast(isCounted);
  const ignored =
    event === CHILDREN_CHANGED && count === 0 && last !== undefined ? classifyIgnored(last, isWatched) : null;
  const facts = { client: scene.names.node(node), watchEvent: event, path, count, since, ignored };

  const { cause: because = null, steps = [] } = accountForAwaitedWrite(scene, awaited) ?? {};
  return { cause: causeOf('too-few-triggers', facts, { because }), steps };
}

/** Returns what held up the write that the line is evidently waiting for; null if the run shows no such write. */
function accountForAwaitedWrite(scene: Scene, { event, path, triggers, isWatched }: AwaitedEvent): Account | null {
  const view = committedView(scene);
  const isTarget: PathTest = event === CHILDREN_CHANGED ? (each) => isWatched(parentPath(each)) : isWatched;

  if (event === 'NodeDeleted' || event === CHILDREN_CHANGED) {
    const ephemeral = listLiving(view, (each) => each === path && isTarget(each)).find(isEphemeralCreation);
    const undeleted = listLingering(view, isTarget)[0] ?? ephemeral?.path;
    if (undeleted !== undefined) return accountForExisting(view, undeleted);
  }

  if (event === 'NodeDeleted') return null;

  const kind = event === 'NodeDataChanged' ? 'set' : 'create';
  const attempt = listFailedAttempts(view, isTarget).findLast(({ operation }) => kindOfChange(operation.op) === kind);
  return attempt === undefined ? null : accountForAttempt(view, attempt.operation.path, kind, triggers.at(-1));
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
export function eventPath({ kind, path }: Change, event: string): string | null {
  if (event === CHILDREN_CHANGED) return kind === 'create' || kind === 'delete' ? parentPath(path) : null;
  return EVENTS[kind] === event ? path : null;
}

/** Only `exists` leaves a watch on a missing znode. */
export function watchOf(reply: Reply): Watch[] {
  const { operation, error } = reply.note;
  if (error !== 'OK' && !(error === 'NONODE' && operation.op === 'exists')) return [];

  if (operation.op === 'addWatch') {
    return [{ ...reply, path: operation.path, kind: operation.mode === 0 ? 'persistent' : 'recursive' }];
  }

  if (!('watch' in operation) || !operation.watch) return [];
  return [
    {
      ...reply,
      path: operation.path,
      kind: operation.op === 'exists' || operation.op === 'getData' ? 'data' : 'child',
    },
  ];
}

export function covers({ path, kind }: Watch, watched: string): boolean {
  return path === watched || (kind === 'recursive' && (path === '/' || watched.startsWith(`${path}/`)));
}

export function reports({ kind }: Watch, event: string): boolean {
  if (kind === 'child') return event === CHILDREN_CHANGED || event === 'NodeDeleted';
  return kind === 'persistent' || event !== CHILDREN_CHANGED;
}

/** Why the client had no watch for a change. Null if it had one. */
function accountForMissedChange(
  scene: Scene,
  node: number,
  event: string,
  change: Change,
  all: readonly Watch[],
): Account | null {
  const client = scene.names.node(node);
  const path = eventPath(change, event) ?? change.path;
  const write =
    change.body === null
      ? `the deletion of ${change.path}`
      : `${ownerName(scene, change.txn.session)}'s ${commandText(change)}`;

  const steps = [decisive(changeStep(scene, change))];
  const onPath = all.filter((watch) => covers(watch, path));
  const suitable = onPath.filter((watch) => reports(watch, event));
  const [other] = onPath;
  if (other === undefined) return { cause: explainNoWatch(scene, node, path), steps };

  if (suitable.length === 0) {
    return {
      cause: causeOf('wrong-watch', { client, request: operationText(other.note.operation), watchEvent: event }),
      steps,
    };
  }

  const earlier = suitable.filter(({ note }) => note.zxid < change.txn.zxid);
  if (earlier.length === 0) {
    const last = listChanges(scene, () => true).findLast((each) => each.isCommitted && eventPath(each, event) === path);
    return { cause: causeOf('late-watch', { client, path, write, isLast: last?.txn === change.txn }), steps };
  }

  const endings = earlier.map((watch) => accountForEndOfWatch(scene, watch, change, write));
  return endings.includes(null) ? null : withSteps(endings.at(-1) ?? { cause: null, steps: [] }, steps);
}

export function explainNoWatch(scene: Scene, node: number, path: string): Cause {
  const client = scene.names.node(node);
  const failed = findNotes(scene, 'client-returned', node).findLast(
    ({ note: { operation } }) => 'watch' in operation && operation.watch && matchesPath(path, operation.path),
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
  const isBetween = ({ isCommitted, txn }: Change): boolean =>
    isCommitted && txn.zxid > zxid && txn.zxid < change.txn.zxid;
  const isOneTime = watch.kind === 'data' || watch.kind === 'child';
  const spender = isOneTime ? listChanges(scene, () => true).find((each) => isBetween(each) && fires(each)) : undefined;
  const events = findNotes(scene, 'client-event', watch.node).filter(
    ({ event, note }) => event > watch.event && note.path === watch.path,
  );
  if (spender !== undefined && events.length > 0) {
    const cause = causeOf('spent-watch', { ...missed, spender: commandText(spender) });
    return { cause, steps: [...steps, decisive(changeStep(scene, spender))] };
  }

  if (events.some(({ event, note }) => event < change.event && WATCH_REMOVALS.includes(note.event))) {
    return { cause: causeOf('removed-watch', { client }), steps };
  }

  if (wasExpiredByServers(scene, session, change.event)) {
    const end = accountForSessionEnd(scene, session);
    return { cause: causeOf('expired-watch', { client }, { because: end.cause }), steps: [...steps, ...end.steps] };
  }

  const sessions = findNotes(scene, 'client-session', watch.node);
  const renewed = sessions.find(
    ({ event, note }) => event > watch.event && event < change.event && note.how === 'created',
  );
  if (renewed !== undefined) {
    return { cause: causeOf('earlier-watch', { client }), steps: [...steps, decisive(stepOf(scene, renewed))] };
  }

  const states = findNotes(scene, 'client-state', watch.node);
  const away = states.findLast(({ event }) => event < change.event);
  const back = states.find(({ event, note }) => event > change.event && note.state === 'CONNECTED');
  if (away === undefined || away.note.state === 'CONNECTED' || back === undefined) return null;

  const facts = { ...missed, event: change.event };
  const gap = [...steps, ...[away, back].map((each) => decisive(stepOf(scene, each)))];
  const since = scene.watchNotes.filter(({ event, note }) => note.session === session && event > back.event);
  const restoration = since.find(({ note }) => note.type === 'replied');

  // A server sends the events that a client has missed before it confirms the restored watches.
  const hasFired = since.some(
    ({ event, note }) => 'path' in note && note.path === watch.path && event <= (restoration?.event ?? Infinity),
  );
  const isInTime = restoration !== undefined && restoration.note.zxid < change.txn.zxid;
  if (isInTime || (isOneTime && hasFired)) return null;

  if (restoration !== undefined || !isOneTime) {
    return { cause: causeOf('interrupted-watch', { ...facts, isOneTime }), steps: gap };
  }

  return {
    cause: causeOf('unrestored-watch', facts),
    steps: [...gap, ...connectionHistory(scene, watch.node, back.event)],
  };
}

/** The watch was set, so the event is still on its way. */
function accountForDelivery(scene: Scene, node: number, wanted: Received, isChanged: PathTest): Account {
  const connection = accountForConnection(scene, node);
  if (connection.cause !== null) return connection;

  const { name, state, server } = clientView(scene.ensemble, node);
  if (state !== 'CONNECTED') return connection;

  const undelivered = explainUndelivered(scene, server, node, wanted);
  if (undelivered !== null) return { ...connection, cause: undelivered };

  const view = viewpointOf(scene, server);
  return accountForLag(view, { server, isWanted: isChanged, client: { name, role: 'watches through' } }) ?? connection;
}

/** Returns the event that the server has sent and the network still has; null if there's none. */
function explainUndelivered(scene: Scene, server: number, node: number, wanted: Received): Cause | null {
  const { ensemble, names } = scene;
  for (const { packet } of findPackets(ensemble.world, { from: server, to: node, packet: 'EVENT' })) {
    if (!('event' in packet && 'path' in packet) || packet.event !== wanted.event) continue;

    const path = String(packet.path);
    if (!matchesPath(wanted.path, path)) continue;

    const ends = { client: names.node(node), server: names.node(server) };
    const because = explainBlockedPacket(scene, node, (each) => each === packet);
    return causeOf('undelivered-event', { ...ends, watchEvent: wanted.event, path }, { because });
  }

  return null;
}
