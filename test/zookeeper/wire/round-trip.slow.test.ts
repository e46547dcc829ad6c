import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ServerPacket } from '../../../src/zookeeper/server/protocol.ts';
import { decodeConnect, decodeRequest, encodeClientPacket } from '../../../src/zookeeper/wire/client-packet.ts';
import { decodeConnected, decodeServerPacket, encodeServerPacket } from '../../../src/zookeeper/wire/server-packet.ts';
import { connecteds, connects, events, NO_STAT, operations, replies, requests } from '../../support/any-packet.ts';

/** Checks the length at the start of the frame, and returns the body after it. */
function bodyOf(frame: Uint8Array): Uint8Array {
  expect(new DataView(frame.buffer, frame.byteOffset).getInt32(0)).toBe(frame.length - 4);
  return frame.subarray(4);
}

describe('client packets survive a round trip', () => {
  for (const [op, arbitrary] of Object.entries(operations)) {
    test(op, async () => {
      await fc.assert(
        fc.property(fc.integer(), arbitrary, (xid, operation) => {
          const packet = { type: 'OP', xid, operation } as const;
          expect(decodeRequest(bodyOf(encodeClientPacket(packet)))).toEqual(packet);
        }),
      );
    });
  }

  test('CONNECT, including from old clients that omit the last byte (WIRE-04)', async () => {
    await fc.assert(
      fc.property(connects, (packet) => {
        expect(decodeConnect(bodyOf(encodeClientPacket(packet)))).toEqual(packet);
      }),
    );
  });

  test('an unknown opcode is preserved (PIPE-07)', async () => {
    await fc.assert(
      fc.property(requests, (packet) => {
        expect(decodeRequest(bodyOf(encodeClientPacket(packet)))).toEqual(packet);
      }),
    );
  });

  test('extra bytes after a record are ignored (VAL-18)', async () => {
    await fc.assert(
      fc.property(requests, fc.uint8Array({ maxLength: 20 }), (packet, surplus) => {
        expect(decodeRequest(Uint8Array.from([...bodyOf(encodeClientPacket(packet)), ...surplus]))).toEqual(packet);
      }),
    );
  });

  test('an undecodable operation is a header without a record', () => {
    const packet = { type: 'OP', xid: 3, operation: { op: 'undecodable', code: 4 } } as const;
    expect(decodeRequest(bodyOf(encodeClientPacket(packet)))).toEqual(packet);
  });
});

describe('server packets survive a round trip', () => {
  test('replies with their results, and errors without', async () => {
    await fc.assert(
      fc.property(replies, (packet) => {
        const body = bodyOf(encodeServerPacket(packet));
        expect(Buffer.from(body).readInt32BE()).toBe(packet.xid);
        expect(decodeServerPacket(body, packet.result?.op ?? 'getData')).toEqual(packet);
      }),
      { numRuns: 2000 },
    );
  });

  test('CONNECTED, including to old clients that expect no last byte (WIRE-05)', async () => {
    await fc.assert(
      fc.property(connecteds, (packet) => {
        expect(decodeConnected(bodyOf(encodeServerPacket(packet)))).toEqual(packet);
      }),
    );
  });

  test('SESS-44: a createSession is answered by another ConnectResponse', async () => {
    await fc.assert(
      fc.property(connecteds, (packet) => {
        expect(decodeServerPacket(bodyOf(encodeServerPacket(packet)), 'createSession')).toEqual(packet);
      }),
    );
  });

  test('events, even while the client is waiting for a reply', async () => {
    await fc.assert(
      fc.property(events, (packet) => {
        expect(decodeServerPacket(bodyOf(encodeServerPacket(packet)), 'sync')).toEqual(packet);
      }),
    );
  });

  test('getChildren is answered without the Stat that the server has (OP-09)', () => {
    const stat = { ...NO_STAT, czxid: 5, numChildren: 1 };
    const packet: ServerPacket = {
      type: 'REPLY',
      xid: 1,
      zxid: 7,
      error: 'OK',
      result: { op: 'getChildren', children: ['a'], stat },
    };
    expect(decodeServerPacket(bodyOf(encodeServerPacket(packet)), 'getChildren')).toEqual({
      ...packet,
      result: { ...packet.result, stat: NO_STAT },
    });
  });
});

test("an encoded frame isn't changed by encoding others, even large ones", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.oneof(replies, events), { minLength: 1, maxLength: 40 }),
      fc.nat({ max: 40 }),
      (packets, where) => {
        const large: ServerPacket = { type: 'EVENT', zxid: 1, event: 'NodeCreated', path: `/${'a'.repeat(20_000)}` };
        const all = [...packets.slice(0, where), large, ...packets.slice(where)];
        const frames = all.map((packet) => encodeServerPacket(packet));
        const copies = frames.map((frame) => Buffer.from(frame));
        packets.forEach((packet) => encodeServerPacket(packet));
        frames.forEach((frame, i) => expect(Buffer.compare(frame, copies[i]!)).toBe(0));
      },
    ),
  );
});
