import { expect } from 'vitest';
import { notesOf } from '../../../src/actions/note.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import type { World } from '../../../src/kernel/world.ts';
import type { PropertyId } from '../../../src/properties/catalog.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { incrementTally, addTally, type Tally } from '../../../src/search/hunt/observations.ts';
import type { HuntPlan } from '../../../src/search/strategies/plan.ts';
import { SWARM_FAULTS, drawSwarmConfig, makeSwarmPlan } from '../../../src/search/strategies/swarm.ts';
import { IS_SOAK, repeats } from '../../support/sample.ts';

/**
 * A range of seeds to run on `fixed`. In the soak, the files `swarm-*.test.ts` share at least ten million checked
 * events, so that test workers run them in parallel.
 */
interface Swarm {
  readonly first: number;
  readonly last: number;
  /** Number of seeds that CI runs. */
  readonly sample: number;
  readonly planOf: (seed: string) => HuntPlan;
  /** Minimum number of events in all runs together. A sample needs half of its share. */
  readonly events: number;
  /**
   * Events that must occur at least once, such as effective faults and modes of synchronization. A sample needs most of
   * them.
   */
  readonly happens: readonly string[];
  /** Properties that these runs need not exercise, because other files and scenarios do. */
  readonly leaves: readonly PropertyId[];
  readonly onEvent?: (world: World) => void;
}

export const SYNCS = ['DIFF', 'TRUNC', 'SNAP', 'withData'] as const;

/**
 * Checks plain random runs. They contain no recipes: a lock that is never released blocks others forever, which I-LIVE
 * would report.
 */
export function expectRandomRunsHold(first: number, last: number): void {
  expectSwarmHolds({
    first,
    last,
    sample: 40,
    planOf: (seed) => makeSwarmPlan(drawSwarmConfig(seed)),
    events: 2_000_000,
    happens: [...SWARM_FAULTS, ...SYNCS],
    leaves: ['I-MUTEX', 'I-RECIPE', 'I-CFG'],
  });
}

/**
 * Runs the seeds. Prints how often each fault had an effect, and how often each kind of synchronization occurred.
 * Returns the number of runs that exercised each property.
 */
export function expectSwarmHolds({
  first,
  last: lastOfAll,
  sample,
  planOf,
  events: eventsMin,
  happens,
  leaves,
  onEvent,
}: Swarm): Tally {
  const count = lastOfAll - first + 1;
  const last = first + repeats(count, sample) - 1;
  const happened: Tally = new Map();
  const exercised: Tally = new Map();
  const violations: string[] = [];
  const undecided: number[] = [];
  let events = 0;
  for (let seed = first; seed <= last; seed++) {
    const result = runHuntPlan(planOf(String(seed)), BUG_FREE_DECISIONS, {
      onEvent: (world) => {
        onEvent?.(world);
        for (const { type } of notesOf(world.record)) if (type === 'reconfig-committed') incrementTally(happened, type);
      },
    });

    events += result.events;
    addTally(happened, result.faults);
    addTally(happened, result.syncs);
    for (const { id, status } of result.properties) {
      addTally(exercised, new Map([[id, status === 'not-exercised' ? 0 : 1]]));
    }

    for (const { id, violation } of result.violations) {
      violations.push(`seed ${seed}: ${id} ${JSON.stringify(violation)}`);
    }

    if (result.isUndecided) undecided.push(seed);
  }

  const table = (tally: Tally): string => [...tally].map(([name, n]) => `${name} ${n}`).join(', ');
  console.log(
    `seeds ${first} to ${last}: ${events} events\nhappened: ${table(happened)}\nruns that exercised: ${table(exercised)}`,
  );

  expect(violations).toEqual([]);
  expect(undecided, 'seeds of runs without an end').toEqual([]);

  const missing = happens.filter((name) => !happened.has(name));
  const unexercised = [...exercised].filter(([name, n]) => n === 0 && !leaves.some((left) => left === name));
  expect(events).toBeGreaterThan((eventsMin * sample) / count / 2);
  expect(missing.length, missing.join()).toBeLessThan(happens.length / 4);
  expect(unexercised.length, unexercised.join()).toBeLessThan(exercised.size / 4);
  if (IS_SOAK) {
    expect(events).toBeGreaterThan(eventsMin);
    expect(missing).toEqual([]);
    expect(unexercised).toEqual([]);
  }

  return exercised;
}
