/**
 * The one record of what was proposed and committed. It can be rewound. The invariants keep their own, so that they
 * stay an independent check.
 */

import { notesOf } from '../../actions/note.ts';
import { counterOf, epochOf, makeZxid, type Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { logView, serverView } from '../../ensemble/views.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { countUpToEvent, entriesUpTo } from './binary-search.ts';

/** Something that a leader did. */
interface LeaderEvent {
  readonly event: number;
  readonly at: number;
  readonly node: number;
}

export interface Proposal extends LeaderEvent {
  readonly txn: Txn;
}

export interface CommittedTxn extends Proposal {
  /** Empty if a new leader committed it with the rest of its log, or if the server is standalone. */
  readonly acks: readonly number[];
}

/** A leader began with a history that ends before a committed transaction, as after wiping a quorum. */
export interface Rollback extends LeaderEvent {
  readonly history: Zxid;
}

/** Transactions that a log skips within one epoch. Only a bug leaves such a hole. */
interface Hole {
  readonly from: Zxid;
  readonly to: Zxid;
}

interface CommittedCounter {
  readonly event: number;
  readonly counter: number;
  /** Transactions below `counter` that aren't committed, because a leader was established without them. */
  readonly holes: readonly Hole[];
}

/** The latest commit of each epoch. */
export type CommittedCounters = ReadonlyMap<number, CommittedCounter>;

/** Every list is in event order. */
export interface CommitRecord {
  readonly proposals: Proposal[];
  readonly txns: CommittedTxn[];
  readonly rollbacks: Rollback[];
  /** An index by epoch. Unlike `txns`, it covers what was on the disks before the run. */
  readonly counters: Map<number, CommittedCounter[]>;
}

export function makeCommitRecord(): CommitRecord {
  return { proposals: [], txns: [], rollbacks: [], counters: new Map() };
}

export function commitRecordUpTo({ proposals, txns, rollbacks, counters }: CommitRecord, id: number): CommitRecord {
  return {
    proposals: entriesUpTo(proposals, id),
    txns: entriesUpTo(txns, id),
    rollbacks: entriesUpTo(rollbacks, id),
    counters: new Map([...counters].map(([epoch, known]) => [epoch, entriesUpTo(known, id)])),
  };
}

/** Records the latest event, and returns the transactions that it committed. */
export function recordCommits(commits: CommitRecord, ensemble: Ensemble): CommittedTxn[] {
  const { record } = ensemble.world;
  const { id: event, at, node } = record;
  const known = commits.txns.length;
  const isStandalone = ensemble.servers.length === 1;
  for (const note of notesOf(record)) {
    if (note.type === 'broadcast') commits.proposals.push({ event, at, node, txn: note.txn });
    else if (note.type === 'committed') {
      const txn = findProposed(commits, note.zxid);
      if (txn !== undefined) addTxn(commits, { event, at, node, txn, acks: note.acks });
      raiseCounter(commits, event, note.zxid);
    } else if (note.type === 'established') recordTakeover(commits, ensemble, note.history);
    else if (isStandalone && note.type === 'serving' && note.serving) {
      recordTakeover(commits, ensemble, serverView(ensemble, node).lastProcessedZxid);
    } else if (isStandalone && note.type === 'delivered' && note.via === 'commit') {
      addTxn(commits, { event, at, node, txn: note.txn, acks: [] });
      raiseCounter(commits, event, note.zxid);
    }
  }

  return commits.txns.slice(known);
}

/** Returns the commits up to event `id`. They include the histories with which leaders were established. */
export function committedUpTo({ commits }: { readonly commits: CommitRecord }, id: number): CommittedCounters {
  const committed = new Map<number, CommittedCounter>();
  for (const [epoch, known] of commits.counters) {
    const last = known[countUpToEvent(known, id) - 1];
    if (last !== undefined) committed.set(epoch, last);
  }
  return committed;
}

export function isCommitted(committed: CommittedCounters, zxid: Zxid): boolean {
  const { counter = 0, holes = [] } = committed.get(epochOf(zxid)) ?? {};
  return counterOf(zxid) <= counter && !holes.some(({ from, to }) => from <= zxid && zxid <= to);
}

/** Unlike `!isCommitted`, it's false for the epochs that ended before the run began, about which nothing is known. */
export function isUncommitted(committed: CommittedCounters, zxid: Zxid): boolean {
  return !isCommitted(committed, zxid) && [...committed.keys()].some((epoch) => epoch <= epochOf(zxid));
}

/** The rollback that undid this commit by event `id`; undefined if it still stands. */
export function findRollback(
  { rollbacks }: CommitRecord,
  { event, txn }: Proposal,
  id = Infinity,
): Rollback | undefined {
  return rollbacks.find((each) => each.event > event && each.event <= id && each.history < txn.zxid);
}

/** A new leader commits whatever its log holds. */
function recordTakeover(commits: CommitRecord, ensemble: Ensemble, history: Zxid): void {
  const { id: event, at, node } = ensemble.world.record;
  const last = commits.txns.findLast((each) => findRollback(commits, each) === undefined)?.txn.zxid ?? -1;
  if (history < last) commits.rollbacks.push({ event, at, node, history });
  const tail = logView(ensemble, node).filter(({ zxid }) => zxid > last && zxid <= history);
  for (const { zxid } of tail) {
    const txn = findProposed(commits, zxid);
    if (txn !== undefined) addTxn(commits, { event, at, node, txn, acks: [] });
  }

  raiseCounter(commits, event, history, tail);
}

function findProposed({ proposals }: CommitRecord, zxid: Zxid): Txn | undefined {
  return proposals.findLast(({ txn }) => txn.zxid === zxid)?.txn;
}

function addTxn({ txns }: CommitRecord, commit: CommittedTxn): void {
  const isNewest = commit.txn.zxid > (txns.at(-1)?.txn.zxid ?? -1);
  if (isNewest || !txns.some(({ txn }) => txn === commit.txn)) txns.push(commit);
}

/** `tail` is what a new leader has logged since the last commit. */
function raiseCounter(
  { counters }: CommitRecord,
  event: number,
  zxid: Zxid,
  tail: readonly Pick<Txn, 'zxid'>[] = [],
): void {
  if (zxid < 0) return;
  const [epoch, counter] = [epochOf(zxid), counterOf(zxid)];
  const known = counters.get(epoch) ?? [];
  if (known.length === 0) counters.set(epoch, known);
  const last = known.at(-1);
  if (counter <= (last?.counter ?? -1)) return;

  const holes = last?.holes ?? [];
  const added = last === undefined ? [] : findHoles(tail, makeZxid(epoch, last.counter));
  known.push({ event, counter, holes: added.length === 0 ? holes : [...holes, ...added] });
}

function findHoles(log: readonly Pick<Txn, 'zxid'>[], after: Zxid): Hole[] {
  const kept = log.filter(({ zxid }) => zxid > after && epochOf(zxid) === epochOf(after));
  return kept
    .map(({ zxid }, i) => ({ from: (kept[i - 1]?.zxid ?? after) + 1, to: zxid - 1 }))
    .filter(({ from, to }) => from <= to);
}
