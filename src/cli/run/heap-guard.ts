/** Stops a run that outgrows Node's heap, which would otherwise abort the process. */

import { describeHeapLimit, heapLimitBytes, isHeapFull, withoutReserve } from '../../gateway/heap-usage.ts';
import { HeapFullError, setRunGuard } from '../../simulation/run-guard.ts';

/** Guards every later run on this thread. */
export function guardHeap(): void {
  const limitBytes = heapLimitBytes();
  const usableBytes = withoutReserve(limitBytes);
  setRunGuard((scenario) => {
    // V8 releases what one collection freed only later, so an earlier run's memory can take a second one to go.
    if (!isHeapFull(usableBytes) || !isHeapFull(usableBytes)) return;
    const { mb, remedy } = describeHeapLimit(limitBytes);
    const place = scenario.lines.findLast(({ verb }) => verb === 'workload')?.place ?? {
      file: scenario.file,
      line: 0,
      column: 0,
    };

    const advice = 'The servers keep every write, so send fewer or smaller ones, or leave $n out of their data';
    throw new HeapFullError(place, `the run stopped because it filled its ${mb} MB of memory. ${advice}. ${remedy}`);
  });
}
