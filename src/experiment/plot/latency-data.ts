/** Collects what the latency plot shows. It's plain data, so a worker can send it. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import type { RequestSample } from '../../measurements/samples.ts';
import { requestSamples, type MeasurementState } from '../../measurements/state.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../simulation/simulation.ts';
import type { Rates } from '../../view/live/request-totals.ts';
import {
  listPlottedFaults,
  recordFaultSnapshot,
  type FaultSnapshot,
  type PlottedFault,
} from '../../view/record/fault-spans.ts';

export interface PlottedRequest extends Pick<RequestSample, 'outcome' | 'dueAt' | 'event'> {
  readonly client: string;
  /** The request's latency or, if it's still pending, how long it has waited. */
  readonly latencyUs: number;
  readonly error: string | null;
}

/** Times are virtual microseconds. */
export interface LatencyData {
  readonly from: number;
  readonly to: number;
  readonly requests: readonly PlottedRequest[];
  /** The run's faults, ordered by start time. */
  readonly faults: readonly PlottedFault[];
  /** When each new leader took over, not counting the run's first leader. */
  readonly leaders: readonly { readonly at: number; readonly name: string }[];
  /** Successes per second, for a strip below the latencies. Null if the requests have been thinned out. */
  readonly rates: Rates | null;
}

/** Runs a scenario to its end, and returns its requests and faults. */
export function recordLatencies(run: Run, onEvent?: () => void): LatencyData {
  const snapshots: FaultSnapshot[] = [];
  const simulation = openSimulation(run, (ensemble) => {
    recordFaultSnapshot(snapshots, ensemble);
    onEvent?.();
  });
  advanceSimulation(simulation);
  return buildLatencyData(
    run.ensemble,
    simulation.monitor.measurements,
    listPlottedFaults(snapshots, run.ensemble.world.now),
  );
}

/** Builds the latency plot's data from the run so far. */
function buildLatencyData(
  ensemble: Ensemble,
  measurements: MeasurementState,
  faults: readonly PlottedFault[],
): LatencyData {
  const { now } = ensemble.world;
  const names = makeNameLookup(ensemble);
  return {
    from: 0,
    to: now,
    requests: requestSamples(measurements).map(({ client, outcome, dueAt, endedAt, event, error }) => ({
      client: names.node(client),
      outcome,
      dueAt,
      latencyUs: (endedAt ?? now) - dueAt,
      event,
      error: error === 'OK' ? null : error,
    })),
    faults,
    leaders: measurements.leaders.slice(1).map(({ at, node }) => ({ at, name: names.node(node) })),
    rates: null,
  };
}
