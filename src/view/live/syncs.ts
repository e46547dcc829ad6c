/**
 * Follows each synchronization of a learner: what it reported, why the leader chose DIFF, TRUNC, or SNAP, and what the
 * learner discarded.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import { truncateText } from '../../base/text.ts';
import { epochOf, makeZxid, type Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { logView, processStatus, serverAt } from '../../ensemble/views.ts';
import { linkOf, otherSide } from '../../kernel/link-index.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { SyncMode } from '../../zookeeper/zab/note.ts';
import { isQuorumPacket, type QuorumPacket } from '../../zookeeper/zab/packet.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { newestSnapshot, readServerLog } from '../facts/server-log.ts';
import { isSuperseded } from '../facts/transactions.ts';
import { countZxids } from '../logs/collapse.ts';
import { findLogGap, type LearnerPair, type LogGap } from '../logs/gap.ts';
import { outstandingProposals } from '../logs/proposals.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { committedUpTo, isCommitted } from '../record/commits.ts';
import type { EventLog } from '../record/event-log.ts';
import { findLoggedTxn } from '../record/log-history.ts';
import { znodeChangesOf } from '../record/znode-changes.ts';
import { messageCategory } from '../stage/messages.ts';
import { findSyncOutcome, isHistoryOnDisk, type SyncOutcome } from './sync-outcome.ts';

/**
 * equal, behind: the learner's log is the leader's, or the start of it.
 * extra: it ends in a transaction that the leader's history lacks.
 * diverged: the same, but TRUNC would have to cross into another epoch.
 * unsafe: releases send a DIFF or a TRUNC, which `fixed` doesn't trust.
 * too-old: the leader can't replay its log from that far back.
 * mistaken: a DIFF or a TRUNC doesn't fit the logs, which takes a bug or a damaged disk.
 */
export type SyncReason =
  | 'equal'
  | 'behind'
  | 'extra'
  | 'diverged'
  | 'unsafe'
  | 'too-old'
  | 'forced'
  | 'mistaken'
  | 'unknown';

interface Discards {
  readonly discarded: readonly Zxid[];
  /** The clients whose writes to znodes were among them, and those znodes. */
  readonly clients: readonly string[];
  readonly paths: readonly string[];
  /** A leader that's cut off hears from no client, so it tries to expire their sessions. */
  readonly isOnlySessionEnds: boolean;
  /** Only a bug or a damaged disk makes a learner discard a committed transaction. */
  readonly hasLostCommit: boolean;
}

/** The learner's ACK of NEWLEADER, and its state when it sent that. */
export interface SyncEnd extends Discards {
  readonly event: number;
  readonly at: number;
  readonly outcome: SyncOutcome;
  readonly isOnDisk: boolean;
}

/** A learner's ACKEPOCH, which tells the leader where its log ends. */
export interface LogReport extends LearnerPair {
  readonly event: number;
  readonly at: number;
  /** Their connection. Each attempt has a new one. */
  readonly link: number;
  readonly leader: string;
  readonly learner: string;
  readonly lastZxid: Zxid;
  readonly gap: LogGap;
}

export interface ParcelEntry {
  readonly zxid: Zxid;
  /** The start of the data that it writes; '' for none. */
  readonly value: string;
}

/** What the leader sends before NEWLEADER. */
export interface Parcel {
  /** The zxid in the DIFF, TRUNC, or SNAP. */
  readonly header: ParcelEntry;
  /** The number of transactions that follow it, with the first and the last. */
  readonly count: number;
  readonly ends: readonly ParcelEntry[];
}

/** Its `event`, `at`, and `gap` are those of the moment in which the leader chose. */
export interface Sync extends LogReport {
  readonly mode: SyncMode;
  /** What ZooKeeper's releases send. */
  readonly releaseMode: SyncMode;
  readonly reason: SyncReason;
  /** The learner's newest snapshot beforehand. */
  readonly snapshot: Zxid;
  /** Committed transactions that follow a DIFF or a TRUNC. */
  readonly proposals: number;
  /** Those that still wait for acks, which the parcel has too. */
  readonly outstanding: number;
  readonly parcel: Parcel;
  /** The events that sent the first packet, NEWLEADER, and UPTODATE; each is null until then. */
  readonly sent: number | null;
  readonly sealed: number | null;
  readonly released: number | null;
  /** Null until the learner acks NEWLEADER. */
  readonly end: SyncEnd | null;
}

type PlanNote = Extract<EventNote, { readonly type: 'sync-plan' }>;

/** Limits the work per frame. */
export const RECENT_SYNCS_MAX = 200;
const VALUE_LENGTH_MAX = 10;
/** By the rule of `planSync` that applied. */
const SNAP_REASONS: Readonly<Record<string, SyncReason>> = {
  'SYNC-01': 'forced',
  'SYNC-06': 'too-old',
  'SYNC-07': 'too-old',
  'SYNC-08': 'too-old',
  'SYNC-09': 'diverged',
  'SYNC-17': 'unsafe',
};

/** Records the latest event, and returns the synchronization whose parcel, ACK, or UPTODATE it sent. */
export function recordSyncs(eventLog: EventLog, ensemble: Ensemble): Sync | null {
  const { reports, syncs } = eventLog.live;
  const { record } = ensemble.world;
  for (const note of notesOf(record)) {
    if (note.type === 'sync-plan') syncs.push(...plannedSync(ensemble, eventLog, note));
  }

  if (record.effect?.type !== 'send' || !isQuorumPacket(record.effect.packet)) return null;

  const { link, packet } = record.effect;
  if (packet.type === 'ACKEPOCH') reports.push(...describeReport(ensemble, eventLog, link, packet.zxid));
  if (['discovery', 'ping'].includes(messageCategory(packet))) return null;

  const index = syncs.findLastIndex((each) => each.link === link);
  const sync = syncs[index];
  if (sync?.released !== null) return null;

  const revised = { ...sync, ...describeSend(ensemble, eventLog, sync, packet) };
  syncs[index] = revised;
  return [revised.sent, revised.end?.event, revised.released].includes(record.id) ? revised : null;
}

function describeSend(ensemble: Ensemble, eventLog: EventLog, sync: Sync, packet: QuorumPacket): Partial<Sync> {
  const { id: event, at } = ensemble.world.record;
  const { parcel } = sync;
  if (packet.type === 'NEWLEADER') return { sealed: event };
  if (packet.type === 'UPTODATE') return { released: event };

  if (packet.type === 'DIFF' || packet.type === 'TRUNC' || packet.type === 'SNAP') {
    return { sent: event, parcel: { ...parcel, header: parcelEntry(eventLog, packet.zxid) } };
  }

  if ('txn' in packet && sync.sealed === null && packet.zxid > (parcel.ends.at(-1)?.zxid ?? 0)) {
    const ends = [...parcel.ends.slice(0, 1), { zxid: packet.zxid, value: valueOf(packet.txn) }];
    return { parcel: { ...parcel, count: parcel.count + 1, ends } };
  }

  if (packet.type !== 'ACK' || packet.zxid !== makeZxid(sync.epoch, 0) || sync.end !== null) return {};
  const outcome = findSyncOutcome(ensemble, committedUpTo(eventLog, event), sync);
  const isOnDisk = outcome !== 'differs' && isHistoryOnDisk(ensemble, sync.node, sync.gap.last);
  return { end: { event, at, outcome, isOnDisk, ...findDiscards(ensemble, eventLog, sync) } };
}

const valueOf = (txn: Txn): string => truncateText(znodeChangesOf(txn)[0]?.text ?? '', VALUE_LENGTH_MAX);

function parcelEntry({ logs }: EventLog, zxid: Zxid): ParcelEntry {
  const txn = findLoggedTxn(logs, zxid);
  return { zxid, value: txn === null ? '' : valueOf(txn) };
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
    if (link !== null && entry?.cause === id) {
      return { to: link.ends[otherSide(side)].node, zxid: entry.packet.zxid ?? 0, arrivesAt: entry.at };
    }
  }

  return null;
}

export function syncsUpTo(syncs: readonly Sync[], id: number, limit = Infinity): Sync[] {
  const count = countUpToEvent(syncs, id);
  const ifPast = (event: number | null): number | null => (event !== null && event <= id ? event : null);
  return syncs.slice(Math.max(0, count - limit), count).map((sync) => ({
    ...sync,
    sent: ifPast(sync.sent),
    sealed: ifPast(sync.sealed),
    released: ifPast(sync.released),
    end: sync.end !== null && sync.end.event <= id ? sync.end : null,
  }));
}

function describeReport(ensemble: Ensemble, eventLog: EventLog, link: number, lastZxid: Zxid): LogReport[] {
  const { world } = ensemble;
  const { id: event, at, node } = world.record;
  const { name, refs } = serverAt(ensemble, node);
  const { leader: sid, newEpoch: epoch } = peek(world.parts, refs.learner);
  const leader = ensemble.servers.findLast((each) => each.sid === sid);
  if (leader === undefined || processStatus(world, leader.node) !== 'up') return [];

  const pair = { node, leaderNode: leader.node, epoch };
  const gap = findLogGap(ensemble, committedUpTo(eventLog, event), pair);
  return [{ event, at, link, ...pair, leader: leader.name, learner: name, lastZxid, gap }];
}

function plannedSync(ensemble: Ensemble, eventLog: EventLog, note: PlanNote): Sync[] {
  const { id: event, at, node: leaderNode } = ensemble.world.record;
  const learner = ensemble.servers.findLast(({ sid }) => sid === note.sid);
  const report = eventLog.live.reports.findLast(
    (each) => each.node === learner?.node && each.leaderNode === leaderNode,
  );
  if (report === undefined) return [];

  const { mode, releaseMode = mode, proposals } = note;
  const gap = findLogGap(ensemble, committedUpTo(eventLog, event), report);
  const choice = {
    mode,
    releaseMode,
    reason: findReason(note, gap),
    proposals,
    outstanding: outstandingProposals(ensemble).find(({ node }) => node === leaderNode)?.proposals.length ?? 0,
    parcel: plannedParcel(ensemble, eventLog, note),
  };

  const snapshot = newestSnapshot(ensemble, report.node);
  return [{ ...report, event, at, gap, ...choice, snapshot, sent: null, sealed: null, released: null, end: null }];
}

/** The packets leave one by one, but the parcel has its label from the start. */
function plannedParcel(
  ensemble: Ensemble,
  eventLog: EventLog,
  { zxid, proposals, peerLastZxid, maxCommittedLog }: PlanNote,
): Parcel {
  const header = parcelEntry(eventLog, zxid);
  if (proposals === 0) return { header, count: 0, ends: [] };

  const { node } = ensemble.world.record;
  const { committedLog } = peek(ensemble.world.parts, serverAt(ensemble, node).refs.database);
  const first = committedLog.at(-proposals) ?? logView(ensemble, node).find((txn) => txn.zxid > peerLastZxid);
  const ends = new Set([first?.zxid ?? maxCommittedLog, maxCommittedLog]);
  return { header, count: proposals, ends: [...ends].map((end) => parcelEntry(eventLog, end)) };
}

function findReason(note: PlanNote, { extra, missing }: LogGap): SyncReason {
  const { mode, releaseMode, row, proposals, peerLastZxid, maxCommittedLog } = note;
  if (mode === 'TRUNC') return extra.length > 0 ? 'extra' : 'mistaken';
  if (mode === 'DIFF' && (extra.length > 0 || countZxids(missing) > proposals)) return 'mistaken';
  if (mode === 'DIFF') return proposals > 0 ? 'behind' : 'equal';
  if (row === 'SYNC-07' && releaseMode !== undefined) return 'unsafe';

  const reason = SNAP_REASONS[row] ?? 'unknown';
  return reason === 'too-old' && peerLastZxid > maxCommittedLog ? 'unknown' : reason;
}

/**
 * These are the cells that the Logs pane strikes out. A proposal of the leader's own epoch doesn't count, because it's
 * sent again.
 */
function findDiscards(ensemble: Ensemble, eventLog: EventLog, { node, event, epoch, mode, snapshot }: Sync): Discards {
  if (mode === 'DIFF') return { discarded: [], clients: [], paths: [], isOnlySessionEnds: false, hasLostCommit: false };
  const committed = committedUpTo(eventLog, ensemble.world.events);
  const { losses } = eventLog.logs;
  const log = readServerLog(ensemble, node, losses.slice(countUpToEvent(losses, event)));
  const isDiscarded = ({ zxid }: Txn): boolean =>
    mode === 'SNAP'
      ? isSuperseded(log, zxid, committed) && !isSuperseded({ snapshot }, zxid, committed)
      : epochOf(zxid) < epoch;

  const txns = (mode === 'SNAP' ? log.runs : log.removed).flatMap((run) => run.txns.filter(isDiscarded));
  const writes = txns.filter((txn) => bodyOf(txn).type !== 'closeSession' && znodeChangesOf(txn).length > 0);
  return {
    discarded: txns.map(({ zxid }) => zxid),
    clients: [
      ...new Set(
        writes.map(
          ({ session }) => ensemble.world.nodes[eventLog.sessionOwners.get(session) ?? -1]?.name ?? 'a client',
        ),
      ),
    ],
    paths: [...new Set(writes.flatMap((txn) => znodeChangesOf(txn).map(({ path }) => path)))],
    isOnlySessionEnds: txns.length > 0 && txns.every((txn) => bodyOf(txn).type === 'closeSession'),
    hasLostCommit: txns.some(({ zxid }) => isCommitted(committed, zxid)),
  };
}
