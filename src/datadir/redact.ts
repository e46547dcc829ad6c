/**
 * Removes confidential content from a data directory, so that it can be shared. Values are replaced by others of the
 * same length, and password hashes in ACLs by a constant.
 */

import { bytesLength, bytesOfUnits, type Bytes } from '../base/bytes.ts';
import type { Acl } from '../zookeeper/server/protocol.ts';
import { bodyOf, type SubTxn, type TxnBody } from '../zookeeper/server/tree/txn-body.ts';
import type { DataDirectory, LogFile, SnapshotFile } from './directory.ts';
import type { InMemoryFile } from './embedded-directory.ts';
import { EPOCH_FILE_NAMES } from './epoch-file-names.ts';
import { encodeTxnLog } from './log-file.ts';
import { writeSnapshot } from './snapshot-file.ts';

/** Returns the files without tree digests, which would no longer match. */
export function redactValues({ logs, snapshots, epochs }: DataDirectory): InMemoryFile[] {
  const numbers = EPOCH_FILE_NAMES.flatMap((name) =>
    epochs[name] === null ? [] : [{ name, bytes: bytesOfText(String(epochs[name])) }],
  );
  return [...logs.map(redactLog), ...snapshots.map(redactSnapshot), ...numbers];
}

/** A checksum and a length without the rest of the record. */
const TRUNCATED_RECORD = [0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 99];
/** A record of 32 bytes with a wrong checksum. */
const DAMAGED_RECORD = [0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 32, ...Array.from({ length: 32 }, () => 0), 0x42];

/**
 * Writes a log that ends with the same kind of damage as the original: none, an incomplete record, or one that keeps
 * servers from starting.
 */
function redactLog({ name, txns, stop, isFatal }: LogFile): InMemoryFile {
  if (stop === 'no-header' || stop === 'bad-magic') {
    return { name, bytes: new Uint8Array(stop === 'no-header' ? 0 : 16) };
  }
  const whole = encodeTxnLog(txns.map((txn) => ({ ...txn, digest: '', body: redactTxnBody(bodyOf(txn)) })));
  const isWhole = stop === 'end-of-file' || stop === 'padding';
  return {
    name,
    bytes: isWhole ? whole : Uint8Array.from([...whole, ...(isFatal ? DAMAGED_RECORD : TRUNCATED_RECORD)]),
  };
}

/** Last bytes of a complete snapshot. */
const SNAPSHOT_TRAILER = [0, 0, 0, 1, 0x2f];

function redactSnapshot({ zxid, looksWhole, problem, sessions, nodes, lastZxid }: SnapshotFile): InMemoryFile {
  const name = `snapshot.${zxid.toString(16)}`;
  if (!looksWhole) return { name, bytes: new Uint8Array(0) };

  if (problem !== null) {
    return { name, bytes: Uint8Array.from([...Array.from({ length: 16 }, () => 0), ...SNAPSHOT_TRAILER]) };
  }

  const blank = nodes.map((node) => ({ ...node, data: redactData(node.path, node.data), acl: redactAcl(node.acl) }));
  return { name, bytes: writeSnapshot({ sessions, nodes: blank, digest: null, lastZxid }) };
}

function redactTxnBody(body: TxnBody): TxnBody {
  if (body.type === 'createSession' || body.type === 'closeSession') return body;
  return body.type === 'multi' ? { ...body, txns: body.txns.map(redactSubTxn) } : redactSubTxn(body);
}

function redactSubTxn(txn: SubTxn): SubTxn {
  switch (txn.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return { ...txn, data: redactData(txn.path, txn.data), acl: redactAcl(txn.acl) };
    case 'setData':
      return { ...txn, data: redactData(txn.path, txn.data) };
    case 'setACL':
      return { ...txn, acl: redactAcl(txn.acl) };
    default:
      return txn;
  }
}

/** Values below /zookeeper are kept, because servers read the configuration and the quotas there. */
function redactData(path: string, data: Bytes | null): Bytes | null {
  return data === null || `${path}/`.startsWith('/zookeeper/') ? data : bytesOfUnits('x'.repeat(bytesLength(data)));
}

function redactAcl(acl: Acl): Acl {
  return acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:.*/, ':x') } : entry));
}

function bytesOfText(text: string): Uint8Array {
  return Uint8Array.from(text, (unit) => unit.charCodeAt(0));
}
