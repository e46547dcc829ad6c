/**
 * Builds a valid line for a verb out of what its author wrote. The verb's shape says where each value goes, and its
 * examples fill the gaps.
 */

import { VERBS_BY_NAME, type VerbName } from '../actions/catalog.ts';
import { refsInLine, validateLine } from '../actions/line.ts';
import { parseServerRefs, ROLE_NAMES } from '../actions/server-ref.ts';
import { shapeOfField, type MapShape, type RefKind, type ValueShape } from '../actions/value-shape.ts';
import { unreachable } from '../base/assert.ts';
import { closestMatch } from '../base/text.ts';
import { OPERATION_NAMES } from '../ensemble/request-pattern.ts';
import { THREAD_NAMES } from '../ensemble/thread-names.ts';
import { isPreset } from '../mutations/presets.ts';
import { findStallProblem } from './check-stall.ts';
import { parseCondition } from './condition.ts';
import { extractNodeNames } from './error-with-fix.ts';
import { listVerbExamples, type NodeNames } from './examples.ts';
import { modifiersOf } from './modifiers.ts';
import { isOperation } from './operation-error.ts';
import { PACKET_NAMES } from './packet-names.ts';
import { RESULT_NAMES } from './result-match.ts';
import { shapeSchema, verbSchema } from './verb-schema.ts';
import { listStems } from './word-stems.ts';
import { isRecord, readYaml, valueAt } from './yaml-text.ts';

type Mapping = Readonly<Record<string, unknown>>;

export interface LineNames extends NodeNames {
  /** The names that `as` gives anywhere in the script. */
  readonly bound: readonly string[];
}

export interface WrittenLine {
  /** What follows the verb, or the word that stands in its place. */
  readonly value: unknown;
  /** The line's other keys. */
  readonly others: Mapping;
  /** Stems that may name keys of the verb, such as those of `disk-full`. */
  readonly stems: readonly string[];
}

export interface BuiltLine {
  readonly line: Mapping;
  /** Whether the line has all of the author's values. */
  readonly isFaithful: boolean;
  /** How many values come from the verb's example. */
  readonly borrowed: number;
}

export function extractLineNames(plain: unknown): LineNames {
  const bound = [valueAt(plain, ['script'])].flat().map((line) => valueAt(line, ['as']));
  return { ...extractNodeNames(plain), bound: bound.filter((name) => typeof name === 'string') };
}

export function listVerbKeys(verb: VerbName): string[] {
  const shape = VERBS_BY_NAME[verb].valueShape;
  return shape.is === 'map' ? Object.keys(shape.fields) : [];
}

export function buildVerbLine(verb: VerbName, { value, others, stems }: WrittenLine, names: LineNames): BuiltLine {
  const shape = VERBS_BY_NAME[verb].valueShape;
  if (shape.is !== 'map' && isRecord(value) && 'server' in value) {
    const { server, ...rest } = value;
    return buildVerbLine(verb, { value: server, others: { ...rest, ...others }, stems }, names);
  }

  const isModifier = ([key]: readonly [string, unknown]): boolean =>
    modifiersOf(verb).some((modifier) => modifier === key);
  const modifiers = {
    ...(verb === 'pick' && { as: 'chosen' }),
    ...Object.fromEntries(Object.entries(others).filter(isModifier)),
  };

  const strays = Object.entries(others).filter((entry) => !isModifier(entry));
  const examples = listVerbExamples(verb, names).map((text) => readYaml(text, 'example').plain);

  const isValid = (own: unknown): boolean => {
    const parsed = verbSchema(verb).safeParse(own);
    if (!parsed.success || validateLine(parsed.data, { as: 'chosen' }) !== null) return false;

    const line = parsed.data;
    return line.verb !== 'stall' || findStallProblem(line.value, { ...names, groups: [], programs: [] }) === null;
  };

  const fallback = { line: { [verb]: examples[0], ...modifiers }, isFaithful: false, borrowed: 1 };

  if (shape.is !== 'map') {
    const own = shape.is === 'list' && typeof value === 'string' ? [[value]] : value;
    const parsed = verbSchema(verb).safeParse(own);
    const hasKnownNames = parsed.success && refsInLine(parsed.data).every((ref) => isKnown(ref.names, ref.text, names));
    if (!hasKnownNames || !isValid(own)) return fallback;

    return { line: { [verb]: own, ...modifiers }, isFaithful: strays.length === 0, borrowed: 0 };
  }

  const named = findNamedKeys(
    shape,
    stems.filter((stem) => !listStems(verb).includes(stem)),
  );

  const given = [
    ...listGivenValues(value),
    ...strays.flatMap((entry) => (entry[0] in shape.fields ? [entry] : unwrap(entry))),
  ];

  const placed = placeValues(shape, given, named, names);
  const filled = fillFields(shape, placed, named, examples);
  const own = [filled, { ...toMapping(examples[0]), ...filled }].find(isValid);
  if (own === undefined || Object.keys(own).length === 0) return fallback;

  const keys = Object.keys(own);
  const isShort = keys.length === 1 && keys[0] === shape.short;
  return {
    line: { [verb]: isShort ? Object.values(own)[0] : own, ...modifiers },
    isFaithful: Object.keys(placed).length === given.length,
    borrowed: keys.length - Object.keys(placed).length,
  };
}

/** Returns the keys that the words name, or else the only key whose description has one of them. */
function findNamedKeys({ fields }: MapShape, stems: readonly string[]): string[] {
  const named = Object.keys(fields).filter((key) => listStems(key).some((stem) => isMentioned(stem, stems)));
  if (named.length > 0) return named;

  const described = Object.entries(fields).filter(
    ([, field]) => 'about' in field && listStems(field.about ?? '').some((stem) => stems.includes(stem)),
  );
  return described.length === 1 ? described.map(([key]) => key) : [];
}

/** A longer word may be one letter off, as in `fill-disk`. */
function isMentioned(stem: string, stems: readonly string[]): boolean {
  return stems.includes(stem) || (stem.length > 3 && closestMatch(stem, stems)?.[0] === stem[0]);
}

/** A value with the key that it was written under; '' for none. */
type GivenValue = readonly [key: string, value: unknown];

function listGivenValues(value: unknown): GivenValue[] {
  if (isRecord(value)) return Object.entries(value);
  if (typeof value !== 'string') return [['', value]];
  // The two ends of a link.
  return value.split(/\s*[<=-]*>\s*/).map((part) => ['', part]);
}

/** Takes the keys out of a wrapper, such as `settings: { syncLimit: 10 }`. */
function unwrap(entry: GivenValue): GivenValue[] {
  return isRecord(entry[1]) ? Object.entries(entry[1]) : [entry];
}

function toMapping(value: unknown): Mapping {
  return isRecord(value) ? value : {};
}

/**
 * Puts each value under its own key, or else under the first free key that can hold it. Values that fit nowhere are
 * left out.
 */
function placeValues(
  { fields }: MapShape,
  given: readonly GivenValue[],
  named: readonly string[],
  names: LineNames,
): Mapping {
  const keys = Object.keys(fields);
  const canHold = (key: string, value: unknown): boolean =>
    fields[key] !== undefined && fits(shapeOfField(fields[key]), value, names);
  const placed = new Map<string, unknown>();

  for (const [written, value] of given) {
    const free = keys.filter((key) => !given.some(([other]) => other === key));
    // A number or a flag would fit too many keys.
    const isVague = typeof value === 'string' && /^(?:\d+|true|false)$/.test(value);
    const candidates = keys.includes(written) ? [written] : [...named, ...(isVague ? [] : free)];
    const key = candidates.find((each) => !placed.has(each) && canHold(each, value));
    if (key !== undefined) placed.set(key, value);
  }

  return Object.fromEntries(placed);
}

/**
 * Adds the keys that are required or named. A line that still has no effect, such as `disk: { server: s1 }`, gets the
 * example's.
 */
function fillFields(
  { fields, short }: MapShape,
  placed: Mapping,
  named: readonly string[],
  examples: readonly unknown[],
): Mapping {
  const isRequired = (key: string): boolean => !('optional' in (fields[key] ?? {}));
  const needsEffect = short === undefined && [...Object.keys(placed), ...named].every(isRequired);

  const entries = Object.entries(fields).flatMap(([key, field]): GivenValue[] => {
    if (key in placed) return [[key, placed[key]]];
    if (named.includes(key) && !isRequired(key) && shapeOfField(field).is === 'flag') return [[key, 'true']];

    const sources = isRequired(key) || named.includes(key) ? examples : examples.slice(0, needsEffect ? 1 : 0);
    const value = sources.map((each) => (isRecord(each) ? each[key] : key === short ? each : undefined)).find(Boolean);
    return value === undefined ? [] : [[key, value]];
  });
  return Object.fromEntries(entries);
}

function fits(shape: ValueShape, value: unknown, names: LineNames): boolean {
  if (!shapeSchema(shape).safeParse(value).success) return false;
  if (shape.is === 'list') return [value].flat().every((each) => fits(shape.of, each, names));

  const kind = 'names' in shape ? shape.names : undefined;
  const texts = [value]
    .flat()
    .flatMap((each) => (shape.is === 'pair' ? String(each).split(/\s+-\s+|,/) : String(each)));
  if (shape.is === 'pair' && texts.length !== 2) return false;

  // Without a kind, a text is a name such as a file's, and never a sentence.
  return texts.every((text) =>
    kind === undefined ? shape.is !== 'text' || !text.includes(' ') : isKnown(kind, text, names),
  );
}

function isKnown(kind: RefKind, text: string, { servers, clients, bound }: LineNames): boolean {
  const serverNames = [...servers, ...ROLE_NAMES, ...bound];
  const isAmong = (known: readonly string[]): boolean =>
    parseServerRefs(text)?.every(({ name, except }) => [name, ...except].every((each) => known.includes(each))) ===
    true;

  switch (kind) {
    case 'server':
      return isAmong(serverNames);
    case 'node':
    case 'end':
      return isAmong([...serverNames, ...clients]);
    case 'client':
    case 'clients':
    case 'any-client':
      return isAmong(clients);
    case 'new-server':
      return /^[a-z][\w-]*$/i.test(text) && !isAmong([...serverNames, ...clients, 'true', 'false']);
    case 'workload':
      return /^[a-z][\w-]*$/i.test(text);
    case 'packet':
      return PACKET_NAMES.includes(text);
    case 'thread':
      return THREAD_NAMES.includes(text);
    case 'operation':
      return OPERATION_NAMES.includes(text);
    case 'command':
      return isOperation(text);
    case 'condition':
      return parseCondition(text) !== null;
    case 'preset':
      return isPreset(text);
    case 'path-pattern':
      return text.startsWith('/');
    case 'zxid':
      return /^\d+\.\d+$/.test(text);
    case 'result':
      return RESULT_NAMES.includes(text);
    default:
      return unreachable(kind);
  }
}
