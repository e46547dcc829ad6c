/**
 * Authentication providers (ProviderRegistry). A provider authenticates clients, validates the ids of ACL entries, and
 * matches clients with entries. Every server has `ip` and `digest`, while `sasl` and `x509` must be configured
 * (ACL-14). `world` needs no provider, because acl.ts handles its only id (ACL-17).
 */

import { sha1 } from '@noble/hashes/legacy.js';
import { base64OfBytes } from '../../../base/base64.ts';
import { bytesOfArray, utf8OfBytes } from '../../../base/bytes.ts';
import { encodeUtf8 } from '../../../base/utf8.ts';
import { parseIp, samePrefix } from '../config/ip-address.ts';
import type { Id, Operation } from '../protocol.ts';

export type AuthOperation = Extract<Operation, { op: 'auth' }>;
export type Hash = (bytes: Uint8Array) => Uint8Array;

export interface AuthConfig {
  /** Hash function of digest ids: SHA-1 unless configured otherwise (CFG-62). */
  readonly digestHash: Hash;
  /** Id of the superuser, who bypasses every ACL, as `user:base64(hash of "user:password")`; null for none (ACL-07). */
  readonly superDigest: string | null;
  /** Schemes of the configured providers: `sasl`, `x509`, or both (SASL-02, TLS-15). */
  readonly authProviders: readonly string[];
}

export interface AuthProvider {
  /** Whether an ACL entry with the scheme `auth` expands to a client's ids of this scheme (ACL-05). */
  readonly isAuthenticated: boolean;
  /** Whether an ACL entry may contain this id. */
  isValid(id: string): boolean;
  /** Whether an ACL entry's `expression` matches the client's `id`. */
  matches(id: string, expression: string): boolean;
  /** User name that whoAmI returns (ACL-16). */
  userName(id: string): string;
}

const ip: AuthProvider = {
  isAuthenticated: false,
  isValid: (id) => parsePrefix(id) !== null,
  matches: (id, expression) => {
    const prefix = parsePrefix(expression);
    const address = parseIp(id);
    return prefix !== null && address !== null && samePrefix(address, prefix.address, prefix.bits);
  },
  userName: (id) => id,
};

/** Parses `address/bits`. Without a length, all bits of the address count (ACL-18). */
function parsePrefix(text: string): { readonly address: readonly number[]; readonly bits: number } | null {
  const slash = text.indexOf('/');
  const address = parseIp(slash === -1 ? text : text.slice(0, slash));
  if (address === null) return null;
  if (slash === -1) return { address, bits: 8 * address.length };

  const digits = text.slice(slash + 1);
  const bits = /^[+-]?[0-9]+$/.test(digits) ? Number(digits) : NaN;
  return bits >= 0 && bits <= 8 * address.length ? { address, bits } : null;
}

const digest: AuthProvider = {
  isAuthenticated: true,
  // The id must have two parts. Java's split drops empty parts at the end, so 'u:h:' has two parts and 'u:' has one.
  isValid: (id) => id.replace(/:+$/, '').split(':').length === 2,
  matches: (id, expression) => id === expression,
  userName: (id) => userOf(id),
};

function userOf(id: string): string {
  const colon = id.indexOf(':');
  return colon === -1 ? id : id.slice(0, colon);
}

/**
 * A name with an `@` must have the form of a Kerberos principal (SASL-18). The user `super` matches every entry
 * (SASL-20).
 */
const sasl: AuthProvider = {
  isAuthenticated: true,
  isValid: (id) => !id.includes('@') || /^[^/@]*(?:\/[^/@]*)?@[^/@]*$/.test(id),
  matches: (id, expression) => id === expression || id === 'super',
  userName: (id) => id,
};

/** Attribute types that X500Principal parses: its keywords, and object identifiers. */
const ATTRIBUTE =
  /^\s*(?:CN|C|L|S|ST|O|OU|T|IP|STREET|DC|DNQ|DNQUALIFIER|SURNAME|GIVENNAME|INITIALS|GENERATION|EMAIL|EMAILADDRESS|UID|SERIALNUMBER|(?:OID\.)?\d+(?:\.\d+)+)\s*=[^"<>\\]*$/i;

/** An entry must be a distinguished name, but it is compared as text (TLS-15). */
const x509: AuthProvider = {
  isAuthenticated: true,
  isValid: (id) => {
    const attributes = id.replace(/\\(?:[,=+<>#;"\\ ]|[0-9a-f]{2})/gi, '_').replace(/=\s*"[^"]*"/g, '=_');
    return id === '' || attributes.split(/[,;+]/).every((attribute) => ATTRIBUTE.test(attribute));
  },
  matches: (id, expression) => id === expression,
  userName: (id) => id,
};

/**
 * Returns null for a scheme without a provider. `configured` lists the schemes that a server has besides `ip` and
 * `digest`.
 */
export function providerOf(scheme: string, configured: readonly string[] = []): AuthProvider | null {
  if (scheme === 'digest') return digest;
  if (scheme === 'ip') return ip;
  if (!configured.includes(scheme)) return null;
  return scheme === 'sasl' ? sasl : x509;
}

/**
 * Returns the ids that an `auth` packet adds to a connection with the ids `known` (ACL-09), or null for AUTHFAILED.
 * `digest` accepts any "user:password". `ip` and `x509` only confirm what the connection has already (TLS-17). Every
 * other scheme fails, even `sasl` (SASL-16).
 */
export function authenticate(operation: AuthOperation, known: readonly Id[], config: AuthConfig): readonly Id[] | null {
  const { scheme, auth } = operation;
  switch (scheme) {
    case 'digest': {
      const id = operation.digestId ?? (auth === null ? null : digestId(utf8OfBytes(auth), config.digestHash));
      if (id === null) return null;
      const own: Id = { scheme, id };
      return id === config.superDigest ? [{ scheme: 'super', id: '' }, own] : [own];
    }
    case 'ip':
    case 'x509':
      return known.some((id) => id.scheme === scheme) ? [] : null;
    default:
      return null;
  }
}

/** DigestAuthenticationProvider.generateDigest of "user:password" (ACL-06). */
export function digestId(userPassword: string, hash: Hash = sha1): string {
  return `${userOf(userPassword)}:${base64OfBytes(bytesOfArray(hash(encodeUtf8(userPassword))))}`;
}
