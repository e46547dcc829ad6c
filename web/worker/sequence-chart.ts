/** The sequence chart that Messages draws at the cursor. */
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { packetsInFlight } from '../../src/kernel/network-faults.ts';
import type { InFlight } from '../../src/kernel/network-state.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import type { EventLog } from '../../src/view/record/event-log.ts';
import { adjacentExchange, currentExchange, exchangeBegunAt } from '../../src/view/sequence/current-exchange.ts';
import { extendIndex, makeExchangeIndex, type ExchangeIndex } from '../../src/view/sequence/exchange-index.ts';
import type { ChartSource, Exchange } from '../../src/view/sequence/exchange.ts';
import { sequenceChart, type SequenceChart } from '../../src/view/sequence/view-model.ts';
import { activeBranch, cursorEvent, type Session } from './session.ts';

export interface ChartRequest {
  /** The first event of an exchange to stay with while the cursor is on one of its rows. */
  readonly begun?: number;
  /** The selected transaction, whose write is drawn wherever the cursor is. */
  readonly zxid?: number;
  readonly unfolded?: readonly string[];
  /** During playback, how much virtual time a write stays for. */
  readonly holdUs?: number;
}

export interface ChartResult {
  /** Null before the first exchange. */
  readonly chart: SequenceChart | null;
  /** The first events of its neighbors. */
  readonly before: number | null;
  readonly after: number | null;
}

const indexes = new WeakMap<EventLog, ExchangeIndex>();

export function chartAtCursor(session: Session, { begun = 0, zxid = 0, unfolded = [], holdUs = 0 }: ChartRequest): ChartResult {
  const source = chartSource(session);
  const { eventLog, cursor, horizon } = source;
  const index = indexes.get(eventLog) ?? makeExchangeIndex();
  indexes.set(eventLog, index);
  extendIndex(index, source);

  const draw = (exchange: Exchange | undefined): SequenceChart | null =>
    exchange === undefined || exchange.event > horizon.event ? null : sequenceChart(exchange, source, unfolded);
  const pinned = draw(exchangeBegunAt(index, begun));
  const isOnPinned = pinned !== null && [pinned, ...pinned.rows].some(({ event }) => event === cursor.event);
  const chart = draw(index.requests.byZxid.get(zxid)) ?? (isOnPinned ? pinned : draw(currentExchange(index, source, holdUs)));

  const neighbor = (direction: 1 | -1): number | null => adjacentExchange(index, source, (chart ?? cursor).event, direction)?.event ?? null;
  return { chart, before: neighbor(-1), after: neighbor(1) };
}

/** Returns the event in which the first leader after `since` was established; null if none was. */
export function findTakeoverEnd(session: Session, since: number): number | null {
  const { steps } = activeBranch(session).eventLog.live;
  return (
    steps.find(({ event, sequence, index }) => event >= since && sequence.topic === 'election' && index === sequence.count)?.event ?? null
  );
}

/** A lesson or a question shows nothing beyond the cursor, even after a rewind. */
function chartSource(session: Session): ChartSource {
  const { simulation, eventLog, run } = activeBranch(session);
  const { ask, beats } = run.scenario.document;
  const { ensemble } = ask === undefined && beats === undefined ? simulation : session.cursor;
  const { world } = ensemble;
  let packets: Map<number, InFlight> | undefined;

  return {
    eventLog,
    ensemble,
    trace: checkpointsOf(simulation).trace,
    names: makeNameLookup(ensemble),
    cursor: { event: cursorEvent(session), at: session.time },
    horizon: { event: world.events, at: Math.max(world.now, session.time) },
    inFlight(event) {
      packets ??= new Map(packetsInFlight(world).map(({ entry }) => [entry.cause, entry]));
      return packets.get(event);
    },
  };
}
