// Slow reference implementations of the recipe properties. Each scans all notes and the whole committed history.

import type { ZnodeChange } from '../../src/ensemble/txn-view.ts';
import { changesIn, type Change, type NaiveHistory, type NotedAt } from './naive-history.ts';

type Oracle = (history: NaiveHistory, noted: NotedAt) => boolean;
type Done = Extract<NotedAt['note'], { type: 'client-sequence-done' }>;

function changes({ committed }: NaiveHistory): Change[] {
  return committed.flatMap((txn) => changesIn(committed, txn));
}

const lastOf = (history: NaiveHistory, path: string, isSo: (change: ZnodeChange) => boolean): number =>
  changes(history)
    .filter((each) => each.path === path && isSo(each.change))
    .at(-1)?.zxid ?? Infinity;

const goneAt = (history: NaiveHistory, path: string): number => lastOf(history, path, (change) => change === 'delete');
const madeAt = (history: NaiveHistory, path: string): number =>
  lastOf(history, path, (change) => change.startsWith('create'));

function pathOf({ output: [first] }: Done): string {
  return first?.key === 'path' ? first.path : '';
}

function doneBefore({ before }: NaiveHistory, op: string): { readonly note: Done; readonly node: number }[] {
  return before.flatMap(({ note, where: { node } }) =>
    note.type === 'client-sequence-done' && note.error === 'OK' && note.command.op === op ? [{ note, node }] : [],
  );
}

const clientAt = ({ trees }: NaiveHistory, node: number): string => `c${node - trees.length + 1}`;

/** Whether another call holds the same lock or leadership through a node that still exists. */
function isHeld(history: NaiveHistory, note: Done): boolean {
  const own = pathOf(note);
  if (goneAt(history, own) !== Infinity) return false;
  return doneBefore(history, note.command.op).some(
    (each) =>
      each.note.command.path === note.command.path &&
      pathOf(each.note) !== own &&
      goneAt(history, pathOf(each.note)) === Infinity,
  );
}

/** Whether two nodes of this call exist. Their names begin with the client's name and the call number. */
function hasOracles(history: NaiveHistory, call: number): boolean {
  const paths = new Set(changes(history).map(({ path }) => path));
  const there = [...paths].filter((path) => lastChange(history, path).startsWith('create'));
  return history.before.some(({ note, where }) => {
    if (
      note.type !== 'client-sequence' ||
      note.call !== call ||
      !['lock', 'elect', 'enter'].includes(note.command.op)
    ) {
      return false;
    }
    const name = `${note.command.path}/${clientAt(history, where.node)}-${call}`;
    return there.filter((path) => path.startsWith(name) && !/^\d/.test(path.slice(name.length))).length > 1;
  });
}

const lastChange = (history: NaiveHistory, path: string): ZnodeChange | '' =>
  changes(history)
    .filter((each) => each.path === path && each.change !== 'setData')
    .at(-1)?.change ?? '';

/** Whether the client has left the barrier after zxid `since`. If it is inside again, it belongs to the next round. */
function hasLeftSince(history: NaiveHistory, barrier: string, client: string, since: number): boolean {
  return changes(history).some(
    ({ change, path, zxid }) => change === 'delete' && zxid > since && path.startsWith(`${barrier}/${client}-`),
  );
}

/** Zxid of the client's last listing of the barrier since it began to leave. */
function listedAt({ before }: NaiveHistory, barrier: string, node: number): number {
  const own = before.filter(({ where }) => where.node === node).map(({ note }) => note);
  const since = own.findLastIndex((note) => note.type === 'client-sequence' && note.command.op === 'leave');
  const listings = own.slice(since).flatMap((note) => {
    const isListing =
      note.type === 'client-returned' &&
      note.error === 'OK' &&
      note.operation.op === 'getChildren' &&
      note.operation.path === barrier;
    return isListing ? [note.zxid] : [];
  });
  return listings.at(-1) ?? Infinity;
}

function leftEarly(history: NaiveHistory, { command: { path } }: Done, node: number): boolean {
  const entered = doneBefore(history, 'enter').filter((each) => each.note.command.path === path);
  const own = entered.filter((each) => each.node === node).at(-1);
  const gone = Math.min(
    own === undefined ? Infinity : goneAt(history, pathOf(own.note)),
    listedAt(history, path, node),
  );

  const since = own === undefined ? Infinity : madeAt(history, pathOf(own.note));
  return entered.some((each) => {
    const other = pathOf(each.note);
    const isOfThisRound =
      madeAt(history, other) <= gone && !hasLeftSince(history, path, clientAt(history, each.node), since);
    return each.node !== node && goneAt(history, other) === Infinity && isOfThisRound;
  });
}

export const recipeOracles: Readonly<Record<'I-MUTEX' | 'I-RECIPE', Oracle>> = {
  'I-MUTEX': (history, { note }) => {
    if (note.type !== 'client-sequence-done' || note.error !== 'OK') return false;
    const [first] = note.output;
    if (note.command.op === 'guarded-set') return first?.key === 'written' && goneAt(history, first.lock) < first.zxid;
    return note.command.op === 'lock' && isHeld(history, note);
  },

  'I-RECIPE': (history, { note, where: { node } }) => {
    if (note.type === 'client-waits') {
      const earlier = history.before.flatMap((each) =>
        each.note.type === 'client-waits' && each.note.call === note.call ? [each.note] : [],
      );
      return earlier.at(-1)?.before === note.before || hasOracles(history, note.call);
    }

    if (note.type !== 'client-sequence-done') return false;
    if (hasOracles(history, note.call)) return true;
    if (note.error !== 'OK') return false;

    if (note.command.op === 'take') {
      return doneBefore(history, 'take').some((each) => pathOf(each.note) === pathOf(note));
    }

    if (note.command.op === 'leave') return leftEarly(history, note, node);
    return note.command.op === 'elect' && isHeld(history, note);
  },
};
