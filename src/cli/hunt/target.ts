/** Reads the scenario or link that `zablab hunt` was given. */

import { escapeControlChars } from '../../base/text.ts';
import { resolveLinkedName } from '../../scenario/former/linked-texts.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseScenario, type Scenario } from '../../scenario/parse-scenario.ts';
import { checkHuntedScript } from '../../search/from-script/check-script.ts';
import { writeHuntedScript } from '../../search/from-script/hunted-script.ts';
import { playScript } from '../../search/from-script/starting-point.ts';
import { extractHuntBase, type HuntBaseScenario } from '../../search/strategies/base-scenario.ts';
import { isApplication } from '../../simulation/application-rules.ts';
import { expectedViolations } from '../../simulation/outcome.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';
import { parseRunOptions } from '../io/run-options.ts';
import {
  readBuiltInScenario,
  readScenarioOrExperiment,
  wholeFileLocation,
  type ScenarioInput,
} from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { readExperimentKeys, selectSetting } from '../io/variables.ts';
import type { HuntJson } from './json.ts';
import type { HuntFlags } from './options.ts';
import { firstBuildOf } from './other-builds.ts';
import { huntCommandText } from './request.ts';
import { findSavedBase, withSavedMeanings, withSavedTiming } from './resumed-scenario.ts';

export interface HuntTarget {
  /** The scenario's name in the commands that the report suggests. */
  readonly named?: string;
  readonly base: HuntBaseScenario | null;
  /** Text of the scenario, if workers must load code from it. */
  readonly code: string | null;
  readonly suggestsSweep: boolean;
  /** Says what the hunt leaves out of the scenario. */
  readonly warning?: string;
}

/** Returns what to hunt. `saved` is the hunt to resume, if any. */
export async function readHuntTarget(
  named: string | undefined,
  flags: HuntFlags,
  saved: HuntJson | null,
  terminal: Terminal,
): Promise<HuntTarget> {
  const { fromScript = false, set = [] } = flags;
  if (named === undefined) {
    warnOfAssumedReleases(terminal, flags.preset);
    if (!fromScript && set.length === 0) return { base: null, code: null, suggestsSweep: false };
    const example = 'For example: zablab hunt failures/leader-crash --from-script';
    throw new InputError(
      wholeFileLocation(fromScript ? '--from-script' : '--set'),
      `needs a scenario or a link. ${example}`,
    );
  }

  const input = await readScenarioOrExperiment(named, terminal);
  const target = await checkTarget(named, selectHunted(input, flags, saved), flags, terminal);
  if (saved === null || input.builtIn === undefined) return target;

  const earlier = readEarlierBase(input.builtIn, input, flags, saved);
  const hasVariables = readExperimentKeys(input).variables.length > 0;
  const base = findSavedBase({ current: target.base, earlier, hasVariables }, saved, set);
  if (base === null) return target;

  const part = base.script === undefined ? 'ensemble' : 'script';
  terminal.err(
    `${input.builtIn} differs from what this hunt began with, so the hunt continues with its saved ${part}.\n`,
  );
  return { ...target, base };
}

/** Returns the setting that `--set` picks, with the defaults that the saved hunt began with. */
function selectHunted(input: ScenarioInput, { set = [] }: HuntFlags, saved: HuntJson | null): ScenarioInput {
  const selected = selectSetting(input, set);
  return { ...selected, text: withSavedTiming(withSavedMeanings(selected.text, saved), saved) };
}

/** Returns what this command would take from a built-in scenario's earlier text; null if it has none that fits. */
function readEarlierBase(id: string, input: ScenarioInput, flags: HuntFlags, saved: HuntJson): HuntBaseScenario | null {
  const name = resolveLinkedName(id, firstBuildOf(saved) ?? null);
  if (name === id) return null;

  try {
    const earlier = { ...input, text: readBuiltInScenario(name) };
    return readBase(selectHunted(earlier, flags, saved), flags.fromScript === true);
  } catch (error) {
    // Only today's text may have the option that `--set` names.
    if (error instanceof InputError) return null;
    throw error;
  }
}

/** Returns what a hunt takes from a scenario: its whole script, or only its ensemble. */
function readBase({ text, file, link }: ScenarioInput, fromScript: boolean): HuntBaseScenario {
  const scenario = parseScenario(text, file);
  const { document } = scenario;
  if (!fromScript && !isApplication(document)) return extractHuntBase(scenario);

  const overrides = parseRunOptions({}, link);
  return {
    preset: overrides.preset ?? document.preset ?? 'fixed',
    mutations: overrides.mutations ?? document.mutations ?? [],
    ensemble: null,
    script: writeHuntedScript(scenario, overrides, link?.clicks ?? []),
  };
}

/** Returns the target. Throws InputError if the flags don't suit the scenario. */
async function checkTarget(
  named: string,
  input: ScenarioInput,
  flags: HuntFlags,
  terminal: Terminal,
): Promise<HuntTarget & { readonly base: HuntBaseScenario }> {
  const { text, file, link } = input;
  const scenario = parseScenario(text, file);
  warnOfAssumedReleases(terminal, flags.preset ?? link?.choices.preset, scenario);

  const base = readBase(input, flags.fromScript === true);
  const code = scenario.document.code === undefined ? null : text;

  // A script that expects a violation already shows its bug, so a sweep has nothing to add.
  const suggestsSweep = scenario.lines.length > 0 && expectedViolations(scenario).length === 0;
  const target = { named, base, code, suggestsSweep };
  if (base.script === undefined) {
    const advice = suggestsSweep ? ` To test them:\n  ${huntCommandText({ ...flags, named })} --sweep` : '';
    return scenario.lines.length > 0
      ? { ...target, warning: `this hunt ignores "script" and "expect".${advice}` }
      : target;
  }

  if (isApplication(scenario.document) && flags.strategy !== undefined) {
    throw new InputError(
      wholeFileLocation('--strategy'),
      "doesn't apply to an application, because strategies send random requests.",
    );
  }

  if (flags.coverage === true) {
    throw new InputError(
      wholeFileLocation('--coverage'),
      "lists what random ensembles left untested, so it doesn't work from a script.",
    );
  }

  if (link === null) await terminal.atOnce(() => checkHuntedScript(scenario, flags.invariant === undefined));
  else await terminal.atOnce(() => warnOfFailedLine(scenario, parseRunOptions({}, link), terminal));

  // A counterexample's expectations only describe its bug, and a sweep needs a scenario that passes.
  if (scenario.document.expect === undefined || expectedViolations(scenario).length > 0) return target;
  return { ...target, warning: `this hunt doesn't check "expect" after its own faults. For that, use --sweep.` };
}

/** A link's settings and clicks may be meant to break its script, and nobody can edit that. So it isn't refused. */
function warnOfFailedLine(scenario: Scenario, overrides: RunOptions, terminal: Terminal): void {
  const failed = playScript(scenario, overrides).simulation.monitor.outcome.decided.find(({ ok }) => !ok);
  if (failed === undefined) return;

  const text = `the script fails before the hunt begins, at line ${failed.place.line}: ${failed.text} (${failed.found})`;
  terminal.err(`zablab: warning: ${escapeControlChars(text)}\n`);
}
