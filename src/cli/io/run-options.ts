/**
 * Checks the options that override a scenario's settings. An error names the expected values and the most similar valid
 * name.
 */

import { DURATION_FORM, formatDuration, parseDuration } from '../../base/duration.ts';
import { escapeControlChars } from '../../base/text.ts';
import { BUG_FREE_DECISIONS } from '../../ensemble/spec.ts';
import { findMutation, sortMutations, MUTATIONS } from '../../mutations/catalog.ts';
import { applyMutations, MutationConflict, type Mutation } from '../../mutations/mutation.ts';
import { isPreset, presetMutations, RELEASE_PRESETS } from '../../mutations/presets.ts';
import { PROPERTY_IDS, type PropertyId } from '../../properties/catalog.ts';
import { findInvariant, INVARIANT_NAMES } from '../../properties/names.ts';
import type { Variable } from '../../scenario/experiment-keys.ts';
import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';
import type { RunLink } from '../../scenario/link.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { listOptions } from '../../scenario/programs/options.ts';
import { findMeantRange } from '../../scenario/seed-range.ts';
import { readScenarioYaml } from '../../scenario/variables.ts';
import { readClicks } from '../../simulation/parse-line.ts';
import type { Run, RunOptions } from '../../simulation/run-scenario.ts';
import { explainUnknownTicket } from '../../text/bugs/tickets.ts';

/** The options that made each scenario's text, and that it doesn't show, for the command that repeats its run. */
export const TEXT_FLAGS = new WeakMap<Scenario, readonly string[]>();

/** Options as typed, before validation. */
export interface RunFlags {
  readonly seed?: string;
  /** Each `name=value` of `--set`. Undefined if the command doesn't have that option. */
  readonly set?: readonly string[];
  readonly program?: readonly string[];
  readonly preset?: string;
  readonly bug?: readonly string[];
  readonly until?: string;
  readonly mode?: string;
  readonly invariant?: readonly string[];
  readonly maxSize?: string;
}

/** Returns the flag that sets a field, such as `--keep-going` for `keepGoing`. */
export function flagName(field: string): string {
  return `--${field.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

const REPEATED_FLAGS = [
  'set',
  'program',
  'seed',
  'seeds',
  'preset',
  'invariant',
  'until',
  'mode',
  'maxSize',
  'jobs',
] as const;

/** Returns the arguments that give another `zablab run` the same runs. They aren't quoted. */
export function listRunArguments(flags: RunFlags & { readonly seeds?: string; readonly jobs?: string }): string[] {
  const bugs = new Set(flags.bug?.map((id) => findMutation(id)?.file ?? id));
  return [
    ...REPEATED_FLAGS.flatMap((field) => [flags[field] ?? []].flat().flatMap((value) => [flagName(field), value])),
    ...[...bugs].flatMap((bug) => ['--bug', bug]),
  ];
}

const MODES = ['fine', 'coarse'] as const;

/** Combines the options with the settings of a link. The command line takes precedence. */
export function parseRunOptions(flags: RunFlags, link: RunLink | null): RunOptions {
  const { seed, preset, mutate, bug = mutate, until, mode, invariant } = { ...link?.choices, ...flags };
  const blame = (key: keyof RunFlags, field: string = key): string => (key in flags ? flagName(key) : `link, ${field}`);
  if (seed === '') throw inputError(blame('seed'), "can't be empty. Use any string or number, such as 7.");

  const range = flags.seed === undefined ? null : findMeantRange(flags.seed);
  if (range !== null) {
    throw inputError('--seed', `takes a single seed, but got "${seed}". For a range, use zablab run --seeds ${range}`);
  }

  return {
    ...(seed === undefined ? {} : { seed }),
    ...(preset === undefined ? {} : { preset: parsePreset(preset, blame('preset')) }),
    ...(bug === undefined ? {} : { mutations: parseMutations(bug, preset ?? 'fixed', blame('bug', 'mutate')) }),
    ...(until === undefined ? {} : { untilUs: parseTimeFlag(until, blame('until')) }),
    ...(invariant === undefined ? {} : { check: parseInvariantIds(invariant, '--invariant') }),
    ...(mode === undefined ? {} : { mode: parseChoice(mode, MODES, blame('mode'), 'mode') }),
    ...(flags.maxSize === undefined ? {} : { dataMbMax: parseMegabytes(flags.maxSize) }),
    ...(link === null ? {} : { entries: readClicks(link.clicks) }),
  };
}

export function parsePreset(name: string, blamed: string): string {
  return isPreset(name) ? name : parseChoice(name, RELEASE_PRESETS, blamed, 'preset');
}

function parseMegabytes(text: string): number {
  if (!/^[1-9]\d{0,5}$/.test(text)) {
    throw inputError('--max-size', `must be a number of megabytes, but got "${text}". For example: --max-size 512`);
  }
  return Number(text);
}

/**
 * Returns the mutations that replace those of the file; `none` stands for no mutations. Throws InputError, naming the
 * option, if two of them conflict.
 */
export function parseMutations(names: readonly string[], preset: string, blamed: string): string[] {
  const mutations = names.filter((name) => name !== 'none').map((name) => mutationNamed(name, blamed));
  try {
    applyMutations(BUG_FREE_DECISIONS, sortMutations([...(presetMutations(preset) ?? []), ...mutations]));
  } catch (error) {
    if (error instanceof MutationConflict) throw inputError(blamed, error.message);
    throw error;
  }
  return mutations.map(({ id }) => id);
}

function parseInvariantIds(ids: readonly string[], blamed: string): string[] {
  return ids.filter((id) => id !== 'none').map((id) => parseInvariant(id, blamed));
}

/** Takes an ID or a readable name. An error suggests the kind that was typed. */
export function parseInvariant(text: string, blamed: string): PropertyId {
  const id = findInvariant(text);
  if (id !== null) return id;
  const known = /^I-/i.test(text) ? PROPERTY_IDS : PROPERTY_IDS.map((each) => INVARIANT_NAMES[each].name);
  throw inputError(
    blamed,
    `${unknownNameMessage('invariant', text, known)}. Run \`zablab list invariants\` to see them all`,
  );
}

function mutationNamed(name: string, blamed: string): Mutation {
  const mutation = findMutation(name);
  if (mutation !== null) return mutation;
  const known = MUTATIONS.flatMap(({ id, slug }) => [id, slug]);
  throw inputError(blamed, explainUnknownTicket('bug', name) ?? unknownNameMessage('bug', name, ['none', ...known]));
}

function parseTimeFlag(text: string, blamed: string): number {
  const us = parseDuration(text);
  if (us === null) throw inputError(blamed, `must be ${DURATION_FORM}, but got "${text}".`);
  return us;
}

export function parseChoice<T extends string>(found: string, known: readonly T[], blamed: string, what: string): T {
  const value = known.find((one) => one === found);
  if (value === undefined) throw inputError(blamed, unknownNameMessage(what, found, known));
  return value;
}

function inputError(blamed: string, message: string): InputError {
  return new InputError({ file: blamed, line: 0, column: 0 }, message);
}

/** Returns a command that repeats this run even if the settings in the scenario file change. */
export function reproduceCommand(run: Run, named: string): string {
  const { seed, preset, mutations, mode, untilUs, check, scenario } = run;
  const ofFile = scenario.document.check ?? [];
  const ofPreset = presetMutations(preset) ?? [];
  const own = mutations.filter((mutation) => !ofPreset.includes(mutation));
  return [
    'zablab run',
    shellQuote(named),
    ...formatSetFlags(readScenarioYaml(scenario.source, scenario.file).variables),
    ...formatOptionFlags(scenario.source),
    ...(TEXT_FLAGS.get(scenario) ?? []),
    `--seed ${shellQuote(seed)}`,
    `--preset ${shellQuote(preset)}`,
    ...formatBugFlags(own, scenario),
    ...(mode === 'fine' && scenario.document.mode === undefined ? [] : [`--mode ${mode}`]),
    ...(check.join() === ofFile.join()
      ? []
      : check.length === 0
        ? ['--invariant none']
        : check.map((id) => `--invariant ${id}`)),
    ...(untilUs === null || untilUs === scenario.document.until ? [] : [`--until ${formatDuration(untilUs)}`]),
  ].join(' ');
}

function formatBugFlags(own: Run['mutations'], { document }: Run['scenario']): string[] {
  if (own.length === 0) return document.mutations === undefined ? [] : ['--bug none'];

  // The scenario brings a student's code itself, under a name that changes with every edit.
  const isStudentCode = own.every(
    ({ id, studentExports }) => studentExports !== undefined && id === document.mutations?.join(),
  );
  return isStudentCode ? [] : own.map(({ id, file }) => `--bug ${shellQuote(file ?? id)}`);
}

/** Returns the flags that repeat the values of a scenario's `options`, except for those that come from a variable. */
export function formatOptionFlags(text: string): string[] {
  const fixed = listOptions(readScenarioYaml(text, 'scenario').written.plain).filter(
    ([, value]) => !value.includes('$'),
  );
  return formatSetFlags(fixed.map(([name, value]) => ({ name, values: [value] })));
}

/** Returns the options that pick each variable's first value. */
export function formatSetFlags(variables: readonly Variable[]): string[] {
  return variables.map(({ name, values }) => `--set ${shellQuote(`${name}=${values[0]}`)}`);
}

/** Returns the options that `zablab replay` needs to load these mutations, with a leading space; empty if it needs none. */
export function customMutationFlags(mutations: readonly string[]): string {
  return mutations
    .flatMap((id) => findMutation(id)?.file ?? [])
    .map((file) => ` --bug-file ${shellQuote(file)}`)
    .join('');
}

/**
 * Quotes the text as one shell word. Control characters are escaped in a form that bash decodes and a terminal does not
 * execute.
 */
export function shellQuote(text: string): string {
  if (process.platform === 'win32') return quoteForWindows(text);
  if (/^[\w./:=@%+,-]+$/.test(text)) return text;
  if (escapeControlChars(text) !== text) return `$'${escapeControlChars(text.replace(/[\\']/g, String.raw`\$&`))}'`;
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/**
 * Only double quotes work in cmd, PowerShell, and Git Bash alike, and only forward slashes need none. PowerShell splits
 * a word at its commas.
 */
export function quoteForWindows(text: string): string {
  const word = escapeControlChars(text.replaceAll('\\', '/'));
  return /^[\w./:=+-]+$/.test(word) ? word : `"${word.replaceAll('"', '""')}"`;
}
