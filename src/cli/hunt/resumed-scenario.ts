/**
 * Finds the text of a built-in scenario that a saved hunt ran, because a later version may have rewritten or retitled
 * it.
 */

import { isDeepStrictEqual } from 'node:util';
import { InputError } from '../../scenario/input-error.ts';
import { resolveLinkedName } from '../../scenario/legacy-names.ts';
import { isRecord, readPlainOrNull } from '../../scenario/yaml-text.ts';
import type { HuntBaseScenario } from '../../search/strategies/base-scenario.ts';
import { readScenarioOrExperiment, type ScenarioInput } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { readExperimentKeys } from '../io/variables.ts';
import type { HuntJson } from './json.ts';
import { COMPATIBLE_VERSIONS } from './merge.ts';
import { isFromThisBuild } from './other-builds.ts';
import { scriptKey } from './script-key.ts';

interface Candidate {
  readonly input: ScenarioInput;
  readonly base: HuntBaseScenario;
}

export interface ResumedScenario {
  readonly input: ScenarioInput;
  /** Whether the saved hunt runs something other than today's scenario of that name. */
  readonly hasChanged: boolean;
}

/**
 * Returns the version of a built-in scenario that the saved hunt ran. Returns null for a user's own file, and if that
 * hunt had another scenario or other values. `baseOf` says what this command would take from a text.
 */
export async function findResumedScenario(
  current: ScenarioInput,
  saved: HuntJson,
  baseOf: (input: ScenarioInput) => HuntBaseScenario,
  terminal: Terminal,
): Promise<ResumedScenario | null> {
  if (current.builtIn === undefined) return null;

  const candidates: Candidate[] = [];
  // A link's version has already chosen its text.
  const earlierNames = current.link === null ? listEarlierNames(current.builtIn) : [];
  for (const input of [
    current,
    ...(await Promise.all(earlierNames.map((name) => readScenarioOrExperiment(name, terminal)))),
  ]) {
    try {
      candidates.push({ input, base: baseOf(input) });
    } catch (error) {
      // Only some versions may have the option that `--set` names.
      if (!(error instanceof InputError)) throw error;
    }
  }

  const same = candidates.find(({ base }) => hasSameRuns(base, saved));
  if (same !== undefined) return { input: same.input, hasChanged: same.input !== current };

  const edited = candidates.findLast((candidate) => isLaterEdit(candidate, saved));
  return edited === undefined ? null : { input: edited.input, hasChanged: true };
}

function listEarlierNames(id: string): string[] {
  const names = new Set(COMPATIBLE_VERSIONS.map((version) => resolveLinkedName(id, version)));
  return [...names].filter((name) => name !== id);
}

function hasSameRuns({ script, ensemble }: HuntBaseScenario, saved: HuntJson): boolean {
  const hasSameEnsemble = JSON.stringify(ensemble?.head ?? null) === JSON.stringify(saved.given);
  return hasSameEnsemble && scriptKey(script ?? '') === scriptKey(saved.script ?? '');
}

/** The title, and the keys that `--set` or a link can change. */
const IDENTIFYING_KEYS = ['name', 'options', 'seed', 'preset', 'mutations', 'mode', 'check', 'clicks'];

/**
 * Whether the text is the saved script after an edit that left no copy, such as a new comment in its program. A hunt
 * doesn't record its scenario's ID.
 */
function isLaterEdit({ input, base }: Candidate, saved: HuntJson): boolean {
  if (base.script === undefined || saved.chunks.every(isFromThisBuild)) return false;

  // A variable's value can be anywhere in the text, so another value would pass for an edit.
  if (readExperimentKeys(input).variables.length > 0) return false;

  const [now, then] = [readKeys(base.script), readKeys(saved.script)];
  return IDENTIFYING_KEYS.every((key) => isDeepStrictEqual(now[key], then[key]));
}

function readKeys(script: string | undefined): Readonly<Record<string, unknown>> {
  const plain = script === undefined ? null : readPlainOrNull(script);
  return isRecord(plain) ? plain : {};
}
