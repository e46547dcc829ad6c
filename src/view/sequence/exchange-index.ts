/** Sorts a run's transcript into exchanges. It continues where it left off, so a frame pays only for its new events. */

import { isBatching } from '../causes/causal-chain.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import { recentCauses, type ChartSource, type Exchange } from './exchange.ts';
import { makeJoinSorter, sortJoinMessage, sortJoinNote, type JoinSorter } from './sort-joins.ts';
import { makeRequestSorter, sortRequestMessage, sortRequestNote, type RequestSorter } from './sort-requests.ts';

export interface ExchangeIndex {
  /** In the order in which they began. */
  readonly exchanges: Exchange[];
  /** The exchange of each entry of the transcript. */
  readonly owners: (Exchange | undefined)[];
  readonly joins: JoinSorter;
  readonly requests: RequestSorter;
}

export function makeExchangeIndex(): ExchangeIndex {
  return { exchanges: [], owners: [], joins: makeJoinSorter(), requests: makeRequestSorter() };
}

export function extendIndex(index: ExchangeIndex, source: ChartSource): void {
  const { exchanges, owners, joins, requests } = index;
  const { transcript, live } = source.eventLog;
  const causeOf = (event: number): Exchange | undefined => exchangeBehind(index, source, event);

  for (const entry of transcript.slice(owners.length)) {
    const candidates =
      'packet' in entry
        ? [sortJoinMessage(joins, entry) ?? sortRequestMessage(requests, entry, causeOf)]
        : [sortJoinNote(joins, entry, live.steps), ...sortRequestNote(requests, entry, causeOf)];

    const found = candidates.filter((each) => each !== undefined);

    for (const exchange of found) {
      if (exchange.messages.length + exchange.notes.length === 0) exchanges.push(exchange);
      if ('packet' in entry) exchange.messages.push(entry);
      else exchange.notes.push(entry);
    }

    // What a server logs while it synchronizes is part of that, more than of the old write.
    const joining = 'note' in entry ? joins.joining.get(entry.node) : undefined;
    owners.push(joining === undefined ? found.at(-1) : (joins.takeover ?? joining));
  }
}

/**
 * Returns the exchange of the event, or else of its nearest cause on the same node, or of the message that set that
 * off.
 */
export function exchangeBehind(
  { owners }: ExchangeIndex,
  { eventLog: { transcript }, trace }: ChartSource,
  event: number,
): Exchange | undefined {
  const causes = recentCauses(trace, event);
  for (const { id, node, kind, thread } of causes) {
    for (let i = countUpToEvent(transcript, id) - 1; transcript[i]?.event === id; i--) {
      if (owners[i] !== undefined) return owners[i];
    }

    // What a thread did before a timer fired isn't why it fired.
    const isTimer = kind.startsWith('timeout') && !isBatching(thread);
    if (isTimer || node !== causes[0]?.node) break;
  }
  return undefined;
}
