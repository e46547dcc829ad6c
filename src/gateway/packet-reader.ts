/** Decodes the byte stream of a client's connection into packets. */

import type { ClientPacket } from '../zookeeper/server/protocol.ts';
import { decodeConnect, decodeRequest } from '../zookeeper/wire/client-packet.ts';
import { makeFramer, piecesOf, type Piece } from '../zookeeper/wire/framer.ts';

export interface PacketReader {
  /**
   * Returns the packets completed by these bytes. After a four-letter word or an invalid frame, further bytes are
   * ignored.
   */
  readonly take: (chunk: Uint8Array) => ClientPacket[];
}

export function makePacketReader(frameMax: number): PacketReader {
  const framer = makeFramer('server', frameMax);
  let isFirst = true;
  let isOver = false;
  const packetOf = (piece: Piece): ClientPacket => {
    switch (piece.type) {
      case 'four-letter-word':
        return { type: 'FOUR-LETTER-WORD', word: piece.word };
      case 'bad-length':
        return { type: 'BAD-FRAME', why: `a frame of ${piece.length} bytes, expected 0 to ${frameMax}` };
      default: {
        const packet = isFirst ? decodeConnect(piece.body) : decodeRequest(piece.body);
        isFirst = false;
        return packet;
      }
    }
  };

  return {
    take: (chunk) => {
      const packets: ClientPacket[] = [];
      for (const piece of isOver ? [] : piecesOf(framer, chunk)) {
        const packet = packetOf(piece);
        packets.push(packet);
        isOver = packet.type === 'BAD-FRAME' || packet.type === 'FOUR-LETTER-WORD';
        if (isOver) break;
      }
      return packets;
    },
  };
}
