/**
 * Implements the entry point `zablab/node`: applications of this process in virtual time. take-over-types.d.ts
 * documents its interface.
 */

import { peek } from '../base/parts.ts';
import { drawBelow, makeKey, streamOf } from '../base/random.ts';
import { addApplication, applicationsOf, endpointOfApp } from '../ensemble/applications.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { realClients } from '../ensemble/real-clients.ts';
import type { ByteSocket } from '../gateway/tcp-connection.ts';
import { isBlocked } from '../kernel/link-path.ts';
import { guestDirection } from '../kernel/network-state.ts';
import { Violation, type ViolationRecord } from '../library/errors.ts';
import { createRunLink } from '../library/export-run.ts';
import { watchFilesAndZlib } from '../library/file-and-zlib-work.ts';
import { searchSeeds } from '../library/for-seeds.ts';
import { readOptions } from '../library/options.ts';
import type { Done, Fault } from '../library/simulate-types.d.ts';
import { ProgramSimulation } from '../library/simulate.ts';
import { findCaller } from '../library/stack-frames.ts';
import type { ReplayInput } from '../library/violation-evidence.ts';
import type { RunLink } from '../scenario/link.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import type { RecordingHeader } from '../simulation/recording-file.ts';
import { parseScenarioOrRecording } from '../simulation/recording-run.ts';
import type { Run } from '../simulation/run-scenario.ts';
import { AppProcess, currentAppProcess } from './app-process.ts';
import { AppRuntime } from './app-runtime.ts';
import { openAppSession, exportRecordedSession, TAKE_OVER_KEYS, type AppSession } from './app-session.ts';
import { clockReplacements, type VirtualClock } from './clock.ts';
import { socketConnectReplacement } from './connect.ts';
import { patchGlobals } from './patch-globals.ts';
import { randomReplacements } from './random.ts';
import type { forSeeds as promisedSeeds, TakenOver, takeOver as promised, TakeOverSetup } from './take-over-types.d.ts';
import { trackThreadPool } from './thread-pool.ts';
import { clearVirtualTimers } from './timer.ts';
import { makeVirtualNetwork } from './virtual-network.ts';

/** Simulation that currently provides this process's timers and sockets; null if there is none. */
let activeSimulation: AppSimulation | null = null;

export const takeOver: typeof promised = (options = {}) => {
  const sim = open(readOptions(options, TAKE_OVER_KEYS));
  sim.stage.testWarnings.watchForEarlyEnd();
  return sim;
};

export const forSeeds: typeof promisedSeeds = (seeds, given, test) => {
  const { faults, ...options } = readOptions(given, [...TAKE_OVER_KEYS, 'faults']);
  return searchSeeds(
    { seeds, faults, caller: findCaller() },
    (seed) => {
      const sim = open({ ...options, seed });
      return { stage: sim.stage, sim, violationOf: sim.violationOf.bind(sim), end: () => sim.release() };
    },
    test,
  );
};

function open({ page, ...options }: TakeOverSetup): AppSimulation {
  if (activeSimulation !== null) {
    throw new Error(
      "another simulation has already taken over this process's timers and sockets. Call its release() first.",
    );
  }
  activeSimulation = new AppSimulation(openAppSession(options), page);
  return activeSimulation;
}

/**
 * Returns a function that draws latencies between programs, in milliseconds. Without a `link` fault, they're
 * distributed like those between servers.
 */
function makeLatencySampler({ ensemble, seed }: Run): (from: AppProcess, to: AppProcess) => number {
  const { world, spec } = ensemble;
  const key = makeKey(`programs ${seed}`);
  let n = 0;
  return (from, to) => {
    const direction = guestDirection(endpointOfApp(ensemble, from.name), endpointOfApp(ensemble, to.name));
    const { latencies } = peek(world.parts, world.network).guestOverrides.get(direction) ?? spec.network;
    return (latencies[drawBelow(key, PROGRAM_LATENCY_STREAM, n++, latencies.length)] ?? 0) / 1000;
  };
}

const PROGRAM_LATENCY_STREAM = streamOf('between-programs');

function isCutBetween(ensemble: Ensemble, from: AppProcess, to: AppProcess): boolean {
  const isCutOff = ({ name }: AppProcess): boolean =>
    applicationsOf(ensemble).get(name)?.isCutOff ??
    realClients(ensemble).some((client) => client.isCutOff && client.app === '');
  return (
    isCutOff(from) ||
    isCutOff(to) ||
    isBlocked(ensemble.world, endpointOfApp(ensemble, from.name), endpointOfApp(ensemble, to.name))
  );
}

interface Program {
  readonly main: () => unknown;
  process: AppProcess;
}

class AppSimulation extends ProgramSimulation implements TakenOver {
  readonly connectString: string;
  readonly stage: AppRuntime;
  readonly #head: RecordingHeader;
  readonly #clock: VirtualClock;
  readonly #restore: () => void;
  readonly #programs = new Map<string, Program>();

  constructor({ head, run, settings, addresses }: AppSession, page: string | undefined) {
    const runtime = new AppRuntime(run, settings);
    super(runtime, page);
    this.connectString = addresses.map(({ host, port }) => `${host}:${port}`).join(',');
    this.stage = runtime;
    this.#head = head;
    this.#clock = this.#clockOf(new AppProcess('127.0.0.1'));
    runtime.onProcessChange = () => this.#followProcesses();
    const accept = (server: number, socket: ByteSocket): void => {
      const name = socket.remoteAddress ?? '';
      runtime.traffic.accept(server, socket, this.#programs.has(name) ? name : '');
    };

    const work = trackThreadPool(this.#clock);
    const isCut = (from: AppProcess, to: AppProcess): boolean => isCutBetween(run.ensemble, from, to);
    const exchange = makeVirtualNetwork({ ...this.#clock, latencyMs: makeLatencySampler(run), isCut });
    const unpatch = patchGlobals([
      exchange.replacement,
      ...work.replacements,
      ...clockReplacements(this.#clock),
      ...randomReplacements(run.seed, this.#clock),
      socketConnectReplacement({ ...this.#clock, addresses, accept, connect: exchange.connect }),
    ]);

    const files = watchFilesAndZlib();
    runtime.isWorking = () => work.isUnderWay() || files.isUnderWay();
    this.#restore = () => {
      files.stop();
      unpatch();
    };
  }

  #clockOf(usual: AppProcess): VirtualClock {
    const { timers, ensemble } = this.stage;
    return {
      now: () => this.stage.now,
      startUs: this.#head.startUs,
      process: () => currentAppProcess() ?? usual,
      isOn: () => activeSimulation === this,
      after: (ms, work) => {
        const id = timers.add(this.stage.now + Math.round(ms * 1000), ensemble.outside?.node ?? -1, work);
        return () => timers.cancel(id);
      },
    };
  }

  override addClient(): never {
    throw new Error(
      "addClient isn't available after takeOver. Use program(name, main), or list the client in the clients option.",
    );
  }

  override fork(): never {
    throw new Error(
      "fork isn't available after takeOver, because an application can't be copied. Call takeOver again with the same seed instead.",
    );
  }

  release(): void {
    if (activeSimulation !== this) return;
    activeSimulation = null;
    this.#restore();
    clearVirtualTimers();
  }

  protected override processes(): readonly string[] {
    return [...super.processes(), ...this.#programs.keys()];
  }

  program<T>(name: string, main: () => T): T {
    if (typeof main !== 'function') {
      throw new TypeError(`program(name, main): main must be a function, but got ${typeof main}`);
    }

    const taken = this.processes();
    if (!/^[\w-]+$/.test(name) || taken.includes(name)) {
      throw new TypeError(
        `"${name}" can't be a program's name. Use only letters, digits, "_", and "-", and avoid the names already taken (${taken.join(', ')}).`,
      );
    }

    const process = new AppProcess(name);
    this.#programs.set(name, { main, process });
    addApplication(this.stage.ensemble, name);
    return process.run(main);
  }

  /** Brings the programs' processes into the state that the faults have set. */
  #followProcesses(): void {
    for (const [name, program] of this.#programs) {
      const wanted = applicationsOf(this.stage.ensemble).get(name)?.process;
      const { process } = program;
      if (wanted === 'down') {
        if (!process.isOver) process.end();
      } else if (process.isOver) {
        program.process = new AppProcess(name);
        program.process.run(program.main);
      } else if (wanted === 'paused') process.isPaused = true;
      else for (const work of process.resume()) this.#clock.after(0, () => process.take(work));
    }
  }

  protected override nodesNamed(name: string): readonly number[] {
    const { ensemble } = this.stage;
    return this.#programs.has(name) ? [endpointOfApp(ensemble, name)] : super.nodesNamed(name);
  }

  override fault(line: string | Fault): Done {
    this.stage.traffic.takeInputs(); // a connection that a program has just opened is a target too
    return super.fault(line);
  }

  /** A recorded session holds actions instead of lines. */
  protected override performLine(line: ScriptLine): Done | null {
    return this.live.perform(line);
  }

  override toScenario(): string {
    return exportRecordedSession(this.#head, this.stage);
  }

  protected override exportLink(): RunLink {
    return createRunLink(this.stage, this.toScenario(), []);
  }

  protected override parseExport(text: string): ReplayInput {
    return parseScenarioOrRecording(text, 'takeOver');
  }

  override async check(): Promise<void> {
    const { violation } = this.stage;
    if (violation === null) return;

    this.stage.testWarnings.excuseClaims();
    throw await this.violationOf(violation);
  }

  async violationOf(violation: ViolationRecord, cause = violation.cause): Promise<Violation> {
    const scenario = this.toScenario();
    const { traceCauses } = await import('../library/violation-evidence.ts');
    const led = traceCauses(this.parseExport(scenario), violation.event);
    const evidence = { ...led, seed: this.stage.run.seed, link: await this.toLink(), scenario };
    return new Violation(violation, evidence, cause === undefined ? {} : { cause });
  }
}
