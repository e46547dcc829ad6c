/** The error for a client's line that isn't a zkCli command. Its example is a correction of that line, or absent. */

import { replacePathNames, placeholderFor } from '../actions/named-paths.ts';
import { describeCommandFault } from '../text/command-faults.ts';
import { CommandError } from '../zookeeper/client/command-error.ts';
import { parseCommand } from '../zookeeper/client/zkcli.ts';
import { inputErrorAt, type SuggestedFix } from './error-with-fix.ts';
import type { InputError } from './input-error.ts';
import type { ParsedYaml, YamlPath } from './yaml-text.ts';

/** Verbs that an author may take for a client's command. */
const CLIENT_VERBS: readonly string[] = ['disconnect', 'expire', 'kill', 'crash', 'pause', 'resume', 'start', 'open'];

/** What zkCli's switches stand for. Each is written as its first letter. */
export const COMMAND_SWITCHES: readonly string[] = ['ephemeral', 'sequential', 'container', 'watch'];

/** `error` is about `text` with placeholders for the `pathNames`. */
export function operationError(
  yaml: ParsedYaml,
  path: YamlPath,
  text: string,
  error: CommandError,
  pathNames: readonly string[],
): InputError {
  const { column, found, nearest: near, expected } = error.fault;
  const parsed = replacePathNames(text, pathNames, placeholderFor);
  const problem = describeCommandFault(error.fault);
  const refuse = (reason: string, fix: SuggestedFix = {}): InputError =>
    inputErrorAt(yaml, path, `"${text.trim()}" isn't a valid zkCli command: ${reason}`, {
      place: yaml.placeInside(path, parsed === text ? column - 1 : 0),
      skipsDefault: true,
      ...fix,
    });

  if (CLIENT_VERBS.includes(text.trim())) {
    return refuse(`"${text.trim()}" is a verb of the script`, { key: text.trim(), value: path.at(-1) });
  }

  if (text.trim() === 'reconnect') {
    const advice =
      'a client reconnects by itself. "open" gives it a new session, and "disconnect" makes it reconnect with the one it has';
    return refuse(advice, { key: 'open', value: path.at(-1) });
  }

  if (expected === 'one-server') return refuse(problem, { value: `connect ${found.replace(/[\s,/].*/s, '')}` });
  if (expected === 'server-name') {
    // Tutorials give their servers the ports from 2181 up.
    return refuse(problem, { value: `connect s${/:218([2-9])$/.exec(found)?.[1] ?? 2}` });
  }

  if (/^create(?: -\w+)* (?:-p|--parents)\b/.test(text)) {
    return refuse(`create has no -p. ${describeLevels(/\/\S+/.exec(text)?.[0] ?? '/')}`);
  }

  if (expected === 'command' && found === 'watch') {
    const advice = '"get -w", "stat -w", and "ls -w" set a watch that fires once, and "addWatch" sets one that stays';
    return refuse(advice, { value: [text.replace('watch', 'get -w')].find(isOperation) });
  }

  if (expected === 'leading-slash' && found.startsWith('$')) {
    return refuse(`no earlier create names ${found} with "as"`);
  }

  const [before, after] = [parsed.slice(0, column - 1), parsed.slice(column - 1)];
  const guesses = [
    withWordsAsOptions(parsed),
    ...(expected === 'version-option' ? [before.trim().replace(/\s/, ` -v ${found} `)] : []),
    ...(expected === 'watch-option' && /^(?:0|false)$/.test(found) ? [before.trim()] : []),
    ...(near === null ? [] : [before + after.replace(found, () => near)]),
    ...(expected === 'leading-slash' && !found.startsWith('-')
      ? [`${before}${pathNames.includes(found) ? placeholderFor(found) : `/${found}`}${after.slice(found.length)}`]
      : []),
    parsed.replace(/\/+(?=\/|\s|$)/g, ''),
    ...(expected === 'option' ? [parsed.replace(/^((?:create2?|set) .*?)(\/\S* -\S+)$/, '$1-- $2')] : []),
    // Only data with spaces is quoted, and not an ACL or what was meant as an option.
    parsed.replace(
      /^((?:create|set) (?:-\w )*\/\S* )(?!.*(?:\w:| -\w| (?:as|for|size|version|ephemeral|sequential)\b))([^"']+)$/,
      "$1'$2'",
    ),
  ];

  const value = pathNames.reduce(
    (sofar, name) => sofar?.replaceAll(placeholderFor(name), () => `$${name}`),
    guesses.find((guess) => isOperation(guess) || /^connect( \w+)?$/.test(guess)),
  );

  return refuse(problem, { value });
}

/** Turns `create /a x ephemeral` into `create -e /a x`. */
function withWordsAsOptions(text: string): string {
  const [command = '', ...words] = text.trim().split(' ');
  const end = words.findLastIndex((word) => !COMMAND_SWITCHES.includes(word.toLowerCase())) + 1;
  const options = words.slice(end).map((word) => `-${word.charAt(0).toLowerCase()}`);
  return [command, ...options, ...words.slice(0, end)].join(' ');
}

function describeLevels(path: string): string {
  const levels = path
    .split('/')
    .slice(1)
    .map((_, i, names) => `"create /${names.slice(0, i + 1).join('/')}"`);
  return `Write a line for each level: ${levels.join(', ')}`;
}

export function isOperation(text: string): boolean {
  try {
    parseCommand(text);
    return true;
  } catch (error) {
    if (error instanceof CommandError) return false;
    throw error;
  }
}
