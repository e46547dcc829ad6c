/**
 * Checks whether a real server behaves like the model. The scenario first runs in the model, then with one real server
 * among simulated ones without bugs. Any violation in the second run is therefore caused by the real server. In the
 * model, too, only the server in that place has the bugs.
 *
 * The real server first runs in lockstep with the model. If that doesn't settle the question, it runs again freely,
 * guided by the script alone.
 *
 * Two control runs follow a confirmed violation: the model without its bug, and the real server without the schedule
 * that provokes the bug.
 */

import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseScenario } from '../scenario/parse-scenario.ts';
import {
  latestQuorumMessage,
  findQuorumTrafficDifference,
  type QuorumPortMessage,
  type QuorumTrafficDifference,
} from '../simulation/quorum-traffic.ts';
import type { RunResult } from '../simulation/result.ts';
import type { RunOptions } from '../simulation/run-scenario.ts';
import { compareBehavior, type BehaviorComparison } from './behavior-comparison.ts';
import { BehaviorRecorder } from './behavior.ts';
import {
  selectLockstepBugs,
  predictReleaseBehavior,
  findOtherExplainingBugs,
  type ExpectedBehavior,
} from './expected-behavior.ts';
import { retryIfPortTaken } from './ports.ts';
import type { ZooKeeperRelease } from './release.ts';
import { runWithRealServer, type RealRunResult, type RealRunOptions } from './run.ts';
import { withRelaxedTiming } from './scenario-variants.ts';
import { buildLockstepSchedule } from './schedule.ts';
import { simulateBaseline, runWithBugs, sidOf, type SimulatedRun } from './simulated-run.ts';
import { isAlwaysObserved } from './unsupported.ts';
import {
  firstViolationOf,
  chooseAttempt,
  decideVerdict,
  isSettled,
  reviseVerdict,
  type VerdictReason,
} from './verdict.ts';

export interface ConfirmOptions extends Pick<RealRunOptions, 'real' | 'classPath' | 'keepIn' | 'log' | 'signal'> {
  /** Text of the scenario. */
  readonly scenario: string;
  /** Name of the scenario's file in error messages. */
  readonly file: string;
  /** Options of the run in the model. */
  readonly options: RunOptions;
  /** Returns the jars' release. It's called only if a real server can run the scenario. */
  readonly findRelease: () => Promise<ZooKeeperRelease>;
  /** Whether control runs follow a confirmed violation. */
  readonly hasControls: boolean;
  /**
   * Called when a phase begins. `modelMs` is the length of the run in the model, in virtual milliseconds; 0 while that
   * run is in progress.
   */
  readonly onPart: (part: 'model' | 'real' | 'again' | 'control', modelMs: number) => void;
}

/**
 * Time limit of a run with a real server, in real milliseconds: this allowance for starting Java, plus a multiple of
 * the simulated run's length.
 */
const START_MS_MAX = 240_000;
const MODEL_DURATION_FACTOR = 2;
/** Additional time for each step in lockstep. */
const STEP_MS_MAX = 200;
/** Where the first attempt's files are kept if there's a second. */
const LOCKSTEP_DIRECTORY = 'lockstep';

export interface Attempt extends BehaviorComparison {
  readonly reason: VerdictReason;
  readonly real: RealRunResult;
  /** The first message in which the real server differs from the simulated one; null if there is none. */
  readonly parting: QuorumTrafficDifference | null;
}

/** The attempt that decides the verdict, and everything else that was run. */
export interface ConfirmationResult extends Attempt {
  /** The run in lockstep, the run in real time, or both in that order. */
  readonly attempts: readonly Attempt[];
  readonly release: ZooKeeperRelease;
  readonly model: SimulatedRun;
  readonly forecast: ExpectedBehavior;
  /** IDs of the release's other bugs that explain the real server's violation. */
  readonly otherBugs: readonly string[];
  /** Result of the scenario in the model without any bug; null without control runs. */
  readonly repaired: RunResult | null;
  /** Control run of the real server, without the timing that triggers the bug. Null if control runs are off. */
  readonly unhurried: RealRunResult | null;
  /** The same control run in the model. A bug that shows there needs no exact timing. */
  readonly unhurriedModel: RunResult | null;
}

export async function confirmOnRealServer(requested: ConfirmOptions): Promise<ConfirmationResult> {
  const { file, real, onPart, signal } = requested;
  onPart('model', 0);
  const model = simulateBaseline(parseScenario(requested.scenario, file), requested.options, real, requested.log);
  const release = await requested.findRelease();
  const forecast = predictReleaseBehavior(model, real, release.preset);
  const modelMs = Math.round(model.result.virtualUs / 1000);
  const { scenario, seed } = model.run;
  const wallMsMax = START_MS_MAX + MODEL_DURATION_FACTOR * modelMs;
  const options = {
    ...requested,
    scenario,
    seed,
    wallMsMax,
    keepsFirstSnapshot: forecast.keepsFirstSnapshot,
    schedule: null,
  };

  const followed = selectLockstepBugs(model, real, forecast);
  const schedule = buildLockstepSchedule(model, real, followed);
  const expected = { model, forecast, isExactPossible: canBeExact(model, real, forecast, followed) };
  onPart('real', modelMs);
  const first = await runAttempt(
    { ...options, schedule, wallMsMax: wallMsMax + STEP_MS_MAX * (schedule?.steps.length ?? 0) },
    expected,
  );

  const attempts = [first];
  if (schedule !== null && !isSettled(first.reason, firstViolationOf(model.result) !== null) && !signal.aborted) {
    onPart('again', modelMs);
    if (requested.keepIn !== null) moveIntoSubdirectory(requested.keepIn, LOCKSTEP_DIRECTORY);
    attempts.push(await runAttempt(options, expected));
  }

  const attempt = chooseAttempt(attempts, forecast.result) ?? first;
  const found = firstViolationOf(attempt.real.result);
  const needsControls = requested.hasControls && attempt.reason === 'like-model' && found !== null;
  if (needsControls) onPart('control', modelMs);
  const relaxed = needsControls ? parseScenario(withRelaxedTiming(scenario, real), file) : null;
  const bugs = model.result.mutations;
  return {
    ...attempt,
    attempts,
    release,
    model,
    forecast,
    otherBugs: findOtherExplainingBugs(model, real, forecast, found),
    repaired: needsControls ? runWithBugs(model.run, real, []) : null,
    unhurried:
      relaxed &&
      (await retryIfPortTaken((portError) =>
        runWithRealServer({ ...options, keepIn: null, scenario: relaxed, portError }),
      )),
    unhurriedModel: relaxed && runWithBugs({ ...model.run, scenario: relaxed }, real, bugs),
  };
}

/**
 * Whether a real server that takes every step of the schedule must end like the model. No breakpoint holds a periodic
 * snapshot back, a release needn't act like a model that lacks some of its bugs, and some violations can go unnoticed.
 */
function canBeExact(
  { run, result }: SimulatedRun,
  real: string,
  forecast: ExpectedBehavior,
  followed: readonly string[],
): boolean {
  const predicted = [firstViolationOf(result), firstViolationOf(forecast.result)];
  return (
    run.scenario.document.ensemble?.snapCount === undefined &&
    followed.length === forecast.bugs.length &&
    predicted.every((violation) => violation === null || isAlwaysObserved(violation, sidOf(run, real)))
  );
}

function moveIntoSubdirectory(directory: string, name: string): void {
  const entries = readdirSync(directory);
  mkdirSync(join(directory, name));
  for (const entry of entries) renameSync(join(directory, entry), join(directory, name, entry));
}

interface Expectation {
  readonly model: SimulatedRun;
  readonly forecast: ExpectedBehavior;
  readonly isExactPossible: boolean;
}

function runAttempt(options: RealRunOptions, expected: Expectation): Promise<Attempt> {
  const { keepIn } = options;
  return retryIfPortTaken((portError) => {
    // A try that lost a port has left its server's data behind.
    if (keepIn !== null && existsSync(keepIn)) {
      for (const entry of readdirSync(keepIn)) {
        if (entry !== LOCKSTEP_DIRECTORY) rmSync(join(keepIn, entry), { recursive: true });
      }
    }
    return runAndCompare({ ...options, portError }, expected);
  });
}

async function runAndCompare(
  options: RealRunOptions,
  { model, forecast, isExactPossible }: Expectation,
): Promise<Attempt> {
  const messages: QuorumPortMessage[] = [];
  const recorder = new BehaviorRecorder();
  const node = model.run.ensemble.servers.findIndex(({ name }) => name === options.real);
  const real = await runWithRealServer({
    ...options,
    onEvent: (ensemble) => {
      recorder.observe(ensemble);
      const message = latestQuorumMessage(ensemble, node);
      if (message !== null) messages.push(message);
    },
  });

  const expected = firstViolationOf(model.result);
  const isNoticeable = expected === null || isAlwaysObserved(expected, sidOf(model.run, options.real));
  const bug = forecast.isFixed ? 'fixed' : forecast.lacking.length > 0 ? 'absent' : 'present';
  const exactThrough = isExactPossible ? real.exactThrough : 0;
  const reason = decideVerdict({
    model: model.result,
    ofRelease: forecast.result,
    bug,
    isNoticeable,
    real: { ...real, exactThrough },
  });

  const behavior = compareBehavior(
    { run: model.run, real: options.real, releaseBugs: forecast.bugs },
    recorder.finish(real.run.ensemble, real.result, new Map([[options.real, real.tree]])),
    real.wasSlow ? 0 : exactThrough,
  );

  return {
    ...behavior,
    reason: reviseVerdict(reason, behavior.difference?.cause, expected !== null || !behavior.compared.wholeRun),
    real,
    parting: findQuorumTrafficDifference(model.messages, messages),
  };
}
