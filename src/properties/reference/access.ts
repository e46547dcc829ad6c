/**
 * Permissions in the reference model. The model sees only a client's calls, so some answers depend on things that it
 * doesn't know.
 */

import { PERMS, type Acl, type AclEntry } from '../../zookeeper/server/protocol.ts';

/**
 * Digest IDs that the client certainly had when it made the call, and all that it may have had by the time a server saw
 * the call.
 */
export interface ClientIdentities {
  readonly certain: readonly string[];
  readonly possible: readonly string[];
}

/** A client, with the settings that decide what it may do. */
export interface AclCaller extends ClientIdentities {
  /** Null if the scenario gives it none. It then has one in 10.0.0.0/16. */
  readonly address: string | null;
  readonly skipACL: boolean;
  readonly superDigest: string | null;
}

/** True, false, or null if the model can't tell. */
export type BooleanOrUnknown = boolean | null;

/** Whether the client lacks all of the permissions in `perms`. */
export function isAccessDenied(caller: AclCaller, acl: Acl, perms: number): BooleanOrUnknown {
  if (caller.skipACL || acl.length === 0) return false;
  const matches = [
    hasIdentity(caller, caller.superDigest),
    ...acl.map((entry) => (entry.perms & perms) !== 0 && matchesAclEntry(caller, entry)),
  ];
  return matches.includes(true) ? false : matches.includes(null) ? null : true;
}

function hasIdentity({ certain, possible }: ClientIdentities, id: string | null): BooleanOrUnknown {
  if (id === null || !possible.includes(id)) return false;
  return certain.includes(id) ? true : null;
}

function matchesAclEntry(caller: AclCaller, { scheme, id }: AclEntry): BooleanOrUnknown {
  if (scheme === 'world') return true;
  if (scheme === 'digest') return hasIdentity(caller, id);
  if (scheme !== 'ip') return null;
  if (id === '0.0.0.0/0' || id === caller.address) return true;
  return /^(?!10\.)\d+\.\d+\.\d+\.\d+$/.test(id) ? false : null;
}

/** Whether a server must refuse the ACL (ACL-05). */
export function isAclInvalid({ certain, possible }: ClientIdentities, acl: Acl): BooleanOrUnknown {
  const flaws = acl.map(({ scheme, id }): BooleanOrUnknown => {
    if (scheme === 'world') return id !== 'anyone';
    if (scheme === 'auth') return certain.length > 0 ? false : possible.length === 0 ? true : null;
    if (scheme === 'digest') return !/^[^:]*:[^:]+:*$/.test(id);
    return scheme === 'ip' && /^(1?\d?\d\.){3}1?\d?\d(\/[12]?\d)?$/.test(id) ? false : null;
  });
  return acl.length === 0 || flaws.includes(true) ? true : flaws.includes(null) ? null : false;
}

/**
 * Whether `stored` is the requested ACL with `auth` replaced by the client's IDs. The order of those depends on the
 * connection, so it's ignored.
 */
export function isAclStoredCorrectly({ certain, possible }: ClientIdentities, requested: Acl, stored: Acl): boolean {
  const expand = (ids: readonly string[]): string[] =>
    requested
      .flatMap((entry) => (entry.scheme === 'auth' ? ids.map((id) => ({ ...entry, scheme: 'digest', id })) : [entry]))
      .map(formatAclEntry);

  const least = expand(certain);
  const most = expand(possible);
  const actual = stored.map(formatAclEntry);
  return least.every((entry) => actual.includes(entry)) && actual.every((entry) => most.includes(entry));
}

/** Whether getACL may show this. A client without ADMIN doesn't see password hashes (VAL-09). */
export function isAclShownCorrectly(caller: AclCaller, stored: Acl, shown: Acl): boolean {
  const isMasked = isAccessDenied(caller, stored, PERMS.ADMIN);
  const masked = stored.map((entry) =>
    entry.scheme === 'digest' ? { ...entry, id: `${userOfDigestId(entry.id)}:x` } : entry,
  );
  const isShown = (acl: Acl): boolean => acl.map(formatAclEntry).join() === shown.map(formatAclEntry).join();
  return (isMasked !== true && isShown(stored)) || (isMasked !== false && isShown(masked));
}

export function userOfDigestId(digestId: string): string {
  return digestId.slice(0, digestId.indexOf(':'));
}

function formatAclEntry({ scheme, id, perms }: AclEntry): string {
  return `${scheme}:${id}:${perms}`;
}
