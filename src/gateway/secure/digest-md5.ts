/**
 * The server's side of one SASL DIGEST-MD5 exchange (RFC 2831), with ZooKeeper's fixed realm and URI (SASL-05 to
 * SASL-12).
 */

import { createHash, randomBytes } from 'node:crypto';
import type { SaslFailure, SaslOutcome } from '../../zookeeper/server/protocol.ts';
import type { SaslLogins } from './logins.ts';

const REALM = 'zk-sasl-md5';
const DIGEST_URI = 'zookeeper/zk-sasl-md5';
const NONCE_COUNT = '00000001';
const RESPONSE_BYTES_MAX = 4096;

export class DigestMd5Exchange {
  /** SASL tokens to send to the client: the challenge, and the final reply after a successful login. */
  readonly replies = { challenged: '', accepted: '' };
  readonly #logins: SaslLogins;
  #nonce: string | null = null;
  #isOver = false;

  constructor(logins: SaslLogins) {
    this.#logins = logins;
  }

  /** Checks the client's next token. */
  evaluate(token: Buffer): SaslOutcome {
    if (typeof this.#logins === 'string') return rejected(this.#logins);
    if (this.#isOver) return rejected('exchange-over');

    if (this.#nonce === null) {
      this.#nonce = randomBytes(30).toString('base64');
      this.replies.challenged = `realm="${REALM}",nonce="${this.#nonce}",charset=utf-8,algorithm=md5-sess`;
      return { step: 'challenged' };
    }

    this.#isOver = true;
    const response = token.length > RESPONSE_BYTES_MAX ? null : parseResponse(token, this.#nonce);
    if (response === null) return rejected('invalid-token');

    const { user } = response;
    const password = this.#logins.get(user);
    if (password === undefined) return rejected('unknown-user', user);
    if (response.proof !== computeDigest(response, password, 'AUTHENTICATE')) return rejected('wrong-password', user);

    this.replies.accepted = `rspauth=${computeDigest(response, password, '')}`;
    return { step: 'accepted', user };
  }
}

function rejected(why: SaslFailure, user: string | null = null): SaslOutcome {
  return { step: 'rejected', user, why };
}

/** The client's response to the challenge. Except for `user`, the strings hold one byte per character. */
interface DigestResponse {
  readonly user: string;
  readonly nonce: string;
  readonly cnonce: string;
  readonly uri: string;
  readonly authzid: string | undefined;
  readonly proof: string;
}

/** Returns null unless the token is a well-formed answer to this challenge. */
function parseResponse(token: Buffer, nonce: string): DigestResponse | null {
  const fields = parseDirectives(token.toString('latin1'));
  if (fields === null) return null;

  const [name, cnonce, uri, proof] = ['username', 'cnonce', 'digest-uri', 'response'].map((key) => fields.get(key));
  if (name === undefined || cnonce === undefined || proof === undefined || uri?.toLowerCase() !== DIGEST_URI) {
    return null;
  }

  const charset = fields.get('charset')?.toLowerCase();
  const isOurs = fields.get('realm') === REALM && fields.get('nonce') === nonce && fields.get('nc') === NONCE_COUNT;
  if (!isOurs || (fields.get('qop') ?? 'auth') !== 'auth' || (charset ?? 'utf-8') !== 'utf-8') return null;

  const user = charset === undefined ? name : Buffer.from(name, 'latin1').toString();
  return { user, nonce, cnonce, uri, proof, authzid: fields.get('authzid') };
}

/** Parses `key=value,key="value"`. Returns null for anything else, or for a repeated key. */
function parseDirectives(text: string): Map<string, string> | null {
  const directive = /[\s,]*([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\[^])*)"|([^\s,"]*))\s*(?:,[\s,]*|$)/y;
  const fields = new Map<string, string>();
  while (directive.lastIndex < text.length) {
    const [, key, quoted, bare = ''] = directive.exec(text) ?? [];
    if (key === undefined || fields.has(key.toLowerCase())) return null;
    fields.set(key.toLowerCase(), quoted?.replace(/\\([^])/g, '$1') ?? bare);
  }
  return fields;
}

function computeDigest(
  { user, nonce, cnonce, uri, authzid }: DigestResponse,
  password: string,
  method: string,
): string {
  const secret = md5(`${encodeForHash(user)}:${REALM}:${encodeForHash(password)}`, 'binary');
  const session = md5([secret, nonce, cnonce, ...(authzid === undefined ? [] : [authzid])].join(':'));
  return md5([session, nonce, NONCE_COUNT, cnonce, 'auth', md5(`${method}:${uri}`)].join(':'));
}

/** The RFC hashes a name or password as Latin-1 if it fits, and as UTF-8 otherwise. */
function encodeForHash(text: string): string {
  return /[\u0100-\uffff]/.test(text) ? Buffer.from(text).toString('latin1') : text;
}

function md5(bytes: string, form: 'hex' | 'binary' = 'hex'): string {
  return createHash('md5').update(bytes, 'latin1').digest(form);
}
