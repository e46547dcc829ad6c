/**
 * Reads the scenario for `replay` and `shrink`. A practice grade saves its failing run as a test of the student's file,
 * which expects no violation. These commands make it a counterexample again.
 */

import { hasCode } from '../../scenario/carried-code.ts';
import { removeEntry, setEntry } from '../../scenario/edit-entry.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { hasPrograms } from '../../scenario/programs/embed.ts';
import { readPlainOrNull, valueAt } from '../../scenario/yaml-text.ts';
import { violationsInEventOrder } from '../../simulation/failure-text.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { readScenarioOrExperiment, type ScenarioInput } from './scenario-input.ts';
import { applyStudentFile } from './student-file.ts';
import type { Terminal } from './terminal.ts';
import { selectSetting } from './variables.ts';

/** A practice run keeps its saved code, and expects the violations that this code causes. Throws InputError. */
export async function readCounterexample(named: string, terminal: Terminal): Promise<ScenarioInput> {
  const read = await readScenarioOrExperiment(named, terminal, async (each) =>
    isPracticeRun(each.text) ? each : applyStudentFile(each),
  );
  const input = selectSetting(read, null);
  if (!isPracticeRun(input.text)) return input;

  const result = await terminal.atOnce(() => runToEnd(openRun(parseScenario(input.text, input.file))));
  const expected = violationsInEventOrder(result).map(({ property }) => ({ violates: property }));
  const text = removeEntry(input.text, ['studentFile']);
  if (expected.length === 0) return { ...input, text };

  terminal.err('Running the code that is saved in the scenario. To test your file as it is now, use `zablab run`.\n');
  return { ...input, text: setEntry(text, 'expect', JSON.stringify(expected)) };
}

/** Whether the scenario holds a copy of a student's code, and doesn't say what that code violates. */
function isPracticeRun(text: string): boolean {
  const plain = readPlainOrNull(text);
  const namesFile = valueAt(plain, ['studentFile']) !== undefined;
  const hasSavedCode = hasCode(text) || (namesFile && hasPrograms(text));

  const expectsViolation = [valueAt(plain, ['expect'])]
    .flat()
    .some((each) => valueAt(each, ['violates']) !== undefined);
  return hasSavedCode && !expectsViolation && valueAt(plain, ['traceHash']) === undefined;
}
