/** A trace with the indexes that its panes need. Events are numbered from 1. */
import { deliveredAction, HANDLING_US, subjectOf } from '../../../src/lab/trace/arrivals.ts';
import type { LabTrace, TraceAction, TraceEvent } from '../../../src/lab/trace/schema.ts';
import type { TraceStory } from '../../../src/lab/trace/story/rows.ts';
import { tellStory } from '../../../src/lab/trace/story/story.ts';
import { eventText, lateArrivalText, responseText, TRACE_TEXT } from '../../text/trace.ts';

export interface TracedRun extends LabTrace {
  readonly file: string;
  /** The servers, followed by the clients. */
  readonly names: readonly string[];
  readonly story: TraceStory;
  /** The events of the story's numbered steps. */
  readonly steps: readonly number[];
  /** The events that receive each action. A lost message has none, and a duplicated one has two. */
  readonly deliveries: ReadonlyMap<TraceAction, readonly number[]>;
  /** Events whose remaining actions were cut off by a crash, as opposed to the end of the run. */
  readonly interrupted: ReadonlySet<TraceEvent>;
}

export function indexTrace(trace: LabTrace, file: string): TracedRun {
  const deliveries = new Map<TraceAction, number[]>();
  const interrupted = new Set<TraceEvent>();
  const latest = new Map<string, TraceEvent>();
  trace.events.forEach((event, i) => {
    const before = latest.get(subjectOf(event));
    if (event.type === 'crash' && before !== undefined && before.dropped.length > 0) interrupted.add(before);
    latest.set(subjectOf(event), event);
    const sent = deliveredAction(trace, event);
    if (sent !== undefined) deliveries.set(sent, [...(deliveries.get(sent) ?? []), i + 1]);
  });

  const story = tellStory(trace);
  return {
    ...trace,
    file,
    names: [...trace.servers, ...trace.clients],
    story,
    steps: story.steps,
    deliveries,
    interrupted,
  };
}

/** The event at which the grader found the violation. A story of no progress can end earlier, with what keeps repeating. */
export const violationEvent = ({ violation }: LabTrace): number | undefined => violation?.steps.at(-1);

export const timeOf = ({ events }: LabTrace, event: number): number => events[event - 1]?.at ?? 0;

/** A trace doesn't record losses, so a message counts as lost only once it's overdue. */
export const mayBeInFlight = (run: LabTrace, sentAt: number): boolean =>
  timeOf(run, run.events.length) - sentAt <= run.latency + HANDLING_US;

/** Says why no event receives a message; null if one does, or if the action isn't a message. */
export function describeMissingDelivery(run: TracedRun, action: TraceAction, sentAt: number): string | null {
  if (!('to' in action) || run.deliveries.has(action)) return null;
  if (action.do === 'reply') return TRACE_TEXT.ignored;
  return mayBeInFlight(run, sentAt) ? TRACE_TEXT.inFlight : TRACE_TEXT.undelivered;
}

export function describeWithoutSubject(run: TracedRun, event: TraceEvent): string {
  const sent = deliveredAction(run, event);
  const text = eventText(event, sent, 'cause' in event ? subjectOf(run.events[event.cause - 1]) : '');
  if (event.type !== 'receive' || sent?.do !== 'send') return text;

  const isDuplicate = run.events[(run.deliveries.get(sent)?.[0] ?? 0) - 1] !== event;
  const us = event.at - timeOf(run, event.cause);
  return isDuplicate || us > run.latency + HANDLING_US ? `${text} ${lateArrivalText(isDuplicate, us)}` : text;
}

export const describeTraceEvent = (run: TracedRun, event: TraceEvent): string =>
  `${subjectOf(event)} ${describeWithoutSubject(run, event)}`.trim();

export const describeResponse = ({ interrupted }: TracedRun, event: TraceEvent): string =>
  responseText(event, interrupted.has(event));

export const loggedOutput = ({ actions }: TraceEvent): string[] =>
  actions.flatMap((action) => (action.do === 'log' ? [action.text] : []));

/** The student's own data in an action; undefined if it has none. */
export function payloadOf(action: TraceAction | undefined): unknown {
  switch (action?.do) {
    case 'send':
      return action.message;
    case 'persist':
      return Object.fromEntries(action.values);
    case 'apply':
      return action.entry;
    default:
      return undefined;
  }
}
