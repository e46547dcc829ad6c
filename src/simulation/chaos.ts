/** The workbench's chaos switch. Its faults enter the run as clicks, which can be undone one by one. */

import { FAULT_DURATION_FRACTION, faultLines, type ChaosSettings } from '../actions/chaos-faults.ts';
import { parseLiveLine } from './parse-line.ts';
import {
  advanceSimulation,
  applyInput,
  hasPendingWork,
  type AdvanceLimits,
  type RunMonitor,
  type Simulation,
  type StopReason,
} from './simulation.ts';

export interface ChaosSchedule extends ChaosSettings {
  /** Virtual time of the first fault. */
  readonly since: number;
}

/** Finds the next line from the run's log alone, so the result is the same after a rewind and for any step size. */
function nextLine(
  { ensemble, log }: Pick<Simulation<unknown>, 'ensemble' | 'log'>,
  chaos: ChaosSchedule,
): { readonly at: number; readonly line: string } | null {
  const { now } = ensemble.world;
  const isLogged = (at: number, line: string): boolean =>
    log.findLast((entry) => entry.at === at && entry.written === line) !== undefined;
  for (let nth = Math.max(0, Math.floor((now - chaos.since) / chaos.everyUs)); ; nth++) {
    const [fault, repair] = faultLines(ensemble, chaos, nth).map(({ written }) => JSON.stringify(written));
    if (fault === undefined || repair === undefined) return null;

    const begins = chaos.since + nth * chaos.everyUs;
    const ends = begins + Math.floor(chaos.everyUs * FAULT_DURATION_FRACTION);
    if (!isLogged(begins, fault)) {
      if (begins >= now) return { at: begins, line: fault };
    } else if (ends >= now && !isLogged(ends, repair)) return { at: ends, line: repair };
  }
}

/** Like `advanceSimulation`, but injects random faults along the way. */
export function advanceWithChaos<C extends RunMonitor>(
  sim: Simulation<C>,
  chaos: ChaosSchedule,
  bounds: AdvanceLimits,
): StopReason {
  const { ensemble, monitor } = sim;
  const last = ensemble.world.events + (bounds.events ?? Infinity);
  for (;;) {
    const events = last - ensemble.world.events;
    const next = nextLine(sim, chaos);
    if (next === null || next.at > (bounds.until ?? monitor.endsAt(hasPendingWork(sim)))) {
      return advanceSimulation(sim, { ...bounds, events });
    }

    const stop = advanceSimulation(sim, { ...bounds, until: next.at, events });
    if (stop === 'events' || stop === 'asked') return stop;

    // A server may have been added or removed on the way.
    if (nextLine(sim, chaos)?.line !== next.line) continue;
    applyInput(sim, parseLiveLine(ensemble, next.line, 'chaos'), { at: next.at, written: next.line });
    if (bounds.stops?.(ensemble) === true) return 'asked';
  }
}
