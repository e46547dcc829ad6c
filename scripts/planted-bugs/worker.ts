/**
 * Runs seeds as `zablab hunt` does, or a scenario, in one build. It's a process of its own, so that its CPU time is the
 * hunt's alone.
 */

import { parseHuntOptions } from '../../src/cli/hunt/options.ts';
import { NODE_CHUNK_HOST } from '../../src/cli/workers/watchdog.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runChunk, type ChunkHost } from '../../src/search/hunt/chunk.ts';
import { failsRun } from '../../src/simulation/outcome.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { currentRunHash, resetRunHash } from './run-hash.ts';
import type { SeedResult } from './trial.ts';

export interface WorkerCalls {
  /** Returns the name of the strategy that the hunt uses. */
  readonly strategy: () => string;
  readonly runSeed: (seed: number) => SeedResult;
  /** Returns the violated invariants and unmet expectations. */
  readonly runScenario: (text: string) => string[];
}

export interface WorkerRequest {
  readonly name: keyof WorkerCalls;
  readonly input: never;
}

export type WorkerReply = { readonly output: unknown } | { readonly error: string };

const [strategy] = process.argv.slice(2);
const huntSettings = () => parseHuntOptions(strategy === undefined ? {} : { strategy }, null).settings;

/** The watchdog starts a slow run over, so its hash has to start over too. */
const HOST: ChunkHost = {
  ...NODE_CHUNK_HOST,
  supervise: (run, seed, expectedMs) => {
    // With --checkout, another version's watchdog may pass arguments.
    const runAfresh: typeof run = (...args) => {
      resetRunHash();
      return run(...args);
    };
    return NODE_CHUNK_HOST.supervise(runAfresh, seed, expectedMs);
  },
};

let huntStart: NodeJS.CpuUsage | null = null;

function runSeed(seed: number): SeedResult {
  huntStart ??= process.cpuUsage();
  const { find, aborted } = runChunk({ settings: huntSettings(), first: seed, last: seed }, HOST);
  const { user, system } = process.cpuUsage(huntStart);
  const result = { hash: currentRunHash(), cpuSeconds: (user + system) / 1e6 };
  if (find !== null) return { ...result, failure: { invariant: find.property, detail: find.kind } };

  const [abort] = aborted;
  return { ...result, failure: abort === undefined ? null : { invariant: abort.kind, detail: abort.message } };
}

function runScenario(text: string): string[] {
  const { unexpected, expectations } = runToEnd(openRun(parseScenario(text, 'scenario')));
  return [
    ...unexpected.map(({ id }) => id),
    ...expectations.filter(failsRun).map((unmet) => `${unmet.text} (${unmet.found})`),
  ];
}

const CALLS: WorkerCalls = { strategy: () => huntSettings().strategy, runSeed, runScenario };

function answer({ name, input }: WorkerRequest): WorkerReply {
  try {
    return { output: CALLS[name](input) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

process.on('message', (request: WorkerRequest) => process.send?.(answer(request)));
