/** Hunts for one planted bug, and compares its runs with those of the unedited build. */

export interface Failure {
  /** The invariant's ID, or `crash` or `hang`. */
  readonly invariant: string;
  /** The kind of violation, or the crash's message. */
  readonly detail: string;
}

export interface SeedResult {
  readonly failure: Failure | null;
  readonly hash: string;
  /** CPU time that this build has spent on all its seeds so far. */
  readonly cpuSeconds: number;
}

export type SeedRunner = (seed: number) => Promise<SeedResult>;

interface Effort {
  readonly runs: number;
  readonly cpuSeconds: number;
  /** Seeds that fail without the bug too, and so don't count as finding it. */
  readonly falseAlarms: readonly number[];
}

export type TrialResult =
  | (Effort & Failure & { readonly outcome: 'found'; readonly seed: number })
  | (Effort & { readonly outcome: 'unnoticed' | 'unchanged'; readonly changedSeeds: readonly number[] });

/** Either can be Infinity. */
export interface TrialLimits {
  readonly runsMax: number;
  readonly cpuLimitSeconds: number;
}

/**
 * Runs seeds from 1 until one fails because of the bug, or a limit is reached. As in `zablab bench all-bugs`, the last
 * run may overrun the time.
 */
export async function huntPlantedBug(
  edited: SeedRunner,
  unedited: SeedRunner,
  limits: TrialLimits,
): Promise<TrialResult> {
  const hashes = new Map<number, string>();
  const falseAlarms: number[] = [];
  let runs = 0;
  let cpuSeconds = 0;
  while (runs < limits.runsMax && cpuSeconds < limits.cpuLimitSeconds) {
    const seed = ++runs;
    const run = await edited(seed);
    cpuSeconds = run.cpuSeconds;
    if (run.failure === null) hashes.set(seed, run.hash);
    else if ((await unedited(seed)).failure !== null) falseAlarms.push(seed);
    else return { outcome: 'found', seed, ...run.failure, runs, cpuSeconds, falseAlarms };
  }

  const changedSeeds: number[] = [];
  for (const [seed, hash] of hashes) if ((await unedited(seed)).hash !== hash) changedSeeds.push(seed);
  return { outcome: changedSeeds.length > 0 ? 'unnoticed' : 'unchanged', changedSeeds, runs, cpuSeconds, falseAlarms };
}

export function describeTrial(result: TrialResult): string {
  const { runs, cpuSeconds, falseAlarms } = result;
  const alarms = falseAlarms.length === 0 ? '' : `; seeds that fail without the bug too: ${falseAlarms.join(', ')}`;
  const effort = `${cpuSeconds.toFixed(1)} CPU s${alarms}`;
  if (result.outcome === 'found') {
    return `found   seed ${result.seed}, ${`${result.invariant} ${result.detail}`.trim()}, ${effort}`;
  }

  if (result.outcome === 'unchanged') return `missed  changed none of ${runs} runs, ${effort}`;
  return `missed  changed ${result.changedSeeds.length} of ${runs} runs unnoticed (first: seed ${result.changedSeeds[0]}), ${effort}`;
}
