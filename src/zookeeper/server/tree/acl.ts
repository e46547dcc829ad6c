/** Access control lists: the permissions that each identity has on a node. Children do not inherit them (ACL-04). */

import { OPEN_ACL_UNSAFE, PERMS, type Acl, type AclEntry, type Id } from '../protocol.ts';
import { providerOf } from './auth-provider.ts';

/** Inputs of a permission check besides the ACL itself. */
export interface Access {
  readonly authInfo: readonly Id[];
  /** Whether ACLs are ignored (CFG-49). */
  readonly skipACL: boolean;
  /** Schemes of the server's configured providers. */
  readonly authProviders?: readonly string[];
}

/** ZooKeeperServer.checkACL (ACL-03). `perms` holds one or several permission bits; one that the ACL grants is enough. */
export function isAllowed(acl: Acl, perms: number, { authInfo, skipACL, authProviders }: Access): boolean {
  if (skipACL || acl.length === 0) return true;
  if (authInfo.some(({ scheme }) => scheme === 'super')) return true;
  return acl.some((entry) => (entry.perms & perms) !== 0 && letsIn(entry, authInfo, authProviders));
}

function letsIn(entry: AclEntry, authInfo: readonly Id[], authProviders?: readonly string[]): boolean {
  if (isAnyone(entry)) return true;
  const provider = providerOf(entry.scheme, authProviders);
  return (
    provider !== null && authInfo.some(({ scheme, id }) => scheme === entry.scheme && provider.matches(id, entry.id))
  );
}

function isAnyone({ scheme, id }: AclEntry): boolean {
  return scheme === 'world' && id === 'anyone';
}

/**
 * PrepRequestProcessor.fixupACL (ACL-05): returns the ACL in its stored form, or null for INVALIDACL. With
 * ZOOKEEPER-4240 (`takesIpv6` false), an entry with an IPv6 address is invalid.
 */
export function fixupAcl(
  acl: Acl,
  authInfo: readonly Id[],
  takesIpv6 = true,
  authProviders: readonly string[] = [],
): Acl | null {
  const [first] = acl;
  if (acl.length === 1 && first !== undefined && isAnyone(first)) {
    return first.perms === PERMS.ALL ? OPEN_ACL_UNSAFE : acl;
  }

  const fixed: AclEntry[] = [];
  for (const entry of acl.filter((each, at) => acl.findIndex((other) => isSameEntry(each, other)) === at)) {
    const entries = fixupEntry(entry, authInfo, authProviders);
    if (entries.length === 0 || (!takesIpv6 && entry.scheme === 'ip' && entry.id.includes(':'))) return null;
    fixed.push(...entries);
  }

  return fixed.length === 0 ? null : fixed;
}

/** Returns the stored entries for one requested entry: several for `auth`, none if the entry is invalid. */
function fixupEntry(entry: AclEntry, authInfo: readonly Id[], authProviders: readonly string[]): readonly AclEntry[] {
  if (isAnyone(entry)) return [entry];
  if (entry.scheme === 'auth') {
    const ids = authInfo.filter(({ scheme }) => providerOf(scheme, authProviders)?.isAuthenticated === true);
    return ids.map(({ scheme, id }) => ({ perms: entry.perms, scheme, id }));
  }
  return providerOf(entry.scheme, authProviders)?.isValid(entry.id) === true ? [entry] : [];
}

function isSameEntry(a: AclEntry, b: AclEntry): boolean {
  return a.perms === b.perms && a.scheme === b.scheme && a.id === b.id;
}

/** ACL as getACL shows it to a client without ADMIN: password hashes are masked (VAL-09). */
export function maskedAcl(acl: Acl): Acl {
  return acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:.*/g, ':x') } : entry));
}

/** AuthUtil.getClientInfos: the client's identities, as whoAmI returns them (ACL-16). */
export function clientInfos(
  authInfo: readonly Id[],
  authProviders: readonly string[] = [],
): { readonly scheme: string; readonly user: string }[] {
  return authInfo.map(({ scheme, id }) => ({ scheme, user: providerOf(scheme, authProviders)?.userName(id) ?? '' }));
}
