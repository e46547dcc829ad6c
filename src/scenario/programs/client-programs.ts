/** Which program each client of a scenario runs. */

import type { ClientProgram, ProgramFiles } from '../../programs/program.ts';
import type { ScenarioDocument } from '../document.ts';
import { typeOptions } from './option-types.ts';

export type ScenarioClient = NonNullable<ScenarioDocument['clients']>[number];

const MEASURE_CALL = /\bmeasure(?:<[^(\n]*>)?\(\s*(['"`])([\w-]+)\1/g;

export function clientProgramOf(
  document: ScenarioDocument,
  { run, program = document.program }: ScenarioClient,
): ClientProgram | null {
  return run === undefined || typeof program !== 'object'
    ? null
    : { files: program, entry: run, options: typeOptions(document.options ?? {}) };
}

export function runsPrograms({ clients = [] }: ScenarioDocument): boolean {
  return clients.some(({ run }) => run !== undefined);
}

/** Returns the files of all embedded programs, starting with the scenario's own main file. */
export function programFilesOf({ program, clients = [] }: ScenarioDocument): ProgramFiles {
  const programs = [program, ...clients.map((client) => client.program)];
  return Object.fromEntries(programs.flatMap((files) => (typeof files === 'object' ? Object.entries(files) : [])));
}

/** Returns the names that programs pass to `measure` as string literals. A scenario can refer to those before the run. */
export function listMeasuredNames(document: ScenarioDocument): string[] {
  const calls = Object.values(programFilesOf(document)).flatMap((source) => [...source.matchAll(MEASURE_CALL)]);
  return [...new Set(calls.map(([, , name = '']) => name))];
}
