/** The rules that every replicated log must obey, whatever its protocol. Raft, Zab and Paxos all satisfy them. */

import type { HistoryCall } from '../../properties/history/linearizability.ts';
import type { Json, JsonObject } from './protocol.ts';

export type LogRule =
  | 'election safety'
  | 'state machine safety'
  | 'apply order'
  | 'linearizability'
  | 'liveness'
  | 'disk limit'
  | 'message limit'
  | 'I/O protocol'
  | 'response time limit'
  | 'determinism';

export interface RuleViolation {
  readonly rule: LogRule;
  readonly text: string;
  /** Indexes of the run's entries that show the violation. */
  readonly entries: readonly number[];
  /** Key whose requests explain the violation; null if it concerns no particular key. */
  readonly key: string | null;
  /** That key's requests, if they aren't linearizable. */
  readonly history?: readonly HistoryCall[];
  /** Distinguishes different ways to violate one rule. Minimizing a run must preserve the symptom. */
  readonly symptom?: string;
  /** The server that has stopped making progress. */
  readonly stuck?: number;
  /** Whether the run needed a lasting leader, and had none. */
  readonly lacksLeader?: boolean;
}

export function makeRuleViolation(
  rule: LogRule,
  text: string,
  entries: readonly number[] = [],
  key: string | null = null,
): RuleViolation {
  return { rule, text, entries, key };
}

export interface LogCheckerState {
  /**
   * Log entries by index, as they were first applied. `by` is the server that applied it, and `at` is an index into the
   * run's entries.
   */
  readonly log: { readonly text: string; readonly by: number; readonly at: number }[];
  readonly epochs: Map<number, { readonly by: number; readonly at: number }>;
  /** Last index that each server has applied since its start; 0 if none. */
  readonly applied: number[];
  /** Characters that each server's disk uses, by key. */
  readonly stored: Map<string, number>[];
}

export function makeLogCheckerState(servers: readonly string[]): LogCheckerState {
  return {
    log: [],
    epochs: new Map(),
    applied: servers.map(() => 0),
    stored: servers.map(() => new Map<string, number>()),
  };
}

export function checkOneLeaderPerEpoch(
  { epochs }: LogCheckerState,
  names: readonly string[],
  by: number,
  epoch: number,
  at: number,
): RuleViolation | null {
  const other = epochs.get(epoch);
  if (other === undefined) epochs.set(epoch, { by, at });
  if (other === undefined || other.by === by) return null;
  return makeRuleViolation(
    'election safety',
    `${names[other.by]} and ${names[by]} both became leader of epoch ${epoch}.`,
    [other.at, at],
  );
}

/** Checks an applied entry. `text` is null for a snapshot that contains all entries up to `index`. */
export function checkAppliedEntry(
  ledger: LogCheckerState,
  names: readonly string[],
  by: number,
  index: number,
  text: string | null,
  at: number,
): RuleViolation | null {
  const before = ledger.applied[by] ?? 0;
  ledger.applied[by] = index;
  if (index <= before) {
    return makeRuleViolation('apply order', `${names[by]} applied entry ${index} after entry ${before}.`, [at]);
  }

  if (text === null) return null;
  const known = ledger.log[index];
  if (known === undefined) ledger.log[index] = { text, by, at };
  if (known === undefined || known.text === text) return null;

  const what = `${names[by]} applied ${text} at index ${index}, but ${names[known.by]} had applied ${known.text} there.`;
  return makeRuleViolation('state machine safety', what, [known.at, at]);
}

const sizeOf = (key: string, value: Json): number => (value === null ? 0 : key.length + JSON.stringify(value).length);

/** Number of characters by which these writes would shrink a server's disk. */
export function diskSpaceFreedBy({ stored }: LogCheckerState, by: number, writes: readonly JsonObject[]): number {
  const values = new Map(writes.flatMap((each) => Object.entries(each)));
  return [...values].reduce((sum, [key, value]) => sum + (stored[by]?.get(key) ?? 0) - sizeOf(key, value), 0);
}

export function checkDiskCapacity(
  { stored }: LogCheckerState,
  names: readonly string[],
  by: number,
  values: JsonObject,
  room: number,
  at: number,
): RuleViolation | null {
  const own = stored[by] ?? new Map<string, number>();
  for (const [key, value] of Object.entries(values)) {
    if (value === null) own.delete(key);
    else own.set(key, sizeOf(key, value));
  }

  const size = [...own.values()].reduce((sum, each) => sum + each, 0);
  if (size <= room) return null;
  return makeRuleViolation('disk limit', `${names[by]} stored ${size} characters, but its disk holds only ${room}.`, [
    at,
  ]);
}

/** Checks that every server that is up has applied the whole log. Returns null if so. */
export function checkAllCaughtUp(
  { log, applied }: LogCheckerState,
  names: readonly string[],
  retired: readonly number[],
  hasWrites: boolean,
  since: string,
): RuleViolation | null {
  if (log.length === 0) {
    const text = 'No server reported applying an entry. Report each one with the "apply" action.';
    return hasWrites ? { ...makeRuleViolation('state machine safety', text), symptom: 'nothing applied' } : null;
  }

  const last = log.length - 1;
  const behind = applied.findIndex((index, node) => index < last && !retired.includes(node));
  if (behind === -1) return null;

  const newest = log[last];
  const text = `${names[behind]} is stuck at index ${applied[behind]} while ${names[newest?.by ?? 0]} has applied index ${last}, ${since}.`;
  return {
    ...makeRuleViolation('liveness', text, newest === undefined ? [] : [newest.at]),
    symptom: 'behind',
    stuck: behind,
  };
}
