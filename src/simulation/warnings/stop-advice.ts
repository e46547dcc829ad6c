/** `stop` only begins a shutdown, so its servers are still serving when the next line runs. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';

type StopLine = Extract<ScriptLine, { readonly verb: 'stop' }>;

export function adviseWaitForStop(scenario: Scenario, ensemble: Ensemble, stop: StopLine): string {
  const name = stop.as ?? findLastingName(scenario, ensemble, stop);
  const wait =
    name === null ? 'Add "as: old" to the stop, and write "until: old is down"' : `Write "until: ${name} is down"`;
  return stop.for === undefined ? `${wait} instead` : `${wait} between them, or use "restart" instead of "stop"`;
}

/**
 * Returns the line's reference as the file has it; null for one such as `leader`, which no longer matches a server
 * that's down.
 */
function findLastingName({ source }: Scenario, { servers }: Ensemble, { value, place }: StopLine): string | null {
  const [ref, ...others] = value;
  if (ref === undefined || others.length > 0 || !servers.some(({ name }) => name === ref)) return null;

  const written = source.split('\n')[place.line - 1]?.slice(place.column - 1) ?? '';
  return /^["'[]*(\$[\w-]+)/.exec(written)?.[1] ?? ref;
}
