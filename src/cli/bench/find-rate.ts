/**
 * Measures how often the default hunt finds a bug. Each run has only this bug switched on. Runs continue until enough
 * of them have found it or the time budget is spent. A violation counts only if the same run without the bug has none.
 */

import { formatCount } from '../../base/english.ts';
import { MUTATIONS } from '../../mutations/catalog.ts';
import type { Mutation } from '../../mutations/mutation.ts';
import { runSeedRange } from '../../search/hunt/campaign.ts';
import { tenthsText } from '../../text/time.ts';
import { formatTable } from '../io/terminal.ts';
import type { FindRateJson } from './bench-json.ts';
import { singleBugSettings } from './hunts.ts';
import { cpuMs } from './measure.ts';

/** Returns the bugs of real ZooKeeper releases that at least one invariant can detect. */
export function detectableReleaseBugs(): Mutation[] {
  return MUTATIONS.filter(({ versions, properties }) => versions !== '' && properties.length > 0);
}

export interface FindRateLimits {
  /** CPU time for one bug, in milliseconds. */
  readonly budgetMs: number;
  /** The measurement ends once this many runs have found the bug. */
  readonly finds: number;
}

/** Measures one bug. Yields after every run, so that the caller can stop it. */
export function* measureFindRate(mutation: Mutation, size: FindRateLimits): Generator<void, FindRateJson> {
  const { id } = mutation;
  const start = cpuMs();
  const strategies: Record<string, { runs: number; finds: number }> = {};
  let runs = 0;
  let finds = 0;
  for (const { result, find } of runSeedRange(singleBugSettings(mutation), 1, Number.MAX_SAFE_INTEGER)) {
    const isFound = find?.mutations.includes(id) === true;
    const drawn = (strategies[result.strategy] ??= { runs: 0, finds: 0 });
    drawn.runs += 1;
    runs += 1;
    if (isFound) {
      drawn.finds += 1;
      finds += 1;
    }

    if (finds >= size.finds || cpuMs() - start > size.budgetMs) break;
    yield;
  }

  return { mutation: id, runs, finds, ms: Math.round(cpuMs() - start), strategies };
}

export function formatFindRateTable(rates: readonly FindRateJson[]): string {
  const rows = rates.map(({ mutation, runs, finds, ms }) => [
    mutation,
    formatCount(runs),
    String(finds),
    tenthsText(ms * 1000),
  ]);
  return formatTable([['bug', 'runs', 'found', 'CPU time'], ...rows]);
}
