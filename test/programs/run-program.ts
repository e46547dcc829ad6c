// Runs scenarios whose clients run a program given as text.

import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { describeViolation } from '../../src/properties/catalog.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';

await loadPrograms('program: app.ts');

/** Each exported function is run by a client of the same name, unless `rest` has its own clients. */
export function scenarioWith(source: string, rest: object = {}): string {
  const clients = [...source.matchAll(/export (?:async )?function (\w+)/g)].map(([, name]) => ({
    name,
    run: name,
    timeout: '4s',
  }));
  return JSON.stringify({ name: 'test', program: { 'app.ts': source }, clients, script: [{ wait: '2s' }], ...rest });
}

export function runText(text: string, options: RunOptions = {}) {
  const run = openRun(parseScenario(text, 'test.yaml'), options);
  const notes: EventNote[] = [];
  const result = runToEnd(run, ({ world }) => notes.push(...notesOf(world.record)));
  const found = result.violation?.violation ?? null;
  const violation = found === null ? null : describeViolation(found, makeNameLookup(run.ensemble));
  return {
    run,
    result,
    notes,
    violation,
    printed: notes.flatMap((note) => (note.type === 'program-logged' ? [note.text] : [])),
  };
}

export const runProgram = (source: string, rest: object = {}) => runText(scenarioWith(source, rest));
