/** Writes the outcome of a run as a trace file, with one event per line. */
import type { RunOutcome } from '../replicated-log/state.ts';
import { LOG_LAB_STEPS } from '../replicated-log/steps.ts';
import { summarizePlan } from '../replicated-log/narration.ts';
import { toTraceEvents } from './events.ts';
import { TRACE_FORMAT, TRACE_VERSION } from './format.ts';
import type { LabTrace, TraceEventInput } from './schema.ts';
import { pickViolationSteps } from './steps.ts';
import type { ProgramFiles } from '../../programs/program.ts';

/** A program can print a megabyte per event. If its values exceed this many characters in total, the longest ones are cut. */
const VALUES_MAX = 20_000_000;
const KEPT_MIN = 100;

export function serializeTrace(outcome: RunOutcome, files: ProgramFiles = {}): string {
  const { events, ...head } = buildTrace(outcome);
  const named = new Set(outcome.entries.flatMap(({ printed = [] }) => printed.flatMap(({ lines = [] }) => lines.map(({ file }) => file))));
  const sources = Object.entries(files).filter(([file]) => named.has(file));
  const start = JSON.stringify(sources.length === 0 ? head : { ...head, sources }).slice(0, -1);
  return `${start},"events":[\n${events.map((event) => JSON.stringify(event)).join(',\n')}\n]}\n`;
}

export function buildTrace(outcome: RunOutcome): Omit<LabTrace, 'events'> & { readonly events: readonly TraceEventInput[] } {
  const { plan, names, violation } = outcome;
  const { events, numbers } = toTraceEvents(outcome, makeValueTruncator(outcome));
  const steps = pickViolationSteps(outcome).flatMap((entry) => numbers[entry] ?? []);
  return {
    format: TRACE_FORMAT,
    formatVersion: TRACE_VERSION,
    title: `Step ${plan.step}: ${LOG_LAB_STEPS[plan.step - 1]?.title ?? ''}`,
    summary: summarizePlan(plan),
    servers: [...names],
    clients: plan.clients.map((_, i) => `c${i + 1}`).filter((name) => outcome.attempts.some(({ client }) => client === name)),
    latency: plan.delay[1] * 1000,
    violation:
      violation === null ? null : { rule: violation.rule, text: violation.text, steps: steps.length > 0 ? steps : [events.length] },
    events,
  };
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
    return text.length <= limit ? value : `${text.slice(0, limit)}… (${text.length - limit} more characters weren't saved)`;
  };
}
