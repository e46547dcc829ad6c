/** Decides whether a command line asks for a map, and checks its options. */

import { parseOutageMap, type OutageMap } from '../../experiment/outages/map.ts';
import { parseSeedRange, type SeedRange } from '../../scenario/experiment-keys.ts';
import { InputError } from '../../scenario/input-error.ts';
import { checkFlags, parseJobs, parseSeedsFlag, type ExperimentFlags } from '../experiment/options.ts';
import { parseRunOptions } from '../io/run-options.ts';
import { wholeFileLocation, type ScenarioInput } from '../io/scenario-input.ts';
import type { ExperimentTask } from '../workers/experiment-worker.ts';
import { readBaseline, type Baseline } from './baseline.ts';
import { readMapChoice } from './choice.ts';

export interface MapPlan {
  readonly map: OutageMap;
  readonly options: ExperimentTask['options'];
  readonly jobs: number;
  readonly baseline: Baseline | null;
}

/** With `--set faults=`, the plan has only that cell. Throws InputError. */
export function planMap(input: ScenarioInput, flags: ExperimentFlags): MapPlan {
  for (const flag of ['csv', 'until', 'program'] as const) {
    if (flags[flag] !== undefined) throw new InputError(wholeFileLocation(`--${flag}`), "doesn't work for a map.");
  }

  if (flags.presets !== undefined) {
    throw new InputError(wholeFileLocation('--preset'), 'takes one release for a map. Compare two with --baseline.');
  }

  const { seed, preset, entries: _, ...options } = parseRunOptions(flags, null);
  const whole = parseOutageMap(input.text, input.file, { preset, seeds: readSeeds(seed, flags.seeds) });
  const { faults } = readMapChoice(whole, flags.set ?? []);
  const map = faults === null ? whole : { ...whole, cells: [faults] };

  checkFlags(input, flags, `--set faults=${map.cells[0]?.join('+')} --set leader=${map.leaders[0]?.name}`);
  const baseline = flags.baseline === undefined ? null : readBaseline(flags.baseline);
  return { map, options, jobs: parseJobs(flags), baseline };
}

function readSeeds(seed: string | undefined, seeds: string | undefined): SeedRange | undefined {
  if (seeds !== undefined) return parseSeedsFlag(seeds);
  if (seed === undefined) return undefined;

  const range = parseSeedRange(`${seed}..${seed}`);
  if (range !== null) return range;
  throw new InputError(wholeFileLocation('--seed'), `must be a number for a map, but got "${seed}".`);
}
