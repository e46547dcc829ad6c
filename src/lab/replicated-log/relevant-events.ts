/** Picks the events of a run that a student needs to see in order to understand its violation. */
import type { Json } from './protocol.ts';
import type { RunEntry, RunOutcome } from './state.ts';
import { conflictWrites } from './conflict.ts';

const FAULTS: readonly Json[] = ['crash', 'cut', 'heal', 'link', 'slow', 'hold'];
/** A run with at most this many disk writes shows them all. */
const WRITES_MAX = 24;
/** A longer run shows this many of the latest events of each suspicious kind. */
const SUSPECTS_MAX = 6;
/** Longest chain of causes to show. Without a limit, a message loop would crowd out the events that led to it. */
const CHAIN_MAX = 8;
/** Extra time, beyond the network latency, that a message can take because its sender and receiver fsync. */
const HANDLING_MS = 10;

/** Indexes of the entries that explain the outcome, in order. */
export function relevantEntries(outcome: RunOutcome): number[] {
  const { entries, calls, violation } = outcome;
  const chosen = (violation?.entries ?? []).flatMap((id) => chainTo(entries, id));
  // The run goes on after a wrong reply, but nothing later can have caused it.
  const end = violation?.rule === 'linearizability' ? (violation.entries.at(-1) ?? 0) : entries.length;
  const replies = calls.filter(({ key, entry }) => key === violation?.key && entry <= end).map(({ entry }) => entry);
  const conflict = conflictWrites(outcome);
  // A request that stores neither of two conflicting entries is for another index.
  const context = [...turningPoints(entries), ...suspectWrites(outcome, end)].filter(
    (id) => conflict.length === 0 || entries[id]?.line['event'] !== 'request',
  );
  const all = [...chosen, ...conflict, ...context, ...replies.slice(-2 * SUSPECTS_MAX)];
  return [...new Set(all)].filter((id) => id >= 0 && id <= end).sort((a, b) => a - b);
}

/** An entry and the messages that led to it, back to a timer or a request. */
function chainTo(entries: readonly RunEntry[], id: number): number[] {
  const chain: number[] = [];
  for (let at = id; at >= 0 && chain.length < CHAIN_MAX; at = entries[at]?.line['event'] === 'timer' ? -1 : (entries[at]?.cause ?? -1))
    chain.push(at);
  return chain;
}

/** Faults, restarts, and new leaders, along with what decides the state that a crashed server recovers. */
function turningPoints(entries: readonly RunEntry[]): number[] {
  const ids: number[] = [];
  const started = new Set<number>();
  const lastWrite = new Map<number, number>();
  for (const [id, { line, actions, printed = actions, server }] of entries.entries()) {
    const isRestart = line['event'] === 'start' && started.has(server);
    if (line['event'] === 'start') started.add(server);
    if (line['event'] === 'crash') ids.push(lastWrite.get(server) ?? -1);
    if (printed.some((action) => action.do === 'persist')) lastWrite.set(server, id);
    const isElection = actions.some((action) => action.do === 'lead' && action.epoch !== null);
    if (isRestart || isElection || FAULTS.includes(line['event'] ?? null)) ids.push(id);
  }
  return ids;
}

/** Events up to `end` that changed a disk. If there are many, only those that removed something or answered a late message. */
function suspectWrites(outcome: RunOutcome, end: number): number[] {
  const disks = outcome.names.map(() => new Map<string, string>());
  const changes = new Set<number>();
  const removals = new Set<number>();
  for (const [id, { actions, server }] of outcome.entries.slice(0, end + 1).entries()) {
    for (const [key, value] of actions.flatMap((action) => (action.do === 'persist' ? Object.entries(action.values) : []))) {
      const before = disks[server]?.get(key) ?? '';
      const after = value === null ? '' : JSON.stringify(value);
      disks[server]?.set(key, after);
      if (after !== before) changes.add(id);
      if (after.length < before.length) removals.add(id);
    }
  }
  if (changes.size <= WRITES_MAX) return [...changes];
  const late = [...changes].filter((id) => classifyArrival(outcome, id) !== null);
  return [...[...removals].slice(-SUSPECTS_MAX), ...late.slice(-SUSPECTS_MAX)];
}

type Arrival = { readonly kind: 'retry' } | { readonly kind: 'duplicate' | 'late'; readonly ms: number };

/** Says whether a message or request has arrived before, or took longer than the run's latency; null if neither. */
export function classifyArrival({ entries, plan }: RunOutcome, id: number): Arrival | null {
  const entry = entries[id];
  if (entry === undefined) return null;
  const { line, at, cause, server } = entry;
  if (line['event'] === 'request') {
    const first = entries.findIndex((other) => other.line['client'] === line['client'] && other.line['n'] === line['n']);
    return first < id ? { kind: 'retry' } : null;
  }
  if (line['event'] !== 'message') return null;
  const ms = Math.round((at - (entries[cause]?.at ?? at)) / 1000);
  const isSame = (other: RunEntry): boolean =>
    other.cause === cause && other.server === server && other.line['message'] === line['message'];
  if (entries.slice(cause, id).some(isSame)) return { kind: 'duplicate', ms };
  return ms > plan.delay[1] + HANDLING_MS ? { kind: 'late', ms } : null;
}
