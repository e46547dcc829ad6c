/**
 * Writes a run as one scenario that needs nothing else, so that threads, browser workers, and other machines can hunt
 * from it.
 */

import { formatDuration } from '../../base/duration.ts';
import type { ManualAction } from '../../scenario/click.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import {
  clicksOf,
  clientsOf,
  isPlainMapping,
  readRunKeys,
  withoutEmptyLists,
  type PlainMapping,
} from '../shrink/document.ts';

/** Returns the text for `HuntSettings.script`. `overrides` and `clicks` come from a link or the workbench. */
export function writeHuntedScript(
  scenario: Scenario,
  { seed, preset, mutations, mode, check }: Pick<RunOptions, 'seed' | 'preset' | 'mutations' | 'mode' | 'check'>,
  clicks: readonly ManualAction[],
): string {
  const own = readRunKeys(scenario);
  const added = clicks.map(({ at, after, line }) => ({ at: formatDuration(at), after, ...parseClickLine(line) }));
  const overrides = Object.entries({ seed, preset, mutations, mode, check }).filter(([, value]) => value !== undefined);

  // In the workbench, a click can come after the scenario's end.
  const end = clicks.some(({ at }) => at > (scenario.document.until ?? Infinity)) ? { until: [] } : {};
  // Random requests need a client. It stays down until the script has ended.
  const clients = clientsOf(own).length > 0 ? own['clients'] : [{ name: 'c1', start: 'none' }];
  const whole = { ...own, clients, ...Object.fromEntries(overrides), ...end, clicks: [...clicksOf(own), ...added] };
  return formatScenarioYaml(withoutEmptyLists(whole));
}

export function parseClickLine(line: string): PlainMapping {
  const parsed: unknown = JSON.parse(line);
  return isPlainMapping(parsed) ? parsed : {};
}
