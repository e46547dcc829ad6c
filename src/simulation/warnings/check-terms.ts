/** Lists the names and values that a check can pass without, such as the value in `at most 1 of app report role active`. */

import { parseServerRefs } from '../../actions/server-ref.ts';
import { affirmed, NOBODY, parseCondition, type Condition } from '../../scenario/condition.ts';
import { matchesCountRange } from '../../scenario/count-range.ts';
import type { Expectation, NoteMatch } from '../../scenario/document.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { RESULT_NAMES } from '../../scenario/result-match.ts';
import { resolveChild } from '../conditions/znode-facts.ts';
import { expectedNotePatterns, namesNodes } from '../note-match.ts';
import { listWrittenConditions } from './misread-values.ts';
import { isOptionalField } from './optional-fields.ts';

/** Where a term could occur. */
export type TermSource =
  | { readonly is: 'report-name' | 'path' | 'node' }
  | { readonly is: 'report-value' | 'report-number'; readonly name: string }
  | { readonly is: 'data'; readonly path: string }
  /** `operand` leads to the value, or to the object that has the field. */
  | { readonly is: 'note-field' | 'note-value'; readonly note: string; readonly operand: readonly string[] };

interface Term {
  readonly source: TermSource;
  readonly wanted: string;
  /** Whether the check may mean that this never occurs, so that only a near miss is suspicious. */
  readonly mayBeAbsent: boolean;
}

export interface CheckTerm extends Term {
  readonly place: SourceLocation;
  /** Whether it's under `always` or `eventually`, which a hunt checks too. */
  readonly isInRule?: boolean;
}

export function listCheckTerms(scenario: Scenario): CheckTerm[] {
  const { document, lines, placeOf } = scenario;
  const rules = [...(document.always ?? []), ...(document.eventually ?? [])];

  const terms = [
    ...listWrittenConditions(scenario).flatMap(({ text, place }) =>
      conditionTerms(text).map((term) => ({ ...term, place, isInRule: rules.includes(text) })),
    ),
    ...(document.expect ?? []).flatMap((each, i) =>
      traceTerms(each).map((term) => ({ ...term, place: placeOf(['expect', i]) })),
    ),
    ...lines.flatMap((line) => alternativeTerms(line).map((term) => ({ ...term, place: line.place }))),
  ];
  // A `repeat` has the same terms in every turn.
  return [...new Map(terms.map((term) => [JSON.stringify(term), term])).values()];
}

function conditionTerms(text: string): Term[] {
  const parsed = /\/| report| noted /.test(text) ? parseCondition(text) : null;
  if (parsed === null) return [];

  const condition = affirmed(parsed);
  const isDenied = parsed.is === 'not';
  switch (condition.is) {
    case 'reports':
      return reportTerms(condition, isDenied);
    case 'noted':
      return nodeTerms(condition.match);
    case 'received':
      return (condition.times === 0) === isDenied ? [] : pathTerms(condition.path);
    case 'node':
      return condition.exists === isDenied
        ? [...pathTerms(condition.path), ...dataTerms(condition.path, condition.data)]
        : [];
    case 'fact':
      return factTerms(condition, isDenied);
    default:
      return [];
  }
}

function reportTerms(
  { name, value, than, count }: Extract<Condition, { readonly is: 'reports' }>,
  isDenied: boolean,
): Term[] {
  const nameTerm: Term = { source: { is: 'report-name' }, wanted: name, mayBeAbsent: isDenied };
  const needsMatch = (count?.min === 0) === isDenied;
  if (needsMatch) return [nameTerm];

  if (than !== null) return [nameTerm, { source: { is: 'report-number', name }, wanted: value, mayBeAbsent: false }];
  return [nameTerm, { source: { is: 'report-value', name }, wanted: value, mayBeAbsent: isDenied || count?.max === 0 }];
}

function factTerms({ path, fact }: Extract<Condition, { readonly is: 'fact' }>, isDenied: boolean): Term[] {
  if (isDenied) {
    const children = fact.about === 'children' ? fact.names.map((name) => resolveChild(path, name)) : [];
    return [path, ...children].flatMap(pathTerms);
  }

  if (fact.about === 'other-data') return dataTerms(path, fact.data);
  return 'clients' in fact && fact.clients === NOBODY && !fact.not ? pathTerms(path) : [];
}

/** Of a pattern, only the part above its first `*` is a path. */
function pathTerms(path: string): Term[] {
  const wanted = path.replace(/\/[^/]*\*.*/, '');
  return wanted.length < 2 || wanted.includes('$') ? [] : [{ source: { is: 'path' }, wanted, mayBeAbsent: true }];
}

function dataTerms(path: string, data: string | null): Term[] {
  return data === null ? [] : [{ source: { is: 'data', path }, wanted: data, mayBeAbsent: true }];
}

function alternativeTerms(line: ScriptLine): Term[] {
  if (line.verb !== 'operation' || line.expect === undefined || line.expect.length < 2) return [];

  const { operation } = line;
  const items = line.expect.filter((item) => item !== '' && !RESULT_NAMES.includes(item));
  if (operation.op === 'getData') return items.flatMap((item) => dataTerms(operation.path, item));
  if (operation.op !== 'getChildren' && operation.op !== 'getChildren2') return [];
  return items.flatMap((item) => item.split(', ')).flatMap((name) => pathTerms(resolveChild(operation.path, name)));
}

function traceTerms(expectation: Expectation): Term[] {
  const allowsNone = 'trace' in expectation && matchesCountRange(expectation.times ?? '1+', 0);
  return [
    ...expectedNotePatterns(expectation).flatMap(nodeTerms),
    ...(allowsNone ? operandTerms(expectation.trace) : []),
  ];
}

function operandTerms(match: NoteMatch): Term[] {
  const { note = '', at: _, ...operands } = match;
  return Object.entries(operands).flatMap(([key, value]): Term[] => {
    const operand = key.split('.');
    // An inner object's fields depend on its kind, as an operation's do.
    const fields = operand.map((wanted, depth): Term => ({
      source: { is: 'note-field', note, operand: operand.slice(0, depth) },
      wanted,
      mayBeAbsent: depth > 0 || isOptionalField(note, wanted),
    }));

    const isNameForId = key === 'session' && /[g-z]/i.test(value);
    return [...fields, { source: { is: 'note-value', note, operand }, wanted: value, mayBeAbsent: !isNameForId }];
  });
}

/** An unknown name drops out of a list of servers, so even a pattern that matched may have one. */
function nodeTerms(match: NoteMatch): Term[] {
  const refs = Object.entries(match).flatMap(([key, value]) => (namesNodes(key) ? (parseServerRefs(value) ?? []) : []));
  const names = refs.flatMap(({ name, except }) => [name, ...except]);
  // In some notes, a field such as `from` holds a word.
  return names.map((wanted) => ({ source: { is: 'node' }, wanted, mayBeAbsent: !/^s\d+$/.test(wanted) }));
}
