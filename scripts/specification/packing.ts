/** Stores a state as a few dozen bytes, so that millions fit in memory. */

import { counterOf, epochOf, makeZxid, type Zxid } from '../../src/base/zxid.ts';
import { at, NONE, type Zab } from '../../src/spec/state.ts';

/** Epochs and counters up to 14 fit. */
export const BOUND_MAX = 14;
const ZXIDS = Float64Array.from({ length: 256 }, (_, byte) => (byte === 255 ? NONE : makeZxid(byte >> 4, byte & 15)));

export function byteOf(zxid: Zxid): number {
  return zxid <= 0 ? zxid & 255 : 16 * epochOf(zxid) + counterOf(zxid);
}

export function packedSize({ servers: { length: servers }, epochs: { length: epochs } }: Zab): number {
  return servers * (4 + servers) + (epochs - 1) * (4 + 5 * servers);
}

export function pack({ servers, epochs }: Zab, bytes: Uint8Array, offset: number): void {
  let i = offset;
  for (const server of servers) {
    bytes[i++] = 16 * server.acceptedEpoch + server.currentEpoch;
    bytes[i++] = byteOf(server.history);
    bytes[i++] = byteOf(server.applied);
    bytes[i++] = Number(server.isServing);
    for (const epoch of server.reported) bytes[i++] = epoch + 1;
  }
  for (let number = 1; number < epochs.length; number++) {
    const e = at(epochs, number);
    bytes[i++] = 4 * (e.leader + 1) + 2 * Number(e.isProposed) + Number(e.isReady);
    bytes[i++] = byteOf(e.initial);
    bytes[i++] = byteOf(e.proposed);
    bytes[i++] = byteOf(e.committed);
    for (const member of e.members) {
      bytes[i++] = 16 * (member.promisedTo + 1) + member.promisedEpoch;
      bytes[i++] = byteOf(member.promisedHistory);
      bytes[i++] = byteOf(member.syncingTo);
      bytes[i++] = byteOf(member.acked);
      bytes[i++] = Number(member.isAdmitted);
    }
  }
}

/** Overwrites the state in place, so that scopes which refer to it stay valid. */
export function unpack({ servers, epochs }: Zab, bytes: Uint8Array, offset: number): void {
  let i = offset;
  const byte = (): number => bytes[i++] ?? 0;
  const zxid = (): Zxid => ZXIDS[bytes[i++] ?? 0] ?? NONE;
  for (const server of servers) {
    const stored = byte();
    server.acceptedEpoch = stored >> 4;
    server.currentEpoch = stored & 15;
    server.history = zxid();
    server.applied = zxid();
    server.isServing = byte() === 1;
    for (let peer = 0; peer < servers.length; peer++) server.reported[peer] = byte() - 1;
  }

  for (let number = 1; number < epochs.length; number++) {
    const e = at(epochs, number);
    const flags = byte();
    e.leader = (flags >> 2) - 1;
    e.isProposed = (flags & 2) !== 0;
    e.isReady = (flags & 1) !== 0;
    e.initial = zxid();
    e.proposed = zxid();
    e.committed = zxid();
    for (const member of e.members) {
      const promise = byte();
      member.promisedTo = (promise >> 4) - 1;
      member.promisedEpoch = promise & 15;
      member.promisedHistory = zxid();
      member.syncingTo = zxid();
      member.acked = zxid();
      member.isAdmitted = byte() === 1;
    }
  }
}
