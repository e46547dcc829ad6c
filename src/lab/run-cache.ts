/**
 * Results of earlier runs, for reuse. A student's code influences a run only through its answers. Another submission
 * with the same answers therefore produces the same run, which need not be repeated. Grading many correct submissions
 * costs little more than grading one.
 */

import type { SandboxedCode } from './sandboxed-code.ts';
import type { Harm } from './worst-failure.ts';

interface RecordedAnswer {
  readonly name: string;
  readonly args: readonly unknown[];
  /** The answer in JSON. */
  readonly answer: string;
}

interface CachedRun<T> {
  /**
   * The results of the student's functions, in call order. A submission that returns the same results produces the same
   * run.
   */
  readonly answers: readonly RecordedAnswer[];
  readonly result: T;
}

/** Cached runs, keyed by a name that doesn't depend on the student's code. */
export interface CachedRunsByName<T> {
  readonly runs: Map<string, readonly CachedRun<T>[]>;
  /** Answers shared between runs to save memory, because most of them recur. */
  readonly answers: Map<string, RecordedAnswer>;
}

export interface RunCache {
  /** How a run fails; null if it passes. */
  readonly verdicts: CachedRunsByName<Harm | null>;
  /** Number of messages between servers in a run. */
  readonly messages: CachedRunsByName<number>;
}

export function makeRunCache(): RunCache {
  const answers = new Map<string, RecordedAnswer>();
  return { verdicts: { runs: new Map(), answers }, messages: { runs: new Map(), answers } };
}

/** Code whose answers are recorded. */
export interface RecordedCode extends SandboxedCode {
  /** Exported values that were read, in JSON. They influence runs as well. */
  readonly values: ReadonlyMap<string, string>;
  /**
   * Receives each answer; null while no run is recorded. `onDrive` reports an async function, whose answers are too
   * long to store.
   */
  hearer: {
    readonly onAnswer: (name: string, args: readonly unknown[], answer: unknown) => void;
    readonly onDrive: () => void;
  } | null;
}

export function recordCalls(code: SandboxedCode): RecordedCode {
  const values = new Map<string, string>();
  const recorded: RecordedCode = {
    ...code,
    values,
    hearer: null,
    read: (name) => {
      const value = code.read(name);
      values.set(name, JSON.stringify(value) ?? '');
      return value;
    },
    call: (name, args) => {
      const answer = code.call(name, args);
      recorded.hearer?.onAnswer(name, args, answer);
      return answer;
    },
    drive: (name, args, answers) => {
      recorded.hearer?.onDrive();
      return code.drive(name, args, answers);
    },
  };
  return recorded;
}

/** Maximum number of different results to store for one run. Each of them costs calls of the next submission's code. */
const VARIANTS_MAX = 8;

/**
 * Returns the cached result of a run, or executes the run. `run` names it independently of the code. `code` is null for
 * the reference solution. Errors in the student's code are thrown.
 */
export function cachedResult<T>(known: CachedRunsByName<T>, code: RecordedCode | null, run: string, make: () => T): T {
  const key = code === null ? `reference ${run}` : `${run} ${JSON.stringify([...code.values])}`;
  const ways = known.runs.get(key) ?? [];
  const same = ways.find(({ answers }) =>
    answers.every(({ name, args, answer }) => JSON.stringify(code?.call(name, args)) === answer),
  );
  if (same !== undefined) return same.result;

  const recorded = new Map<string, RecordedAnswer>();
  let isWhole = true;
  const onAnswer = (name: string, args: readonly unknown[], answer: unknown): void => {
    const text = JSON.stringify(args);
    const question = `${name}${text}`;
    if (!recorded.has(question)) recorded.set(question, internAnswer(known, name, text, JSON.stringify(answer)));
  };

  if (code !== null) code.hearer = { onAnswer, onDrive: () => (isWhole = false) };
  try {
    const result = make();
    if (isWhole && ways.length < VARIANTS_MAX) {
      known.runs.set(key, [...ways, { answers: [...recorded.values()], result }]);
    }
    return result;
  } finally {
    if (code !== null) code.hearer = null;
  }
}

function internAnswer(
  { answers }: Pick<CachedRunsByName<unknown>, 'answers'>,
  name: string,
  args: string,
  answer: string,
): RecordedAnswer {
  const key = `${name}${args} ${answer}`;
  const earlier = answers.get(key);
  if (earlier !== undefined) return earlier;

  // Copied, because servers modify the lists that they passed as arguments.
  const copy: unknown = JSON.parse(args);
  const requested = { name, args: Array.isArray(copy) ? copy : [], answer };
  answers.set(key, requested);
  return requested;
}
