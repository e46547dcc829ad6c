/** Classifies and groups the reruns of a sweep, and writes its report. */

import { pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { SWEEP_FAULTS, type SweepCase, type SweepPlan } from './plan.ts';

export interface TestError {
  /** The exception's class, followed by those of its causes. */
  readonly types: readonly string[];
  readonly message: string;
  /** The innermost line of the test's own file. */
  readonly place: string;
  readonly subtest?: string | undefined;
  /** The command that opens the run's recording. */
  readonly recording: string;
}

export interface Rerun extends SweepCase {
  readonly hasFired: boolean;
  /** Why the test didn't run to its end, if the application isn't to blame. */
  readonly obstacle: string | null;
  readonly error: TestError | null;
}

const OUTCOMES = ['failed', 'ended in a connection error', 'passed', 'untested'] as const;
const CONNECTION_ERROR = /Connection(Loss|Closed|Dropped)|Session(Expired|Moved)/;
const MESSAGE_LENGTH_MAX = 200;

export function outcomeOf({ error, hasFired, obstacle }: Rerun): (typeof OUTCOMES)[number] {
  if (error === null) return hasFired && obstacle === null ? 'passed' : 'untested';
  const isAssertion = error.types[0]?.startsWith('Assertion') === true;
  return !isAssertion && error.types.some((type) => CONNECTION_ERROR.test(type))
    ? 'ended in a connection error'
    : 'failed';
}

/** Leaves out the message, which often has a path or an ID that differs between runs. */
export function groupOf(rerun: Rerun): string {
  return JSON.stringify([outcomeOf(rerun), rerun.hasFired, rerun.error?.types[0], rerun.error?.place]);
}

/** `budget` names the limit that ended the sweep, if any cases are left. */
export function formatSweepReport(
  { requests, cases, omissions }: SweepPlan,
  reruns: readonly Rerun[],
  budget: string,
  isStrict = false,
): string {
  const having = (outcome: (typeof OUTCOMES)[number]): Rerun[] =>
    reruns.filter((rerun) => outcomeOf(rerun) === outcome);
  const counts = OUTCOMES.filter((outcome) => having(outcome).length > 0).map(
    (outcome) => `${having(outcome).length} ${outcome}`,
  );
  const disconnected = having('ended in a connection error');
  const left = cases.slice(reruns.length);
  const lines = [
    `Swept ${pluralize(requests.length, 'request')} in ${pluralize(reruns.length, 'rerun')}: ${counts.join(', ')}`,
    ...describeGroups('Failure', having('failed')),
    ...(isStrict ? describeGroups('Connection error', disconnected) : describePlaces(disconnected)),
    ...having('untested').map(
      ({ fault, request, obstacle }) => `Untested: ${fault} at ${request}, because ${obstacle ?? 'it never fired'}`,
    ),
    ...(left.length === 0
      ? []
      : [`Skipped: ${pluralize(left.length, 'rerun')} beyond the budget of ${budget} (${countFaults(left)})`]),
    ...omissions.map((text) => `Skipped: ${text}`),
  ];

  return lines.map((line) => escapeControlChars(line)).join('\n');
}

function countFaults(cases: readonly SweepCase[]): string {
  return SWEEP_FAULTS.flatMap((fault) => {
    const { length } = cases.filter((each) => each.fault === fault);
    return length === 0 ? [] : `${length} ${fault}`;
  }).join(', ');
}

/** These errors don't fail the test, so each place gets only one line. */
function describePlaces(reruns: readonly Rerun[]): string[] {
  const errors = reruns.flatMap(({ error }) => error ?? []);
  return [...new Set(errors.map(({ place }) => place))].map((place) => {
    const types = errors.filter((error) => error.place === place).map((error) => error.types[0]);
    return `Connection error in ${pluralize(types.length, 'rerun')}: ${[...new Set(types)].join(' or ')}${place && ` at ${place}`}`;
  });
}

function describeCause({ line, request, error }: Rerun): string[] {
  const subtest = error?.subtest === undefined ? '' : `, which fails the subtest [${error.subtest}]`;
  return [`  At ${request}${subtest}:`, `    zablab.fault("${line}")`];
}

function describeGroups(title: string, reruns: readonly Rerun[]): string[] {
  return [...new Set(reruns.map(groupOf))].flatMap((key) => {
    const group = reruns.filter((rerun) => groupOf(rerun) === key);
    const [first] = group;
    if (first === undefined || first.error === null) return [];

    const { types, message, place, recording } = first.error;
    const summary = message.trim().split('\n', 1).join('').slice(0, MESSAGE_LENGTH_MAX);
    const heading = `${title} in ${pluralize(group.length, 'rerun')}: ${types[0]}${place && ` at ${place}`}${summary && `: ${summary}`}`;
    const causes = first.hasFired
      ? group.flatMap(describeCause)
      : ["  The fault hadn't fired, so the test may be flaky."];
    const isExpiry =
      first.hasFired && outcomeOf(first) === 'failed' && group.every(({ fault }) => fault.endsWith('expire'));
    return [
      heading,
      ...causes,
      ...(isExpiry
        ? ['  Only expiries caused this. If the test assumes that its session lasts, add "expire" to `without`.']
        : []),
      `  Recording: ${recording}`,
    ];
  });
}
