/** Explains a count of watch events. Too few events of any type come down to the one type that's missing. */

import { isPathPattern } from '../../actions/path-pattern.ts';
import { matchesPath } from '../../ensemble/request-pattern.ts';
import { isEphemeralCreation } from '../../ensemble/txn-view.ts';
import { ANY_EVENT, WATCH_EVENT_NAMES } from '../../scenario/condition.ts';
import { clientFacts, countReceived } from '../../simulation/conditions/client-state.ts';
import { operationText } from '../../text/narration/operations.ts';
import { parentPath } from '../../zookeeper/server/tree/path.ts';
import { decisive, stepOf, type Account } from './account.ts';
import { causeOf } from './cause.ts';
import {
  attemptStep,
  changeStep,
  childrenTest,
  listChanges,
  listFailedAttempts,
  znodeHistory,
  type Change,
  type PathTest,
} from './changes.ts';
import { listLingering } from './presence.ts';
import { findNotes, type Scene } from './record.ts';
import {
  accountForWatch,
  CHILDREN_CHANGED,
  covers,
  eventPath,
  explainNoWatch,
  reports,
  watchOf,
  type Received,
  type Watch,
} from './watch.ts';
import { committedView, listLiving } from './znode.ts';

type WatchEvent = Pick<Received, 'event' | 'path'>;

/** A committed change, and the event that an earlier watch of the client's would report for it. */
interface Trigger extends WatchEvent {
  readonly change: Change;
}

export function accountForEventCount(scene: Scene, node: number, wanted: Received): Account {
  if (countEvents(scene, node, wanted) >= wanted.times) return accountForTooMany(scene, node, wanted);
  return wanted.event === ANY_EVENT ? accountForTooFew(scene, node, wanted) : accountForWatch(scene, node, wanted);
}

function accountForTooFew(scene: Scene, node: number, wanted: Received): Account {
  const isWanted: PathTest = (path) => matchesPath(wanted.path, path);
  const all = listWatches(scene, node);
  const triggers = listTriggers(scene, all).filter(({ path }) => isWanted(path));
  const watches = all.filter(
    (watch) => isWanted(watch.path) || [wanted, ...triggers].some(({ path }) => covers(watch, path)),
  );
  if (watches.length === 0) {
    const steps = [...all.slice(-1).map((watch) => stepOf(scene, watch)), ...znodeHistory(scene, isWanted)];
    return { cause: explainNoWatch(scene, node, wanted.path), steps };
  }

  const accountForMore = (type: WatchEvent, more: number): Account =>
    accountForWatch(scene, node, {
      ...wanted,
      event: type.event,
      path: type.path,
      times: countEvents(scene, node, type) + more,
    });

  // There were enough writes, so the client missed one.
  if (triggers.length >= wanted.times) {
    const missed = triggers.findLast(
      (type) => triggers.filter((each) => isSameEvent(each, type)).length > countEvents(scene, node, type),
    );
    return missed === undefined ? { cause: null, steps: [] } : accountForMore(missed, 1);
  }

  const deletions = listAwaitedDeletions(scene, watches, isWanted);
  const wouldSuffice = triggers.length + deletions.length >= wanted.times;
  const awaited = wouldSuffice ? deletions[0] : findOnlyEvent(scene, wanted.path, watches, triggers);
  if (awaited !== undefined) return accountForMore(awaited, wanted.times - countEvents(scene, node, wanted));

  const attempts = listFailedAttempts(scene, (path) =>
    watches.some((watch) => covers(watch, path) || watch.path === parentPath(path)),
  );
  return {
    cause: causeOf('too-few-changes', { client: scene.names.node(node), path: wanted.path, count: triggers.length }),
    steps: [
      ...watches.map((watch) => stepOf(scene, watch)),
      ...triggers.map(({ change }) => changeStep(scene, change)),
      ...attempts.map((each) => attemptStep(scene, each)),
    ],
  };
}

function listTriggers(scene: Scene, watches: readonly Watch[]): Trigger[] {
  const changes = listChanges(scene, () => true).filter(({ isCommitted }) => isCommitted);

  return changes.flatMap((change) =>
    WATCH_EVENT_NAMES.flatMap((event) => {
      const path = eventPath(change, event);
      const isWatched =
        path !== null &&
        watches.some((watch) => watch.note.zxid < change.txn.zxid && wouldReport(watch, { event, path }));
      return isWatched ? { change, event, path } : [];
    }),
  );
}

/** Returns the events that the client would get if the lingering znodes went away. */
function listAwaitedDeletions(scene: Scene, watches: readonly Watch[], isWanted: PathTest): WatchEvent[] {
  const events = listLingering(committedView(scene), () => true).flatMap((path) => [
    { event: 'NodeDeleted', path },
    { event: CHILDREN_CHANGED, path: parentPath(path) },
  ]);

  return events.filter((each) => isWanted(each.path) && watches.some((watch) => wouldReport(watch, each)));
}

/**
 * Returns the one type of event that the writes have caused, or else that the watches are for; undefined if there are
 * several.
 */
function findOnlyEvent(
  scene: Scene,
  pattern: string,
  watches: readonly Watch[],
  triggers: readonly Trigger[],
): WatchEvent | undefined {
  const [path, other] = isPathPattern(pattern) ? new Set(watches.map((watch) => watch.path)) : [pattern];
  if (path === undefined || other !== undefined) return undefined;

  const isEphemeral = listLiving(committedView(scene), (each) => each === path).some(isEphemeralCreation);
  const usual = watches.map((watch) => ({
    event: isEphemeral ? 'NodeDeleted' : usualEventOf(scene, watch, path),
    path,
  }));

  const [first, ...others] = triggers.length > 0 ? triggers : usual;

  return first?.path === path && others.every((each) => isSameEvent(each, first)) ? first : undefined;
}

function usualEventOf(scene: Scene, { kind, note }: Watch, path: string): string {
  // A line may count on a change of children, although its kind of watch doesn't report that.
  const later = listChanges(scene, childrenTest(path)).filter(
    ({ isCommitted, txn }) => isCommitted && txn.zxid > note.zxid,
  );
  const haveChildrenChanged = later.some((change) => eventPath(change, CHILDREN_CHANGED) !== null);

  if (kind === 'child' || haveChildrenChanged) return CHILDREN_CHANGED;
  return note.error === 'NONODE' ? 'NodeCreated' : 'NodeDataChanged';
}

/** Returns the events that the client did receive, with the watch and the writes behind the last one. */
function accountForTooMany(scene: Scene, node: number, { event, path }: Received): Account {
  const events = findNotes(scene, 'client-event', node).filter(({ note }) =>
    matchesPath(`${event} ${path}`, `${note.event} ${note.path}`),
  );
  const last = events.at(-1);
  if (last === undefined) return { cause: null, steps: [] };

  const fired = last.note;
  const watches = listWatches(scene, node).filter((watch) => watch.event < last.event && wouldReport(watch, fired));
  const isRelated: PathTest = (each) =>
    each === fired.path || (fired.event === CHILDREN_CHANGED && childrenTest(fired.path)(each));
  const steps = [
    ...[...watches, ...events].map((each) => stepOf(scene, each)),
    decisive(stepOf(scene, last)),
    ...znodeHistory(scene, isRelated),
  ];

  const watch = watches.findLast(({ kind }) => kind === 'persistent' || kind === 'recursive') ?? watches.at(-1);
  if (watch === undefined) return { cause: null, steps };

  const facts = {
    client: scene.names.node(node),
    request: operationText(watch.note.operation),
    watchEvent: fired.event,
  };

  return { cause: causeOf('fired-watch', facts), steps };
}

function listWatches(scene: Scene, node: number): Watch[] {
  return findNotes(scene, 'client-returned', node).flatMap(watchOf);
}

function countEvents({ ensemble, names }: Scene, node: number, { event, path }: WatchEvent): number {
  return countReceived(clientFacts(ensemble, names.node(node)), event, path);
}

function wouldReport(watch: Watch, { event, path }: WatchEvent): boolean {
  return covers(watch, path) && reports(watch, event);
}

function isSameEvent(a: WatchEvent, b: WatchEvent): boolean {
  return a.event === b.event && a.path === b.path;
}
