/** An experiment: a scenario that runs once for each combination of its variables' values (a setting) and each seed. */

import { assert } from '../base/assert.ts';
import { formatCount, pluralize } from '../base/english.ts';
import { isObjectSource } from '../base/place.ts';
import { isCommandOf } from '../measurements/command-names.ts';
import { expectedCondition } from '../scenario/expected-condition.ts';
import type { ScenarioYaml, SeedRange, Variable } from '../scenario/experiment-keys.ts';
import { defaultScenarioName } from '../scenario/header.ts';
import { InputError, type SourceLocation } from '../scenario/input-error.ts';
import { parseScenario, type Scenario } from '../scenario/parse-scenario.ts';
import { durationNames } from '../scenario/readings.ts';
import { timingOf } from '../scenario/timing.ts';
import { refuseUnread } from '../scenario/uses.ts';
import { listCombinations, overrideVariables, readScenarioYaml, withValues } from '../scenario/variables.ts';
import { measurementUnits, parseThreshold, type Threshold } from '../scenario/workloads/measurement-names.ts';
import { valueAt } from '../scenario/yaml-text.ts';
import { hasChecks } from '../simulation/evidence.ts';
import { measureReadings } from '../simulation/readings.ts';
import { openRun, type Run } from '../simulation/run-scenario.ts';
import { refuseUnfinishableScript } from '../simulation/unfinishable-scripts.ts';
import { misreadVariables } from '../simulation/warnings/misread-values.ts';
import type { RunWarning } from '../simulation/warnings/warning.ts';
import type { MeasurementUnit } from '../text/measurements.ts';
import { listWrittenLines, type WrittenLine } from './written-lines.ts';

/** An expectation about a measurement, with its text. */
export interface ExpectedLimit extends Threshold {
  readonly text: string;
}

export interface SettingOverrides {
  readonly preset?: string;
}

type SettingOpener = (scenario: Scenario, overrides: SettingOverrides) => Run;

export interface Setting {
  /** One value for each variable, in the order of `Experiment.variables`. */
  readonly values: readonly string[];
  /** The experiment file's text with each variable fixed to this setting's value. It's a valid scenario. */
  readonly text: string;
  /** What a run of this setting needs beside its text. */
  readonly overrides: SettingOverrides;
  /** The presets that the servers start with. */
  readonly presets: readonly string[];
  readonly timing: 'simple' | 'realistic';
  readonly units: ReadonlyMap<string, MeasurementUnit>;
  /** The entries of `show` that this setting can't measure. */
  readonly unmeasured: ReadonlyMap<string, RunWarning>;
  /** Whether it expects anything, apart from the end of each wait. */
  readonly hasChecks: boolean;
  /** The conditions under `expect`. */
  readonly expectations: readonly string[];
  readonly thresholds: readonly ExpectedLimit[];
}

export interface Experiment {
  readonly file: string;
  /** The experiment's title: the question that it asks. */
  readonly name: string;
  readonly about: string;
  readonly variables: readonly Variable[];
  /** Whether answers name its settings in words, instead of as `--set` takes them. */
  readonly isInWords?: boolean;
  /** Every combination of values. The last variable changes fastest. */
  readonly settings: readonly Setting[];
  readonly seeds: readonly string[];
  readonly lines: readonly WrittenLine[];
  /** Every measurement that some setting has, by name. */
  readonly units: ReadonlyMap<string, MeasurementUnit>;
  /** Names of the measurements in the table. There's at least one. */
  readonly shown: readonly string[];
  /** Whether the file chose them. */
  readonly hasShow: boolean;
  /** Warnings about `vary`, which no single run sees. */
  readonly warnings: readonly RunWarning[];
}

export interface ExperimentOverrides {
  /** Values that replace those of the file's variables. */
  readonly variables?: readonly Variable[];
  /** Releases that replace the file's own. They become the last variable. */
  readonly presets?: readonly string[];
  /** A range, or a single seed. */
  readonly seeds?: SeedRange | string;
  /**
   * Checks that a setting's scenario can run, and throws InputError if it can't. The default opens the scenario without
   * options.
   */
  readonly open?: SettingOpener;
}

/** Identifies one run. `setting` is an index into `Experiment.settings`. */
export interface RunKey {
  readonly setting: number;
  readonly seed: string;
}

const SETTINGS_MAX = 1000;
const RUNS_MAX = 100_000;

/** Parses an experiment and checks every setting, so that no mistake appears halfway through. Throws InputError. */
export function parseExperiment(text: string, file: string, overrides: ExperimentOverrides = {}): Experiment {
  const yaml = readScenarioYaml(text, file);
  const inFile = overrideVariables(yaml.variables, overrides.variables ?? [], file);
  const variables = withPresets(inFile, overrides.presets ?? []);
  const seeds = overrides.seeds ?? yaml.seeds ?? null;
  const wholeFile = { file, line: 0, column: 0 };
  checkSize(variables, seeds, {
    settings: overrides.variables?.length || overrides.presets?.length ? wholeFile : yaml.written.keyPlaceOf(['vary']),
    runs: overrides.seeds === undefined ? yaml.written.keyPlaceOf(['seeds']) : wholeFile,
  });

  const settings = listCombinations(variables).map((values) => {
    const own = withValues(
      text,
      inFile.map(({ name }, i) => ({ name, values: values.slice(i, i + 1) })),
    );
    const preset = values[inFile.length];
    try {
      return parseSetting(
        { text: own, values, overrides: preset === undefined ? {} : { preset } },
        file,
        overrides.open ?? openRun,
      );
    } catch (error) {
      throw error instanceof InputError ? blameValue(error, yaml, values) : error;
    }
  });

  const ownSeed = valueAt(yaml.plain, ['seed']);
  const units = new Map(settings.flatMap((setting) => [...setting.units]));
  const header = (key: 'name' | 'about'): string => {
    const written = valueAt(yaml.written.plain, [key]);
    return typeof written === 'string' ? written.trim().replaceAll(/\s+/g, ' ') : '';
  };

  return {
    file,
    name: header('name') || defaultScenarioName(file),
    about: header('about'),
    variables,
    settings,
    seeds: listSeeds(seeds ?? (typeof ownSeed === 'string' ? ownSeed : '1')),
    lines: listWrittenLines(yaml.written.plain),
    units,
    shown: checkShown(yaml, units, settings),
    warnings: misreadVariables(text, yaml),
    hasShow: yaml.shown !== null,
  };
}

export function countRuns({ settings, seeds }: Experiment): number {
  return settings.length * seeds.length;
}

/**
 * Returns the run with this number. Seeds run in rounds across all settings, so stopping early leaves a fair
 * comparison.
 */
export function runKeyAt({ settings, seeds }: Experiment, index: number): RunKey {
  const seed = seeds[Math.floor(index / settings.length)];
  assert(seed !== undefined, 'the number of a run in this experiment');
  return { setting: index % settings.length, seed };
}

export function settingAt({ settings }: Experiment, index: number): Setting {
  const setting = settings[index];
  assert(setting !== undefined, 'a setting of this experiment');
  return setting;
}

/** Returns a setting's values as `name=value`. */
export function listAssignments(experiment: Experiment, setting: number): string[] {
  return settingAt(experiment, setting).values.map((value, i) => `${experiment.variables[i]?.name}=${value}`);
}

/** Like `listAssignments`, but only for the file's own variables, which `--set` can pick. */
export function listSetAssignments(experiment: Experiment, setting: number): string[] {
  const all = listAssignments(experiment, setting);
  return settingAt(experiment, setting).overrides.preset === undefined ? all : all.slice(0, -1);
}

/** Names a run, such as `fault=pause, tick=2s, seed 1`. */
export function describeRun(experiment: Experiment, { setting, seed }: RunKey): string {
  return [...listAssignments(experiment, setting), `seed ${seed}`].join(', ');
}

/** Whether it measures one command of a workload's list. Only a whole workload has an outage. */
function isCommandMeasurement({ units }: Pick<Experiment, 'units'>, name: string): boolean {
  return /^\S+\.[\w-]+ \w+$/.test(name) && !units.has(name.replace(/\S+$/, 'outage'));
}

/** The same measurement for each command of the workload's list; empty if it has a single command. */
export function listCommandMeasurements(experiment: Experiment, pooled: string): string[] {
  return [...experiment.units.keys()].filter(
    (name) => isCommandOf(pooled, name) && isCommandMeasurement(experiment, name),
  );
}

function checkSize(
  variables: readonly Variable[],
  seeds: SeedRange | string | null,
  places: { readonly settings: SourceLocation; readonly runs: SourceLocation },
): void {
  const settings = variables.reduce((product, { values }) => product * values.length, 1);
  if (settings > SETTINGS_MAX) {
    const factors = variables.map(({ values }) => values.length).join(' × ');
    throw new InputError(
      places.settings,
      `"vary" has ${factors} combinations, but the limit is ${formatCount(SETTINGS_MAX)}. Remove some values.`,
    );
  }

  const count = seeds === null || typeof seeds === 'string' ? 1 : seeds.last - seeds.first + 1;
  if (settings * count <= RUNS_MAX) return;

  const size = `${pluralize(settings, 'setting')} and ${pluralize(count, 'seed')}`;
  const advice = `Use at most ${pluralize(Math.floor(RUNS_MAX / settings), 'seed')}.`;
  throw new InputError(
    places.runs,
    `this experiment has ${size}, but the limit is ${formatCount(RUNS_MAX)} runs. ${advice}`,
  );
}

function withPresets(variables: readonly Variable[], presets: readonly string[]): readonly Variable[] {
  if (presets.length === 0) return variables;

  const isTaken = variables.some(({ name }) => name === 'preset');
  return [...variables, { name: isTaken ? '--preset' : 'preset', values: presets }];
}

function listSeeds(seeds: SeedRange | string): string[] {
  return typeof seeds === 'string'
    ? [seeds]
    : Array.from({ length: seeds.last - seeds.first + 1 }, (_, i) => String(seeds.first + i));
}

function parseSetting(
  { text, values, overrides }: Pick<Setting, 'text' | 'values' | 'overrides'>,
  file: string,
  open: SettingOpener,
): Setting {
  const scenario = parseScenario(text, file);
  refuseUnread(scenario, 'experiment');

  const run = open(scenario, overrides);
  refuseUnfinishableScript(run);

  const { ensemble, monitor } = run;
  const presets = [...new Set(ensemble.servers.map(({ preset }) => preset))];
  const expectations = (scenario.document.expect ?? []).flatMap((each) =>
    'before' in each ? [] : (expectedCondition(each) ?? []),
  );
  const units = measurementUnits(scenario);
  const thresholds = expectations.flatMap((each) => {
    const threshold = parseThreshold(each);
    return threshold !== null && units.has(threshold.name) ? [{ ...threshold, text: each }] : [];
  });

  const readings = measureReadings(monitor.outcome.readings, ensemble, 0);
  return {
    values,
    text,
    overrides,
    presets,
    timing: timingOf(scenario.document),
    hasChecks: hasChecks(scenario),
    units: new Map([...units, ...readings.map(({ name, unit }) => [name, unit] as const)]),
    unmeasured: monitor.outcome.unmeasured,
    expectations,
    thresholds,
  };
}

/**
 * Points an error in a variable's value at the place where the value is listed. Other errors keep their position and
 * name the setting.
 */
function blameValue(
  error: InputError,
  { written, variables, uses }: ScenarioYaml,
  values: readonly string[],
): InputError {
  const { file, line, column } = error.place;
  if (variables.length === 0 || line === 0) return error;

  const use = uses.find(({ path, isKey, isWhole }) => {
    const place = isKey ? written.keyPlaceOf(path) : written.placeOf(path);
    return isWhole && place.line === line && place.column === column;
  });

  const what = error.what.replace(/\.$/, '');
  const index = variables.findIndex(({ name }) => name === use?.name);
  const listedAt = variables[index]?.values.indexOf(values[index] ?? '') ?? -1;
  if (use !== undefined && listedAt !== -1 && !isObjectSource(file)) {
    return new InputError(
      written.placeOf(['vary', use.name, listedAt]),
      `${what} (line ${line} uses $${use.name})`,
      error.choices,
    );
  }

  const setting = variables.map(({ name }, i) => `${name}=${values[i]}`).join(', ');
  return new InputError(
    error.place,
    `${what} (with ${setting})`,
    error.choices,
    use === undefined ? error.example : null,
  );
}

/** Without `show`, the table leaves out the counts of each outcome, which `throughput` and `errors` sum up. */
function checkShown(
  { written, shown }: ScenarioYaml,
  units: Experiment['units'],
  settings: readonly Setting[],
): readonly string[] {
  const known = [...units.keys()];
  shown?.forEach((name, i) => {
    const problem = units.has(name) ? undefined : settings[0]?.unmeasured.get(name);
    if (problem !== undefined) throw new InputError(written.placeOf(['show', i]), problem.text);
  });
  return [
    ...new Set(
      shown?.flatMap((name) => [name, ...durationNames(name).filter((each) => units.has(each))]) ??
        known.filter(
          (name) => !/ (?:confirmed|failed|unknown|lost)$/.test(name) && !isCommandMeasurement({ units }, name),
        ),
    ),
  ];
}
