import type { Acl, AclEntry, CreateMode, ErrorCode, Stat } from '../server/protocol.ts';
import { CREATE_MODES } from '../server/protocol.ts';
/* Common records of requests and replies, from the module `data` of zookeeper.jute. */
import { providerOf } from '../server/tree/auth-provider.ts';
import { id64, int, long, record, string, textOrNone, vectorOrNone, type Codec } from './codec.ts';
import { errorOfNumber, numberOfError } from './numbers.ts';
import { WireError } from './reader.ts';

export const stat: Codec<Stat> = record<Stat>({
  czxid: long,
  mzxid: long,
  ctime: long,
  mtime: long,
  version: int,
  cversion: int,
  aversion: int,
  ephemeralOwner: id64,
  dataLength: int,
  numChildren: int,
  pzxid: long,
});

const aclEntry = record<{ readonly perms: number; readonly scheme: string; readonly id: string | null }>({
  perms: int,
  scheme: textOrNone,
  id: string,
});

/**
 * ACL entry. A null id is undecodable for schemes whose provider reads the id in Java. The scheme `auth` ignores it
 * (ACL-06).
 */
const usableAclEntry: Codec<AclEntry> = {
  read: (from) => {
    const { perms, scheme, id } = aclEntry.read(from);
    if (id === null && (scheme === 'world' || providerOf(scheme) !== null)) {
      throw new WireError(`byte ${from.at - 4}: expected the id of an ACL entry, found null`);
    }
    return { perms, scheme, id: id ?? '' };
  },
  write: aclEntry.write,
};

/** An entry has at least 12 bytes. A null ACL is treated as an empty one, which the server rejects with INVALIDACL. */
export const acl: Codec<Acl> = vectorOrNone(12, usableAclEntry);

export const createMode: Codec<CreateMode | 'UNKNOWN'> = {
  read: (from) => CREATE_MODES[int.read(from)] ?? 'UNKNOWN',
  write: (to, mode) => int.write(to, mode === 'UNKNOWN' ? CREATE_MODES.length : CREATE_MODES.indexOf(mode)),
};

export const errorCode: Codec<ErrorCode> = {
  read: (from) => errorOfNumber(int.read(from)),
  write: (to, error) => int.write(to, numberOfError(error)),
};
