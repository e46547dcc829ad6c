/**
 * Takes the entry with an error out of a scenario's data, so that the rest can be checked. Every other entry keeps its
 * path.
 */

import { isVerb } from '../actions/catalog.ts';
import { ROLE_NAMES } from '../actions/server-ref.ts';
import { extractNodeNames } from './error-with-fix.ts';
import type { InputError, SourceLocation } from './input-error.ts';
import { ALL_MODIFIERS } from './modifier-names.ts';
import { isOperation } from './operation-error.ts';
import { isRecord, valueAt, type ParsedYaml, type YamlPath } from './yaml-text.ts';

export interface SetAsideEntry {
  /** The scenario without the entry; null if the rest can't be checked without it. */
  readonly rest: ParsedYaml | null;
  /** The words in the entry. */
  readonly uses: readonly string[];
  /** The words that other entries may be able to use only because of this one. */
  readonly mayDefine: readonly string[];
  readonly mayCreateZnodes: boolean;
}

/** A valid entry for each list. */
const PLACEHOLDERS = new Map<unknown, unknown>([
  ['script', { wait: '1ms' }],
  ['clicks', { calm: 'all', at: '1ms' }],
  ['expect', 'leader elected'],
  ['always', 'leader elected'],
  ['eventually', 'leader elected'],
]);

const NAMING_SECTIONS = ['ensemble', 'clients', 'sites', 'script', 'clicks', 'beats', 'program', 'code', 'vary'];
/** By section, the keys that other entries depend on. */
const NAMING_KEYS = new Map<unknown, readonly string[]>([
  ['ensemble', ['servers', 'observers']],
  ['clients', ['name', 'count', 'run', 'program']],
  ['network', []],
]);
const NAMING_LINE_KEYS = ['as', 'measure', 'add', 'workload', 'repeat'];
/** Every limit on a workload's measurements has one of these. */
const LIMIT_WORDS = ['above', 'below'];

export function setAside(yaml: ParsedYaml, error: InputError): SetAsideEntry {
  const path = findEntry(yaml, error.place, []);
  const entry = valueAt(yaml.plain, path);
  const placeholder = path.length > 1 ? PLACEHOLDERS.get(path[0]) : undefined;
  const isLine = isRecord(placeholder);
  const key = findMeantKey(yaml, path, error);
  const canContinue = placeholder !== undefined || isDispensable(yaml, path, key);

  return {
    rest: canContinue ? { ...yaml, plain: replaceAt(yaml.plain, path, placeholder) } : null,
    uses: listWords(entry),
    mayDefine: isLine ? listPossibleNames(entry, yaml) : [],
    mayCreateZnodes: isLine
      ? ['check', 'until'].every((verb) => valueAt(entry, [verb]) === undefined)
      : key === 'registers',
  };
}

/** Returns the path of the line, list entry, or setting that has this place. */
function findEntry(yaml: ParsedYaml, place: SourceLocation, path: YamlPath): YamlPath {
  const value = valueAt(yaml.plain, path);
  const keys: YamlPath = Array.isArray(value) ? [...value.keys()] : Object.keys(isRecord(value) ? value : {});
  const key = keys.findLast((each) => comparePlaces(yaml.keyPlaceOf([...path, each]), place) <= 0);
  if (key === undefined) return path.at(-1) === 'do' ? path.slice(0, -1) : path;

  const [section] = path;
  const hasSettings = NAMING_KEYS.has(section) && path.length <= (section === 'clients' ? 2 : 1);
  const hasEntries = PLACEHOLDERS.has(section) && Array.isArray(value);
  const isLoopBody = section === 'script' && path.length > 1 && key === 'do' && Array.isArray(valueAt(value, [key]));
  return path.length === 0 || hasSettings || hasEntries || isLoopBody ? findEntry(yaml, place, [...path, key]) : path;
}

export function comparePlaces(a: SourceLocation, b: SourceLocation): number {
  return a.line - b.line || a.column - b.column;
}

/** A wrong key counts as the key in its correction, and without one, it could be any. */
function findMeantKey(yaml: ParsedYaml, path: YamlPath, { place, example }: InputError): string | undefined {
  const written = path.at(-1);
  if (typeof written !== 'string') return undefined;
  return comparePlaces(yaml.keyPlaceOf(path), place) === 0 ? example?.text.split(':')[0] : written;
}

/** Whether no other entry depends on this setting. */
function isDispensable(yaml: ParsedYaml, path: YamlPath, key: string | undefined): boolean {
  if (typeof path.at(-1) !== 'string') return false;
  if (key === undefined) return path[0] === 'network';
  if (key === 'mutations') return valueAt(yaml.plain, ['beats']) === undefined;
  return ![...NAMING_SECTIONS, 'observers', ...(NAMING_KEYS.get(path[0]) ?? ['servers'])].includes(key);
}

/** An unknown key could be a misspelled `as`, `add`, or `workload`, or a client that isn't declared. */
function listPossibleNames(line: unknown, { plain }: ParsedYaml): string[] {
  const { servers, clients } = extractNodeNames(plain);
  const isKnownKey = (key: string): boolean => isVerb(key) || [...clients, ...ALL_MODIFIERS].includes(key);

  const words = Object.entries(isRecord(line) ? line : { line }).flatMap(([key, value]) => {
    if (isKnownKey(key) && !NAMING_LINE_KEYS.includes(key)) return [];
    if (typeof value === 'string' && value.includes('/') && isOperation(value)) return [key];
    return typeof value === 'string' && key !== 'workload' ? listWords(value) : [...listWords(value), ...LIMIT_WORDS];
  });
  return words.filter((word) => ![...servers, ...clients, ...ROLE_NAMES].includes(word));
}

function listWords(value: unknown): string[] {
  return JSON.stringify(value).match(/(?<![\w/])[A-Za-z]\w*/g) ?? [];
}

/** Without a replacement, the key is removed. */
function replaceAt(value: unknown, [key, ...inner]: YamlPath, replacement: unknown): unknown {
  if (key === undefined) return replacement;

  const own = replaceAt(valueAt(value, [key]), inner, replacement);
  if (Array.isArray(value)) return value.with(Number(key), own);
  return Object.fromEntries(
    Object.entries({ ...(isRecord(value) && value), [key]: own }).filter(([, each]) => each !== undefined),
  );
}
