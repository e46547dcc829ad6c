/** A hunt of a built-in scenario resumes from what hunt.json holds, because a later version may have rewritten it. */

import { parseScenario } from '../../scenario/parse-scenario.ts';
import { listOptions } from '../../scenario/programs/options.ts';
import { readPlainOrNull } from '../../scenario/yaml-text.ts';
import { fixedEnsembleOf, type HuntBaseScenario } from '../../search/strategies/base-scenario.ts';
import type { HuntJson } from './json.ts';
import { isFromThisBuild } from './other-builds.ts';
import { scriptKey } from './script-key.ts';

/**
 * Returns the saved hunt's script or ensemble, if it replaces `current`. Returns null if they're the same, or if a
 * rewrite can't explain the difference.
 */
export function findSavedBase(
  current: HuntBaseScenario,
  saved: HuntJson,
  set: readonly string[],
): HuntBaseScenario | null {
  const { preset, mutations, script, given } = saved;
  if (saved.chunks.every(isFromThisBuild)) return null;

  if (current.script !== undefined) {
    if (script === undefined || changesOption(script, set)) return null;
    return scriptKey(script) === scriptKey(current.script) ? null : { preset, mutations, ensemble: null, script };
  }

  if (given === null || JSON.stringify(given) === JSON.stringify(current.ensemble?.head)) return null;
  return { preset, mutations, ensemble: fixedEnsembleOf(parseScenario(JSON.stringify(given), 'hunt.json')) };
}

/** Whether a `--set` asks for another value than the script has under `options`. */
function changesOption(script: string, set: readonly string[]): boolean {
  return listOptions(readPlainOrNull(script)).some(([name, value]) =>
    set.some((each) => each.startsWith(`${name}=`) && each !== `${name}=${value}`),
  );
}
