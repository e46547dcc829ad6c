import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import type { PropertyId } from '../../src/properties/catalog.ts';
import { checkDeadlines, checkEndOfRun, checkNote, firstViolation, makeChecker } from '../../src/properties/checker.ts';
import { makeWorldReader } from '../../src/properties/ensemble-reader.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun, runToEnd } from '../../src/simulation/run-scenario.ts';
import { EXCEPTIONS, type Alteration } from './exceptions.ts';

function violation(id: PropertyId, text: string, { note: alter = (note) => note, reader, spec }: Alteration) {
  const run = openRun(parseScenario(text, id));
  const { ensemble } = run;
  const checker = makeChecker(ensemble, { properties: [id] });
  checker.state.ghost.reader = { ...makeWorldReader(ensemble), spec: { ...ensemble.spec, ...spec?.(ensemble.spec) }, ...reader };
  runToEnd(run, ({ world: { record } }) => {
    const where = { event: record.id, at: record.at, node: record.node };
    const exit = record.isExit ? [{ type: 'node-down', how: 'exit', why: '' } as const] : [];
    checkDeadlines(checker, where);
    for (const note of [...notesOf(record), ...exit].flatMap(alter)) checkNote(checker, note, where);
  });
  checkEndOfRun(checker, { event: ensemble.world.events, at: ensemble.world.now, node: -1 });
  return firstViolation(checker);
}

test.for(EXCEPTIONS)('%s: "%s" is excused only if "%s"', ([id, , , scenario, ...outside]) => {
  expect(violation(id, scenario, {})).toBeNull();
  for (const alteration of outside) expect(violation(id, scenario, alteration)).not.toBeNull();
});
