/**
 * Remembers which entry of the user's work holds this tab's edits of each scenario or program. A tab writes only to an
 * entry that it made or opened, and only while that's as the tab left it. Any other edit starts a new entry.
 */
import { hashString } from '../../src/base/hash.ts';
import { replaceClicksSection } from '../../src/scenario/click.ts';
import { readTabValue, writeTabValue } from '../browser/tab-storage.ts';
import { EMBEDDED } from './embed.ts';
import { deleteWork, forgetUnstored, makeWorkId, readWork, saveWork, type Entry, type Work } from './saved-work.ts';

export interface DraftState {
  /** Whether the text has changes that weren't run. */
  readonly isEdited: boolean;
  /** Whether those include its `clicks`, which otherwise follow the run. */
  readonly hasOwnClicks?: boolean;
  /** Whether the text is another file's, which couldn't be opened. */
  readonly isRejected?: boolean;
}

interface DraftLink extends DraftState {
  readonly id: string;
  /** Hash of the entry's text as this tab left it. */
  readonly hash: number;
  /** Hash of the text that the user started from; null if that was their own. */
  readonly origin: number | null;
}

const LINKS_KEY = 'zablab-draft-links';
const EDITOR_KEY = 'zablab-reopens-editor';

const links = new Map(EMBEDDED === null ? readLinks() : []);
/** The draft that this tab last showed or edited. */
let shownKey = '';
let choices = 0;

/** A built-in scenario goes by its name, because an upgrade may change its text. */
export function scenarioKey({ id, text }: { readonly id: string | null; readonly text: string }): string {
  return id ?? String(hashWithoutClicks(text));
}

export const experimentKey = (id: string): string => `experiment ${hashString(id)}`;

export const programKey = (name: string): string => `program ${name}`;

/** The entry with this tab's edits, which another tab may have edited since; null if there's none, or if it's damaged. */
export function readLinkedWork(key: string): Work | null {
  const link = links.get(key);
  const work = link === undefined ? null : readWork(link.id);
  return work === null || work.editedAt === null ? null : work;
}

/** That entry, if this tab may write to it. */
export function readOwnWork(key: string): Work | null {
  const work = readLinkedWork(key);
  return work !== null && hashString(work.text) === links.get(key)?.hash ? work : null;
}

/** Makes edits go to this entry, or with null to a new one. */
export function linkDraft(key: string, entry: Entry | null): void {
  setLink(key, entry && { id: entry.id, hash: hashString(entry.text), origin: null, isEdited: false });
}

export function readDraft(key: string): (DraftState & { readonly text: string }) | null {
  const link = links.get(key);
  const work = readLinkedWork(key);
  if (link === undefined || work === null) return null;
  // Another tab may have edited it while this one was away.
  return { ...link, text: work.text, isEdited: link.isEdited || hashString(work.text) !== link.hash };
}

/** Stores an edit of `original`. If that leaves a text that the user didn't write, its entry is removed instead. */
export function saveDraft(key: string, original: string, text: string, state: DraftState): void {
  if (EMBEDDED !== null) return;
  const link = links.get(key);
  const origin = link === undefined ? hashWithoutClicks(original) : link.origin;
  const ownId = readOwnWork(key)?.id ?? null;
  shownKey = key;
  if (state.hasOwnClicks !== true && hashWithoutClicks(text) === origin) {
    if (ownId !== null) deleteWork(ownId);
    return setLink(key, null);
  }

  const id = ownId ?? makeWorkId();
  saveWork({ id, text });
  setLink(key, { ...state, id, hash: hashString(text), origin });
}

/** Lets a draft follow its text to another scenario, as when it's run. */
export function moveDraft(from: string, to: string, state: DraftState): void {
  const link = links.get(from);
  const { isEdited, isRejected = false } = state;
  shownKey = to;
  if (link === undefined) return from === to ? undefined : setLink(to, null);

  const { id, hash, origin, hasOwnClicks } = link;
  setLink(from, null);

  // Once clicks have been run, nothing else shows that the user wrote them.
  setLink(to, {
    isEdited,
    hasOwnClicks: state.hasOwnClicks === true,
    isRejected,
    id,
    hash,
    origin: hasOwnClicks === true ? null : origin,
  });
}

/** The entry stays, but the next edit starts a new one. */
export function detachDraft(key: string): void {
  setLink(key, null);
}

/** Makes edits of the scenario that's about to open go to this entry, or with null to a new one. */
export function chooseDraft(key: string, work: Work | null): void {
  choices += 1;
  shownKey = key;
  for (const [other, { id }] of links) if (id === work?.id) setLink(other, null);
  linkDraft(key, work);
}

/** After a choice, the editor has to load its text again, even if the scenario is the same. */
export const countDraftChoices = (): number => choices;

export function markDraftAsShown(key: string): void {
  shownKey = key;
}

/** Another tab has edited an entry. If this tab shows it or couldn't store it, its own version continues as a new entry. */
export function keepReplacedDraft(former: Work): void {
  const { id, text, editedAt, program } = former;
  if (editedAt === null) return;

  const shown = links.get(program === undefined ? shownKey : programKey(program));
  const own = readWork(id);
  const isUnstored = own !== null && own.problem !== null;
  if (!isUnstored && (shown?.id !== id || hashString(text) !== shown.hash || own?.text === text)) return;

  const copy = makeWorkId();
  if (isUnstored) forgetUnstored(id);
  saveWork({ ...(isUnstored ? own : former), id: copy }, editedAt);
  for (const [key, link] of links) if (link.id === id) setLink(key, { ...link, id: copy });
}

/** Whether a reload should bring the scenario editor back. */
export const reopensEditor = (): boolean => readTabValue(EDITOR_KEY) === true;

export function setReopensEditor(isWanted: boolean): void {
  if (EMBEDDED === null) writeTabValue(EDITOR_KEY, isWanted || null);
}

const hashWithoutClicks = (text: string): number => hashString(replaceClicksSection(text, []));

function setLink(key: string, link: DraftLink | null): void {
  if (link === null) links.delete(key);
  else links.set(key, link);
  // An embedded page shares the tab's storage with the page around it.
  if (EMBEDDED === null) writeTabValue(LINKS_KEY, links.size === 0 ? null : [...links]);
}

function readLinks(): [string, DraftLink][] {
  const stored = readTabValue(LINKS_KEY);
  return Array.isArray(stored) ? stored.filter(isLinkEntry) : [];
}

function isLinkEntry(entry: readonly [unknown, Partial<DraftLink> | null] | null): entry is [string, DraftLink] {
  return typeof entry?.[0] === 'string' && typeof entry[1]?.id === 'string';
}
