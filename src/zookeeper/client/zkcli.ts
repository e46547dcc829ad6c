/**
 * Parses client operations in the syntax of ZooKeeper's zkCli. Each command makes the same requests as in zkCli.
 * src/text/zkcli-help.ts lists them, with Zablab's own: requests that zkCli cannot make, and the recipes of ZooKeeper's
 * documentation.
 *
 * Options may stand anywhere after the command, and several may share a word (-se). Paths follow the client's own rules
 * (CLI-17).
 *
 * Zablab also adds `set -n` and `create -n` for null data, and `create -b` for data in base64, as in `set -b`.
 */

import { closestMatch } from '../../base/text.ts';
import { CommandError, type Expectation } from './command-error.ts';
import type { ClientOperation, Submission } from './items.ts';
import { isSequence } from './sequence.ts';
import { operationOf } from './zkcli-operations.ts';
import { OPTIONS, parseArguments, type Arguments, type CommandName } from './zkcli-options.ts';
import { makeScanner, peekCharacter, takeWord, takeWords, type Scanner, type Word } from './zkcli-words.ts';

/** `get -b`, `get -x`, `config -c`, and 3.4's `get path watch`, for which zkCli prints a warning. */
export const COMMAND_VARIANTS = ['base64', 'hex', 'connect-string', 'watch-word'] as const;
export type CommandVariant = (typeof COMMAND_VARIANTS)[number];

/** A parsed command. `showsStat` and `variant` change only its output; the request is the same. */
export interface Command {
  readonly operation: Submission;
  readonly showsStat: boolean;
  readonly variant?: CommandVariant | undefined;
}

const BRACED = ['multi', 'multiread'] as const;
export const COMMAND_NAMES: readonly string[] = [...Object.keys(OPTIONS), ...BRACED];

/** Commands allowed between the braces of multi and multiread (MULTI-02, MULTI-12). */
const NAMES_IN: Readonly<Record<(typeof BRACED)[number], readonly CommandName[]>> = {
  multi: ['create', 'create2', 'delete', 'deletecontainer', 'set', 'check'],
  multiread: ['get', 'getChildren'],
};

/**
 * Alternative names of commands, suggested in error messages. They come from the Java API, other shells and zkCli's
 * deprecated commands.
 */
const ALIASES: Readonly<Record<string, string>> = {
  exists: 'stat',
  getdata: 'get',
  setdata: 'set',
  ls2: 'ls -s',
  list: 'ls',
  mkdir: 'create',
  touch: 'create',
  cat: 'get',
  rm: 'delete',
  rmr: 'deleteall',
  transaction: 'multi',
  createcontainer: 'create',
  createttl: 'create',
  acl: 'getAcl',
  auth: 'addauth',
  watch: 'addWatch',
  unwatch: 'removewatches',
};

/** Parses a single command. Throws CommandError if it is invalid. `otherNames` are commands that the caller parses. */
export function parseCommand(text: string, otherNames: readonly string[] = []): Command {
  const scanner = makeScanner(text);
  const name = takeWord(scanner);
  if (name === null) {
    throw unknownCommand({ text: '', column: scanner.at + 1, isQuoted: false }, 'command', COMMAND_NAMES);
  }

  const braced = BRACED.find((each) => each === name.text);
  if (braced !== undefined) return { operation: parseBraced(scanner, braced), showsStat: false };
  if (!isName(name.text)) throw unknownCommand(name, 'command', [...COMMAND_NAMES, ...otherNames]);
  return parseSimple(name.text, takeWords(scanner, false), scanner);
}

function isName(name: string): name is CommandName {
  return Object.hasOwn(OPTIONS, name);
}

function unknownCommand(word: Word, expected: Expectation, choices: readonly string[]): CommandError {
  const lower = word.text.toLowerCase();
  const alias = Object.hasOwn(ALIASES, lower) ? (ALIASES[lower] ?? null) : null;
  const meant = alias ?? choices.find((each) => each.toLowerCase() === lower) ?? closestMatch(word.text, choices);
  const fits = meant !== null && choices.includes(meant.replace(/ .*/, '')) ? meant : null;
  return new CommandError({ column: word.column, found: word.text, expected, choices, nearest: fits });
}

/**
 * Parses commands between braces, separated by semicolons. A trailing semicolon is allowed, and so is an empty list
 * (MULTI-08).
 */
function parseBraced(scanner: Scanner, op: (typeof BRACED)[number]): ClientOperation {
  expectCharacter(scanner, '{', 'opening-brace');
  const ops: ClientOperation[] = [];
  for (;;) {
    const [name, ...words] = takeWords(scanner, true);
    const next = peekCharacter(scanner);
    if (name !== undefined) ops.push(parsePart(name, words, scanner, NAMES_IN[op]));
    if (next !== ';') break;

    scanner.at++;
  }

  expectCharacter(scanner, '}', 'closing-brace');
  if (peekCharacter(scanner) !== '') throw fault(scanner.at + 1, scanner.text.slice(scanner.at), 'end');
  return op === 'multi' ? { op, ops } : { op: 'multiRead', ops };
}

function parsePart(
  name: Word,
  words: readonly Word[],
  scanner: Scanner,
  names: readonly CommandName[],
): ClientOperation {
  const known = names.find((each) => each === name.text);
  if (known === undefined) throw unknownCommand(name, 'multi-command', names);

  const { operation } = parseSimple(known, words, scanner);
  if (isSequence(operation)) throw unknownCommand(name, 'multi-command', names);
  return operation;
}

function expectCharacter(scanner: Scanner, character: string, expected: Expectation): void {
  const next = peekCharacter(scanner);
  if (next !== character) throw fault(scanner.at + 1, next, expected);
  scanner.at++;
}

function fault(column: number, found: string, expected: Expectation): CommandError {
  return new CommandError({ column, found, expected, choices: [], nearest: null });
}

/** Commands in which -s means sequential instead of printing the Stat. */
const WITHOUT_STAT: readonly CommandName[] = ['create', 'create2'];

function parseSimple(name: CommandName, words: readonly Word[], scanner: Scanner): Command {
  const args = parseArguments(name, words, scanner);
  const operation = operationOf(name, args);
  args.end();

  const showsStat = args.flags.has('s') && !WITHOUT_STAT.includes(name) && !isSequence(operation);
  const variant = variantOf(name, args);
  return { operation, showsStat, ...(variant !== null && { variant }) };
}

function variantOf(name: CommandName, { flags, hasWatchWord }: Arguments): CommandVariant | null {
  if (name === 'get' && flags.has('x')) return 'hex';
  if (name === 'get' && flags.has('b')) return 'base64';
  if (name === 'config' && flags.has('c')) return 'connect-string';
  return hasWatchWord ? 'watch-word' : null;
}
