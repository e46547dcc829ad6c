/**
 * Runs the seeds of a hunt from a script. A counterexample is the scenario itself, with the hunt's actions added as
 * clicks.
 */

import { formatDuration } from '../../base/duration.ts';
import { VERSION } from '../../base/version.ts';
import type { World } from '../../kernel/world.ts';
import { embeddedMutationCode } from '../../mutations/custom-mutations.ts';
import type { Violation } from '../../properties/catalog.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import { parseScenario, type Scenario } from '../../scenario/parse-scenario.ts';
import { runsPrograms } from '../../scenario/programs/client-programs.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { makeRunRecord, makeRunRecorder, recordEvent, withRecordedRules } from '../effect/run-recorder.ts';
import type { Counterexample, HuntSettings, SeedRunner } from '../hunt/campaign.ts';
import { counterexampleEndUs } from '../hunt/counterexample.ts';
import { addTally } from '../hunt/observations.ts';
import { mergeFindings } from '../hunt/program-findings.ts';
import { ADDED_WALKS, DISTURBED_START } from '../hunt/rare-states.ts';
import { selectedMutations } from '../hunt/required-mutations.ts';
import { findResponsibleBugs } from '../hunt/responsible-bugs.ts';
import { clicksOf, countSteps, isRecoveryLine, readRunKeys, withKey, type PlainMapping } from '../shrink/document.ts';
import { withMutations } from '../shrink/mutations.ts';
import { strategyForScript } from '../strategies/strategy.ts';
import { makeFirstStartRunner } from './first-start.ts';
import { continueAtRandom, type ContinuedRun } from './random-continuation.ts';
import { playScript, scriptHuntProperties, shareStartingPoint, type StartingPoint } from './starting-point.ts';
import { hasWalks, walkApplication } from './walk/batch.ts';

export function makeScriptSeedRunner(
  text: string,
  settings: HuntSettings,
  recorder = makeRunRecorder(),
  shouldStop = (): boolean => false,
): SeedRunner {
  const { properties, skipsExtraRuns = false, skipsCuts = false } = settings;
  const strategy = strategyForScript(settings.strategy);
  const scenario = parseScenario(text, 'scenario');
  const bugs = selectedMutations(settings).map(({ id }) => id);
  const options = scriptRunOptions(scenario, settings);
  const { preset, mutations: added } = options;
  const withStart = shareStartingPoint();
  const disturbStart =
    !skipsExtraRuns && runsPrograms(scenario.document) ? makeFirstStartRunner(scenario, options) : null;

  // The script is part of every run, although it's played only once.
  let scriptRecord = makeRunRecord();
  const play = (): StartingPoint => {
    recorder.record = scriptRecord = makeRunRecord();
    const recorded: RunOptions = { ...options, adaptDecisions: (table) => withRecordedRules(recorder, table) };
    return playScript(scenario, recorded, ({ world }) => recordEvent(recorder, world));
  };

  return (seed) => {
    const usual = withStart(play, (start) => {
      recorder.record = makeRunRecord(scriptRecord);
      const onEvent = (world: World): void => recordEvent(recorder, world);
      return continueAtRandom(start, seed, { strategy, properties, skipsCuts, onEvent });
    });

    let result = usual;
    const extra = result.violation === null ? (disturbStart?.(seed, { properties }) ?? null) : null;
    if (extra !== null) result = withExtraRuns(result, DISTURBED_START, extra.programs, extra);

    if (result.violation === null && !skipsExtraRuns && hasWalks(scenario, seed, usual.events)) {
      const batch = finish(
        walkApplication(playScript(scenario, options), seed, { properties, runEvents: usual.events, shouldStop }),
      );
      result = withExtraRuns(result, ADDED_WALKS, batch.programs, batch.failed);
      addTally(batch.faults, result.faults);
      result = { ...result, events: result.events + batch.events, faults: batch.faults };
    }

    const { violation } = result;
    if (violation === null) return { seed, result, find: null };

    const whole = { ...withMutations(counterexampleDocument(scenario, result, violation), added), preset };
    const mutations = finish(findResponsibleBugs(toScenario(whole), {}, violation)) ?? bugs;
    const find: Counterexample = {
      property: violation.property,
      kind: violation.kind,
      mutations,
      strategy: result.strategy,
      seed,
      eventsInRun: violation.event,
      deviations: countSteps(whole),
      repro:
        writeIfReproduced({ ...withMutations(whole, mutations), ...embeddedMutationCode(mutations) }, violation) ??
        writeIfReproduced(whole, violation),
    };

    return { seed, result, find };
  };
}

/** Adds the findings of a seed's extra runs, which the totals count under `name`, and the violation of their `last`. */
function withExtraRuns(
  run: ContinuedRun,
  name: string,
  programs: ContinuedRun['programs'],
  last: ContinuedRun | null,
): ContinuedRun {
  return {
    ...run,
    programs: mergeFindings([run.programs, programs]),
    rareStates: new Set([...run.rareStates, name]),
    ...(last?.violation && { violation: last.violation, clicks: last.clicks }),
  };
}

function finish<T>(steps: Generator<unknown, T>): T {
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
}

export function scriptRunOptions(scenario: Scenario, settings: HuntSettings) {
  const { properties, without, excusesLapses = false } = settings;
  const bugs = selectedMutations(settings).map(({ id }) => id);
  // A preset is kept while it's whole, because listed bugs also apply to servers that have their own release.
  const { preset, mutations } = without.length === 0 ? settings : { preset: 'fixed', mutations: bugs };
  const wanted = properties.length > 0 ? properties : scriptHuntProperties(scenario, settings);
  const check = wanted.filter((id) => id !== 'I-SPEC' || settings.skipsSpecification !== true);
  return { preset, mutations, check, excusesLapses };
}

function counterexampleDocument(
  scenario: Scenario,
  { clicks }: ContinuedRun,
  { property, at }: Violation,
): PlainMapping {
  const own = readRunKeys(scenario);
  return {
    // A recovery phase decides for itself when the run ends.
    ...withKey(own, 'until', clicks.some(isRecoveryLine) ? null : formatDuration(counterexampleEndUs(property, at))),
    clicks: [...clicksOf(own), ...clicks],
    expect: [{ violates: property }],
  };
}

function toScenario(document: PlainMapping): Scenario {
  return parseScenario(formatScenarioYaml(document), 'found');
}

function writeIfReproduced(document: PlainMapping, { property }: Violation): string | null {
  const { properties, traceHash } = runToEnd(openRun(toScenario(document)));
  const violated = properties.flatMap(({ violation }) => violation?.property ?? []);
  if (!violated.includes(property)) return null;

  const expect = [...new Set([property, ...violated])].map((violates) => ({ violates }));
  return formatScenarioYaml({ ...document, expect, traceHash, traceVersion: VERSION });
}
