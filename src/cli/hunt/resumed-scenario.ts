/** A hunt resumes from what hunt.json holds, because a later version may rewrite a built-in scenario or a default. */

import { predates } from '../../base/version.ts';
import { MEANINGS_SINCE } from '../../scenario/former/meanings-version.ts';
import { convertMeanings } from '../../scenario/former/stored-text.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { listOptions } from '../../scenario/programs/options.ts';
import { withSimpleTiming } from '../../scenario/timing.ts';
import { isSameValue, readPlainOrNull, valueAt } from '../../scenario/yaml-text.ts';
import { fixedEnsembleOf, type HuntBaseScenario } from '../../search/strategies/base-scenario.ts';
import type { HuntJson } from './json.ts';
import { isFromThisBuild, listBuilds } from './other-builds.ts';
import { scriptKey } from './script-key.ts';

export interface RewrittenScenario {
  readonly current: HuntBaseScenario;
  /** The same for its text in scenarios/earlier, if it has one. */
  readonly earlier: HuntBaseScenario | null;
  readonly hasVariables: boolean;
}

/**
 * Returns the saved hunt's script or ensemble, if it replaces the current one. Returns null if they're the same, or if
 * a rewrite can't explain the difference.
 */
export function findSavedBase(
  { current, earlier, hasVariables }: RewrittenScenario,
  saved: HuntJson,
  set: readonly string[],
): HuntBaseScenario | null {
  const { preset, mutations, script, given } = saved;
  if (listBuilds(saved).every(isFromThisBuild)) return null;

  const versions = earlier === null ? [current] : [current, earlier];
  if (current.script !== undefined) {
    if (script === undefined || scriptKey(script) === scriptKey(current.script)) return null;

    // A variable's value can be anywhere in the text, so another value would pass for an edit.
    const mayBeEdited = !hasVariables && !changesOption(script, set);
    const isSameScenario = versions.some(
      ({ script: text = '' }) =>
        scriptKey(text) === scriptKey(script) || (mayBeEdited && titleOf(text) === titleOf(script)),
    );
    return isSameScenario ? { preset, mutations, ensemble: null, script } : null;
  }

  if (given === null || JSON.stringify(given) === JSON.stringify(current.ensemble?.head)) return null;
  if (!versions.some(({ ensemble }) => isSameValue(given, ensemble?.head))) return null;
  return { preset, mutations, ensemble: fixedEnsembleOf(parseScenario(JSON.stringify(given), 'hunt.json')) };
}

function titleOf(script: string): unknown {
  return valueAt(readPlainOrNull(script), ['name']);
}

/** Returns the scenario's text with the saved hunt's timing, unless it names its own. */
export function withSavedTiming(text: string, saved: HuntJson | null): string {
  const start = saved?.script === undefined ? saved?.given : readPlainOrNull(saved.script);
  return valueAt(start, ['timing']) === 'simple' ? withSimpleTiming(text) : text;
}

/** Returns the scenario's text as it was meant when the saved hunt began. */
export function withSavedMeanings(text: string, saved: HuntJson | null): string {
  const isEarlier = saved !== null && listBuilds(saved).some(({ build }) => predates(build, MEANINGS_SINCE));
  return isEarlier ? convertMeanings(text) : text;
}

/** Whether a `--set` asks for another value than the script has under `options`. */
function changesOption(script: string, set: readonly string[]): boolean {
  return listOptions(readPlainOrNull(script)).some(([name, value]) =>
    set.some((each) => each.startsWith(`${name}=`) && each !== `${name}=${value}`),
  );
}
