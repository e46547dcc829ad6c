// Rebuilds the history of a run from all of its notes, as plain lists. The properties keep the same data in chunks,
// cursors and counters.

import type { EventNote } from '../../src/actions/note.ts';
import { classifyTxn, forEachZnodeChange, type ZnodeChange } from '../../src/ensemble/txn-view.ts';
import { isSameTxn, type Txn, type NoteOrigin } from '../../src/properties/fact.ts';

export interface NotedAt {
  readonly note: EventNote;
  readonly where: NoteOrigin;
}

interface Established {
  readonly epoch: number;
  readonly node: number;
  readonly history: readonly Txn[];
}

export interface NaiveHistory {
  readonly before: readonly NotedAt[];
  readonly committed: Txn[];
  /** Length of `committed` after each note of `before`. */
  readonly committedAfter: number[];
  readonly established: Established[];
  /** Transactions applied to the tree of each server, by node. */
  readonly trees: Txn[][];
  readonly loading: Txn[][];
  readonly incoming: (readonly Txn[] | null)[];
  readonly begun: ({ readonly zxid: number; readonly txns: readonly Txn[] } | null)[];
  readonly snapshots: { readonly node: number; readonly zxid: number; readonly txns: readonly Txn[] }[];
  /** Zxids in the log of each server, by node. */
  readonly logs: number[][];
  /** Zxid of the newest snapshot of each server, by node. */
  readonly covered: number[];
  /** Transactions that were in a server's tree but not committed when it replied, by session and xid. */
  uncommittedReplies: { readonly session: string; readonly xid: number; readonly txns: readonly Txn[] }[];
  /** Transactions of `uncommittedReplies` whose reply reached the client. */
  seen: Txn[];
}

export function last<T>(list: readonly T[]): T | undefined {
  return list[list.length - 1];
}

export function lastZxid(txns: readonly Txn[]): number {
  return last(txns)?.zxid ?? 0;
}

/** Returns the length of the longest common prefix. */
export function common(a: readonly Txn[], b: readonly Txn[]): number {
  let n = 0;
  for (; n < a.length && n < b.length; n++) if (!isSameTxn(a[n]!, b[n]!)) break;
  return n;
}

export function includes(txns: readonly Txn[], txn: Txn): boolean {
  return txns.some((each) => isSameTxn(each, txn));
}

export interface Change {
  readonly change: ZnodeChange;
  readonly path: string;
  readonly zxid: number;
}

/**
 * Returns the znode changes of one committed transaction. Earlier transactions determine which ephemeral nodes a closed
 * session deletes.
 */
export function changesIn(committed: readonly Txn[], txn: Txn): readonly Change[] {
  let changes = known.get(txn);
  if (changes === undefined) known.set(txn, (changes = changesAfter(committed.slice(0, committed.indexOf(txn)), txn)));
  return changes;
}

/** Cache of changesIn. It never goes stale, because the history before a transaction does not change. */
const known = new WeakMap<Txn, readonly Change[]>();

function changesAfter(before: readonly Txn[], txn: Txn): Change[] {
  const { zxid } = txn;
  if (classifyTxn(txn) === 'closes-session') {
    const own = [...ownersAfter(before)].filter(([, session]) => session === txn.session);
    return own.map(([path]) => ({ change: 'delete', path, zxid }));
  }

  const changes: Change[] = [];
  forEachZnodeChange(txn, null, (_, change, path) => changes.push({ change, path, zxid }));
  return changes;
}

/** Returns the ephemeral nodes that exist after these transactions, with their sessions. */
function ownersAfter(txns: readonly Txn[]): Map<string, string> {
  const owners = new Map<string, string>();
  for (const txn of txns) {
    if (classifyTxn(txn) === 'closes-session') {
      for (const [path, session] of owners) if (session === txn.session) owners.delete(path);
    }
    forEachZnodeChange(txn, null, (_, change, path) => {
      if (change !== 'setData') owners.delete(path);
      if (change === 'create-ephemeral') owners.set(path, txn.session);
    });
  }
  return owners;
}

/** Returns the last transaction that this node broadcast with this zxid, or null. */
export function broadcastBy(before: readonly NotedAt[], zxid: number, node: number): Txn | null {
  let found: Txn | null = null;
  for (const { note, where } of before) {
    if (note.type === 'broadcast' && note.zxid === zxid && where.node === node) found = note.txn;
  }
  return found;
}

/**
 * Yields each note with the history before it. A history is valid until the next one is taken, because they share their
 * lists.
 */
export function* historiesOf(notes: readonly NotedAt[], nodes: number): Generator<readonly [NaiveHistory, NotedAt]> {
  const before: NotedAt[] = [];
  const lists = <T>(): T[][] => Array.from({ length: nodes }, () => []);
  const history: NaiveHistory = {
    before,
    committed: [],
    committedAfter: [],
    established: [],
    trees: lists(),
    loading: lists(),
    incoming: Array.from({ length: nodes }, () => null),
    begun: Array.from({ length: nodes }, () => null),
    snapshots: [],
    logs: lists(),
    covered: Array.from({ length: nodes }, () => 0),
    uncommittedReplies: [],
    seen: [],
  };
  for (const noted of notes) {
    yield [{ ...history }, noted];
    const { note, where } = noted;
    if (where.node >= 0 && where.node < nodes) learnServer(history, before.slice(), note, where.node);
    else learnClient(history, note, sessionOfClient(before, where.node));
    before.push(noted);
    history.committedAfter.push(history.committed.length);
  }
}

export function sessionOfClient(before: readonly NotedAt[], node: number): string {
  return (
    last(
      before.flatMap(({ note, where }) =>
        note.type === 'client-session' && where.node === node ? [note.session] : [],
      ),
    ) ?? ''
  );
}

function learnServer(history: NaiveHistory, before: readonly NotedAt[], note: EventNote, node: number): void {
  const tree = history.trees[node]!;
  switch (note.type) {
    case 'delivered':
      if (note.via === 'recovery') history.loading[node]!.push(note.txn);
      else if (note.zxid > lastZxid(tree)) tree.push(note.txn);
      return;
    case 'committed': {
      const txn = broadcastBy(before, note.zxid, node);
      if (txn !== null && txn.zxid > lastZxid(history.committed)) history.committed.push(txn);
      return;
    }
    case 'established': {
      const isNewest = history.established.every(({ epoch }) => epoch < note.epoch);
      const agreed = common(tree, history.committed);
      if (isNewest && agreed === history.committed.length) {
        for (const txn of tree.slice(agreed)) if (txn.zxid > lastZxid(history.committed)) history.committed.push(txn);
      }

      history.established.push({ epoch: note.epoch, node, history: tree.slice() });
      history.seen = history.seen.filter((txn) => !includes(history.committed, txn));
      return;
    }
    case 'replied':
      if (common(tree, history.committed) < tree.length) {
        history.uncommittedReplies.push({
          session: note.session,
          xid: note.xid,
          txns: tree.slice(common(tree, history.committed)),
        });
      }
      return;
    case 'node-down':
      history.trees[node] = [];
      history.loading[node] = [];
      history.incoming[node] = null;
      history.begun[node] = null;
      return;
    case 'refused-to-start':
      history.loading[node] = [];
      return;
    case 'database-cleared':
      history.trees[node] = [];
      history.loading[node] = [];
      return;
    default:
      learnFiles(history, note, node);
  }
}

function learnFiles(history: NaiveHistory, note: EventNote, node: number): void {
  const tree = history.trees[node]!;
  switch (note.type) {
    case 'logged':
      history.logs[node]!.push(note.zxid);
      return;
    case 'append-failed':
      if (last(history.logs[node]!) === note.zxid) history.logs[node]!.pop();
      return;
    case 'truncated':
      history.logs[node] = cutAt(history.logs[node]!, note.zxid);
      history.covered[node] = Math.min(history.covered[node]!, note.zxid);
      return;
    case 'sync-plan':
      if (note.mode === 'SNAP') history.incoming[note.sid - 1] = tree.slice();
      return;
    case 'snapshot-installed': {
      history.trees[node] = upTo(history, (history.incoming[node] ?? []).slice(), note.zxid);
      return;
    }
    case 'snapshot-begun':
      history.begun[node] = { zxid: note.zxid, txns: upTo(history, tree.slice(), note.zxid) };
      return;
    case 'snapshot-done': {
      const begun = history.begun[node];
      history.snapshots.push({ node, zxid: note.zxid, txns: begun?.zxid === note.zxid ? begun.txns : tree.slice() });
      history.covered[node] = Math.max(history.covered[node]!, note.zxid);
      return;
    }
    case 'recovered': {
      const rebuilt = snapshotContent(history, node, note.snapshot).slice();
      for (const txn of history.loading[node]!) if (txn.zxid > lastZxid(rebuilt)) rebuilt.push(txn);
      history.trees[node] = rebuilt;
      history.loading[node] = [];
      history.covered[node] = Math.max(note.snapshot, 0);
      const end = note.replayed > 0 ? note.lastProcessedZxid : Math.max(note.snapshot, 0);
      history.logs[node] = note.replayed > 0 ? [end] : cutAt(history.logs[node]!, end);
      break;
    }
    default:
  }
}

/** Appends the committed transactions up to `zxid`, provided that `txns` is a prefix of the committed history. */
function upTo({ committed }: NaiveHistory, txns: Txn[], zxid: number): Txn[] {
  if (common(txns, committed) === txns.length) {
    for (const txn of committed.slice(txns.length)) if (txn.zxid <= zxid) txns.push(txn);
  }
  return txns;
}

/** Truncates a log after `end`. If that removes anything, the log counts as ending at `end`. */
function cutAt(log: readonly number[], end: number): number[] {
  const remaining = log.filter((zxid) => zxid <= end);
  return remaining.length < log.length && last(remaining) !== end ? [...remaining, end] : remaining;
}

export function snapshotContent(history: NaiveHistory, node: number, zxid: number): readonly Txn[] {
  const known = last(history.snapshots.filter((each) => each.node === node && each.zxid === zxid));
  return known?.txns ?? history.committed.filter((txn) => txn.zxid <= zxid);
}

function learnClient(history: NaiveHistory, note: EventNote, session: string): void {
  if (note.type !== 'client-returned' || note.zxid === -1 || note.session !== session) return;
  for (const reply of history.uncommittedReplies) {
    if (reply.session === session && reply.xid === note.xid) {
      history.seen.push(...reply.txns.filter((txn) => !includes(history.committed, txn)));
    }
  }
  history.uncommittedReplies = history.uncommittedReplies.filter(
    (reply) => reply.session !== session || reply.xid > note.xid,
  );
}
