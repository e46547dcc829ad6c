/** Records which of some rules a run consults, and hashes its events. It only reads, so the run stays the same. */

import type { Hash64 } from '../../base/hash.ts';
import { BUG_FREE_DECISIONS } from '../../ensemble/spec.ts';
import type { World } from '../../kernel/world.ts';
import type { DecisionTable } from '../../mutations/mutation.ts';
import type { DecisionPoint } from '../../mutations/observe-decisions.ts';
import { addToRunHash } from './run-hash.ts';

export interface RunRecord {
  /** Names of rules. */
  readonly consulted: Set<string>;
  readonly answeredDifferently: Set<string>;
  readonly hash: Hash64;
}

export interface RunRecorder {
  readonly rules: readonly DecisionPoint[];
  /**
   * Which events enter the hash. Runs with and without a change are the same until they consult it, so comparing them
   * can skip that part.
   */
  hashes: 'all' | 'once consulted' | 'none';
  /** The current run's. */
  record: RunRecord;
}

type RuleFunction = (...args: readonly unknown[]) => unknown;

export function makeRunRecorder(
  rules: readonly DecisionPoint[] = [],
  hashes: RunRecorder['hashes'] = 'none',
): RunRecorder {
  return { rules, hashes, record: makeRunRecord() };
}

/** Returns an empty record, or a copy of `start` for a run that continues from there. */
export function makeRunRecord(start?: RunRecord): RunRecord {
  return {
    consulted: new Set(start?.consulted),
    answeredDifferently: new Set(start?.answeredDifferently),
    hash: { lo: 0, hi: 0, ...start?.hash },
  };
}

export function recordEvent({ hashes, record }: RunRecorder, world: World): void {
  if (hashes === 'all' || (hashes === 'once consulted' && record.consulted.size > 0)) {
    addToRunHash(record.hash, world.record);
  }
}

/**
 * Whether a rule is a function whose answer can be compared with ZooKeeper's. The client's functions return programs,
 * which can't.
 */
export function hasComparableAnswers({ layer, name }: DecisionPoint): boolean {
  return layer !== 'client' && isFunction(Reflect.get(BUG_FREE_DECISIONS[layer], name));
}

/**
 * Returns a table that gives the same answers. Only the recorder's rules are wrapped, because servers read the others
 * at almost every event.
 */
export function withRecordedRules(recorder: RunRecorder, table: DecisionTable): DecisionTable {
  if (recorder.rules.length === 0) return table;

  const made = {
    zab: { ...table.zab },
    server: { ...table.server },
    client: { ...table.client },
    kernel: { ...table.kernel },
  };
  for (const point of recorder.rules) {
    const { layer, name } = point;
    const value: unknown = Reflect.get(table[layer], name);
    const original: unknown = Reflect.get(BUG_FREE_DECISIONS[layer], name);
    const get = (): unknown => {
      recorder.record.consulted.add(name);
      return value;
    };

    const isCompared = hasComparableAnswers(point) && isFunction(value) && isFunction(original);
    Object.defineProperty(
      made[layer],
      name,
      isCompared ? { value: recordAnswers(recorder, name, value, original) } : { get },
    );
  }
  return made;
}

function recordAnswers(
  recorder: RunRecorder,
  name: string,
  changed: RuleFunction,
  original: RuleFunction,
): RuleFunction {
  return (...args) => {
    const { consulted, answeredDifferently } = recorder.record;
    if (answeredDifferently.has(name)) return changed(...args);

    consulted.add(name);
    // The original goes first, because the user's function may modify its arguments.
    const expected = original(...args);
    const answer = changed(...args);
    if (!isSameAnswer(expected, answer)) answeredDifferently.add(name);
    return answer;
  };
}

function isSameAnswer(expected: unknown, answer: unknown): boolean {
  if (expected === answer) return true;
  if (typeof expected === 'boolean') return expected === Boolean(answer);
  if (typeof expected !== 'object' || typeof answer !== 'object' || expected === null || answer === null) return false;
  if (Array.isArray(expected) && expected.length !== Reflect.get(answer, 'length')) return false;

  // A sync plan's `row` only names the branch that made it.
  return Object.entries(expected).every(
    ([key, value]) => key === 'row' || isSameAnswer(value, Reflect.get(answer, key)),
  );
}

function isFunction(value: unknown): value is RuleFunction {
  return typeof value === 'function';
}
