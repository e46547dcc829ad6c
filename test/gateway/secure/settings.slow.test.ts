// JAAS files, stores, and security settings, as people write them.

import { X509Certificate } from 'node:crypto';
import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { resolveServeConfig, type ServeConfig } from '../../../src/gateway/resolve-config.ts';
import { DigestMd5Exchange } from '../../../src/gateway/secure/digest-md5.ts';
import { formatCertificateSubject } from '../../../src/gateway/secure/subject.ts';
import { optionsToSettings } from '../../../src/zoocfg/zoo-cfg-settings.ts';
import { newFolder, savedAs } from '../../support/folder.ts';
import { expectTexts } from '../../support/messages.ts';
import { issue } from './certificates.ts';
import {
  alice,
  ALICE,
  authority,
  idsOf,
  JAAS,
  NETTY,
  read,
  responseTo,
  SASL_PROVIDER,
  server,
  session,
  started,
  stores,
} from './secure-client.ts';

const PROVIDER = `authProvider.1=${SASL_PROVIDER['authProvider.1']}\n`;
const MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
const SECTION = `Server {\n  ${MODULE}\n  user_alice="a b";\n};\n`;

function serve(lines: string, properties: Record<string, string> = {}, preset: string | null = null): ServeConfig {
  const source = { text: `dataDir=/d\ninitLimit=5\nsyncLimit=2\n${lines}`, file: 'zoo.cfg' };
  const usual = { host: '127.0.0.1', firstPort: null, version: '0', seed: null, preset, mutations: null };
  return resolveServeConfig({ ...usual, source, properties: optionsToSettings(properties), readFile: () => null });
}

function withJaas(content: string | Uint8Array, properties = {}): ServeConfig {
  return serve(`clientPort=2181\n${PROVIDER}`, { [JAAS]: savedAs('jaas.conf', content), ...properties });
}

/** Returns the warnings or the refusal, without temporary folders. */
function messagesOf(start: () => ServeConfig): string[] {
  try {
    return withoutDirectories(start().warnings);
  } catch (error) {
    return withoutDirectories([`doesn't start: ${(error as Error).message}`]);
  }
}

function withoutDirectories(lines: readonly string[]): string[] {
  const scratch = dirname(newFolder());
  return lines.map((line) => line.replaceAll(scratch, '').replace(/[\\/]folder-\w+[\\/]/g, ''));
}

describe('JAAS files', () => {
  test.for<[string, string | Uint8Array]>([
    ['on one line', `Server{${MODULE} user_alice="a b";};`],
    ['with CRLF', SECTION.replaceAll('\n', '\r\n')],
    ['with a byte order mark', `\ufeff${SECTION}`],
    ['in UTF-16', Buffer.from(`\ufeff${SECTION}`, 'utf16le')],
    [
      'with comments',
      `/* user_eve="x";\n}; */ // it's "odd\n${SECTION.replace('required', 'REQUIRED // user_eve="x"\n/**/')}// end`,
    ],
    [
      'with several sections',
      `Client { ${MODULE} username="x" password="y"; };\nQuorumServer { ${MODULE} user_eve="x"; };\n${SECTION}`,
    ],
    [
      'with several modules and quoted names',
      `"Server" { x.Other optional debug=true; ${MODULE} "user_alice" = "a\\40b"; };`,
    ],
  ])('a file %s gives the same users', ([, content]) => {
    expect(withJaas(content).logins).toEqual(new Map([['alice', 'a b']]));
  });

  test('a file in Latin-1 is refused, because its passwords would be misread', () => {
    const content = Buffer.from(SECTION.replace('a b', 'é'), 'latin1');
    expect(() => withJaas(content)).toThrow(/jaas\.conf: this file isn't UTF-8 text.*Latin-1/);
  });

  test("values can use the JVM's own properties", () => {
    const { logins } = withJaas(`Server { ${MODULE} user_a="\${user.dir}\${/}x"; };`);
    expect(logins).toEqual(new Map([['a', `${process.cwd()}/x`]]));
  });

  test('values keep punctuation, and resolve escapes and system properties', () => {
    const options =
      String.raw`user_a="x//y/*z*/;}" user_b="q\"\\" user_c.d-e=bare user_f="$` +
      '{pw}!" user_g="" user_super="old" user_ü="é"';
    const properties = {
      pw: 'set',
      'zookeeper.sasl.serverconfig': 'Mine',
      'zookeeper.SASLAuthenticationProvider.superPassword': 'new',
    };
    const expected = { a: 'x//y/*z*/;}', b: 'q"\\', 'c.d-e': 'bare', f: 'set!', g: '', super: 'new', ü: 'é' };
    expect(withJaas(`Mine { ${MODULE} ${options}; };`, properties).logins).toEqual(new Map(Object.entries(expected)));
  });

  test.for(['=', 'file:', 'file://'])('the path may start with %s', (prefix) => {
    expect(serve(PROVIDER, { [JAAS]: prefix + savedAs('jaas.conf', SECTION) }).logins).toEqual(
      new Map([['alice', 'a b']]),
    );
  });

  test('names and passwords beyond Latin-1 are hashed as UTF-8', () => {
    const exchange = new DigestMd5Exchange(new Map([['ユキ', 'пароль']]));
    exchange.evaluate(Buffer.alloc(0));
    const { token } = responseTo(exchange.replies.challenged, 'ユキ', 'пароль');
    expect(exchange.evaluate(Buffer.from(token))).toEqual({ step: 'accepted', user: 'ユキ' });
  });

  test('problems are reported at startup without quoting a password [SASL-03] [SASL-32] [TLS-01] [CFG-70]', async () => {
    const starts: Record<string, () => ServeConfig> = {
      'a missing file': () => serve(`clientPort=2181\n${PROVIDER}`, { [JAAS]: 'missing.conf' }),
      'a missing file without the provider': () => serve('clientPort=2181\n', { [JAAS]: 'missing.conf' }),
      'no Server section': () => withJaas(SECTION.replace('Server', 'Client')),
      'no users': () => withJaas(`Server { ${MODULE} username="a" password="hunter2"; };`),
      'a byte order mark': () => withJaas(`\ufeff${SECTION}`),
      'no semicolon after the options': () => withJaas(SECTION.replace('";', '"')),
      'no semicolon after the section': () => withJaas(SECTION.replace('};', '}')),
      'a semicolon after each user': () => withJaas(SECTION.replace('";', '";\n  user_bob="hunter2";')),
      'a # comment': () => withJaas(`# users\n${SECTION}`),
      'single quotes': () => withJaas(SECTION.replace('"a b"', "'hunter2'")),
      'typographic quotes': () => withJaas(SECTION.replace('"a b"', '“hunter2”')),
      'an open quote': () => withJaas(SECTION.replace('"a b"', '"hunter2')),
      'an unknown property': () => withJaas(SECTION.replace('a b', '${hunter2}')),
      'a repeated section': () => withJaas(SECTION + SECTION),
      'required SASL without the provider': () => serve('clientPort=2181\nsessionRequireClientSASLAuth=true\n'),
      'required x509 without the provider': () =>
        serve('clientPort=2181\nenforce.auth.enabled=true\nenforce.auth.schemes=x509\n'),
      'a secure port without Netty': () => serve('clientPort=2181\nsecureClientPort=2281\n', {}, '3.9.7'),
      'a secure port from 3.10, which picks Netty': () =>
        serve('clientPort=2181\nsecureClientPort=2281\n', {}, '3.10.0'),
      'port unification, which still needs Netty': () =>
        serve('clientPort=2181\nclient.portUnification=true\nssl.clientAuth=none\n', {}, '3.10.0'),
      'a secure port that is no number': () =>
        serve('clientPort=2181\nsecureClientPort=high\nssl.keyStore.location=keys.pem\n'),
    };
    const messages = Object.fromEntries(Object.entries(starts).map(([what, start]) => [what, messagesOf(start)]));
    expect(JSON.stringify(messages)).not.toContain('hunter2');
    await expectTexts('gateway/security-settings.txt', messages);
  });
});

test("secure ports count up around the ensemble's other ports, or come from the server lines", () => {
  const three = (ends: readonly string[]): string =>
    ends.map((end, i) => `server.${i + 1}=h${i}:2888:3888${end}\n`).join('');
  expect(serve(`clientPort=2181\nsecureClientPort=2182\n${three(['', '', ''])}`).tls?.ports).toEqual([
    2184, 2185, 2186,
  ]);

  expect(serve(`clientPort=2181\nsecureClientPort=65535\n${three(['', '', ''])}`).tls?.ports).toEqual([65_535, 0, 0]);
  expect(serve(three([';2181;3001', ';2182;h1:3005', ';2183;3009'])).tls).toMatchObject({
    ports: [3001, 3005, 3009],
    isOnly: false,
  });

  expect(serve(`secureClientPort=2181\n${three(['', '', ''])}`).addresses.map(({ port }) => port)).toEqual([
    2181, 2182, 2183,
  ]);
});

test.for([
  ['secureClientPort', 'secureClientPort=2281', '3.4.14', '3.5.1'],
  ['PEM stores', 'secureClientPort=2281\nssl.keyStore.location=keys.pem', '3.5.3', '3.5.5'],
  ['PEM stores', 'secureClientPort=2281\nssl.trustStore.location=trust\nssl.trustStore.type=PEM', '3.5.3', '3.5.5'],
  ['PKCS12 stores', 'secureClientPort=2281\nssl.keyStore.location=keys.p12', '3.5.5', '3.5.6'],
  ['PKCS12 stores', 'secureClientPort=2281\nssl.keyStore.location=keys\nssl.keyStore.type=pkcs12', '3.5.5', '3.5.6'],
  ['client.portUnification', 'client.portUnification=true', '3.5.6', '3.5.7'],
] as const)('a release without %s gets a warning (%#)', ([feature, lines, older, since]) => {
  const warningsFor = (preset: string): string => serve(`clientPort=2181\n${lines}\n`, {}, preset).warnings.join('\n');
  expect(warningsFor(older)).toContain(`${feature} came with ${since}`);
  for (const preset of [since, '3.9.4', 'master', 'fixed']) expect(warningsFor(preset)).not.toContain('came with');
});

test.for([
  ['/CN=a+b=c;d', 'CN=a\\+b\\=c\\;d'],
  ['/O= Müller /CN=#1', 'CN=\\#1,O=\\ Müller\\ '],
  ['/CN=a/emailAddress=a@b', '1.2.840.113549.1.9.1=#1603614062,CN=a'],
])('the subject %s has the form that Java gives it [TLS-14]', ([subject = '', expected]) => {
  expect(formatCertificateSubject(new X509Certificate(issue(subject).cert))).toBe(expected);
});

describe('PEM stores', () => {
  const exported = (options: object): string =>
    String(server.privateKey.export({ type: 'pkcs8', format: 'pem', ...options }));
  const encrypted = exported({ cipher: 'des-ede3-cbc', passphrase: 'changeit' }) + server.cert;
  const keys = (content: string | Uint8Array, name = 'keys.pem'): object => ({
    'ssl.keyStore.location': savedAs(name, content),
  });
  const trust = (content: string | Uint8Array): object => ({
    'ssl.trustStore.location': savedAs('trust.pem', content),
  });
  const start = (config: object): ReturnType<typeof started> =>
    started({ config: { ...NETTY, secureClientPort: 0, ...stores(), ...config } });

  test.for<[string, () => object]>([
    ['with CRLF and a byte order mark', () => keys(`\ufeff${server.key}${server.cert}`.replaceAll('\n', '\r\n'))],
    ['with a comment in Latin-1', () => trust(Buffer.from(`# Müller\n${authority.cert}`, 'latin1'))],
    ['in UTF-16', () => trust(Buffer.from(`\ufeff${authority.cert}`, 'utf16le'))],
    [
      'with comments and indentation',
      () => keys(`Bag Attributes\n  x: 1\n${server.cert}# key\n${server.key}`.replaceAll('\n', '\n  ')),
    ],
    ['without a newline between blocks', () => trust(issue('/CN=other').cert.trim() + authority.cert)],
    ['with an encrypted key', () => ({ ...keys(encrypted), 'ssl.keyStore.password': 'changeit' })],
    [
      'with a password file',
      () => ({ ...keys(encrypted), 'ssl.keyStore.passwordPath': savedAs('password', 'changeit\r\n') }),
    ],
    ['with a declared type', () => ({ ...keys(server.key + server.cert, 'keys'), 'ssl.keyStore.type': 'pem' })],
  ])('a store %s works [TLS-07] [TLS-08]', async ([, config]) => {
    const { securePort, logged } = await start(config());
    expect([await idsOf(await session(securePort, { tls: alice })), logged]).toEqual([[`x509:${ALICE}`], []]);
  });

  test('a password file in Latin-1 is reported as such', async () => {
    const password = savedAs('password', Buffer.from('changé', 'latin1'));
    const { logged } = await start({ ...keys(encrypted), 'ssl.keyStore.passwordPath': password });
    expect(logged.join('\n')).toMatch(/password: this file isn't UTF-8 text.*Latin-1/);
  });

  test('a bad store is reported at startup, and the plain port still serves [TLS-10]', async () => {
    const configs = {
      'no key store': { 'ssl.keyStore.location': '' },
      'no trust store': { 'ssl.trustStore.location': '' },
      'a missing file': { 'ssl.keyStore.location': 'missing.jks' },
      'a misspelled key': { 'ssl.keyStore.location': '', 'ssl.keystore.location': 'keys.pem' },
      'a folder': { 'ssl.keyStore.location': '.' },
      'a wrong password': { ...keys(encrypted), 'ssl.keyStore.password': 'hunter2' },
      'no password': keys(encrypted),
      'no key': keys(server.cert),
      "another key's certificate": keys(server.key + alice.cert),
      'a damaged certificate': keys(server.key + server.cert.replace(/\n.{64}/, '')),
      'a trust store without certificates': trust(server.key),
      'a certificate in DER': trust(new X509Certificate(authority.cert).raw),
      JCEKS: keys(Buffer.from('cececece00000002', 'hex'), 'keys.jceks'),
      'a truncated JKS': keys(Buffer.from('feedfeed0000000200000001', 'hex'), 'keys.jks'),
      'a truncated PKCS12': keys(Buffer.from('30820400020103', 'hex'), 'keys.p12'),
      'a key that only Zablab reads': keys(exported({ type: 'sec1' }) + server.cert),
      'an ending that only Zablab reads': keys(server.key + server.cert, 'keys.store'),
    };
    const messages: Record<string, string[]> = {};
    for (const [what, config] of Object.entries(configs)) {
      const { port, secureConnectString, logged } = await start(config);
      expect([await read(await session(port), '/'), secureConnectString !== null], what).toEqual([
        'OK',
        what.includes('only Zablab'),
      ]);
      messages[what] = withoutDirectories(logged);
    }
    await expectTexts('gateway/bad-stores.txt', messages);
  });
});
