/** Opens the run that a command line names: a scenario, a link or a recorded session, with the options that override it. */

import { dirname, resolve } from 'node:path';
import type { DataDirectory } from '../../datadir/directory.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { isCustomMutation } from '../../mutations/custom-mutations.ts';
import type { RunLink } from '../../scenario/link.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { InitialData } from '../../simulation/initial-data.ts';
import type { RecordedRun } from '../../simulation/recording-file.ts';
import { parseScenarioOrRecording } from '../../simulation/recording-run.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import { describeMissingFiles } from '../../text/data-directories.ts';
import { openDataDirectory } from '../operate/data-directory.ts';
import { withoutExpectedViolation, withProgramFile } from './corrected-program.ts';
import { formatOptionFlags, parseRunOptions, shellQuote, TEXT_FLAGS, type RunFlags } from './run-options.ts';
import { readScenarioOrExperiment, type ScenarioInput } from './scenario-input.ts';
import { tellWhichCodeRuns } from './student-file.ts';
import type { Terminal } from './terminal.ts';
import { isMap, selectSetting } from './variables.ts';

export interface RunInput {
  readonly scenario: Scenario;
  readonly options: RunOptions;
  readonly link: RunLink | null;
  /** The input as it was read. */
  readonly text: string;
  /** Recorded session; null for a scenario. */
  readonly session: RecordedRun | null;
}

/** Reads the named run. Throws InputError if it is missing or invalid. */
export async function readRunInput(named: string, flags: RunFlags, terminal: Terminal): Promise<RunInput> {
  return parseRunInput(await readScenarioOrExperiment(named, terminal), flags, terminal);
}

export function parseRunInput(input: ScenarioInput, flags: RunFlags, terminal: Terminal): RunInput {
  const { program = [] } = flags;
  const { text: selected, file, link } = selectSetting(input, flags.set ?? null, flags.seed);
  const isChanged =
    program.length > 0 ||
    (selected !== input.text && formatOptionFlags(selected).join() !== formatOptionFlags(input.text).join());
  const text = isChanged ? program.reduce(withProgramFile, withoutExpectedViolation(selected)) : selected;
  const { scenario, options, session } = parseScenarioOrRecording(text, file);
  const picked = isMap(input) ? (flags.set ?? []) : [];
  TEXT_FLAGS.set(scenario, [
    ...picked.map((flag) => `--set ${shellQuote(flag)}`),
    ...program.map((path) => `--program ${shellQuote(path)}`),
  ]);
  const overrides = parseRunOptions(flags, link);
  tellWhichCodeRuns(input, flags, terminal);
  if (overrides.mutations === undefined) warnIfBugCodeChanged(scenario, terminal);

  // Actions from the options are added to the recorded ones.
  const entries: RunOptions['entries'] = (ensemble) =>
    [options, overrides].flatMap((each) => each.entries?.(ensemble) ?? []);
  const throughEvent = overrides.untilUs === undefined ? (link?.event ?? 0) : 0;
  return {
    scenario,
    options: {
      ...options,
      ...overrides,
      entries,
      throughEvent,
      data: loadInitialData(scenario, dirname(file), terminal),
    },
    link,
    text,
    session,
  };
}

/** Opens the data directories that the scenario's servers start from, by server name. */
export function loadInitialData({ document }: Scenario, home: string, terminal: Pick<Terminal, 'err'>): InitialData {
  const servers = typeof document.ensemble?.servers === 'object' ? document.ensemble.servers : [];
  const opened = new Map<string, DataDirectory>();
  for (const { name, data, dataLog } of servers) {
    if (typeof data !== 'string') continue;
    const { directory } = openDataDirectory(
      resolve(home, data),
      dataLog === undefined ? undefined : resolve(home, dataLog),
    );

    const warning = describeMissingFiles(name, directory);
    if (warning !== null) terminal.err(`zablab: warning: ${warning}\n`);
    opened.set(name, directory);
  }
  return opened;
}

function warnIfBugCodeChanged({ document }: Scenario, terminal: Terminal): void {
  for (const name of document.mutations ?? []) {
    const found = isCustomMutation(name) ? (findMutation(name)?.id ?? name) : name;
    if (found !== name) {
      terminal.err(
        `zablab: your bug's code has changed since this run was saved (it was ${name} and is now ${found})\n`,
      );
    }
  }
}
