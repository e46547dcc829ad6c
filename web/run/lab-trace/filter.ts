/** Selects the events of a trace that the event list shows. */
import type { TraceEvent } from '../../../src/lab/trace/schema.ts';
import { actionText } from '../../text/trace.ts';
import { deliveredAction, subjectOf } from '../../../src/lab/trace/arrivals.ts';
import { loggedOutput, payloadOf, describeTraceEvent, type TracedRun } from './indexed-trace.ts';

export interface EventFilter {
  readonly mode: 'output' | 'all';
  /** Words that must all occur in the event, its payloads, or its actions. */
  readonly search: string;
  /** The only server or client to show; null for all. */
  readonly only: string | null;
}

export function filterEvents(run: TracedRun, { mode, search, only }: EventFilter): number[] {
  const words = plain(search).split(/\s+/).filter(Boolean);
  return run.events.flatMap((event, i) => {
    const isInMode = mode === 'all' || loggedOutput(event).length > 0;
    const isShown =
      isInMode &&
      (only === null || subjectOf(event) === only) &&
      words.every((word) => textOf(run, event).includes(word));
    return isShown ? [i + 1] : [];
  });
}

/** Makes `term:3`, `term: 3`, and `"term":3` the same. */
const plain = (text: string): string => text.toLowerCase().replaceAll(/["“”]/g, '').replaceAll(': ', ':');

const texts = new WeakMap<TraceEvent, string>();

function textOf(run: TracedRun, event: TraceEvent): string {
  let text = texts.get(event);
  if (text === undefined) {
    const actions = [...event.actions, ...event.dropped];
    const payloads = [
      event.type === 'start' ? Object.fromEntries(event.disk) : payloadOf(deliveredAction(run, event)),
      ...actions.map(payloadOf),
    ];

    const json = payloads.flatMap((each) => (each === undefined ? [] : [JSON.stringify(each)]));
    text = plain(
      [describeTraceEvent(run, event), ...actions.map(actionText), ...loggedOutput(event), ...json].join('\n'),
    );

    texts.set(event, text);
  }
  return text;
}
