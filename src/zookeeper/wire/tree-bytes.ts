/**
 * Encodes and decodes a database in the format that snapshot files and SNAP share: sessions, a table of numbered ACLs,
 * and the nodes. Each node refers to its ACL by number. The path '/' marks the end.
 */

import { OPEN_ACL_UNSAFE, type Acl } from '../server/protocol.ts';
import type { SessionEntry } from '../server/session-table.ts';
import { makeNode } from '../server/tree/znode-draft.ts';
import type { StatPersisted, Znode } from '../server/tree/znode.ts';
import { buffer, id64, int, long, record, string, vector } from './codec.ts';
import { readInt, type Reader } from './reader.ts';
import { acl } from './records.ts';
import type { Writer } from './writer.ts';

export interface Tree {
  readonly sessions: readonly SessionEntry[];
  /** Nodes in an order with parents before their children. The path of the root is ''. */
  readonly nodes: readonly Znode[];
}

/** ReferenceCountedACLCache.OPEN_UNSAFE_ACL_ID, the number of the open ACL. It is not in the table. */
const OPEN_ACL = -1;
const END_PATH = '/';

const session = record<SessionEntry>({ session: id64, timeoutMs: int });
const SESSION_BYTES = 12;
const aclEntry = record<{ readonly number: number; readonly acl: Acl }>({ number: long, acl });
/** Minimum size of a table entry in bytes: a number and an empty ACL. */
const ACL_BYTES = 12;
const stat = record<StatPersisted>({
  czxid: long,
  mzxid: long,
  ctime: long,
  mtime: long,
  version: int,
  cversion: int,
  aversion: int,
  ephemeralOwner: id64,
  pzxid: long,
});
/** Size of the fields after a node's data, in bytes: the ACL's number and the Stat. */
const BEHIND_DATA = 8 + 60;

export function writeTree(to: Writer, { sessions, nodes }: Tree): void {
  vector(SESSION_BYTES, session).write(to, sessions);
  const numbers = new Map<string, number>([[JSON.stringify(OPEN_ACL_UNSAFE), OPEN_ACL]]);
  const table: { readonly number: number; readonly acl: Acl }[] = [];
  for (const node of nodes) {
    const key = JSON.stringify(node.acl);
    if (numbers.has(key)) continue;
    numbers.set(key, table.length + 1);
    table.push({ number: table.length + 1, acl: node.acl });
  }

  vector(ACL_BYTES, aclEntry).write(to, table);
  for (const node of nodes) {
    string.write(to, node.path);
    buffer.write(to, node.data);
    long.write(to, numbers.get(JSON.stringify(node.acl)) ?? OPEN_ACL);
    stat.write(to, node);
  }

  string.write(to, END_PATH);
}

/** Checks the input of readTree, which may arrive in chunks or be damaged. */
export interface TreeReader {
  /** Loads the next `count` bytes into the read buffer, or throws if the input ends first. */
  readonly expect: (count: number, what: string) => void;
  /** Loads the next length-prefixed string or byte array into the read buffer. */
  readonly expectCounted: (what: string) => void;
  /** Loads enough bytes for the next record, whose length is unknown. Near the end of the input, it may load fewer. */
  readonly expectRecord: () => void;
  /** Called with the path of each node before the rest of the node is read. */
  readonly onPath: (path: string) => void;
  readonly refuse: (what: string) => never;
}

/** Reads a database into `sessions` and `nodes`. After an error they contain everything read before it. */
export function readTree(
  from: Reader,
  treeReader: TreeReader,
  { sessions, nodes }: { readonly sessions: SessionEntry[]; readonly nodes: Znode[] },
  share = (znode: Znode): Znode => znode,
): void {
  readCounted(from, treeReader, SESSION_BYTES, () => sessions.push(session.read(from)));
  const acls = new Map<number, Acl>([[OPEN_ACL, OPEN_ACL_UNSAFE]]);
  readCounted(from, treeReader, ACL_BYTES, () => {
    treeReader.expectRecord();
    const entry = aclEntry.read(from);
    acls.set(entry.number, entry.acl);
  });
  for (let node = readNode(from, treeReader, acls); node !== null; node = readNode(from, treeReader, acls)) {
    nodes.push(share(node));
  }
}

/** Maximum number of items requested at once, so that a wrong count cannot request too much memory. */
const ITEMS = 10_000;

function readCounted(from: Reader, treeReader: TreeReader, bytesEach: number, readOne: () => void): void {
  treeReader.expect(4, 'a count');
  for (let left = readInt(from); left > 0; left -= ITEMS) {
    const count = Math.min(left, ITEMS);
    treeReader.expect(count * bytesEach, `a list of ${left} items`);
    for (let i = 0; i < count; i++) readOne();
  }
}

/** Reads one node. Null at the end of the list. */
function readNode(from: Reader, treeReader: TreeReader, acls: ReadonlyMap<number, Acl>): Znode | null {
  treeReader.expectCounted('a path');
  const path = string.read(from);
  if (path === END_PATH) return null;
  if (path === null) return treeReader.refuse('a node without a path');

  treeReader.onPath(path);
  treeReader.expectCounted('data');
  const data = buffer.read(from);
  treeReader.expect(BEHIND_DATA, 'a node');
  const known = acls.get(long.read(from));
  if (known === undefined) return treeReader.refuse(`${path} has an ACL that is not in the table`);
  return makeNode(path, stat.read(from), data, known);
}
