/** Reports the result of a hunt as text, JSON and JUnit XML. */

import { formatCount, pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { VERSION } from '../../base/version.ts';
import { formatJUnitXml, type JUnitTestCase } from '../../explain/report/junit.ts';
import { PROPERTY_IDS, PROPERTIES_BY_ID } from '../../properties/catalog.ts';
import { invariantLabel } from '../../properties/names.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { describeCredit, describeEffects, describeMissingEffect } from '../../search/effect/effect-text.ts';
import { sumEffectCounts } from '../../search/effect/effect.ts';
import {
  ABORTED_SEEDS_MAX,
  abortedGroupTitle,
  hangsTooOften,
  type AbortedRunGroup,
} from '../../search/hunt/aborted-runs.ts';
import { checkedProperties, hasFailingWalks } from '../../search/hunt/campaign.ts';
import {
  listAheadOfTurn,
  type CanaryResult,
  type FinishedChunk,
  type HuntCounterexample,
  type Hunt,
} from '../../search/hunt/hunt-state.ts';
import { describeFindings, mergeFindings } from '../../search/hunt/program-findings.ts';
import { ADDED_WALKS, DISTURBED_START, LASTING_RUN } from '../../search/hunt/rare-states.ts';
import { APPLICATION_STRATEGY } from '../../search/strategies/strategy.ts';
import { isApplication } from '../../simulation/application-rules.ts';
import { markBugId } from '../../text/bugs/model-only.ts';
import { tenthsText } from '../../text/time.ts';
import { isCheckout } from '../checkout.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { writeOutput } from '../io/output.ts';
import { isDetailed, printResult } from '../io/printer.ts';
import { hangingIndent, wrapText, type Terminal } from '../io/terminal.ts';
import { changedRunLines } from './changed-run.ts';
import { formatCoverageGaps, missedBugLines, withCoverageSummary } from './coverage-gaps.ts';
import { formatFindings } from './findings.ts';
import type { SeedChunkJson, CounterexampleJson, HuntJson } from './json.ts';
import type { HuntFlags } from './options.ts';
import { describeOtherBuilds, runningBuildId } from './other-builds.ts';
import { unusedOutFlag } from './output-directory.ts';
import { huntCommandText, listIdleInvariants, strategyFlags, type HuntRequest } from './request.ts';
import { confirmLines, nextSeedLines, testedLines, missAdviceLines } from './scope.ts';
import { untestedChangeLines, withUntestedBugs } from './untested.ts';
import { describeMissingEvidence, hasFailures, hasServed } from './verdict.ts';

/**
 * Returns the report. `isOver` is false if Ctrl-C or the time budget ended the hunt before its last requested seed.
 * `seeds` is null if none were requested.
 */
export function buildHuntJson(hunt: Hunt, canary: CanaryResult, seeds: HuntJson['seeds'], isOver: boolean): HuntJson {
  const { settings } = hunt.order;
  const { runs, events, undecided, coverage, firstSync } = hunt.totals;
  const isApplicationHunt =
    settings.script !== undefined && isApplication(parseScenario(settings.script, 'scenario').document);
  return {
    formatVersion: 1,
    version: VERSION,
    preset: settings.preset,
    mutations: [...settings.mutations],
    strategy: isApplicationHunt ? APPLICATION_STRATEGY : settings.strategy,
    properties: [...settings.properties],
    checksSpecification: checkedProperties(settings).includes('I-SPEC'),
    checksTimeouts: settings.script === undefined && checkedProperties(settings).includes('I-TIME'),
    checksLeases: !isApplicationHunt && checkedProperties(settings).includes('I-LEASE'),
    checksPremises: !isApplicationHunt && checkedProperties(settings).includes('I-PREM'),
    failsSteps: hasFailingWalks(settings),
    disturbsFirstStart: isApplicationHunt,
    given: settings.ensemble === null ? null : { ...settings.ensemble.head },
    ...(settings.script === undefined ? {} : { script: settings.script }),
    seeds,
    found: [...hunt.found, ...listAheadOfTurn(hunt)].map(counterexampleToJson),
    runs,
    events,
    wallMs: Math.round(hunt.wallMs),
    wallMsTotal: Math.round(hunt.wallMs),
    undecided,
    coverage: coverage.size,
    ...talliesJsonOf(hunt.totals),
    ...sumEffectCounts([hunt.totals]),
    firstSync: firstSync === null ? null : { ...firstSync, wallMs: Math.round(hunt.firstSyncMs ?? 0) },
    canary,
    complete: isOver,
    notRun: [...hunt.notRun],
    aborted: [...hunt.aborted],
    chunks: sortChunksBySeed(hunt.chunks.map(chunkJsonOf)),
    states: [...coverage],
    ...(settings.situations === true ? { situations: [...hunt.totals.situations] } : {}),
  };
}

function counterexampleToJson({
  mutations,
  moreSeeds,
  build = runningBuildId(),
  ...rest
}: HuntCounterexample): CounterexampleJson {
  return { ...rest, mutations: [...mutations], moreSeeds: [...moreSeeds], build };
}

function chunkJsonOf({
  settings,
  first,
  last,
  build = runningBuildId(),
  wallMs,
  totals,
}: FinishedChunk): SeedChunkJson {
  const { runs, events, undecided } = totals;
  return {
    first,
    last,
    without: [...settings.without],
    build,
    runs,
    events,
    wallMs: Math.round(wallMs),
    undecided,
    ...talliesJsonOf(totals),
    ...sumEffectCounts([totals]),
    ...(totals.programs && { programs: totals.programs }),
  };
}

/** Sorts chunks by seed, because the order in which they finish is random. */
export function sortChunksBySeed(chunks: readonly SeedChunkJson[]): SeedChunkJson[] {
  return chunks.toSorted((a, b) => a.first - b.first || a.last - b.last);
}

export type HuntTalliesJson = Pick<
  SeedChunkJson,
  'faults' | 'syncs' | 'excuses' | 'exercised' | 'unknown' | 'rareStates'
>;

function talliesJsonOf(totals: Record<keyof HuntTalliesJson, ReadonlyMap<string, number>>): HuntTalliesJson {
  const { faults, syncs, excuses, exercised, unknown, rareStates } = totals;
  return {
    faults: Object.fromEntries(faults),
    syncs: Object.fromEntries(syncs),
    excuses: Object.fromEntries(excuses),
    exercised: Object.fromEntries(exercised),
    unknown: Object.fromEntries(unknown),
    rareStates: Object.fromEntries(rareStates),
  };
}

/** Prints the counterexamples. If the hunt may have missed some, it says why on stderr. */
export function reportHunt(json: HuntJson, flags: HuntRequest, terminal: Terminal): ExitCode {
  const doubts = reliabilityWarnings(json);
  const missingEvidence = describeMissingEvidence(json, flags);
  const { states: _, ...shown } = withUntestedBugs(withCoverageSummary(json));
  const notice = singleSeedNotice(flags);
  if (notice !== null) (flags.json === true ? terminal.err : terminal.out)(`${notice}\n`);
  printResult(terminal, flags, {
    json: shown,
    answer: formatAnswer(shown, flags, terminal),
    rest: formatHuntTotals(shown, flags, terminal),
  });

  for (const doubt of doubts) terminal.err(`zablab: ${escapeControlChars(doubt)}\n`);
  // Written last, so that a full disk cannot suppress the report on the terminal.
  if (flags.junit !== undefined) {
    writeOutput(
      { flag: '--junit', path: flags.junit, format: OUTPUT_FORMATS.junit },
      formatJUnitXml(junitResults(json, missingEvidence === null || doubts.length > 0 ? doubts : [missingEvidence])),
      terminal,
    );
  }

  if (missingEvidence !== null) return EXIT_CODE.unjudged;
  return hasFailures(json) || doubts.length > 0 ? EXIT_CODE.failed : EXIT_CODE.ok;
}

/** A bare number in `--seeds` is one seed, but it's easily meant as a count. */
function singleSeedNotice({ seeds = '' }: HuntFlags): string | null {
  const seed = /^\d+$/.test(seeds) ? Number(seeds) : 0;
  return seed > 1
    ? `Ran only seed ${seed}. For ${formatCount(seed)} runs, use \`--seeds 1..${seed}\` or \`--runs ${seed}\`.`
    : null;
}

function reliabilityWarnings({ canary, properties, exercised, runs, notRun, script, undecided }: HuntJson): string[] {
  return [
    ...(script !== undefined && 2 * undecided > runs
      ? [
          `${formatCount(undecided)} of ${runsText(runs)} grew too long to check their recovery. Make the clients send fewer requests`,
        ]
      : []),
    ...(canary.found
      ? []
      : [
          canary.runs === 0
            ? "the self-test didn't run"
            : `the self-test missed a planted bug (${canary.mutation}) in ${runsText(canary.runs)}, so this hunt may have missed real ones too`,
        ]),
    ...properties
      .filter((id) => exercised[id] === undefined)
      .map(
        (id) => `${invariantLabel(id)} was never exercised in ${runsText(runs)}, so this hunt says nothing about it`,
      ),
    ...notRun.map(({ first, last, why }) => `seeds ${first} to ${last} couldn't be run: ${why}`),
  ];
}

/**
 * Returns a failed test case for each counterexample and each reliability warning, or else a passed one, and a skipped
 * one for what's untested.
 */
function junitResults(json: HuntJson, doubts: readonly string[]): JUnitTestCase[] {
  const { found, aborted, preset, mutations, strategy, seeds, runs } = json;
  const name = `${[`preset ${preset}`, ...mutations].join(' + ')}, strategy ${strategy}`;
  const whole = {
    name: `${name}, ${seeds === null ? '' : `seeds ${seeds.first}..${seeds.last}, `}${runs} runs`,
    property: 'hunt',
    message: null,
    seconds: json.wallMs / 1000,
    repro: '',
  };

  if (!hasFailures(json) && doubts.length === 0) {
    const skippedCases = (subject: string, skipped: string | null): JUnitTestCase[] =>
      skipped === null ? [] : [{ ...whole, name: `${name}: ${subject}`, seconds: 0, skipped }];
    return [
      json.complete ? whole : { ...whole, skipped: partialResultsText(json) },
      ...skippedCases("the change's effect", describeMissingCredit(json) ?? describeMissingEffect(json)),
      ...skippedCases('this build', describeOtherBuilds(json)),
    ];
  }

  return [
    ...found.map(({ property, mutations: needed, seed, wallMsToFind, repro, sentence, settingCause }) => ({
      name: `${name}, seed ${seed}`,
      property,
      message: `${invariantLabel(property)} violated: ${(property === 'I-APP' ? sentence : settingCause?.text) || needed.map(markBugId).join(' + ') || `no known bug in preset ${preset} explains it`}`,
      seconds: wallMsToFind / 1000,
      repro,
    })),
    ...aborted.map((each) => ({
      ...whole,
      name: `${name}, seed ${each.seeds[0]}`,
      property: each.kind,
      message: abortedGroupTitle(each),
    })),
    ...doubts.map((message) => ({ ...whole, message })),
  ];
}

/** Returns the statistics that only `--level detail` prints. */
function statisticsLines(json: HuntJson): string[] {
  const { undecided, canary, firstSync } = json;
  const idle = listIdleInvariants(json);
  const synced =
    firstSync === null ? '' : `; the first with data from an earlier epoch came after ${runsText(firstSync.runs)}`;
  return [
    `Runs stopped for being too long: ${formatCount(undecided)}`,
    `Coverage: ${formatCount(json.coverage)} distinct ensemble states (combinations of role, epoch, and log position)`,
    `Faults injected: ${tallyText(json.faults)}`,
    `Synchronizations: ${tallyText(json.syncs)}${synced}`,
    ...(Object.keys(json.excuses).length === 0
      ? []
      : [`Runs exempt from ${invariantLabel('I-LIVE')} because progress was impossible: ${tallyText(json.excuses)}`]),
    ...(Object.keys(json.unknown).length === 0 ? [] : [`Runs with an inconclusive check: ${tallyText(json.unknown)}`]),
    ...(idle.length === 0 ? [] : [`Invariants not exercised: ${idle.map(invariantLabel).join(', ')}`]),
    `Self-test: ${canary.found ? 'found' : 'MISSED'} a planted bug (${canary.mutation}) in ${runsText(canary.runs)}`,
  ];
}

/** Sums up a hunt without counterexamples. That is good news only if the runs put the invariants to the test. */
function emptyResultText(json: HuntJson, request: HuntRequest, { colors }: Terminal): string {
  const missingEvidence = describeMissingEvidence(json, request);
  if (missingEvidence !== null) return colors.yellow(missingEvidence);

  const missingCredit = describeMissingCredit(json);
  if (missingCredit !== null) return colors.yellow(missingCredit);

  const missingEffect = describeMissingEffect(json);
  if (missingEffect !== null) return colors.yellow(`${escapeControlChars(missingEffect)}.`);
  if (reliabilityWarnings(json).length > 0) {
    return colors.yellow('Inconclusive: no violations were found, but see the warnings below.');
  }

  const fixed = json.against?.fixed;
  if (fixed === undefined || fixed.differed === 0) return colors.green('No violations found.');
  return colors.green(`No violations found. ${describeCredit(fixed, json.properties.map(invariantLabel))}`);
}

/** A hunt for chosen invariants shows no fix unless the original violates one. */
function describeMissingCredit({ against, properties }: HuntJson): string | null {
  const fixed = against?.fixed;
  return fixed?.differed === 0 && properties.length > 0 ? describeCredit(fixed, properties.map(invariantLabel)) : null;
}

/** Chunks that an earlier version saved don't say which assertions they reached. */
function programLines({ chunks, found, aborted }: HuntJson): string[] {
  const findings = chunks.flatMap(({ runs, programs }) => (runs === 0 ? [] : [programs]));
  const isClean = found.length + aborted.length === 0 && !findings.includes(undefined);
  return describeFindings(mergeFindings(findings), isClean).map((line) => escapeControlChars(line));
}

function effectLines(json: HuntJson, { columns }: Terminal): string[] {
  // Once something is found, it no longer matters how often a rule was consulted.
  const counts = json.found.length === 0 ? json : { against: json.against };
  return describeEffects(counts, json.runs).map((text) => hangingIndent(escapeControlChars(text), columns));
}

function formatAnswer(json: HuntJson, request: HuntRequest, terminal: Terminal): string {
  const { found, aborted } = json;
  const otherBuilds = describeOtherBuilds(json);
  const lines = [
    ...(found.length === 0 ? [] : formatFindings(json, request, terminal)),
    ...aborted.flatMap((each) => abortedLines(each, strategyFlags(json), terminal)),
    ...scriptGapLines(json, request).map((line) => terminal.colors.yellow(line)),
    ...(found.length + aborted.length === 0 ? [emptyResultText(json, request, terminal)] : []),
    ...(found.length + aborted.length > 0 || hasServed(json) ? testedLines(json) : []),
    ...(otherBuilds === null ? [] : [terminal.colors.yellow(wrapText(otherBuilds, terminal.columns, ''))]),
    ...(found.length === 0 ? effectLines(json, terminal) : []),
    ...programLines(json),
    ...changedRunLines(json, request, terminal),
    ...(json.complete ? [] : [terminal.colors.yellow(partialResultsText(json))]),
  ];
  return `${lines.join('\n')}\n`;
}

/** `runs` counts seeds, and some of those have more runs. */
function extraRunsText({ rareStates, strategy }: HuntJson): string {
  if (strategy === 'walks') return ' (each a batch of walks)';

  const { [DISTURBED_START]: starts, [LASTING_RUN]: lasting, [ADDED_WALKS]: batches } = rareStates;
  const extras = [
    ...(starts === undefined ? [] : [`${formatCount(starts)} more with faults during the first start`]),
    ...(lasting === undefined ? [] : [`${formatCount(lasting)} more with lasting faults`]),
    ...(batches === undefined ? [] : [`walks for ${pluralize(batches, 'seed')}`]),
  ];
  return extras.length === 0 ? '' : ` (and ${extras.join(', plus ')})`;
}

function formatHuntTotals(json: HuntJson, request: HuntRequest, terminal: Terminal): string {
  const { colors, columns } = terminal;
  const { preset, mutations, strategy, found } = json;
  const violated = PROPERTY_IDS.filter((id) => found.some(({ property }) => property === id));
  const details = [
    ...violated.map((id) => `${id} requires that ${PROPERTIES_BY_ID[id].statement}.`),
    `Hunt: ${[`preset ${preset}`, ...mutations].join(' + ')}, strategy ${strategy}${json.script === undefined ? '' : ', from the script'}`,
    ...statisticsLines(json),
  ];

  // Only the events after a script count, and there are none if the script itself violates an invariant.
  const events = json.events === 0 ? '' : `, ${formatCount(json.events)} events`;
  const lines = [
    ...(found.length === 0 ? [] : ['', ...effectLines(json, terminal)]),
    colors.dim(`${runsText(json.runs)}${extraRunsText(json)}${events} in ${tenthsText(json.wallMsTotal * 1000)}`),
    ...[
      ...nextSeedLines(json, request),
      ...(isDetailed(request) ? details : []),
      ...formatCoverageGaps(json, isDetailed(request)),
    ].map((text) => hangingIndent(escapeControlChars(text), columns)),
    ...(request.out === undefined ? [] : [`Saved to ${request.out}`]),
    ...(hasServed(json) ? untestedChangeLines(json, request) : []),
    // Another size may be what a chosen invariant needs.
    ...(hasServed(json) || json.properties.length > 0 ? missAdviceLines(json, request) : []),
    ...confirmLines(json, request),
    ...missedBugLines(json, request),
    ...nextHuntLines(json, request),
  ];

  return `${lines.join('\n')}\n`;
}

/** Says what a random hunt leaves out of a scenario's script. */
function scriptGapLines({ strategy, script }: HuntJson, { suggestsSweep }: HuntRequest): string[] {
  if (suggestsSweep !== true || strategy === APPLICATION_STRATEGY) return [];
  return [
    script === undefined
      ? "Your script wasn't tested. This hunt only ran random requests and faults on your ensemble."
      : 'This hunt tried no fault during your script, only after it.',
  ];
}

/** Names a hunt that can find what this one can't. */
function nextHuntLines(
  { preset, mutations, strategy, found, aborted, against }: HuntJson,
  request: HuntRequest,
): string[] {
  if (request.merge !== undefined || (strategy === APPLICATION_STRATEGY && found.length > 0)) return [];
  if (request.suggestsSweep === true) {
    return ['To test the script and its expectations:', `  ${huntCommandText(request)} --sweep`];
  }

  if (request.named !== undefined || preset !== 'fixed' || mutations.length + found.length + aborted.length > 0) {
    return [];
  }

  if (against !== undefined) return [];
  return [
    ...(isCheckout()
      ? ['If you edited the source, add `--against` with an unedited checkout to see what your change does.']
      : []),
    'The simulated servers have no known bugs by default. To find a real one:',
    `  zablab hunt --bug ZOOKEEPER-4643 ${unusedOutFlag()}`,
  ];
}

function abortedLines(aborted: AbortedRunGroup, flags: readonly string[], { colors, columns }: Terminal): string[] {
  const { seeds } = aborted;
  const list = `${seeds.length === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}${seeds.length === ABORTED_SEEDS_MAX ? ', and possibly more' : ''}`;
  return [
    colors.red(hangingIndent(abortedGroupTitle(aborted), columns)),
    wrapText(
      `${list} (use ${[`--seed ${seeds[0]}`, ...flags].join(' ')} to repeat ${seeds.length === 1 ? 'it' : 'the first'})`,
      columns,
      '  ',
    ),
  ];
}

function partialResultsText({ seeds, aborted, runs }: HuntJson): string {
  if (hangsTooOften(aborted)) return `The hunt gave up after ${ABORTED_SEEDS_MAX} hangs, so these results are partial.`;
  if (seeds === null || runs > seeds.last - seeds.first) {
    return 'The hunt was interrupted, so these results are partial.';
  }
  return `The hunt stopped before it had run every seed from ${formatCount(seeds.first)} to ${formatCount(seeds.last)}, so these results are partial.`;
}

function runsText(runs: number): string {
  return `${formatCount(runs)} ${runs === 1 ? 'run' : 'runs'}`;
}

function tallyText(tally: Readonly<Record<string, number>>): string {
  return (
    Object.entries(tally)
      .map(([name, n]) => `${name} ${formatCount(n)}`)
      .join(', ') || 'none'
  );
}
