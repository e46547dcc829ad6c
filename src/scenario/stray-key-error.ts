/** Errors for an unknown key on a line that already has its verb or client. */

import { isVerb, VERB_NAMES, type VerbName } from '../actions/catalog.ts';
import { parseDuration } from '../base/duration.ts';
import { joinWithAnd } from '../base/english.ts';
import { closestMatch } from '../base/text.ts';
import { parseCommand } from '../zookeeper/client/zkcli.ts';
import { inputErrorAt, type SuggestedFix } from './error-with-fix.ts';
import type { InputError } from './input-error.ts';
import { COMMAND_SWITCHES, isOperation } from './operation-error.ts';
import { choicesIfImpossibleResult } from './result-match.ts';
import { buildVerbLine, extractLineNames, listVerbKeys } from './verb-line.ts';
import { isRecord, siblingPath, valueAt, type ParsedYaml, type YamlPath } from './yaml-text.ts';

/** What zkCli's options stand for. Each is written as its first letter. */
const COMMAND_OPTIONS: readonly string[] = [...COMMAND_SWITCHES, 'version'];

const TIME_KEYS = [
  ['for', 'how long the fault lasts'],
  ['within', 'how long it waits'],
] as const;

/** Returns the keys of the mapping at the path, without one of them. */
export function omitKey(yaml: ParsedYaml, path: YamlPath, key: string): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(valueAt(yaml.plain, path) ?? {}).filter(([name]) => name !== key));
}

/** Null unless the key at the end of the path belongs inside the verb's value, or wraps keys that do. */
export function keyBesideVerbError(yaml: ParsedYaml, path: YamlPath, actor: string, verb: VerbName): InputError | null {
  const [key, line] = [String(path.at(-1)), path.slice(0, -1)];
  const value = valueAt(yaml.plain, path);
  const known = listVerbKeys(verb);
  const inner = isRecord(value) && !known.includes(key) ? Object.keys(value) : [key];
  if (inner.length === 0 || !inner.every((each) => known.includes(each))) return null;

  const written = { value: valueAt(yaml.plain, [...line, actor]), others: omitKey(yaml, line, actor), stems: inner };
  const built = buildVerbLine(verb, written, extractLineNames(yaml.plain));
  const message = `${quoteAll(inner)} ${inner.length === 1 ? 'goes' : 'go'} inside the braces of "${actor}"`;
  return inputErrorAt(yaml, path, inner.includes(key) ? message : `${message}, without "${key}"`, {
    place: yaml.keyPlaceOf(path),
    at: line,
    value: built.line,
  });
}

/** Says which keys the line can have. `verb` is null for a client's line. */
export function strayKeyError(
  yaml: ParsedYaml,
  path: YamlPath,
  actor: string,
  verb: VerbName | null,
  allowed: readonly string[],
): InputError {
  const key = String(path.at(-1));
  const fix: SuggestedFix = { place: yaml.keyPlaceOf(path), skipsDefault: true };
  const known = verb === null ? [] : listVerbKeys(verb);

  const near = closestMatch(key, known);
  if (near !== null) {
    return inputErrorAt(
      yaml,
      path,
      `unknown key "${key}". Did you mean ${near}, inside the braces of "${actor}"?`,
      fix,
    );
  }

  const beside = allowed.length === 0 ? 'Here it takes no other key' : `Its line can have ${quoteAll(allowed)}`;
  const inside = known.length === 0 ? '' : `. Inside its braces, it takes ${known.join(', ')}`;
  const message = `"${actor}" doesn't take "${key}". ${beside}${inside}`;
  const isDuration = parseDuration(String(valueAt(yaml.plain, path))) !== null;
  const [timeKey, meaning] =
    TIME_KEYS.find(([each]) => allowed.includes(each) && valueAt(yaml.plain, siblingPath(path, each)) === undefined) ??
    [];
  if (isDuration && timeKey !== undefined) {
    return inputErrorAt(yaml, path, `${message}. "at" says when the line runs, and "${timeKey}" ${meaning}`, {
      ...fix,
      key: timeKey,
    });
  }

  const correction =
    verb === null
      ? suggestForOperation(yaml, path, actor, allowed)
      : suggestForVerb(yaml, path.slice(0, -1), actor, verb);

  return inputErrorAt(yaml, path, message, { ...fix, ...correction });
}

/** Rewrites the line if the verb has a key for each of its values, such as `to` for a release. */
function suggestForVerb(yaml: ParsedYaml, line: YamlPath, actor: string, verb: VerbName): SuggestedFix {
  const written = { value: valueAt(yaml.plain, [...line, actor]), others: omitKey(yaml, line, actor), stems: [] };
  const built = buildVerbLine(verb, written, extractLineNames(yaml.plain));
  return built.isFaithful ? { at: line, value: built.line } : {};
}

/**
 * Moves the key into the command if zkCli has an option for it, or renames it to `expect` if its value could be the
 * result.
 */
function suggestForOperation(
  yaml: ParsedYaml,
  path: YamlPath,
  client: string,
  allowed: readonly string[],
): SuggestedFix {
  const [key, line] = [String(path.at(-1)), path.slice(0, -1)];
  const [value, command] = [valueAt(yaml.plain, path), valueAt(yaml.plain, [...line, client])];
  if (typeof value !== 'string' || typeof command !== 'string' || !isOperation(command)) return {};

  if (COMMAND_OPTIONS.includes(key)) {
    const option = `-${key[0]}${value === 'true' ? '' : ` ${value}`}`;
    const changed = command.replace(' ', () => ` ${option} `);
    return value !== 'false' && isOperation(changed)
      ? { at: line, value: { ...omitKey(yaml, line, key), [client]: changed } }
      : {};
  }

  const canExpect = allowed.includes('expect') && valueAt(yaml.plain, [...line, 'expect']) === undefined;
  const isResult =
    !/^(?:true|false)$/.test(value) && choicesIfImpossibleResult(parseCommand(command).operation, value) === null;
  return canExpect && isResult ? { key: 'expect' } : {};
}

/** Null unless another verb takes all the keys in this verb's braces, including the unknown one at the end of the path. */
export function keyOfOtherVerbError(yaml: ParsedYaml, path: YamlPath): InputError | null {
  const [key, verb, line] = [String(path.at(-1)), String(path.at(-2)), path.slice(0, -2)];
  const value = valueAt(yaml.plain, path.slice(0, -1));
  if (!isVerb(verb) || !isRecord(value) || Object.keys(value).length < 2) return null;

  for (const other of VERB_NAMES) {
    if (!Object.keys(value).every((each) => listVerbKeys(other).includes(each))) continue;

    const built = buildVerbLine(
      other,
      { value, others: omitKey(yaml, line, verb), stems: [] },
      extractLineNames(yaml.plain),
    );
    const fix = { place: yaml.keyPlaceOf(path), at: line, value: built.line };
    if (built.isFaithful) return inputErrorAt(yaml, path, `"${verb}" doesn't take "${key}", but "${other}" does`, fix);
  }

  return null;
}

function quoteAll(keys: readonly string[]): string {
  return joinWithAnd(keys.map((key) => `"${key}"`));
}
