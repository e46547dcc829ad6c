/**
 * Searches lessons, scenarios, bugs and settings. A query may be a sentence, a line of a server's log, a release or an
 * issue number. MiniSearch ranks the hits, and each hit lists the reasons for its match.
 */

import MiniSearch, { type Query, type SearchResult } from 'minisearch';
import { isInReleases, isRelease } from '../../mutations/releases.ts';
import type { MatchReason } from './match-reasons.ts';
import { splitIntoWords, splitQuery, type QueryPart } from './query-parts.ts';
import { haveSameStems, stemOf } from './stems.ts';
import { SEARCH_TOPICS, type SearchTopic } from './topics.ts';

/** An entry in the search index. */
export interface SearchDocument {
  /** Unique key of the entry. */
  readonly key: string;
  readonly title: string;
  readonly about: string;
  /** Alternative names, such as the slug and issue numbers. */
  readonly names: readonly string[];
  /** Names by which a topic can refer to the entry: its scenario, its setting, or the properties that it violates. */
  readonly topics: readonly string[];
  /** Affected releases of a bug; '' for other entries. */
  readonly versions: string;
}

export interface SearchHit<T extends SearchDocument> {
  readonly entry: T;
  readonly why: readonly MatchReason[];
  /** Whether this is only one of the closest entries, because none matches the whole query. */
  readonly isPartial?: boolean;
}

interface IndexedDocument {
  readonly id: number;
  readonly title: string;
  readonly about: string;
  readonly names: string;
  readonly topics: string;
}

/** Whether the word is a release number. Named releases do not count, because `master` may also mean a leader. */
const isReleaseNumber = (word: string): boolean => /^\d/.test(word) && isRelease(word);

export interface SearchIndex<T extends SearchDocument> {
  readonly entries: readonly T[];
  readonly index: MiniSearch<IndexedDocument>;
}

export function makeSearchIndex<T extends SearchDocument>(entries: readonly T[]): SearchIndex<T> {
  const index = new MiniSearch<IndexedDocument>({
    fields: ['title', 'about', 'names', 'topics'],
    tokenize: splitIntoWords,
    // The words themselves stay in the index, because a half-typed word can be longer than the stem.
    processTerm: (word) => [...new Set([word, stemOf(word)])],
    searchOptions: { boost: { title: 3, names: 4, topics: 2 }, processTerm: (word) => word },
  });
  index.addAll(entries.map(toIndexedDocument));
  return { entries, index };
}

/** Release numbers in the query. They filter the bugs among the hits. */
export function releasesInQuery(wanted: string): readonly string[] {
  return splitIntoWords(wanted).filter(isReleaseNumber);
}

/** Returns the hits, best first. If no entry matches most of the query, these are the nearest ones. */
export function searchDocuments<T extends SearchDocument>(
  finder: SearchIndex<T>,
  wanted: string,
): readonly SearchHit<T>[] {
  const releases = releasesInQuery(wanted);
  const words = splitIntoWords(wanted).filter((word) => !isReleaseNumber(word));
  const logged = findByMessage(finder, wanted, words);
  if (logged.length > 0) return logged;

  const queryParts = splitQuery(words);
  if (queryParts.length > 0) return filterByReleases(findByQueryParts(finder, queryParts), releases);
  return finder.entries
    .filter(({ versions }) => releases.length > 0 && affectsAllReleases(versions, releases))
    .map((entry) => ({ entry, why: releases.map((said) => ({ said, here: entry.versions })) }));
}

/**
 * Returns the entries of topics whose log message occurs in the pasted line. Those that share more of its other words
 * come first.
 */
function findByMessage<T extends SearchDocument>(
  { entries, index }: SearchIndex<T>,
  line: string,
  words: readonly string[],
): SearchHit<T>[] {
  const text = line.toLowerCase();
  const hits = new Map<T, SearchHit<T>>();
  for (const { log = [], words, about } of SEARCH_TOPICS) {
    const said = log.find((part) => text.includes(part.toLowerCase()));
    if (said === undefined) continue;
    for (const entry of about.flatMap((name) => entries.filter(({ topics }) => topics.includes(name)))) {
      if (!hits.has(entry)) hits.set(entry, { entry, why: [{ said, here: words[0] ?? said }] });
    }
  }

  const scores = new Map(
    index.search({ combineWith: 'OR', queries: [...words] }).map(({ id, score }) => [entries[Number(id)], score]),
  );
  return [...hits.values()].toSorted((a, b) => (scores.get(b.entry) ?? 0) - (scores.get(a.entry) ?? 0));
}

function findByQueryParts<T extends SearchDocument>(
  { entries, index }: SearchIndex<T>,
  queryParts: readonly QueryPart[],
): SearchHit<T>[] {
  const candidates = index.search({ combineWith: 'OR', queries: queryParts.map(buildQuery) }).flatMap((result) => {
    const entry = entries[Number(result.id)];
    return entry === undefined
      ? []
      : [{ entry, score: result.score, why: queryParts.flatMap((idea) => findMatchReason(idea, entry, result) ?? []) }];
  });

  // A query of up to three parts must match completely. A longer one needs 60 % of its parts, because sentences contain
  // irrelevant words.
  const least = queryParts.length <= 3 ? queryParts.length : Math.ceil(queryParts.length * 0.6);
  const hits = candidates.filter(({ why }) => why.length >= least);
  const weightOf = makeMatchScorer(candidates, entries.length);
  const byWeight = (a: (typeof hits)[number], b: (typeof hits)[number]): number =>
    weightOf(b.why) - weightOf(a.why) || b.score - a.score;
  if (hits.length > 0) return hits.toSorted(byWeight);
  return candidates
    .filter(({ why }) => why.length > 0)
    .toSorted(byWeight)
    .slice(0, NEAREST_HITS_MAX)
    .map((hit) => ({ ...hit, isPartial: true }));
}

/** Number of hits for a query that no entry matches as a whole. */
const NEAREST_HITS_MAX = 8;

/**
 * Returns a function that scores the matching parts of a query. A part scores higher if it has more words and fewer
 * entries match it.
 */
function makeMatchScorer(
  candidates: readonly Pick<SearchHit<SearchDocument>, 'why'>[],
  count: number,
): (why: readonly MatchReason[]) => number {
  const matches = new Map<string, number>();
  for (const { said } of candidates.flatMap(({ why }) => why)) matches.set(said, (matches.get(said) ?? 0) + 1);
  return (why) =>
    why.reduce((sum, { said }) => sum + said.split(' ').length * bitLength(count / (matches.get(said) ?? 1)), 0);
}

/** Number of bits in a number's integer part. It serves as a logarithm that gives the same result in every browser. */
const bitLength = (n: number): number => 32 - Math.clz32(n);

const affectsAllReleases = (versions: string, releases: readonly string[]): boolean =>
  releases.every((release) => isInReleases(versions, release));

/**
 * Removes the bugs that these releases do not have, unless that removes every hit. Entries that belong to no release,
 * such as lessons, follow the bugs.
 */
function filterByReleases<T extends SearchDocument>(
  hits: readonly SearchHit<T>[],
  releases: readonly string[],
): readonly SearchHit<T>[] {
  if (releases.length === 0) return hits;
  const bugs = hits.filter(({ entry }) => affectsAllReleases(entry.versions, releases));
  const left = [...bugs, ...hits.filter(({ entry }) => entry.versions === '')];
  return left.length === 0 ? hits : left;
}

export const topicsOf = (entry: SearchDocument): SearchTopic[] =>
  SEARCH_TOPICS.filter(({ about }) => about.some((name) => entry.topics.includes(name)));

function toIndexedDocument(entry: SearchDocument, id: number): IndexedDocument {
  const topics = topicsOf(entry).flatMap(({ words, log = [] }) => [...words, ...log]);
  return {
    id,
    title: entry.title,
    about: entry.about,
    names: [...entry.names, ...entry.topics].join(' '),
    topics: topics.join(' '),
  };
}

/**
 * Builds the query for one part. The typed words also match by their stems, as prefixes, and with small typing errors;
 * synonyms match exactly.
 */
function buildQuery({ phrases: [said = [], ...others], isTicket = false }: QueryPart): Query {
  const typed: Query = {
    combineWith: 'AND',
    queries: [...said],
    prefix: (term) => !isTicket && term.length > 2,
    fuzzy: (term) => (!isTicket && term.length > 5 ? 0.15 : false),
  };
  const stemmed: Query = {
    combineWith: 'AND',
    queries: said.map(stemOf),
    prefix: (stem) => !isTicket && stem.length > 4,
  };
  const synonyms = others.map((words): Query => ({ combineWith: 'AND', queries: [...words] }));
  return { combineWith: 'OR', queries: [typed, stemmed, ...synonyms] };
}

/** Returns the words in the entry that match this part of the query; null for none. */
function findMatchReason(
  { said, phrases }: QueryPart,
  entry: SearchDocument,
  { queryTerms }: SearchResult,
): MatchReason | null {
  const texts = [`${entry.title}. ${entry.about}`, ...topicsOf(entry).flatMap(({ words }) => words)];
  for (const text of texts) {
    for (const words of phrases) {
      const found = phrasePattern(words).exec(text);
      if (found !== null) return { said, here: found[0] };
    }
  }

  const [typed = []] = phrases;
  const otherForm = texts.map((text) => findByStems(text, typed)).find((found) => found !== null);
  if (otherForm !== undefined) return { said, here: otherForm };

  const isMatched = typed.length === 1 && (queryTerms.includes(said) || queryTerms.includes(stemOf(said)));
  return isMatched ? { said, here: said } : null;
}

/** Returns the text's words that have the same stems as these, in sequence; null for none. */
function findByStems(text: string, wanted: readonly string[]): string | null {
  const words = splitIntoWords(text);
  const start = words.findIndex((_, i) => haveSameStems(words.slice(i, i + wanted.length), wanted));
  return start === -1 ? null : words.slice(start, start + wanted.length).join(' ');
}

/** Matches the words in sequence, separated by anything except letters and digits. */
function phrasePattern(words: readonly string[]): RegExp {
  const escaped = words.map((word) => RegExp.escape(word));
  return new RegExp(String.raw`(?<![\p{L}\p{N}])${escaped.join(String.raw`[^\p{L}\p{N}]+`)}(?![\p{L}\p{N}])`, 'iu');
}
