/**
 * The scenarios, applications, and code that the user has edited, each under a key of its own, so that two tabs never
 * write the same list. Nothing is ever evicted. An entry that the browser can't store stays with its tab, and the page
 * asks before it closes.
 */
import { createStore } from '../browser/create-store.ts';
import { readTabValue, writeTabValue } from '../browser/tab-storage.ts';
import { EMBEDDED } from './embed.ts';
import { requestPersistentStorage } from './persistent-storage.ts';

type StorageProblem = 'blocked' | 'full' | 'too-large';

export interface Entry {
  readonly id: string;
  /** A damaged entry has whatever is stored. */
  readonly text: string;
  /** The lab, or the change to Zab, of which this is a version. Scenarios have none. */
  readonly program?: string;
  /** Whether the version came from elsewhere, such as a link, and hasn't been edited. */
  readonly isGiven?: true;
}

export interface Work extends Entry {
  /** Milliseconds since 1970; null if the entry is damaged. */
  readonly editedAt: number | null;
  /** Why only this tab has it; null if it's stored. */
  readonly problem: StorageProblem | null;
}

/** Times up to this one only give an order, because earlier releases didn't record when code was edited. */
export const UNDATED = 0;

const KEY_PREFIX = 'zablab-work-';
const UNSTORED_KEY = 'zablab-unstored-work';
const BYTES_MAX = 1_000_000;
/** Browsers store about five million characters for a site. Scenarios leave the rest to labs and lessons. */
const ALL_CHARACTERS_MAX = 4_000_000;

/** It's replaced at every change of any entry, also by another tab. */
export const workStore = createStore<{ readonly unstored: readonly Work[] }>({ unstored: [] });

/** Call this once, when the page starts. `onReplaced` gets the former state of an entry that another tab has edited. */
export function followStorage(onReplaced: (former: Work) => void): void {
  const kept = readTabValue(UNSTORED_KEY);
  setUnstored(Array.isArray(kept) ? kept.filter(isUnstoredWork) : []);
  for (const each of workStore.get().unstored) {
    if (readStored(each.id) === null) saveWork(each, each.editedAt ?? undefined);
  }
  addEventListener('storage', ({ key, oldValue, newValue }) => {
    if (key?.startsWith(KEY_PREFIX) === true && oldValue !== null && newValue !== null) {
      onReplaced(parseWork(key.slice(KEY_PREFIX.length), oldValue));
    }
    workStore.set({});
  });
}

export function makeWorkId(): string {
  return [...crypto.getRandomValues(new Uint32Array(2))].map((part) => part.toString(36)).join('-');
}

/** Lists a program's versions, or else the scenarios. The latest edit comes first, and damaged entries last. */
export function listWork(program?: string): Work[] {
  if (EMBEDDED !== null && program === undefined) return [];
  const own = listAllWork().filter((each) => each.program === program);
  return own.sort((a, b) => (b.editedAt ?? 0) - (a.editedAt ?? 0));
}

export function listAllWork(): Work[] {
  const ids = new Set([...storedIds(), ...workStore.get().unstored.map(({ id }) => id)]);
  return [...ids].flatMap((id) => readWork(id) ?? []);
}

export function readWork(id: string): Work | null {
  const unstored = workStore.get().unstored.find((each) => each.id === id);
  if (unstored !== undefined) return unstored;
  const stored = readStored(id);
  return stored === null ? null : parseWork(id, stored);
}

/** If this fails, the entry's last stored text stays in the browser. */
export function saveWork(entry: Entry, editedAt = Date.now()): void {
  if (entry.isGiven !== true) requestPersistentStorage();

  const problem = writeStored(entry, editedAt);
  const others = workStore.get().unstored.filter((each) => each.id !== entry.id);
  setUnstored(problem === null ? others : [...others, { ...entry, editedAt, problem }]);
}

export function deleteWork(id: string): void {
  if (readStored(id) !== null) localStorage.removeItem(KEY_PREFIX + id);
  forgetUnstored(id);
  // There may be room now.
  for (const each of workStore.get().unstored) saveWork(each, each.editedAt ?? undefined);
}

export function forgetUnstored(id: string): void {
  setUnstored(workStore.get().unstored.filter((each) => each.id !== id));
}

function writeStored({ id, text, program, isGiven }: Entry, editedAt: number): StorageProblem | null {
  if (new TextEncoder().encode(text).length > BYTES_MAX) return 'too-large';
  const value = JSON.stringify({ text, editedAt, program, isGiven });
  const used = storedIds().reduce((sum, each) => sum + (each === id ? 0 : (readStored(each)?.length ?? 0)), 0);
  if (program === undefined && used + value.length > ALL_CHARACTERS_MAX) return 'full';

  try {
    localStorage.setItem(KEY_PREFIX + id, value);
    return null;
  } catch (error) {
    return error instanceof DOMException && error.name === 'QuotaExceededError' ? 'full' : 'blocked';
  }
}

function storedIds(): string[] {
  try {
    return Object.keys(localStorage).flatMap((key) => (key.startsWith(KEY_PREFIX) ? key.slice(KEY_PREFIX.length) : []));
  } catch {
    return []; // Storage is blocked, which the first edit reports.
  }
}

function readStored(id: string): string | null {
  try {
    return localStorage.getItem(KEY_PREFIX + id);
  } catch {
    return null; // As above.
  }
}

function parseWork(id: string, stored: string): Work {
  const damaged = { id, text: stored, editedAt: null, problem: null };
  try {
    const value: unknown = JSON.parse(stored);
    if (typeof value !== 'object' || value === null || !('text' in value && 'editedAt' in value)) return damaged;

    const { text, editedAt } = value;
    if (typeof text !== 'string' || !isTime(editedAt)) return damaged;

    const work = { id, text, editedAt, problem: null };
    if (!('program' in value) || typeof value.program !== 'string') return work;
    return { ...work, program: value.program, ...('isGiven' in value && value.isGiven === true && { isGiven: true }) };
  } catch {
    return damaged;
  }
}

const isTime = (value: unknown): value is number =>
  typeof value === 'number' && !Number.isNaN(new Date(value).getTime());

function isUnstoredWork(value: Partial<Work> | null): value is Work {
  const isProblem = value?.problem === 'blocked' || value?.problem === 'full' || value?.problem === 'too-large';
  return isProblem && typeof value.id === 'string' && typeof value.text === 'string' && isTime(value.editedAt);
}

function setUnstored(unstored: readonly Work[]): void {
  workStore.set({ unstored });
  if (EMBEDDED === null) writeTabValue(UNSTORED_KEY, unstored.length === 0 ? null : unstored);
  if (unstored.length > 0) addEventListener('beforeunload', askBeforeClosing);
  else removeEventListener('beforeunload', askBeforeClosing);
}

function askBeforeClosing(event: Event): void {
  event.preventDefault();
}
