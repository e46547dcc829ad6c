/** Errors for script lines with a word that isn't recognized. They guess what the author meant. */

import { isVerb, VERB_NAMES, VERBS_BY_NAME, type VerbName } from '../actions/catalog.ts';
import { closestMatch } from '../base/text.ts';
import { parseCondition } from './condition.ts';
import { entryText, extractNodeNames, inputErrorAt } from './error-with-fix.ts';
import type { InputError } from './input-error.ts';
import { isOperation } from './operation-error.ts';
import { NAME_PATTERN } from './scalars.ts';
import { keyBesideVerbError, omitKey, strayKeyError } from './stray-key-error.ts';
import { extractLineNames } from './verb-line.ts';
import { searchVerbs } from './verb-search.ts';
import { isRecord, valueAt, type YamlPath, type ParsedYaml } from './yaml-text.ts';

/** Words that other tools use for a verb or a modifier. */
const SYNONYMS = new Map([
  ['shutdown', 'stop'],
  ['sleep', 'wait'],
  ['await', 'until'],
  ['assert', 'check'],
  ['split', 'partition'],
  ['freeze', 'pause'],
  ['timeout', 'within'],
  ['time', 'at'],
  ['duration', 'for'],
  ['verify', 'check'],
  ['eventually', 'until'],
  ['wait-for', 'until'],
  ['wait-until', 'until'],
  ['unpause', 'resume'],
]);

/** Keys that have no single counterpart, with what to write instead. */
const UNSAYABLE = new Map([
  ['retry', 'A client never retries a request. Wait with "until: CLIENT is connected", and write the line again'],
  [
    'slow',
    'Say what is slow: "link: { from: s1, to: all, latency: 100ms }", "disk: { server: s1, slow: 10 }", or "pause: s1" with "for"',
  ],
  ['always', 'Put "always" at the top level, beside "script"'],
  ['never', 'Put "always: [not CONDITION]" at the top level, beside "script"'],
  ['times', 'To run a line several times, put it under "do" in a "repeat"'],
  [
    'include',
    'A scenario is a single file, so copy the lines into it. To run one script with several values, use "vary"',
  ],
]);

/** For a line whose key `actor` is a verb, or a client if `verb` is null. `path` ends in the unknown key. */
export function unknownLineKeyError(
  yaml: ParsedYaml,
  path: YamlPath,
  actor: string,
  verb: VerbName | null,
  allowed: readonly string[],
): InputError {
  const key = String(path.at(-1));
  const misplaced = verb === null ? null : keyBesideVerbError(yaml, path, actor, verb);
  const error = misplaced ?? unsayableKeyError(yaml, path);
  if (error !== null) return error;

  const near = SYNONYMS.get(key) ?? closestMatch(key, allowed);
  if (near === null || !allowed.includes(near)) return strayKeyError(yaml, path, actor, verb, allowed);
  return inputErrorAt(yaml, path, `unknown option "${key}". Did you mean ${near}?`, {
    place: yaml.keyPlaceOf(path),
    key: near,
  });
}

function unsayableKeyError(yaml: ParsedYaml, path: YamlPath): InputError | null {
  const key = String(path.at(-1));
  const place = yaml.keyPlaceOf(path);
  if (key === 'repeat') {
    return inputErrorAt(yaml, path, '"repeat" only works under "script"', { place, at: path.slice(0, -1) });
  }

  if (key === 'rolling') return rollingError(yaml, path);
  if (key === 'parallel') return parallelError(yaml, path);

  const instead = UNSAYABLE.get(key.replace('retries', 'retry'));
  return instead === undefined
    ? null
    : inputErrorAt(yaml, path, `a line can't have "${key}". ${instead}`, { place, skipsDefault: true });
}

function rollingError(yaml: ParsedYaml, path: YamlPath): InputError | null {
  const line = path.slice(0, -1);
  const servers = valueAt(yaml.plain, [...line, 'restart']);
  if (path[0] !== 'script' || servers === undefined || isRecord(servers)) return null;

  // `repeat` can't go through a role that changes during the run.
  const repeat = /\b(?:followers|rest)\b/.test(JSON.stringify(servers)) ? 'all' : servers;
  const value = { repeat, do: [{ stop: '$it' }, { start: '$it' }, { until: 'all serving' }] };
  const message = `a line can't have "rolling". To restart one server at a time, use "repeat"`;
  return inputErrorAt(yaml, path, message, { place: yaml.keyPlaceOf(path), at: line, value });
}

function parallelError(yaml: ParsedYaml, path: YamlPath): InputError | null {
  if (path[0] !== 'script') return null;

  const line = path.slice(0, -1);
  const { clients } = extractNodeNames(yaml.plain);
  const isRequest = (each: unknown): boolean => clients.some((name) => isOperation(String(valueAt(each, [name]))));
  const candidates: unknown[] = [
    omitKey(yaml, line, 'parallel'),
    valueAt(yaml.plain, path),
    clients.map((name) => ({ [name]: 'ls /' })),
  ].flat();

  const request = candidates.find(isRequest);

  const message = `a line can't have "parallel". Give each request its own line with "async: true", so that the script doesn't wait for it`;
  const fix = isRecord(request) ? { at: line, value: { ...request, async: 'true' } } : {};
  return inputErrorAt(yaml, path, message, { place: yaml.keyPlaceOf(path), skipsDefault: true, ...fix });
}

/** For a line without a verb or client. `path` ends in the unknown key. `modifiers` are those that the line may have. */
export function unknownVerbOrClientError(
  yaml: ParsedYaml,
  path: YamlPath,
  clients: readonly string[],
  modifiers: readonly string[],
): InputError {
  const key = String(path.at(-1));
  const value = valueAt(yaml.plain, path);
  const place = yaml.keyPlaceOf(path);
  const text = typeof value === 'string' ? value : '';
  const unsayable = isOperation(text) ? null : unsayableKeyError(yaml, path);
  if (unsayable !== null) return unsayable;

  if (key === 'not' && parseCondition(`not ${text}`) !== null) {
    return inputErrorAt(yaml, path, '"not" is part of a condition', { place, key: 'check', value: `not ${text}` });
  }

  if (isGroup(yaml, key)) {
    const message = `"${key}" is a group, and a group can run an operation only under "script"`;
    return inputErrorAt(yaml, path, message, { place, key: `${key}1` });
  }

  if (isOperation(text) && new RegExp(`^${NAME_PATTERN}$`).test(key) && closestMatch(key, clients) === null) {
    const listed = valueAt(yaml.plain, ['clients']);
    const fix = { place, at: ['clients'], value: [listed ?? [], key].flat() };
    return inputErrorAt(yaml, path, `unknown client "${key}". Add it to "clients"`, fix);
  }

  if (isOperation(`${key} ${text}`)) {
    const [client] = clients;
    const message = `"${key}" is an operation, so it must follow the name of a client`;
    if (client === undefined) {
      return inputErrorAt(yaml, path, `${message}. Declare one first`, { place, at: ['clients'] });
    }
    return inputErrorAt(yaml, path, message, { place, key: client, value: `${key} ${text}` });
  }

  const near =
    SYNONYMS.get(key) ??
    closestMatch(key, isOperation(text) ? clients : [...VERB_NAMES, 'repeat', ...clients, ...modifiers]);

  // A slip rarely changes the first letter: "block" doesn't mean "clock", nor "unpartition" "partition".
  const isSlip = SYNONYMS.has(key) || near?.[0] === key[0]?.toLowerCase();
  const guessed = isSlip || isOperation(text) ? null : guessedVerbError(yaml, path, clients);
  if (guessed !== null) return guessed;
  if (near === null) return unknownWordError(yaml, path, clients);

  const what = isVerb(near) || near === 'repeat' ? 'verb' : clients.includes(near) ? 'client' : 'option';
  const better = near === 'partition' && text !== '' ? { value: [text.split(/,\s*/)] } : {};
  return inputErrorAt(yaml, path, `unknown ${what} "${key}". Did you mean ${near}?`, { place, key: near, ...better });
}

/** Shows the lines that come closest, and what the first one does. Null if no verb has any word of the key. */
function guessedVerbError(yaml: ParsedYaml, path: YamlPath, clients: readonly string[]): InputError | null {
  const [key, line] = [String(path.at(-1)), path.slice(0, -1)];
  const written = { value: valueAt(yaml.plain, path), others: omitKey(yaml, line, key) };
  const words = key.replace(/[a-z]+/g, (word) => SYNONYMS.get(word) ?? word);
  const [best, ...others] = searchVerbs(words, written, { ...extractLineNames(yaml.plain), clients });
  if (best === undefined) return null;

  const choices = [VERBS_BY_NAME[best.verb].description, ...others.map((other) => `Or: ${entryText(other.line)}`)];
  const fix = { place: yaml.keyPlaceOf(path), at: line, value: best.line, choices };
  return inputErrorAt(yaml, path, `unknown verb "${key}". Did you mean ${best.verb}?`, fix);
}

const CLIENTS_SHOWN = 10;

function unknownWordError(yaml: ParsedYaml, path: YamlPath, clients: readonly string[]): InputError {
  const known = [...clients.slice(0, CLIENTS_SHOWN), ...VERB_NAMES];
  const message = `unknown verb or client "${path.at(-1)}": expected one of ${known.join(', ')}`;
  const choices = ['Run `zablab list verbs` to see what each verb does.'];
  return inputErrorAt(yaml, path, message, { place: yaml.keyPlaceOf(path), skipsDefault: true, choices });
}

function isGroup({ plain }: ParsedYaml, name: string): boolean {
  const declared = valueAt(plain, ['clients']);
  return (
    Array.isArray(declared) &&
    declared.some((each) => valueAt(each, ['name']) === name && valueAt(each, ['count']) !== undefined)
  );
}

/**
 * Corrects a script line that was written as plain text, such as `kill s1`; undefined if its first word is neither a
 * verb nor a client.
 */
export function guessLineFromText(text: string, clients: readonly string[]): unknown {
  const [, actor = '', rest = ''] = /^([\w-]+)[:\s]*(.*)$/.exec(text) ?? [];
  if (parseCondition(text) !== null) return { check: text };
  if (isVerb(actor) || clients.includes(actor)) return { [actor]: rest === '' ? 'all' : rest };
  return clients[0] !== undefined && isOperation(text) ? { [clients[0]]: text } : undefined;
}
