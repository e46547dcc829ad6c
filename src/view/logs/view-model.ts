/** The Logs pane: a row for each server, and a column for each zxid or range of zxids. Its size doesn't depend on the logs' length. */
import { peek } from '../../base/parts.ts';
import { epochOf, type Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverAt, currentServers } from '../../ensemble/views.ts';
import { bodyOf, type TxnBody } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import type { Rejoin } from '../live/rejoins.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { committedUpTo } from '../record/commits.ts';
import type { EventLog } from '../record/event-log.ts';
import { lossesSinceWipe } from '../record/log-history.ts';
import { znodeChangesOf } from '../record/znode-changes.ts';
import { sessionOwnerName } from '../record/session-owners.ts';
import { findCurrentLeader } from '../stage/leader.ts';
import { foldColumns, type ZxidRange } from './collapse.ts';
import { findCellRepair, repairCuts, repairStatus, type CellRepair } from './repair.ts';
import { mostUpToDateLog, logStatuses, type LogStatus } from './status.ts';
import { isStored, splitIntoSegments, type LogCell, type LogSegment } from './segments.ts';
import { readServerLog, txnAt, type ServerLog } from './server-log.ts';

export interface LogsRequest {
  /** Number of columns that fit without scrolling. */
  readonly room: number;
  /** Most columns to return. The oldest are left out. */
  readonly limit: number;
  /** Zxids that start a new column, because the user unfolded a range. */
  readonly cuts: readonly Zxid[];
  /** Zxids that get their own column even if no log has them. */
  readonly pinned: readonly Zxid[];
}

export interface TxnSummary {
  readonly type: TxnBody['type'];
  readonly client: string;
  /** The first few znodes that the transaction changes. */
  readonly paths: readonly string[];
  /** Start of the data that it writes to the first znode. */
  readonly data: string;
}

export interface LogColumn extends ZxidRange {
  readonly epoch: number;
  /** Null for a range of several zxids. */
  readonly txn: TxnSummary | null;
  /** Whether it's committed and every server that is up has applied it. */
  readonly isSettled: boolean;
  /** Whether servers have different transactions here, of which `txn` is only one. */
  readonly isConflict: boolean;
}

export interface LogRowCell extends LogCell {
  readonly repair?: CellRepair;
}

export interface LogRow {
  readonly node: number;
  readonly name: string;
  readonly role: 'leader' | 'follower' | 'observer' | 'looking' | 'starting' | 'paused' | 'down';
  /** Name of the server that a looking server votes for; otherwise ''. */
  readonly vote: string;
  readonly cells: readonly LogRowCell[];
  readonly remark: LogStatus | null;
}

export interface LogViewModel {
  readonly columns: readonly LogColumn[];
  readonly rows: readonly LogRow[];
  /** Consecutive columns of one epoch. `leader` is '' if the epoch began before this run. */
  readonly epochs: readonly { readonly epoch: number; readonly leader: string; readonly columns: number }[];
  /** Number of columns left out before the first. */
  readonly earlier: number;
  /** Set while a server rejoins. Its story is about the first `columns`, and its log agreed with the leader's in the first `agreed`. */
  readonly repair: { readonly columns: number; readonly agreed: number; readonly isOver: boolean } | null;
}

const ROLES = { LEADING: 'leader', FOLLOWING: 'follower', OBSERVING: 'observer', LOOKING: 'looking' } as const;
const RECENT_COLUMNS_MAX = 5;
const READABLE_PER_SECOND = 5;
const RATE_WINDOW_S = 2;
const PATHS_MAX = 20;
const DATA_MAX = 40;

export function logViewModel(
  ensemble: Ensemble,
  eventLog: EventLog,
  { room, limit, cuts, pinned }: LogsRequest,
  rejoins: readonly Rejoin[] = [],
): LogViewModel {
  const { events, nodes } = ensemble.world;
  const losses = lossesSinceWipe(eventLog.logs, events);
  const logs = currentServers(ensemble).map(({ node }) => readServerLog(ensemble, node, losses));
  const leader = findCurrentLeader(ensemble);
  const newest = logs.find(({ view }) => view.node === leader?.node) ?? newestOf(logs);
  if (newest === undefined) return { columns: [], rows: [], epochs: [], earlier: 0, repair: null };
  const comparison = { logs, newest, hasLeader: leader !== null, committed: committedUpTo(eventLog, events) };
  const segments = splitIntoSegments(comparison, pinned);
  const all = foldColumns(
    segments,
    [...cuts, ...pinned.flatMap((zxid) => [zxid, zxid + 1]), ...rejoins.flatMap((rejoin) => repairCuts(rejoin, room))],
    room,
    rejoins.length > 0 ? 0 : (newestColumnsMax(eventLog, ensemble) ?? room),
  );
  const shown = all.slice(-limit);
  const remarks = logStatuses(ensemble, comparison, segments);
  const epochs = [...new Set(shown.map(({ from }) => epochOf(from)))].map((epoch) => ({
    epoch,
    leader: nodes[eventLog.lanes.phases.find((phase) => phase.role === 'leader' && phase.epoch === epoch)?.node ?? -1]?.name ?? '',
    columns: shown.filter(({ from }) => epochOf(from) === epoch).length,
  }));
  const rows = logs.map((log, i) => ({
    node: log.view.node,
    name: log.view.name,
    role: roleOf(log),
    vote: roleOf(log) === 'looking' ? voteOf(ensemble, log.view.node) : '',
    cells: shown.flatMap(({ cells }) => cells[i] ?? []),
    remark: remarks[i] ?? null,
  }));
  return {
    columns: shown.map((segment) => columnOf(ensemble, [newest, ...logs], segment, logs)),
    rows: rows.map((row) => withRepair(row, shown, rejoins)),
    epochs,
    earlier: all.length - shown.length,
    repair: locateRepair(shown, rejoins),
  };
}

function withRepair(row: LogRow, columns: readonly ZxidRange[], rejoins: readonly Rejoin[]): LogRow {
  const rejoin = rejoins.find(({ report }) => report.node === row.node);
  if (rejoin === undefined) return row;

  const cells = row.cells.map((cell, i) => {
    const column = columns[i];
    const repair = column === undefined ? null : findCellRepair(rejoin, column.from, cell);
    return repair === null ? cell : { ...cell, repair };
  });
  const { remark } = row;
  const isWorse = (remark?.kind === 'diverged' && remark.how !== 'abandoned') || (remark?.kind === 'behind' && remark.isCutOff);
  return { ...row, cells, remark: isWorse ? remark : (repairStatus(rejoin) ?? remark) };
}

/** Among several servers, the line is where the first of the unrepaired logs stops agreeing. */
function locateRepair(columns: readonly ZxidRange[], rejoins: readonly Rejoin[]): LogViewModel['repair'] {
  if (rejoins.length === 0) return null;
  const open = rejoins.filter(({ isRepaired }) => !isRepaired);
  const agreed = Math.min(...(open.length > 0 ? open : rejoins).map(({ report }) => report.gap.agreed));
  const last = Math.max(...rejoins.flatMap(({ report: { gap } }) => [gap.last, ...gap.extra.map(({ to }) => to)]));
  const countUpTo = (zxid: Zxid): number => columns.filter(({ from }) => from <= zxid).length;
  return { columns: countUpTo(last), agreed: countUpTo(agreed), isOver: open.length === 0 };
}

/** Under background traffic, single transactions would scroll by too fast to read. Null for no limit. */
function newestColumnsMax({ entries, rows: { traffic } }: EventLog, { world: { events, now } }: Ensemble): number | null {
  if ((traffic.find(({ request }) => request?.end?.outcome === 'confirmed')?.event ?? Infinity) > events) return null;
  let commits = 0;
  for (let i = countUpToEvent(entries, events) - 1; (entries[i]?.at ?? -Infinity) > now - RATE_WINDOW_S * 1_000_000; i--) {
    if (entries[i]?.txn !== null) commits += 1;
    if (commits > READABLE_PER_SECOND * RATE_WINDOW_S + 1) return 0;
  }
  return RECENT_COLUMNS_MAX;
}

/** Among equal logs, an elected leader's is the one to compare with. */
function newestOf(logs: readonly ServerLog[]): ServerLog | undefined {
  const best = mostUpToDateLog(logs);
  const isEqual = ({ view }: ServerLog): boolean =>
    view.currentEpoch === best?.view.currentEpoch && view.lastLoggedZxid === best.view.lastLoggedZxid;
  return logs.find((log) => roleOf(log) === 'leader' && isEqual(log)) ?? best;
}

function roleOf({ view: { power, paused, state } }: ServerLog): LogRow['role'] {
  if (power === 'down' || power === 'off') return 'down';
  return paused ? 'paused' : power === 'starting' ? power : ROLES[state];
}

function voteOf(ensemble: Ensemble, node: number): string {
  const { stage, proposal } = peek(ensemble.world.parts, serverAt(ensemble, node).refs.election);
  return stage === 'idle' ? '' : (ensemble.servers.findLast(({ sid }) => sid === proposal.leader)?.name ?? '');
}

function columnOf(ensemble: Ensemble, sources: readonly ServerLog[], segment: LogSegment, logs: readonly ServerLog[]): LogColumn {
  const { from, to, cells, committed, isConflict } = segment;
  const [txn] = from === to ? sources.flatMap(({ runs, removed }) => txnAt(runs, from) ?? txnAt(removed, from) ?? []) : [];
  const isDone = (cell: LogCell, i: number): boolean =>
    !cell.isDiverged && (logs[i]?.view.power !== 'up' || (isStored(cell) && cell.applied && cell.storage !== 'logged'));
  return {
    from,
    to,
    epoch: epochOf(from),
    txn: txn === undefined ? null : summaryOf(ensemble, txn),
    isSettled: committed && cells.every(isDone),
    isConflict,
  };
}

function summaryOf(ensemble: Ensemble, txn: Txn): TxnSummary {
  const body = bodyOf(txn);
  const changes = znodeChangesOf(txn).slice(0, PATHS_MAX);
  const paths = changes.length === 0 && 'path' in body ? [body.path] : changes.map(({ path }) => path);
  return { type: body.type, client: sessionOwnerName(ensemble, txn.session), paths, data: (changes[0]?.text ?? '').slice(0, DATA_MAX) };
}
