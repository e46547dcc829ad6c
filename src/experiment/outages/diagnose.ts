/** Finds what brings writes back, by trying each candidate on copies of the stuck run. */

import { findCommittingQuorum } from '../../ensemble/health.ts';
import { parseLiveLine } from '../../simulation/parse-line.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { advanceSimulation, applyInput, forkSimulation } from '../../simulation/simulation.ts';
import type { Standstill } from '../../view/facts/standstill.ts';
import type { Cure, CureCandidate } from './cures.ts';
import type { WrittenLine } from './faults.ts';
import { measureOutage } from './measure.ts';
import { awaitRecovery, readLimits, type RecoveryLimits } from './recovery.ts';

export interface Diagnosis {
  /** With the details that only a traced run has. */
  readonly cause: Standstill | null;
  /** The most reliable comes first, and then the fastest. */
  readonly cures: readonly Cure[];
}

/** A stalled election has a cycle of about a minute, and a cure's time depends on where it comes in that. */
const MOMENTS = 5;
const MOMENT_GAP_US = 13_000_000;

/** The run should be traced, and must end with its writes down. */
export function diagnoseOutage(run: Run, candidates: readonly CureCandidate[], onEvent?: () => void): Diagnosis {
  const { outcome, simulation } = measureOutage(run, { onEvent });
  run.ensemble.world.traced = false;

  const limits = readLimits(run);
  const results = candidates.map((): (number | null)[] => []);
  for (let moment = 0; moment < MOMENTS; moment++) {
    advanceSimulation(simulation, { until: outcome.endUs + moment * MOMENT_GAP_US });
    if (findCommittingQuorum(simulation.ensemble) !== null) break;

    candidates.forEach(({ line }, i) => results[i]?.push(tryCure(simulation, line, limits, onEvent)));
  }

  const cures = candidates.map((candidate, i) => {
    const tried = results[i] ?? [];
    return { ...candidate, tries: tried.length, outagesUs: tried.filter((us) => us !== null) };
  });
  return { cause: outcome.cause, cures: cures.toSorted(compareCures) };
}

/** Returns how long writes stay down after the line; null if they don't come back. */
function tryCure(
  stuck: ScenarioSimulation,
  line: WrittenLine,
  limits: RecoveryLimits,
  onEvent?: () => void,
): number | null {
  const fork = forkSimulation(stuck);
  fork.onEvent = onEvent ?? null;
  applyInput(fork, parseLiveLine(fork.ensemble, JSON.stringify(line), 'cure'));

  const { status, outageUs } = awaitRecovery(fork, limits);
  return status === 'recovered' ? outageUs : null;
}

function compareCures({ outagesUs: one }: Cure, { outagesUs: other }: Cure): number {
  return other.length - one.length || Math.max(0, ...one) - Math.max(0, ...other);
}
