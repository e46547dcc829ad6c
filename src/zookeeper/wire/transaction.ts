/**
 * Encodes and decodes transactions as servers send and log them (DISK-02): TxnHeader, the record of the transaction's
 * type, and TxnDigest. All formats since release 3.3 can be read.
 */

import { arrayOfBytes, bytesOfUtf8, utf8OfBytes, type Bytes } from '../../base/bytes.ts';
import { epochLimit, epochOf } from '../../base/zxid.ts';
import { readConfigText } from '../server/config/config-text.ts';
import type { Acl, ErrorCode } from '../server/protocol.ts';
import type { MultiTxn, SetDataTxn, SubTxn, TxnBody } from '../server/tree/txn-body.ts';
import type { Txn } from '../zab/txn.ts';
import { boolean, buffer, id64, int, long, record, text, texts, vector, type Codec, type Fields } from './codec.ts';
import { ERROR_IN_MULTI, OP_CODES } from './numbers.ts';
import { bytesLeft, readBuffer, readerOfFrame, readInt, WireError, type Reader } from './reader.ts';
import { acl, errorCode } from './records.ts';
import { frameOf, makeFrame, writeInt, type Writer } from './writer.ts';

interface Header {
  readonly session: string;
  readonly cxid: number;
  readonly zxid: number;
  readonly timeMs: number;
  readonly op: number;
}

const header = record<Header>({ session: id64, cxid: int, zxid: long, timeMs: long, op: int });

const txnDigest = record<{ readonly version: number; readonly digest: string }>({ version: int, digest: id64 });
/** DigestCalculator.DIGEST_VERSION. Digests of other versions are ignored, because they cannot be compared. */
const DIGEST_VERSION = 2;
const DIGEST_BYTES = 12;

interface NewNode {
  readonly path: string;
  readonly data: Bytes | null;
  readonly acl: Acl;
}

const path = { path: text };
const newNode: Fields<NewNode> = { ...path, data: buffer, acl };
const setData = { ...path, data: buffer, version: int };

/** Codec of a transaction body. The fields have the order of zookeeper.jute and the names of txn-body.ts. */
function body(type: TxnBody['type'], fields: Readonly<Record<string, unknown>>): Codec<TxnBody> {
  const codec = record(fields as Fields<object>);
  return {
    read: (from) => {
      const value = codec.read(from) as { type: TxnBody['type'] };
      value.type = type;
      return value as TxnBody;
    },
    write: codec.write,
  };
}

/** A reconfiguration sets the data of /zookeeper/config to the new configuration (RCFG-14). */
const reconfig: Codec<TxnBody> = {
  read: (from) => {
    const change = body('setData', setData).read(from) as SetDataTxn;
    return { ...change, config: readConfigText(utf8OfBytes(change.data ?? bytesOfUtf8(''))) };
  },
  write: record(setData as Fields<object>).write,
};

/**
 * Error code within a multi. In a failed multi, DataTree.processTxn marks earlier operations as errors but keeps their
 * data. A log written afterwards has the length of a path in place of the code. Readers ignore it, so any value is
 * accepted here.
 */
const anyErrorCode: Codec<ErrorCode> = {
  read: (from) => {
    const { at } = from;
    try {
      return errorCode.read(from);
    } catch (error) {
      if (!(error instanceof WireError) || from.at !== at + 4) throw error;
      return 'OK';
    }
  },
  write: errorCode.write,
};

/** One operation of a multi: its type, and a buffer with its record. */
const part: Codec<SubTxn> = {
  read: (from) => {
    const op = readInt(from);
    const bytes = readBuffer(from);
    if (bytes === null) throw new WireError(`byte ${from.at}: expected a part of a multi, found null`);
    if (op === OP_CODES.multi) throw new WireError(`byte ${from.at}: found a multi inside a multi`);
    return codecOf(op).read(readerOfFrame(arrayOfBytes(bytes))) as SubTxn;
  },
  write: (to, txn) => {
    const op = numberOf(txn);
    writeInt(to, op);
    const lengthAt = to.at - to.start;
    writeInt(to, 0);
    codecOf(op).write(to, txn);
    const end = to.at;
    to.at = to.start + lengthAt;
    writeInt(to, end - to.at - 4);
    to.at = end;
  },
};

const multi: Codec<MultiTxn> = {
  read: (from) => ({ type: 'multi', txns: vector(8, part).read(from) }),
  write: (to, { txns }) => vector(8, part).write(to, txns),
};

const codecs: ReadonlyMap<number, Codec<TxnBody>> = new Map([
  [OP_CODES.create, body('create', { ...newNode, ephemeral: boolean, parentCVersion: int })],
  [OP_CODES.create2, body('create2', { ...newNode, ephemeral: boolean, parentCVersion: int })],
  [OP_CODES.createContainer, body('createContainer', { ...newNode, parentCVersion: int })],
  [OP_CODES.createTTL, body('createTTL', { ...newNode, parentCVersion: int, ttlMs: long })],
  [OP_CODES.delete, body('delete', path)],
  [OP_CODES.deleteContainer, body('deleteContainer', path)],
  [OP_CODES.setData, body('setData', setData)],
  [OP_CODES.reconfig, reconfig],
  [OP_CODES.setACL, body('setACL', { ...path, acl, version: int })],
  [OP_CODES.check, body('check', { ...path, version: int })],
  [OP_CODES.createSession, body('createSession', { timeoutMs: int })],
  [OP_CODES.closeSession, body('closeSession', { paths2Delete: texts })],
  [OP_CODES.multi, multi as Codec<TxnBody>],
  [ERROR_IN_MULTI, body('error', { error: anyErrorCode })],
]);

/** Transaction of an unknown type. A Java server with such a transaction in its log does not start. */
export class UnknownTxnType extends WireError {}

function codecOf(op: number): Codec<TxnBody> {
  const codec = codecs.get(op);
  if (codec === undefined) throw new UnknownTxnType(`a transaction of type ${op}`);
  return codec;
}

function numberOf(txn: TxnBody): number {
  if (txn.type === 'error') return ERROR_IN_MULTI;
  return txn.type === 'setData' && txn.config !== undefined ? OP_CODES.reconfig : OP_CODES[txn.type];
}

/** Decodes a transaction from all of `bytes`, without a length in front. Throws WireError if Java would reject it. */
export function decodeTxn(bytes: Uint8Array): Txn {
  const from = readerOfFrame(bytes);
  const { op, session, cxid, zxid, timeMs } = header.read(from);
  if (zxid < 0 || epochOf(zxid) >= epochLimit) {
    throw new WireError(`expected a zxid of an epoch below ${epochLimit}, found ${zxid}`);
  }

  const txnBody = readBody(from, op);
  const { version, digest } = bytesLeft(from) >= DIGEST_BYTES ? txnDigest.read(from) : { version: 0, digest: '' };
  return {
    type: 'txn',
    zxid,
    session,
    cxid,
    timeMs,
    body: txnBody,
    digest: version === DIGEST_VERSION ? digest : '',
    bytes: bytes.length,
  };
}

function readBody(from: Reader, op: number): TxnBody {
  const start = from.at;
  try {
    return codecOf(op).read(from);
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    from.at = start;

    // The record is missing before 3.6 and with closeSessionTxn.enabled=false. The session's ephemeral nodes are
    // deleted all the same.
    if (op === OP_CODES.closeSession) return { type: 'closeSession', paths2Delete: [] };
    // CreateTxnV0 of release 3.3 and earlier has no parentCVersion. The parent then increments its own counter.
    if (op === OP_CODES.create) {
      return { type: 'create', ...record({ ...newNode, ephemeral: boolean }).read(from), parentCVersion: -1 };
    }

    throw error;
  }
}

/** Encodes a transaction for `decodeTxn`. TxnDigest is omitted if the digest is empty. */
export function encodeTxn(txn: Txn): Uint8Array {
  const to = makeFrame('server');
  writeTxn(to, txn);
  return frameOf(to).subarray(4);
}

export function writeTxn(to: Writer, { session, cxid, zxid, timeMs, body: item, digest }: Txn): void {
  const txnBody = item as TxnBody;
  const op = numberOf(txnBody);
  header.write(to, { session, cxid, zxid, timeMs, op });
  codecOf(op).write(to, txnBody);
  if (digest !== '') txnDigest.write(to, { version: DIGEST_VERSION, digest });
}
