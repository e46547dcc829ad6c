import type { RequestOutcome } from '../../src/measurements/samples.ts';
import type { MeasurementState } from '../../src/measurements/state.ts';

/** Counts the requests of all workloads. */
export function requestCounts({ workloads, waiting }: MeasurementState): Record<RequestOutcome | 'waiting', number> {
  const total = (outcome: RequestOutcome): number =>
    [...workloads.values()].reduce((sum, { outcomes }) => sum + outcomes[outcome], 0);
  return {
    confirmed: total('confirmed'),
    failed: total('failed'),
    unknown: total('unknown'),
    lost: total('lost'),
    waiting: waiting.size,
  };
}
