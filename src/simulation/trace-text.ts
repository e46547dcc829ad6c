/**
 * Formats the events of a run as NDJSON. The first line describes the run. Each further line is an event with its
 * input, effect, notes and cause. `at` is virtual microseconds, and `node` an index into the first line's `nodes`.
 */

import { traceEventOf } from '../actions/trace-event.ts';
import { threadName } from '../kernel/enabled-events.ts';
import type { EventRecord } from '../kernel/world.ts';
import type { Run } from './run-scenario.ts';

export function formatTraceHeader({ scenario, seed, preset, mutations, mode, ensemble }: Run): string {
  const nodes = ensemble.world.nodes.map(({ name }) => name);
  return lineOf({
    formatVersion: 1,
    scenario: scenario.document.name,
    seed,
    preset,
    mutations: mutations.map(({ id }) => id),
    mode,
    nodes,
  });
}

export function formatTraceLine({ ensemble }: Run, record: EventRecord): string {
  const { id, at, node, thread, notes, ...rest } = traceEventOf(record);
  const name = node === -1 || thread === -1 ? null : threadName(ensemble.world, node, thread);
  return lineOf({ id, at, node, thread: name, ...rest, notes });
}

function lineOf(value: unknown): string {
  return `${JSON.stringify(value)}\n`;
}
