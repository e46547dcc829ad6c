/** Schema of `zablab run --json`: one object. Fields may be added without a new formatVersion. */

import { z } from 'zod';
import { exportBasis, exportMeasurements } from '../../experiment/json.ts';
import type { Violation } from '../../properties/catalog.ts';
import { countRequests } from '../../simulation/evidence.ts';
import { violationSentence } from '../../simulation/failure-text.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { exportWarning } from '../../simulation/warnings/warning.ts';
import { basisFields, experimentJson, requestCountsJson, warningsJson } from '../experiment/experiment-json.ts';
import { failedLineJson } from '../explain/failed-line.ts';
import { violationStepsJson } from '../explain/steps.ts';
import { reproduceCommand } from '../io/run-options.ts';
import { isUnjudged, type ExecutedRun } from './execute.ts';
import { keyJson, problemJson } from './problem-json.ts';

export const runJson = z.strictObject({
  formatVersion: z.literal(1),
  /** Name of the scenario. */
  scenario: z.string(),
  /** File of the scenario as typed on the command line. */
  file: z.string(),
  seed: z.string(),
  preset: z.string(),
  /** Ids of all active mutations, including those of the preset. */
  mutations: z.array(z.string()),
  mode: z.enum(['fine', 'coarse']),
  /** Whether every expectation is met and no property is violated except those that the scenario expects to be. */
  ok: z.boolean(),
  /** False when Ctrl-C ended the run; the other fields then cover only the executed part. */
  complete: z.boolean(),
  events: z.int().nonnegative(),
  virtualMs: z.number().nonnegative(),
  wallMs: z.number().nonnegative(),
  /**
   * Hash of the trace, 16 hexadecimal digits. The same scenario, seed, preset, mutations, mode and version give the
   * same hash on every machine.
   */
  traceHash: z.string().regex(/^[0-9a-f]{16}$/),
  properties: z.record(z.string(), z.enum(['held', 'violated', 'not-exercised', 'unknown'])),
  /** Why a property is `unknown`, for those that give a reason. Absent if none does. */
  reasons: z.record(z.string(), z.string()).optional(),
  expectations: z.array(
    z.strictObject({
      text: z.string(),
      line: z.int().nonnegative(),
      column: z.int().nonnegative(),
      ok: z.boolean(),
      /** Actual result; empty if the expectation is met. */
      found: z.string(),
    }),
  ),
  /** Values by name. Times are in milliseconds, and null means "never". */
  measurements: z.record(z.string(), z.number().nullable()),
  ...basisFields,
  requestCounts: requestCountsJson,
  /** First violation that the scenario does not expect. If there is none, the first expected one. */
  violation: z
    .strictObject({
      property: z.string(),
      event: z.int().positive(),
      virtualMs: z.number().nonnegative(),
      explanation: z.string(),
    })
    .nullable(),
  /**
   * Steps that lead to the earliest violation; null if there is none. Absent if several scenarios are run, and in
   * `replay`.
   */
  explanation: violationStepsJson.nullable().optional(),
  /**
   * Why the first failed line failed; null if none did, or if an unexpected violation came first. Absent where
   * `explanation` is.
   */
  failedLine: failedLineJson.nullable().optional(),
  /**
   * The preset's bugs that cause the first unexpected violation, if that could be established. Absent where
   * `explanation` is.
   */
  knownBugs: z.array(z.string()).optional(),
  /** A lesson's steps, up to the first that failed, each with its right answer. Absent if they weren't played. */
  steps: z.array(z.strictObject({ answer: z.string().nullable(), problem: z.string().nullable() })).optional(),
  /** The key, if the scenario is a problem. */
  problem: keyJson.optional(),
  /** Servers at the end of the run. */
  servers: z.array(
    z.strictObject({
      name: z.string(),
      sid: z.int(),
      state: z.string(),
      /** Value of currentEpoch; -1 if the server has none. */
      epoch: z.int(),
      /** Last zxid applied to the data tree, in hexadecimal with 0x. */
      zxid: z.string().regex(/^0x[0-9a-f]+$/),
      /** Release that the server runs. */
      preset: z.string(),
    }),
  ),
  /** Command that repeats the run. */
  replay: z.string(),
  /** What didn't happen as the scenario was written. `line` is 0 if the cause isn't in the file. */
  warnings: warningsJson,
});

export type RunJson = z.output<typeof runJson>;

/** Output of `zablab run --json` for several scenarios or a folder. */
export const runsJson = z.strictObject({
  formatVersion: z.literal(1),
  /** Whether all files are valid scenarios and each run is `ok`. */
  ok: z.boolean(),
  runs: z.array(runJson),
  experiments: z.array(experimentJson),
  problems: z.array(problemJson),
  /** Files that are not valid scenarios, with the error. */
  unread: z.array(z.strictObject({ file: z.string(), message: z.string(), others: z.array(z.string()).optional() })),
});

export type RunsJson = z.output<typeof runsJson>;

export function buildRunJson(run: Run, named: string, played: ExecutedRun): RunJson {
  const { result, isComplete, wallMs, steps } = played;
  const {
    scenario,
    seed,
    preset,
    mutations,
    mode,
    ok,
    events,
    virtualUs,
    traceHash,
    properties,
    expectations,
    violation,
  } = result;
  const found = violation?.violation ?? null;
  const reasons = properties.flatMap(({ id, reason }) => (reason === undefined ? [] : [[id, reason] as const]));
  return {
    formatVersion: 1,
    scenario,
    file: run.scenario.file,
    seed,
    preset,
    mutations: [...mutations],
    mode,
    ok: ok && !isUnjudged(played),
    complete: isComplete,
    events,
    virtualMs: virtualUs / 1000,
    wallMs: Math.round(wallMs * 10) / 10,
    traceHash,
    properties: Object.fromEntries(properties.map(({ id, status }) => [id, status])),
    ...(reasons.length === 0 ? {} : { reasons: Object.fromEntries(reasons) }),
    expectations: expectations.map(({ text, place, ok, found }) => ({
      text,
      line: place.line,
      column: place.column,
      ok,
      found,
    })),
    measurements: exportMeasurements(result.measurements),
    ...exportBasis(result.measurements),
    requestCounts: countRequests(run, result),
    violation: found === null ? null : violationJson(run, found),
    ...(steps === undefined ? {} : { steps: steps.map(({ answer, problem }) => ({ answer, problem })) }),
    servers: result.servers.map(({ zxid, ...server }) => ({ ...server, zxid: `0x${zxid}` })),
    replay: reproduceCommand(run, named),
    warnings: result.warnings.map(exportWarning),
  };
}

function violationJson(run: Run, violation: Violation): NonNullable<RunJson['violation']> {
  return {
    property: violation.property,
    event: violation.event,
    virtualMs: violation.at / 1000,
    explanation: violationSentence(run, violation),
  };
}
