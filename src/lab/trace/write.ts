/** Writes the outcome of a run as a trace file, with one event per line. */

import type { ProgramFiles } from '../../programs/program.ts';
import { summarizePlan } from '../replicated-log/narration.ts';
import type { RunOutcome } from '../replicated-log/state.ts';
import { LOG_LAB_STEPS } from '../replicated-log/steps.ts';
import { toTraceEvents } from './events.ts';
import { TRACE_FORMAT, TRACE_VERSION } from './format.ts';
import type { LabTrace, TraceEventInput } from './schema.ts';
import { briefRows } from './story/lines.ts';
import type { TraceStory } from './story/rows.ts';
import { tellStory } from './story/story.ts';

/**
 * A program can print a megabyte per event. If its values exceed this many characters in total, the longest ones are
 * cut.
 */
const VALUES_MAX = 20_000_000;
const KEPT_MIN = 100;

type TraceFile = Omit<LabTrace, 'events'> & { readonly events: readonly TraceEventInput[] };

export interface ToldRun {
  readonly trace: LabTrace;
  readonly story: TraceStory;
  /** The text of its file. */
  readonly text: string;
  /** The event number of each of the run's entries. */
  readonly numbers: readonly number[];
}

export function tellRun(outcome: RunOutcome, files: ProgramFiles = {}): ToldRun {
  const { file, numbers } = convertRun(outcome, files);
  const events = file.events.map(({ actions = [], dropped = [], state = [], key = false, ...rest }) => ({
    ...rest,
    actions,
    dropped,
    state,
    key,
  }));

  const trace = { ...file, events };
  const story = tellStory(trace);

  const listed = new Set(briefRows(story).map(({ event }) => event));
  const text = formatFile({
    ...file,
    violation: file.violation && { ...file.violation, steps: [...story.steps] },
    events: file.events.map((event, i) => (listed.has(i + 1) ? { ...event, key: true } : event)),
  });

  return { trace, story, text, numbers };
}

/** Returns a run's trace without telling its story, so its only step is where the violation shows. */
export const buildTrace = (outcome: RunOutcome): TraceFile => convertRun(outcome, {}).file;

function formatFile({ events, ...head }: TraceFile): string {
  return `${JSON.stringify(head).slice(0, -1)},"events":[\n${events.map((event) => JSON.stringify(event)).join(',\n')}\n]}\n`;
}

function convertRun(outcome: RunOutcome, files: ProgramFiles): { file: TraceFile; numbers: number[] } {
  const { plan, names, violation, entries } = outcome;
  const { events, numbers } = toTraceEvents(outcome, makeValueTruncator(outcome));
  const named = new Set(
    entries.flatMap(({ printed = [] }) => printed.flatMap(({ lines = [] }) => lines.map(({ file }) => file))),
  );

  // A stack trace names lines even in a language whose actions don't.
  const sources = Object.entries(files).filter(([file]) => named.has(file) || violation?.text.includes(file) === true);

  const file: TraceFile = {
    format: TRACE_FORMAT,
    formatVersion: TRACE_VERSION,
    title: `Step ${plan.step}: ${LOG_LAB_STEPS[plan.step - 1]?.title ?? ''}`,
    summary: summarizePlan(plan),
    servers: [...names],
    clients: plan.clients
      .map((_, i) => `c${i + 1}`)
      .filter((name) => outcome.attempts.some(({ client }) => client === name)),
    latency: plan.delay[1] * 1000,
    violation: violation && {
      rule: violation.rule,
      text: violation.text,
      ...(violation.rule === 'liveness' && { lacksLeader: violation.lacksLeader === true }),
      steps: [numbers[violation.entries.at(-1) ?? -1] ?? events.length],
    },
    ...(sources.length === 0 ? {} : { sources }),
    events,
  };

  return { file, numbers };
}

/** Returns a function that replaces a value with the start of its JSON text if it's too long for this run's file. */
function makeValueTruncator({ entries }: RunOutcome): <T>(value: T) => T | string {
  const lengths = entries.flatMap(({ line, printed = [], state = null }) =>
    [line['disk'] ?? null, state, ...printed].map((each) => JSON.stringify(each).length),
  );
  let limit = VALUES_MAX;
  const totalWith = (most: number): number => lengths.reduce((sum, length) => sum + Math.min(most, length), 0);
  if (totalWith(Infinity) <= VALUES_MAX) return (value) => value;

  while (limit > KEPT_MIN && totalWith(limit) > VALUES_MAX) limit = Math.floor(limit / 2);
  return (value) => {
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    return text.length <= limit
      ? value
      : `${text.slice(0, limit)}… (${text.length - limit} more characters weren't saved)`;
  };
}
