/** Repeats one failing run of an experiment so that it can be explained, and counts the others. */
import { dirname } from 'node:path';
import { formatCount, joinFirstFew, pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { describeSetting, describeSettings } from '../../experiment/describe-runs.ts';
import { describeRun, listSetAssignments, settingAt } from '../../experiment/experiment.ts';
import { hasPassed, type RunOutcome } from '../../experiment/outcome.ts';
import type { Summary } from '../../experiment/summary.ts';
import { invariantLabel } from '../../properties/names.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { loadInitialData } from '../io/run-input.ts';
import type { RunFlags } from '../io/run-options.ts';
import type { Terminal } from '../io/terminal.ts';
import { executeRun } from '../run/execute.ts';
import type { FailedRun } from '../run/failure-report.ts';
import type { ExperimentPlan } from './options.ts';

const OTHERS_MAX = 5;

/** A violation matters more than a failed line. A run that ended with an error has nothing to explain. */
export function pickFailingRun({ runs }: Summary): RunOutcome | undefined {
  const failing = runs.filter((run) => !hasPassed(run) && run.crash === null);
  return failing.find(({ violated }) => violated.length > 0) ?? failing[0];
}

/** Returns null on Ctrl-C. */
export async function repeatRun(
  plan: ExperimentPlan,
  { setting, seed }: RunOutcome,
  named: string,
  flags: RunFlags,
  terminal: Terminal,
): Promise<FailedRun | null> {
  const { experiment } = plan;
  const { text, overrides } = settingAt(experiment, setting);
  const scenario = parseScenario(text, experiment.file);
  const data = loadInitialData(scenario, dirname(experiment.file), { err: () => undefined });
  const options = { ...plan.options, ...overrides, seed, data };

  const run = openRun(scenario, options);
  const played = await executeRun({ run, named }, terminal);
  if (!played.isComplete) return null;

  const programOptions = (flags.set ?? []).filter((each) => !experiment.variables.some(({ name }) => each.startsWith(`${name}=`)));
  const set = [...listSetAssignments(experiment, setting), ...programOptions];
  return { run, named, options, played, flags: { ...flags, ...overrides, seed, set } };
}

/** Says how many runs fail, and with which settings. */
export function countFailingRuns({ experiment, rows, runs }: Summary): string {
  const countIn = (some: readonly RunOutcome[]): number => some.filter((run) => !hasPassed(run)).length;
  const total = `Fails in ${formatCount(countIn(runs))} of ${pluralize(runs.length, 'run')}`;
  if (rows.length === 1) return `${total}.`;

  const failing = rows.flatMap((own, i) =>
    countIn(own) === 0 ? [] : `${formatCount(countIn(own))} with ${describeSetting(experiment, i)}`,
  );
  const passing = rows.flatMap((own, i) => (countIn(own) === 0 ? i : []));
  const passes = passing.length === 0 ? '' : ` Passes with ${describeSettings(experiment, passing)}.`;
  return escapeControlChars(`${total}: ${joinFirstFew(failing)}.${passes}`);
}

export function introduceRun({ experiment }: Summary, run: RunOutcome): string {
  return escapeControlChars(`With ${describeRun(experiment, run)}:`);
}

/** Returns a line for each failure that the explained run doesn't have. */
export function listOtherFailures({ experiment, runs }: Summary, explained: RunOutcome | undefined): string[] {
  const shown = explained === undefined ? [] : nameFailures(explained);
  const others = new Map<string, { readonly first: RunOutcome; readonly count: number }>();

  for (const run of runs) {
    for (const name of nameFailures(run).filter((each) => !shown.includes(each))) {
      const { first = run, count = 0 } = others.get(name) ?? {};
      others.set(name, { first, count: count + 1 });
    }
  }

  const lines = [...others].map(([name, { first, count }]) =>
    escapeControlChars(`${name} (in ${pluralize(count, 'run')}, such as ${describeRun(experiment, first)})`),
  );
  return lines.length > OTHERS_MAX ? [...lines.slice(0, OTHERS_MAX), `and ${lines.length - OTHERS_MAX} more`] : lines;
}

function nameFailures({ crash, violated, unmet, excused }: RunOutcome): string[] {
  if (crash !== null) return [`Ended with an error: ${crash}`];
  return [...violated.map((id) => `${invariantLabel(id)} violated`), ...unmet.filter((text) => !excused.includes(text))];
}
