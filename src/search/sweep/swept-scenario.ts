/** Prepares a scenario for a sweep. */

import { withChoices } from '../../scenario/choices.ts';
import type { ManualAction } from '../../scenario/click.ts';
import { removeEntry, setEntry } from '../../scenario/edit-entry.ts';
import { isEarlierCounterexample } from '../../scenario/former/meanings-version.ts';
import { convertMeanings } from '../../scenario/former/stored-text.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseScenario, type Scenario } from '../../scenario/parse-scenario.ts';
import { withSimpleTiming } from '../../scenario/timing.ts';
import { normalizeWhitespace } from '../../scenario/whitespace.ts';
import { isJudged, NOTHING_CHECKED } from '../../simulation/evidence.ts';
import { failsRun } from '../../simulation/outcome.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { writeHuntedScript } from '../from-script/hunted-script.ts';
import { clicksOf, findFaultToTime, readRunKeys } from '../shrink/document.ts';

/** The other seeds that a sweep tries unless the user chooses them. */
export const SWEEP_SEEDS = [1, 20] as const;

export function listSweepSeeds([first, last]: readonly [number, number] = SWEEP_SEEDS): string[] {
  return Array.from({ length: last - first + 1 }, (_, i) => String(first + i));
}

/** Writes the choices of flags, a link, or the workbench into the text, so that each finding fails without them. */
export function writeSweptText(own: Scenario, chosen: RunOptions, clicks: readonly ManualAction[]): string {
  let text = withChoices(normalizeWhitespace(own.source).replaceAll('\r\n', '\n'), chosen);

  if (clicks.length > 0) {
    const all = clicksOf(readRunKeys(parseScenario(writeHuntedScript(own, {}, clicks), own.file)));
    text = setEntry(text, 'clicks', JSON.stringify(all));
  }

  // The meanings, the first fault's time, and the timing may follow from the keys that are removed next.
  if (isEarlierCounterexample(own.document)) text = convertMeanings(text);
  if (findFaultToTime(own) !== null) text = setEntry(text, 'script', JSON.stringify(readRunKeys(own)['script']));
  if (own.document.timing === 'simple') text = withSimpleTiming(text);
  for (const key of ['traceHash', 'traceVersion']) text = removeEntry(text, [key]);
  return text;
}

/** Throws an InputError that ends with `advice`, unless the scenario passes as it is. */
export function assertPasses(scenario: Scenario, options: RunOptions, advice: string): void {
  const result = runToEnd(openRun(scenario, options));
  if (!isJudged(result)) throw new InputError({ file: scenario.file, line: 0, column: 0 }, NOTHING_CHECKED);

  const { ok, expectations, unexpected } = result;
  if (ok) return;

  const unmet = expectations.find(failsRun);
  const problem = unmet === undefined ? `${unexpected[0]?.id} is violated` : `"${unmet.text}" fails`;
  const place = unmet?.place ?? { file: scenario.file, line: 0, column: 0 };
  throw new InputError(
    place,
    `${problem} without any added fault. A sweep needs a scenario that passes, so ${advice}.`,
  );
}
