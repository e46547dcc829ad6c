/**
 * Reads key stores and trust stores in the formats PEM, PKCS12, and JKS (TLS-07 to TLS-09). The content decides the
 * format, so a few files work here that a real server refuses. Each of those causes a warning.
 */

import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import jks from 'jks-js';
import forge from 'node-forge';
import { InputError } from '../../scenario/input-error.ts';
import { decodeLeniently } from '../../scenario/share/decode-text.ts';
import { readFileNamedBySetting, decodeCredentials } from './read-file.ts';
import type { TlsPlan } from './tls-plan.ts';

/** The server's key and certificate chain, and the certificates that it trusts, all as PEM. */
export interface KeyMaterial {
  readonly key: string;
  readonly cert: string;
  readonly ca: string[];
}

interface StoreContents {
  readonly keys: readonly KeyObject[];
  readonly certificates: readonly X509Certificate[];
}

interface StoreFile {
  /** `ssl.keyStore` or `ssl.trustStore`. */
  readonly name: string;
  readonly path: string;
  readonly bytes: Buffer;
  readonly password: string;
  readonly needsKey: boolean;
  readonly warn: (line: string) => void;
}

/** Throws an InputError that names the store and what's wrong with it. */
export function readKeyAndTrustStores(plan: TlsPlan, warn: (line: string) => void): KeyMaterial {
  const keyStore =
    openStore(plan, 'ssl.keyStore', warn) ??
    fail('ssl.keyStore.location', "TLS needs a key store, but this isn't set.");
  const identity = selectKeyAndChain(keyStore);
  const trustStore = plan.clientAuth === 'none' ? null : openStore(plan, 'ssl.trustStore', warn);
  if (trustStore === null) {
    if (plan.clientAuth !== 'need') return { ...identity, ca: [] };
    return fail(
      'ssl.trustStore.location',
      "client certificates can't be checked, because this isn't set. Set it, or use ssl.clientAuth=none.",
    );
  }

  const { certificates } = readStoreContents(trustStore);
  if (certificates.length === 0) {
    fail(trustStore.path, "the trust store has no certificates. Add the certificate of your clients' authority.");
  }

  return { ...identity, ca: certificates.map(toTrustAnchor) };
}

/** OpenSSL's trust settings for "trusted for client authentication", in DER. */
const TRUSTED_FOR_CLIENTS = Buffer.from('300c300a06082b06010505070302', 'hex');

/**
 * Java accepts any certificate in a trust store as the end of a chain. OpenSSL accepts an intermediate authority only
 * if it's marked.
 */
function toTrustAnchor({ raw }: X509Certificate): string {
  const lines = Buffer.concat([raw, TRUSTED_FOR_CLIENTS])
    .toString('base64')
    .replace(/.{1,64}/g, '$&\n');
  return `-----BEGIN TRUSTED CERTIFICATE-----\n${lines}-----END TRUSTED CERTIFICATE-----\n`;
}

function fail(file: string, message: string): never {
  throw new InputError({ file, line: 0, column: 0 }, message);
}

function openStore({ settings, readBeside }: TlsPlan, name: string, warn: (line: string) => void): StoreFile | null {
  const location = settings.get(`${name}.location`);
  if (location === undefined || location.value === '') return null;

  const path = location.value;
  const bytes = readFileNamedBySetting(location, path, readBeside);
  const secret = settings.get(`${name}.passwordPath`);
  const password =
    secret === undefined || secret.value === ''
      ? (settings.get(`${name}.password`)?.value ?? '')
      : decodeCredentials(readFileNamedBySetting(secret, secret.value, readBeside), secret.value).replace(/\r?\n$/, '');

  const format = detectFormat(bytes);
  const declared =
    settings.get(`${name}.type`)?.value.toUpperCase() || /\.(pem|p12|jks)$/.exec(path)?.[1]?.toUpperCase();

  // Java opens a JKS or PKCS12 file whichever of those two types is declared.
  if (format !== null && (declared === undefined || (declared === 'PEM') !== (format === 'PEM'))) {
    warn(`${path}: a real server can't tell that this file is ${format}. Set ${name}.type=${format}`);
  }

  return { name, path, bytes, password, needsKey: name === 'ssl.keyStore', warn: (line) => warn(`${path}: ${line}`) };
}

function detectFormat(bytes: Buffer): 'JKS' | 'PKCS12' | 'PEM' | null {
  const start = bytes.toString('hex', 0, 8);
  if (start.startsWith('feedfeed')) return 'JKS';
  if (/^30(?:80|81..|82....|83......)020103/.test(start)) return 'PKCS12';
  return decodeLeniently(bytes).includes('-----BEGIN ') ? 'PEM' : null;
}

function readStoreContents(store: StoreFile): StoreContents {
  const { name, path, bytes, password } = store;
  const format = detectFormat(bytes);
  if (format === null) return fail(path, `this file isn't PEM, PKCS12, or JKS. ${conversionHint(store)}`);
  try {
    return { PEM: readPem, PKCS12: readPkcs12, JKS: readJks }[format](store);
  } catch (error) {
    if (error instanceof InputError) throw error;
    const message = error instanceof Error ? error.message : '';
    if (message === 'Cannot recover key') {
      return fail(path, `the key isn't protected by ${name}.password. Give the key and the store the same password.`);
    }

    if (!/password|decrypt/i.test(message)) {
      return fail(path, `this ${format} file is damaged or uses an unsupported algorithm. ${conversionHint(store)}`);
    }

    if (password === '') return fail(path, `this file needs a password. Set ${name}.password.`);
    const limit = format === 'PKCS12' && /[^ -~]/.test(password) ? ' A PKCS12 password must be ASCII, as in Java.' : '';
    return fail(path, `${name}.password is wrong, or the file is damaged.${limit}`);
  }
}

function conversionHint({ path, bytes }: StoreFile): string {
  if (detectFormat(bytes) === 'PEM') return 'Export it again.';
  if (/^3082....308[12]/.test(bytes.toString('hex', 0, 6))) {
    return `If it's a certificate, convert it with: openssl x509 -inform der -in ${path} -out converted.pem`;
  }
  const type = bytes.toString('hex', 0, 4) === 'cececece' ? ' -srcstoretype JCEKS' : '';
  return `Convert it with: keytool -importkeystore -srckeystore ${path}${type} -destkeystore converted.p12 -deststoretype PKCS12`;
}

function readPem({ bytes, password, needsKey, warn }: StoreFile): StoreContents {
  const blocks = [...decodeLeniently(bytes).matchAll(/-----BEGIN ([A-Z0-9 ]+)-----[^]*?-----END \1-----/g)].map(
    ([text, label = '']) => ({
      label,
      text: text.replace(/[ \t]*(?:\r\n?|\n)[ \t]*/g, '\n'),
    }),
  );
  const keys = blocks.filter(({ label }) => needsKey && label.endsWith('PRIVATE KEY'));
  if (keys.some(({ label }) => !/^(?:ENCRYPTED )?PRIVATE KEY$/.test(label))) {
    warn('a real server reads only PKCS #8 keys (BEGIN PRIVATE KEY). Convert the key with openssl pkcs8 -topk8');
  }
  return {
    keys: keys.map(({ text }) => parsePemKey(text, password)),
    certificates: blocks
      .filter(({ label }) => label.endsWith('CERTIFICATE'))
      .map(({ text }) => new X509Certificate(text)),
  };
}

function parsePemKey(key: string, passphrase: string): KeyObject {
  try {
    return createPrivateKey({ key, passphrase });
  } catch (error) {
    // A wrong password sometimes decrypts to garbage instead of failing, so OpenSSL's message isn't reliable.
    throw key.includes('ENCRYPTED') ? new Error('wrong password') : error;
  }
}

function readJks({ bytes, password, needsKey }: StoreFile): StoreContents {
  const entries = jks.parseJks(bytes, password);
  return {
    keys: entries.flatMap((entry) =>
      needsKey && 'chain' in entry ? [createPrivateKey(jks.decrypt(entry.protectedPrivateKey, password))] : [],
    ),
    certificates: entries
      .flatMap((entry) => ('chain' in entry ? entry.chain.slice(0, needsKey ? undefined : 1) : [entry.cert]))
      .map(({ value }) => new X509Certificate(value)),
  };
}

/** Attribute with which keytool marks a trusted certificate in a PKCS12 file. */
const TRUSTED_USAGE = '2.16.840.1.113894.746875.1.1';

/**
 * Reads a PKCS12 store with forge. Node's own reader can't handle trust stores or Java 8's ciphers, and would trust a
 * key store's CAs.
 */
function readPkcs12({ bytes, password, needsKey, warn }: StoreFile): StoreContents {
  const { asn1, pkcs12, pki } = forge;
  pki.oids[TRUSTED_USAGE] = 'trustedUsage'; // forge drops attributes that it can't name
  const bags = pkcs12
    .pkcs12FromAsn1(asn1.fromDer(bytes.toString('latin1')), password)
    .safeContents.flatMap(({ safeBags }) => safeBags);
  const derOf = (value: forge.asn1.Asn1): Buffer => Buffer.from(asn1.toDer(value).getBytes(), 'latin1');
  const keyBags = bags.filter(({ type }) => type === pki.oids['keyBag'] || type === pki.oids['pkcs8ShroudedKeyBag']);
  const certificateBags = bags.filter(({ type }) => type === pki.oids['certBag']);
  if (!needsKey && keyBags.length === 0 && certificateBags.some(({ attributes }) => !('trustedUsage' in attributes))) {
    warn(
      "a real server ignores this trust store's certificates because they aren't marked as trusted. Import them with keytool -importcert",
    );
  }

  // forge decodes only RSA. It leaves other keys and certificates as ASN.1.
  return {
    keys: keyBags.map(({ key, asn1: raw }) =>
      createPrivateKey(key ? pki.privateKeyToPem(key) : { key: derOf(raw), format: 'der', type: 'pkcs8' }),
    ),
    certificates: certificateBags.map(
      ({ cert, asn1: raw }) => new X509Certificate(derOf(cert ? pki.certificateToAsn1(cert) : raw)),
    ),
  };
}

/** Picks the first key that has a certificate, and puts that certificate's issuers in order. */
function selectKeyAndChain(store: StoreFile): Pick<KeyMaterial, 'key' | 'cert'> {
  const { keys, certificates } = readStoreContents(store);
  for (const key of keys) {
    const own = certificates.find((certificate) => certificate.checkPrivateKey(key));
    if (own === undefined) continue;

    if (Date.parse(own.validTo) < Date.now()) {
      store.warn(`the server's certificate expired on ${own.validTo}, so clients will refuse it`);
    }

    const chain = [own];
    for (const link of chain) {
      const issuer = certificates.find(
        (other) => link.checkIssued(other) && !chain.some(({ raw }) => raw.equals(other.raw)),
      );
      if (issuer !== undefined) chain.push(issuer);
    }

    return { key: String(key.export({ type: 'pkcs8', format: 'pem' })), cert: chain.join('') };
  }

  // A PKCS12 store's RSASSA-PSS key is read as a plain RSA key, which no longer matches its certificate.
  if (keys.length > 0 && certificates.some(({ publicKey }) => publicKey.asymmetricKeyType === 'rsa-pss')) {
    return fail(
      store.path,
      "Zablab can't use this store's RSASSA-PSS key. Convert the store to PEM, or create an RSA or EC key.",
    );
  }

  const lack = keys.length === 0 ? 'no private key' : 'no certificate for its private key';
  return fail(store.path, `the key store has ${lack}. It must hold the server's key and certificate together.`);
}
