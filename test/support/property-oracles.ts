// Slow reference implementations of the properties. Each decides whether a note violates the property by scanning all
// earlier notes.

import { counterOf, epochOf, makeZxid } from '../../src/base/zxid.ts';
import { classifyTxn, forEachZnodeChange } from '../../src/ensemble/txn-view.ts';
import type { PropertyId } from '../../src/properties/catalog.ts';
import { isSameTxn, type Txn } from '../../src/properties/fact.ts';
import { doesEndedSessionAct } from './ended-session-oracle.ts';
import { isExpiredAlive, livenessOf } from './liveness-oracle.ts';
import {
  broadcastBy,
  changesIn,
  common,
  historiesOf,
  includes,
  last,
  lastZxid,
  sessionOfClient,
  snapshotContent,
  type Change,
  type NaiveHistory,
  type NotedAt,
} from './naive-history.ts';
import { recipeOracles } from './recipe-oracles.ts';
import { watchOracles } from './watch-oracles.ts';

type Oracle = (history: NaiveHistory, noted: NotedAt) => boolean;

/** Returns the event of the first violation of each property. Properties that hold are absent. */
export function firstEvents(notes: readonly NotedAt[], nodes: number, withinUs: number): Map<PropertyId, number> {
  const found = new Map<PropertyId, number>();
  for (const [history, noted] of historiesOf(notes, nodes)) {
    for (const [id, oracle] of Object.entries(ORACLES) as [PropertyId, Oracle][]) {
      if (!found.has(id) && oracle(history, noted)) found.set(id, noted.where.event);
    }
  }

  const { event, stableAt } = livenessOf(notes, nodes, withinUs);
  if (event !== null) found.set('I-LIVE', event);
  const expired = notes.findIndex((_, i) => isExpiredAlive(notes.slice(0, i + 1), nodes, stableAt[i] ?? -1));
  if (expired !== -1) found.set('I-EXP', notes[expired]!.where.event);
  return found;
}

function predecessor(history: NaiveHistory, zxid: number): number | null {
  if (counterOf(zxid) > 1) return zxid - 1;
  const known = history.established.find(({ epoch }) => epoch === epochOf(zxid));
  return known === undefined ? null : lastZxid(known.history);
}

function breaksChain(history: NaiveHistory, zxid: number, before: number, snapshot: number): boolean {
  const expected = predecessor(history, zxid);
  if (expected === null || expected === before) return false;

  const isHole = expected > before && expected > snapshot;
  const isStranger = before > expected && before > snapshot;
  return isHole || isStranger;
}

/** Returns the newest value that `pick` extracts from a server's notes, or undefined. */
function latest<T>(
  { before }: NaiveHistory,
  node: number,
  pick: (note: NotedAt['note']) => T | undefined,
): T | undefined {
  return last(
    before.flatMap(({ note, where }) => (where.node === node && pick(note) !== undefined ? [pick(note)!] : [])),
  );
}

const currentEpoch = (history: NaiveHistory, node: number): number =>
  latest(history, node, (note) => (note.type === 'current-epoch' ? note.epoch : undefined)) ?? -1;

const stateOf = (history: NaiveHistory, node: number): string =>
  latest(history, node, (note) =>
    note.type === 'state' ? note.state : note.type === 'node-down' ? 'LOOKING' : undefined,
  ) ?? 'LOOKING';

function isAmongCommitted(history: NaiveHistory, txn: Txn): boolean {
  return includes(history.committed, txn);
}

function hasDiverged({ trees, committed }: NaiveHistory, node: number): boolean {
  const tree = trees[node]!;
  const agreed = common(tree, committed);
  return agreed < tree.length && agreed < committed.length;
}

/** Returns the paths of sequential nodes whose number is higher than the number of earlier siblings. */
function aheadIn(committed: readonly Txn[]): string[] {
  const changes = committed.flatMap((txn) => changesIn(committed, txn));
  return changes.flatMap(({ change, path }, i) => {
    const parent = path.slice(0, path.lastIndexOf('/'));
    const since = changes.slice(0, i).findLastIndex((each) => each.change === 'delete' && each.path === parent);
    const made = changes
      .slice(since + 1, i)
      .filter((each) => isCreate(each) && each.path.slice(0, each.path.lastIndexOf('/')) === parent);
    return isCreate({ change }) && /\d{10}$/.test(path) && Number(path.slice(-10)) > made.length ? [path] : [];
  });
}

const isCreate = ({ change }: Pick<Change, 'change'>): boolean => change.startsWith('create');

/** Whether the transaction deletes a node that has children. */
function orphans(committed: readonly Txn[], txn: Txn): boolean {
  const before = committed.slice(0, committed.indexOf(txn)).flatMap((each) => changesIn(committed, each));
  const own = changesIn(committed, txn);
  return own.some(({ change, path }, i) => {
    const earlier = [...before, ...own.slice(0, i)];
    const since = earlier.findLastIndex((each) => each.change === 'delete' && each.path === path);
    const children = earlier.slice(since + 1).filter((each) => each.path.slice(0, each.path.lastIndexOf('/')) === path);
    return (
      change === 'delete' &&
      children.reduce((sum, each) => sum + (isCreate(each) ? 1 : each.change === 'delete' ? -1 : 0), 0) > 0
    );
  });
}

const digestOf = (history: NaiveHistory, node: number): { readonly zxid: number; readonly digest: string } =>
  latest(history, node, (note) => (note.type === 'digest' ? note : undefined)) ?? { zxid: -1, digest: '' };

/**
 * Reference implementations by property. I-LIVE and I-EXP have theirs in liveness-oracle.ts, I-LIN and I-SYNC in
 * linearizability-oracle.ts. I-DUR reads disks.
 */
const ORACLES: Readonly<
  Record<
    Exclude<
      PropertyId,
      | 'I-LIVE'
      | 'I-EXP'
      | 'I-LIN'
      | 'I-SYNC'
      | 'I-DUR'
      | 'I-REF'
      | 'I-CAUSE'
      | 'I-RULE'
      | 'I-SPEC'
      | 'I-WORK'
      | 'I-APP'
      | 'I-TIME'
      | 'I-STUCK'
      | 'I-LEASE'
      | 'I-PREM'
    >,
    Oracle
  >
> = {
  ...watchOracles,
  ...recipeOracles,

  'I-LEAD': ({ before }, { note }) =>
    note.type === 'established' &&
    before.some((each) => each.note.type === 'established' && each.note.epoch === note.epoch),

  'I-CFG': (history, { note, where: { node } }) => {
    if (note.type === 'reconfig-committed') return new Set(note.acks).size < 2;
    if (note.type === 'reconfig-applied') return note.version < note.zxid;
    if (note.type !== 'config-activated') return false;

    const { version, members } = note;
    const earlier = history.before.flatMap((each) =>
      each.note.type === 'config-activated' && each.note.version === version ? [each.note] : [],
    );
    if (earlier.length > 0) return earlier.some((each) => each.members.join() !== members.join());

    const phase = latest(history, node, (each) => (each.type === 'zab-state' ? each.zabState : undefined));
    // These histories propose no configurations, so a new leader can only number the initial one.
    const isInitial = counterOf(version) === 0 && epochOf(version) <= currentEpoch(history, node);
    const isCompleted = isInitial && stateOf(history, node) === 'LEADING' && phase !== 'BROADCAST';

    // Version 0 is the configuration that the servers were started with.
    return version !== 0 && !isCompleted && !history.committed.some(({ zxid }) => zxid === version);
  },

  'I-INT': ({ before }, { note }) =>
    note.type === 'delivered' &&
    !before.some((each) => each.note.type === 'broadcast' && isSameTxn(each.note.txn, note.txn)),

  'I-AGR': (history, { note, where: { node } }) => {
    if (note.type === 'serving') return hasDiverged(history, node);
    if (note.type !== 'delivered' || note.via !== 'commit') return false;

    const tree = history.trees[node]!;
    if (common(tree, history.committed) < tree.length) return hasDiverged(history, node);

    const next = history.committed[tree.length];
    return next !== undefined && note.zxid > lastZxid(tree) && !isSameTxn(next, note.txn);
  },

  'I-LOSS': ({ before, established, committed, trees, seen }, { note, where: { node } }) => {
    const newest = Math.max(-1, ...established.map(({ epoch }) => epoch));
    if (note.type === 'committed') {
      const txn = broadcastBy(before, note.zxid, node);
      return txn !== null && epochOf(note.zxid) < newest && !includes(committed, txn);
    }

    if (note.type !== 'established') return false;
    const tree = trees[node]!;
    const agreed = common(tree, committed);
    if (note.epoch > newest) return agreed < committed.length || seen.some((txn) => !includes(tree, txn));

    // Wiped servers count their epochs from 1 again.
    if (tree.length === 0 && committed.length > 0 && established.some(({ epoch }) => epoch === note.epoch)) return true;
    if (agreed < committed.filter(({ zxid }) => zxid <= makeZxid(note.epoch, 0)).length) return true;

    const later = established.filter(({ epoch }) => epoch > note.epoch).sort((a, b) => a.epoch - b.epoch)[0];
    return later !== undefined && (agreed < tree.length || agreed > common(later.history, committed));
  },

  'I-UNC': (history, { note, where: { node } }) => {
    if (note.type !== 'watch-fired' && (note.type !== 'replied' || note.operation.op === 'ping')) return false;
    const tree = history.trees[node]!;
    return common(tree, history.committed) < tree.length;
  },

  'I-PO': (history, { note, where: { node } }) => {
    const mine = (type: 'broadcast' | 'committed'): number =>
      Math.max(
        0,
        ...history.before.flatMap((each) =>
          each.note.type === type && each.where.node === node ? [each.note.zxid] : [],
        ),
      );

    if (note.type === 'broadcast') {
      const epoch = epochOf(note.zxid);
      const before = mine('broadcast');
      if (epoch < currentEpoch(history, node) || epoch < epochOf(before)) return false;
      if (epoch > currentEpoch(history, node)) return true;
      if (epoch === epochOf(before)) return note.zxid !== before + 1;
      if (counterOf(note.zxid) !== 1) return true;
      return (
        common(history.trees[node]!, history.committed) <
        history.committed.filter(({ zxid }) => zxid <= makeZxid(epoch, 0)).length
      );
    }

    if (note.type === 'committed') {
      const before = mine('committed');
      return epochOf(note.zxid) === epochOf(before) ? note.zxid !== before + 1 : counterOf(note.zxid) !== 1;
    }

    if (note.type !== 'delivered' || (note.via !== 'commit' && note.via !== 'sync')) return false;
    const tree = history.trees[node]!;
    const before = lastZxid(tree);
    if (note.zxid <= before) return note.via === 'commit';
    if (epochOf(note.zxid) === epochOf(before) ? note.zxid !== before + 1 : counterOf(note.zxid) !== 1) return true;

    const newest = Math.max(
      -1,
      ...history.before.flatMap((each) => (each.note.type === 'broadcast' ? [epochOf(each.note.zxid)] : [])),
    );
    if (note.via === 'sync' || epochOf(note.zxid) >= newest) return false;

    const next = history.committed[tree.length];
    return common(tree, history.committed) < tree.length || next === undefined || !isSameTxn(next, note.txn);
  },

  'I-LOG': (history, { note, where: { node } }) => {
    if (note.type !== 'logged') return false;
    const before = last(history.logs[node]!) ?? 0;
    if (note.zxid === before + 1) return false;
    return note.zxid <= before || breaksChain(history, note.zxid, before, history.covered[node]!);
  },

  'I-DIG': (history, { note, where: { node } }) => {
    if (note.type !== 'delivered' || (note.via !== 'commit' && note.via !== 'sync')) return false;
    const own = digestOf(history, node);
    return own.zxid === note.zxid && own.digest !== note.txn.digest;
  },

  'I-REC': (history, { note, where: { node } }) => {
    if (note.type !== 'recovered') return false;
    const content = snapshotContent(history, node, note.snapshot);
    const loading = history.loading[node]!;
    let before = lastZxid(content);
    for (const { zxid } of loading) {
      if (zxid <= before || breaksChain(history, zxid, before, note.snapshot)) return true;
      before = zxid;
    }

    const epoch = currentEpoch(history, node);
    const uncommitted = [...content.slice(common(content, history.committed)), ...loading].filter(
      (txn) => !isAmongCommitted(history, txn),
    );
    if (
      history.established.some((each) => each.epoch === epoch) &&
      uncommitted.some(({ zxid }) => epochOf(zxid) < epoch)
    ) {
      return true;
    }

    const own = digestOf(history, node);
    const broadcast = history.before.flatMap((each) =>
      each.note.type === 'broadcast' && each.note.zxid === before ? [each.note.txn] : [],
    );
    return broadcast[0] !== undefined && own.zxid === before && own.digest !== broadcast[0].digest;
  },

  'I-CODE': (history, { note, where: { node } }) => {
    if (note.type === 'bad') return true;
    if (note.type !== 'serving' || stateOf(history, node) !== 'FOLLOWING') return false;

    const acked = latest(history, node, (each) => (each.type === 'learner-acked-newleader' ? each.epoch : undefined));
    const known = history.established.find(({ epoch }) => epoch === acked);
    const tree = history.trees[node]!;
    const agreed = common(tree, history.committed);
    return known !== undefined && agreed === tree.length && agreed < common(known.history, history.committed);
  },

  'I-FIFO': (history, { note, where: { node } }) => {
    const { before } = history;
    if (note.type === 'replied') {
      const since = before.findLastIndex(
        (each) =>
          each.note.type === 'session-attached' && each.note.session === note.session && each.where.node === node,
      );
      const earlier = before.slice(since + 1).filter((each) => each.where.node === node);
      return (
        note.xid > 0 &&
        before.some((each) => each.note.type === 'client-session' && each.note.session === note.session) &&
        earlier.some(
          (each) => each.note.type === 'replied' && each.note.session === note.session && each.note.xid >= note.xid,
        )
      );
    }

    if (note.type === 'client-returned') {
      if (note.zxid === -1 || sessionOfClient(before, node) !== note.session) return false;
      return before.some(
        (each) =>
          each.where.node === node &&
          each.note.type === 'client-returned' &&
          each.note.zxid !== -1 &&
          each.note.session === note.session &&
          each.note.xid >= note.xid,
      );
    }

    const txn = note.type === 'committed' ? broadcastBy(before, note.zxid, node) : null;
    if (txn === null || classifyTxn(txn) !== 'changes-nodes') return false;

    const isSimulated = before.some((each) => each.note.type === 'client-session' && each.note.session === txn.session);
    const writes = history.committed.filter(
      (each) => each.session === txn.session && classifyTxn(each) === 'changes-nodes',
    );
    return isSimulated && txn.cxid <= (last(writes)?.cxid ?? 0);
  },

  'I-MONO': ({ before }, { note, where: { node } }) => {
    if (note.type !== 'client-returned' || note.zxid === -1 || sessionOfClient(before, node) !== note.session) {
      return false;
    }
    return before.some(
      (each) =>
        each.where.node === node &&
        each.note.type === 'client-returned' &&
        each.note.session === note.session &&
        each.note.zxid > note.zxid,
    );
  },

  'I-TREE': ({ committed }, { note }) => {
    const isTaken = (path: string): boolean => aheadIn(committed).some((each) => each.slice(0, -10) === path);
    if (note.type === 'replied' && note.error === 'NODEEXISTS') {
      return (
        note.operation.op === 'create' && note.operation.mode.endsWith('SEQUENTIAL') && !isTaken(note.operation.path)
      );
    }
    const looks = note.type === 'delivered' && note.via !== 'recovery' && note.txn.body.type !== 'setData';
    return looks && committed.some((txn) => orphans(committed, txn));
  },

  'I-EPH': ({ before, committed }, { note, where: { node } }) => {
    if (note.type === 'session-closed') {
      const txn = committed.find(({ zxid }) => zxid === note.zxid);
      if (txn === undefined) return false;
      const own = changesIn(committed, txn).map(({ path }) => path);
      return note.deleted.some((path) => !own.includes(path));
    }

    const txn = note.type === 'committed' ? broadcastBy(before, note.zxid, node) : null;
    if (txn === null || includes(committed, txn)) return false;

    let makesEphemeral = false;
    forEachZnodeChange(txn, null, (_, change) => {
      if (change === 'create-ephemeral') makesEphemeral = true;
    });

    const own = committed.filter(({ session }) => session === txn.session);
    const opened = own.findLastIndex((each) => classifyTxn(each) === 'opens-session');
    return makesEphemeral && own.findLastIndex((each) => classifyTxn(each) === 'closes-session') > opened;
  },

  'I-SESS': (history, { note, where }) => {
    if (doesEndedSessionAct(history, { note, where })) return true;

    const { node } = where;
    const { before, committed } = history;
    if (note.type === 'session-expired') return stateOf(history, node) !== 'LEADING' && note.isLate !== true;

    if (note.type === 'committed') {
      const txn = broadcastBy(before, note.zxid, node);
      if (txn === null || classifyTxn(txn) !== 'opens-session' || includes(committed, txn)) return false;
      return committed.some((each) => classifyTxn(each) === 'opens-session' && each.session === txn.session);
    }

    if (note.type !== 'replied' || note.txnZxid === -1 || note.error !== 'OK') return false;
    const moved = before.findLastIndex(
      (each) =>
        each.note.type === 'client-state' && each.note.state === 'CONNECTED' && each.note.session === note.session,
    );

    const at = before[moved];
    if (at === undefined || at.note.type !== 'client-state' || at.note.server === node) return false;

    const newestThen = Math.max(
      -1,
      ...before.slice(0, moved).flatMap((each) => (each.note.type === 'established' ? [each.note.epoch] : [])),
    );

    const made = before.find((each) => each.note.type === 'broadcast' && each.note.zxid === note.txnZxid);
    if (newestThen !== epochOf(note.txnZxid) || made === undefined || made.note.type !== 'broadcast') return false;
    return made.where.event > at.where.event && classifyTxn(made.note.txn) === 'changes-nodes';
  },

  'I-BOOT': (_, { note }) => note.type === 'refused-to-start',
};
