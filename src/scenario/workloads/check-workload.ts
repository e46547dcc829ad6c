/** Finds what's wrong with a workload's command, or with a condition on a measurement. */

import { describeCommandFault } from '../../text/command-faults.ts';
import type { MeasurementUnit } from '../../text/measurements.ts';
import { CommandError } from '../../zookeeper/client/command-error.ts';
import { workloadOperation } from '../../zookeeper/client/workload.ts';
import { nearestName, unknownNameMessage } from '../input-error.ts';
import type { Threshold } from './measurement-names.ts';

/** A command must be valid for a counter with any number of digits. */
const COUNTER_SAMPLES = [1, 12, 123, 1234, 12_345, 123_456_789];

/** Returns why the command is invalid for this client; null if it's valid. */
export function commandProblem(command: string, client: string): string | null {
  try {
    for (const n of COUNTER_SAMPLES) workloadOperation(command, client, n, 0);
    return null;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return `"${command.trim()}" isn't a valid zkCli command: ${describeCommandFault(error.fault)}`;
  }
}

const LIMITS: Readonly<Record<MeasurementUnit, readonly [kind: string, example: string]>> = {
  us: ['a duration with a unit', '10s'],
  'per-second': ['a rate', '100/s'],
  count: ['a plain number', '2'],
};

export interface ThresholdProblem {
  readonly message: string;
  readonly example: string;
}

export function thresholdProblem(
  { name, than, unit }: Threshold,
  known: ReadonlyMap<string, MeasurementUnit>,
): ThresholdProblem | null {
  const names = [...known.keys()];
  const meant = known.has(name)
    ? name
    : (nearestName(name, names) ?? names.find((each) => each.endsWith(` ${name.split(' ').at(-1)}`)) ?? names[0] ?? '');
  const [kind, limit] = LIMITS[known.get(meant) ?? 'count'];
  const example = `${meant.replace(' ', ' has ')} ${than} ${limit}`;
  if (meant !== name) return { message: unknownNameMessage('measurement', name, names), example };
  return known.get(name) === unit ? null : { message: `the limit for ${name} must be ${kind}`, example };
}
