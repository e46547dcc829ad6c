/** Connects the events of a trace with the messages that they receive. */

import type { LabTrace, TraceAction, TraceEvent } from './schema.ts';

/** Extra time, beyond the network latency, that a message can take because its sender and receiver fsync. */
export const HANDLING_US = 10_000;

/** The action that a receive event delivers. */
export function deliveredAction({ events }: LabTrace, event: TraceEvent): TraceAction | undefined {
  return event.type === 'receive' ? events[event.cause - 1]?.actions[event.action] : undefined;
}

/** The name of the event's server or client; empty for the network. */
export const subjectOf = (event: TraceEvent | undefined): string =>
  event === undefined || event.type === 'network' ? '' : event.node;
