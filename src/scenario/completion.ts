/**
 * Completion and hints for the scenario editor, based on the published schema. The text may be incomplete. It is parsed
 * with a marker in place of the word at the cursor, and syntax errors are ignored.
 */

import { isMap, isPair, isScalar, isSeq, type Pair } from 'yaml';
import { isFaultVerb, isControlVerb, isVerb, VERBS_BY_NAME } from '../actions/catalog.ts';
import { ROLE_NAMES } from '../actions/server-ref.ts';
import { shapeOfField, type ValueShape, type RefKind } from '../actions/value-shape.ts';
import { OPERATION_NAMES } from '../ensemble/request-pattern.ts';
import { THREAD_NAMES } from '../ensemble/thread-names.ts';
import { MUTATIONS } from '../mutations/catalog.ts';
import { RELEASE_PRESETS } from '../mutations/presets.ts';
import { PROPERTY_IDS } from '../properties/catalog.ts';
import { listNextWords, listWordForms } from './condition-words.ts';
import { CONDITION_SEPARATOR, parseCondition } from './condition.ts';
import { exampleForPath, OPERATION_EXAMPLES, pathWithinLine, type NodeNames } from './examples.ts';
import { isKeyword } from './modifiers.ts';
import { PACKET_NAMES } from './packet-names.ts';
import { RESULT_NAMES } from './result-match.ts';
import {
  flattenAlternatives,
  schemaDescription,
  schemaProperties,
  describeAllowedValues,
  cachedScenarioSchema,
  schemaAt,
  suggestedValues,
  type JsonSchema,
} from './schema-view.ts';
import { alignWhitespace } from './whitespace.ts';
import { parseDraft, type YamlPath } from './yaml-text.ts';

export interface Suggestion {
  readonly label: string;
  /** Text that replaces the word at the cursor. */
  readonly apply: string;
  /** Description of the suggestion; '' for none. */
  readonly info: string;
  /** Kind of script line that it starts, such as `fault`. */
  readonly kind?: string;
  /** The key with a valid value. */
  readonly example?: string;
}

/** Suggestions that replace the text from offset `from` to offset `to`. */
export interface SuggestionList {
  readonly from: number;
  readonly to: number;
  readonly options: readonly Suggestion[];
  /** Set if the text before the cursor needs another word, so the list is worth showing before its first letter. */
  readonly isNeeded?: true;
}

export interface EditorHint {
  readonly from: number;
  readonly to: number;
  /** Key that the hint describes. */
  readonly title: string;
  readonly text: string;
  /** Form of the allowed values; '' if any text is allowed. */
  readonly form: string;
}

const SUGGESTED_MEMBERS_MAX = 5;
const CURSOR_MARKER = 'zablabmark';
const WORD = /\$?[\w./-]*$/;
/** The `as` of a create, in the same line of the script. */
const NAMED_CREATE = /\bcreate .*(?:\n +[a-z].*)*?(?:, |\n +)as: +([\w-]+)/g;

/**
 * Returns the suggestions at a cursor position; null for none. `scenarios` holds the names that the keys `next` and
 * `pitfall` may have.
 */
export function suggestionsAt(draft: string, offset: number, scenarios: readonly string[] = []): SuggestionList | null {
  const text = alignWhitespace(draft);
  const from = offset - (WORD.exec(text.slice(0, offset))?.[0].length ?? 0);
  const to = offset + (/^[\w./-]*/.exec(text.slice(offset))?.[0].length ?? 0);
  const before = text.slice(text.lastIndexOf('\n', from - 1) + 1, from);
  const after = text.slice(to, (text.indexOf('\n', to) + text.length + 1) % (text.length + 1));
  if (before.includes('#')) return null;

  // A word at the start of an entry may be a key without its colon yet.
  const asKey = /^\s*(?:- +)*$/.test(before) && after.trim() === '';
  const marked = text.slice(0, from) + (asKey ? `${CURSOR_MARKER}:` : CURSOR_MARKER) + text.slice(to);
  const place = findCursorContext(marked);
  if (place === null) return null;

  const typed = place.typed.split(CONDITION_SEPARATOR).at(-1) ?? '';
  const isCondition = takesCondition(place.path) && place.siblings.length === 0;
  const others = place.isKey
    ? keyOptions(place, after, namesOf(text))
    : place.typed === ''
      ? valueOptions(place, text, scenarios)
      : [];

  const options = [...others, ...(isCondition ? conditionOptions(typed, text) : [])];
  if (options.length === 0) return null;
  return { from, to, options, ...(typed !== '' && parseCondition(typed) === null && { isNeeded: true }) };
}

const CONDITION_PATHS =
  /^(?:begin|(?:expect|always|eventually)\.\d+(?:\.state|\.may-miss)?|watch\.\d+\.when|beats\.\d+\.(?:goal|until))$/;

function takesCondition(path: YamlPath): boolean {
  const [verb, ...rest] = pathWithinLine(path) ?? [];
  if (typeof verb === 'string' && isVerb(verb)) return refKindAt(VERBS_BY_NAME[verb].valueShape, rest) === 'condition';
  return CONDITION_PATHS.test(path.join('.'));
}

/** Suggests the next word of a condition. An empty one also gets the most common conditions as a whole. */
function conditionOptions(typed: string, text: string): Suggestion[] {
  if (/\S$/.test(typed)) return [];
  const { servers, clients, groups } = namesOf(text);
  const captured = (pattern: RegExp): string[] => [...text.matchAll(pattern)].flatMap(([, word]) => word ?? []);
  const forms = listWordForms({
    servers: [
      ...servers,
      ...siteNamesIn(text),
      ...captured(/\bas: +([\w-]+)/g).filter((name) => !captured(NAMED_CREATE).includes(name)),
    ],
    clients: [...groups, ...clients],
    paths: [...captured(/\bcreate(?: -\w+)* (\/[\w./-]+)/g), ...captured(NAMED_CREATE).map((name) => `$${name}`)],
  });

  const common = ['leader elected', 'new leader', 'all serving', 'no leader', 'same tree on all'];
  const whole = typed === '' ? [...common, ...clients.map((name) => `${name} is connected`)] : [];
  return [...whole, ...listNextWords(forms, typed)].map((label) => ({ label, apply: label, info: '' }));
}

interface CursorContext {
  /** Path of the surrounding map if the marker is a key; otherwise path of the value. */
  readonly path: YamlPath;
  readonly isKey: boolean;
  /** The other keys of the same map. */
  readonly siblings: readonly string[];
  /** The part of the value that comes before the word at the cursor. */
  readonly typed: string;
}

function findCursorContext(marked: string): CursorContext | null {
  const { contents } = parseDraft(marked);
  return findMark(contents, []);
}

function findMark(node: unknown, path: YamlPath): CursorContext | null {
  if (isScalar(node)) {
    const [typed = '', rest] = String(node.value).split(CURSOR_MARKER);
    return rest === undefined ? null : { path, isKey: false, siblings: [], typed };
  }

  if (isSeq(node)) {
    for (const [i, item] of node.items.entries()) {
      const found = findMark(item, [...path, i]);
      if (found !== null) return found;
    }
  }

  if (!isMap(node)) return null;
  for (const pair of node.items) {
    const key = keyOf(pair);
    if (key === CURSOR_MARKER) {
      return {
        path,
        isKey: true,
        typed: '',
        siblings: node.items.map(keyOf).filter((other) => other !== CURSOR_MARKER),
      };
    }
    const found = findMark(pair.value, [...path, key]);
    if (found !== null) return found;
  }

  return null;
}

function keyOf({ key }: Pair): string {
  return isScalar(key) ? String(key.value) : '';
}

function keyOptions({ path, siblings }: CursorContext, after: string, names: NodeNames): Suggestion[] {
  const isWritten = after.trimStart().startsWith(':');
  const keyOption = (key: string, info: string, value: string | undefined): Suggestion => ({
    label: key,
    apply: isWritten ? key : `${key}: `,
    info,
    ...(isWritten || value === undefined ? {} : { example: `${key}: ${value}` }),
  });

  const made = new Map<string, Suggestion>();
  for (const schema of flattenAlternatives(schemaAt(cachedScenarioSchema(), path))) {
    const fields = schemaProperties(schema);
    if (
      !siblings.every(
        (key) => key in fields || (isOperation(schema, key) && (!isKeyword(key) || names.clients.includes(key))),
      )
    ) {
      continue;
    }
    for (const [key, field] of Object.entries(fields)) {
      // Suggests modifiers only after the line has a verb.
      const isLate = siblings.length === 0 && isLine(path) && (!requires(schema, key) || key === 'do');
      if (siblings.includes(key) || isLate || made.has(key)) continue;

      const [info = ''] = schemaDescription(field).split('\n');
      const value = exampleForPath([...path, key], names) ?? suggestedValues([field])[0];
      const isScript = isControlVerb(key) || key === 'repeat';
      const kind =
        isLine(path) && (isVerb(key) || isScript)
          ? { kind: isScript ? 'script' : isFaultVerb(key) ? 'fault' : 'action' }
          : {};

      made.set(key, { ...keyOption(key, info, value), ...kind });
    }
  }

  const clients =
    isLine(path) && siblings.every((key) => !isVerb(key) && key !== 'repeat' && !names.clients.includes(key))
      ? names.clients
      : [];

  const operations = clients.map((name) => ({
    ...keyOption(name, `Runs a zkCli command as ${name}.`, OPERATION_EXAMPLES[0]),
    kind: 'client',
  }));

  return [...operations, ...made.values()];
}

function isLine(path: YamlPath): boolean {
  return pathWithinLine(path)?.length === 0;
}

function requires(schema: JsonSchema, key: string): boolean {
  const { required } = schema;
  return Array.isArray(required) && required.includes(key);
}

function isOperation(schema: JsonSchema, key: string): boolean {
  return Object.keys(schema['patternProperties'] ?? {}).some((pattern) => new RegExp(pattern).test(key));
}

function valueOptions({ path }: CursorContext, text: string, scenarios: readonly string[]): Suggestion[] {
  const schema = schemaAt(cachedScenarioSchema(), path);
  const values = suggestedValues(schema).map((value) => ({ label: value, apply: value, info: '' }));
  return [...values, ...nameOptions(path, text, scenarios)];
}

/**
 * Suggests names that the schema does not list: presets, mutations, properties, scenarios, and the servers and clients
 * of this text.
 */
function nameOptions(path: YamlPath, text: string, scenarios: readonly string[]): Suggestion[] {
  const key = path.findLast((part) => typeof part === 'string');
  const plain = (names: readonly string[]): Suggestion[] =>
    names.map((name) => ({ label: name, apply: name, info: '' }));
  if (key === 'preset' && (path.length === 1 || path[0] === 'ensemble')) return plain(RELEASE_PRESETS);
  if (path[0] === 'next' || (path[0] === 'beats' && key === 'pitfall')) return plain(scenarios);

  if (key === 'mutations') {
    return MUTATIONS.map(({ id, slug }) => ({ label: id, apply: id, info: slug === id ? '' : slug }));
  }

  if ((key === 'check' && path[0] === 'check') || key === 'violates' || key === 'holds') return plain(PROPERTY_IDS);
  if ((path[0] === 'beats' || path[0] === 'watch') && (key === 'show' || key === 'click' || path.includes('as'))) {
    return plain([...namesFor('server', text), ...namesFor('client', text)]);
  }

  const [verb, ...rest] = pathWithinLine(path) ?? [];
  return typeof verb === 'string' && isVerb(verb)
    ? plain(namesFor(refKindAt(VERBS_BY_NAME[verb].valueShape, rest), text))
    : [];
}

/** Kind of reference expected at a path within a verb's value shape; null if none is expected. */
function refKindAt(form: ValueShape, path: YamlPath): RefKind | null {
  const [part, ...rest] = path;
  if (form.is === 'list') return refKindAt(form.of, rest);
  if (form.is !== 'map') return 'names' in form ? (form.names ?? null) : null;

  const field = form.fields[part ?? form.short ?? ''];
  return field === undefined ? null : refKindAt(shapeOfField(field), rest);
}

function namesFor(naming: RefKind | null, text: string): readonly string[] {
  switch (naming) {
    case 'server':
    case 'node':
    case 'end':
      return [...namesOf(text).servers, ...siteNamesIn(text), ...ROLE_NAMES];
    case 'client':
    case 'any-client':
      return namesOf(text).clients;
    case 'clients':
      return [...namesOf(text).groups, ...namesOf(text).clients];
    case 'command':
      return ['set /$client $n', ...OPERATION_EXAMPLES];
    case 'thread':
      return THREAD_NAMES;
    case 'packet':
      return PACKET_NAMES;
    case 'operation':
      return OPERATION_NAMES;
    case 'result':
      return RESULT_NAMES;
    case 'preset':
      return RELEASE_PRESETS;
    default:
      return [];
  }
}

/** Names of the servers and clients in a text, which may have syntax errors. */
function namesOf(text: string): NodeNames & { readonly groups: readonly string[] } {
  const document = parseDraft(text);
  const nameOf = (item: unknown): string[] => {
    const name = isMap(item) ? item.get('name') : isScalar(item) ? item.value : null;
    return typeof name === 'string' ? [name] : [];
  };

  const servers = document.getIn(['ensemble', 'servers'], true);
  const clients = document.getIn(['clients'], true);
  const declared = isSeq(clients) ? clients.items : [];
  const countOf = (item: unknown): number =>
    isMap(item) ? Math.min(SUGGESTED_MEMBERS_MAX, Number(item.get('count')) || 0) : 0;
  const membersOf = (item: unknown): string[] =>
    nameOf(item).flatMap((name) =>
      countOf(item) > 0 ? Array.from({ length: countOf(item) }, (_, i) => `${name}${i + 1}`) : name,
    );

  const count = isScalar(servers) ? Math.min(99, Number(servers.value) || 3) : 3;
  return {
    servers: isSeq(servers) ? servers.items.flatMap(nameOf) : Array.from({ length: count }, (_, i) => `s${i + 1}`),
    clients: declared.flatMap(membersOf),
    groups: declared.filter((item) => countOf(item) > 0).flatMap(nameOf),
  };
}

function siteNamesIn(text: string): string[] {
  const sites = parseDraft(text).get('sites');
  return isMap(sites) ? sites.items.flatMap(({ key }) => (isScalar(key) ? [String(key.value)] : [])) : [];
}

/** Returns the hint for the innermost key at the offset; null for none. */
export function hintAt(text: string, offset: number): EditorHint | null {
  const { contents } = parseDraft(text);
  const found = findPair(contents, [], offset);
  if (found === null) return null;

  const { path, from, to } = found;
  const schema = schemaAt(cachedScenarioSchema(), path);
  const [description] = schema.map(schemaDescription).filter((each) => each !== '');
  const form = describeAllowedValues(schema);
  if (description === undefined && form === '') return null;
  return {
    from,
    to,
    title: String(path.findLast((part) => typeof part === 'string') ?? ''),
    text: description ?? '',
    form,
  };
}

interface FoundPair {
  readonly path: YamlPath;
  readonly from: number;
  readonly to: number;
}

function findPair(node: unknown, path: YamlPath, offset: number): FoundPair | null {
  if (isSeq(node)) {
    for (const [i, item] of node.items.entries()) {
      const found = findPair(item, [...path, i], offset);
      if (found !== null) return found;
    }
  }
  if (!isMap(node)) return null;
  for (const pair of node.items) {
    const own = [...path, keyOf(pair)];
    const inside = findPair(pair.value, own, offset);
    if (inside !== null) return inside;

    const range = [rangeOf(pair.key), isScalar(pair.value) ? rangeOf(pair.value) : null].find(
      (each) => each !== null && each[0] <= offset && offset <= each[1],
    );
    if (range !== undefined && range !== null) return { path: own, from: range[0], to: range[1] };
  }
  return null;
}

function rangeOf(node: unknown): readonly [number, number] | null {
  if (isPair(node) || !isScalar(node) || node.range === undefined || node.range === null) return null;
  return [node.range[0], node.range[1]];
}
