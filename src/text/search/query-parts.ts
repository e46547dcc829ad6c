/** Reads a search query as words and phrases, each with its synonyms. */

import { readTicket } from '../bugs/tickets.ts';
import { haveSameStems } from './stems.ts';
import { THESAURUS } from './synonyms.ts';
import { SEARCH_TOPICS } from './topics.ts';

/** Part of a query. An entry matches it if it contains any of the phrases. */
export interface QueryPart {
  readonly said: string;
  readonly phrases: readonly (readonly string[])[];
  /** Whether it's a ticket, which must not match another by its prefix or as a typo. */
  readonly isTicket?: boolean;
}

/** Common words that the search ignores. */
const STOP_WORDS = new Set(
  'a an and are as at be been but by did do does for from had has have he her his how i if in into is it its me my no not of on or our she so than that the their them then there they this to up us was we were what when where which while who why will with would you your after before again all also although any can could get gets got happens happened just only same some zookeeper one two three both each other another moment once still now suddenly because during until very'.split(
    ' ',
  ),
);

export const splitIntoWords = (text: string): string[] =>
  text
    .toLowerCase()
    .match(/[\p{L}\p{N}][\p{L}\p{N}.-]*/gu)
    ?.map((word) => word.replace(/[.-]+$/, '')) ?? [];

/** Rows of the thesaurus, with each phrase split into words. */
const SYNONYMS = THESAURUS.map((row) => row.map(splitIntoWords));
const LONGEST_PHRASE = Math.max(
  ...SYNONYMS.flat().map(({ length }) => length),
  ...SEARCH_TOPICS.flatMap(({ words }) => words.map((text) => splitIntoWords(text).length)),
);

/**
 * Splits the query into the longest phrases known to the thesaurus, and single words between them. Common words count
 * only if there are no others.
 */
export function splitQuery(words: readonly string[]): QueryPart[] {
  const queryParts: QueryPart[] = [];
  for (let at = 0; at < words.length;) {
    const idea = ticketAt(words, at) ?? phraseAt(words, at);
    if (idea !== null) queryParts.push(idea);
    else if (!STOP_WORDS.has(words[at] ?? '')) queryParts.push({ said: words[at] ?? '', phrases: [[words[at] ?? '']] });
    at += idea === null ? 1 : idea.said.split(' ').length;
  }
  return queryParts.length > 0 ? queryParts : words.map((word) => ({ said: word, phrases: [[word]] }));
}

function ticketAt(words: readonly string[], at: number): QueryPart | null {
  const word = words[at] ?? '';
  const isNumber = /^\d+$/.test(word);
  const ticket = readTicket(isNumber ? `${words[at - 1]} ${word}` : word);
  return ticket === null ? null : { said: word, phrases: [[word], [ticket.toLowerCase()]], isTicket: true };
}

function phraseAt(words: readonly string[], at: number): QueryPart | null {
  for (let length = Math.min(LONGEST_PHRASE, words.length - at); length > 0; length--) {
    const said = words.slice(at, at + length);
    const rows = findSynonyms(said);
    const isTopic = SEARCH_TOPICS.some((topic) => topic.words.some((phrase) => isSame(splitIntoWords(phrase), said)));
    if (rows.length > 0 || (isTopic && length > 1)) return { said: said.join(' '), phrases: [said, ...rows.flat()] };
  }
  return null;
}

/** Another form of a word, such as "deleting", has the synonyms of the forms in the thesaurus. */
function findSynonyms(said: readonly string[]): string[][][] {
  const exact = SYNONYMS.filter((row) => row.some((phrase) => isSame(phrase, said)));
  if (exact.length > 0 || said.every((word) => STOP_WORDS.has(word))) return exact;
  return SYNONYMS.filter((row) => row.some((phrase) => haveSameStems(phrase, said)));
}

const isSame = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((word, i) => word === b[i]);
