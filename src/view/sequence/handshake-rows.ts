/** The rows from FOLLOWERINFO to UPTODATE. Learners that say or hear the same thing together share a row. */

import { ACK_TEXT, FACT_TEXT, packetWords, parcelWords, type RowWords } from '../../text/sequence-rows.ts';
import { groupByKey } from '../logs/collapse.ts';
import type { Message } from '../record/transcript.ts';
import { notesOfType, type ChartSource, type Exchange } from './exchange.ts';
import { batchMessages, distinct, messageRow, type Batch, type Row } from './rows.ts';

const HANDSHAKE = new Set([
  'FOLLOWERINFO',
  'OBSERVERINFO',
  'LEADERINFO',
  'ACKEPOCH',
  'DIFF',
  'TRUNC',
  'SNAP',
  'NEWLEADER',
  'ACK',
  'UPTODATE',
]);

/** With more learners than this, each kind of message has one row, with its count. */
const LEARNERS_MAX = 6;

/** The other messages of a handshake are what a DIFF or a SNAP carries. */
export function isHandshakeStep({ packet }: Message): boolean {
  return HANDSHAKE.has(packet.type);
}

export function isHello({ packet: { type } }: Message): boolean {
  return type === 'FOLLOWERINFO' || type === 'OBSERVERINFO';
}

export function isCrowded({ messages }: Exchange): boolean {
  return distinct(messages.filter(isHello).map(({ from }) => from)).length > LEARNERS_MAX;
}

export function isSyncHeader({ packet: { type } }: Message): boolean {
  return type === 'DIFF' || type === 'TRUNC' || type === 'SNAP';
}

export function handshakeRows(
  exchange: Exchange,
  messages: readonly Message[],
  dividers: readonly Row[],
  source: ChartSource,
): Row[] {
  const steps = messages.filter(isHandshakeStep);
  const cargo = groupByKey(
    messages.filter((each) => !isHandshakeStep(each)),
    ({ link }) => String(link),
  );

  const cargoOf = (header: Message): readonly Message[] => cargo.find(([{ link }]) => link === header.link) ?? [];

  const isCounted = isCrowded(exchange);
  const batches = isCounted
    ? groupByKind(exchange, steps)
    : batchMessages(steps, dividers, (message) => describeStep(message, source).join());

  return batches.map((batch) => {
    const row = messageRow(
      batch,
      isCounted ? FACT_TEXT.counted(describeAlike(batch, source), batch.length) : describeStep(batch[0], source),
    );
    const packets = isSyncHeader(batch[0]) ? batch.flatMap(cargoOf).sort((a, b) => a.event - b.event) : [];
    const parts = packets.map((each) => messageRow([each], packetWords(each.packet)));
    return { ...row, messages: [...batch, ...packets], parts };
  });
}

/** Each time that a server wins, its handshakes begin anew. */
function groupByKind(exchange: Exchange, steps: readonly Message[]): Readonly<Batch>[] {
  const hellos = new Map(steps.filter(isHello).map((hello) => [hello.link, hello]));
  const elections = notesOfType(exchange, 'elected');

  return groupByKey(steps, ({ link, packet }) => {
    const hello = hellos.get(link);
    const attempt = hello && elections.findLast(({ node, event }) => node === hello.to && event < hello.event);
    return `${attempt?.event} ${packet.type}`;
  });
}

/** Quotes the messages only if they all say the same. */
export function describeAlike(batch: Readonly<Batch>, source: ChartSource): RowWords {
  const [name, detail] = describeStep(batch[0], source);
  const isUnanimous = batch.every((message) => describeStep(message, source)[1] === detail);
  return [name, isUnanimous ? detail : ''];
}

export function describeStep(message: Message, { eventLog }: ChartSource): RowWords {
  const { packet, link } = message;
  const sync =
    packet.type === 'ACK' || isSyncHeader(message)
      ? eventLog.live.syncs.findLast((each) => each.link === link)
      : undefined;
  if (sync === undefined) return packetWords(packet);
  if (packet.type !== 'ACK') return parcelWords(sync.mode, sync.parcel);

  if (sync.end === null) return ['ACK', ACK_TEXT.ofNewLeader];
  if (sync.end.outcome === 'differs') return ['ACK', ACK_TEXT.differs];
  return ['ACK', sync.end.isOnDisk ? ACK_TEXT.onDisk : ACK_TEXT.notOnDisk];
}
