/** Finds the first event in which this build's run differs from another build's trace. */

import { z } from 'zod';
import { findDifferingField, type DifferingField } from '../../../base/differing-field.ts';
import type { Ensemble } from '../../../ensemble/ensemble.ts';
import type { Scenario } from '../../../scenario/parse-scenario.ts';
import { openRun, type RunOptions } from '../../../simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../../simulation/simulation.ts';
import { formatTraceLine } from '../../../simulation/trace-text.ts';
import { BUILD_COMPARISON_TEXT } from '../../../text/explain.ts';
import { nullOnInternalError } from './crash.ts';

const item = z.looseObject({ type: z.string() });

/** A trace event without its notes, whose form may differ between versions. The most informative fields come first. */
const plainEvent = z.object({
  thread: z.string().nullable(),
  node: z.int(),
  input: item.nullable(),
  effect: item.nullable(),
  at: z.number(),
});

type PlainEvent = z.output<typeof plainEvent>;

export interface DifferingEvent {
  readonly event: number;
  readonly atUs: number;
  /** Null if that build's run has already ended. */
  readonly here: string | null;
  readonly there: string | null;
  readonly field: DifferingField | null;
  /** The event in which this build's thread requested the effect that it performs now. */
  readonly step: number;
}

/** Returns null if both runs have the same events. */
export function findDifferingEvent(
  trace: readonly string[],
  scenario: Scenario,
  options: RunOptions,
): DifferingEvent | null {
  const run = openRun(scenario, { ...options, traced: true });
  const simulation = openSimulation(run);
  const { ensemble } = run;
  const steps = new Map<string | null, number>();
  for (let event = 1; ; event++) {
    const isRunning = nullOnInternalError(() => advanceSimulation(simulation, { events: 1 })) === 'events';
    const mine = isRunning ? parseTraceEvent(formatTraceLine(run, ensemble.world.record)) : null;
    const theirs = event <= trace.length ? parseTraceEvent(trace[event - 1] ?? '') : null;
    if (mine === null && theirs === null) return null;

    if (mine !== null && (mine.input !== null || mine.thread === null)) steps.set(mine.thread, event);
    const field = findDifferingField(mine, theirs);
    if (field === null) continue;
    return {
      event,
      atUs: mine?.at ?? theirs?.at ?? 0,
      here: mine === null ? null : formatEvent(mine, ensemble),
      there: theirs === null ? null : formatEvent(theirs, ensemble),
      field: field.path === '' ? null : field,
      step: (mine === null ? undefined : steps.get(mine.thread)) ?? event,
    };
  }
}

/** Describes an event of the trace, and returns its time. */
export function describeEvent(line: string, ensemble: Ensemble): { readonly atUs: number; readonly happens: string } {
  const event = parseTraceEvent(line);
  return { atUs: event.at, happens: formatEvent(event, ensemble) };
}

function parseTraceEvent(line: string): PlainEvent {
  return plainEvent.parse(JSON.parse(line));
}

/** Describes an event, such as `s1.QuorumPeer: receives NEWLEADER, then append`. */
function formatEvent({ node, thread, input, effect }: PlainEvent, { world }: Ensemble): string {
  const titles = [
    ...(input === null ? [] : [BUILD_COMPARISON_TEXT.received(titleOf(input))]),
    ...(effect === null ? [] : [titleOf(effect)]),
  ];
  const actor = thread ?? world.nodes[node]?.name ?? BUILD_COMPARISON_TEXT.simulator;
  return titles.length === 0 ? actor : `${actor}: ${titles.join(', then ')}`;
}

/** Names an input or effect with its packet, item, or file: `send PROPOSAL`. */
function titleOf({ type, packet, item: queued, file }: z.output<typeof item>): string {
  const carried = item.safeParse(packet ?? queued).data?.type ?? file;
  if (typeof carried !== 'string') return type;
  return type === 'packet' ? carried : `${type} ${carried}`;
}
