/** Schema of `zablab hunt --json`, and of hunt.json in a hunt's folder. Fields may be added without a new formatVersion. */

import { z } from 'zod';
import { applyChanges, listChanges } from '../../scenario/former/meanings.ts';
import { convertMeanings } from '../../scenario/former/stored-text.ts';
import { defaultsToSimpleTiming, withSimpleTiming } from '../../scenario/timing.ts';
import { runDifferenceJson } from '../explain/explain-json.ts';

const count = z.int().nonnegative();
const names = z.array(z.string()).readonly();
const tally = z.record(z.string(), count);

/** The build of Zablab that got a result, such as `0.11.0-3f9a1c0e`. Up to 0.10.0, it's only the version. */
const build = z.string().optional();

const found = z.strictObject({
  property: z.string(),
  /** Mutations required for the violation; empty for a violation without a known bug. */
  mutations: z.array(z.string()),
  /** First of `mutations`, or null. */
  mutation: z.string().nullable(),
  /** Kind of violation: a property can be violated in several ways. */
  kind: z.string(),
  strategy: z.string(),
  seed: count,
  runsToFind: count,
  wallMsToFind: z.number().nonnegative(),
  eventsInRun: count,
  /** Number of action steps in the counterexample's script. */
  deviations: count,
  /** The same number before minimizing. */
  deviationsBefore: count.optional(),
  /** Whether shrinking is complete: no line can be removed without losing the violation. */
  shrunk: z.boolean(),
  /** Counterexample: the scenario's text for `zablab replay`, or in hunt.json the name of its file. */
  repro: z.string(),
  /** Seed of the counterexample. It differs from `seed` when shrinking found a shorter run of the same bug. */
  reproSeed: count,
  /**
   * Up to 20 more seeds that violate this property in the same way, if no known bug explains the violation. They may
   * have a different cause.
   */
  moreSeeds: z.array(count).default([]),
  /** What happens in the counterexample, in one sentence. Empty until the hunt ends. */
  sentence: z.string().default(''),
  /** The kind of harm in a few words. Empty until the hunt ends. */
  headline: z.string().default(''),
  /** In a hunt from a script, who is at fault and the steps that lead to the violation. */
  account: z.strictObject({ blame: z.string(), steps: names }).optional(),
  /**
   * A setting that causes the violation and would stop real servers too, with its value, and the sentences that say
   * how.
   */
  settingCause: z.strictObject({ setting: z.string(), text: z.string() }).optional(),
  /** Invariant that `seed` violated, if the hunt extended that broken rule into the harm that `property` names. */
  brokenRule: z.string().nullable().default(null),
  /** Number of runs that tried to extend a broken rule into harm, if none of them succeeded. */
  harmlessRuns: count.default(0),
  /** Set if that search was stopped, or gave up, before its last run. */
  isHarmSearchUnfinished: z.boolean().optional(),
  /** Runs of that search that crashed, and the first one's error. */
  crashes: z.strictObject({ runs: count, message: z.string(), line: count.optional() }).optional(),
  /** Why minimizing gave up, if it did. */
  minimizingFailure: z.string().optional(),
  /** If the violation needs a bug of the user's own, whether `repro` contains its code. */
  includesCode: z.boolean().optional(),
  /** Whether `repro` violates the same invariant in the checkout of --against. Missing if that isn't known. */
  violatedThere: z.boolean().optional(),
  /** Set if the hunt stopped before lower seeds had finished. A resumed hunt may replace it with one of theirs. */
  isAheadOfTurn: z.boolean().optional(),
  /** Set for a departure from Zab, if the hunt went on from its seed with every other check. */
  isSearchedPast: z.boolean().optional(),
  build,
});

/** A short run that the user's edit or rules altered. */
const changedRun = z.strictObject({
  change: z.enum(['edit', 'rules']),
  seed: count,
  /** The scenario's text, or in hunt.json the name of its file. */
  repro: z.string(),
  deviations: count,
  deviationsBefore: count,
  difference: runDifferenceJson,
  /** Where the runs diverge, if `difference` is only what a client sees of that. */
  firstEvent: runDifferenceJson.optional(),
  /** Number of changed runs that it was picked from. */
  candidates: count,
  includesCode: z.boolean().optional(),
});

/** The lowest seeds that a change affected. */
const changedSeeds = { seeds: z.array(count).readonly().optional() };
const traceComparison = z.strictObject({ runs: count, differed: count, firstSeed: count.nullable() });
const ruleCount = z.strictObject({ rule: z.string(), consulted: count, answeredDifferently: count.nullable() });
const bugEffect = z.strictObject({
  bug: z.string(),
  runs: count,
  rules: z.array(ruleCount).readonly(),
  reruns: traceComparison,
  ...changedSeeds,
});

/** How many runs the user's bugs or edit affected (search/effect/effect.ts). */
const effectCounts = {
  effects: z.array(bugEffect).readonly().optional(),
  against: traceComparison.extend({ ...changedSeeds, fixed: traceComparison.optional() }).optional(),
};

/** A finished range of seeds, with the mutations that were switched off. Reports are merged chunk by chunk. */
const chunk = z.strictObject({
  first: count,
  last: count,
  without: z.array(z.string()),
  build,
  runs: count,
  events: count,
  wallMs: z.number().nonnegative(),
  undecided: count,
  faults: tally,
  syncs: tally,
  excuses: tally,
  exercised: tally,
  unknown: tally,
  rareStates: tally.default({}),
  ...effectCounts,
  /** In a hunt of programs, the assertions that no run of this chunk reached, the warnings, and the writes. */
  programs: z
    .strictObject({
      unreached: names,
      warnings: z.array(z.strictObject({ key: z.string(), text: z.string() })).readonly(),
      unmatched: z
        .array(z.strictObject({ key: z.string(), text: z.string().nullable() }))
        .readonly()
        .optional(),
      writes: z
        .array(z.strictObject({ line: z.string(), times: count, hasLostConnection: z.boolean() }))
        .readonly()
        .optional(),
      walks: count.optional(),
      isProgressUnchecked: z.boolean().optional(),
    })
    .optional(),
});

export const huntJson = z.strictObject({
  formatVersion: z.literal(1),
  version: z.string(),
  preset: z.string(),
  mutations: z.array(z.string()),
  strategy: z.string(),
  properties: z.array(z.string()),
  /** Whether the runs were checked against the specification (I-SPEC). For a resumed hunt, that means its new runs. */
  checksSpecification: z.boolean().default(false),
  /** The same for I-TIME. */
  checksTimeouts: z.boolean().default(false),
  /** The same for I-LEASE. */
  checksLeases: z.boolean().default(false),
  /** The same for I-PREM. */
  checksPremises: z.boolean().default(false),
  /** Whether some walks made a step fail. */
  failsSteps: z.boolean().default(false),
  /** Whether extra runs injected faults during an application's first start. */
  disturbsFirstStart: z.boolean().default(false),
  /** Ensemble, network and clients of the scenario under test; null when they were random. */
  given: z.record(z.string(), z.unknown()).nullable(),
  /** Text of the scenario that each run played first. Only in a hunt from a script. */
  script: z.string().optional(),
  /** Requested seeds; null when only the time budget was to end the hunt. */
  seeds: z.strictObject({ first: count, last: count }).nullable(),
  found: z.array(found),
  runs: count,
  events: count,
  /** Time of the search alone. */
  wallMs: z.number().nonnegative(),
  /** The whole time, including the search for harm and minimizing. */
  wallMsTotal: z.number().nonnegative(),
  ...effectCounts,
  /** Only if nothing was found. */
  changedRun: changedRun.optional(),
  /** Why there's no `changedRun`, although runs were affected: their replays were the same. */
  changedRunFailure: z.enum(['no difference']).optional(),
  /** Number of runs that were stopped because they grew too long. */
  undecided: count,
  /** Number of distinct abstract states reached. */
  coverage: count,
  /** For each fault, how often it had an effect. */
  faults: tally,
  /** Number of learner synchronizations by mode. `withData` counts those of a learner with data in epoch 2 or later. */
  syncs: tally,
  /** Runs that ended without progress for a legitimate reason, by reason. */
  excuses: tally,
  /** For each property, the number of runs that exercised it. */
  exercised: tally,
  /** For each property, the number of runs in which its verdict is undecidable. */
  unknown: tally,
  /**
   * For each rare state, such as `log truncated`, the number of runs that reached it. Versions up to 0.3.0 didn't count
   * them.
   */
  rareStates: tally.default({}),
  /** Runs, events, and time until the first synchronization of a learner that already had data; null if there was none. */
  firstSync: z.strictObject({ runs: count, events: count, wallMs: z.number().nonnegative() }).nullable(),
  canary: z.strictObject({ mutation: z.string(), found: z.boolean(), runs: count }),
  /** False when Ctrl-C or the time budget ended the hunt before all requested seeds were run. */
  complete: z.boolean(),
  /** Seeds whose runs failed, with the reason: a bug in Zablab, or too little memory. */
  notRun: z.array(z.strictObject({ first: count, last: count, why: z.string() })),
  /**
   * Runs in which the simulated code threw an exception (`crash`) or never returned from a step (`hang`), grouped by
   * message, with up to 20 seeds each. They count as runs.
   */
  aborted: z
    .array(z.strictObject({ kind: z.enum(['crash', 'hang']), message: z.string(), seeds: z.array(count).readonly() }))
    .default([]),
  chunks: z.array(chunk),
  /** The build that began the hunt, if another one has resumed it. */
  firstBuild: build,
  /** Hashes of the scenario files as the hunt wrote them, to tell which have been edited. Only in hunt.json. */
  fileHashes: z.array(count).optional(),
  /** Hashes of the abstract states, needed to merge reports. Only hunt.json has them. */
  states: z.array(z.int()).optional(),
  /**
   * Pairs of conditions that held at the same event, such as `fault kill + role LEADING BROADCAST`. Only in hunt.json,
   * with --coverage.
   */
  situations: z.array(z.string()).optional(),
  /**
   * Coverage summary for --coverage: the number of pairs reached, conditions that never occurred, and the likeliest
   * pairs among those not reached.
   */
  unreached: z.strictObject({ reached: count, never: names, pairs: names }).optional(),
  /** What no run tested, for --coverage. It's missing if the version that saved the hunt didn't record it. */
  gaps: z
    .strictObject({
      settings: names,
      unsent: names,
      neverSucceeded: names,
      messages: names,
      boundaries: names,
      faults: names.optional(),
      neverDrawn: z.strictObject({ faults: names, conditions: names }).default({ faults: [], conditions: [] }),
    })
    .optional(),
  /** Known bugs of the preset that no counterexample needs. Only in the output of --json, and not for `fixed`. */
  missed: names.optional(),
  /**
   * Bugs that showed no effect, each with a built-in scenario to hunt from, if one is known. Only in the output of
   * --json.
   */
  untested: z
    .array(
      z.strictObject({
        bug: z.string(),
        suggestion: z.strictObject({ scenario: z.string(), rule: z.string() }).nullable(),
      }),
    )
    .optional(),
});

/** Reads the hunt.json of any version. It fills in the fields whose default depends on another field. */
export const savedHuntJson = huntJson
  .extend({
    wallMsTotal: huntJson.shape.wallMsTotal.optional(),
    changedRunFailure: z.enum(['old checkout', 'no difference']).optional(),
  })
  .transform(({ changedRunFailure, ...saved }): HuntJson => ({
    ...saved,
    ...(defaultsToSimpleTiming(saved.version) && startWithSimpleTiming(convertStart(saved))),
    ...(changedRunFailure === 'no difference' && { changedRunFailure }),
    wallMsTotal: saved.wallMsTotal ?? saved.wallMs,
    found: saved.found.map((each) => ({ build: saved.version, ...each })),
    chunks: saved.chunks.map((each) => ({ build: saved.version, ...each })),
  }));

function startWithSimpleTiming({ given, script }: HuntStart): HuntStart {
  return {
    given: given === null ? null : { timing: 'simple', ...given },
    ...(script !== undefined && { script: withSimpleTiming(script) }),
  };
}

function convertStart({ given, script }: HuntStart): HuntStart {
  return {
    given: huntJson.shape.given.parse(applyChanges(given, listChanges(given))),
    ...(script !== undefined && { script: convertMeanings(script) }),
  };
}

type HuntStart = Pick<HuntJson, 'given' | 'script'>;
export type HuntJson = z.output<typeof huntJson>;
export type CounterexampleJson = HuntJson['found'][number];
export type SeedChunkJson = HuntJson['chunks'][number];
