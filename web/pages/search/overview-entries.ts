/**
 * The search's entries for what sums up the course: the seven services, the pitfalls, the recap, Zab on one page, Zab
 * beside Raft, and Practice.
 */
import { KIND_SUMMARIES } from '../../../src/practice/kinds.ts';
import { PROBLEM_KINDS } from '../../../src/scenario/problem-kinds.ts';
import { PAPER_PROPERTIES, SUPPORTING_FACTS } from '../../../src/spec/guarantees.ts';
import { PHASES, RULES, type RuleName } from '../../../src/spec/step.ts';
import { isLeftOut, offersServices } from '../../store/site-course.ts';
import { PITFALLS_TEXT } from '../../text/learn.ts';
import { PRACTICE_TEXT } from '../../text/practice.ts';
import { RAFT_TEXT } from '../../text/raft.ts';
import { RECAP_SECTIONS, RECAP_TEXT } from '../../text/recap.ts';
import { SERVICES, SERVICES_TEXT } from '../../text/services.ts';
import { ZAB_TEXT } from '../../text/zab.ts';
import { BLANK_ENTRY, WEIGHTS, type SearchEntry } from './entry.ts';
import { placeName } from './places.ts';

type Overview = 'learn' | 'recap' | 'zab' | 'raft' | 'practice';

const TITLES: Readonly<Record<Overview, string>> = {
  learn: SERVICES_TEXT.page,
  recap: RECAP_TEXT.title,
  zab: ZAB_TEXT.title,
  raft: RAFT_TEXT.title,
  practice: PRACTICE_TEXT.title,
};

export function listServiceEntries(): SearchEntry[] {
  if (!offersServices()) return [];
  return SERVICES.map(({ id, title, question, answer, keywords }) => ({
    ...makeEntry('learn', id, title, `${question} ${answer}`),
    keywords: [title, ...keywords],
  }));
}

export function listPitfallEntries(): SearchEntry[] {
  const { place, heading, about, page } = PITFALLS_TEXT;
  return [{ ...makeEntry('learn', place, heading, about), page, names: [heading] }];
}

export function listRecapEntries(): SearchEntry[] {
  const sections = RECAP_SECTIONS.filter(({ lessons }) => !lessons.every(isLeftOut));
  return [
    makeEntry('recap', '', RECAP_TEXT.title, RECAP_TEXT.shortLede),
    makeEntry('recap', placeName(RECAP_TEXT.argumentTitle), RECAP_TEXT.argumentTitle, RECAP_TEXT.argument.join(' ')),
    ...sections.flatMap(({ title, terms }) => [
      makeSectionEntry(
        'recap',
        title,
        terms.map(([term]) => term),
      ),
      ...terms.map(([term, meaning]): SearchEntry => ({
        ...makeEntry('recap', placeName(term), term, meaning),
        kind: 'definition',
      })),
    ]),
  ];
}

export function listZabEntries(): SearchEntry[] {
  const guarantees = Object.entries<{ readonly statement: string }>({ ...PAPER_PROPERTIES, ...SUPPORTING_FACTS });
  return [
    makeEntry('zab', '', ZAB_TEXT.title, `${PHASES.map(({ name }) => name).join(' · ')}. ${ZAB_TEXT.lede}`),
    ...PHASES.flatMap(({ name, rules }) => [
      makeSectionEntry(
        'zab',
        name,
        rules.map((rule) => RULES[rule].title),
      ),
      ...rules.map(makeRuleEntry),
    ]),
    makeSectionEntry('zab', ZAB_TEXT.properties, Object.keys(PAPER_PROPERTIES)),
    ...guarantees.map(([name, { statement }]): SearchEntry => ({
      ...makeEntry('zab', placeName(name), name, statement),
      kind: 'definition',
    })),
  ];
}

export function listRaftEntries(): SearchEntry[] {
  return [makeEntry('raft', '', RAFT_TEXT.title, RAFT_TEXT.about)];
}

export function listPracticeEntries(): SearchEntry[] {
  return [
    makeEntry('practice', '', PRACTICE_TEXT.title, PRACTICE_TEXT.lede),
    ...PROBLEM_KINDS.map((kind) => makeEntry('practice', kind, KIND_SUMMARIES[kind].title, KIND_SUMMARIES[kind].about)),
  ];
}

function makeRuleEntry(rule: RuleName): SearchEntry {
  const { title, paper, message = [], conditions } = RULES[rule];
  const required = Object.keys(conditions);
  const text = required.length === 0 ? `${title}.` : `${ZAB_TEXT.onlyIf(title)} ${required.join(' · ')}`;
  return {
    ...makeEntry('zab', rule, title, text),
    names: [...new Set([rule, ...paper, ...message])],
    weight: WEIGHTS.rule,
  };
}

/** The contents are shown but not searched, because each of them is an entry of its own. */
function makeSectionEntry(page: Overview, title: string, contents: readonly string[]): SearchEntry {
  return { ...makeEntry(page, placeName(title), title, ''), summary: contents.join(' · ') };
}

function makeEntry(page: Overview, id: string, title: string, text: string): SearchEntry {
  const key = id === '' ? page : `${page}#${id}`;
  return {
    ...BLANK_ENTRY,
    kind: 'page',
    key,
    opens: { page, id },
    title,
    page: TITLES[page],
    text,
    weight: WEIGHTS.overview,
    teaches: true,
  };
}
