// Replaces values that differ between runs by stable names. Zxids are relative to the first one of the case. Sessions
// are named after their connection, and ports after the server's role. `~` is the folder of the case.

import type { Buffer } from 'node:buffer';

export interface Names {
  /** Folder of the case, such as `/k0007`. Empty when the case has a server of its own. */
  readonly root: string;
  /** The zxid that `+0` stands for. 0 means that zxids appear unchanged, as `epoch.counter`. */
  readonly base: bigint;
  /** Names by session id. */
  readonly sessions: Map<bigint, string>;
  /** Roles by sid. */
  readonly servers: ReadonlyMap<number, string>;
  /** Patterns that match ports or folders of this run, each with its replacement. */
  readonly places: readonly (readonly [RegExp, string])[];
}

/** Expands `~/a` to the path on the server. */
export function real(names: Names, text: string): string {
  return text.replaceAll('~', names.root);
}

/** Replaces the varying values in a server's text by stable names. */
export function withStableNames(names: Names, text: string | null): string | null {
  if (text === null) return null;
  const local = names.root === '' ? text : text.replaceAll(names.root, '~');
  return shortened(names.places.reduce((so, [place, name]) => so.replace(place, name), local));
}

export function shortened(text: string): string {
  return text.length > 2000 ? `${text.slice(0, 40)}… (${text.length})` : text;
}

export function zxidName(names: Names, zxid: bigint): string | number {
  if (zxid <= 0n) return Number(zxid);
  if (names.base === 0n) return zxid >> 32n === 0n ? Number(zxid) : `${zxid >> 32n}.${zxid & 0xffffffffn}`;

  const epochs = (zxid >> 32n) - (names.base >> 32n);
  if (epochs > 0n) return `epoch+${epochs}:${zxid & 0xffffffffn}`;
  return zxid < names.base ? 'before' : `+${zxid - names.base}`;
}

export function sessionName(names: Names, id: bigint): string | number {
  return id === 0n ? 0 : (names.sessions.get(id) ?? `0x${BigInt.asUintN(64, id).toString(16)}`);
}

/** Returns the role of the server that created the session id [SESS-01]. */
export function makerOf(names: Names, id: bigint): string {
  const sid = Number(BigInt.asUintN(64, id) >> 56n);
  return names.servers.get(sid) ?? `server ${sid}`;
}

/** Returns `right` when the password belongs to the session id [SESS-02]. */
export function passwordName(id: bigint, password: Buffer | null): string | null {
  if (password === null) return null;
  if (password.every((byte) => byte === 0)) return `${password.length} zeros`;
  return password.equals(passwordOf(id)) ? 'right' : password.toString('hex');
}

/** Computes the password as Java does: java.util.Random(id XOR 0xB3415C00).nextBytes(16). */
function passwordOf(id: bigint): Uint8Array {
  const mask = (1n << 48n) - 1n;
  let seed = (id ^ 0xb3415c00n ^ 0x5deece66dn) & mask;
  const bytes = new Uint8Array(16);
  for (let i = 0; i < 16; i += 4) {
    seed = (seed * 0x5deece66dn + 0xbn) & mask;
    const word = Number(seed >> 16n);
    for (let j = 0; j < 4; j += 1) bytes[i + j] = word / 256 ** j;
  }

  return bytes;
}

/** Formats the data of a node: long data by its length, printable text as it is, anything else in hex. */
export function dataName(names: Names, data: Buffer | null): string | null {
  if (data === null) return null;
  const text = data.toString('utf8');
  const isPlain = /^[ -~\n]*$/.test(text);
  if (data.length > 200) return `${data.length} bytes`;
  return isPlain ? withStableNames(names, text) : `hex ${data.toString('hex')}`;
}
