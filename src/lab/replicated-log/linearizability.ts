/**
 * Checks linearizability: whether a single server that executes all requests one by one could have given the same
 * answers.
 *
 * Each client has one request at a time. A search state therefore consists of the current value and the number of
 * requests executed for each client.
 */

import type { PlannedOperation } from './plan.ts';

export interface ClientCall extends Pick<PlannedOperation, 'op' | 'key' | 'value'> {
  readonly client: number;
  readonly from: number;
  /** Time of the answer; Infinity if there is none. The request may then have been executed or not. */
  readonly to: number;
  /** Value that a get returned; null for other operations. */
  readonly answer: string | null;
  /** Index of the run's entry that contains the reply; -1 if there is none. */
  readonly entry: number;
}

/** First answer that no order of the requests explains; null if there is none. */
export function firstNonLinearizableCall(calls: readonly ClientCall[]): ClientCall | null {
  let odd: ClientCall | null = null;
  for (const key of new Set(calls.map((call) => call.key))) {
    const found = findFirstViolation(calls.filter((call) => call.key === key));
    if (found !== null && (odd === null || found.to < odd.to)) odd = found;
  }
  return odd;
}

function findFirstViolation(calls: readonly ClientCall[]): ClientCall | null {
  if (isLinearizable(calls)) return null;
  const answered = calls.filter(({ to }) => to !== Infinity).sort((a, b) => a.to - b.to);
  let good = 0;
  let bad = answered.length;
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (isLinearizable(callsKnownAt(calls, answered[middle - 1]?.to ?? 0))) good = middle;
    else bad = middle;
  }

  return answered[bad - 1] ?? null;
}

/** Requests as they were known at `time`, without later answers. */
function callsKnownAt(calls: readonly ClientCall[], time: number): ClientCall[] {
  return calls
    .filter(({ from }) => from <= time)
    .map((call) => (call.to <= time ? call : { ...call, to: Infinity, answer: null }));
}

function isLinearizable(calls: readonly ClientCall[]): boolean {
  const clients = [...new Set(calls.map(({ client }) => client))];
  const queues = clients.map((client) =>
    calls.filter((call) => call.client === client).sort((a, b) => a.from - b.from),
  );
  const seen = new Set<string>();
  const canEnd = (done: readonly number[], value: string): boolean => {
    const next = queues.map((queue, i) => queue[done[i] ?? 0]);
    const deadline = Math.min(...next.map((call) => call?.to ?? Infinity));
    if (deadline === Infinity) return true;

    const state = `${done.join()} ${value}`;
    if (seen.has(state)) return false;

    seen.add(state);
    return next.some((call, i) => {
      if (call === undefined || call.from > deadline) return false;
      if (call.op === 'get' && call.to !== Infinity && call.answer !== value) return false;
      return canEnd(done.with(i, (done[i] ?? 0) + 1), valueAfter(call, value));
    });
  };

  return canEnd(
    queues.map(() => 0),
    '',
  );
}

function valueAfter(call: ClientCall, value: string): string {
  if (call.op === 'get') return value;
  return call.op === 'put' ? call.value : value + call.value;
}
