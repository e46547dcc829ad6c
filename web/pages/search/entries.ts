/** What the site's search can find: the manual, the course's overviews, lessons, scenarios, bugs, and labs. */
import { LABS } from '../../../src/lab/labs.ts';
import { MUTATIONS } from '../../../src/mutations/catalog.ts';
import { readHeaderField, scenarioKind } from '../../../src/scenario/header.ts';
import { isPitfall } from '../../../src/scenario/pitfall.ts';
import { isSuperseded } from '../../../src/scenario/superseded.ts';
import { readStepTexts } from '../../../src/scenario/lesson-text.ts';
import { bugScenarioId, makeBugCatalogEntry } from '../../../src/text/bugs/entry.ts';
import { bugDocument, scenarioDocument } from '../../../src/text/search/documents.ts';
import { topicsOf, type SearchDocument } from '../../../src/text/search/search-index.ts';
import { findScenario, libraryScenarios, type LibraryScenario } from '../../run/scenarios.ts';
import { INCLUDED_FOLDER, readIncludedLabs } from '../../store/included.ts';
import { isLeftOut } from '../../store/site-course.ts';
import { SHORTCUTS } from '../../text/help.ts';
import { labTaskText } from '../../text/labs.ts';
import { LEGEND_SECTIONS } from '../../text/legend.ts';
import { chapterOf, docPages, type DocPage } from '../docs/pages.ts';
import { CELL_SEPARATOR, splitIntoPassages, type DocPassage } from '../docs/passages.ts';
import { BLANK_ENTRY, WEIGHTS, type SearchEntry } from './entry.ts';
import {
  listPitfallEntries,
  listPracticeEntries,
  listRaftEntries,
  listRecapEntries,
  listServiceEntries,
  listZabEntries,
} from './overview-entries.ts';
import { rowTarget } from './places.ts';
import { SUBJECTS } from './subjects.ts';

const DEFINITION_PAGES = new Set(['glossary', 'reference/invariants']);
const TEACHING_PAGES = new Set(['glossary', 'concepts', 'comparison', 'specification']);
/** These mention nearly every term, but rarely answer a question about it. */
const LISTING_PAGES = new Set(['api', 'rules', 'bug-evidence']);
/** These are about Zablab's own development, so they answer a user's question only if nothing else does. */
const PROJECT_PAGES = new Set(['architecture', 'contributing', 'changelog']);

/** What the site draws in these sections, and their Markdown lacks. */
const DRAWN_PARAGRAPHS: Readonly<Record<string, readonly string[]>> = {
  'reference/workbench#shortcuts': SHORTCUTS.flatMap(({ rows }) =>
    rows.map(([keys, text]) => `${text}: ${keys.join(', ')}`),
  ),
  'reference/workbench#legend': LEGEND_SECTIONS.flatMap(({ rows }) => rows.map(([, text]) => text)),
};

export const isProjectEntry = ({ key }: SearchEntry): boolean => PROJECT_PAGES.has(key.replace(/#.*/, ''));

export function listEntries(): SearchEntry[] {
  const bugs = listBugs();
  const scenarios = libraryScenarios().filter(
    ({ id }) => !isSuperseded(id) && !bugs.some(({ names }) => names.includes(id)),
  );
  const entries = [
    ...scenarios.flatMap(listScenario),
    ...bugs,
    ...listLabs(),
    ...docPages().flatMap(listPassages),
    ...listServiceEntries(),
    ...listPitfallEntries(),
    ...listRecapEntries(),
    ...listZabEntries(),
    ...listRaftEntries(),
    ...listPracticeEntries(),
  ];
  return entries.map((entry, i) => {
    const subject = entries[i - 1]?.key === entry.key ? undefined : SUBJECTS[entry.key];
    if (subject === undefined) return entry;
    // A section's subjects say which questions it answers, so it's as good as a guide for those, wherever it is.
    return {
      ...entry,
      keywords: [...entry.keywords, subject],
      weight: entry.key.includes('#') ? WEIGHTS.guide : entry.weight,
    };
  });
}

/** Each paragraph is an entry, so that words count for more if they're close together. */
function listPassages(page: DocPage): SearchEntry[] {
  const sections = splitIntoPassages(page).filter(({ heading }) => heading !== 'Next steps');
  return sections.flatMap((section) => {
    const paragraphs = [...section.paragraphs, ...(DRAWN_PARAGRAPHS[section.target] ?? [])];
    return (paragraphs.length === 0 ? [''] : paragraphs).map((text) => makePassageEntry(page, section, text));
  });
}

function makePassageEntry(page: DocPage, { target, heading }: DocPassage, text: string): SearchEntry {
  const [firstCell = '', ...otherCells] = text.split(CELL_SEPARATOR);
  const isRow = otherCells.length > 0;
  const entry: SearchEntry = {
    ...BLANK_ENTRY,
    kind: 'page',
    key: target,
    opens: { page: 'docs', id: isRow ? rowTarget(target, firstCell) : target },
    title: heading,
    page: page.title,
    text,
    weight: weightOf(page),
    teaches: TEACHING_PAGES.has(page.id),
  };

  // In these pages, a row is a topic of its own.
  const isDefinitions = DEFINITION_PAGES.has(page.id);
  if (!isRow || !(isDefinitions || page.id === 'troubleshooting')) return entry;
  return {
    ...entry,
    kind: isDefinitions && heading !== 'What the invariants excuse' ? 'definition' : 'page',
    title: firstCell,
    keywords: isDefinitions ? [] : [heading],
    text: otherCells.join(CELL_SEPARATOR),
  };
}

function weightOf({ id }: DocPage): number {
  if (PROJECT_PAGES.has(id)) return WEIGHTS.project;
  const chapter = chapterOf(id);
  if (chapter === undefined || LISTING_PAGES.has(id)) return WEIGHTS.listing;
  return chapter === 'reference' || chapter === 'about' ? WEIGHTS.reference : WEIGHTS.guide;
}

function listScenario({ id, folder, title, text }: LibraryScenario): SearchEntry[] {
  const isLesson = folder === 'lessons' || (folder === INCLUDED_FOLDER && scenarioKind(text) === 'lesson');
  if (isLesson && isLeftOut(id)) return [];

  const kind = isLesson ? 'lesson' : isPitfall(id) ? 'pitfall' : 'scenario';
  const entry = toEntry(kind, scenarioDocument(id, title, readHeaderField(text, 'about')), id);
  if (folder === 'experiments') return [{ ...entry, opens: { page: 'experiment', id } }];
  return [
    entry,
    ...(isLesson ? readStepTexts(text) : []).map((step) => ({
      ...entry,
      text: step,
      summary: entry.text,
      keywords: [],
    })),
  ];
}

function listBugs(): SearchEntry[] {
  return MUTATIONS.map((mutation) => {
    const scenario = findScenario(bugScenarioId(mutation));
    const summary = scenario === null ? null : { name: scenario.title, about: readHeaderField(scenario.text, 'about') };
    return toEntry('bug', bugDocument(makeBugCatalogEntry(mutation, summary)), scenario?.id ?? null);
  });
}

function listLabs(): SearchEntry[] {
  const builtIn = LABS.map(({ id, number, title }) => ({ name: id, number, title, about: labTaskText(id) }));
  // An included lab replaces the built-in one of the same name.
  const byName = new Map([...builtIn, ...readIncludedLabs()].map((lab) => [lab.name, lab]));
  return [...byName.values()]
    .filter(({ name }) => !isLeftOut(name))
    .map(({ name, number, title, about }) =>
      toEntry('lab', { key: name, title, about, names: [`lab ${number}`], topics: [], versions: '' }, null),
    );
}

function toEntry(
  kind: 'lesson' | 'pitfall' | 'scenario' | 'bug' | 'lab',
  document: SearchDocument,
  scenario: string | null,
): SearchEntry {
  const { key, title, about, names, versions } = document;
  const topics = topicsOf(document);
  return {
    kind,
    key,
    opens: scenario === null ? { page: kind === 'lab' ? 'labs' : 'bug', id: key } : { scenario },
    title,
    page: '',
    text: about,
    names: [...names, ...(kind === 'lab' ? [] : [key]), ...(scenario === null ? [] : [scenario])],
    keywords: topics.flatMap(({ words }) => words),
    messages: topics.flatMap(({ log = [] }) => log),
    versions,
    weight: WEIGHTS[kind],
    teaches: kind !== 'bug' && kind !== 'lab',
  };
}
