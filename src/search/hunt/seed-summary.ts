/** Combines the two runs of one seed, because a hunt's totals count seeds. */
import type { PropertyReport } from '../../properties/checker.ts';
import { makeStateCoverage, mergeCoverage } from './coverage.ts';
import { addTally, type RunSummary, type Tally } from './observations.ts';
import { LASTING_RUN } from './rare-states.ts';

/** Returns what a seed adds to the totals. Its strategy is that of the run with a violation, which can only be the second. */
export function withLastingRun(first: RunSummary, lasting: RunSummary): RunSummary {
  const coverage = makeStateCoverage();
  mergeCoverage(coverage, first.coverage);
  mergeCoverage(coverage, lasting.coverage);
  const isViolated = lasting.properties.some(({ status }) => status === 'violated');

  return {
    strategy: isViolated ? lasting.strategy : first.strategy,
    events: first.events + lasting.events,
    properties: first.properties.map((report) => moreTelling(report, lasting.properties)),
    faults: sumTallies(first.faults, lasting.faults),
    syncs: sumTallies(first.syncs, lasting.syncs),
    eventsToSync: Math.min(first.eventsToSync, first.events + lasting.eventsToSync),
    coverage,
    rareStates: new Set([...first.rareStates, ...lasting.rareStates, LASTING_RUN]),
    situations: new Set([...first.situations, ...lasting.situations]),
    isUndecided: first.isUndecided || lasting.isUndecided,
  };
}

const STATUS_RANKS: Readonly<Record<PropertyReport['status'], number>> = { 'not-exercised': 0, held: 1, unknown: 2, violated: 3 };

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
