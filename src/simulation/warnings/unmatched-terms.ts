/** Looks for the terms of a scenario's checks during a run, and warns about those that matched nothing. */

import { addedServerNames } from '../../actions/line.ts';
import type { EventNote } from '../../actions/note.ts';
import { ROLE_NAMES } from '../../actions/server-ref.ts';
import { STATE_SELECTORS } from '../../actions/server-states.ts';
import { unreachable } from '../../base/assert.ts';
import { utf8OfBytes } from '../../base/bytes.ts';
import { joinWithAnd } from '../../base/english.ts';
import { closestMatch, compareText, truncateText } from '../../base/text.ts';
import { parseZxid } from '../../base/zxid.ts';
import { forEachZnodeChange } from '../../ensemble/txn-view.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { programFilesOf } from '../../scenario/programs/client-programs.ts';
import { isRecord } from '../../scenario/yaml-text.ts';
import { reportedNumber } from '../conditions/reports.ts';
import { scenarioServers } from '../ensemble-spec.ts';
import { operandOf, operandText } from '../note-match.ts';
import { listCheckTerms, type CheckTerm, type TermSource } from './check-terms.ts';
import { isTypo } from './typos.ts';
import type { RunWarning } from './warning.ts';

export interface UnmatchedTerm extends CheckTerm {
  /** The first few texts that occurred instead. */
  readonly seen: readonly string[];
  /** The one that was probably meant. */
  readonly meant: string | null;
}

const SEEN_MAX = 10;
/** Each note is compared with every open term, and a long `repeat` can have thousands. */
const TERMS_MAX = 200;
const NONE: readonly string[] = [];

export function openTerms(scenario: Scenario): UnmatchedTerm[] {
  const terms = listCheckTerms(scenario).slice(0, TERMS_MAX);
  return terms.flatMap((term) => {
    if (isSpelledOut(term, scenario)) return [];
    return compareTerm({ ...term, seen: [], meant: null }, textsInScenario(term.source, scenario)) ?? [];
  });
}

/** Returns the terms that are still unmatched after this note. */
export function followTerms(terms: readonly UnmatchedTerm[], note: EventNote): readonly UnmatchedTerm[] {
  if (terms.every(({ source }) => textsInNote(source, note).length === 0)) return terms;
  return terms.flatMap((term) => compareTerm(term, textsInNote(term.source, note)) ?? []);
}

/** Returns null if it's no sign of a mistake that the term matched nothing. */
export function unmatchedTermWarning(term: UnmatchedTerm): RunWarning | null {
  const { source, mayBeAbsent, seen, meant, place } = term;
  const isName = source.is === 'report-name';
  const problem = describeAbsence(term);

  if (meant !== null) {
    return { kind: isName ? 'no-samples' : 'misread', text: `${problem}. Did you mean ${meant}?`, place };
  }

  if (mayBeAbsent || (seen.length === 0 && !isName)) return null;

  return { kind: 'no-samples', text: problem + describeSeen(term), place };
}

function describeSeen({ source, seen }: UnmatchedTerm): string {
  if (seen.length === 0 || source.is === 'node') return '';
  // Only a session gets here, and its ID depends on the seed.
  if (source.is === 'note-value') return `, because that field holds a session's ID, such as 0300000003e70000`;

  const found = joinWithAnd(seen.toSorted(compareText).map((text) => `"${truncateText(text)}"`));
  return source.is === 'note-field' ? `. Its fields include ${found}` : `. Programs did report ${found}`;
}

function describeAbsence({ source, wanted }: CheckTerm): string {
  switch (source.is) {
    case 'report-name':
      return `no program ever reported "${wanted}"`;
    case 'report-value':
      return `no program ever reported ${source.name} "${wanted}"`;
    case 'report-number':
      return `no program ever reported a number as "${source.name}"`;
    case 'path':
      return `this check names ${wanted}, but no committed write created it during the run`;
    case 'data':
      return `no script line writes "${wanted}" to ${source.path}`;
    case 'node':
      return `no server or client is named "${wanted}"`;
    case 'note-field':
      return `no ${source.note} note had the field "${[...source.operand, wanted].join('.')}"`;
    case 'note-value':
      return `no ${source.note} note had ${source.operand.join('.')} "${wanted}"`;
    default:
      return unreachable(source);
  }
}

/** Returns null if one of the texts matches. */
function compareTerm(term: UnmatchedTerm, texts: readonly string[]): UnmatchedTerm | null {
  const { source, wanted, seen } = term;
  const isMatched =
    source.is === 'report-number' ? texts.some((text) => reportedNumber(text) !== null) : texts.includes(wanted);
  if (isMatched) return null;

  const fresh = texts.filter((text) => !seen.includes(text));
  if (fresh.length === 0 || term.meant !== null) return term;
  return { ...term, seen: [...seen, ...fresh].slice(0, SEEN_MAX), meant: findMeant(term, fresh) };
}

function findMeant({ source, wanted, mayBeAbsent }: CheckTerm, texts: readonly string[]): string | null {
  if (source.is === 'report-name' && !mayBeAbsent) return closestMatch(wanted, texts);

  // A pattern only matches a zxid that's written as epoch and counter.
  const zxid = source.is === 'note-value' && wanted.startsWith('0x') ? parseZxid(wanted) : null;
  return texts.find((text) => isTypo(wanted, text) || (zxid !== null && parseZxid(text) === zxid)) ?? null;
}

/** Whether a request or a program has the term too. Its author then means it, even if it resembles another. */
function isSpelledOut({ source, wanted, mayBeAbsent }: CheckTerm, { document, lines }: Scenario): boolean {
  if (!mayBeAbsent || source.is === 'note-field' || source.is === 'node') return false;

  const escaped = RegExp.escape(wanted);
  const [asWord, asString] = [new RegExp(`(?<![\\w/-])${escaped}(?![\\w-])`), new RegExp(`['"\`]${escaped}['"\`]`)];
  const isRequested = lines.some(
    ({ verb, text }) => (verb === 'operation' || verb === 'workload') && asWord.test(text),
  );
  return isRequested || Object.values(programFilesOf(document)).some((code) => asString.test(code));
}

function textsInScenario(source: TermSource, { document, lines }: Scenario): readonly string[] {
  if (source.is === 'node') {
    const declared = [...scenarioServers(document), ...(document.clients ?? [])].map(({ name }) => name);
    const sets = [
      ...Object.keys(document.sites ?? {}),
      ...(document.clients ?? []).flatMap(({ group }) => group ?? []),
    ];
    return [
      ...declared,
      ...sets,
      ...addedServerNames(lines),
      ...lines.flatMap(({ as }) => as ?? []),
      ...ROLE_NAMES,
      ...STATE_SELECTORS,
    ];
  }
  if (source.is !== 'data') return NONE;

  const operations = lines.flatMap((line) => (line.verb === 'operation' ? line.operation : []));
  return operations.flatMap((each) =>
    'data' in each && 'path' in each && each.path === source.path && each.data !== null ? utf8OfBytes(each.data) : [],
  );
}

function textsInNote(source: TermSource, note: EventNote): readonly string[] {
  if ('note' in source) {
    const value = note.type === source.note ? operandOf(note, source.operand) : undefined;
    if (value === undefined) return NONE;
    if (source.is === 'note-value') return [operandText(source.operand.at(-1) ?? '', value)];
    return Object.keys(isRecord(value) ? value : {}).filter((field) => value !== note || field !== 'type');
  }

  if (note.type === 'program-reported') {
    if (source.is === 'report-name') return note.values.map(([name]) => name);
    if ('name' in source) return note.values.flatMap(([name, value]) => (name === source.name ? value : []));
  }

  if (note.type !== 'delivered' || source.is !== 'path') return NONE;
  const paths: string[] = [];
  forEachZnodeChange(note.txn, null, (_, __, path) => paths.push(path));
  return paths;
}
