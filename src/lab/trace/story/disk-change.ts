/** Compares a server's disk before and after an event. */

import { isRecord } from '../../../scenario/yaml-text.ts';
import { EPOCH_KEY, SNAPSHOT_KEY } from '../log-layout.ts';
import { entryCommand, entryEpoch, entryName, hasStoreValues, isRequest, jsonText, writesIn } from '../payloads.ts';
import type { DiskContents, StoredEntry } from '../stored-entries.ts';
import type { IndexedEntry } from './rows.ts';

/** A key that doesn't exist has the value undefined. */
export interface KeyChange {
  readonly key: string;
  readonly before: unknown;
  readonly after: unknown;
}

export interface DiskChange {
  /** A replaced entry is both deleted and stored. */
  readonly stored: readonly IndexedEntry[];
  readonly deleted: readonly IndexedEntry[];
  /** Entries that keep their request, as when Paxos accepts a value again with a higher ballot. */
  readonly rewritten: readonly IndexedEntry[];
  /** Entries that leave the log, but that a snapshot or another key covers. */
  readonly compacted: readonly IndexedEntry[];
  readonly keys: readonly KeyChange[];
}

export const NO_CHANGE: DiskChange = { stored: [], deleted: [], rewritten: [], compacted: [], keys: [] };

export function changesLog({ stored, deleted, rewritten, compacted }: DiskChange): boolean {
  return stored.length + deleted.length + rewritten.length + compacted.length > 0;
}

export const changesDisk = (change: DiskChange): boolean => change.keys.length > 0 || changesLog(change);

/** `applied` is the last index that the server has applied, or loaded with a snapshot. */
export function compareDisks(before: DiskContents, after: DiskContents, applied: number): DiskChange {
  if (before === after) return NO_CHANGE;
  const keys = compareKeys(before.keys, after.keys);
  const { log } = after;

  // A program that reports its log may start doing so with its first entry.
  const old =
    before.log ??
    (log !== null && writesIn([...before.keys.values()]).length === 0 ? new Map<number, StoredEntry>() : null);
  if (old === null || log === null) return { ...NO_CHANGE, keys };

  const added = entriesMissing(log, old);
  const removed = entriesMissing(old, log);
  const isRewritten = ({ index }: IndexedEntry): boolean =>
    old.has(index) && log.has(index) && keepsRequest(old.get(index)?.value, log.get(index)?.value);
  const covered = removed.length === 0 ? 0 : coveredIndex(after, applied);
  const isMoved = (index: number): boolean =>
    !log.has(index) && keys.some((each) => each.after !== undefined && Number(/\d+$/.exec(each.key)?.[0]) === index);
  const isCompacted = ({ index }: IndexedEntry): boolean => (index <= covered && !log.has(index)) || isMoved(index);

  return {
    stored: added.filter((entry) => !isRewritten(entry)),
    deleted: removed.filter((entry) => !isRewritten(entry) && !isCompacted(entry)),
    rewritten: added.filter(isRewritten),
    compacted: removed.filter((entry) => !isRewritten(entry) && isCompacted(entry)),
    keys,
  };
}

/**
 * The last index that a snapshot covers. One that doesn't say is taken to end where the log starts, if the server has
 * applied that much.
 */
function coveredIndex({ log, snapshotIndex, keys }: DiskContents, applied: number): number {
  if (snapshotIndex !== null) return snapshotIndex;

  const snapshots = [...keys.values()].filter(isRecord).filter(hasStoreValues);
  const numbers = snapshots
    .flatMap((snapshot) => Object.entries(snapshot))
    .flatMap(([key, value]) => (typeof value === 'number' && !EPOCH_KEY.test(key) ? [value] : []));
  if (numbers.length > 0) return Math.max(...numbers);

  const hasState = [...keys].some(
    ([key, value]) => (SNAPSHOT_KEY.test(key) && typeof value === 'string') || writesIn(value).length > 0,
  );
  const [first = Infinity] = log?.keys() ?? [];
  return hasState ? Math.min(applied, first - 1) : 0;
}

/** Of an object that exists both before and after, only the changed fields are listed. */
export function compareKeys(
  old: ReadonlyMap<string, unknown>,
  current: ReadonlyMap<string, unknown>,
  prefix = '',
): KeyChange[] {
  return [...new Set([...current.keys(), ...old.keys()])].flatMap((key) => {
    const [before, after] = [old.get(key) ?? undefined, current.get(key) ?? undefined];
    if (isEqual(before, after)) return [];
    if (prefix !== '' || !isRecord(before) || !isRecord(after) || isRequest(after)) {
      return [{ key: prefix + key, before, after }];
    }
    return compareKeys(new Map(Object.entries(before)), new Map(Object.entries(after)), `${key}.`);
  });
}

/** Compares JSON values, ignoring the order of keys. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((item, i) => isEqual(item, b[i]));
  if (!isRecord(a) || !isRecord(b)) return false;

  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => isEqual(a[key], b[key]));
}

/** Whether two values, which may have different shapes, hold the same request, or both hold none. */
export function isSameRequest(a: unknown, b: unknown): boolean {
  const command = entryCommand(a);
  if (command !== entryCommand(b)) return false;
  if (command !== 'get') return true;

  const agreesOn = (pattern: RegExp): boolean => {
    const [own = [], other = []] = [a, b].map((each): string[] => jsonText(each).match(pattern) ?? []);
    return own.length === 0 || other.length === 0 || own.some((text) => other.includes(text));
  };

  return entryName(a) === entryName(b) && agreesOn(/\bc\d\b/g) && agreesOn(/"n":\d+/gi);
}

function keepsRequest(before: unknown, after: unknown): boolean {
  if (entryCommand(before) !== null) return isSameRequest(before, after);
  if (entryEpoch(before) !== null) return isSameRequest(before, after) && entryEpoch(before) === entryEpoch(after);
  // A Paxos slot may hold only a promise at first, so filling it deletes nothing.
  return typeof before !== 'string';
}

function entriesMissing(
  log: NonNullable<DiskContents['log']>,
  other: NonNullable<DiskContents['log']>,
): IndexedEntry[] {
  const missing: IndexedEntry[] = [];
  for (const [index, { value }] of log) if (!isEqual(value, other.get(index)?.value)) missing.push({ index, value });
  return missing;
}
