/** What the faults cost in two runs, over the same period. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum } from '../../ensemble/health.ts';
import { buildResult, latestResults, type FaultResult } from '../live/fault-results.ts';
import type { EventLog, RunChecks } from '../record/event-log.ts';

interface PlayedRun {
  readonly eventLog: EventLog;
  readonly atHead: Ensemble;
  readonly checks: RunChecks;
}

export interface RunCost {
  /** One result for all of its faults in the period, however its own cards divide them; null if it had none. */
  readonly result: FaultResult | null;
  /** The leader with a working quorum at the end; null for none. */
  readonly leader: string | null;
}

export type ComparedCosts = Readonly<Record<'mine' | 'theirs', RunCost>>;

/** The period begins with the first card that wasn't final when the runs diverged. Returns null if there's none. */
export function compareCosts(mine: PlayedRun, theirs: PlayedRun, divergence: number): ComparedCosts | null {
  const affected = [mine, theirs]
    .flatMap(({ eventLog }) => latestResults(eventLog.live.faults, eventLog.upTo, Infinity))
    .filter(({ event }) => event >= divergence);
  if (affected.length === 0) return null;

  const since = Math.min(...affected.map(({ faults }) => faults[0].at));
  return { mine: costSince(mine, since), theirs: costSince(theirs, since) };
}

function costSince({ eventLog, atHead, checks }: PlayedRun, since: number): RunCost {
  const onset = eventLog.live.faults.actions.find(({ at, isRepair }) => !isRepair && at >= since);
  const isSettled = eventLog.live.faults.results.at(-1)?.isSettled === true;
  return {
    result: onset === undefined ? null : buildResult(eventLog, atHead, checks, onset, isSettled),
    leader: findWorkingQuorum(atHead)?.leader.name ?? null,
  };
}
