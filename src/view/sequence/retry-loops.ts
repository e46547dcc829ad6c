/** Folds the attempts of a learner that keeps failing to join the winner, so that they don't bury the takeover. */

import { counterOf } from '../../base/zxid.ts';
import { describeLeaveReason } from '../../text/narration/left-role.ts';
import { FACT_TEXT } from '../../text/sequence-rows.ts';
import { groupByKey } from '../logs/collapse.ts';
import type { Message, NotedEvent } from '../record/transcript.ts';
import { notesOfType, type ChartSource, type Exchange } from './exchange.ts';
import { isHello } from './handshake-rows.ts';
import { makeRow, type Row } from './rows.ts';

/** The events from a server's win until it gives up, goes down, or is replaced. */
interface Term {
  readonly sid: number;
  readonly from: number;
  readonly to: number;
}

interface Loop {
  /** The first of its departures. */
  readonly start: NotedEvent<'left-role'>;
  /** The event at which its successful attempt began, or else the term's end. */
  readonly to: number;
}

/** Returns the takeover without the failed retries, and a row for each server's loop. */
export function foldRetries(exchange: Exchange, source: ChartSource): { exchange: Exchange; rows: Row[] } {
  const loops = listTerms(exchange, source).flatMap((term) => listLoops(exchange, term));
  if (loops.length === 0) return { exchange, rows: [] };

  const isInLoop = (node: number, event: number): boolean =>
    loops.some(({ start, to }) => start.node === node && start.event <= event && event < to);
  const notes = exchange.notes.filter(({ node, event, note }) => note.type === 'node-down' || !isInLoop(node, event));
  const messages = exchange.messages.filter(({ from, to, event }) => !isInLoop(from, event) && !isInLoop(to, event));

  const rows = loops.map(({ start }) => {
    const words = FACT_TEXT.retries(source.names.node(start.node), describeLeaveReason(start.note));
    return makeRow('fact', start, words, { nodes: [start.node] });
  });
  return { exchange: { ...exchange, notes, messages }, rows };
}

export function listTerms(exchange: Exchange, { names }: ChartSource): Term[] {
  const wins = notesOfType(exchange, 'elected').filter(
    ({ node, note }) => names.node(node) === names.server(note.leader),
  );

  return wins.map((win, i) => {
    const end = exchange.notes.find(
      ({ node, event, note }) =>
        node === win.node && event > win.event && (note.type === 'left-role' || note.type === 'node-down'),
    );
    const to = Math.min(end?.event ?? Infinity, wins[i + 1]?.event ?? Infinity);
    return { sid: win.note.leader, from: win.event, to };
  });
}

function listLoops(exchange: Exchange, term: Term): Loop[] {
  const departures = notesOfType(exchange, 'left-role').filter(({ event }) => term.from < event && event < term.to);

  return groupByKey(departures, ({ node }) => String(node)).flatMap(([start, ...later]) => {
    const last = later.at(-1);
    const choice = notesOfType(exchange, 'elected').findLast(
      ({ node, event }) => node === start.node && event < start.event,
    );
    if (last === undefined || choice?.note.leader !== term.sid) return [];

    const attempt = exchange.messages.filter(({ from, event }) => from === start.node && event > last.event);
    const hello = attempt.some(isSyncAck) ? attempt.find(isHello) : undefined;
    return { start, to: Math.min(hello?.event ?? Infinity, term.to) };
  });
}

function isSyncAck({ packet }: Message): boolean {
  return packet.type === 'ACK' && counterOf(packet.zxid) === 0;
}
