/**
 * Aligns all logs by zxid and cuts them into segments. Within a segment, nothing changes from one zxid to the next on
 * any server.
 */

import { epochOf, makeZxid, type Zxid } from '../../base/zxid.ts';
import { isCommitted, isUncommitted, type CommittedCounters } from '../record/commits.ts';
import { cellsKey } from './collapse.ts';
import { conflictingZxids, txnRunAt, type TxnRun, type ServerLog } from './server-log.ts';

export interface LogCell {
  /**
   * logged: only in the page cache. truncated, lost: removed by TRUNC or by a power loss. snapshot: not in the log, but
   * in a snapshot. obsolete: never committed, and superseded by a snapshot from a later leader.
   */
  readonly storage: TxnRun['storage'] | 'absent' | 'snapshot' | 'obsolete';
  readonly committed: boolean;
  readonly applied: boolean;
  /** Whether the newest history lacks this transaction or has a different one under its zxid. */
  readonly isDiverged: boolean;
}

/** abandoned: a later epoch began without it. unknown: it's from before this run, and no leader has taken it over. */
export type RecordFate = 'committed' | 'waiting' | 'abandoned' | 'unknown';

export interface LogSegment {
  readonly from: Zxid;
  readonly to: Zxid;
  /** One cell for each server. */
  readonly cells: readonly LogCell[];
  readonly fate: RecordFate;
  /** Whether it's committed, every server has it, and those that are running have applied it. */
  readonly isOnAll: boolean;
  /** Whether servers have different transactions under the same zxid. */
  readonly isConflict: boolean;
}

export interface LogComparison {
  readonly logs: readonly ServerLog[];
  /** The log with the newest history: the leader's, or else the one that would win an election. */
  readonly newest: ServerLog;
  readonly hasLeader: boolean;
  readonly committed: CommittedCounters;
}

export function isStored({ storage }: LogCell): boolean {
  return storage === 'logged' || storage === 'fsynced' || storage === 'snapshot';
}

/** A segment exists for every zxid that some log holds or has lost, and for every zxid in `pinned`. */
export function splitIntoSegments(comparison: LogComparison, pinned: readonly Zxid[]): LogSegment[] {
  const { logs, newest, committed } = comparison;
  const conflicts = logs.map((log) => new Set(log === newest ? [] : conflictingZxids(log, newest)));
  const edges = new Set<Zxid>();
  for (const { runs, removed, applied, snapshot } of logs) {
    for (const { from, txns } of [...runs, ...removed]) edges.add(from).add(from + txns.length);
    edges.add(applied + 1).add(snapshot + 1);
  }

  for (const [epoch, { counter }] of committed) edges.add(makeZxid(epoch, counter) + 1);
  for (const zxid of [...pinned, ...conflicts.flatMap((each) => [...each])]) edges.add(zxid).add(zxid + 1);
  const sorted = [...edges].sort((a, b) => a - b);
  const segments: LogSegment[] = [];
  for (const [i, from] of sorted.entries()) {
    const isKnown = logs.some(({ runs, removed }) => (txnRunAt(runs, from) ?? txnRunAt(removed, from)) !== undefined);
    if (!isKnown && !pinned.includes(from)) continue;

    const segment = { ...compareAt(comparison, from, conflicts), from, to: (sorted[i + 1] ?? from + 1) - 1 };
    const last = segments.at(-1);
    if (last?.to === from - 1 && last.fate === segment.fate && cellsKey(last.cells) === cellsKey(segment.cells)) {
      segments[segments.length - 1] = { ...last, to: segment.to };
    } else segments.push(segment);
  }

  return segments;
}

function compareAt(
  comparison: LogComparison,
  zxid: Zxid,
  conflicts: readonly ReadonlySet<Zxid>[],
): Omit<LogSegment, 'from' | 'to'> {
  const { logs, newest, hasLeader } = comparison;
  const isPast = epochOf(zxid) < newest.view.currentEpoch;
  const isInNewest = txnRunAt(newest.runs, zxid) !== undefined && !isSuperseded(newest, zxid, comparison.committed);

  // An established leader has committed its whole history, including what was logged before this run began.
  const committed = isCommitted(comparison.committed, zxid) || (hasLeader && isPast && isInNewest);
  const isAbandoned = isPast && !isInNewest && !(committed && zxid <= newest.snapshot);
  const cells = logs.map((log, i): LogCell => {
    const run = txnRunAt(log.runs, zxid);
    const applied = zxid <= log.applied;
    if (run === undefined && committed && zxid <= log.snapshot) {
      return { storage: 'snapshot', committed, applied, isDiverged: false };
    }

    if (run === undefined) {
      // A server can apply a write of its epoch before it has logged it.
      const isAhead = committed && epochOf(zxid) === log.view.currentEpoch && zxid > log.view.lastLoggedZxid;
      return { ...ABSENT, storage: txnRunAt(log.removed, zxid)?.storage ?? 'absent', applied: applied && isAhead };
    }

    if (!committed && isSuperseded(log, zxid, comparison.committed)) return { ...ABSENT, storage: 'obsolete' };
    return { storage: run.storage, committed, applied, isDiverged: isAbandoned || conflicts[i]?.has(zxid) === true };
  });

  const isOnAll =
    committed &&
    cells.every((cell, i) => isStored(cell) && !cell.isDiverged && (cell.applied || logs[i]?.view.power !== 'up'));
  let fate: RecordFate = 'unknown';
  if (committed) fate = 'committed';
  else if (isUncommitted(comparison.committed, zxid)) fate = isAbandoned ? 'abandoned' : 'waiting';
  return { cells, fate, isOnAll, isConflict: conflicts.some((each) => each.has(zxid)) };
}

const ABSENT: LogCell = { storage: 'absent', committed: false, applied: false, isDiverged: false };

/**
 * SNAP doesn't truncate the log, so uncommitted records of an earlier epoch can stay behind a snapshot. Recovery never
 * replays them.
 */
export function isSuperseded(
  { snapshot }: Pick<ServerLog, 'snapshot'>,
  zxid: Zxid,
  committed: CommittedCounters,
): boolean {
  return epochOf(zxid) < epochOf(snapshot) && isUncommitted(committed, zxid);
}
