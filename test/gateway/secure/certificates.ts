// Generates certificates. Node signs them with elliptic-curve keys, which takes far less time than RSA.

import { generateKeyPairSync, sign, X509Certificate, type KeyObject } from 'node:crypto';
import forge from 'node-forge';

const { asn1 } = forge;
type Asn1 = forge.asn1.Asn1;

export interface Identity {
  readonly privateKey: KeyObject;
  /** The key and the certificate as PEM. */
  readonly key: string;
  readonly cert: string;
  readonly name: Asn1;
}

export interface Profile {
  /** Self-signed without one. */
  readonly issuer?: Identity;
  readonly isAuthority?: boolean;
  /** Whether the certificate is for localhost and 127.0.0.1. */
  readonly isLocal?: boolean;
  readonly isExpired?: boolean;
}

const DAY_MS = 86_400_000;
const OIDS: Readonly<Record<string, string>> = {
  C: '2.5.4.6',
  O: '2.5.4.10',
  CN: '2.5.4.3',
  emailAddress: '1.2.840.113549.1.9.1',
};

const plain = (type: forge.asn1.Type, value: string): Asn1 => asn1.create(asn1.Class.UNIVERSAL, type, false, value);
const sequence = (...parts: Asn1[]): Asn1 => asn1.create(asn1.Class.UNIVERSAL, asn1.Type.SEQUENCE, true, parts);
const tagged = (tag: number, value: Asn1[] | string): Asn1 =>
  asn1.create(asn1.Class.CONTEXT_SPECIFIC, tag, Array.isArray(value), value);
const oid = (id: string): Asn1 => plain(asn1.Type.OID, asn1.oidToDer(id).getBytes());
const derOf = (value: Asn1): Buffer => Buffer.from(asn1.toDer(value).getBytes(), 'latin1');
const extension = (id: string, value: Asn1): Asn1 =>
  sequence(oid(id), plain(asn1.Type.OCTETSTRING, derOf(value).toString('latin1')));
const time = (days: number): Asn1 => plain(asn1.Type.UTCTIME, asn1.dateToUtcTime(new Date(Date.now() + days * DAY_MS)));

/** `subject` has the form of `openssl req -subj`, such as `/O=Lab/CN=alice`. */
export function issue(
  subject: string,
  { issuer, isAuthority = false, isLocal = false, isExpired = false }: Profile = {},
): Identity {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const name = sequence(...subject.split('/').slice(1).map(attributeOf));
  const algorithm = sequence(oid('1.2.840.10045.4.3.2'));
  const body = sequence(
    tagged(0, [plain(asn1.Type.INTEGER, '\x02')]),
    plain(asn1.Type.INTEGER, '\x01'),
    algorithm,
    issuer?.name ?? name,
    sequence(time(-2), time(isExpired ? -1 : 2)),
    name,
    asn1.fromDer(publicKey.export({ type: 'spki', format: 'der' }).toString('latin1')),
    tagged(3, [
      sequence(
        extension('2.5.29.19', sequence(...(isAuthority ? [plain(asn1.Type.BOOLEAN, '\xff')] : []))),
        ...(isLocal ? [extension('2.5.29.17', sequence(tagged(2, 'localhost'), tagged(7, '\x7f\0\0\x01')))] : []),
      ),
    ]),
  );

  const signature = sign('sha256', derOf(body), issuer?.privateKey ?? privateKey).toString('latin1');
  const cert = new X509Certificate(
    derOf(sequence(body, algorithm, plain(asn1.Type.BITSTRING, `\0${signature}`))),
  ).toString();
  return { privateKey, key: String(privateKey.export({ type: 'pkcs8', format: 'pem' })), cert, name };
}

function attributeOf(text: string): Asn1 {
  const [, key = '', value = ''] = /^(\w+)=(.*)$/.exec(text) ?? [];
  const type = key === 'emailAddress' ? asn1.Type.IA5STRING : asn1.Type.UTF8;
  const attribute = sequence(oid(OIDS[key] ?? ''), plain(type, Buffer.from(value).toString('latin1')));
  return asn1.create(asn1.Class.UNIVERSAL, asn1.Type.SET, true, [attribute]);
}
