// Slow reference implementation of persistent-watches.ts. It scans all notes for the events that persistent and
// recursive watches must receive.

import type { NoteOf, Txn } from '../../src/properties/fact.ts';
import { changesIn, type NotedAt } from './naive-history.ts';

type PersistentMode = 'persistent' | 'recursive';
type Event = NoteOf<'watch-fired'>['event'];

interface Watch {
  readonly table: PersistentMode;
  readonly path: string;
  readonly since: number;
  readonly armed: boolean;
  readonly isAway?: boolean;
}

export interface Due {
  readonly event: Event;
  readonly path: string;
  readonly zxid: number;
  readonly fired: boolean;
  readonly overdueAt: number | null;
}

interface Book {
  watches: Watch[];
  dues: Due[];
}

/** One note, with what the reference implementation of one-shot watches (watch-oracles.ts) has already derived from it. */
export interface Step {
  readonly noted: NotedAt;
  readonly fresh: readonly Txn[];
  readonly committed: readonly Txn[];
  readonly endsAll: boolean;
  readonly isOwn: boolean;
  /** Watch events for the client that a server queued or withheld, and that a reply in flight may still cover. */
  readonly handled: readonly NoteOf<'watch-fired' | 'watch-withheld'>[];
}

export function duesOf(steps: readonly Step[], node: number): Due[] {
  const book: Book = { watches: [], dues: [] };
  for (const step of steps) learn(book, step, node);
  return book.dues;
}

function learn(book: Book, step: Step, node: number): void {
  const { noted, fresh, endsAll, isOwn } = step;
  const { note, where } = noted;
  for (const watch of book.watches) owe(book, watch, fresh, step.committed);
  if (endsAll) {
    book.watches = [];
    book.dues = [];
    return;
  }

  if ((note.type === 'watch-fired' || note.type === 'watch-withheld') && isOwn) handle(book, note);
  if (where.node === node) learnOwn(book, note, where.at, step);
}

function handle(book: Book, note: Step['handled'][number]): void {
  if (note.type === 'watch-withheld') {
    book.dues = book.dues.filter((due) => !isOf(due, note) || due.zxid !== note.zxid);
    return;
  }
  const found = book.dues.find((due) => isOf(due, note) && !due.fired && (note.zxid === -1 || note.zxid === due.zxid));
  book.dues = book.dues.map((due) => (due === found ? { ...due, fired: true } : due));
}

function learnOwn(book: Book, note: NotedAt['note'], at: number, step: Step): void {
  switch (note.type) {
    case 'client-state':
      book.dues = [];
      book.watches = book.watches.map((watch) => ({ ...watch, armed: false, isAway: true }));
      return;
    case 'client-watches-on':
      return restore(book, step, note.zxid, ({ table, path }) => note[table].includes(path));
    case 'client-invoked': {
      const { operation } = note;
      if (operation.op !== 'removeWatches') return;

      book.watches = book.watches.map((watch) =>
        watch.path === operation.path ? { ...watch, armed: false, isAway: false } : watch,
      );

      book.dues = book.dues.filter(({ path }) => !isAtOrBelow(path, operation.path));
      return;
    }
    case 'client-event': {
      book.watches = book.watches.filter(({ table, path }) => path !== note.path || !note.consumed.includes(table));
      const found = book.dues.find((due) => isReceived(due, note));
      book.dues = book.dues.filter((due) => due !== found);
      return;
    }
    case 'client-returned':
      book.dues = book.dues.map((due) =>
        due.zxid <= note.zxid && due.overdueAt === null ? { ...due, overdueAt: at } : due,
      );
      if (note.zxid > 0) restore(book, step, note.zxid, ({ isAway }) => isAway === true);
      register(book, note, step);
      break;
    default:
  }
}

function restore(book: Book, step: Step, since: number, isRestored: (watch: Watch) => boolean): void {
  book.watches = book.watches.map((watch) => {
    if (watch.armed || !isRestored(watch)) return watch;
    const armed = { ...watch, armed: true, since };
    catchUp(book, armed, step);
    return armed;
  });
}

function register(book: Book, { operation, error, zxid }: NoteOf<'client-returned'>, step: Step): void {
  if (operation.op !== 'addWatch' || error !== 'OK') return;
  const table = operation.mode === 0 ? 'persistent' : 'recursive';
  const { path } = operation;
  const known = book.watches.find((watch) => watch.table === table && watch.path === path);
  if (known?.armed === true) return;

  const watch = { table, path, since: zxid, armed: true } as const;
  book.watches = [...book.watches.filter((each) => each !== known), watch];
  catchUp(book, watch, step);
}

function catchUp(book: Book, watch: Watch, { committed, handled }: Step): void {
  owe(book, watch, committed, committed);
  for (const event of handled) if (event.zxid > watch.since) handle(book, event);
}

function isOf(due: Due, { event, path }: { readonly event: string; readonly path: string }): boolean {
  return due.event === event && due.path === path;
}

export function isReceived(due: Due, note: NoteOf<'client-event'>): boolean {
  return isOf(due, note) && (note.zxid === -1 || note.zxid === due.zxid);
}

function owe(book: Book, watch: Watch, txns: readonly Txn[], committed: readonly Txn[]): void {
  if (!watch.armed) return;
  for (const txn of txns) {
    if (txn.zxid <= watch.since) continue;
    for (const { change, path } of changesIn(committed, txn)) {
      const event = change === 'setData' ? 'NodeDataChanged' : change === 'delete' ? 'NodeDeleted' : 'NodeCreated';
      const concerned = watch.table === 'recursive' ? isAtOrBelow(path, watch.path) : path === watch.path;
      if (concerned) add(book, event, path, txn.zxid);
      const parent = path.slice(0, path.lastIndexOf('/')) || '/';
      if (watch.table === 'persistent' && change !== 'setData' && parent === watch.path) {
        add(book, 'NodeChildrenChanged', parent, txn.zxid);
      }
    }
  }
}

function add(book: Book, event: Event, path: string, zxid: number): void {
  if (book.dues.some((due) => due.event === event && due.path === path && due.zxid === zxid)) return;
  book.dues.push({ event, path, zxid, fired: false, overdueAt: null });
}

function isAtOrBelow(path: string, ancestor: string): boolean {
  return ancestor === '/' || path === ancestor || path.startsWith(`${ancestor}/`);
}
