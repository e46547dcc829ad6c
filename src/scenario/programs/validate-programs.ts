/** Checks that a scenario's programs can run. */

import { normalizeFileName, SCRIPT_FILE } from '../../programs/files.ts';
import { installedInterpreter } from '../../programs/interpreter.ts';
import { mainFileOf, type ProgramFiles } from '../../programs/program.ts';
import { InputError, unknownNameMessage } from '../input-error.ts';
import type { Scenario } from '../parse-scenario.ts';
import type { YamlPath } from '../yaml-text.ts';
import { programFilesOf, runsPrograms, type ScenarioClient } from './client-programs.ts';

/** Loads each program once. Throws InputError for a program that can't run, and for a key that would have no effect. */
export function validatePrograms(scenario: Scenario): void {
  const { document, keyPlaceOf } = scenario;
  const { clients = [] } = document;
  const unused = (['program', 'options'] as const).find(
    (key) => document[key] !== undefined && !runsPrograms(document),
  );
  if (unused !== undefined) {
    throw new InputError(
      keyPlaceOf([unused]),
      `"${unused}" has no effect, because no client has "run". For example: { name: worker, run: worker }`,
    );
  }

  for (const client of clients.filter((each, i) => each.entry !== clients[i - 1]?.entry)) {
    validateClient(scenario, client);
  }
}

function validateClient(scenario: Scenario, { entry, run, program, spare = 0 }: ScenarioClient): void {
  const { document, placeOf } = scenario;
  const fail = (key: string, message: string): InputError => new InputError(placeOf(['clients', entry, key]), message);
  const count = (document.clients ?? []).filter((each) => each.entry === entry).length;
  if (spare > count) throw fail('spare', `"spare" can't be more than the number of clients, ${count}`);

  if (run === undefined && program !== undefined) {
    throw fail('program', 'this client also needs "run", the name of the export to run');
  }

  if (run === undefined) return;
  const written = program ?? document.program;
  if (written === undefined) {
    throw fail('run', '"run" needs a program. For example, at the top of the scenario: program: app.ts');
  }

  const files = validateFiles(scenario, program === undefined ? ['program'] : ['clients', entry, 'program'], written);
  const interpreter = installedInterpreter();
  if (interpreter === null) {
    throw fail(
      'run',
      "programs can't run here. Use zablab run, or pass the result of `await loadScenario(path)` to simulate",
    );
  }

  const exports = interpreter.listExports(files);
  if (exports.length === 0) {
    throw fail('run', `${mainFileOf(files)} exports no function. Write: export async function ${run}(zk) { … }`);
  }

  if (!exports.includes(run)) {
    throw fail(
      'run',
      `${unknownNameMessage('function', run, exports)}. Change "run", or export it from ${mainFileOf(files)}`,
    );
  }
}

function validateFiles(
  { document, placeOf, keyPlaceOf }: Scenario,
  path: YamlPath,
  files: string | ProgramFiles,
): ProgramFiles {
  if (typeof files === 'string') {
    throw new InputError(
      placeOf(path),
      `can't read "${files.slice(0, 60)}", because this scenario wasn't opened from a directory. Open it with its files, or write "program" as a mapping from file names to source`,
    );
  }

  if (mainFileOf(files) === '') throw new InputError(placeOf(path), '"program" needs at least one file');
  const all = programFilesOf(document);
  for (const [name, source] of Object.entries(files)) {
    const place = keyPlaceOf([...path, name]);
    if (!SCRIPT_FILE.test(name) || normalizeFileName(name) !== name) {
      throw new InputError(place, `a program's file needs a name such as app.ts or lib/session.js, but got "${name}"`);
    }
    if (all[name] !== source) {
      throw new InputError(place, `two programs have different files named "${name}". Rename one`);
    }
  }

  return files;
}
