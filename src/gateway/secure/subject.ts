/**
 * Formats a certificate's subject as Java's X500Principal.getName does, because x509 ACLs compare that text exactly
 * (TLS-14).
 */

import type { X509Certificate } from 'node:crypto';
import forge from 'node-forge';

type Asn1 = forge.asn1.Asn1;

/**
 * The attributes that RFC 2253 names. Java writes any other, such as an email address, as an object identifier with its
 * value in hex.
 */
const KEYWORDS: Readonly<Record<string, string>> = {
  '2.5.4.3': 'CN',
  '2.5.4.6': 'C',
  '2.5.4.7': 'L',
  '2.5.4.8': 'ST',
  '2.5.4.9': 'STREET',
  '2.5.4.10': 'O',
  '2.5.4.11': 'OU',
  '0.9.2342.19200300.100.1.1': 'UID',
  '0.9.2342.19200300.100.1.25': 'DC',
};

export function formatCertificateSubject({ raw }: X509Certificate): string {
  const [body] = childrenOf(forge.asn1.fromDer(raw.toString('latin1')));
  // The body has a version (optional, and tagged), a serial number, an algorithm, an issuer, a validity period, and
  // then the subject.
  const subject = childrenOf(body).filter(({ tagClass }) => tagClass === forge.asn1.Class.UNIVERSAL)[4];
  return childrenOf(subject)
    .map((name) => childrenOf(name).map(formatAttribute).join('+'))
    .toReversed()
    .join(',');
}

function childrenOf(value: Asn1 | undefined): Asn1[] {
  return Array.isArray(value?.value) ? value.value : [];
}

function formatAttribute(attribute: Asn1): string {
  const [type, value] = childrenOf(attribute);
  if (typeof type?.value !== 'string' || value === undefined) return '';

  const oid = forge.asn1.derToOid(forge.util.createBuffer(type.value));
  const keyword = KEYWORDS[oid];
  if (keyword === undefined || typeof value.value !== 'string') {
    return `${keyword ?? oid}=#${forge.asn1.toDer(value).toHex()}`;
  }

  const text = value.type === forge.asn1.Type.UTF8 ? Buffer.from(value.value, 'latin1').toString() : value.value;
  const escaped = text.replace(/[,=+<>#;"\\]/g, '\\$&').replaceAll('\0', '\\00');
  return `${keyword}=${escaped.replace(/^ +| +$/g, (spaces) => '\\ '.repeat(spaces.length))}`;
}
