/*
 * Encodes and decodes the database that follows SNAP. The model sends it as one packet per node. On the wire it is a single stream that ends with the
 * leader's signature.
 */
import type { Item } from '../../base/step.ts';
import type { SessionEntry } from '../server/session-table.ts';
import type { Znode } from '../server/tree/znode.ts';
import { string } from './codec.ts';
import { readerOfFrame, WireError } from './reader.ts';
import { readTree, writeTree, type TreeReader } from './tree-bytes.ts';
import { frameOf, makeFrame } from './writer.ts';

interface Sessions extends Item {
  readonly type: 'snapshot-sessions';
  readonly sessions: readonly SessionEntry[];
}

/** Signature after the database, from LearnerHandler.run. */
const SIGNATURE = 'BenWasHere';

const END_BYTES = endBytes();

function endBytes(): Uint8Array {
  const to = makeFrame('server');
  string.write(to, '/');
  string.write(to, SIGNATURE);
  return frameOf(to).slice(4);
}

function isNode(item: Item): item is Znode {
  return item.type === 'snapshot-node';
}

function isSessions(item: Item): item is Sessions {
  return item.type === 'snapshot-sessions';
}

/** Encodes the stream. `items` are the records of all SNAPDATA packets. */
export function encodeSnapshotStream(items: readonly Item[]): Uint8Array {
  const to = makeFrame('server');
  writeTree(to, { sessions: items.find(isSessions)?.sessions ?? [], nodes: items.filter(isNode) });
  string.write(to, SIGNATURE);
  return frameOf(to).subarray(4);
}

/**
 * Returns the length of the stream at the start of `bytes`, or null if it is incomplete. The first `searched` bytes are
 * known not to contain its end.
 */
export function snapshotStreamLength(bytes: Uint8Array, searched: number): number | null {
  for (let at = Math.max(0, searched - END_BYTES.length); at + END_BYTES.length <= bytes.length; at++) {
    if (END_BYTES.every((byte, i) => bytes[at + i] === byte)) return at + END_BYTES.length;
  }
  return null;
}

/** Reader for a snapshot that's already fully in memory. It has nothing to load, and each codec checks its own length. */
const WHOLE: TreeReader = {
  expect: () => undefined,
  expectCounted: () => undefined,
  expectRecord: () => undefined,
  // A recorded session stores the nodes separately, so their paths need no check.
  onPath: () => undefined,
  refuse: (what) => {
    throw new WireError(`found in a snapshot: ${what}`);
  },
};

/** Decodes the stream into the records of SNAPDATA packets. Throws WireError. */
export function decodeSnapshotStream(bytes: Uint8Array): Item[] {
  const from = readerOfFrame(bytes);
  const tree = { sessions: [], nodes: [] };
  readTree(from, WHOLE, tree);
  const signature = string.read(from);
  if (signature !== SIGNATURE) throw new WireError(`expected ${SIGNATURE} behind a snapshot, found ${signature}`);

  const first: Sessions = { type: 'snapshot-sessions', sessions: tree.sessions };
  return [first, ...tree.nodes];
}
