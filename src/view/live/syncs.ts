/** Follows each synchronization of a learner: why the leader chose DIFF, TRUNC, or SNAP, and what the learner discarded. */
import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { epochOf, type Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverAt } from '../../ensemble/views.ts';
import { linkOf, otherSide } from '../../kernel/link-index.ts';
import type { SyncMode } from '../../zookeeper/zab/note.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { isSuperseded } from '../logs/segments.ts';
import { newestSnapshot, readServerLog } from '../logs/server-log.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { committedUpTo, isCommitted } from '../record/commits.ts';
import type { EventLog } from '../record/event-log.ts';
import { znodeChangesOf } from '../record/znode-changes.ts';

/**
 * equal, behind: the learner's log is the leader's, or the start of it.
 * extra: it ends in a transaction that the leader's history lacks.
 * diverged: the same, but TRUNC would have to cross into another epoch.
 * too-old: the leader can't replay its log from that far back.
 */
export type SyncReason = 'equal' | 'behind' | 'extra' | 'diverged' | 'unsafe' | 'too-old' | 'forced' | 'unknown';

export interface SyncEnd {
  readonly event: number;
  readonly discarded: readonly Zxid[];
  /** The clients whose writes to znodes were among them, and those znodes. */
  readonly clients: readonly string[];
  readonly paths: readonly string[];
  /** A leader that's cut off hears from no client, so it tries to expire their sessions. */
  readonly isOnlySessionEnds: boolean;
  /** Only a bug or a damaged disk makes a learner discard a committed transaction. */
  readonly hasLostCommit: boolean;
}

export interface Sync {
  /** The event in which the leader chose. */
  readonly event: number;
  readonly at: number;
  readonly leader: string;
  readonly epoch: number;
  readonly node: number;
  readonly learner: string;
  readonly mode: SyncMode;
  readonly reason: SyncReason;
  /** The learner's last zxid and its newest snapshot beforehand. */
  readonly lastZxid: Zxid;
  readonly snapshot: Zxid;
  /** Transactions that follow a DIFF or a TRUNC. */
  readonly proposals: number;
  /** The event that sent the first packet; null until then. */
  readonly sent: number | null;
  /** Null until the learner acks NEWLEADER. */
  readonly end: SyncEnd | null;
}

type PlanNote = Extract<EventNote, { readonly type: 'sync-plan' }>;

const SYNC_MODES: readonly string[] = ['DIFF', 'TRUNC', 'SNAP'];
/** By the rule of `planSync` that applied. */
const SNAP_REASONS: Readonly<Record<string, SyncReason>> = {
  'SYNC-01': 'forced',
  'SYNC-06': 'too-old',
  'SYNC-07': 'too-old',
  'SYNC-08': 'too-old',
  'SYNC-09': 'diverged',
  'SYNC-17': 'unsafe',
};

/** Records the latest event, and returns the synchronization that it sent or ended. */
export function recordSyncs(syncs: Sync[], ensemble: Ensemble, eventLog: EventLog): Sync | null {
  const { record } = ensemble.world;
  for (const note of notesOf(record)) {
    if (note.type === 'sync-plan') syncs.push(...plannedSync(ensemble, note));
    if (note.type === 'learner-acked-newleader')
      return revise(syncs, record.node, (sync) => ({ end: { event: record.id, ...findDiscards(ensemble, eventLog, sync) } }));
  }
  const sent = findSentPacket(ensemble, SYNC_MODES);
  return sent === null ? null : revise(syncs, sent.to, () => ({ sent: record.id }));
}

/** The packet that the latest event sent, if it has one of these types. A held one arrives at Infinity. */
export function findSentPacket(
  { world }: Ensemble,
  types: readonly string[],
): { readonly to: number; readonly zxid: Zxid; readonly arrivesAt: number } | null {
  const { effect, id } = world.record;
  if (effect?.type !== 'send' || !types.includes(effect.packet.type)) return null;
  const link = linkOf(world, effect.link);
  for (const side of [0, 1] as const) {
    const entry = link?.flows[side].queue.items.at(-1);
    if (link !== null && entry?.cause === id)
      return { to: link.ends[otherSide(side)].node, zxid: entry.packet.zxid ?? 0, arrivesAt: entry.at };
  }
  return null;
}

export function syncsUpTo(syncs: readonly Sync[], id: number, limit = Infinity): Sync[] {
  const count = countUpToEvent(syncs, id);
  return syncs.slice(Math.max(0, count - limit), count).map((sync) => ({
    ...sync,
    sent: sync.sent !== null && sync.sent <= id ? sync.sent : null,
    end: sync.end !== null && sync.end.event <= id ? sync.end : null,
  }));
}

function revise(syncs: Sync[], node: number, change: (sync: Sync) => Partial<Sync>): Sync | null {
  const index = syncs.findLastIndex((each) => each.node === node);
  const sync = syncs[index];
  if (sync?.end !== null) return null;
  return (syncs[index] = { ...sync, ...change(sync) });
}

function plannedSync(ensemble: Ensemble, note: PlanNote): Sync[] {
  const { record, parts } = ensemble.world;
  const leader = serverAt(ensemble, record.node);
  const learner = ensemble.servers.findLast(({ sid }) => sid === note.sid);
  if (learner === undefined) return [];
  const { mode, proposals, peerLastZxid: lastZxid } = note;
  const who = { leader: leader.name, epoch: peek(parts, leader.refs.leader).epoch, node: learner.node, learner: learner.name };
  const snapshot = newestSnapshot(ensemble, learner.node);
  return [
    { event: record.id, at: record.at, ...who, mode, reason: findReason(note), lastZxid, snapshot, proposals, sent: null, end: null },
  ];
}

function findReason({ mode, row, proposals, peerLastZxid, maxCommittedLog }: PlanNote): SyncReason {
  if (mode === 'TRUNC') return 'extra';
  if (mode === 'DIFF') return proposals > 0 ? 'behind' : 'equal';
  const reason = SNAP_REASONS[row] ?? 'unknown';
  return reason === 'too-old' && peerLastZxid > maxCommittedLog ? 'unknown' : reason;
}

/** These are the cells that the Logs pane strikes out. A proposal of the leader's own epoch doesn't count, because it's sent again. */
function findDiscards(ensemble: Ensemble, eventLog: EventLog, { node, event, epoch, mode, snapshot }: Sync): Omit<SyncEnd, 'event'> {
  if (mode === 'DIFF') return { discarded: [], clients: [], paths: [], isOnlySessionEnds: false, hasLostCommit: false };
  const committed = committedUpTo(eventLog, ensemble.world.events);
  const { losses } = eventLog.logs;
  const log = readServerLog(ensemble, node, losses.slice(countUpToEvent(losses, event)));
  const isDiscarded = ({ zxid }: Txn): boolean =>
    mode === 'SNAP' ? isSuperseded(log, zxid, committed) && !isSuperseded({ snapshot }, zxid, committed) : epochOf(zxid) < epoch;
  const txns = (mode === 'SNAP' ? log.runs : log.removed).flatMap((run) => run.txns.filter(isDiscarded));
  const writes = txns.filter((txn) => bodyOf(txn).type !== 'closeSession' && znodeChangesOf(txn).length > 0);
  return {
    discarded: txns.map(({ zxid }) => zxid),
    clients: [...new Set(writes.map(({ session }) => ensemble.world.nodes[eventLog.sessionOwners.get(session) ?? -1]?.name ?? 'a client'))],
    paths: [...new Set(writes.flatMap((txn) => znodeChangesOf(txn).map(({ path }) => path)))],
    isOnlySessionEnds: txns.length > 0 && txns.every((txn) => bodyOf(txn).type === 'closeSession'),
    hasLostCommit: txns.some(({ zxid }) => isCommitted(committed, zxid)),
  };
}
