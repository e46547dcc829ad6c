/** Splits the words after a command's name into options, their values, and arguments. */

import { CommandError, type Expectation } from './command-error.ts';
import type { Scanner, Word } from './zkcli-words.ts';

/** Options of each command. If an option takes a value, the value's name follows a colon. */
export const OPTIONS = {
  create: ['-s', '-e', '-c', '-t:ttl', '-b', '-n'],
  create2: ['-s', '-e', '-b', '-n'],
  delete: ['-v:version'],
  deleteall: ['-b:batch-size'],
  deletecontainer: [],
  set: ['-s', '-v:version', '-b', '-n'],
  get: ['-s', '-w', '-b', '-x'],
  stat: ['-w'],
  ls: ['-s', '-w', '-R'],
  getChildren: ['-w'],
  getAcl: ['-s'],
  setAcl: ['-s', '-v:version', '-R'],
  addauth: [],
  whoami: [],
  sync: [],
  getAllChildrenNumber: [],
  getEphemerals: [],
  addWatch: ['-m:watch-mode'],
  removewatches: ['-c', '-d', '-p', '-r', '-a', '-l'],
  checkwatches: ['-c', '-d', '-p', '-r', '-a'],
  setquota: ['-n:node-count', '-b:byte-count', '-N:node-count', '-B:byte-count'],
  listquota: [],
  delquota: ['-n', '-b', '-N', '-B'],
  config: ['-s', '-w', '-c'],
  reconfig: ['-s', '-v:config-version', '-add:servers', '-remove:servers', '-members:servers'],
  close: [],
  quit: [],
  exit: [],
  lock: [],
  unlock: [],
  'guarded-set': ['-b'],
  elect: [],
  resign: [],
  offer: ['-b', '-n'],
  take: [],
  enter: [],
  leave: [],
  check: ['-v:version'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type CommandName = keyof typeof OPTIONS;

/** Returns the options of a command without their values; empty for an unknown command. */
export function optionsOf(command: string): readonly string[] {
  const found = Object.entries(OPTIONS).find(([name]) => name === command)?.[1] ?? [];
  return found.map((option) => option.replace(/:.*/, ''));
}

export interface Arguments {
  /** Options present in the command, by the text after the dash, with their positions. */
  readonly flags: ReadonlyMap<string, Word>;
  /** Whether the watch was asked for as in 3.4, by a word after the path. */
  readonly hasWatchWord: boolean;
  /** Returns the value of an option; null if the option is absent. */
  readonly value: (option: string) => Word | null;
  /** Takes the next argument. Throws CommandError if there is none. */
  readonly take: (expected: Expectation) => Word;
  readonly has: () => boolean;
  /** Throws CommandError if arguments are left. */
  readonly end: () => void;
  /** Returns the error for a command that ends too early. */
  readonly atEnd: (expected: Expectation) => CommandError;
}

const EXPECTATIONS: Readonly<Record<string, Expectation>> = {
  version: 'version',
  ttl: 'ttl',
  'batch-size': 'batch-size',
  'watch-mode': 'watch-mode',
  'node-count': 'node-count',
  'byte-count': 'byte-count',
  'config-version': 'config-version',
  servers: 'servers',
};

/**
 * In 3.4, a word after these commands' path set a watch. It still does, but so do `false` and half of a path with a
 * space, which we refuse.
 */
const WATCH_WORD_COMMANDS: readonly CommandName[] = ['get', 'ls', 'stat'];
const WATCH_WORD = /^(?:1|true|watch)$/i;

/** In 3.4, a version followed this many arguments. Today's zkCli ignores it, and writes anyway. */
const ARGUMENTS_BEFORE_VERSION: Readonly<Partial<Record<CommandName, number>>> = { delete: 1, set: 2, setAcl: 2 };

export function parseArguments(name: CommandName, words: readonly Word[], scanner: Scanner): Arguments {
  const options: readonly string[] = OPTIONS[name];
  const flags = new Map<string, Word>();
  const values = new Map<string, Word>();
  const rest: Word[] = [];
  let hasOptionsEnded = false;
  for (let i = 0; i < words.length; i++) {
    const word = words[i];
    if (word === undefined) continue;

    const isInPlaceOfVersion =
      rest.length === ARGUMENTS_BEFORE_VERSION[name] && i === words.length - 1 && !flags.has('v');
    if (isInPlaceOfVersion && /^-?\d+$/.test(word.text)) throw faultAt(word, 'version-option');

    const kind = options.find((option) => option.startsWith(`${word.text}:`))?.slice(word.text.length + 1);
    const isArgument = hasOptionsEnded || word.isQuoted || !word.text.startsWith('-') || word.text === '-';
    if (isArgument) {
      rest.push(word);
    } else if (word.text === '--') {
      hasOptionsEnded = true;
    } else if (kind !== undefined) {
      const value = words[++i];
      if (value === undefined) throw tooEarly(scanner, EXPECTATIONS[kind] ?? 'data');
      flags.set(word.text.slice(1), word);
      values.set(word.text.slice(1), value);
    } else {
      addFlags(word, options, flags);
    }
  }

  const watchWord = WATCH_WORD_COMMANDS.includes(name) && rest.length === 2 ? rest.pop() : undefined;
  if (watchWord !== undefined && !WATCH_WORD.test(watchWord.text)) throw faultAt(watchWord, 'watch-option');

  if (watchWord !== undefined) flags.set('w', watchWord);

  let next = 0;
  const atEnd = (expected: Expectation): CommandError => tooEarly(scanner, expected);
  return {
    flags,
    hasWatchWord: watchWord !== undefined,
    value: (option) => values.get(option) ?? null,
    has: () => next < rest.length,
    take: (expected) => {
      const word = rest[next++];
      if (word === undefined) throw atEnd(expected);
      return word;
    },
    end: () => {
      const extra = rest[next];
      if (extra !== undefined) throw faultAt(extra, 'end');
    },
    atEnd,
  };
}

/** Adds the options in a word, which may combine several letters as in `-se`. */
function addFlags(word: Word, options: readonly string[], flags: Map<string, Word>): void {
  for (const letter of word.text.slice(1)) {
    if (!options.includes(`-${letter}`)) {
      const choices = options.map((option) => option.replace(':', ' '));
      throw new CommandError({ column: word.column, found: word.text, expected: 'option', choices, nearest: null });
    }
    flags.set(letter, word);
  }
}

/** Returns the error for a missing word: at the end of the text, or at the `;` or `}` that ends the command. */
function tooEarly(scanner: Scanner, expected: Expectation): CommandError {
  return new CommandError({
    column: scanner.at + 1,
    found: scanner.text.charAt(scanner.at),
    expected,
    choices: [],
    nearest: null,
  });
}

export function faultAt(word: Word, expected: Expectation, choices: readonly string[] = []): CommandError {
  return new CommandError({ column: word.column, found: word.text, expected, choices, nearest: null });
}
