/** Ranks the search's entries by the words of a query. */
import MiniSearch from 'minisearch';
import { splitIntoWords, type QueryPart } from '../../../src/text/search/query-parts.ts';
import { stemOf } from '../../../src/text/search/stems.ts';
import type { SearchEntry } from './entry.ts';

export interface WordIndex {
  readonly entries: readonly SearchEntry[];
  readonly search: MiniSearch;
  /** The stems of each entry's words in order, between spaces. */
  readonly stems: readonly string[];
  /** The stems of the terms that have a definition. */
  readonly terms: ReadonlySet<string>;
}

interface Match {
  readonly score: number;
  /** The stem that matched in the entry. */
  readonly term: string;
}

export interface RankedEntry extends Match {
  readonly entry: SearchEntry;
  /** Whether it matches every part of the query. */
  readonly isWhole: boolean;
}

const SYNONYM_WEIGHT = 0.55;
/** For each two words of the query that are also neighbors in the entry. */
const NEIGHBOR_BONUS = 1.3;
/** In a question, ZooKeeper's terms say more than everyday words that are just as rare. */
const TERM_BONUS = 1.3;
/** Nearly every passage this long is a listing, whose words have little to do with each other. */
const LISTING = { lengthMin: 450, weight: 0.7 };

export const stemsOf = (text: string): string => splitIntoWords(text).map(stemOf).join(' ');

export function indexWords(entries: readonly SearchEntry[]): WordIndex {
  const search = new MiniSearch({
    fields: ['page', 'title', 'text', 'keywords', 'kind', 'slug'],
    // A name such as `power-loss` is found both whole and by its words.
    tokenize: (text) =>
      splitIntoWords(text).flatMap((word) => (/[.-]/.test(word) ? [word, ...word.split(/[.-]+/)] : word)),
    processTerm: stemOf,
    searchOptions: {
      tokenize: splitIntoWords,
      combineWith: 'AND',
      boost: { page: 0.5, kind: 0.5, slug: 0.2 },
      bm25: { k: 1.2, b: 0.45, d: 0.3 },
    },
  });

  search.addAll(entries.map(toDocument));

  const stems = entries.map(({ title, text, keywords }) => ` ${stemsOf([title, text, ...keywords].join(' '))} `);
  const definitions = entries.filter(({ kind, teaches }) => kind === 'definition' && teaches);
  const terms = new Set(definitions.flatMap(({ title }) => stemsOf(title).split(' ')));
  return { entries, search, stems, terms };
}

function toDocument(entry: SearchEntry, id: number): object {
  // A lesson's name is a figure of speech, such as `the-table-by-the-window`, so its words count for little.
  const isLesson = entry.kind === 'lesson';
  const slug = isLesson ? entry.names.join(' ') : '';
  const keywords = isLesson ? entry.keywords : [...entry.names, ...entry.keywords];
  // Empty fields would lower the average length, and make every list of keywords look long.
  return { ...entry, id, slug, keywords: keywords.length === 0 ? undefined : keywords.join(' ') };
}

/** Scores every entry that matches a part of the query. It loses most by lacking the rarest parts. */
export function scoreEntries(index: WordIndex, parts: readonly QueryPart[]): RankedEntry[] {
  const { entries, stems } = index;
  const matchesByPart = parts.map((part) => findMatches(index, part));
  const rarities = parts.map((part, i) => {
    const count = matchesByPart[i]?.size ?? 0;
    return count === 0 ? 0 : importanceOf(index, part) * Math.log(1 + entries.length / count);
  });

  const neighbors = parts.slice(1).map(({ said }, i) => ` ${stemsOf(`${parts[i]?.said} ${said}`)} `);
  return entries.flatMap((entry, id) => {
    const matches = matchesByPart.flatMap((found) => found.get(id) ?? []).toSorted((a, b) => b.score - a.score);
    const [best] = matches;
    if (best === undefined) return [];

    const coverage = sum(rarities.filter((_, i) => matchesByPart[i]?.has(id))) / sum(rarities);
    const bonus = NEIGHBOR_BONUS ** neighbors.filter((pair) => stems[id]?.includes(pair)).length;
    const weight = entry.weight * (entry.text.length > LISTING.lengthMin ? LISTING.weight : 1);
    const score = weight * bonus * coverage ** 2 * sum(matches.map((match) => match.score));
    return { entry, term: best.term, score, isWhole: matches.length === parts.length };
  });
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

function importanceOf({ terms }: WordIndex, { said }: QueryPart): number {
  const stems = stemsOf(said).split(' ');
  return stems.some((stem) => terms.has(stem)) ? TERM_BONUS : 1;
}

/**
 * Scores each entry by its best wording of this part, so that a passage with many synonyms doesn't outrank one with the
 * word itself.
 */
function findMatches(index: WordIndex, part: QueryPart): Map<number, Match> {
  const { search, stems } = index;
  const { said, phrases, isTicket = false } = part;
  const importance = importanceOf(index, part);
  const searchPhrase = (phrase: string): ReturnType<MiniSearch['search']> => {
    const inOrder = ` ${stemsOf(phrase)} `;
    return search.search(phrase).filter(({ id }) => !phrase.includes(' ') || stems[Number(id)]?.includes(inOrder));
  };

  // The end of a time such as 7.464 isn't a ticket's number.
  const exact = search.search(said).filter(({ id }) => !isTicket || !stems[Number(id)]?.includes(`.${said} `));
  const typed =
    exact.length > 0 || isTicket ? exact : search.search(said, { prefix: true, fuzzy: said.length > 5 && 0.2 });

  // A rare synonym is no better evidence than the word itself.
  const limit = exact[0]?.score ?? Infinity;
  const synonyms = phrases.slice(1).flatMap((words) => searchPhrase(words.join(' ')));
  const results = [
    ...typed,
    ...synonyms.map((each) => ({ ...each, score: Math.min(each.score, limit) * SYNONYM_WEIGHT })),
  ];

  const ascending = results.toSorted((a, b) => a.score - b.score);
  // MiniSearch multiplies a phrase's score by its number of words.
  return new Map(
    ascending.map(({ id, score, queryTerms, terms: [term = said] }) => [
      Number(id),
      { score: (importance * score) / queryTerms.length, term },
    ]),
  );
}
