/** Reads `--set`, which picks the values of an experiment's variables and of programs' options. */

import { pluralize } from '../../base/english.ts';
import type { ScenarioYaml, Variable } from '../../scenario/experiment-keys.ts';
import { isMapText } from '../../scenario/header.ts';
import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';
import { hasPrograms } from '../../scenario/programs/embed.ts';
import { listOptions, withOption } from '../../scenario/programs/options.ts';
import { isRecordingFile } from '../../scenario/recording-format.ts';
import { overrideVariables, readScenarioYaml, withValues } from '../../scenario/variables.ts';
import { selectMapRun } from '../outages/choice.ts';
import { formatSetFlags } from './run-options.ts';
import type { ScenarioInput } from './scenario-input.ts';

const SET_FLAG = /^([^=]+)=(.*)$/s;

export type ExperimentKeys = Pick<ScenarioYaml, 'variables' | 'seeds' | 'shown'>;

/**
 * Returns what the input has under `vary`, `seeds`, and `show`. Other commands also read recordings, zoo.cfg, and
 * Compose files.
 */
export function readExperimentKeys({ text, file }: ScenarioInput): ExperimentKeys {
  const mayHaveKeys = /(?:^|[{,])\s*["']?(?:vary|seeds|show)["']?\s*:/m.test(text) && !isRecordingFile(text);
  return mayHaveKeys ? readScenarioYaml(text, file) : { variables: [], seeds: null, shown: null };
}

/** Whether the input has `outages`. A link shows its ensemble, as the workbench does. */
export function isMap({ text, link }: ScenarioInput): boolean {
  return link === null && isMapText(text) && !isRecordingFile(text);
}

/** Whether the command line asks for a whole map or one of its cells, and not for one run. */
export function asksForMap(input: ScenarioInput, set: readonly string[] = []): boolean {
  return isMap(input) && !set.some((flag) => flag.startsWith('leader='));
}

/**
 * Parses each `name=value`. A name can be given several times. Commas also separate values, unless the file's own
 * values of that variable have commas.
 */
export function parseSetFlags(flags: readonly string[], own: readonly Variable[]): Variable[] {
  const given = new Map<string, string[]>();
  for (const flag of flags) {
    const [, name, text = ''] = SET_FLAG.exec(flag) ?? [];
    const listed = own.find((variable) => variable.name === name)?.values ?? [];
    const isWhole = text.startsWith('{') || listed.some((value) => value === text || value.includes(','));
    const values = isWhole ? [text] : text.split(',').map((value) => value.trim());
    if (name === undefined || values.some((value) => value === '' && !listed.includes(value))) {
      const example = formatSetFlags(own.slice(0, 1)).join(' ') || '--set tick=2s';
      throw new InputError(
        { file: '--set', line: 0, column: 0 },
        `must be a name and a value, but got "${flag}". For example: ${example}`,
      );
    }

    given.set(name, [...new Set([...(given.get(name) ?? []), ...values])]);
  }
  return [...given].map(([name, values]) => ({ name, values }));
}

/** Writes the values that `--set` gives to programs' options into the text, and returns the remaining flags. */
export function setOptions(
  input: ScenarioInput,
  set: readonly string[],
): { readonly input: ScenarioInput; readonly rest: string[] } {
  if (set.length === 0 || !hasPrograms(input.text)) return { input, rest: [...set] };
  const { plain, variables } = readScenarioYaml(input.text, input.file);
  const options = listOptions(plain).map(([name]) => name);
  const known = [...options, ...variables.map(({ name }) => name)];
  const rest: string[] = [];
  let { text } = input;
  for (const flag of set) {
    const [, name, value = ''] = SET_FLAG.exec(flag) ?? [];
    if (name !== undefined && !known.includes(name)) {
      throw new InputError(
        { file: '--set', line: 0, column: 0 },
        `${unknownNameMessage('option', name, known)}. A scenario lists them under "options".`,
      );
    }
    if (name !== undefined && options.includes(name)) text = withOption(text, name, value);
    else rest.push(flag);
  }

  return { input: { ...input, text }, rest };
}

/**
 * Narrows an experiment to the setting that `--set` picks. `set` is null for a command without that option. A link
 * shows the first value of each variable, as the workbench does. Throws InputError if several settings remain.
 */
export function selectSetting(written: ScenarioInput, set: readonly string[] | null, seed?: string): ScenarioInput {
  if (isMap(written)) return selectMapRun(written, set, seed);

  const { input, rest } = setOptions(written, set ?? []);
  const own = readExperimentKeys(input).variables;
  const opened = input.link === null ? own : own.map(({ name, values }) => ({ name, values: values.slice(0, 1) }));
  const given = parseSetFlags(rest, own);
  const variables = overrideVariables(opened, given, input.file);
  const count = variables.reduce((product, { values }) => product * values.length, 1);
  if (count === 1) return given.length === 0 ? input : { ...input, text: withValues(input.text, variables) };

  const advice =
    set === null
      ? 'Copy the file, keep one value for each variable under "vary", and set "seed".'
      : `Pick one with ${formatSetFlags(variables).join(' ')}`;

  throw new InputError(
    { file: input.file, line: 0, column: 0 },
    `this experiment has ${pluralize(count, 'setting')}, but this command takes only one. ${advice}`,
  );
}
