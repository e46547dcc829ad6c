/** Errors for script lines whose verb isn't recognized. They guess what the author meant. */
import { closestMatch } from '../base/text.ts';
import { isVerb, VERB_NAMES } from '../actions/catalog.ts';
import { parseCondition } from './condition.ts';
import { isOperation } from './operation-error.ts';
import { inputErrorAt } from './error-with-fix.ts';
import { unknownNameMessage, type InputError } from './input-error.ts';
import { NAME_PATTERN } from './scalars.ts';
import { valueAt, type YamlPath, type ParsedYaml } from './yaml-text.ts';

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
  ['slow', 'Say what is slow: "link: { from: s1, to: all, latency: 100ms }", "disk: { server: s1, slow: 10 }", or "pause: s1" with "for"'],
  ['always', 'Put "always" at the top level, beside "script"'],
  ['never', 'Put "always: [not CONDITION]" at the top level, beside "script"'],
  ['times', 'To run a line several times, put it under "do" in a "repeat"'],
]);

/** `path` ends in the unknown key. `modifiers` are those that the line may have. */
export function unknownVerbOrClientError(
  yaml: ParsedYaml,
  path: YamlPath,
  clients: readonly string[],
  modifiers: readonly string[],
): InputError {
  const key = String(path.at(-1));
  const value = valueAt(yaml.plain, path);
  const line = path.slice(0, -1);
  const place = yaml.keyPlaceOf(path);
  const text = typeof value === 'string' ? value : '';
  const instead = UNSAYABLE.get(key.replace('retries', 'retry'));
  if (instead !== undefined && !isOperation(text))
    return inputErrorAt(yaml, path, `a line can't have "${key}". ${instead}`, { place, skipsDefault: true });
  if (key === 'not' && parseCondition(`not ${text}`) !== null)
    return inputErrorAt(yaml, path, '"not" is part of a condition', { place, key: 'check', value: `not ${text}` });
  if (key === 'repeat') return inputErrorAt(yaml, path, '"repeat" only works under "script"', { place, at: line });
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
    if (client === undefined) return inputErrorAt(yaml, path, `${message}. Declare one first`, { place, at: ['clients'] });
    return inputErrorAt(yaml, path, message, { place, key: client, value: `${key} ${text}` });
  }
  const near = SYNONYMS.get(key) ?? closestMatch(key, isOperation(text) ? clients : [...VERB_NAMES, 'repeat', ...clients, ...modifiers]);
  if (near === null)
    return inputErrorAt(yaml, path, unknownNameMessage('verb or client', key, [...clients, ...VERB_NAMES]), { place, skipsDefault: true });
  const what = isVerb(near) || near === 'repeat' ? 'verb' : clients.includes(near) ? 'client' : 'option';
  const better = near === 'partition' && text !== '' ? { value: [text.split(/,\s*/)] } : {};
  return inputErrorAt(yaml, path, `unknown ${what} "${key}". Did you mean ${near}?`, { place, key: near, ...better });
}

function isGroup({ plain }: ParsedYaml, name: string): boolean {
  const declared = valueAt(plain, ['clients']);
  return Array.isArray(declared) && declared.some((each) => valueAt(each, ['name']) === name && valueAt(each, ['count']) !== undefined);
}

/** Corrects a script line that was written as plain text, such as `kill s1`; undefined if its first word is neither a verb nor a client. */
export function guessLineFromText(text: string, clients: readonly string[]): unknown {
  const [, actor = '', rest = ''] = /^([\w-]+)[:\s]*(.*)$/.exec(text) ?? [];
  if (parseCondition(text) !== null) return { check: text };
  if (isVerb(actor) || clients.includes(actor)) return { [actor]: rest === '' ? 'all' : rest };
  return clients[0] !== undefined && isOperation(text) ? { [clients[0]]: text } : undefined;
}
