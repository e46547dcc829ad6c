/** The causes of a missed measurement. */

import { formatCount, joinFirstFew, pluralize } from '../../../base/english.ts';
import { formatAmount } from '../../../text/measurements.ts';
import { shortTimeText } from '../../../text/time.ts';
import type { TimePart } from '../../measurement/pieces.ts';
import { describeSplit } from '../../measurement/split-text.ts';
import { joined, type Context } from './wording.ts';

/** A script's `measure`, a client's wait for any answer, or its request at a percentile of the latencies. */
export type Waiter =
  | { readonly is: 'script' }
  | { readonly is: 'longest' | 'last'; readonly client: string }
  | { readonly is: 'request'; readonly client: string; readonly percent: number };

/** The requests that ended with one error, or with their client's process if it's null. */
export interface ErrorCount {
  readonly error: string | null;
  readonly count: number;
  /** How many of them may have taken effect. */
  readonly unknown: number;
  readonly firstAt: number;
  readonly lastAt: number;
}

interface NamedMoment {
  readonly name: string;
  readonly at: number;
}

interface TimeSplitFacts {
  readonly waiter: Waiter;
  readonly from: number;
  readonly isFinished: boolean;
  readonly parts: readonly TimePart[];
  readonly saturated: { readonly resource: string; readonly share: number } | null;
}

interface RequestCounts {
  readonly workload: string;
  readonly total: number;
  /** Null if the measurement is about errors. */
  readonly succeeded: { readonly count: number; readonly lost: number } | null;
  readonly errors: readonly ErrorCount[];
  readonly waiting: { readonly count: number; readonly since: number } | null;
  /** What its own cause is about: the first lost connection, or else the requests that are still waiting. */
  readonly troubleAt: number;
}

const ERRORS_MAX = 4;

export const MEASUREMENT_WORDINGS = {
  'time-split': (f: TimeSplitFacts, { because }: Context) => {
    const began = `${nameWaiter(f.waiter)} began at ${shortTimeText(f.from)}`;
    if (f.parts.length === 0) return `${began} and took no time`;

    const { total, parts } = describeSplit(f.parts);
    const load =
      f.saturated &&
      `${f.saturated.resource} was busy for ${Math.floor(100 * f.saturated.share)}% of the time around then`;

    // The condition's cause says what such a wait was for, even where the split can't.
    if (f.waiter.is === 'script' && because !== null) {
      const isSplitKnown = f.parts.every(({ use }) => use !== 'other');
      return `${began} and was still unfinished after ${total}${isSplitKnown ? parts : ''}${joined('. ', load)}. At that point, ${because}`;
    }

    return `${began} and ${f.isFinished ? 'took' : 'was still unfinished after'} ${total}${parts}${joined('. ', load)}${joined('. At the end, ', because)}`;
  },
  'own-rate': (f: { rate: number }, { because }: Context) =>
    `the workload's own rate is only ${formatAmount('per-second', f.rate)} in all${joined('. Besides, ', because)}`,
  'kept-up': (f: { workload: string }) =>
    `the servers kept up with ${f.workload}'s requests, so the limit is how many were sent`,
  'busy-resource': (f: { resource: string }, { because }: Context) =>
    `the limit is ${f.resource}${joined(', and ', because)}`,
  'few-in-flight': (f: { count: number }, { because }: Context) =>
    `the workload keeps only ${pluralize(f.count, 'request')} in flight${joined(', and ', because)}`,
  'request-counts': (
    { workload, total, succeeded, errors, waiting, troubleAt }: RequestCounts,
    { because }: Context,
  ) => {
    if (total === 0) return `there was no request from ${workload}`;
    if (succeeded?.count === total && succeeded.lost === 0) {
      return `of ${workload}'s ${pluralize(total, 'request')}, none failed`;
    }

    const others = errors.slice(ERRORS_MAX).reduce((sum, { count }) => sum + count, 0);
    const lost =
      succeeded === null || succeeded.lost === 0 ? '' : ` (${formatCount(succeeded.lost)} of them lost later)`;
    const clauses = [
      ...(succeeded === null ? [] : [`${formatCount(succeeded.count)} succeeded${lost}`]),
      ...errors.slice(0, ERRORS_MAX).map(describeErrors),
      ...(others === 0 ? [] : [`${formatCount(others)} got other errors`]),
      ...(waiting === null
        ? []
        : [`${formatCount(waiting.count)} still had no reply (waiting since ${shortTimeText(waiting.since)})`]),
    ];

    const list = clauses.map((each, i) => (i > 0 && i === clauses.length - 1 ? `and ${each}` : each)).join(', ');
    return `of ${workload}'s ${pluralize(total, 'request')}, ${list}${joined(`. At ${shortTimeText(troubleAt)}, `, because)}`;
  },
  leaders: (f: { leaders: readonly NamedMoment[] }) => {
    const [first, ...later] = f.leaders.map(({ name, at }) => `${name} at ${shortTimeText(at)}`);
    if (first === undefined) return 'no leader was ever established';
    if (later.length === 0) return `no leader was established after the first one, ${first}`;
    return `the first leader doesn't count, and ${formatCount(later.length)} more followed: ${joinFirstFew(later)}`;
  },
  'expired-sessions': (f: { owners: readonly NamedMoment[] }, { because }: Context) => {
    if (f.owners.length === 0) return "none of the workload's sessions had expired";

    const sessions = joinFirstFew(f.owners.map(({ name, at }) => `${name}'s at ${shortTimeText(at)}`));
    const first = joined(f.owners.length === 1 ? '; ' : '. For example, ', because);
    return `${pluralize(f.owners.length, 'session')} expired: ${sessions}${first}`;
  },
  'lost-writes': (f: { losses: readonly (NamedMoment & { count: number })[] }) =>
    f.losses.length === 0
      ? 'no confirmed write was known to be lost'
      : joinFirstFew(
          f.losses.map(
            ({ name, count, at }) =>
              `${name} led without ${pluralize(count, 'confirmed write')} at ${shortTimeText(at)}`,
          ),
        ),
};

function nameWaiter(waiter: Waiter): string {
  if (waiter.is === 'script') return 'the wait';
  if (waiter.is !== 'request') return `${waiter.client}'s ${waiter.is} wait for an answer`;
  return waiter.percent === 50
    ? `a typical request by ${waiter.client}`
    : `a request by ${waiter.client} at the ${waiter.percent}th percentile`;
}

function describeErrors({ error, count, unknown, firstAt, lastAt }: ErrorCount): string {
  const [from, to] = [shortTimeText(firstAt), shortTimeText(lastAt)];
  const ending = error === null ? "ended with the client's process" : `got ${error}`;
  const doubt =
    unknown === 0 ? '' : ` (${unknown === count ? '' : `${formatCount(unknown)} of them `}with an unknown outcome)`;
  return `${formatCount(count)} ${ending} ${from === to ? `at ${from}` : `between ${from} and ${to}`}${doubt}`;
}
