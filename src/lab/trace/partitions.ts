/** Finds the partitions that are in place at an event. They may overlap. */

import type { TraceEvent } from './schema.ts';

interface Partition {
  /** The event that began it. */
  readonly event: number;
  /** The servers that it separates from the rest. */
  readonly side: readonly string[];
}

/** Returns none if the events don't account for exactly the servers that are cut off. */
export function partitionsAfter(events: readonly TraceEvent[], cursor: number): Partition[] {
  let partitions: Partition[] = [];
  let isKnown = true;
  for (const [i, event] of events.slice(0, cursor).entries()) {
    if (event.type !== 'network' || event.link !== undefined) continue;
    if (event.isolated.length === 0) {
      partitions = [];
      isKnown = true;
      continue;
    }

    const change = event.partition;
    const healed = partitions.find(({ side }) => side.join() === change?.side.join());
    if (change?.isCut === true) partitions.push({ event: i + 1, side: change.side });
    else if (healed !== undefined) partitions = partitions.filter((each) => each !== healed);
    else isKnown = false;

    const named = new Set(partitions.flatMap(({ side }) => side));
    isKnown &&= named.size === event.isolated.length && event.isolated.every((name) => named.has(name));
  }
  return isKnown ? partitions : [];
}

export const separates = ({ side }: Partition, one: string, other: string): boolean =>
  side.includes(one) !== side.includes(other);
