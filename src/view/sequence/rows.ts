/** A chart's rows, before they're placed on its lines. */

import type { PHASE_WORDS, RowWords } from '../../text/sequence-rows.ts';
import { timeSpanText } from '../../text/time.ts';
import type { Message } from '../record/transcript.ts';
import type { Moment } from './exchange.ts';

export type RowKind = 'message' | 'quorum' | 'wait' | 'fault' | 'fact' | 'phase';

/** A row is placed where its first message was sent, or where its wait ended. */
export interface Row extends Moment {
  readonly kind: RowKind;
  /** Set for the heading of one of Zab's phases. */
  readonly phase?: keyof typeof PHASE_WORDS;
  readonly name: string;
  readonly detail: string;
  readonly messages: readonly Message[];
  /** Who waits, or whom a fact is about. */
  readonly nodes: readonly number[];
  /** The length of a wait or a phase. */
  readonly durationUs: number;
  /** The rows that it unfolds into. */
  readonly parts: readonly Row[];
  /** Set if it has only some of the votes that it counts. */
  readonly voteCount?: number;
  /** Set if it sums up rows that only the whole chart has. */
  readonly isSummary?: true;
}

/** What a chart says. */
export interface Account {
  readonly title: string;
  /** The time of the event that a takeover's title names, if it names one. */
  readonly titleAt?: number;
  readonly summary: string;
  readonly rows: readonly Row[];
  readonly isUndecided?: true;
  readonly leader: number | undefined;
  /** The other nodes that keep lines of their own in a large ensemble. */
  readonly principals: readonly number[];
}

export type Batch = [Message, ...Message[]];

/** Shorter delays are ordinary, and get no row. */
export const LONG_US = 10_000;

export function makeRow(kind: RowKind, { event, at }: Moment, [name, detail]: RowWords, rest: Partial<Row> = {}): Row {
  return { kind, event, at, name, detail, messages: [], nodes: [], durationUs: 0, parts: [], ...rest };
}

export function messageRow(messages: Readonly<Batch>, words: RowWords): Row {
  return makeRow('message', messages[0], words, { messages });
}

export function waitRow(since: number, end: Moment, reason: string, nodes: readonly number[]): Row {
  const durationUs = end.at - since;
  return makeRow('wait', end, [timeSpanText(durationUs), reason], { nodes, durationUs });
}

export function foldRows(parts: readonly [Row, ...Row[]], words: RowWords): Row {
  return makeRow('message', parts[0], words, { messages: parts.flatMap(({ messages }) => messages), parts });
}

/** Within one event, a wait ends first, and a message leaves last. */
const ORDER: Readonly<Record<RowKind, number>> = { wait: 0, phase: 1, fault: 2, fact: 3, quorum: 4, message: 5 };

export function sortRows(rows: readonly Row[]): Row[] {
  return rows.toSorted((a, b) => a.event - b.event || ORDER[a.kind] - ORDER[b.kind]);
}

/**
 * Groups the messages that have the same key and left together. No batch reaches across one of the `dividers`, such as
 * a quorum, and no message moves above an earlier one of its conversation.
 */
export function batchMessages(
  messages: readonly Message[],
  dividers: readonly Row[],
  keyOf: (message: Message) => string,
): Batch[] {
  const ahead = sortRows(dividers).toReversed();
  const batches: Batch[] = [];
  const open = new Map<string, Batch[]>();
  const reached = new Map<number, number>();

  for (const message of messages) {
    while ((ahead.at(-1)?.event ?? Infinity) <= message.event) {
      ahead.pop();
      open.clear();
    }

    const key = keyOf(message);
    const conversation = conversationOf(message);
    const recent = (open.get(key) ?? []).filter(([first]) => message.at - first.at < LONG_US);
    const known = recent.find(([first]) => first.event >= (reached.get(conversation) ?? 0));
    if (known === undefined) {
      const batch: Batch = [message];
      open.set(key, [...recent, batch]);
      batches.push(batch);
    } else {
      known.push(message);
    }

    reached.set(conversation, (known?.[0] ?? message).event);
  }

  return batches;
}

/**
 * A handshake takes turns. Votes, and a COMMIT and a late ACK, cross each other, so there each direction of a link
 * stands alone.
 */
function conversationOf({ link, from, to, packet: { type } }: Message): number {
  const mayCross = type === 'COMMIT' || (type === 'NOTIFICATION' && from < to);
  return 2 * link + Number(mayCross);
}

export function distinct<T>(items: readonly T[]): T[] {
  return [...new Set(items)];
}
