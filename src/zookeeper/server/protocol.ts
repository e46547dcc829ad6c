/**
 * Packets between clients and servers: requests, replies and watch events as plain data. Names and numbers are those of
 * ZooKeeper (ZooDefs.OpCode). `src/zookeeper/wire` converts them from and to bytes.
 */

import type { Bytes } from '../../base/bytes.ts';
import type { Item } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';

/** Error codes with the names of KeeperException.Code. Only clients create REQUESTTIMEOUT and CONNECTIONLOSS. */
export type ErrorCode =
  | 'OK'
  | 'SYSTEMERROR'
  | 'RUNTIMEINCONSISTENCY'
  | 'DATAINCONSISTENCY'
  | 'CONNECTIONLOSS'
  | 'MARSHALLINGERROR'
  | 'UNIMPLEMENTED'
  | 'OPERATIONTIMEOUT'
  | 'BADARGUMENTS'
  | 'UNKNOWNSESSION'
  | 'NEWCONFIGNOQUORUM'
  | 'RECONFIGINPROGRESS'
  | 'NONODE'
  | 'NOAUTH'
  | 'BADVERSION'
  | 'NOCHILDRENFOREPHEMERALS'
  | 'NODEEXISTS'
  | 'NOTEMPTY'
  | 'SESSIONEXPIRED'
  | 'INVALIDCALLBACK'
  | 'INVALIDACL'
  | 'AUTHFAILED'
  | 'SESSIONMOVED'
  | 'NOTREADONLY'
  | 'EPHEMERALONLOCALSESSION'
  | 'NOWATCHER'
  | 'REQUESTTIMEOUT'
  | 'RECONFIGDISABLED'
  | 'SESSIONCLOSEDREQUIRESASLAUTH'
  | 'QUOTAEXCEEDED'
  | 'THROTTLEDOP';

/**
 * Metadata of a node as clients see it. Times are in virtual milliseconds, `ephemeralOwner` has 16 hex digits, and
 * `cversion` counts creates and deletes of children (TREE-03).
 */
export interface Stat {
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: string;
  readonly dataLength: number;
  readonly numChildren: number;
  readonly pzxid: Zxid;
}

/** Fields of a Stat, in the order of the protocol. */
export const STAT_FIELDS = [
  'czxid',
  'mzxid',
  'ctime',
  'mtime',
  'version',
  'cversion',
  'aversion',
  'ephemeralOwner',
  'dataLength',
  'numChildren',
  'pzxid',
] as const satisfies readonly (keyof Stat)[];

/** Identity of a client, or identity that an ACL entry matches. */
export interface Id {
  readonly scheme: string;
  readonly id: string;
}

/** `perms` is a sum of permission bits (ACL-01). Other bits are stored unchecked (ACL-15). */
export interface AclEntry extends Id {
  readonly perms: number;
}

export type Acl = readonly AclEntry[];

/** Permission bits of ACL entries (ACL-01). */
export const PERMS = { READ: 1, WRITE: 2, CREATE: 4, DELETE: 8, ADMIN: 16, ALL: 31 } as const;
/** ZooDefs.Ids: every client may read. */
export const READ_ACL_UNSAFE: Acl = [{ perms: PERMS.READ, scheme: 'world', id: 'anyone' }];
/** ZooDefs.Ids: every client has all permissions. Almost all nodes share this one object. */
export const OPEN_ACL_UNSAFE: Acl = [{ perms: PERMS.ALL, scheme: 'world', id: 'anyone' }];

/** CreateMode (TREE-16), indexed by its flag from 0 to 6. */
export const CREATE_MODES = [
  'PERSISTENT',
  'EPHEMERAL',
  'PERSISTENT_SEQUENTIAL',
  'EPHEMERAL_SEQUENTIAL',
  'CONTAINER',
  'PERSISTENT_WITH_TTL',
  'PERSISTENT_SEQUENTIAL_WITH_TTL',
] as const;
export type CreateMode = (typeof CREATE_MODES)[number];

/**
 * Operation that creates a node. `data` is null for a null buffer (TREE-08). The mode is 'UNKNOWN' for an undefined
 * flag.
 */
export interface CreateOperation<Op extends CreateName = CreateName> {
  readonly op: Op;
  readonly path: string;
  readonly data: Bytes | null;
  readonly acl: Acl;
  readonly mode: CreateMode | 'UNKNOWN';
}

type CreateName = 'create' | 'create2' | 'createContainer' | 'createTTL';

/** Paths that a client watched before it lost its connection. `relativeZxid` is the last zxid that it has seen. */
interface SetWatchesOperation<Op extends string> {
  readonly op: Op;
  readonly relativeZxid: Zxid;
  readonly data: readonly string[];
  readonly exist: readonly string[];
  readonly child: readonly string[];
}

export const SASL_FAILURES = [
  'wrong-password',
  'unknown-user',
  'invalid-token',
  'exchange-over',
  'kerberos',
  'fips-mode',
] as const;
export type SaslFailure = (typeof SASL_FAILURES)[number];

/**
 * Result of checking a SASL token. The gateway checks tokens, so that a run holds no secrets and replays without the
 * JAAS file.
 */
export type SaslOutcome =
  | { readonly step: 'challenged' }
  | { readonly step: 'accepted'; readonly user: string }
  | { readonly step: 'rejected'; readonly user: string | null; readonly why: SaslFailure };

/**
 * Outcome of a TLS handshake, which the gateway performs. It is the first packet of its connection and has no bytes on
 * the wire.
 */
export interface TlsHandshake {
  readonly type: 'TLS';
  /** False on a client port with port unification. */
  readonly isSecurePort: boolean;
  /** Subject of the client's trusted certificate in the form of RFC 2253; null without one. */
  readonly subject: string | null;
  /** Why the handshake failed; null if it succeeded. */
  readonly failure: string | null;
}

/** Operation of a client, with one member for each code of ZooDefs.OpCode. Paths are exactly as the client sent them. */
export type Operation =
  | CreateOperation<'create'>
  | CreateOperation<'create2'>
  | CreateOperation<'createContainer'>
  | (CreateOperation<'createTTL'> & { readonly ttlMs: number })
  | { readonly op: 'delete'; readonly path: string; readonly version: number }
  | { readonly op: 'deleteContainer'; readonly path: string }
  | { readonly op: 'exists'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'getData'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'setData'; readonly path: string; readonly data: Bytes | null; readonly version: number }
  | { readonly op: 'getACL'; readonly path: string }
  | { readonly op: 'setACL'; readonly path: string; readonly acl: Acl; readonly version: number }
  | { readonly op: 'getChildren'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'getChildren2'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'getAllChildrenNumber'; readonly path: string }
  | { readonly op: 'getEphemerals'; readonly prefix: string | null }
  | { readonly op: 'sync'; readonly path: string | null } // the path is not checked, only returned (SYNCOP-07, WIRE-13)
  | { readonly op: 'multi'; readonly ops: readonly Operation[] } // creates, delete, setData and check only (MULTI-02)
  | { readonly op: 'multiRead'; readonly ops: readonly Operation[] } // getData and getChildren only, without watches (MULTI-12)
  | { readonly op: 'check'; readonly path: string; readonly version: number } // part of a multi; for a separate one see PIPE-08
  | {
      readonly op: 'reconfig';
      readonly joiningServers: string | null;
      readonly leavingServers: string | null;
      readonly newMembers: string | null;
      readonly curConfigId: Zxid;
    }
  | { readonly op: 'ping' }
  | SetWatchesOperation<'setWatches'>
  | (SetWatchesOperation<'setWatches2'> & {
      readonly persistent: readonly string[];
      readonly persistentRecursive: readonly string[];
    })
  | { readonly op: 'addWatch'; readonly path: string; readonly mode: number } // 0 for persistent, 1 for recursive (OP-29)
  | { readonly op: 'checkWatches'; readonly path: string; readonly watcherType: number } // types as in WATCH-25
  | { readonly op: 'removeWatches'; readonly path: string; readonly watcherType: number }
  | { readonly op: 'whoAmI' }
  /** `digestId` takes the place of a real client's "user:password", which never enters a run. */
  | { readonly op: 'auth'; readonly scheme: string | null; readonly auth: Bytes | null; readonly digestId?: string }
  /** `outcome` takes the place of a real client's token. It is absent if the servers have no JAAS file. */
  | { readonly op: 'sasl'; readonly token: Bytes | null; readonly outcome?: SaslOutcome }
  | { readonly op: 'createSession'; readonly timeoutMs: number } // made by the server for a new client (SESS-06); clients can send it too (SESS-44)
  | { readonly op: 'closeSession' }
  /** Known operation whose record cannot be decoded (VAL-18). `code` is the operation's code on the wire. */
  | { readonly op: 'undecodable'; readonly code: number }
  /** Code that is no client operation (PIPE-07). */
  | { readonly op: 'unknown'; readonly code: number };

export type Result =
  /** Clients get the Stat only for create2, createContainer and createTTL. */
  | {
      readonly op: 'create' | 'create2' | 'createContainer' | 'createTTL';
      readonly path: string;
      readonly stat: Stat | null;
    }
  | {
      readonly op:
        | 'delete'
        | 'deleteContainer'
        | 'ping'
        | 'setWatches'
        | 'setWatches2'
        | 'addWatch'
        | 'checkWatches'
        | 'removeWatches'
        | 'auth'
        | 'closeSession'
        | 'check';
    }
  | { readonly op: 'sync'; readonly path: string | null }
  | { readonly op: 'exists' | 'setData' | 'setACL'; readonly stat: Stat }
  | { readonly op: 'getData' | 'reconfig'; readonly data: Bytes | null; readonly stat: Stat }
  | { readonly op: 'getACL'; readonly acl: Acl; readonly stat: Stat }
  /** Clients get the Stat only for getChildren2. */
  | { readonly op: 'getChildren' | 'getChildren2'; readonly children: readonly string[]; readonly stat: Stat }
  | { readonly op: 'getAllChildrenNumber'; readonly totalNumber: number }
  | { readonly op: 'getEphemerals'; readonly ephemerals: readonly string[] }
  /** The token is null if the exchange can't continue. Otherwise it is empty, and the gateway fills it in. */
  | { readonly op: 'sasl'; readonly token: Bytes | null; readonly outcome?: SaslOutcome }
  | { readonly op: 'whoAmI'; readonly clientInfo: readonly { readonly scheme: string; readonly user: string }[] }
  | {
      readonly op: 'multi' | 'multiRead';
      readonly results: readonly { readonly error: ErrorCode; readonly result: Result | null }[];
    };

export type WatchEventType = 'NodeCreated' | 'NodeDeleted' | 'NodeDataChanged' | 'NodeChildrenChanged';

/** Packet from a client to a server. */
export type ClientPacket =
  | {
      readonly type: 'CONNECT';
      readonly session: string;
      /** Password in hex, two digits per byte; '' for an empty or null one. */
      readonly password: string;
      readonly timeoutMs: number;
      readonly lastZxidSeen: Zxid;
      /**
       * Whether a read-only session is acceptable. Null for a client before 3.4, which neither sends nor receives this
       * byte (WIRE-04, WIRE-05).
       */
      readonly readOnly: boolean | null;
    }
  | { readonly type: 'OP'; readonly xid: number; readonly operation: Operation }
  /** Four-letter word at the start of a connection (ADM-01). The server answers with text and closes the connection. */
  | { readonly type: 'FOUR-LETTER-WORD'; readonly word: string }
  | TlsHandshake
  /**
   * Bytes that are not a valid frame, or not at this point (WIRE-02, WIRE-19). The server closes the connection without
   * a reply.
   */
  | { readonly type: 'BAD-FRAME'; readonly why: string };

/** Packet from a server to a client. Each connection delivers them in order. */
export type ServerPacket =
  /** `timeoutMs` and `session` are 0 if the session is invalid (SESS-10). */
  | {
      readonly type: 'CONNECTED';
      readonly session: string;
      readonly password: string;
      readonly timeoutMs: number;
      readonly readOnly: boolean | null;
    }
  /**
   * Reply to a request. `zxid` is the last processed one of the server's tree. A result is sent even with an error
   * (VAL-13).
   */
  | {
      readonly type: 'REPLY';
      readonly xid: number;
      readonly zxid: Zxid;
      readonly error: ErrorCode;
      readonly result: Result | null;
    }
  | { readonly type: 'EVENT'; readonly zxid: Zxid; readonly event: WatchEventType; readonly path: string }
  /** Answer to a four-letter word. */
  | { readonly type: 'TEXT'; readonly text: string };

export const NO_SESSION = '0000000000000000';
export const PING_XID = -2;
/** Xid of auth packets, whose replies may overtake others (ACL-09). */
export const AUTH_XID = -4;
export const CLIENT_PORT = 'client';

/** Whether the leader turns the operation into a transaction. */
export function isWrite(operation: Operation): boolean {
  switch (operation.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
    case 'delete':
    case 'deleteContainer':
    case 'setData':
    case 'setACL':
    case 'multi':
    case 'check':
    case 'reconfig':
    case 'createSession':
    case 'closeSession':
      return true;
    case 'undecodable':
      return WRITE_CODES.has(operation.code);
    default:
      return false;
  }
}

/** Whether a server answers this without its leader. */
export function isLocalRead(operation: Operation): boolean {
  return !isWrite(operation) && operation.op !== 'sync';
}

/** Codes of writes. An undecodable write also takes a zxid (VAL-18). */
const WRITE_CODES: ReadonlySet<number> = new Set([1, 2, 5, 7, 13, 14, 15, 16, 19, 20, 21, -10, -11]);

const CLIENT_PACKETS: ReadonlySet<string> = new Set<ClientPacket['type']>([
  'CONNECT',
  'OP',
  'FOUR-LETTER-WORD',
  'TLS',
  'BAD-FRAME',
]);

/** Narrows a packet that the host delivers, because the host does not know the types of clients' packets. */
export function isClientPacket(packet: Item): packet is ClientPacket {
  return CLIENT_PACKETS.has(packet.type);
}
