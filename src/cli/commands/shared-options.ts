/** The grammar that the commands share. A flag that several commands have is defined here, so that it has one meaning. */

import { Option } from 'commander';
import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';

interface SharedFlag {
  /** Placeholder of the value; empty for a switch. */
  readonly value: string;
  readonly meaning: string;
  /** What the help adds to the meaning, unless a command has its own note. */
  readonly note?: string;
  parse?(this: void, value: string, earlier: unknown): unknown;
}

const SHARED_FLAGS = {
  '--seed': { value: '<seed>', meaning: 'run this one seed', note: "default: the scenario's, or 1" },
  '--seeds': { value: '<range>', meaning: 'run each seed in this range, such as 1..1000' },
  '--set': {
    value: '<name=value>',
    meaning: 'set a value under `vary` or `options`',
    note: 'repeatable',
    parse: collectEach,
  },
  '--program': {
    value: '<file>',
    meaning: "run this file instead of the scenario's program, to test a fix",
    note: 'repeatable',
    parse: collectEach,
  },
  '--runs': { value: '<n>', meaning: 'number of runs' },
  '--preset': {
    value: '<name>',
    meaning: 'simulate a release with its known bugs, such as 3.8.0 or master; fixed has none',
    note: "default: the scenario's, or fixed",
  },
  '--bug': {
    value: '<id|file>',
    meaning: "enable a bug instead of the scenario's: an ID from `zablab list bugs`, your own file, or none",
    note: 'repeatable',
    parse: collectList,
  },
  '--bug-file': {
    value: '<file>',
    meaning: 'load the code of your own bug, such as ./mine.ts',
    note: 'needed if the scenario uses one',
    parse: collectBugFiles,
  },
  '--against': {
    value: '<dir>',
    meaning: 'compare with another Zablab checkout, or with "original", the servers without --bug',
  },
  '--bugs': { value: '<dir>', meaning: 'for the "find" lab: a directory of your own bugs' },
  '--invariant': {
    value: '<name>',
    meaning: 'check this invariant, such as sync-reads or I-SYNC',
    parse: collectList,
  },
  '--mode': {
    value: '<mode>',
    meaning: "fine interleaves all events; coarse finishes each event's follow-up work first",
  },
  '--budget': { value: '<time>', meaning: 'limit on real time, such as 60s' },
  '--jobs': { value: '<n>', meaning: 'number of worker threads', note: 'default: one per core' },
  '--queue': {
    value: '<url>',
    meaning: 'distribute the work to `zablab work` processes through Redis, such as redis://localhost',
  },
  '--with': {
    value: '<command>',
    meaning: 'for the "log" lab: run each program inside this command, such as a container',
  },
  '--secret': { value: '<text>', meaning: "derive what students can't see from this secret" },
  '--max-size': { value: '<MB>', meaning: "maximum size of the servers' data files" },
  '--port': { value: '<number>', meaning: 'port to listen on, or 0 for any free port' },
  '--real': { value: '<server>', meaning: 'replace this server, such as s1, with a real ZooKeeper process' },
  '--jar': {
    value: '<path>',
    meaning: "the real server's release directory, directory of jars, or classpath",
    note: 'default: the Debian package',
  },
  '--record': { value: '<file>', meaning: 'record the run to this file, for `zablab replay`' },
  '--client': {
    value: '<name>',
    meaning: 'narrate one client, given its name, address, session ID, or ephemeral znode',
  },
  '--trace': { value: '<file>', meaning: 'write every event to this file as newline-delimited JSON' },
  '--junit': { value: '<file>', meaning: 'write the results as JUnit XML' },
  '--csv': { value: '<file>', meaning: 'write the results as CSV' },
  '--level': { value: '<level>', meaning: 'how much to print', parse: parseLevel },
  '--quiet': { value: '', meaning: 'print only the answer' },
  '--json': { value: '', meaning: 'print the result as JSON' },
} satisfies Record<string, SharedFlag>;

export const SCENARIO_HELP = "a file, a name from `zablab list scenarios`, a bug's ID, a web UI link, or - for stdin";

/** `note` says what is particular to one command, such as its default. */
export function sharedOption(flag: keyof typeof SHARED_FLAGS, note?: string): Option {
  const shared: SharedFlag = SHARED_FLAGS[flag];
  const added = note ?? shared.note;
  const option = new Option(
    `${flag} ${shared.value}`.trim(),
    added === undefined ? shared.meaning : `${shared.meaning} (${added})`,
  );
  return shared.parse === undefined ? option : option.argParser<unknown>(shared.parse);
}

/** `--out` always saves the command's result, and `what` says what that is. */
export function outOption(value: '<file>' | '<dir>', what: string): Option {
  return new Option(`--out ${value}`, `save ${what}`);
}

/** Whether the name is that of a JavaScript or TypeScript module with the user's own bug. */
export function isCodeFile(name: string): boolean {
  return /\.m?[jt]s$/.test(name);
}

function collectEach(value: string, earlier: readonly string[] | undefined): string[] {
  return [...(earlier ?? []), value];
}

function collectList(value: string, earlier: readonly string[] | undefined): string[] {
  return [...(earlier ?? []), ...value.split(',').map((id) => id.trim())];
}

function collectBugFiles(value: string, earlier: readonly string[] | undefined): string[] {
  const files = collectList(value, earlier);
  if (files.every(isCodeFile)) return files;
  throw new InputError(
    { file: '--bug-file', line: 0, column: 0 },
    `must be a JavaScript or TypeScript file, such as ./mine.ts, but got "${value}".`,
  );
}

/** Every command accepts both, even if its help describes only `detail`. */
const LEVELS = ['story', 'detail'];

function parseLevel(value: string): string {
  if (LEVELS.includes(value)) return value;
  throw new InputError({ file: '--level', line: 0, column: 0 }, unknownNameMessage('level', value, LEVELS));
}
