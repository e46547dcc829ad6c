/** What the faults cost in two runs, according to their result cards. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum } from '../../ensemble/health.ts';
import { latestResults, type FaultResult } from '../live/fault-results.ts';
import type { EventLog } from '../record/event-log.ts';

interface PlayedRun {
  readonly eventLog: EventLog;
  readonly atHead: Ensemble;
  readonly lastResult: FaultResult | null;
}

export interface RunCost {
  /** Oldest first. */
  readonly cards: readonly FaultResult[];
  /** Whether it had any fault in that time. Its card may not be due yet. */
  readonly hasFault: boolean;
  /** The sums of the cards' figures; null if no card has them. */
  readonly writes: { readonly failed: number; readonly unknown: number } | null;
  /** The leader with a working quorum at the end; null for none. */
  readonly leader: string | null;
}

export type ComparedCosts = Readonly<Record<'mine' | 'theirs', RunCost>>;

/**
 * Leaves out the cards that were final in both runs before the event at which they diverge. Returns null if no card
 * remains.
 */
export function compareCosts(mine: PlayedRun, theirs: PlayedRun, divergence: number): ComparedCosts | null {
  const affected = [mine, theirs].flatMap(listCards).filter(({ event }) => event >= divergence);
  if (affected.length === 0) return null;

  const since = Math.min(...affected.map(({ faults }) => faults[0].event));
  return { mine: costSince(mine, since), theirs: costSince(theirs, since) };
}

function listCards({ eventLog }: PlayedRun): FaultResult[] {
  return latestResults(eventLog.live.faults, eventLog.upTo, Infinity);
}

function costSince(run: PlayedRun, since: number): RunCost {
  const extended = [...listCards(run).slice(0, -1), ...(run.lastResult === null ? [] : [run.lastResult])];
  const cards = extended.filter(({ faults }) => faults[0].event >= since);
  const sum = (outcome: 'failed' | 'unknown'): number =>
    cards.reduce((total, { writes }) => total + writes[outcome], 0);

  // A program's card counts its own work instead.
  const countsWrites = cards.some(({ application }) => application?.hasPrograms !== true);

  return {
    cards,
    hasFault: run.eventLog.live.faults.actions.some(({ event, isRepair }) => !isRepair && event >= since),
    writes: countsWrites ? { failed: sum('failed'), unknown: sum('unknown') } : null,
    leader: findWorkingQuorum(run.atHead)?.leader.name ?? null,
  };
}
