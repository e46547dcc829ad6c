/** An exchange is the messages and notes that one sequence chart draws. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { traceRowAt, type Trace, type TraceRow } from '../../ensemble/trace.ts';
import { findServer } from '../../ensemble/views.ts';
import type { InFlight } from '../../kernel/network-state.ts';
import { entriesUpTo } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';
import type { Message, NotedEvent, TranscriptNote } from '../record/transcript.ts';

export interface Moment {
  readonly event: number;
  readonly at: number;
}

/** Its first event identifies it. */
export interface Exchange extends Moment {
  readonly kind: 'takeover' | 'rejoin' | 'request' | 'expiry';
  /** The server or client that began it. */
  readonly node: number;
  readonly messages: Message[];
  readonly notes: NotedEvent[];
  /** The earlier requests whose watches it fired, each with the event that sent the notification. */
  readonly watches: { readonly event: number; readonly setBy: Message }[];
}

/** The run, as far as a chart may show it. */
export interface ChartSource {
  readonly eventLog: EventLog;
  readonly trace: Trace;
  /** The world at the horizon, or later. */
  readonly ensemble: Ensemble;
  readonly names: NameLookup;
  readonly cursor: Moment;
  readonly horizon: Moment;
  /** Finds the packet that an event sent, if it's still in flight at the horizon. */
  readonly inFlight: (event: number) => Pick<InFlight, 'held'> | undefined;
}

const CAUSES_MAX = 16;

export function makeExchange(kind: Exchange['kind'], { event, at }: Moment, node: number): Exchange {
  return { kind, event, at, node, messages: [], notes: [], watches: [] };
}

export function exchangeUpTo(exchange: Exchange, id: number): Exchange {
  const { messages, notes, watches } = exchange;
  return {
    ...exchange,
    messages: entriesUpTo(messages, id),
    notes: entriesUpTo(notes, id),
    watches: entriesUpTo(watches, id),
  };
}

export function notesOfType<Type extends TranscriptNote['type']>({ notes }: Exchange, type: Type): NotedEvent<Type>[] {
  return notes.filter((each): each is NotedEvent & NotedEvent<Type> => each.note.type === type);
}

/** Returns the decisions of servers that chose themselves. Another server may settle on one that never gets that far. */
export function listWins(exchange: Exchange, { ensemble }: ChartSource): NotedEvent<'elected'>[] {
  return notesOfType(exchange, 'elected').filter(({ node, note }) => findServer(ensemble, node)?.sid === note.leader);
}

/** Returns the event and its nearest causes, newest first. */
export function recentCauses(trace: Trace, event: number): TraceRow[] {
  const causes: TraceRow[] = [];
  for (
    let row = traceRowAt(trace, event);
    row !== null && causes.length < CAUSES_MAX;
    row = traceRowAt(trace, row.cause)
  ) {
    causes.push(row);
  }
  return causes;
}
