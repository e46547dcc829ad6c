/** `zablab run --against`: runs the same files and seeds with and without the user's change. */

import { findInvariant } from '../../../properties/names.ts';
import { InputError } from '../../../scenario/input-error.ts';
import { readPlainOrNull, valueAt } from '../../../scenario/yaml-text.ts';
import { compareHarm } from '../../../search/hunt/harm-level.ts';
import { parseNameList } from '../../../search/shrink/document.ts';
import { makeSharedThreads, type SharedThreads } from '../../experiment/threads.ts';
import { againstError, oneLine, prepareOtherBuild, runOtherCommand } from '../../explain/against/other-build.ts';
import { EXIT_CODE, type ExitCode } from '../../io/exit-code.ts';
import { listOriginalBugs, ORIGINAL } from '../../io/original.ts';
import { printResult } from '../../io/printer.ts';
import { flagName, listRunArguments, shellQuote } from '../../io/run-options.ts';
import { scenariosIn } from '../../io/scenario-files.ts';
import { readScenarioOrExperiment, wholeFileLocation, type ScenarioInput } from '../../io/scenario-input.ts';
import type { Terminal } from '../../io/terminal.ts';
import { asksForMap } from '../../io/variables.ts';
import { RunCrashedError } from '../execute.ts';
import { runFile } from '../file-result.ts';
import { findProblemKey } from '../find-problem.ts';
import type { RunSeveralFlags } from '../run-files.ts';
import { compareChecks, compareMeasurements, failsAlike, sumRequests, type RunPair } from './compare.ts';
import { CHECK_VERDICTS, type ChangeJson, type CheckJson, type MeasurementJson } from './json.ts';
import { formatChange } from './report.ts';
import { CRASHED_RUN, sideRuns, type SideRun } from './side.ts';

interface Comparison {
  readonly against: string;
  /** The other checkout's command; null for `original`. */
  readonly launcher: string | null;
  readonly flags: RunSeveralFlags;
  readonly threads: SharedThreads;
  readonly terminal: Terminal;
}

interface Side {
  readonly runs: readonly SideRun[];
  readonly units: Readonly<Record<string, MeasurementJson['unit']>>;
}

const DURABILITY = 'I-DUR';

const ONE_SIDED_FLAGS = ['level', 'trace', 'client', 'csv', 'plot', 'junit', 'queue', 'baseline'] as const;

export async function runAgainstCommand(
  named: readonly string[],
  against: string,
  flags: RunSeveralFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const refused = ONE_SIDED_FLAGS.find((flag) => flags[flag] !== undefined);
  if (refused !== undefined) {
    throw new InputError(
      wholeFileLocation(flagName(refused)),
      "can't be combined with --against. For data, use --json.",
    );
  }
  if (flags.presets !== undefined) {
    throw new InputError(wholeFileLocation('--preset'), 'takes one name with --against.');
  }

  const files = named.flatMap(scenariosIn);
  const launcher = against === ORIGINAL ? null : await prepareOtherBuild(against);
  const threads = makeSharedThreads();
  const json = await compareFiles(files, { against, launcher, flags, threads, terminal: cacheStdin(terminal) }).finally(
    () => threads.close(),
  );
  if (json === null) return EXIT_CODE.interrupted;

  printResult(terminal, flags, formatChange(json, terminal));
  if (json.runs === json.crashed) return EXIT_CODE.unjudged;
  return json.ok ? EXIT_CODE.ok : EXIT_CODE.failed;
}

/** Both sides read the scenario. */
function cacheStdin(terminal: Terminal): Terminal {
  let stdin: ReturnType<Terminal['readStdin']> | undefined;
  return { ...terminal, readStdin: (limitOf) => (stdin ??= terminal.readStdin(limitOf)) };
}

/** Returns null after Ctrl-C. */
async function compareFiles(files: readonly string[], comparison: Comparison): Promise<ChangeJson | null> {
  const { against, flags, terminal } = comparison;
  const pairs: RunPair[] = [];
  const checks: CheckJson[] = [];
  const measurements: MeasurementJson[] = [];
  const skipped: string[] = [];

  for (const file of files) {
    const input = await readScenarioOrExperiment(file, terminal);
    if (asksForMap(input, flags.set) || (await findProblemKey(input, flags))?.isRun === false) {
      skipped.push(file);
      continue;
    }

    const checked = withDurability(comparison, input);
    const changed = await runHere(file, checked);
    const original = changed && (await runOriginal(file, input, checked));
    if (changed === null || original === null || (await terminal.breathe())) return null;

    const place = <Row extends { example: SideRun; verdict: string; name: string }>({ example, ...row }: Row) => ({
      file,
      values: example.values,
      ...row,
      command: formatOpeningCommand(
        file,
        example,
        row.verdict,
        needsDurability(example, row.name) ? checked : comparison,
      ),
    });

    for (const setting of pairBySetting(file, original, changed.runs)) {
      pairs.push(...setting);
      checks.push(...compareChecks(setting).map(place));
      measurements.push(...compareMeasurements(setting, changed.units).map(place));
    }
  }

  const crashed = pairs.filter(({ original, changed }) => original.isCrashed && changed.isCrashed).length;
  return {
    formatVersion: 1,
    ok: pairs.length > crashed && checks.every(({ verdict }) => verdict !== 'now fails'),
    against,
    runs: pairs.length,
    differed: pairs.filter(({ original, changed }) => original.traceHash !== changed.traceHash).length,
    stillFailing: pairs.filter(failsAlike).length,
    crashed,
    requestCounts: {
      original: sumRequests(pairs.map(({ original }) => original)),
      changed: sumRequests(pairs.map(({ changed }) => changed)),
    },
    checks: checks.toSorted(compareSeverity),
    measurements,
    skipped,
  };
}

/** A change that commits too early passes every scenario that lacks the fault that would lose the write. */
function withDurability(comparison: Comparison, { text }: ScenarioInput): Comparison {
  const { flags } = comparison;
  const chosen = flags.invariant ?? parseNameList(valueAt(readPlainOrNull(text), ['check']));
  if (chosen.some((name) => findInvariant(name) === DURABILITY)) return comparison;

  return { ...comparison, flags: { ...flags, invariant: [...chosen.filter((name) => name !== 'none'), DURABILITY] } };
}

/** Without that check, the command that opens a run would say that it violates nothing. */
function needsDurability({ violated }: SideRun, name: string): boolean {
  return name === DURABILITY || violated.includes(DURABILITY);
}

/** Returns null after Ctrl-C. Throws InputError. */
async function runHere(file: string, suite: Comparison): Promise<Side | null> {
  try {
    const result = await runFile(file, suite, false);
    if (result?.error !== undefined) throw result.error;
    return result && { runs: sideRuns.parse(result.json), units: result.units ?? {} };
  } catch (error) {
    if (error instanceof RunCrashedError) return { runs: [CRASHED_RUN], units: {} };
    throw error;
  }
}

/** Returns null after Ctrl-C. Throws InputError. */
async function runOriginal(
  file: string,
  input: ScenarioInput,
  comparison: Comparison,
): Promise<readonly SideRun[] | null> {
  const { against, launcher, flags, terminal } = comparison;
  if (launcher === null) {
    // `--bug` replaced the scenario's own bugs, so the original mustn't get them back.
    const bug = ['none', ...listOriginalBugs(flags.bug ?? [])];
    return (await runHere(file, { ...comparison, flags: { ...flags, bug } }))?.runs ?? null;
  }

  // The other build's built-in scenarios may differ.
  const named = input.builtIn === undefined ? file : '-';
  const words = ['run', named, '--json', ...listRunArguments(flags)];
  const output = await runOtherCommand(launcher, words, named === '-' ? input.text : '', terminal);
  if (output === null) return null;

  const { status, stdout, stderr } = output;
  if (stdout === '' && status === EXIT_CODE.bug) return [CRASHED_RUN];
  if (stdout === '' || status === EXIT_CODE.badInput) {
    throw againstError(`The build in "${against}" can't run ${file}: ${oneLine(stderr)}`);
  }
  return sideRuns.parse(JSON.parse(stdout));
}

function pairBySetting(file: string, originals: readonly SideRun[], changes: readonly SideRun[]): RunPair[][] {
  const settingOf = ({ values }: SideRun): string => JSON.stringify(values);
  const keyOf = (run: SideRun): string => (changes.length === 1 ? '' : `${settingOf(run)} ${run.seed}`);
  const byKey = new Map(originals.map((run) => [keyOf(run), run]));

  const pairs = changes.map((changed) => {
    const original = byKey.get(keyOf(changed));
    if (original === undefined) throw againstError(`The original didn't make the same runs of ${file}.`);
    return { original, changed };
  });
  return [...Map.groupBy(pairs, ({ changed }) => settingOf(changed)).values()];
}

/** `run` tells why something fails, and `explain` where two runs diverge. Only `run` has all of the flags. */
function formatOpeningCommand(file: string, run: SideRun, verdict: string, { against, flags }: Comparison): string {
  const { seeds: _, jobs: _jobs, set = [], ...choices } = flags;
  const options = set.filter((each) => !Object.keys(run.values).some((name) => each.startsWith(`${name}=`)));
  const words = listRunArguments({
    ...choices,
    set: [...options, ...Object.entries(run.values).map(([name, value]) => `${name}=${value}`)],
    ...(run.seed !== null && { seed: run.seed }),
  });

  const needsRun = [flags.invariant, flags.until, flags.mode, flags.maxSize].some((flag) => flag !== undefined);
  const isNarrated = needsRun || verdict === 'now fails' || verdict === 'departs from Zab';
  const command = isNarrated ? ['run', file, ...words] : ['explain', file, ...words, '--against', against];
  return ['zablab', ...command.map(shellQuote)].join(' ');
}

function compareSeverity(a: CheckJson, b: CheckJson): number {
  const byVerdict = CHECK_VERDICTS.indexOf(a.verdict) - CHECK_VERDICTS.indexOf(b.verdict);
  const byKind = Number(a.kind === 'expectation') - Number(b.kind === 'expectation');
  return byVerdict || byKind || compareHarm({ property: a.name, kind: '' }, { property: b.name, kind: '' });
}
