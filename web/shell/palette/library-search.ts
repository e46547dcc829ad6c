/** Finds scenarios, lessons, bugs, and labs. The search understands symptoms, issue numbers, and release numbers as well as titles. */
import { LABS } from '../../../src/lab/labs.ts';
import { MUTATIONS } from '../../../src/mutations/catalog.ts';
import { isSuperseded } from '../../../src/scenario/legacy-names.ts';
import { readHeaderField, scenarioKind } from '../../../src/scenario/header.ts';
import { makeBugCatalogEntry, bugScenarioId } from '../../../src/text/bugs/entry.ts';
import { bugDocument, scenarioDocument } from '../../../src/text/search/documents.ts';
import { searchDocuments, makeSearchIndex, type SearchDocument, type SearchIndex } from '../../../src/text/search/search-index.ts';
import { findScenario, libraryScenarios, type LibraryScenario } from '../../run/scenarios.ts';
import { INCLUDED_FOLDER, readIncludedLabs } from '../../store/included.ts';
import { labTaskText } from '../../text/labs.ts';

export interface LibraryEntry extends SearchDocument {
  readonly kind: 'scenario' | 'lesson' | 'bug' | 'lab';
  /** The scenario that it opens. A lab has none, and neither do some bugs. */
  readonly scenario: string | null;
}

let index: { readonly of: readonly LibraryScenario[]; readonly finder: SearchIndex<LibraryEntry> } | null = null;

function finder(): SearchIndex<LibraryEntry> {
  if (index?.of !== libraryScenarios()) index = { of: libraryScenarios(), finder: makeSearchIndex(entries()) };
  return index.finder;
}

function entries(): LibraryEntry[] {
  const bugs = MUTATIONS.map((mutation): LibraryEntry => {
    const scenario = findScenario(bugScenarioId(mutation));
    const summary = scenario === null ? null : { name: scenario.title, about: readHeaderField(scenario.text, 'about') };
    return { ...bugDocument(makeBugCatalogEntry(mutation, summary)), kind: 'bug', scenario: scenario?.id ?? null };
  });
  const scenarios = libraryScenarios()
    .filter(({ id }) => !isSuperseded(id) && !bugs.some(({ scenario }) => scenario === id))
    .map(({ id, folder, title, text }): LibraryEntry => ({
      ...scenarioDocument(id, title, readHeaderField(text, 'about')),
      kind: folder === 'lessons' || (folder === INCLUDED_FOLDER && scenarioKind(text) === 'lesson') ? 'lesson' : 'scenario',
      scenario: id,
    }));
  const builtIn = LABS.map(({ id, number, title }) => ({ name: id, number, title, about: labTaskText(id) }));
  // An included lab replaces the built-in one of the same name.
  const byName = new Map([...builtIn, ...readIncludedLabs()].map((lab) => [lab.name, lab]));
  const labs = [...byName.values()].map(({ name, number, title, about }): LibraryEntry => ({
    key: name,
    kind: 'lab',
    title,
    about,
    names: [name, `lab ${number}`],
    topics: [],
    versions: '',
    scenario: null,
  }));
  return [...scenarios, ...bugs, ...labs];
}

function allEntries(): readonly LibraryEntry[] {
  return finder().entries;
}

/** Entries that the query names exactly come first, then titles that contain all its words, then related entries. */
export function searchLibrary(query: string): LibraryEntry[] {
  const text = query.trim().toLowerCase();
  const all = allEntries();
  const named = (['title', 'scenario', 'key'] as const).flatMap((field) => all.filter((entry) => entry[field]?.toLowerCase() === text));
  // A whole title or ID is unambiguous, unless it's a plain word that could also be a topic.
  if (named.length > 0 && splitIntoWords(text).length > 1) return [...new Set(named)];
  const ranked = searchDocuments(finder(), query).map(({ entry }) => entry);
  const byTitle = [...ranked, ...all].filter(({ title, kind }) => matchesQueryWords(`${title} ${kind}s`, query));
  return [...new Set([...named, ...byTitle, ...ranked])];
}

export const splitIntoWords = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+(?:\.\d+)*/gu) ?? [];

/** Whether each word of the query begins a word of the text. */
export function matchesQueryWords(text: string, query: string): boolean {
  const words = splitIntoWords(text);
  const wanted = splitIntoWords(query);
  return wanted.length > 0 && wanted.every((start) => words.some((word) => word.startsWith(start)));
}
