/**
 * A lesson's handshake: the sequence charts since the lesson began, as one growing list. The latest election's rows are
 * divided into phases, and each earlier attempt is one block.
 */

import { epochOf } from '../../../base/zxid.ts';
import { BLOCK_TEXT } from '../../../text/handshake.ts';
import { entriesUpTo } from '../../record/binary-search.ts';
import type { Message } from '../../record/transcript.ts';
import { znodeChangesOf } from '../../record/znode-changes.ts';
import { exchangeUpTo, notesOfType, type ChartSource, type Exchange } from '../../sequence/exchange.ts';
import { isHello } from '../../sequence/handshake-rows.ts';
import { outcomeRows, waitingRows, type OutcomeRow } from './outcomes.ts';
import {
  arrivalRows,
  isJoin,
  listBatches,
  messageRow,
  saveRows,
  serverFaultRows,
  type MarkRow,
  type MessageRow,
} from './rows.ts';

export type HandshakeRow = MessageRow | MarkRow | OutcomeRow;

export interface HandshakeBlock {
  /** The event of its first row. */
  readonly event: number;
  readonly label: string;
  /** Whether there has been another election since. */
  readonly isEarlier: boolean;
  /** The rows that stay once it's folded; empty if it has come to nothing yet. */
  readonly gist: readonly HandshakeRow[];
  readonly rows: readonly HandshakeRow[];
}

interface Entry {
  readonly row: HandshakeRow;
  /** The first message of a message's row. */
  readonly message?: Message;
  readonly isOfWrite?: boolean;
}

/** A lesson under load would otherwise list every write. */
const EXCHANGES_MAX = 12;

const RESULT_KINDS: ReadonlySet<HandshakeRow['kind']> = new Set([
  'refused',
  'failed',
  'promised',
  'established',
  'committed',
]);

export function handshakeBlocks(all: readonly Exchange[], source: ChartSource, since: number): HandshakeBlock[] {
  const { event: now } = source.horizon;
  const drawn = entriesUpTo(all, now)
    .filter((exchange) => isSince(exchange, since))
    .map((exchange) => exchangeUpTo(exchange, now))
    .filter((exchange) => isJoin(exchange) || changesZnodes(exchange));

  const exchanges = drawn.slice(-EXCHANGES_MAX);

  const faults = serverFaultRows(source, drawn.at(-EXCHANGES_MAX - 1)?.event ?? since);
  const arrivals = arrivalRows(exchanges.flatMap(listBatches).flat(), source);
  const entries = [
    ...[...faults, ...arrivals].map((row) => ({ row })),
    ...exchanges.flatMap((exchange) => listEntries(exchange, source)),
    ...waitingRows(exchanges, source).map((row) => ({ row })),
  ].sort((a, b) => a.row.event - b.row.event);

  const attempts = splitAttempts(entries);
  const earlier = attempts.slice(0, -1).map((attempt) => makeBlock(labelAttempt(attempt), attempt, true));
  return [...earlier, ...splitPhases(attempts.at(-1) ?? [], source)];
}

/** A handshake that's under way when the lesson begins is drawn whole. */
function isSince(exchange: Exchange, since: number): boolean {
  return (isJoin(exchange) ? (exchange.notes.at(-1) ?? exchange) : exchange).event > since;
}

function changesZnodes(exchange: Exchange): boolean {
  return notesOfType(exchange, 'broadcast').some(({ note }) => znodeChangesOf(note.txn).length > 0);
}

/** Within one event, a message leaves last. */
function listEntries(exchange: Exchange, source: ChartSource): Entry[] {
  const isOfWrite = !isJoin(exchange);
  return [
    ...[...saveRows(exchange, source), ...outcomeRows(exchange, source)].map((row) => ({ row })),
    ...listBatches(exchange).map((batch) => ({
      row: messageRow(exchange, batch, source),
      message: batch[0],
      isOfWrite,
    })),
  ];
}

/** An attempt begins with an election's result, or with the faults and departures that lead up to it. */
function splitAttempts(entries: readonly Entry[]): Entry[][] {
  const isOfAttempt = ({ row }: Entry): boolean => row.kind !== 'fault' && row.kind !== 'left';
  const starts = entries.flatMap(({ row }, i) =>
    row.kind === 'elected' ? entries.slice(0, i).findLastIndex(isOfAttempt) + 1 : [],
  );
  return [0, ...starts].map((start, i) => entries.slice(start, starts[i])).filter((attempt) => attempt.length > 0);
}

function labelAttempt(attempt: readonly Entry[]): string {
  const packets = attempt.flatMap(({ message }) => message?.packet ?? []);
  const named = packets.find((packet) => packet.type === 'LEADERINFO' || packet.type === 'PROPOSAL');
  return named === undefined ? BLOCK_TEXT.election : BLOCK_TEXT.epoch(epochOf(named.zxid));
}

/** The phases are the leader's. A learner that comes after the last one gets a block of its own. */
function splitPhases(attempt: readonly Entry[], { names }: ChartSource): HandshakeBlock[] {
  const eventOf = (kind: OutcomeRow['kind']): number | undefined =>
    attempt.find(({ row }) => row.kind === kind)?.row.event;
  const hasElection = eventOf('elected') !== undefined;
  const established = eventOf('established') ?? (hasElection ? Infinity : 0);
  const promised = eventOf('promised') ?? Infinity;

  const labelOf = (message: Message): string => {
    const hello = attempt.find((each) => each.message?.link === message.link && isHello(each.message))?.message;
    if (hello !== undefined && hello.event > established) return BLOCK_TEXT.joins(names.node(hello.from));
    return message.event > promised ? BLOCK_TEXT.sync : BLOCK_TEXT.discovery;
  };

  const phases: { readonly label: string; readonly entries: Entry[] }[] = [
    { label: hasElection ? BLOCK_TEXT.election : '', entries: [] },
  ];
  for (const entry of attempt) {
    const label = entry.isOfWrite === true ? BLOCK_TEXT.broadcast : entry.message && labelOf(entry.message);
    if (label !== undefined && label !== phases.at(-1)?.label) phases.push({ label, entries: [] });
    phases.at(-1)?.entries.push(entry);
  }

  return phases.flatMap(({ label, entries }) => (entries.length === 0 ? [] : makeBlock(label, entries, false)));
}

function makeBlock(label: string, entries: readonly Entry[], isEarlier: boolean): HandshakeBlock {
  const rows = entries.map(({ row }) => row);
  return { event: rows[0]?.event ?? 0, label, isEarlier, gist: summarize(rows), rows };
}

/** Returns the block's result, and whatever was refused or discarded on the way. */
function summarize(rows: readonly HandshakeRow[]): HandshakeRow[] {
  const outcomes = rows.filter((row) => row.kind !== 'message' && !('nodes' in row));
  const result = outcomes.findLast(({ kind }) => RESULT_KINDS.has(kind)) ?? outcomes.at(-1);
  if (result === undefined) return [];

  const isSetback = (row: HandshakeRow): boolean =>
    row.kind === 'refused' || row.kind === 'failed' || (row.kind === 'message' && row.name === 'TRUNC');
  return rows.filter((row) => row === result || isSetback(row));
}
