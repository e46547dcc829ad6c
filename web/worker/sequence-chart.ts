/**
 * The sequence chart of Story's open row, of a selected write, or of the exchange at the cursor, and a lesson's
 * handshake.
 */
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { traceRowAt } from '../../src/ensemble/trace.ts';
import { packetsInFlight } from '../../src/kernel/network-faults.ts';
import type { InFlight } from '../../src/kernel/network-state.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { handshakeBlocks, type HandshakeBlock } from '../../src/view/lesson/handshake/blocks.ts';
import type { EventLog } from '../../src/view/record/event-log.ts';
import { messageSentBy } from '../../src/view/record/transcript.ts';
import {
  adjacentExchange,
  currentExchange,
  exchangeBegunAt,
  exchangeOfStep,
} from '../../src/view/sequence/current-exchange.ts';
import { extendIndex, makeExchangeIndex, type ExchangeIndex } from '../../src/view/sequence/exchange-index.ts';
import type { ChartSource, Exchange } from '../../src/view/sequence/exchange.ts';
import { sequenceChart, type SequenceChart } from '../../src/view/sequence/view-model.ts';
import { activeBranch, cursorEvent, type Session } from './session.ts';

export interface ChartRequest {
  /** The first event of an exchange to stay with, because the user has clicked one of its rows. */
  readonly begun?: number;
  /** The event up to which the user has seen that exchange. Going back to one of its rows doesn't hide the others again. */
  readonly seen?: number;
  /** The selected transaction, whose write is drawn wherever the cursor is. */
  readonly zxid?: number;
  /** The event of Story's step. Only that step's exchange is drawn, if it has one. */
  readonly step?: number;
  readonly unfolded?: readonly string[];
  /** During playback, how much virtual time a write stays for. */
  readonly holdUs?: number;
}

/** An exchange's first event, and that of its last message. */
export interface ExchangeSpan {
  readonly begun: number;
  readonly end: number;
}

export interface ChartResult {
  /** Null before the first exchange. */
  readonly chart: SequenceChart | null;
  /** The last event that the chart knows of. */
  readonly seen: number;
  readonly before: ExchangeSpan | null;
  readonly after: ExchangeSpan | null;
}

const indexes = new WeakMap<EventLog, ExchangeIndex>();

export function chartAtCursor(session: Session, request: ChartRequest): ChartResult {
  const { begun = 0, seen = 0, zxid = 0, step = 0, unfolded = [], holdUs = 0 } = request;
  const source = chartSource(session, seen, request.step !== undefined);
  const { eventLog, cursor } = source;
  const index = indexOf(source);

  const told = eventLog.live.steps.findLast(({ event }) => event === step);
  const chosen = [index.requests.byZxid.get(zxid), exchangeBegunAt(index, begun)].find(
    (each) => each && each.event <= source.horizon.event,
  );
  const exchange =
    chosen ?? (told === undefined ? currentExchange(index, source, holdUs) : exchangeOfStep(index, source, told));
  const chart =
    exchange === undefined || exchange.event > source.horizon.event ? null : sequenceChart(exchange, source, unfolded);

  const neighbor = (direction: 1 | -1): ExchangeSpan | null =>
    spanOf(adjacentExchange(index, source, (chart ?? cursor).event, direction));

  // Playback would otherwise get a new result, and draw again, with every frame.
  return { chart, seen: holdUs === 0 ? source.horizon.event : 0, before: neighbor(-1), after: neighbor(1) };
}

/** A lesson's handshake figure, from the event `since` up to the cursor. */
export function handshakeAtCursor(session: Session, since: number): HandshakeBlock[] {
  const source = chartSource(session, 0, false);
  return handshakeBlocks(indexOf(source).exchanges, source, since);
}

function indexOf(source: ChartSource): ExchangeIndex {
  const index = indexes.get(source.eventLog) ?? makeExchangeIndex();
  indexes.set(source.eventLog, index);
  extendIndex(index, source);
  return index;
}

function spanOf(exchange: Exchange | undefined): ExchangeSpan | null {
  return exchange === undefined ? null : { begun: exchange.event, end: (exchange.messages.at(-1) ?? exchange).event };
}

/** Story, a lesson, or a question shows nothing beyond the cursor, or beyond `seen`, even after a rewind. */
function chartSource(session: Session, seen: number, isInStory: boolean): ChartSource {
  const { simulation, eventLog, run } = activeBranch(session);
  const { ask, beats } = run.scenario.document;
  const { trace } = checkpointsOf(simulation);
  const cursor = { event: cursorEvent(session), at: session.time };
  const head = simulation.ensemble.world.events;
  const looksAhead = !isInStory && ask === undefined && beats === undefined;
  const last = looksAhead ? head : Math.min(head, Math.max(cursor.event, seen));
  const { ensemble } = last === cursor.event ? session.cursor : simulation;

  let packets: Map<number, InFlight> | undefined;
  const fromWorld: ChartSource['inFlight'] = (event) => {
    packets ??= new Map(packetsInFlight(ensemble.world).map(({ entry }) => [entry.cause, entry]));
    return packets.get(event);
  };

  // Between the cursor and the head, there's no world to ask.
  const fromTranscript: ChartSource['inFlight'] = (event) => {
    const mishap = messageSentBy(eventLog.transcript, event)?.mishap;
    return mishap === null || mishap === 'loss' ? { held: null } : undefined;
  };

  const horizon = { event: last, at: Math.max(traceRowAt(trace, last)?.at ?? 0, cursor.at) };
  const inFlight = last === ensemble.world.events ? fromWorld : fromTranscript;
  return { eventLog, ensemble, trace, names: makeNameLookup(ensemble), cursor, horizon, inFlight };
}
