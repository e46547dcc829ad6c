/** The rows from FOLLOWERINFO to UPTODATE. Learners that say or hear the same thing together share a row. */
import { ACK_TEXT, packetWords, parcelWords, type RowWords } from '../../text/sequence-rows.ts';
import { groupByKey } from '../logs/collapse.ts';
import type { Message } from '../record/transcript.ts';
import type { ChartSource } from './exchange.ts';
import { batchMessages, messageRow, type Row } from './rows.ts';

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

export function isSyncHeader({ packet: { type } }: Message): boolean {
  return type === 'DIFF' || type === 'TRUNC' || type === 'SNAP';
}

export function handshakeRows(messages: readonly Message[], dividers: readonly Row[], source: ChartSource): Row[] {
  const steps = messages.filter(({ packet }) => HANDSHAKE.has(packet.type));
  const cargo = groupByKey(
    messages.filter(({ packet }) => !HANDSHAKE.has(packet.type)),
    ({ link }) => String(link),
  );
  const cargoOf = (header: Message): readonly Message[] => cargo.find(([{ link }]) => link === header.link) ?? [];

  return batchMessages(steps, dividers, (message) => describe(message, source).join()).map((batch) => {
    const row = messageRow(batch, describe(batch[0], source));
    const packets = isSyncHeader(batch[0]) ? batch.flatMap(cargoOf).sort((a, b) => a.event - b.event) : [];
    const parts = packets.map((each) => messageRow([each], packetWords(each.packet)));
    return { ...row, messages: [...batch, ...packets], parts };
  });
}

function describe(message: Message, { eventLog }: ChartSource): RowWords {
  const { packet, link } = message;
  const sync = packet.type === 'ACK' || isSyncHeader(message) ? eventLog.live.syncs.findLast((each) => each.link === link) : undefined;
  if (sync === undefined) return packetWords(packet);
  if (packet.type !== 'ACK') return parcelWords(sync.mode, sync.parcel);

  if (sync.end === null) return ['ACK', ACK_TEXT.ofNewLeader];
  if (sync.end.outcome === 'differs') return ['ACK', ACK_TEXT.differs];
  return ['ACK', sync.end.isOnDisk ? ACK_TEXT.onDisk : ACK_TEXT.notOnDisk];
}
