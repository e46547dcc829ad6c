/** Finds an entry on the servers' disks. Every write has a unique value, so that works even where the log can't be read. */

import { joinWithAnd } from '../../../base/english.ts';
import { compareText } from '../../../base/text.ts';
import { isRecord } from '../../../scenario/yaml-text.ts';
import { entryCommand, entryEpoch, hasStoreValues, jsonText, writesIn } from '../payloads.ts';
import type { DiskContents } from '../stored-entries.ts';
import { isEqual, isSameRequest } from './disk-change.ts';
import { serversAt, type History, type Moment } from './history.ts';

export interface TrackedEntry {
  /** How the story refers to it. */
  readonly name: string;
  readonly index: number | null;
  readonly isOn: (disk: DiskContents) => boolean;
  /** Whether a disk certainly lacks it. A snapshot or an unfamiliar layout leaves that open. */
  readonly isMissingFrom: (disk: DiskContents) => boolean;
}

/** A program may apply only the command, and keep its term on the disk. */
export function isSameEntry(a: unknown, b: unknown): boolean {
  if (typeof a === 'string' && typeof b === 'string' && a.length === b.length) return a === b;
  if (isRecord(a) && isRecord(b) && isEqual(Object.keys(a).sort(compareText), Object.keys(b).sort(compareText))) {
    // A flag such as `committed` may change while the entry stays the same.
    return Object.keys(a).every((key) => typeof a[key] === 'boolean' || isEqual(a[key], b[key]));
  }

  const [one, other] = [entryEpoch(a), entryEpoch(b)];
  return isSameRequest(a, b) && (one === null || other === null || one === other);
}

/** The indexes at which both logs have an entry, but not the same one. */
export function differingEntries(
  one: DiskContents,
  other: DiskContents,
): { index: number; own: unknown; theirs: unknown }[] {
  return [...(one.log ?? [])].flatMap(([index, { value: own }]) => {
    const theirs = other.log?.get(index);
    return theirs === undefined || isSameEntry(own, theirs.value) ? [] : [{ index, own, theirs: theirs.value }];
  });
}

/** Whether an entry occurs anywhere in a program's data, such as a message. */
export function holdsEntry(data: unknown, entry: unknown): boolean {
  const command = entryCommand(entry);
  if (command !== null && command !== 'get') return writesIn(data).includes(command);
  return typeof entry === 'object' && entry !== null && contains(data, entry);
}

/** With the index null, the entry may be anywhere in a log. */
export function trackEntry({ moments }: History, name: string, index: number | null, value: unknown): TrackedEntry {
  const known = new Map<DiskContents, boolean>();
  const search = ({ log, keys }: DiskContents): boolean => {
    const entries = index === null ? [...(log?.values() ?? [])] : [log?.get(index) ?? []].flat();
    return entries.some((entry) => isSameEntry(entry.value, value)) || holdsEntry([...keys.values()], value);
  };

  const isOn = (disk: DiskContents): boolean => {
    const found = known.get(disk) ?? search(disk);
    known.set(disk, found);
    return found;
  };

  const isRecognizable = moments.some(({ disk }) => isOn(disk));
  const firstIndex = index ?? firstAppliedIndex(moments, value);
  const isMissingFrom = (disk: DiskContents): boolean => {
    const { log, keys, snapshotIndex } = disk;
    if (isOn(disk) || (snapshotIndex === null ? holdsStore(disk) : snapshotIndex >= firstIndex)) return false;
    const isTiny = [...keys.values()].every((each) => jsonText(each).length < ENTRY_LENGTH_MIN);
    return (
      isRecognizable ||
      isTiny ||
      (log !== null && [...log.values()].some((entry) => entryCommand(entry.value) !== null))
    );
  };

  return { name, index, isOn, isMissingFrom };
}

/** A shorter value, such as a term or a vote, can't hide an entry in a format of its own. */
const ENTRY_LENGTH_MIN = 10;

/** Says which servers store an entry at a moment. There's no note if some disk leaves that open. */
export function countCopies(
  history: History,
  entry: TrackedEntry,
  moment: Moment,
): { notes: string[]; isMinority: boolean } {
  const servers = serversAt(history, moment).map(({ node, disk, event, next }) => ({
    node,
    // Only the restart shows whether the last write before a crash survived.
    disk: event.type === 'crash' && next !== null ? next.diskBefore : disk,
  }));

  if (servers.some(({ disk }) => !entry.isOn(disk) && !entry.isMissingFrom(disk))) {
    return { notes: [], isMinority: false };
  }

  const holders = servers.filter(({ disk }) => entry.isOn(disk)).map(({ node }) => node);
  const size = history.trace.servers.length;
  const isMinority = 2 * holders.length <= size;
  if (holders.length === 0) return { notes: [`No server has ${entry.name} on its disk.`], isMinority };

  const count = `${isMinority ? 'Only ' : ''}${holders.length} of ${size} servers ${holders.length === 1 ? 'has' : 'have'}`;
  return { notes: size === 1 ? [] : [`${count} ${entry.name} on disk: ${joinWithAnd(holders)}.`], isMinority };
}

function firstAppliedIndex(moments: readonly Moment[], value: unknown): number {
  const applied = moments.flatMap(({ event }) => event.actions.filter((action) => action.do === 'apply'));
  return applied.find(({ entry }) => isSameRequest(entry, value))?.index ?? Infinity;
}

/** Whether a disk has the values of the clients' keys, which stand for entries that may no longer show. */
function holdsStore({ keys }: DiskContents): boolean {
  const hasBareValues = (value: unknown): boolean => writesIn(value).length > 0 && !/put|append/i.test(jsonText(value));
  return [...keys.values()].some((value) => hasBareValues(value) || hasStoreValues(value));
}

function contains(data: unknown, part: object): boolean {
  return (
    typeof data === 'object' &&
    data !== null &&
    (isEqual(data, part) || Object.values(data).some((each) => contains(each, part)))
  );
}
