/** Formats the measurements of a run. */

import { formatCount, pluralize } from '../base/english.ts';

export type MeasurementUnit = 'us' | 'per-second' | 'count';

export type OutcomeCounts = Readonly<Record<'confirmed' | 'failed' | 'unknown' | 'lost', number>>;

/**
 * `wait` is the time of a `measure` line, `metric` is a number that a server or a program reports, and a `condition` is
 * 1 if it holds.
 */
export type MeasurementKind =
  | 'lost'
  | 'outage'
  | 'wait'
  | 'errors'
  | 'latency'
  | 'throughput'
  | 'count'
  | 'metric'
  | 'condition'
  | 'duration';

/** The ways in which a workload can be without service at the end of a run. */
const STOP_TEXT = {
  stopped: {
    note: 'until requests stopped',
    say: (who: string) => `requests from ${who} stopped succeeding and hadn't all resumed by the end`,
  },
  waiting: {
    note: 'some still waiting',
    say: (who: string) => `some requests from ${who} were still waiting at the end`,
  },
  imminent: {
    note: 'before the fault showed',
    say: (who: string) => `the run ended before the fault showed in the requests from ${who}`,
  },
  unconnected: unconnectedText(''),
  maxCnxns: unconnectedText(' because of maxCnxns'),
  maxClientCnxns: unconnectedText(' because of maxClientCnxns'),
} as const;

export type Stop = keyof typeof STOP_TEXT;

function unconnectedText(why: string) {
  return { note: 'connected clients only', say: (who: string) => `some clients of ${who} never connected${why}` };
}

export function describeStop(stop: Stop, workload: string): string {
  return STOP_TEXT[stop].say(workload);
}

/** The requests behind a workload's figure. */
export interface RequestBasis {
  readonly succeeded: number;
  /** Requests that ended in an error, and how many of those a server answered. */
  readonly failed: number;
  readonly rejected: number;
  /** Number of requests by error, most frequent first. */
  readonly errors: Readonly<Record<string, number>>;
  /** Null if every client could be served at the end. */
  readonly stop: Stop | null;
}

/** A figure together with its basis. */
export interface MeasuredValue {
  readonly unit: MeasurementUnit;
  readonly kind: MeasurementKind;
  /** Null for a wait that didn't end, a latency without samples, or a metric that the server doesn't report. */
  readonly value: number | null;
  /** Set if the observation ended first, so that only this lower bound is known. */
  readonly atLeast?: number;
  /** Set for a count whose cause was still at work when the observation ended. */
  readonly isPending?: boolean;
  /** Set for a value that was read when the run ended, and may have been different before. */
  readonly isLast?: boolean;
  readonly requests?: RequestBasis;
}

/** Sums up what became of a workload's requests between two counts. A lost write no longer counts as confirmed. */
export function describeRequests(
  workload: string,
  before: OutcomeCounts,
  after: OutcomeCounts,
  errors: readonly string[],
): string {
  const lost = after.lost - before.lost;
  const ended = {
    confirmed: after.confirmed - before.confirmed + lost,
    failed: after.failed - before.failed,
    unknown: after.unknown - before.unknown,
  };

  const parts = Object.entries(ended)
    .filter(([, count]) => count > 0)
    .map(([outcome, count], i) => `${i === 0 ? pluralize(count, 'request') : formatCount(count)} ${outcome}`);
  const sentence = [withNotes(parts.join(', '), errors), lost > 0 ? `${pluralize(lost, 'confirmed write')} lost` : ''];
  return `workload ${workload}: ${sentence.filter((text) => text !== '').join(', ')}`;
}

/** Appends the notes that aren't empty, in parentheses. */
export function withNotes(text: string, notes: readonly string[], separator = ', '): string {
  const said = notes.filter((note) => note !== '');
  return said.length === 0 ? text : `${text} (${said.join(separator)})`;
}

/** Whether there's a number to plot. An outage says nothing if the servers rejected every request. */
export function hasAmount({ kind, value, atLeast, requests }: MeasuredValue): boolean {
  return value !== null && !(kind === 'outage' && requests?.succeeded === 0 && (atLeast ?? 0) === 0);
}

/** Returns text such as `1.5 s`, `at least 22.0 s`, `not within 60.0 s`, or `no success`. */
export function formatMeasurement(measured: MeasuredValue): string {
  const { unit, kind, value, atLeast, requests } = measured;
  if (kind === 'condition') return value === 1 ? 'true' : 'false';
  if (kind === 'metric') return value === null ? 'not reported' : formatMetric(value);
  if (value === null && atLeast !== undefined) return `not within ${formatAmount(unit, atLeast)}`;
  if (value === null || !hasAmount(measured)) return requests?.succeeded === 0 ? 'no success' : 'no samples';
  if (unit === 'count' && atLeast === 0) return '0 so far';
  return atLeast === undefined ? formatAmount(unit, value) : `at least ${formatAmount(unit, atLeast)}`;
}

/** The figure with what it leaves out, such as `2.8 ms (85% failed)` or `20 (NONODE)`. */
export function describeMeasurement(measured: MeasuredValue): string {
  return withNotes(formatMeasurement(measured), [describeBasis([measured])]);
}

/** Whether a count could still rise, although it isn't given as a lower bound. */
export function isNotFinal({ isPending, atLeast }: MeasuredValue): boolean {
  return isPending === true && atLeast === undefined;
}

/** Says what one measurement leaves out in these runs; '' if nothing. */
export function describeBasis(runs: readonly MeasuredValue[]): string {
  if (runs[0]?.isLast === true) return 'at the end';
  const kind = runs[0]?.kind;
  const bases = runs.flatMap(({ requests }) => requests ?? []);
  const succeeded = bases.reduce((sum, each) => sum + each.succeeded, 0);
  if (kind === 'errors' || (succeeded === 0 && (kind === 'latency' || kind === 'outage'))) {
    return listErrors(bases).join(', ');
  }

  if (kind !== 'latency') return runs.some(isNotFinal) ? 'not final' : '';
  if (bases.some(({ failed }) => failed > 0)) return `${formatFailedShares(bases)} failed`;

  const [stop] = bases.flatMap((each) => each.stop ?? []);
  return stop === undefined ? '' : STOP_TEXT[stop].note;
}

/** The lowest and highest share of any run, because a pooled one may describe none of them. */
function formatFailedShares(bases: readonly RequestBasis[]): string {
  const shares = bases
    .flatMap(({ failed, succeeded }) => (failed + succeeded === 0 ? [] : failed / (failed + succeeded)))
    .sort((a, b) => a - b);
  return [...new Set([shares[0], shares.at(-1)].map((share = 0) => formatShare(share, 1)))].join(' to ');
}

/** The names of the errors, most frequent first. */
export function listErrors(bases: readonly Pick<RequestBasis, 'errors'>[]): string[] {
  const totals = new Map<string, number>();
  for (const [name, count] of bases.flatMap(({ errors }) => Object.entries(errors))) {
    totals.set(name, (totals.get(name) ?? 0) + count);
  }
  const names = [...totals].sort(([, a], [, b]) => b - a).map(([name]) => name);
  return names.length > 4 ? [...names.slice(0, 3), `${formatCount(names.length - 3)} others`] : names;
}

/** A percentage that's never rounded to none or all. */
export function formatShare(part: number, whole: number): string {
  const percent = Math.round((100 * part) / whole);
  if (percent === 0 && part > 0) return 'under 1%';
  return percent === 100 && part < whole ? 'over 99%' : `${percent}%`;
}

function formatMetric(value: number): string {
  return Number.isInteger(value) ? formatCount(value) : String(Number(value.toFixed(3)));
}

/** Returns text such as `1.5 s`, `434 ms`, or `5,647/s`. */
export function formatAmount(unit: MeasurementUnit, value: number): string {
  if (unit === 'count') return formatCount(Math.round(value));
  if (unit === 'per-second') return `${value < 9.95 ? Number(value.toFixed(1)) : formatCount(Math.round(value))}/s`;
  if (value >= 999_500) return `${(value / 1e6).toFixed(1)} s`;
  return `${(value / 1e3).toFixed(value >= 9950 ? 0 : value >= 995 ? 1 : 2)} ms`;
}
