/** Reads the log that a student's server has stored. An unfamiliar layout gives no entries. */

import { isRecord } from '../../scenario/yaml-text.ts';
import { baseOf, decodeValue, diskFields, isLogPath, isSnapshotIndex, itemsAt, SNAPSHOT_KEY } from './log-layout.ts';
import type { Disk, LogLayout, StoredValue } from './log-layout.ts';
import { entryCommand, writesIn } from './payloads.ts';
import type { ServerState } from './server-state.ts';

export type StoredEntry = StoredValue;
type StoredLog = ReadonlyMap<number, StoredEntry>;

export interface DiskContents {
  /** The entries in the order of their indexes; null if the log can't be read. */
  readonly log: StoredLog | null;
  /** The index through which a snapshot says that it replaces the log; null if none does. */
  readonly snapshotIndex: number | null;
  /** Everything else on the disk. */
  readonly keys: ReadonlyMap<string, unknown>;
}

export function findStoredEntries(state: ServerState): StoredLog {
  return readDiskContents(state).log ?? new Map();
}

/** A program's own `stored` report comes before its disk. */
export function readDiskContents({
  variables,
  disk,
  layout,
}: Pick<ServerState, 'variables' | 'disk' | 'layout'>): DiskContents {
  const fields = diskFields(disk);
  const values = [...disk].map(([key, { value }]): [string, unknown] => [key, value]);
  const log = layout === null ? null : readLog(layout, fields);
  const keys = new Map(keysBeside(log === null ? null : layout, values));

  const { value: reported, event = 0 } = variables.get('stored') ?? {};
  const first = variables.get('storedFrom')?.value ?? 1;
  if (Array.isArray(reported) && typeof first === 'number' && Number.isSafeInteger(first)) {
    return {
      log: new Map(reported.map((value: unknown, i) => [first + i, { value, event }])),
      snapshotIndex: first - 1,
      keys,
    };
  }

  const ends = [...fields].flatMap(([path, { value }]) =>
    typeof value === 'number' && (path === layout?.base || isSnapshotIndex(path)) ? [lastCovered(path, value)] : [],
  );
  return { log, snapshotIndex: ends.length === 0 ? null : Math.max(...ends), keys };
}

function readLog(layout: LogLayout, fields: Disk): StoredLog | null {
  // A trace replaces a huge value with the start of its text.
  if (layout.isList && !Array.isArray(fields.get(layout.name)?.value ?? [])) return null;
  if (layout.isList && layout.base === null && hasSnapshot(fields)) return null;

  const offset = baseOf(layout, fields) + layout.shift;
  const entries = itemsAt(layout, fields).map(([position, stored]): [number, StoredEntry] => [
    position + offset,
    stored,
  ]);

  // A dummy entry may take the place of the snapshot's last one.
  const isDummy = ([index, { value }]: [number, StoredEntry]): boolean =>
    index <= 0 || (index === lastCovered(layout.base ?? '', baseOf(layout, fields)) && entryCommand(value) === null);
  return new Map(entries.filter((entry) => !isDummy(entry)).sort(([a], [b]) => a - b));
}

/** Some programs store where the log starts, instead of where the snapshot ends. */
const lastCovered = (path: string, value: number): number => (/first/i.test(path) ? value - 1 : value);

function hasSnapshot(fields: Disk): boolean {
  const isFilled = (value: unknown): boolean => (typeof value === 'string' ? value !== '' : writesIn(value).length > 0);
  return [...fields].some(([path, { value }]) => SNAPSHOT_KEY.test(path) && isFilled(value));
}

/** Leaves out the log. An object that contains it is replaced by its other fields. */
function keysBeside(layout: LogLayout | null, values: readonly [string, unknown][]): [string, unknown][] {
  return values.flatMap(([path, raw]): [string, unknown][] => {
    if (layout !== null && isLogPath(layout, path)) return [];
    const value = decodeValue(raw);
    if (!isRecord(value) || layout?.name.startsWith(`${path}.`) !== true) return [[path, value]];
    return keysBeside(
      layout,
      Object.entries(value).map(([key, each]) => [`${path}.${key}`, each]),
    );
  });
}
