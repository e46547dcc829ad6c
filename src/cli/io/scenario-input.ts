/** Reads the scenario that a command line names: a file, `-` for stdin, a built-in scenario, or a web UI link. */

import { closeSync, existsSync, openSync, readdirSync, readSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { joinFirstFew } from '../../base/english.ts';
import { closestMatch, compareText, escapeControlChars } from '../../base/text.ts';
import { makeProgramReader } from '../../library/program-files.ts';
import { loadPrograms } from '../../library/sandbox/load-programs.ts';
import { findMutation, MUTATIONS } from '../../mutations/catalog.ts';
import { isRelease } from '../../mutations/releases.ts';
import { SCRIPT_FILE } from '../../programs/files.ts';
import { findInvariant, propertyTitle } from '../../properties/names.ts';
import { topLevelKeys } from '../../scenario/header.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { RunLink } from '../../scenario/link.ts';
import { embedPrograms } from '../../scenario/programs/embed.ts';
import { describeUnknownFields, linkedText } from '../../scenario/read-link.ts';
import { RECORDING_BYTES_MAX, isRecordingFile } from '../../scenario/recording-format.ts';
import { decodeTextFile } from '../../scenario/share/decode-text.ts';
import { bugScenarioId } from '../../text/bugs/entry.ts';
import { explainUnknownTicket } from '../../text/bugs/tickets.ts';
import { packageFolder } from '../package-root.ts';
import { isLink, readLink } from './link.ts';
import { loadScenarioCode } from './scenario-code.ts';
import { HUNT_FILE, isScenarioFile, scenariosIn } from './scenario-files.ts';
import { applyStudentFile } from './student-file.ts';
import type { Terminal } from './terminal.ts';
import { selectSetting } from './variables.ts';

export interface ScenarioInput {
  /** File name for error messages. */
  readonly file: string;
  readonly text: string;
  /** Decoded link with the settings that it contains; null for other input. */
  readonly link: RunLink | null;
  /** Name of the built-in scenario, if the text is one. */
  readonly builtIn?: string;
  /** Path of the student's file, if the text has that in place of the scenario's own code. */
  readonly studentFile?: string;
  /** The scenario's own bugs that the student's file has replaced. */
  readonly droppedBugs?: readonly string[];
}

export const SCENARIO_BYTES_MAX = 4_000_000;

/** Directory of the built-in scenarios, both in a checkout and in the published package. */
const scenarioFolder = join(packageFolder, 'scenarios');

const latestInputs = new WeakMap<Terminal, ScenarioInput>();

/** Returns the scenario that was last read with this terminal. */
export function latestInputOf(terminal: Terminal): ScenarioInput | undefined {
  return latestInputs.get(terminal);
}

/** Reads a scenario for a command that can't pick a setting. Throws InputError for an experiment with several. */
export async function readScenarioInput(named: string, terminal: Terminal): Promise<ScenarioInput> {
  return selectSetting(await readScenarioOrExperiment(named, terminal), null);
}

/**
 * Reads the scenario and loads the code embedded in it. Throws InputError if it does not exist or is not text.
 * `chooseCode` decides what a file's `studentFile` does.
 */
export async function readScenarioOrExperiment(
  named: string,
  terminal: Terminal,
  chooseCode = applyStudentFile,
): Promise<ScenarioInput> {
  const read = await readInput(named, terminal);
  const input = named === '-' || read.link !== null ? read : await chooseCode(read);
  latestInputs.set(terminal, input);
  await loadScenarioCode(input, terminal);
  await loadPrograms(input.text);
  return input;
}

async function readInput(named: string, terminal: Terminal): Promise<ScenarioInput> {
  if (named === '-') {
    return { file: '<stdin>', text: decode(await terminal.readStdin(inputSizeLimit), '<stdin>'), link: null };
  }

  if (!isLink(named)) return { ...readFileOrBuiltIn(resolveHuntFolder(named)), link: null };
  const { link, isChanged, unknownFields } = await readLink(named);
  const { scenario } = link;
  if (isChanged) terminal.err('zablab: this link was truncated or edited after it was created\n');
  const ignored = describeUnknownFields(unknownFields);
  if (ignored !== null) terminal.err(`Warning: ${escapeControlChars(ignored)}.\n`);

  if ('text' in scenario) return { file: 'link', text: scenario.text, link };

  const builtIn = readBuiltInOrThrow(scenario.name, 'link');
  return { ...builtIn, text: linkedText(scenario, builtIn.text), link };
}

/** Returns the sorted names of the built-in scenarios, such as `failures/leader-crash`. */
export function listBuiltInScenarios(): string[] {
  return readdirSync(scenarioFolder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.yaml'))
    .map((path) => path.slice(0, -'.yaml'.length).replaceAll(sep, '/'))
    .sort(compareText);
}

export function readBuiltInScenario(name: string): string {
  return readScenarioFile(join(scenarioFolder, `${name}.yaml`), name);
}

function readScenarioFile(path: string, file: string): string {
  return embedPrograms(decode(readFileWithLimit(path), file), file, makeProgramReader(dirname(path)));
}

/**
 * Returns the files that reproduce a bug on real servers without Zablab, by their names in a report; null if it has no
 * script.
 */
export function readReproductionFiles(mutation: string): Record<string, string> | null {
  const pathOf = (name: string): string => join(scenarioFolder, 'real', name);
  const read = (name: string): string => decode(readFileWithLimit(pathOf(name)), pathOf(name));
  const script = `${mutation.toLowerCase()}.py`;
  if (!existsSync(pathOf(script))) return null;

  // The other scripts start their servers with this one's code.
  const harness = 'proposed-config-in-force.py';
  const imported = script === harness ? [] : [harness, 'trial.py', 'ClientTrial.java'];
  return { 'reproduce.py': read(script), ...Object.fromEntries(imported.map((name) => [name, read(name)])) };
}

/** A hunt's directory stands for its only counterexample. */
function resolveHuntFolder(path: string): string {
  if (!existsSync(join(path, HUNT_FILE))) return path;
  const files = scenariosIn(path);
  if (files.length > 1) {
    throw new InputError(
      wholeFileLocation(path),
      `this directory has several scenarios. Name one of ${joinFirstFew(files)}.`,
    );
  }
  return files[0] ?? path;
}

function readFileOrBuiltIn(path: string): Omit<ScenarioInput, 'link'> {
  try {
    const text = readScenarioFile(path, path);
    if (isScenarioFile(path) && topLevelKeys(text).includes('parts')) {
      const advice = '`zablab page --include DIR` shows the course in DIR/course.yaml.';
      throw new InputError(wholeFileLocation(path), `this is a course, not a scenario. ${advice}`);
    }
    if (!SCRIPT_FILE.test(path) || !/^export /m.test(text)) return { file: path, text };
    throw new InputError(
      wholeFileLocation(path),
      `this is a program, not a scenario. Name a YAML file that has "program: ${basename(path)}".`,
    );
  } catch (error) {
    if (!isSystemError(error)) throw error;
    if (error.code !== 'ENOENT' && error.code !== 'ENOTDIR') {
      throw new InputError(
        wholeFileLocation(path),
        `${READ_ERROR_MESSAGES[error.code] ?? `can't read this file (${error.code})`}.`,
      );
    }
    return readBuiltInOrThrow(path, path);
  }
}

const READ_ERROR_MESSAGES: Readonly<Record<string, string>> = {
  EISDIR: 'this is a directory, not a scenario file',
  EACCES: "you don't have permission to read this file",
};

/** Reads a built-in scenario. Only listed names are accepted, so that a link cannot read other files. */
function readBuiltInOrThrow(named: string, blamed: string): Omit<ScenarioInput, 'link'> {
  const names = listBuiltInScenarios();
  const wanted = named.replace(/^(\.\/)?scenarios\//, '').replace(/\.yaml$/, '');
  const name = [wanted, scenarioOfBug(wanted)].find((each) => names.includes(each)) ?? wanted;
  if (names.includes(name)) return { file: `scenarios/${name}.yaml`, text: readBuiltInScenario(name), builtIn: name };

  if (blamed !== 'link' && isRelease(named)) {
    throw new InputError(
      wholeFileLocation(blamed),
      `this is a release, not a scenario. To simulate it, write --preset ${named}`,
    );
  }

  if (blamed !== 'link' && findMutation(named) !== null) {
    throw new InputError(
      wholeFileLocation(blamed),
      `this bug has no built-in scenario. To add it to another, write --bug ${named}`,
    );
  }

  const invariant = blamed === 'link' || !/^I-/i.test(named) ? null : findInvariant(named);
  if (invariant !== null) {
    throw new InputError(
      wholeFileLocation(blamed),
      `this is an invariant (${propertyTitle(invariant)}), not a scenario. Run \`zablab list invariants\` to see what it demands.`,
    );
  }

  const file = blamed === 'link' ? undefined : [`${named}.yaml`, `${named}.yml`].find((each) => existsSync(each));
  if (file !== undefined) {
    throw new InputError(wholeFileLocation(blamed), `no such scenario or file. Did you mean ${file}?`);
  }

  const ticketError = blamed === 'link' ? null : explainUnknownTicket('scenario', named);
  if (ticketError !== null) throw new InputError(wholeFileLocation(blamed), ticketError);

  const near =
    names.find((one) => one.endsWith(`/${wanted}`)) ??
    closestMatch(wanted, [...names, ...MUTATIONS.map(({ id }) => id)]);
  const what = blamed === 'link' ? `scenario "${named}"` : 'scenario or file';
  throw new InputError(
    wholeFileLocation(blamed),
    `no such ${what}.${near === null ? '' : ` Did you mean ${near}?`} Run \`zablab list scenarios\` to see the built-in ones.`,
  );
}

/**
 * Returns the scenario that shows the bug with this ID, with or without `bugs/` in front; empty if there is no such
 * bug.
 */
function scenarioOfBug(named: string): string {
  const bug = findMutation(named.replace(/^bugs\//, ''));
  return bug === null ? '' : bugScenarioId(bug);
}

/** Reads a file up to a size limit, so that a device or a huge file does not exhaust the memory. */
export function readFileWithLimit(path: string): Uint8Array {
  const handle = openSync(path, 'r');
  try {
    const chunks: Uint8Array[] = [];
    for (let size = 0; size <= inputSizeLimit(chunks[0]);) {
      const chunk = Buffer.allocUnsafe(65_536);
      const read = readSync(handle, chunk, 0, chunk.length, null);
      if (read === 0) break;

      chunks.push(chunk.subarray(0, read));
      size += read;
    }
    return Buffer.concat(chunks);
  } finally {
    closeSync(handle);
  }
}

/** Returns the size limit in bytes. Recorded sessions get a higher one, because they have a line for each request. */
export function inputSizeLimit(start: Uint8Array | undefined): number {
  return start !== undefined && isRecordingFile(Buffer.from(start.subarray(0, 64)).toString())
    ? RECORDING_BYTES_MAX
    : SCENARIO_BYTES_MAX;
}

function decode(bytes: Uint8Array, file: string): string {
  const limit = inputSizeLimit(bytes);
  if (bytes.length > limit && limit === RECORDING_BYTES_MAX) {
    throw new InputError(
      wholeFileLocation(file),
      `this recording is too large to open (the limit is ${limit / 1e6} MB).`,
    );
  }

  if (bytes.length > limit) {
    throw new InputError(
      wholeFileLocation(file),
      `this file is too large to be a scenario (the limit is ${limit} bytes).`,
    );
  }

  const text = decodeTextFile(bytes);
  if (text !== null) return text;

  const zero = bytes.indexOf(0);
  const found = zero === -1 ? "isn't valid UTF-8" : `has a NUL byte at offset ${zero}`;
  throw new InputError(wholeFileLocation(file), `a scenario must be UTF-8 text, but this file ${found}.`);
}

export function wholeFileLocation(file: string): { file: string; line: number; column: number } {
  return { file, line: 0, column: 0 };
}

function isSystemError(error: unknown): error is Error & { readonly code: string } {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' && 'syscall' in error;
}
