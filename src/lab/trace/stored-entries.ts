/** Finds the log that a student's server has stored. The protocol doesn't prescribe a layout, so an unfamiliar one gives no entries. */
import { isRecord } from '../../scenario/yaml-text.ts';
import { entryCommand } from './payloads.ts';
import type { ServerState } from './server-state.ts';

export interface StoredEntry {
  readonly value: unknown;
  /** The event that wrote, recovered, or reported it. */
  readonly event: number;
}

type StoredLog = Map<number, StoredEntry>;

const LOG_KEY = /^(?:log|entry|entries|history|txns?)(?:[/:_.-]?(\d{1,9}))?$/i;
const SNAPSHOT_KEY = /snap|base|offset|first|included/i;

/** Returns the entries by their index. A program's own `stored` report comes before its disk. */
export function findStoredEntries({ variables, disk, entries }: ServerState): StoredLog {
  const reported = variables.get('stored');
  if (reported !== undefined && Array.isArray(reported.value)) return numberFrom(reported, variables.get('storedFrom')?.value ?? 1);
  const stored = readDisk(disk);
  // If no entry is where the server applied it, the program counts differently.
  const matches = [...entries].flatMap(([index, { action }]) => {
    const command = entryCommand(action.entry);
    return command === null || !stored.has(index) ? [] : [command === entryCommand(stored.get(index)?.value)];
  });
  return matches.length === 0 || matches.includes(true) ? stored : new Map();
}

/** The term or epoch that an entry names, or null. */
export function entryEpoch(entry: unknown): number | null {
  if (Array.isArray(entry)) return typeof entry[0] === 'number' ? entry[0] : null;
  if (!isRecord(entry)) return null;
  const named = entry['term'] ?? entry['Term'] ?? entry['epoch'] ?? entry['Epoch'];
  return typeof named === 'number' ? named : entryEpoch(entry['zxid']);
}

function readDisk(disk: ServerState['disk']): StoredLog {
  const numbered: StoredLog = new Map();
  for (const [key, stored] of disk) {
    const match = LOG_KEY.exec(key);
    if (match?.[1] !== undefined) numbered.set(Number(match[1]), stored);
    else if (match !== null && Array.isArray(stored.value)) return numberFrom(stored, firstIndex(disk, stored.value[0]));
  }
  const shift = numbered.has(0) && !isPlaceholder(numbered.get(0)?.value) ? 1 : 0;
  return new Map([...numbered].map(([index, stored]) => [index + shift, stored]));
}

/** Raft's log often begins with a dummy entry, so that its indexes start at 1. */
const isPlaceholder = (entry: unknown): boolean => entry === null || entryEpoch(entry) === 0;

/** Returns null if there's a snapshot that doesn't say where it ends. */
function firstIndex(disk: ServerState['disk'], first: unknown): number | null {
  if (isPlaceholder(first)) return 0;
  const snapshot = [...disk].find(([key]) => SNAPSHOT_KEY.test(key))?.[1].value;
  if (snapshot === undefined) return 1;
  return isRecord(snapshot) && typeof snapshot['index'] === 'number' ? snapshot['index'] + 1 : null;
}

function numberFrom({ value: list, event }: StoredEntry, first: unknown): StoredLog {
  if (!Array.isArray(list) || typeof first !== 'number' || !Number.isSafeInteger(first)) return new Map();
  return new Map(list.map((value: unknown, i) => [first + i, { value, event }]));
}
