// Slow reference implementations of the two watch properties. Each watch starts with the reply that set it, and all
// later notes are scanned for its events.

import { type NoteOf, type Txn } from '../../src/properties/fact.ts';
import { changesIn, type Change, type NaiveHistory, type NotedAt } from './naive-history.ts';
import { duesOf, isReceived, type Due, type Step } from './persistent-watch-oracles.ts';

const GRACE_US = 1_000_000;

interface NaiveWatch {
  readonly table: 'data' | 'exist' | 'child';
  readonly path: string;
  readonly due: number;
  readonly fired: boolean;
  /** Time of the first reply that covered the change after the event became due, or null. */
  readonly overdueAt: number | null;
}

function tableOf({ note }: NotedAt): NaiveWatch['table'] | null {
  if (note.type !== 'client-returned' || !('watch' in note.operation) || !note.operation.watch) return null;
  if (note.operation.op === 'exists') return note.error === 'OK' ? 'data' : note.error === 'NONODE' ? 'exist' : null;
  if (note.error !== 'OK') return null;
  return note.operation.op.startsWith('getChildren') ? 'child' : 'data';
}

function concerns(table: NaiveWatch['table'], path: string, changes: readonly Change[]): boolean {
  return changes.some(({ change, path: changed }) => {
    const parent = changed.slice(0, changed.lastIndexOf('/')) || '/';
    return table === 'child'
      ? (changed === path && change === 'delete') || (parent === path && change !== 'setData')
      : changed === path;
  });
}

/** Whether this note ends every watch of the client. */
function endsAll({ note, where }: NotedAt, node: number): boolean {
  if (where.node !== node) return false;
  if (note.type === 'client-state') return note.state === 'CLOSED' || note.why === 'opened';
  return (
    note.type === 'client-expired' ||
    note.type === 'node-down' ||
    (note.type === 'client-session' && note.how === 'created')
  );
}

type Handled = NoteOf<'watch-fired' | 'watch-withheld'>;

/** Returns the watch events for the client that a server queued or withheld, and that a reply in flight may still cover. */
function handledFor(before: readonly NotedAt[], node: number): Handled[] {
  let handled: Handled[] = [];
  for (let i = 0; i < before.length; i++) {
    const { note, where } = before[i]!;
    if (endsAll(before[i]!, node) || (where.node === node && note.type === 'client-state')) handled = [];
    if (
      (note.type === 'watch-fired' || note.type === 'watch-withheld') &&
      ownerOf(before.slice(0, i), note.session) === node
    ) {
      handled.push(note);
    }

    const reachesClient =
      note.type === 'client-returned' || note.type === 'client-event' || note.type === 'client-watches-on';
    if (where.node === node && reachesClient) handled = handled.filter(({ zxid }) => zxid > note.zxid);
  }
  return handled;
}

/** Returns the client's watches by replaying its notes, with the event that is due to each. */
function watchesOf({ before, committed, committedAfter }: NaiveHistory, node: number): NaiveWatch[] {
  const open = new Map<string, NaiveWatch & { since: number; armed: boolean }>();
  for (let i = 0; i < before.length; i++) {
    const noted = before[i]!;
    const { note, where } = noted;
    const after = committed.slice(0, committedAfter[i]);
    const fresh = after.slice(committedAfter[i - 1] ?? 0);
    for (const [key, watch] of open) {
      const change = fresh.find(
        (txn) => txn.zxid > watch.since && concerns(watch.table, watch.path, changesIn(after, txn)),
      );
      if (change !== undefined && watch.due === -1 && watch.armed) open.set(key, { ...watch, due: change.zxid });
    }

    if (endsAll(noted, node)) open.clear();
    const isRearmed =
      note.type === 'replied' &&
      (note.operation.op === 'setWatches' || note.operation.op === 'setWatches2') &&
      ownerOf(before.slice(0, i), note.session) === node;

    for (const [key, watch] of open) {
      if (where.node === node && note.type === 'client-state') open.set(key, { ...watch, fired: false });
      if (where.node === node && note.type === 'client-resets-watches' && watch.table === 'exist') {
        open.set(key, { ...watch, armed: false, due: -1, overdueAt: null });
      }

      if (where.node === node && note.type === 'client-invoked' && isRemoval(note, watch.path)) {
        open.set(key, { ...watch, armed: false, due: -1, overdueAt: null });
      }

      if (
        note.type === 'watch-withheld' &&
        isAbout(note, watch) &&
        ownerOf(before.slice(0, i), note.session) === node
      ) {
        open.set(key, { ...watch, armed: false, due: -1, overdueAt: null });
      }

      if (isRearmed && !watch.armed && note.type === 'replied') {
        const { table, path } = watch;
        const due = firstDue(after, table, path, note.zxid);
        open.set(key, {
          ...watch,
          ...caughtUp({ table, path, since: note.zxid, due, fired: watch.fired }, handledFor(before.slice(0, i), node)),
        });
      }

      if (
        where.node === node &&
        note.type === 'client-returned' &&
        watch.due !== -1 &&
        watch.due <= note.zxid &&
        watch.overdueAt === null
      ) {
        open.set(key, { ...watch, overdueAt: where.at });
      }

      if (
        where.node === node &&
        note.type === 'client-event' &&
        note.path === watch.path &&
        note.consumed.includes(watch.table)
      ) {
        open.delete(key);
      }

      if (note.type === 'watch-fired' && isAbout(note, watch) && ownerOf(before.slice(0, i), note.session) === node) {
        open.set(key, { ...watch, fired: true });
      }
    }

    const table = where.node === node ? tableOf(noted) : null;
    if (table === null || note.type !== 'client-returned' || !('path' in note.operation)) continue;

    const { path } = note.operation;
    if (path === null) continue;
    if ((open.get(`${table} ${path}`)?.due ?? -1) !== -1) continue;

    const due = firstDue(after, table, path, note.zxid);
    const watch = caughtUp({ table, path, since: note.zxid, due, fired: false }, handledFor(before.slice(0, i), node));
    open.set(`${table} ${path}`, { ...watch, overdueAt: null });
  }
  return [...open.values()];
}

type Fresh = Pick<NaiveWatch, 'table' | 'path' | 'due' | 'fired'> & { readonly since: number };

/** Accounts for an event that the server queued or withheld before the client knew of the watch. */
function caughtUp(watch: Fresh, handled: readonly Handled[]): Fresh & { readonly armed: boolean } {
  const first = handled.find((event) => event.zxid > watch.since && isAbout(event, watch));
  if (first?.type === 'watch-withheld') return { ...watch, armed: false, due: -1 };
  return { ...watch, armed: true, fired: watch.fired || first !== undefined };
}

/** Whether the event triggers the watch. */
function isAbout(
  { event, path }: { readonly event: string; readonly path: string },
  watch: Pick<NaiveWatch, 'table' | 'path'>,
): boolean {
  if (path !== watch.path) return false;
  return event === 'NodeDeleted' || (event === 'NodeChildrenChanged') === (watch.table === 'child');
}

function isRemoval({ operation }: NoteOf<'client-invoked'>, path: string): boolean {
  return operation.op === 'removeWatches' && operation.path === path;
}

/**
 * Returns the events due to persistent and recursive watches. The result is cached for the three checks that follow
 * each note.
 */
function persistentDues(history: NaiveHistory, node: number): readonly Due[] {
  let byNode = known.get(history);
  if (byNode === undefined) known.set(history, (byNode = new Map()));
  let dues = byNode.get(node);
  if (dues === undefined) byNode.set(node, (dues = duesOf(stepsOf(history, node), node)));
  return dues;
}

const known = new WeakMap<NaiveHistory, Map<number, readonly Due[]>>();

/** Returns the notes with the data that persistent-watch-oracles.ts needs for each. */
function stepsOf({ before, committed: all, committedAfter }: NaiveHistory, node: number): Step[] {
  return before.map((noted, i) => {
    const committed = all.slice(0, committedAfter[i]);
    const fresh = committed.slice(committedAfter[i - 1] ?? 0);
    const isOwn = 'session' in noted.note && ownerOf(before.slice(0, i), noted.note.session) === node;
    const handled = handledFor(before.slice(0, i), node);
    return { noted, fresh, committed, endsAll: endsAll(noted, node), isOwn, handled };
  });
}

function firstDue(committed: readonly Txn[], table: NaiveWatch['table'], path: string, since: number): number {
  return committed.find((txn) => txn.zxid > since && concerns(table, path, changesIn(committed, txn)))?.zxid ?? -1;
}

/** Returns the node of the client that owns the session. */
function ownerOf(before: readonly NotedAt[], session: string): number {
  return (
    before.findLast((each) => each.note.type === 'client-session' && each.note.session === session)?.where.node ?? -1
  );
}

export const watchOracles = {
  'I-WORD': (history: NaiveHistory, { note, where: { node } }: NotedAt): boolean => {
    if (note.type === 'client-event') {
      const isLate = watchesOf(history, node).some(
        ({ path, table, overdueAt }) => path === note.path && note.consumed.includes(table) && overdueAt !== null,
      );
      return isLate || persistentDues(history, node).some((due) => isReceived(due, note) && due.overdueAt !== null);
    }
    if (note.type !== 'client-returned' || note.zxid === -1) return false;
    return (
      watchesOf(history, node).some(({ due, fired }) => due !== -1 && due <= note.zxid && fired) ||
      persistentDues(history, node).some(({ zxid, fired }) => zxid <= note.zxid && fired)
    );
  },
  'I-WLOST': (history: NaiveHistory, { note, where: { node, at } }: NotedAt): boolean => {
    if (note.type !== 'client-returned' || note.zxid === -1) return false;
    const isLost = ({ overdueAt }: { readonly overdueAt: number | null }): boolean =>
      overdueAt !== null && at - overdueAt > GRACE_US;
    return watchesOf(history, node).some(isLost) || persistentDues(history, node).some(isLost);
  },
};
