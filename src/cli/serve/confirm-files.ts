/**
 * Decides what a real server says about each of several files: it chooses the server, and falls back to a bug's own
 * scenario.
 */

import { findMutation } from '../../mutations/catalog.ts';
import type { ConfirmationResult } from '../../real-server/confirm.ts';
import { SetupError } from '../../real-server/setup-error.ts';
import { firstViolationOf, VERDICT_BY_REASON } from '../../real-server/verdict.ts';
import { InputError } from '../../scenario/input-error.ts';
import { bugScenarioId } from '../../text/bugs/entry.ts';
import type { RunInput } from '../io/run-input.ts';
import { listBuiltInScenarios } from '../io/scenario-input.ts';
import { chooseRealServer } from './choose-server.ts';
import { checkRealServerName } from './real-flags.ts';

/**
 * - `confirmed`: the real server caused the model's violation.
 * - `bug-confirmed`: it did so only in the bug's own scenario.
 * - `same`: the model has no violation, and the real server behaves like it or like its preset.
 * - `untested`: the release's other bugs changed the outcome.
 * - `refused`: no real server was started for the file.
 */
export type FileOutcome =
  | 'confirmed'
  | 'bug-confirmed'
  | 'same'
  | 'fixed'
  | 'different'
  | 'inconclusive'
  | 'untested'
  | 'refused';

/** One scenario's run with a real server, or the reason why there was none. */
export type Trial = { readonly named: string } & (
  | { readonly real: string; readonly done: ConfirmationResult; readonly wallMs: number }
  | { readonly refusal: string }
);

export interface FileResult {
  /** The bugs that the file names. */
  readonly bugs: readonly string[];
  readonly own: Trial;
  /** The trial of a bug's own scenario; null if none was needed, or if there's no such scenario. */
  readonly fallback: Trial | null;
}

export interface TrialRunner {
  /** The preset of the real server's release. */
  readonly preset: string;
  /** The server that the user chose for every file, if any. */
  readonly real: string | undefined;
  /** Throws an InputError for a file that can't be read. */
  readonly read: (named: string, isFallback: boolean) => Promise<RunInput>;
  readonly run: (named: string, input: RunInput, real: string, isFallback: boolean) => Promise<ConfirmationResult>;
  readonly isInterrupted: () => Promise<boolean>;
}

const NEEDS_FALLBACK: readonly FileOutcome[] = ['inconclusive', 'untested', 'refused'];

/** Yields each file's result, up to the one that was interrupted. */
export async function* confirmFiles(files: readonly string[], runner: TrialRunner): AsyncGenerator<FileResult, void> {
  const fallbacks = new Map<string, Trial>();

  for (const named of files) {
    const { trial: own, bugs } = await tryScenario(named, runner, false);
    if (await runner.isInterrupted()) return;

    const fallback = NEEDS_FALLBACK.includes(outcomeOfTrial(own))
      ? await tryBugScenarios(named, bugs, runner, fallbacks)
      : null;
    if (await runner.isInterrupted()) return;

    yield { bugs, own, fallback };
  }
}

export function outcomeOfFile({ own, fallback }: FileResult): FileOutcome {
  return fallback !== null && outcomeOfTrial(fallback) === 'confirmed' ? 'bug-confirmed' : outcomeOfTrial(own);
}

export function listRealRuns({ own, fallback }: FileResult): Extract<Trial, { readonly real: string }>[] {
  return [own, fallback].filter((trial) => trial !== null && 'real' in trial);
}

export function outcomeOfTrial(trial: Trial): FileOutcome {
  if ('refusal' in trial) return 'refused';

  const { reason, real, model } = trial.done;
  if (reason === 'like-model') return firstViolationOf(real.result) === null ? 'same' : 'confirmed';
  if (reason === 'like-preset') return firstViolationOf(model.result) === null ? 'same' : 'untested';
  if (reason === 'fixed') return 'fixed';
  return VERDICT_BY_REASON[reason] === 'parted' ? 'different' : 'inconclusive';
}

/**
 * Returns the trial of the first bug's scenario that's confirmed, or else of the last. `tried` keeps a scenario from
 * running twice.
 */
async function tryBugScenarios(
  named: string,
  bugs: readonly string[],
  runner: TrialRunner,
  tried: Map<string, Trial>,
): Promise<Trial | null> {
  const builtIn = listBuiltInScenarios();
  const scenarios = bugs.map((id) => bugScenarioId({ id })).filter((id) => id !== named && builtIn.includes(id));

  let trial: Trial | null = null;
  for (const id of scenarios) {
    trial = tried.get(id) ?? (await tryScenario(id, runner, true)).trial;
    tried.set(id, trial);
    if (outcomeOfTrial(trial) === 'confirmed' || (await runner.isInterrupted())) break;
  }

  return trial;
}

async function tryScenario(
  named: string,
  runner: TrialRunner,
  isFallback: boolean,
): Promise<{ trial: Trial; bugs: readonly string[] }> {
  const start = performance.now();
  let bugs: readonly string[] = [];
  try {
    const input = await runner.read(named, isFallback);
    const { scenario, options } = input;
    bugs = (options.mutations ?? scenario.document.mutations ?? []).map((name) => findMutation(name)?.id ?? name);

    const given = isFallback ? undefined : runner.real;
    if (given !== undefined) checkRealServerName(given, scenario);
    const choice = given === undefined ? chooseRealServer(scenario, options, runner.preset) : { real: given };
    if ('refusal' in choice) return { trial: { named, ...choice }, bugs };

    const done = await runner.run(named, input, choice.real, isFallback);
    return { trial: { named, ...choice, done, wallMs: performance.now() - start }, bugs };
  } catch (error) {
    if (!(error instanceof InputError) || error instanceof SetupError) throw error;
    return {
      trial: { named, refusal: error.place.line === 0 ? error.what : `line ${error.place.line}: ${error.what}` },
      bugs,
    };
  }
}
