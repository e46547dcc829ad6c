/** Stops a run that outgrows Node's heap, which would otherwise abort the process. */
import { describeHeapLimit, heapLimitBytes, isHeapFull } from '../../gateway/heap-usage.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Run } from '../../simulation/run-scenario.ts';

/** A write takes dozens of events and at most a few megabytes, so the reserve lasts from one look to the next. */
const EVENTS_PER_LOOK = 256;
const RESERVE_BYTES = 64e6;

/** Returns a function to call after each event. It throws InputError. */
export function makeHeapGuard({ scenario, ensemble: { world } }: Run): () => void {
  const limitBytes = heapLimitBytes();
  const usableBytes = limitBytes - Math.min(RESERVE_BYTES, limitBytes / 3);
  return () => {
    // V8 releases what one collection freed only later, so an earlier run's memory can take a second one to go.
    if (world.events % EVENTS_PER_LOOK !== 0 || !isHeapFull(usableBytes) || !isHeapFull(usableBytes)) return;
    const { mb, remedy } = describeHeapLimit(limitBytes);
    const place = scenario.lines.findLast(({ verb }) => verb === 'workload')?.place ?? { file: scenario.file, line: 0, column: 0 };
    const advice = 'The servers keep every write, so send fewer or smaller ones, or leave $n out of their data';
    throw new InputError(place, `the run stopped because it filled its ${mb} MB of memory. ${advice}. ${remedy}`);
  };
}
