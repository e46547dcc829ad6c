/**
 * Computes an event's causal past and future (happens-before), from the order of events on each node and the messages
 * between nodes. The past is a prefix of each node's events, and the future is a suffix.
 */

import { traceRowAt, type Trace, type TraceRow } from '../../ensemble/trace.ts';

export interface CausalCone {
  readonly event: number;
  readonly node: number;
  /** Last event of each node in the causal past, indexed by node; 0 for none. */
  readonly past: readonly number[];
  /** First event of each node in the causal future, indexed by node; 0 for none so far. */
  readonly future: readonly number[];
  /** Virtual times of the events in `past`, in microseconds. */
  readonly pastAt: readonly number[];
  /** Virtual times of the events in `future`, in microseconds. */
  readonly futureAt: readonly number[];
  /** The event and its chain of causes, newest first. */
  readonly chain: readonly CausalChainStep[];
}

export interface CausalChainStep {
  readonly event: number;
  readonly at: number;
  readonly node: number;
}

const CHAIN_MAX = 300;

/** Returns the cone of an event; null if the event belongs to no node. */
export function causalCone(trace: Trace, event: number, nodes: number): CausalCone | null {
  const row = traceRowAt(trace, event);
  if (row === null || row.node === -1) return null;

  const past = pastOf(trace, row, nodes);
  const future = futureOf(trace, row, nodes);
  const timesOf = (events: readonly number[]): number[] => events.map((id) => traceRowAt(trace, id)?.at ?? 0);
  return {
    event,
    node: row.node,
    past,
    future,
    pastAt: timesOf(past),
    futureAt: timesOf(future),
    chain: causalChainOf(trace, event),
  };
}

/** Scans backward, so a node's last event in the causal past is known before earlier messages to that node are examined. */
function pastOf(trace: Trace, { id, node }: TraceRow, nodes: number): number[] {
  const past = Array.from({ length: nodes }, (_, i) => (i === node ? id : 0));
  for (let event = id; event >= trace.first && past.some((frontier) => frontier < event); event--) {
    const row = traceRowAt(trace, event);
    if (row === null || row.node === -1 || event > (past[row.node] ?? 0)) continue;
    const sender = row.cause === 0 ? null : traceRowAt(trace, row.cause);
    if (sender !== null && sender.node !== -1) past[sender.node] = Math.max(past[sender.node] ?? 0, sender.id);
  }
  return past;
}

function futureOf(trace: Trace, { id, node }: TraceRow, nodes: number): number[] {
  const future = Array.from({ length: nodes }, (_, i) => (i === node ? id : Infinity));
  for (let event = id + 1; event <= trace.length && future.some((frontier) => frontier > event); event++) {
    const row = traceRowAt(trace, event);
    if (row === null || row.node === -1 || event > (future[row.node] ?? 0)) continue;
    const sender = row.cause < id ? null : traceRowAt(trace, row.cause);
    if (sender !== null && sender.node !== -1 && sender.id >= (future[sender.node] ?? Infinity)) {
      future[row.node] = event;
    }
  }
  return future.map((frontier) => (frontier === Infinity ? 0 : frontier));
}

/** Returns the event and its chain of causes, newest first. */
function causalChainOf(trace: Trace, event: number): CausalChainStep[] {
  const chain: CausalChainStep[] = [];
  for (
    let step = traceRowAt(trace, event);
    step !== null && chain.length < CHAIN_MAX;
    step = step.cause === 0 ? null : traceRowAt(trace, step.cause)
  ) {
    chain.push({ event: step.id, at: step.at, node: step.node });
  }
  return chain;
}
