/** Errors for script lines whose verb or operation isn't recognized. They guess what the author meant. */
import { closestMatch } from '../base/text.ts';
import { CommandError } from '../zookeeper/client/command-error.ts';
import { parseCommand } from '../zookeeper/client/zkcli.ts';
import { isVerb, VERB_NAMES } from '../actions/catalog.ts';
import { OPERATION_EXAMPLES } from './examples.ts';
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
    return inputErrorAt(yaml, path, unknownNameMessage('verb or client', key, [...clients, ...VERB_NAMES]), { place, at: line });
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
  if (isVerb(actor) || clients.includes(actor)) return { [actor]: rest === '' ? 'all' : rest };
  return clients[0] !== undefined && isOperation(text) ? { [clients[0]]: text } : undefined;
}

export function operationError(yaml: ParsedYaml, path: YamlPath, text: string, error: CommandError): InputError {
  const { column, found, nearest: near } = error.fault;
  const before = text.slice(0, column - 1);
  const after = text.slice(column - 1);
  const corrected = near === null ? text : before + after.replace(found, () => near);
  const guesses = [corrected, `${before}/${after}`, text.replace(/\/+(?=\/|\s|$)/g, ''), `${text} hello`];
  const usual = OPERATION_EXAMPLES.find((example) => example.split(' ')[0] === corrected.split(' ')[0]) ?? OPERATION_EXAMPLES[0];
  const quoted = text.replace(/^(\w+ (?:-\w )*\/\S* )([^"']+)$/, "$1'$2'");
  const message = `"${text.trim()}" isn't a valid zkCli command: ${error.message.replace(/^column \d+: /, '')}`;
  return inputErrorAt(yaml, path, message, {
    place: yaml.placeInside(path, column - 1),
    value: [...guesses, quoted].find(isOperation) ?? usual,
  });
}

function isOperation(text: string): boolean {
  try {
    parseCommand(text);
    return true;
  } catch (error) {
    if (error instanceof CommandError) return false;
    throw error;
  }
}
