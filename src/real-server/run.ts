/**
 * Runs a scenario with one real server, either in lockstep with the model or at the speed of the wall clock. The run
 * replays without Java.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '../base/assert.ts';
import { hashText } from '../base/hash.ts';
import { VERSION } from '../base/version.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import type { RealServerInput } from '../ensemble/real-action.ts';
import { WallClockPacer } from '../gateway/pacer.ts';
import { toRecordedInput } from '../gateway/recording.ts';
import { firstViolation } from '../properties/checker.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { scriptStateOf } from '../simulation/driver.ts';
import { scenarioServers } from '../simulation/ensemble-spec.ts';
import { formatRecording, createRecordingHeader, type RecordingHeader } from '../simulation/recording-file.ts';
import { runArgumentsFromHeader } from '../simulation/recording-run.ts';
import { buildRunResult, type RunResult } from '../simulation/result.ts';
import { openRun, type Run } from '../simulation/run-scenario.ts';
import type { ScenarioChecker, ScenarioSimulation } from '../simulation/scenario-checker.ts';
import { hasPendingWork, openSimulation } from '../simulation/simulation.ts';
import type { FinalTree } from './final-tree.ts';
import { LagMeter } from './lag-meter.ts';
import { LockstepController, type LockstepSchedule } from './lockstep.ts';
import { choosePorts, formatQuorumConfig, type ServerPorts } from './ports.ts';
import { scenarioWithoutPaths } from './scenario-variants.ts';
import { RealServer } from './server.ts';
import { withExtendedTimeouts } from './settings.ts';
import type { RealOutcome } from './verdict.ts';

export interface RealRunOptions {
  /** The scenario to run. The simulated servers run it without its bugs. */
  readonly scenario: Scenario;
  /** Name of the server that is replaced by a real one. */
  readonly real: string;
  readonly classPath: string;
  readonly seed: string;
  /** The steps to take the real server through; null to let it run freely. */
  readonly schedule: LockstepSchedule | null;
  readonly keepsFirstSnapshot: boolean;
  /** Directory for the real server's configuration, data, and log; null for a temporary one. */
  readonly keepIn: string | null;
  /** Maximum length of the run, in real milliseconds. */
  readonly wallMsMax: number;
  readonly log: (line: string) => void;
  /** What the run fails with if another program takes one of its ports. Without it, the run carries on. */
  readonly portError?: Error | null;
  readonly onEvent?: (ensemble: Ensemble) => void;
  /** Aborts the run. The real server is stopped before `runWithRealServer` resolves. */
  readonly signal: AbortSignal;
}

export interface RealRunResult extends RealOutcome {
  readonly run: Run;
  readonly result: RunResult;
  /** The run as a recorded session. */
  readonly recording: string;
  readonly wallMs: number;
  /** The real server's tree at the end; null if it couldn't be read. */
  readonly tree: FinalTree | null;
}

/**
 * Time for which simulated servers wait for a better vote, in milliseconds. ZooKeeper's 200 ms are too short for a JVM
 * that runs its code for the first time, unless virtual time waits for it.
 */
const FINALIZE_WAIT_MS = 1000;
/**
 * How long a run continues after its first violation, in microseconds. The verdict is settled by then, and the script
 * may be waiting for something that will never happen.
 */
const AFTER_VIOLATION_US = 10_000_000;
/** How long a run continues after the scenario's `until` while nothing is violated, in microseconds. */
const AFTER_UNTIL_US = 2_000_000;

export async function runWithRealServer(options: RealRunOptions): Promise<RealRunResult> {
  const directory = options.keepIn ?? mkdtempSync(join(tmpdir(), 'zablab-'));
  try {
    return await runInDirectory(directory, options);
  } finally {
    if (options.keepIn === null) rmSync(directory, { recursive: true, force: true });
  }
}

async function runInDirectory(directory: string, options: RealRunOptions): Promise<RealRunResult> {
  const start = performance.now();
  const servers = scenarioServers(options.scenario.document);
  const ports = await choosePorts(servers);
  const config = formatQuorumConfig(servers, ports);
  const head = makeRecordingHeader(options, config);
  const opened = runArgumentsFromHeader(head);
  const run = openRun(opened.scenario, opened.options);
  const simulation = openSimulation(run);
  const ending = new RunCompletion(options);
  let exactThrough = options.schedule === null ? 0 : Infinity;
  const onDoubt = (): void => void (exactThrough = Math.min(exactThrough, simulation.ensemble.world.events));
  const setup = { ports, config, directory, onDoubt };
  const { server, pacer, lockstep } = await connect(simulation, options, setup, ending).catch((error: unknown) => {
    // Its timer would keep the command from exiting.
    ending.end(false);
    throw error;
  });

  const lag = new LagMeter({
    matters: () => lockstep === null || lockstep.isOver || options.schedule?.isLiveness === true,
    takeWaitedMs: (elapsedMs) => server.takeWaitedMs(elapsedMs),
  });

  simulation.onEvent = (ensemble) => {
    server.observe(ensemble.world);
    options.onEvent?.(ensemble);
  };

  if (lockstep !== null) pacer.hold();
  pacer.start();
  try {
    const isComplete = await ending.come;
    pacer.stop();
    return {
      wasSlow: lag.stop(),
      run,
      result: buildRunResult(run, simulation),
      isComplete,
      isLockstep: lockstep !== null,
      isOffSchedule: lockstep !== null && lockstep.missed.length > 0,
      exactThrough,
      recording: recordingText(head, simulation),
      wallMs: performance.now() - start,
      tree: isComplete ? await server.finalTree() : null,
    };
  } finally {
    lag.stop();
    pacer.stop();
    simulation.onEvent = null;
    await server.close();
  }
}

interface ServerSetup {
  readonly ports: readonly ServerPorts[];
  readonly config: string;
  readonly directory: string;
  readonly onDoubt: () => void;
}

/** Connects the real server, the pacer, and the lockstep to the simulation and to each other. */
async function connect(
  simulation: ScenarioSimulation,
  options: RealRunOptions,
  { onDoubt, ...site }: ServerSetup,
  ending: RunCompletion,
) {
  const { real, classPath, schedule, keepsFirstSnapshot, log, portError = null } = options;
  const { ensemble } = simulation;
  const node = ensemble.servers.findIndex(({ name }) => name === real);
  assert(node !== -1, 'the real server is one of the scenario');
  const settings =
    schedule === null || schedule.isLiveness
      ? ensemble.spec
      : withExtendedTimeouts(ensemble.spec, schedule.needsInitLimit);

  const shared = {
    act: (input: RealServerInput) => void pacer.act({ type: 'real', node, input }),
    wake: () => pacer.wake(),
  };

  const lockstep: LockstepController | null =
    schedule === null
      ? null
      : new LockstepController(schedule, {
          ...shared,
          activity: () => server.activity(),
          scriptLine: () => scriptStateOf(ensemble.world).line,
          reset: (socket) => server.resetConnection(socket),
          runTo: (at) => pacer.holdAt(at),
          onEnd: () => pacer.letGo(),
          onDoubt,
          timeoutMs: (schedule.needsInitLimit ? settings : ensemble.spec).zoo.initLimit * settings.zoo.tickTimeMs,
        });

  const server = await RealServer.open(ensemble, {
    ...site,
    ...shared,
    node,
    isTemporary: options.keepIn === null,
    classPath,
    settings,
    lockstep,
    keepsFirstSnapshot,
    onExit: () => void pacer.act({ type: 'kill', node }),
    onBroken: ending.fail,
    onPortTaken: () => portError !== null && ending.fail(portError),
    // Virtual time stops while the JVM starts, which takes seconds in reality but no time in the simulation.
    hold: () => pacer.hold(),
    letGo: () => (lockstep?.isOver === false ? undefined : pacer.letGo()),
    log,
  });

  const pacer: WallClockPacer<ScenarioChecker> = new WallClockPacer(simulation, {
    canHold: true,
    takeInputs: () => server.takeInputs(),
    passOn: () => {
      server.passOn();
      lockstep?.proceed();
      const { at, isComplete } = plannedEnd(simulation, options.scenario);
      if (pacer.hasReached(at)) ending.end(isComplete);
    },
    // No event may be left to end the run, for example if the only server is the real one.
    wakeAt: () => plannedEnd(simulation, options.scenario).at,
    log,
    onBroken: ending.fail,
  });

  return { server, pacer, lockstep };
}

/**
 * Returns the virtual time at which the run ends unless something else happens first, and whether that's its normal
 * end.
 */
function plannedEnd(
  simulation: ScenarioSimulation,
  { document: { until } }: Scenario,
): { at: number; isComplete: boolean } {
  const violation = firstViolation(simulation.monitor.checker);
  const endsAt =
    until === undefined
      ? simulation.monitor.endsAt(hasPendingWork(simulation))
      : until + (violation === null ? AFTER_UNTIL_US : 0);
  const cutOffAt = violation === null ? Infinity : violation.at + AFTER_VIOLATION_US;
  return { at: Math.min(endsAt, cutOffAt), isComplete: endsAt <= cutOffAt };
}

function makeRecordingHeader(
  { scenario, real, seed, schedule }: RealRunOptions,
  quorumConfig: string,
): RecordingHeader {
  const { until } = scenario.document;
  return createRecordingHeader({
    version: VERSION,
    file: scenario.file,
    // A replay has to end where the recording ends, whatever `until` says.
    scenario: until === undefined ? scenario.source : scenarioWithoutPaths(scenario, [['until']]),
    seed,
    preset: 'fixed',
    mutations: [],
    startUs: Date.now() * 1000,
    server: { quorumConfig },
    real,
    ...(schedule === null ? { zoo: { finalizeWaitMs: FINALIZE_WAIT_MS } } : { zoo: {}, hasSimulatedTiming: true }),
  });
}

function recordingText(head: RecordingHeader, { log, ensemble: { world } }: ScenarioSimulation): string {
  const inputs = log.map((entry) => toRecordedInput(entry, head.startUs));
  return formatRecording({ head, inputs, end: { events: world.events, traceHash: hashText(world.hash) } });
}

/** Signals the end of the run: normal completion, the time limit, an abort, or an error, whichever comes first. */
class RunCompletion {
  /** Resolves with true on normal completion, and with false after an abort or at the time limit. */
  readonly come: Promise<boolean>;
  end: (isComplete: boolean) => void = () => undefined;
  fail: (error: unknown) => void = () => undefined;

  constructor({ wallMsMax, signal }: Pick<RealRunOptions, 'wallMsMax' | 'signal'>) {
    const onAbort = (): void => this.end(false);
    const timer = setTimeout(onAbort, wallMsMax);
    signal.addEventListener('abort', onAbort);

    const stopWaiting = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', onAbort);
    };

    this.come = new Promise<boolean>((resolve, reject) => {
      this.end = (isComplete) => {
        stopWaiting();
        resolve(isComplete);
      };
      this.fail = (error) => {
        stopWaiting();
        reject(error);
      };
    });

    if (signal.aborted) this.end(false);
  }
}
