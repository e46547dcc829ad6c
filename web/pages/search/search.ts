/**
 * The site's search, for the header and the Docs page. It takes a question, a few words, a name, a release, or a line
 * from a server's log.
 */
import { isInReleases } from '../../../src/mutations/releases.ts';
import { readTicket } from '../../../src/text/bugs/tickets.ts';
import { splitIntoWords, splitQuery, type QueryPart } from '../../../src/text/search/query-parts.ts';
import { releasesInQuery } from '../../../src/text/search/search-index.ts';
import { explainUnmodeledTickets } from '../../../src/text/search/unmodeled-tickets.ts';
import { libraryScenarios, type LibraryScenario } from '../../run/scenarios.ts';
import { isProjectEntry, listEntries } from './entries.ts';
import { isInManual, type SearchEntry } from './entry.ts';
import { FILLER_WORDS } from './filler-words.ts';
import { listServiceEntries } from './overview-entries.ts';
import { indexWords, scoreEntries, stemsOf, type RankedEntry, type WordIndex } from './ranking.ts';

const HITS_MAX = 20;
const EXCERPT = { before: 60, length: 220 };
/** What a result's best paragraphs or steps count for. If several match, it's more likely to be about the subject. */
const PASSAGE_WEIGHTS = [1, 0.25, 0.1];
/** Lets a bug lead if it matches a whole statement of several words, which is probably a symptom. */
const SYMPTOM_BONUS = 2.8;
/** A question about the reader's own work needs the manual more than a lesson. */
const MANUAL_BONUS = 1.35;
/** Any other question is probably about ZooKeeper itself. */
const TEACHING_BONUS = 1.7;
/** An identifier this short must be spelled exactly, because "diff" and "snap" are ordinary words too. */
const SHORT_IDENTIFIER_MAX = 7;
const ABOUT_THE_READER = /\b(?:i|my|we|our|how to)\b/i;
/** Such a query lifts the penalty on the pages about Zablab's own development. */
const ABOUT_THE_PROJECT =
  /\b(?:changelog|contribut|pull request|(?:the|this|your) (?:project|repo|codebase|source code)|add\b.* to zablab|built-in (?:scenario|lesson))/i;
const QUESTION = /^\W*(?:how|what|which|where|when|who|why|can|could|should|is|are|do|does)\b/i;
const COMPARISONS = [/\bdifferences? between (.+) and (.+)/i, /(.+) (?:vs\.?|versus) (.+)/i];
/** The guides to scripting a report and to changing a rule. */
const TICKET_GUIDES = ['scenarios', 'own-bugs'];

let cache: { readonly of: readonly LibraryScenario[]; readonly index: WordIndex } | null = null;

/** Returns the best results first, each with its text cut down to a match. A result needn't contain every word. */
export function searchSite(query: string): SearchEntry[] {
  if (cache?.of !== libraryScenarios()) cache = { of: libraryScenarios(), index: indexWords(listEntries()) };
  const { entries } = cache.index;
  const parts = readSubjects(query);
  const ranked = combinePassages(scoreEntries(cache.index, parts), makeIntentWeight(query, parts));
  const matching = ranked.map(({ entry }) => entry);
  const lowerCase = query.trim().toLowerCase();
  const leading = [
    ...findNamed(entries, readTicket(query)?.toLowerCase() ?? lowerCase),
    ...findDefinition(ranked, parts, query),
    ...entries.filter(({ kind, title }) => kind === 'definition' && title.toLowerCase() === lowerCase).slice(0, 2),
    ...listServiceEntries().filter(({ title }) => title.toLowerCase() === lowerCase),
    ...[...matching, ...entries].filter(({ messages }) =>
      messages.some((message) => lowerCase.includes(message.toLowerCase())),
    ),
    ...findReleaseBugs(entries, matching, parts, query),
    ...(QUESTION.test(query) ? findIdentifier(entries, query) : []),
    ...findComparison(cache.index, query),
    ...matching.slice(0, 1),
    ...findHeadings(matching, lowerCase),
  ];

  const trailing = explainUnmodeledTickets(query).length > 0 ? findTicketGuides(entries) : [];

  const hits = new Map<string, SearchEntry>();
  for (const { entry, term } of [...leading.map(withoutTerm), ...ranked, ...trailing.map(withoutTerm)]) {
    if (hits.size < HITS_MAX && !hits.has(resultKey(entry))) {
      hits.set(resultKey(entry), { ...entry, text: excerpt(entry.summary ?? entry.text, term) });
    }
  }

  return [...hits.values()];
}

const withoutTerm = (entry: SearchEntry): Pick<RankedEntry, 'entry' | 'term'> => ({ entry, term: '' });
const resultKey = ({ key, title }: SearchEntry): string => `${key} ${title}`;
const byScore = (a: RankedEntry, b: RankedEntry): number => b.score - a.score;

/** Returns what a query is about. In "10%", only the unit says that, because the manual's example has another number. */
function readSubjects(query: string): QueryPart[] {
  const text = query.replace(/\bhow (?:long|often)\b/i, '').replaceAll(/[\d.]+ ?%/g, 'percent');
  const parts = splitQuery(splitIntoWords(text));
  const subjects = parts.filter(({ said }) => !FILLER_WORDS.has(said));
  return subjects.length > 0 ? subjects : parts;
}

/** The form of a query says what kind of result it's after. */
function makeIntentWeight(query: string, parts: readonly QueryPart[]): (each: RankedEntry) => number {
  if (ABOUT_THE_PROJECT.test(query)) return ({ entry }) => (isProjectEntry(entry) ? MANUAL_BONUS / entry.weight : 1);
  if (ABOUT_THE_READER.test(query) && QUESTION.test(query)) {
    return ({ entry }) => (entry.page === '' ? 1 : MANUAL_BONUS);
  }

  if (QUESTION.test(query)) return ({ entry }) => (entry.teaches ? TEACHING_BONUS : 1);
  const isStatement = parts.flatMap(({ said }) => said.split(' ')).length > 2;
  return ({ entry, isWhole }) => (isStatement && isWhole && entry.kind === 'bug' ? SYMPTOM_BONUS : 1);
}

/** Makes one result of a section's paragraphs or a lesson's steps, with the text of the best. */
function combinePassages(scored: readonly RankedEntry[], weightOf: (each: RankedEntry) => number): RankedEntry[] {
  const results = new Map<string, RankedEntry & { readonly count: number }>();
  for (const each of scored.toSorted(byScore)) {
    const best = results.get(resultKey(each.entry)) ?? { ...each, score: 0, count: 0 };
    const score = best.score + weightOf(each) * each.score * (PASSAGE_WEIGHTS[best.count] ?? 0);
    results.set(resultKey(each.entry), { ...best, score, count: best.count + 1 });
  }
  return [...results.values()].toSorted(byScore);
}

/**
 * Finds the pages, scenarios, bugs, and labs that the text names, and those whose title it begins while it's being
 * typed.
 */
function findNamed(entries: readonly SearchEntry[], text: string): SearchEntry[] {
  const named = entries.filter(({ page }) => page === '');
  const isLong = splitIntoWords(text).length > 2;
  return [
    ...named.filter(({ title }) => title.toLowerCase() === text),
    ...entries.filter(({ title, page }) => isLong && title === page && title.toLowerCase() === text),
    ...named.filter(({ key, kind }) => kind === 'bug' && key.toLowerCase() === text),
    ...named.filter(({ names }) => names.some((name) => name.toLowerCase() === text)),
    ...named.filter(({ title }) => isLong && title.toLowerCase().startsWith(text)),
  ];
}

/** Finds the best sections whose heading is exactly the text. */
function findHeadings(matching: readonly SearchEntry[], text: string): SearchEntry[] {
  const sections = matching.filter((entry) => entry.kind === 'page' && !isProjectEntry(entry));
  return sections.filter(({ title }) => title.toLowerCase() === text).slice(0, 2);
}

/**
 * Finds the definition of the query's subject. Other words may follow the term if the definition has them too: "what is
 * an ephemeral node".
 */
function findDefinition(ranked: readonly RankedEntry[], parts: readonly QueryPart[], query: string): SearchEntry[] {
  const subject = stemsOf(parts.map(({ said }) => said).join(' '));
  const matching = ranked.flatMap(({ entry, isWhole }) => (isWhole && entry.kind === 'definition' ? entry : []));

  // The manual's definitions need no context, unlike the recap's.
  const definitions = matching.toSorted((a, b) => Number(isInManual(b)) - Number(isInManual(a)));
  const exact = definitions
    .filter(({ title }) => stemsOf(title) === subject)
    .toSorted((a, b) => Number(query.includes(b.title)) - Number(query.includes(a.title)));
  const longer = /^\W*what(?: is| are|.s)\b/i.test(query)
    ? definitions.filter(({ title }) => subject.startsWith(`${stemsOf(title)} `))
    : [];
  const listed = definitions.filter(({ title }) => title.split(', ').some((term) => stemsOf(term) === subject));
  return [...exact, ...listed, ...longer].slice(0, 1);
}

/** Finds the definition of an error code or another identifier, even in "BadVersionException". */
function findIdentifier(entries: readonly SearchEntry[], query: string): SearchEntry[] {
  const words = query.split(/[^\w-]+/);
  const isMentioned = (title: string): boolean =>
    title.length > SHORT_IDENTIFIER_MAX
      ? words.some((word) => word.toLowerCase().includes(title.toLowerCase()))
      : words.includes(title);
  return entries
    .filter(({ kind, title }) => kind === 'definition' && /^\S+[A-Z]/.test(title) && isMentioned(title))
    .slice(0, 1);
}

/** Finds the best passage about each of two compared things, and before those, the section that covers both best. */
function findComparison(index: WordIndex, query: string): SearchEntry[] {
  const sides = COMPARISONS.map((pattern) => pattern.exec(query)).find((match) => match !== null);
  if (sides === undefined) return [];

  const [left = [], right = []] = sides.slice(1).map((side) => {
    const matches = scoreEntries(index, readSubjects(side)).filter(({ isWhole }) => isWhole);
    return combinePassages(matches, () => 1);
  });

  const both = left.flatMap((one) => {
    const other = right.find(({ entry }) => resultKey(entry) === resultKey(one.entry));
    return other === undefined ? [] : { ...one, score: Math.min(one.score, other.score) };
  });

  return [both.toSorted(byScore), left, right].flatMap(([best]) => best?.entry ?? []);
}

/** A release's number asks for its bugs: all of them, or those that match the other words. */
function findReleaseBugs(
  all: readonly SearchEntry[],
  matching: readonly SearchEntry[],
  parts: readonly QueryPart[],
  query: string,
): SearchEntry[] {
  const releases = releasesInQuery(query);
  if (releases.length === 0 || /^\W*how\b/i.test(query)) return [];
  const candidates = parts.length > releases.length ? matching : all;
  return candidates.filter(
    ({ versions }) => versions !== '' && releases.every((release) => isInReleases(versions, release)),
  );
}

function findTicketGuides(entries: readonly SearchEntry[]): SearchEntry[] {
  return TICKET_GUIDES.flatMap((guide) => entries.find(({ key }) => key === guide) ?? []);
}

function excerpt(text: string, term: string): string {
  // The stem of "retry" is "retri", which isn't in the text.
  const prefix = term.replace(/(?<=..)i$/, '');
  const start = text.lastIndexOf(' ', Math.max(0, text.toLowerCase().indexOf(prefix) - EXCERPT.before)) + 1;
  const end = text.indexOf(' ', start + EXCERPT.length);
  return `${start > 1 ? '… ' : ''}${end === -1 ? text.slice(start) : `${text.slice(start, end)} …`}`.trim();
}
