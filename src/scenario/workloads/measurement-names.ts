/** The measurements that a scenario can have, and conditions on them, such as `app has outage below 10s`. */

import { parseDuration } from '../../base/duration.ts';
import { parseQuantity, splitQuantity } from '../../base/quantity.ts';
import { nameCommands } from '../../measurements/command-names.ts';
import { COMMAND_MEASURES, ELECTIONS, PROGRAM_MEASURES, WORKLOAD_MEASURES } from '../../measurements/measure.ts';
import type { MeasurementUnit } from '../../text/measurements.ts';
import { parseCondition } from '../condition.ts';
import type { Scenario, ScriptLine } from '../parse-scenario.ts';
import { listMeasuredNames } from '../programs/client-programs.ts';

export interface Threshold {
  /** Name of the measurement, such as `app outage`. */
  readonly name: string;
  readonly than: 'above' | 'below';
  /** The unit in which the limit is written. */
  readonly unit: MeasurementUnit;
  readonly limit: number;
  /** The name that a program passes to `measure`, if the measurement comes from there. */
  readonly programWork?: string;
}

const THRESHOLD = /^(?:(\S+) (?:has )?)?(\S+) (above|below) (.+)$/;

/** Parses a condition on a measurement; null if the text has another form. Doesn't check whether the measurement exists. */
export function parseThreshold(text: string): Threshold | null {
  const [, workload, measure, side, written = ''] = THRESHOLD.exec(text.trim()) ?? [];
  if (measure === undefined || (workload !== undefined && !Object.hasOwn(WORKLOAD_MEASURES, measure))) return null;

  const name = workload === undefined ? measure : `${workload} ${measure}`;
  const than = side === 'above' ? 'above' : 'below';
  const us = parseDuration(written);
  if (us !== null) return { name, than, unit: 'us', limit: us };

  const rate = parseQuantity(written, 'rate');
  if (rate !== null) return { name, than, unit: 'per-second', limit: rate };

  const { amount, unit } = splitQuantity(written);
  if (Number.isNaN(amount) || unit !== '') return null;
  return { name, than, unit: measure === 'throughput' ? 'per-second' : 'count', limit: amount };
}

type Lines = Pick<Scenario, 'lines' | 'clicks' | 'beatLines' | 'document'>;

/**
 * Like `parseThreshold`, but null for `app has expired below 1` without a workload, because that's then a condition on
 * app's sessions.
 */
export function parseLimit(text: string, scenario: Lines): Threshold | null {
  const threshold = parseThreshold(text);
  if (
    threshold === null ||
    (parseCondition(text)?.is === 'expired' && !measurementUnits(scenario).has(threshold.name))
  ) {
    return null;
  }

  const programWork = listMeasuredNames(scenario.document).find((work) => threshold.name.startsWith(`${work} `));
  return programWork === undefined ? threshold : { ...threshold, programWork };
}

/** Maps each name to its unit, in the order of a run's result. */
export function measurementUnits({ lines, clicks, beatLines, document }: Lines): ReadonlyMap<string, MeasurementUnit> {
  const workloads = [...lines, ...beatLines.flat(), ...clicks.map(({ line }) => line)].flatMap(workloadNames);
  return new Map<string, MeasurementUnit>([
    ...lines.flatMap(({ measure }) => (measure === undefined ? [] : [[measure, 'us'] as const])),
    ...workloads.flatMap((workload) =>
      Object.entries(WORKLOAD_MEASURES).map(([name, [unit]]) => [`${workload} ${name}`, unit] as const),
    ),
    ...listMeasuredNames(document).flatMap((work) =>
      PROGRAM_MEASURES.map(([name, [unit]]) => [`${work} ${name}`, unit] as const),
    ),
    ...lines
      .flatMap(commandNames)
      .flatMap((command) => COMMAND_MEASURES.map(([name, [unit]]) => [`${command} ${name}`, unit] as const)),
    [ELECTIONS, 'count'],
  ]);
}

export function workloadNames(line: ScriptLine): readonly string[] {
  if (line.verb !== 'workload') return [];
  return line.value.as === undefined ? line.value.clients : [line.value.as];
}

function commandNames(line: ScriptLine): string[] {
  return line.verb === 'workload' ? workloadNames(line).flatMap((name) => nameCommands(name, line.value.do ?? [])) : [];
}
