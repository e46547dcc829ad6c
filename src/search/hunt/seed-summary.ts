/** Combines the runs of one seed, because a hunt's totals count seeds. */

import type { PropertyReport } from '../../properties/checker.ts';
import { makeStateCoverage, mergeCoverage } from './coverage.ts';
import { addTally, type RunSummary, type Tally } from './observations.ts';
import { ADDED_WALKS, LASTING_RUN } from './rare-states.ts';

/**
 * Returns what a seed adds to the totals. Its strategy is that of the run with a violation, which can only be the added
 * one.
 */
export function withAddedRun(first: RunSummary, added: RunSummary): RunSummary {
  const coverage = makeStateCoverage();
  mergeCoverage(coverage, first.coverage);
  mergeCoverage(coverage, added.coverage);
  const isViolated = added.properties.some(({ status }) => status === 'violated');

  return {
    strategy: isViolated ? added.strategy : first.strategy,
    events: first.events + added.events,
    properties: mergeReports(first.properties, added.properties),
    faults: sumTallies(first.faults, added.faults),
    syncs: sumTallies(first.syncs, added.syncs),
    eventsToSync: Math.min(first.eventsToSync, first.events + added.eventsToSync),
    coverage,
    rareStates: new Set([
      ...first.rareStates,
      ...added.rareStates,
      ...(added.strategy === 'walks' ? [ADDED_WALKS] : []),
      ...(added.strategy === 'lasting' ? [LASTING_RUN] : []),
    ]),
    situations: new Set([...first.situations, ...added.situations]),
    isUndecided: first.isUndecided || added.isUndecided,
  };
}

/** Returns each invariant's more telling verdict. */
export function mergeReports(
  first: readonly PropertyReport[],
  second: readonly PropertyReport[],
): readonly PropertyReport[] {
  return first.map((report) => moreTelling(report, second));
}

const STATUS_RANKS: Readonly<Record<PropertyReport['status'], number>> = {
  'not-exercised': 0,
  held: 1,
  unknown: 2,
  violated: 3,
};

function moreTelling(report: PropertyReport, others: readonly PropertyReport[]): PropertyReport {
  const other = others.find(({ id }) => id === report.id) ?? report;
  const chosen = STATUS_RANKS[other.status] > STATUS_RANKS[report.status] ? other : report;
  return { ...chosen, excuse: report.excuse ?? other.excuse };
}

function sumTallies(first: Tally, second: Tally): Tally {
  const sum = new Map(first);
  addTally(sum, second);
  return sum;
}
