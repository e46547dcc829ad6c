/** For the commands that don't print a run's warnings. */

import { describeAssumedReleases } from '../../mutations/releases.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { listNamedReleases } from '../../simulation/releases.ts';
import type { Terminal } from './terminal.ts';

/** `preset` overrides the scenario's. */
export function warnOfAssumedReleases(
  terminal: Pick<Terminal, 'err'>,
  preset: string | undefined,
  scenario?: Scenario,
): void {
  const releases = scenario === undefined ? [preset ?? ''] : listNamedReleases(scenario, preset);
  for (const note of describeAssumedReleases(releases)) terminal.err(`zablab: warning: ${note}\n`);
}
