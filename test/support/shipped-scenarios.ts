// Every scenario in the package, by its path from the root of the repository.

import { readdirSync } from 'node:fs';
import { readScenarioWithPrograms } from '../../src/library/program-files.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';

/** Pairs of a path with forward slashes and the file's text. */
const FILES: readonly (readonly [file: string, text: string])[] = readdirSync('scenarios', {
  recursive: true,
  encoding: 'utf8',
})
  .map((path) => `scenarios/${path.replaceAll('\\', '/')}`)
  .filter((path) => path.endsWith('.yaml'))
  .toSorted((a, b) => (a < b ? -1 : 1))
  .map((path) => [path, readScenarioWithPrograms(path)] as const);

for (const [, text] of FILES) await loadPrograms(text);

const isExperiment = (file: string): boolean =>
  file.startsWith('scenarios/experiments/') || file.endsWith('-experiment.yaml');

/** Leaves out the experiments, because one of their runs can take as long as all other scenarios together. */
export const SHIPPED = FILES.filter(([file]) => !isExperiment(file));

export const SHIPPED_EXPERIMENTS = FILES.filter(([file]) => isExperiment(file));
