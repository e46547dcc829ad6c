import { describe, expect, test } from 'vitest';
import { bytesOfUtf8 } from '../../../src/base/bytes.ts';
import { makeZxid } from '../../../src/base/zxid.ts';
import { readConfigText } from '../../../src/zookeeper/server/config/config-text.ts';
import type { ServerRequest } from '../../../src/zookeeper/server/processors/request.ts';
import { OPEN_ACL_UNSAFE } from '../../../src/zookeeper/server/protocol.ts';
import { makeNode } from '../../../src/zookeeper/server/tree/znode-draft.ts';
import { decodeNotification, encodeElectionPacket, takeInitial } from '../../../src/zookeeper/wire/election-packet.ts';
import {
  decodeQuorumPacket,
  encodeQuorumPacket,
  quorumPacketLength,
  type WholePacket,
} from '../../../src/zookeeper/wire/quorum-packet.ts';
import { WireError } from '../../../src/zookeeper/wire/reader.ts';
import {
  decodeSnapshotStream,
  encodeSnapshotStream,
  snapshotStreamLength,
} from '../../../src/zookeeper/wire/snapshot-stream.ts';
import type { Notification } from '../../../src/zookeeper/zab/packet.ts';
import { LONG_MIN_VALUE } from '../../../src/zookeeper/zab/vote.ts';

const bytesOf = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex.replace(/\s/g, ''), 'hex'));
const hexOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const session = '0100a1b2c3d4e5f6';
const zxid = makeZxid(2, 7);
const txn = {
  type: 'txn',
  zxid,
  session,
  cxid: 3,
  timeMs: 5,
  body: { type: 'delete', path: '/a' },
  digest: '',
  bytes: 38,
} as const;
const config = readConfigText('server.1=a:1:2:participant;0.0.0.0:3\nversion=100000007');
const request: ServerRequest = {
  type: 'request',
  session,
  cxid: 9,
  operation: { op: 'sync', path: '/a' },
  authInfo: [{ scheme: 'ip', id: '127.0.0.1' }],
  connection: -1,
  origin: -1,
  owner: null,
  exception: 'OK',
};

const PACKETS: readonly (readonly [sender: 'leader' | 'learner', packet: WholePacket])[] = [
  ['learner', { type: 'FOLLOWERINFO', zxid, sid: 3, protocolVersion: 0x10000 }],
  ['learner', { type: 'OBSERVERINFO', zxid, sid: 3, protocolVersion: 0x10000, configVersion: 7 }],
  ['leader', { type: 'LEADERINFO', zxid, protocolVersion: 0x10000 }],
  ['learner', { type: 'ACKEPOCH', zxid, currentEpoch: -1 }],
  ['leader', { type: 'DIFF', zxid }],
  ['leader', { type: 'NEWLEADER', zxid }],
  ['leader', { type: 'NEWLEADER', zxid, config }],
  ['leader', { type: 'UPTODATE', zxid: -1 }],
  ['leader', { type: 'PROPOSAL', zxid, txn }],
  ['leader', { type: 'INFORMANDACTIVATE', zxid, leader: 2, txn }],
  ['leader', { type: 'COMMITANDACTIVATE', zxid, leader: 2 }],
  ['learner', { type: 'PING', zxid, touches: [{ session, timeoutMs: 4000 }] }],
  ['learner', { type: 'REVALIDATE', zxid: -1, session, timeoutMs: 4000, connection: -1, valid: false }],
  ['leader', { type: 'REVALIDATE', zxid: -1, session, timeoutMs: 0, connection: -1, valid: true }],
  ['learner', { type: 'REQUEST', zxid: -1, request }],
];

describe('packets between servers', () => {
  test.for(PACKETS)('from a %s: %o', ([sender, packet]) => {
    const bytes = encodeQuorumPacket(packet, sender);
    expect(decodeQuorumPacket(bytes, sender)).toEqual(packet);
    for (let length = 0; length < bytes.length; length++) {
      expect(quorumPacketLength(bytes.subarray(0, length), 1000)).toBeNull();
    }
    expect(quorumPacketLength(Buffer.concat([bytes, bytes]), 1000)).toBe(bytes.length);
  });

  // FOLLOWERINFO from a real server with sid 3.
  test('FOLLOWERINFO encodes to and decodes from its known bytes', () => {
    const bytes = bytesOf('0000000b 0000000000000000 00000014 0000000000000003 00010000 0000000000000000 ffffffff');
    const packet: WholePacket = { type: 'FOLLOWERINFO', zxid: 0, sid: 3, protocolVersion: 0x10000 };
    expect(decodeQuorumPacket(bytes, 'learner')).toEqual(packet);
    expect(hexOf(encodeQuorumPacket(packet, 'learner'))).toBe(hexOf(bytes));
  });

  test.for([
    ['474554202f', 'a type that is none'],
    ['00000002 0000000000000001 7fffffff', 'a field without end'],
    ['00000002 0000000000000001 ffffffff 7fffffff', 'ids without end'],
  ])('an invalid packet is refused immediately: %s, %s', ([hex]) => {
    expect(() => quorumPacketLength(bytesOf(hex ?? ''), 1000)).toThrow(WireError);
  });

  test('a snapshot survives a round trip with its ACLs and is complete at its signature', () => {
    const stat = {
      czxid: 1,
      mzxid: 2,
      pzxid: 3,
      ctime: 4,
      mtime: 5,
      version: 6,
      cversion: 7,
      aversion: 8,
      ephemeralOwner: session,
    };

    const own = [{ perms: 1, scheme: 'ip', id: '10.0.0.1' }];
    const items = [
      { type: 'snapshot-sessions', sessions: [{ session, timeoutMs: 4000 }] },
      makeNode('', stat, null, []),
      makeNode('/a', stat, bytesOfUtf8('x'), own),
      makeNode('/a/b', stat, null, OPEN_ACL_UNSAFE),
    ];

    const bytes = encodeSnapshotStream(items);
    expect(decodeSnapshotStream(bytes)).toEqual(items);
    expect(snapshotStreamLength(bytes.subarray(0, -1), 0)).toBeNull();
    expect(snapshotStreamLength(bytes, bytes.length - 1)).toBe(bytes.length);
  });
});

describe('the election port', () => {
  const own = { address: '127.0.0.1:3888', config: 'server.1=a:1:2:participant\nversion=0' };
  const vote: Notification = {
    type: 'NOTIFICATION',
    state: 'LOOKING',
    leader: 3,
    zxid,
    electionEpoch: 1,
    peerEpoch: 2,
  };

  test.for([
    [vote],
    [{ ...vote, state: 'OBSERVING', leader: LONG_MIN_VALUE, zxid: LONG_MIN_VALUE, peerEpoch: LONG_MIN_VALUE } as const],
    [{ ...vote, config }],
  ])('%o', ([notification]) => {
    expect(notification && decodeNotification(encodeElectionPacket(notification, own).subarray(4))).toEqual(
      notification,
    );
  });

  test("the initial message carries the connecting server's ID, and garbage is refused immediately", () => {
    const bytes = encodeElectionPacket({ type: 'INITIAL', sid: 7 }, own);
    expect(takeInitial(bytes.subarray(0, -1))).toBeNull();
    expect(takeInitial(Buffer.concat([bytes, bytes]))).toEqual({
      packet: { type: 'INITIAL', sid: 7 },
      length: bytes.length,
    });
    expect(() => takeInitial(bytesOf('474554202f20485454'))).toThrow(WireError);
  });
});
