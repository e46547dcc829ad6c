/** Prints one line with the followed file's verdict after each save, whether or not a page is open. */

import { setImmediate as nextTick, setTimeout as pause } from 'node:timers/promises';
import { escapeControlChars } from '../../base/text.ts';
import { runToCompletion } from '../../explain/run-in-slices.ts';
import { InputError } from '../../scenario/input-error.ts';
import { describeFailures } from '../../simulation/failure-text.ts';
import { playToResult, type RunResult } from '../../simulation/result.ts';
import { openRun, type Run } from '../../simulation/run-scenario.ts';
import { openSimulation } from '../../simulation/simulation.ts';
import { planExperiment } from '../experiment/options.ts';
import { parseRunInput } from '../io/run-input.ts';
import type { RunFlags } from '../io/run-options.ts';
import type { ScenarioInput } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { asksForMap } from '../io/variables.ts';
import { withLatestInput, listBugFiles, type FollowRequest } from './followed-content.ts';

interface WatchedFile {
  readonly name: string;
  readonly request: FollowRequest;
  readonly revisionNow: () => string;
  /** The revision that the terminal has heard about already; '' for none. */
  readonly reported: string;
}

const POLL_MS = 150;
/** The server answers the page between two slices. */
const SLICE_EVENTS = 2000;

/** Returns a function that stops it. */
export function reportSaves({ name, request, revisionNow, reported }: WatchedFile, terminal: Terminal): () => void {
  const stopping = new AbortController();
  const { signal } = stopping;

  const watch = async (): Promise<void> => {
    while (!signal.aborted) {
      const revision = revisionNow();
      const isOutdated = (): boolean => signal.aborted || revisionNow() !== revision;

      // An editor that saves in several steps has finished if nothing changes during this wait.
      await pause(POLL_MS);
      if (revision === reported || isOutdated()) continue;

      const verdict = await checkFile(request, terminal, isOutdated).catch(describeError);
      if (verdict === null) continue;

      reported = revision;
      terminal.err(`${escapeControlChars(`${name} ${verdict}`)}\n`);
    }
  };

  void watch();
  return () => stopping.abort();
}

/** Resolves to null if the file is saved again before its run ends. */
async function checkFile(
  request: FollowRequest,
  terminal: Terminal,
  isOutdated: () => boolean,
): Promise<string | null> {
  const work = await withLatestInput(request, terminal, (input, flags) => {
    const slices = checkInput(input, flags, terminal);
    // The latest code of a bug's file is loaded only during this call.
    return listBugFiles(request.flags).length > 0 ? runToCompletion(slices) : slices;
  });
  if (typeof work === 'string') return work;

  while (!isOutdated()) {
    const step = work.next();
    if (step.done === true) return step.value;
    await nextTick();
  }
  return null;
}

function* checkInput(input: ScenarioInput, flags: RunFlags, terminal: Terminal): Generator<void, string> {
  if (asksForMap(input, flags.set)) return 'is a valid map, which is drawn on the page.';
  if (planExperiment(input, flags, terminal) !== null) return 'is a valid experiment, which runs on the page.';

  const { scenario, options } = parseRunInput(input, flags, terminal);
  const run = openRun(scenario, options);
  if (scenario.document.beats !== undefined) return 'is a valid lesson, which plays on the page.';

  const { result } = yield* playToResult(run, openSimulation(run), { events: Infinity, slice: SLICE_EVENTS });
  return describeResult(run, result);
}

function describeResult(run: Run, result: RunResult): string {
  const { seed, violation } = result;
  const [failure] = describeFailures(run, result);
  if (failure !== undefined) return `fails with seed ${seed}: ${failure}`;

  return `passes with seed ${seed}${violation === null ? '' : `, and violates ${violation.id} as expected`}.`;
}

function describeError(error: unknown): string {
  if (!(error instanceof InputError)) return `couldn't be checked (this is a bug in Zablab): ${String(error)}`;
  return `has a mistake: ${error.message.split('\n')[0]}`;
}
