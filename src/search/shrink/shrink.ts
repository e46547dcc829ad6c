/**
 * Shrinks a counterexample to a smaller one with the same kind of violation. The first passes reduce the number of
 * deviations, which are the actions that the run does not perform by itself. The others simplify what remains. A change
 * is kept only if a run still shows the violation.
 */

import { assert } from '../../base/assert.ts';
import { formatDuration } from '../../base/duration.ts';
import { joinFirstFew } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { VERSION } from '../../base/version.ts';
import { customMutationRules, isCustomMutation } from '../../mutations/custom-mutations.ts';
import { formatScenarioYaml } from '../../scenario/format.ts';
import { replaceBugCodes } from '../../scenario/former/bug-codes.ts';
import { InputError } from '../../scenario/input-error.ts';
import { parseScenario, scenarioFromPlainData, type Scenario } from '../../scenario/parse-scenario.ts';
import { isApplication } from '../../simulation/application-rules.ts';
import { expectedViolations } from '../../simulation/outcome.ts';
import { runToEnd, type RunResult } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { shrinkClicks } from './clicks.ts';
import { lowerCounts } from './counts.ts';
import {
  countedStepsText,
  countSteps,
  scriptLinesOf,
  parseNameList,
  asText,
  withKey,
  type PlainMapping,
  readRunKeys,
} from './document.ts';
import { shrinkClients, shrinkObservers, shrinkServers, shrinkSettings } from './ensemble.ts';
import { convertClicksToScript } from './inline-clicks.ts';
import { shrinkMutations } from './mutations.ts';
import { runShrinkCandidate, type WantedViolation } from './oracle.ts';
import {
  endFaultsEarlier,
  removeLinesAfterViolation,
  removeLinesWithOtherSeeds,
  removeScheduleEntries,
  removeScriptLines,
  removeLinePairs,
  mergeAdjacentLines,
  inlineSchedule,
  simplifyLines,
} from './script.ts';
import {
  isCausedBySetting,
  violationCost,
  withoutMutations,
  withExtendedEndTime,
  type ShrinkPass,
  type ShrinkState,
} from './state.ts';
import { removeLineTimes, makeTimesRelative, roundDurations } from './times.ts';
import { removeTimingFaults } from './timing-faults.ts';
import { tryCoarseMode, tryConstantLatency, simplifyOperations, trySimpleSeed } from './values.ts';

/** Passes that remove actions from the scenario. Those that shorten runs or rule out many candidates come first. */
const REDUCING_PASSES: readonly ShrinkPass[] = [
  removeLinesAfterViolation,
  shrinkMutations,
  shrinkClicks,
  removeScheduleEntries,
  inlineSchedule,
  endFaultsEarlier,
  removeScriptLines,
  removeLinesAfterViolation,
  simplifyLines,
  shrinkClients,
  shrinkObservers,
  shrinkServers,
  shrinkMutations,
];

/** Passes that try many candidates per line, so they wait until the others have made the script short. */
const COSTLY_PASSES: readonly ShrinkPass[] = [removeLinesWithOtherSeeds, removeLinePairs];

const SIMPLIFYING_PASSES: readonly ShrinkPass[] = [
  tryCoarseMode,
  removeLineTimes,
  removeScriptLines,
  shrinkSettings,
  lowerCounts,
  tryConstantLatency,
  simplifyOperations,
  mergeAdjacentLines,
  roundDurations,
  makeTimesRelative,
  roundDurations,
  trySimpleSeed,
];

/** Maximum number of repetitions of the passes. Normal input needs fewer; the limit ends passes that undo each other. */
const ROUNDS_MAX = 8;

/** A minimization that is ready to run. `passes` does the work and yields after each candidate. */
export interface ShrinkJob {
  readonly scenario: Scenario;
  readonly shrinking: ShrinkState;
  /** Number of steps (actions and scheduled events) in the original counterexample. */
  readonly from: number;
  readonly passes: Generator<void>;
}

/** Returns null if the run does not show the violation that the file expects. Throws InputError. */
export function prepareShrinkJob(text: string, file: string): ShrinkJob | null {
  const scenario = parseScenario(text, file);
  const expected = expectedViolations(scenario);
  if (expected.length === 0) {
    throw new InputError(
      scenario.placeOf(['expect']),
      'this scenario expects no violation, so there is nothing to minimize. Add one, such as "expect: [violates: I-LOSS]".',
    );
  }

  const result = runToEnd(openRun(scenario));
  const wanted = wantedOf(result, expected);
  if (wanted === null) return null;

  const plain = readRunKeys(scenario);
  const inlined = stripInessentials(convertClicksToScript(plain), wanted);
  const keepsSetup = isApplication(scenario.document);
  const asScript = keepsSetup ? null : runShrinkCandidate(inlined, wanted, Infinity).checked;

  // Clicks that depend on their exact timing stay clicks.
  const whole = asScript === null ? { ...plain, expect: inlined['expect'] } : inlined;
  const checked = asScript ?? runShrinkCandidate(whole, wanted, Infinity).checked;
  if (checked === null) return null;

  const isFixedToo = runShrinkCandidate(withoutMutations(whole), wanted, Infinity).checked !== null;
  const best = keepsSetup ? whole : withKey(whole, 'until', null); // each candidate gets its own end time (`until`)
  const shrinking: ShrinkState = {
    wanted,
    best,
    checked,
    least: violationCost(checked),
    needsMutations: !isFixedToo,
    hasSettingCause: isFixedToo && isCausedBySetting(whole, checked),
    isApplication: keepsSetup,
    refused: new Set(),
    checkpoints: [],
    runs: 0,
    events: 0,
    broke: null,
  };

  return {
    scenario,
    shrinking,
    from: countSteps(best),
    passes: keepsSetup
      ? runToFixpoint(shrinking, [shrinkMutations, shrinkClicks, removeTimingFaults])
      : allPasses(shrinking),
  };
}

/** Returns the first expected violation that the run shows, or null. */
function wantedOf({ properties }: RunResult, expected: readonly string[]): WantedViolation | null {
  for (const id of expected) {
    const found = properties.find((each) => each.id === id)?.violation ?? null;
    if (found !== null) return { property: found.property, kind: found.kind };
  }
  return null;
}

/** Removes explanatory texts and intermediate checks, which do not affect the run. */
function stripInessentials(plain: PlainMapping, { property }: WantedViolation): PlainMapping {
  const {
    name,
    seed,
    preset,
    mutations,
    code,
    mode,
    until,
    ensemble,
    network,
    clients,
    start,
    schedule,
    check: _,
    ...rest
  } = plain;

  const named = replaceBugCodes(parseNameList(mutations));
  const script = scriptLinesOf(plain).filter(
    (line) => !('say' in line) && !('check' in line) && asText(line['off']) !== 'true',
  );
  const essence = {
    name,
    seed: seed ?? '1',
    preset: preset === 'fixed' ? undefined : preset,
    mutations: named.length === 1 ? named[0] : mutations,
    code,
    mode,
    until,
    ensemble,
    network,
    ...rest,
    clients,
    start,
    script,
    schedule,
    expect: [{ violates: property }],
  };

  const listed = typeof clients === 'string' ? { ...essence, clients: parseNameList(clients) } : essence;
  return Object.fromEntries(Object.entries(listed).filter(([, value]) => value !== undefined));
}

function* allPasses(shrinking: ShrinkState): Generator<void> {
  yield* runToFixpoint(shrinking, REDUCING_PASSES);
  for (let round = 0; round < ROUNDS_MAX; round++) {
    yield* runToFixpoint(shrinking, [...SIMPLIFYING_PASSES, ...REDUCING_PASSES]);
    const { best } = shrinking;
    for (const pass of COSTLY_PASSES) yield* pass(shrinking);
    if (shrinking.best === best) return;
  }
}

/** Repeats the passes until none of them finds an improvement. */
function* runToFixpoint(shrinking: ShrinkState, passes: readonly ShrinkPass[]): Generator<void> {
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const before = JSON.stringify(shrinking.best);
    for (const pass of passes) yield* pass(shrinking);
    if (JSON.stringify(shrinking.best) === before) return;
  }
}

export interface ShrinkResult {
  /** Text of the scenario file. */
  readonly text: string;
  readonly deviations: number;
  readonly scenario: Scenario;
  readonly result: RunResult;
}

/** Returns the smallest file found so far, together with its complete run. */
export function currentShrinkResult({ scenario: { document }, shrinking, from }: ShrinkJob): ShrinkResult {
  const { best, wanted } = shrinking;
  const { clients, script, schedule, expect, ...settings } = withKey(best, 'name', null);
  const deviations = countSteps(best);
  const seed = `seed ${document.seed ?? '1'}`;
  const origin = escapeControlChars(`"${document.name}"${document.name.includes(seed) ? '' : `, ${seed}`}`);
  const about = `Minimized from ${from} to ${countedStepsText(deviations, schedule !== undefined)} (originally ${origin}). This scenario violates ${wanted.property}.`;
  const file = {
    name: shrinking.isApplication ? document.name : titleOf(best, wanted),
    about,
    ...settings,
    clients,
    script,
    schedule,
    expect,
  };

  const ended =
    (shrinking.isApplication ? runAndUpdateExpectations(file, wanted) : null) ?? chooseEndTime(file, shrinking);
  const { traceHash } = ended.result;
  const text = formatScenarioFile({ ...ended.file, traceHash, traceVersion: VERSION });
  const scenario = parseScenario(text, 'shrunk');
  const result = runToEnd(openRun(scenario));
  assert(result.traceHash === traceHash && isViolated(result, wanted), 'a shrunk file runs as its values did');
  return { text, deviations, scenario, result };
}

/** Writes the file with its settings first, then clients, script, schedule, expectations, and code. */
function formatScenarioFile({ clients, script, schedule, clicks, expect, program, ...head }: PlainMapping): string {
  const said = Object.entries({ ...head, clients, script, schedule, clicks, expect, program }).filter(
    ([, value]) => value !== undefined,
  );
  return formatScenarioYaml(Object.fromEntries(said));
}

function titleOf(document: PlainMapping, { property }: WantedViolation): string {
  const mutations = parseNameList(document['mutations']);
  const preset = asText(document['preset']) ?? 'fixed';
  const rules = mutations.flatMap(customMutationRules);
  if (rules.length > 0 && mutations.every(isCustomMutation)) {
    return `${property} violated after a change to ${joinFirstFew(rules)}`;
  }

  return `${property} violated, ${[...(preset === 'fixed' && mutations.length > 0 ? [] : [preset]), ...mutations].join(' + ')}`;
}

interface FinalScenario {
  readonly file: PlainMapping;
  readonly result: RunResult;
}

/** Chooses when the final file ends. Prefers the default end and a run in which the whole script finishes. */
function chooseEndTime(file: PlainMapping, { wanted, checked }: ShrinkState): FinalScenario {
  const { at } = checked.violation;
  const ends = [
    null,
    formatDuration((Math.floor(at / 1000) + 2) * 1000),
    asText(withExtendedEndTime(file, at)['until']),
  ];

  const lines = scriptLinesOf(file);
  const last = lines.at(-1);
  const scripts =
    last === undefined || 'async' in last ? [lines] : [lines, lines.with(lines.length - 1, { ...last, async: 'true' })];
  let found: FinalScenario | null = null;
  for (const until of ends) {
    for (const script of scripts) {
      const ended = runAndUpdateExpectations({ ...withKey(file, 'until', until), script }, wanted);
      if (ended?.result.ok === true) return ended;
      found ??= ended;
    }
  }

  assert(found !== null, 'the smallest file violates what it was kept for');
  return found;
}

/**
 * Runs the file and adds earlier violations of other properties to its expectations. Null if the wanted violation is
 * missing or the file is invalid.
 */
function runAndUpdateExpectations(file: PlainMapping, wanted: WantedViolation): FinalScenario | null {
  try {
    const result = runFile(file);
    if (!isViolated(result, wanted)) return null;

    const earlier = earlierViolations(result, wanted);
    if (earlier.length === 0) return { file, result };

    const named = { ...file, expect: [wanted.property, ...earlier].map((violates) => ({ violates })) };
    return { file: named, result: runFile(named) };
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}

function runFile(file: PlainMapping): RunResult {
  const said = Object.fromEntries(Object.entries(file).filter(([, value]) => value !== undefined));
  return runToEnd(openRun(scenarioFromPlainData(said, 'shrunk')));
}

/** Returns the properties that were violated before the wanted one. */
function earlierViolations({ properties }: RunResult, { property }: WantedViolation): string[] {
  const event = properties.find(({ id }) => id === property)?.violation?.event ?? 0;
  return properties.flatMap(({ id, violation }) =>
    violation !== null && id !== property && violation.event < event ? [id] : [],
  );
}

function isViolated({ properties }: RunResult, { property, kind }: WantedViolation): boolean {
  return properties.some(({ violation }) => violation?.property === property && violation.kind === kind);
}
