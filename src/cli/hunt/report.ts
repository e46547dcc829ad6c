/** Reports the result of a hunt as text, JSON and JUnit XML. */
import { join } from 'node:path';
import { pluralize, formatCount } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { checkedProperties } from '../../search/hunt/campaign.ts';
import { isBrokenRule } from '../../search/hunt/harm.ts';
import { PROPERTY_IDS, PROPERTIES_BY_ID, FAULT_SEARCH_PROPERTIES } from '../../properties/catalog.ts';
import { VERSION } from '../../base/version.ts';
import { findMutation } from '../../mutations/catalog.ts';
import { BUG_IMPACTS, type Mutation } from '../../mutations/mutation.ts';
import type { CanaryResult, FinishedChunk, HuntCounterexample, Hunt } from '../../search/hunt/hunt-state.ts';
import { ABORTED_SEEDS_MAX, abortedGroupTitle, hangsTooOften, type AbortedRunGroup } from '../../search/hunt/aborted-runs.ts';
import { formatJUnitXml, type JUnitTestCase } from '../../explain/report/junit.ts';
import { RELEASE_TEXT } from '../../text/bugs/releases.ts';
import { readYaml, valueAt } from '../../scenario/yaml-text.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { counterexampleFileName } from './output-directory.ts';
import { formatCoverageGaps, withCoverageSummary } from './coverage-gaps.ts';
import type { SeedChunkJson, CounterexampleJson, HuntJson } from './json.ts';
import type { HuntFlags } from './options.ts';
import { mutationTitle } from '../list/list.ts';
import { writeOutputFile } from '../io/output.ts';
import { isDetailed, printResult } from '../io/printer.ts';
import { customMutationFlags, shellQuote } from '../io/run-options.ts';
import { hangingIndent, wrapText, type Terminal } from '../io/terminal.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { APPLICATION_STRATEGY } from '../../search/strategies/strategy.ts';
import { isApplication } from '../../simulation/application-rules.ts';
import { listMainFiles } from '../io/corrected-program.ts';
import { markBugId, modelOnlyMark } from '../../text/bugs/model-only.ts';

/**
 * Returns the report. `isOver` is false if Ctrl-C or the time budget ended the hunt before its last requested seed. `seeds` is null if none were
 * requested.
 */
export function buildHuntJson(hunt: Hunt, canary: CanaryResult, seeds: HuntJson['seeds'], isOver: boolean): HuntJson {
  const { settings } = hunt.order;
  const { runs, events, undecided, coverage, firstSync } = hunt.totals;
  const isApplicationHunt = settings.script !== undefined && isApplication(parseScenario(settings.script, 'scenario').document);
  return {
    formatVersion: 1,
    version: VERSION,
    preset: settings.preset,
    mutations: [...settings.mutations],
    strategy: isApplicationHunt ? APPLICATION_STRATEGY : settings.strategy,
    properties: [...settings.properties],
    checksSpecification: checkedProperties(settings).includes('I-SPEC'),
    given: settings.ensemble === null ? null : { ...settings.ensemble.head },
    ...(settings.script === undefined ? {} : { script: settings.script }),
    seeds,
    found: hunt.found.map(counterexampleToJson),
    runs,
    events,
    wallMs: Math.round(hunt.wallMs),
    undecided,
    coverage: coverage.size,
    ...talliesJsonOf(hunt.totals),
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

function counterexampleToJson({ mutations, moreSeeds, ...rest }: HuntCounterexample): CounterexampleJson {
  return { ...rest, mutations: [...mutations], moreSeeds: [...moreSeeds] };
}

function chunkJsonOf({ settings, first, last, wallMs, totals }: FinishedChunk): SeedChunkJson {
  const { runs, events, undecided } = totals;
  return {
    first,
    last,
    without: [...settings.without],
    runs,
    events,
    wallMs: Math.round(wallMs),
    undecided,
    ...talliesJsonOf(totals),
  };
}

/** Sorts chunks by seed, because the order in which they finish is random. */
export function sortChunksBySeed(chunks: readonly SeedChunkJson[]): SeedChunkJson[] {
  return chunks.toSorted((a, b) => a.first - b.first || a.last - b.last);
}

export type HuntTalliesJson = Pick<SeedChunkJson, 'faults' | 'syncs' | 'excuses' | 'exercised' | 'unknown' | 'rareStates'>;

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
export function reportHunt(json: HuntJson, flags: HuntFlags, terminal: Terminal): ExitCode {
  const doubts = reliabilityWarnings(json);
  const { states: _, ...shown } = withCoverageSummary(json);
  const notice = singleSeedNotice(flags);
  if (notice !== null) (flags.json === true ? terminal.err : terminal.out)(`${notice}\n`);
  printResult(terminal, flags, {
    json: shown,
    answer: formatFindings(shown, flags, terminal),
    rest: formatHuntTotals(shown, flags, terminal),
  });
  for (const doubt of doubts) terminal.err(`zablab: ${escapeControlChars(doubt)}\n`);
  // Written last, so that a full disk cannot suppress the report on the terminal.
  if (flags.junit !== undefined) writeOutputFile('--junit', flags.junit, formatJUnitXml(junitResults(json, doubts)));
  return json.found.length + json.aborted.length + doubts.length > 0 ? EXIT_CODE.failed : EXIT_CODE.ok;
}

/** A bare number in `--seeds` is one seed, but it's easily meant as a count. */
function singleSeedNotice({ seeds = '' }: HuntFlags): string | null {
  const seed = /^\d+$/.test(seeds) ? Number(seeds) : 0;
  return seed > 1 ? `Ran only seed ${seed}. For ${formatCount(seed)} runs, use \`--seeds 1..${seed}\` or \`--runs ${seed}\`.` : null;
}

function reliabilityWarnings({ canary, properties, exercised, runs, notRun, script, undecided }: HuntJson): string[] {
  return [
    ...(script !== undefined && 2 * undecided > runs
      ? [`${formatCount(undecided)} of ${runsText(runs)} grew too long to check their recovery. Make the clients send fewer requests`]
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
      .map((id) => `${id} was never exercised in ${runsText(runs)}, so this hunt says nothing about it`),
    ...notRun.map(({ first, last, why }) => `seeds ${first} to ${last} couldn't be run: ${why}`),
  ];
}

/** Returns a failed test case for each counterexample and each reliability warning, or a single passed one if there are neither. */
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
  if (found.length + aborted.length + doubts.length === 0) return [whole];
  return [
    ...found.map(({ property, mutations: needed, seed, wallMsToFind, repro, sentence }) => ({
      name: `${name}, seed ${seed}`,
      property,
      message: `${property} violated: ${(property === 'I-APP' ? sentence : '') || needed.map(markBugId).join(' + ') || `no known bug in preset ${preset} explains it`}`,
      seconds: wallMsToFind / 1000,
      repro,
    })),
    ...aborted.map((each) => ({ ...whole, name: `${name}, seed ${each.seeds[0]}`, property: each.kind, message: abortedGroupTitle(each) })),
    ...doubts.map((message) => ({ ...whole, message })),
  ];
}

/** Returns the statistics that only `--level detail` prints. */
function statisticsLines(json: HuntJson): string[] {
  const { properties, undecided, canary, firstSync } = json;
  const idle = (properties.length > 0 ? properties : FAULT_SEARCH_PROPERTIES).filter((id) => json.exercised[id] === undefined);
  const synced = firstSync === null ? '' : `; the first with data from an earlier epoch came after ${runsText(firstSync.runs)}`;
  return [
    `Runs stopped for being too long: ${formatCount(undecided)}`,
    `Coverage: ${formatCount(json.coverage)} distinct ensemble states (combinations of role, epoch, and log position)`,
    `Faults injected: ${tallyText(json.faults)}`,
    `Synchronizations: ${tallyText(json.syncs)}${synced}`,
    ...(Object.keys(json.excuses).length === 0
      ? []
      : [`Runs exempt from I-LIVE because progress was impossible: ${tallyText(json.excuses)}`]),
    ...(Object.keys(json.unknown).length === 0 ? [] : [`Runs with an inconclusive check: ${tallyText(json.unknown)}`]),
    ...(idle.length === 0 ? [] : [`Invariants not exercised: ${idle.join(', ')}`]),
    `Self-test: ${canary.found ? 'found' : 'MISSED'} a planted bug (${canary.mutation}) in ${runsText(canary.runs)}`,
  ];
}

/** Sums up a hunt without counterexamples. That is good news only if the runs put the invariants to the test. */
function emptyResultText(json: HuntJson, { colors }: Terminal): string {
  const { runs, properties, exercised } = json;
  if (runs === 0) return colors.yellow('Inconclusive: no run finished.');
  const hasServed = properties.length > 0 || exercised['I-LEAD'] !== undefined || exercised['I-CODE'] !== undefined;
  if (!hasServed)
    return colors.yellow('Inconclusive: the ensemble never served clients in any run. Check that its servers can start and form a quorum.');
  return reliabilityWarnings(json).length > 0
    ? colors.yellow('Inconclusive: no violations were found, but see the warnings below.')
    : colors.green('No violations found.');
}

function formatFindings(json: HuntJson, { out, quiet }: HuntFlags, terminal: Terminal): string {
  const { found, aborted } = json;
  const lines = [
    ...aborted.flatMap((each) => abortedLines(each, terminal)),
    ...worstFirst(found).flatMap(([each, i]) =>
      counterexampleLines(json, each, out === undefined ? null : join(out, counterexampleFileName(json, each, i)), terminal).slice(
        0,
        quiet === true ? 1 : undefined,
      ),
    ),
    ...(found.length + aborted.length === 0 ? [emptyResultText(json, terminal)] : []),
    ...(json.complete ? [] : [terminal.colors.yellow(partialResultsText(json))]),
  ];
  return `${lines.join('\n')}\n`;
}

function formatHuntTotals(json: HuntJson, flags: HuntFlags, { colors, columns }: Terminal): string {
  const { preset, mutations, strategy, found } = json;
  const out = flags.out ?? null;
  const what = escapeControlChars([`preset ${preset}`, ...mutations].join(' + '));
  const violated = PROPERTY_IDS.filter((id) => found.some(({ property }) => property === id));
  const lines = [
    ...violated.map((id) => colors.dim(hangingIndent(`${id} requires that ${PROPERTIES_BY_ID[id].statement}.`, columns))),
    ...(found.some((each) => harmLine(worstCase(each)).length > 0) ? [colors.dim(hangingIndent(WORST_CASE_NOTE, columns))] : []),
    `Hunt: ${what}, strategy ${escapeControlChars(strategy)}${json.script === undefined ? '' : ', from the script'}`,
    `${runsText(json.runs)}, ${formatCount(json.events)} events in ${seconds(json.wallMs)}`,
    ...seedRangeLines(json).map((text) => hangingIndent(text, columns)),
    ...(isDetailed(flags) ? statisticsLines(json).map((text) => hangingIndent(text, columns)) : []),
    ...formatCoverageGaps(json, isDetailed(flags)).map((text) => hangingIndent(escapeControlChars(text), columns)),
    ...(out === null ? [] : [`Saved to ${out}`]),
    ...(out === null && found.length > 0 ? [colors.dim('Add --out DIR to save the counterexamples for `zablab replay`.')] : []),
  ];
  return `${lines.join('\n')}\n`;
}

const WORST_CASE_TEXT = {
  'lost-data': 'loses data',
  'wrong-answers': 'gives clients wrong results',
  standstill: 'makes a server or the whole ensemble unavailable',
  small: 'affects unusual requests or settings',
} as const;

const WORST_CASE_NOTE = "A counterexample ends at its first violation, so it may not show the bug's worst case.";

function abortedLines(aborted: AbortedRunGroup, { colors, columns }: Terminal): string[] {
  const { seeds } = aborted;
  const list = `${seeds.length === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}${seeds.length === ABORTED_SEEDS_MAX ? ', and possibly more' : ''}`;
  return [
    colors.red(hangingIndent(abortedGroupTitle(aborted), columns)),
    wrapText(`${list} (use --seed ${seeds[0]} to repeat ${seeds.length === 1 ? 'it' : 'the first'})`, columns, '  '),
  ];
}

function partialResultsText({ seeds, aborted, runs }: HuntJson): string {
  if (hangsTooOften(aborted)) return `The hunt gave up after ${ABORTED_SEEDS_MAX} hangs, so these results are partial.`;
  if (seeds === null || runs > seeds.last - seeds.first) return 'The hunt was interrupted, so these results are partial.';
  return `The hunt stopped before it had run every seed from ${formatCount(seeds.first)} to ${formatCount(seeds.last)}, so these results are partial.`;
}

/**
 * Sorts counterexamples by severity, with unknown bugs first. Each comes with its index in the order of discovery, which is part of its
 * file name.
 */
function worstFirst(found: readonly CounterexampleJson[]): [CounterexampleJson, number][] {
  const rankOf = (each: CounterexampleJson): number => {
    const { harm, shownOnlyBy } = worstCase(each) ?? {};
    return harm === undefined || harm === null ? -1 : BUG_IMPACTS.indexOf(harm) + (shownOnlyBy === undefined ? 0 : BUG_IMPACTS.length);
  };
  return found.map((each, i): [CounterexampleJson, number] => [each, i]).sort(([a, i], [b, j]) => rankOf(a) - rankOf(b) || i - j);
}

/** Returns the most harmful of a counterexample's mutations; null if there are none. A lost write that it shows overrides the catalog's rating. */
function worstCase({ mutations, property }: CounterexampleJson): Mutation | null {
  const known = mutations.flatMap((id) => findMutation(id) ?? []);
  const [worst] = known.toSorted((a, b) => BUG_IMPACTS.indexOf(a.harm ?? 'none') - BUG_IMPACTS.indexOf(b.harm ?? 'none'));
  if (worst === undefined || property === 'I-APP') return null;
  return property === 'I-LOSS' && worst.harm !== null ? { ...worst, harm: 'lost-data' } : worst;
}

function counterexampleLines(
  { preset }: HuntJson,
  found: CounterexampleJson,
  file: string | null,
  { colors, columns }: Terminal,
): string[] {
  const { property, mutations, seed, moreSeeds, sentence } = found;
  const isOwnRule = property === 'I-APP';
  const why = isOwnRule
    ? escapeControlChars(sentence)
    : mutations.map((id) => mutationTitle(id) + modelOnlyMark(id)).join(' + ') || `no known bug in preset ${preset} explains it`;
  return [
    colors.red(hangingIndent(`${property} violated: ${why}`, columns)),
    ...[...(sentence === '' || isOwnRule ? [] : [`What happened: ${escapeControlChars(sentence)}.`]), ...evidenceLines(found)].map((text) =>
      wrapText(text, columns, '  '),
    ),
    ...accountLines(found, columns),
    ...harmLine(worstCase(found)),
    `  found with seed ${seed} (${escapeControlChars(found.strategy)}) after ${runsText(found.runsToFind)} and ${seconds(found.wallMsToFind)}`,
    `  ${savedScenarioText(found)}`,
    ...(file === null ? [] : [`  zablab replay ${shellQuote(file)}${customMutationFlags(mutations)}`]),
    ...(file === null || !isOwnRule ? [] : testFixLines(found, file)),
    ...(moreSeeds.length === 0 ? [] : [`  ${hangingIndent(moreSeedsText(moreSeeds), columns - 2)}`]),
  ];
}

function accountLines({ account }: CounterexampleJson, columns: number): string[] {
  if (account === undefined) return [];
  const steps = account.steps.map((step, i) => `  ${i + 1}. ${wrapText(escapeControlChars(step), columns, '     ').trimStart()}`);
  return account.blame === '' ? steps : [wrapText(escapeControlChars(account.blame), columns, '  '), ...steps];
}

function testFixLines({ repro }: CounterexampleJson, file: string): string[] {
  const flags = new Set(listMainFiles(repro).map(({ main }) => `--program ${shellQuote(main)}`));
  return flags.size === 0 ? [] : [`  To test a fix: zablab run ${shellQuote(file)} ${[...flags].join(' ')}`];
}

/** Says how much a counterexample proves. */
function evidenceLines({ property, mutations, brokenRule, harmlessRuns }: CounterexampleJson): string[] {
  const search =
    harmlessRuns > 0
      ? `The hunt found no harm to a client in ${formatCount(harmlessRuns)} more runs.`
      : "The hunt didn't search for harm to a client.";
  return [
    ...(brokenRule === null
      ? []
      : [`The hunt first found a broken rule (${escapeControlChars(brokenRule)}), and extended it into this harm to clients.`]),
    ...(isBrokenRule(property) ? [`This is only a broken rule. ${search}`] : []),
    ...(mutations.length === 0 && property !== 'I-APP' ? [UNCONFIRMED_NOTE] : []),
  ];
}

const UNCONFIRMED_NOTE =
  "This needs confirming, because it may be a false alarm: a mistake in Zablab's model or invariants. Check it with `zablab explain`, and on a real server with `zablab confirm`.";

/** Says which seeds a hunt ran if its user didn't choose them, because the next such hunt would run the same ones. */
function seedRangeLines({ seeds, chunks, runs }: HuntJson): string[] {
  const [first, last] = [chunks[0]?.first, chunks.at(-1)?.last];
  if (seeds !== null || first === undefined || last === undefined) return [];
  const range = first === last ? `seed ${first}` : `seeds ${first}..${last}`;
  const ran = runs === last - first + 1 ? range : `${formatCount(runs)} of the ${range}`;
  return [`Ran ${ran}. To continue with new ones, add \`--seeds ${last + 1}..${last + Math.max(runs, NEXT_SEEDS_MIN)}\`.`];
}

const NEXT_SEEDS_MIN = 1000;

/** Describes the counterexample in the figures that its file shows. Minimizing may have changed its seed. */
function savedScenarioText({ repro, shrunk, strategy, deviations }: CounterexampleJson): string {
  const state = shrunk ? 'minimized to' : 'not minimized:';
  if (strategy === APPLICATION_STRATEGY && deviations === 0) return 'needs no added fault: the script and the recovery phase are enough';
  if (strategy === APPLICATION_STRATEGY) return `${state} ${pluralize(deviations, 'fault')}, followed by the recovery phase`;
  const { plain } = readYaml(repro, 'counterexample');
  const [script, clicks, seed] = ['script', 'clicks', 'seed'].map((key) => valueAt(plain, [key]));
  const lines = pluralize(Array.isArray(script) ? script.length : 0, 'script line');
  return `${state} a scenario with ${lines}${Array.isArray(clicks) ? `, ${pluralize(clicks.length, 'click')},` : ''} and seed ${typeof seed === 'string' ? escapeControlChars(seed) : 1}`;
}

function moreSeedsText(seeds: readonly number[]): string {
  return `also violated with ${seeds.length === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}, possibly for a different reason (use --seed ${seeds[0]} to run just one)`;
}

function harmLine(worst: Mutation | null): string[] {
  if (worst === null || worst.harm === null || worst.harm === 'none') return [];
  const onlyBy =
    worst.shownOnlyBy === undefined ? '' : ` It can't happen in production, because it ${RELEASE_TEXT.onlyBy[worst.shownOnlyBy]}.`;
  return [`  At worst, this bug ${WORST_CASE_TEXT[worst.harm]}.${onlyBy}`];
}

function runsText(runs: number): string {
  return `${formatCount(runs)} ${runs === 1 ? 'run' : 'runs'}`;
}

export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

function tallyText(tally: Readonly<Record<string, number>>): string {
  return (
    Object.entries(tally)
      .map(([name, n]) => `${name} ${formatCount(n)}`)
      .join(', ') || 'none'
  );
}
