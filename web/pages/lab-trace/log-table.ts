/** Decides what Logs shows at an event: each server's entries, those that it has just deleted, and one sentence. */
import { partitionsAfter, separates } from '../../../src/lab/trace/partitions.ts';
import { entryEpoch } from '../../../src/lab/trace/payloads.ts';
import type { TraceAction } from '../../../src/lab/trace/schema.ts';
import { latestLeader, serverStatesAfter, type ServerState } from '../../../src/lab/trace/server-state.ts';
import { isSameEntry } from '../../../src/lab/trace/story/copies.ts';
import { findStoredEntries, readDiskContents } from '../../../src/lab/trace/stored-entries.ts';
import { subjectOf } from '../../../src/lab/trace/arrivals.ts';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { deletedCountText, entryStatusText, epochTitle } from '../../text/trace.ts';

export interface LogEntry {
  readonly status: 'applied' | 'stored' | 'deleted';
  readonly value: unknown;
  readonly epoch: number | null;
  /** The event that gave it this status. */
  readonly event: number;
  readonly action?: TraceAction;
}

interface LogRow {
  readonly server: ServerState;
  readonly isLeader: boolean;
  /** A partition separates servers whose sides differ. */
  readonly side: number;
  readonly stored: ReadonlyMap<number, { readonly value: unknown; readonly event: number }>;
  /** What its latest step deleted. */
  readonly deleted: ReadonlyMap<number, LogEntry>;
}

interface LogTable {
  /** The servers on each side of a partition stand together. */
  readonly rows: readonly LogRow[];
  /** `epoch` is null unless all of the column's entries name the same one. */
  readonly columns: readonly { readonly index: number; readonly epoch: number | null }[];
  readonly epochs: readonly { readonly first: number; readonly span: number; readonly title: string }[];
  readonly deletions: string;
  readonly sentence: string;
}

const COLUMNS_MIN = 3;

export function buildLogTable(run: TracedRun, event: number, columnsMax: number): LogTable {
  const rows = listLogRows(run, event);
  const lastStored = rows
    .flatMap(({ stored, deleted }) => [...stored.keys(), ...deleted.keys()])
    .reduce((a, b) => Math.max(a, b), 0);
  const newest = Math.max(lastStored, ...rows.map(({ server }) => server.applied));

  const justDeleted = rows.flatMap(({ deleted }) => [...deleted]).find(([, entry]) => entry.event === event)?.[0];
  const isStep = run.story.rows.some((row) => row.event === event && row.level === 'steps');
  const focus = Math.min(newest, (isStep ? run.story.verdict?.index : null) ?? justDeleted ?? newest);

  const length = Math.max(COLUMNS_MIN, Math.min(columnsMax, newest));
  const first = Math.max(1, Math.min(newest - length + 1, focus - 1));
  const columns = Array.from({ length }, (_, i) => ({ index: first + i, epoch: sharedEpoch(rows, first + i) }));

  const deletions = rows.flatMap(({ server, deleted }) =>
    deleted.size === 0 ? [] : [deletedCountText(server.name, deleted.size)],
  );
  return {
    rows,
    columns,
    epochs: groupByEpoch(run, event, columns),
    deletions: deletions.join(' '),
    sentence: describeEntry(rows, focus),
  };
}

/** Returns a server's entry at an index, after the one that it has just deleted there. */
export function entriesAt(row: LogRow, index: number): LogEntry[] {
  const deleted = row.deleted.get(index);
  const kept = row.stored.get(index);
  const stored = kept === undefined ? [] : [{ ...kept, status: 'stored', epoch: entryEpoch(kept.value) } as const];
  const applied = row.server.entries.get(index);
  const isAppliedDeleted = deleted !== undefined && applied !== undefined && applied.event < deleted.event;
  const gone = deleted === undefined ? [] : [deleted];
  if (applied === undefined || isAppliedDeleted) return [...gone, ...stored];

  // A program may apply only the command, and keep its term on the disk.
  const value = applied.action.entry;
  const isStored = kept !== undefined && isSameEntry(kept.value, value);
  return [
    ...gone,
    { ...applied, status: 'applied', value, epoch: entryEpoch(value) ?? (isStored ? entryEpoch(kept.value) : null) },
  ];
}

function listLogRows(run: TracedRun, event: number): LogRow[] {
  const servers = serverStatesAfter(run, event);
  const leadingEpoch = latestLeader(servers)?.epoch;
  const partitions = partitionsAfter(run.events, event);

  const rows = servers.map((server) => ({
    server,
    isLeader: server.epoch === leadingEpoch,
    side: servers.findIndex(({ name }) => !partitions.some((each) => separates(each, name, server.name))),
    stored: findStoredEntries(server),
    deleted: findDeleted(run, server.name, event),
  }));

  return rows.toSorted((a, b) => a.side - b.side);
}

function findDeleted({ story, events }: TracedRun, server: string, cursor: number): LogRow['deleted'] {
  const latest = story.rows.findLast(({ event }) => event <= cursor && subjectOf(events[event - 1]) === server);
  return new Map(
    latest?.deleted.map(({ index, value }) => [
      index,
      { status: 'deleted', value, epoch: entryEpoch(value), event: latest.event },
    ]),
  );
}

function sharedEpoch(rows: readonly LogRow[], index: number): number | null {
  const [first = null, ...others] = rows.flatMap((row) => entriesAt(row, index)).map(({ epoch }) => epoch);
  return others.every((epoch) => epoch === first) ? first : null;
}

function groupByEpoch({ events }: TracedRun, cursor: number, columns: LogTable['columns']): LogTable['epochs'] {
  const leadersOf = (epoch: number): string[] => {
    const wins = events
      .slice(0, cursor)
      .filter(({ actions }) => actions.some((action) => action.do === 'lead' && action.epoch === epoch));
    return [...new Set(wins.map(subjectOf))];
  };

  const starts = [...columns.entries()].filter(([i, { epoch }]) => epoch !== columns[i - 1]?.epoch);
  return starts.map(([start, { index, epoch }], i) => {
    const span = (starts[i + 1]?.[0] ?? columns.length) - start;
    // A single column has no room for the leader.
    return { first: index, span, title: epoch === null ? '' : epochTitle(epoch, span > 1 ? leadersOf(epoch) : []) };
  });
}

function describeEntry(rows: readonly LogRow[], index: number): string {
  const applied = rows.flatMap(({ server }) => server.entries.get(index) ?? []).map(({ action }) => action.entry);
  const stored = rows.flatMap((row) => row.stored.get(index) ?? []).map(({ value }) => value);
  const appliers = rows.filter(({ server }) => server.applied >= index).map(({ server }) => server.name);
  if (index === 0 || appliers.length + stored.length === 0) return '';

  const differ = (values: readonly unknown[]): boolean => values.some((value) => !isSameEntry(value, values[0]));
  // A server that lacks the entry may have it in a snapshot, or in a layout that we can't read.
  const mayHide = ({ server }: LogRow): boolean => {
    const { log, snapshotIndex } = readDiskContents(server);
    const [firstIndex = 1] = log?.keys() ?? [];
    return log === null || (!log.has(index) && index <= (snapshotIndex ?? firstIndex - 1));
  };

  const storers = stored.length === 0 || rows.some(mayHide) ? null : stored.length;
  return entryStatusText({
    index,
    appliers: appliers.toSorted(),
    storers,
    servers: rows.length,
    isDisputed: differ([...applied, ...stored]) || differ(stored),
  });
}
