/** Decides which exchange a chart draws: the one that the cursor or Story is at, or else the latest. */

import { firstIndexBeyond } from '../../base/binary-search.ts';
import { truncateText } from '../../base/text.ts';
import { traceRowAt } from '../../ensemble/trace.ts';
import { operationText } from '../../text/narration/operations.ts';
import { isWrite } from '../../zookeeper/server/protocol.ts';
import { findOpenStep } from '../live/election-steps.ts';
import { progressViewModel } from '../live/progress.ts';
import { COMMAND_LENGTH_MAX } from '../live/request-steps.ts';
import type { Step } from '../live/steps.ts';
import { countUpToEvent, entriesUpTo } from '../record/binary-search.ts';
import { exchangeBehind, type ExchangeIndex } from './exchange-index.ts';
import type { ChartSource, Exchange } from './exchange.ts';

/** `holdUs` is how long a write stays before a later one replaces it, so that fast traffic can be read. */
export function currentExchange(index: ExchangeIndex, source: ChartSource, holdUs: number): Exchange | undefined {
  const {
    eventLog: { live },
    trace,
    cursor,
  } = source;

  const step = progressViewModel(live, cursor.event, cursor.at).current;
  const isAtOtherEvent =
    holdUs === 0 && step?.event !== cursor.event && traceRowAt(trace, cursor.event)?.at === cursor.at;

  const ofEvent = isAtOtherEvent ? exchangeBehind(index, source, cursor.event) : undefined;
  const told = ofEvent ?? (step === null ? undefined : exchangeOfStep(index, source, step));
  if (told !== undefined) return told;

  const election = findOpenStep(entriesUpTo(live.steps, cursor.event));
  if (election !== undefined) return exchangeBegunAt(index, election.sequence.first);

  const latest = adjacentExchange(index, source, cursor.event + 1, -1);
  if (holdUs === 0 || latest?.kind !== 'request') return latest;

  const heldAt = cursor.at - (cursor.at % holdUs);
  const { exchanges } = index;
  const tooNew = exchanges[firstIndexBeyond(exchanges.length, (i) => (exchanges[i]?.at ?? Infinity) > heldAt)];
  return (tooNew && adjacentExchange(index, source, Math.min(tooNew.event, cursor.event + 1), -1)) ?? latest;
}

export function exchangeBegunAt({ exchanges }: ExchangeIndex, event: number): Exchange | undefined {
  const found = exchanges[countUpToEvent(exchanges, event) - 1];
  return found?.event === event ? found : undefined;
}

/** Returns the nearest exchange that began before or after the event. */
export function adjacentExchange(
  { exchanges }: ExchangeIndex,
  source: ChartSource,
  event: number,
  direction: 1 | -1,
): Exchange | undefined {
  const start = direction === 1 ? countUpToEvent(exchanges, event) : countUpToEvent(exchanges, event - 1) - 1;
  for (let i = start, exchange = exchanges[i]; exchange !== undefined; i += direction, exchange = exchanges[i]) {
    if (isNotable(exchange, source)) return exchange;
  }
  return undefined;
}

/** Reconnections, and reads while traffic flows, would crowd out the writes. */
function isNotable({ kind, event, messages, notes }: Exchange, { eventLog }: ChartSource): boolean {
  const packet = messages[0]?.packet;
  if (kind === 'rejoin') return packet !== undefined;
  if (packet?.type === 'CONNECT') return notes.length > 0;

  const { trafficSince } = eventLog.live.requests;
  return packet?.type !== 'OP' || isWrite(packet.operation) || trafficSince === 0 || event < trafficSince;
}

export function exchangeOfStep(
  index: ExchangeIndex,
  source: ChartSource,
  { event, sequence, facts, focus }: Step,
): Exchange | undefined {
  if (sequence.topic === 'election' || sequence.topic === 'expiry') return exchangeBegunAt(index, sequence.first);
  if (sequence.topic === 'sync') return index.joins.handshakes.get(sequence.link)?.exchange;
  if (facts.kind === 'fault') return undefined;

  const ofZxid = focus?.zxid === undefined ? undefined : index.requests.byZxid.get(focus.zxid);
  if (sequence.topic !== 'request' || !('command' in facts)) return exchangeBehind(index, source, event) ?? ofZxid;

  const { exchanges } = index;
  const since = exchanges.slice(
    countUpToEvent(exchanges, sequence.first - 1),
    countUpToEvent(exchanges, source.horizon.event),
  );

  const own = since.find(({ node, messages: [first] }) => {
    if (node !== sequence.node || first?.packet.type !== 'OP') return false;

    return truncateText(operationText(first.packet.operation), COMMAND_LENGTH_MAX) === facts.command;
  });

  const isAboutItsWrite = facts.kind === 'proposal' || facts.kind === 'ack' || facts.kind === 'commit';
  return (isAboutItsWrite ? ofZxid : undefined) ?? own ?? exchangeBehind(index, source, event);
}
