// TLS for clients: ports, certificates, and x509 identities.

import type { ConnectionOptions } from 'node:tls';
import { expect, test, vi } from 'vitest';
import { savedAs } from '../../support/folder.ts';
import { issue } from './certificates.ts';
import {
  aclOf,
  addAuth,
  alice,
  ALICE,
  authority,
  create,
  fourLetters,
  idsOf,
  jaasProperty,
  logIn,
  NETTY,
  read,
  SASL_PROVIDER,
  server,
  session,
  started,
  stores,
  type Started,
} from './secure-client.ts';

const stranger = issue('/CN=stranger', { issuer: issue('/CN=other authority', { isAuthority: true }) });
const expired = issue('/CN=expired', { issuer: authority, isExpired: true });
const root = issue('/CN=root', { issuer: authority });
const X509_PROVIDER = { 'authProvider.x509': 'org.apache.zookeeper.server.auth.X509AuthenticationProvider' };

function withTls(config = {}, options = {}): Promise<Started> {
  return started({ config: { ...NETTY, secureClientPort: 0, ...stores(), ...config }, ...options });
}

/** Returns the identities that a TLS client gets, or 'refused'. */
function visit(port: number, tls: ConnectionOptions): Promise<string[] | 'refused'> {
  return session(port, { tls }).then(idsOf, () => 'refused');
}

test('the secure port speaks the usual protocol inside TLS, next to the plain port [TLS-01] [TLS-02] [TLS-14]', async () => {
  const { port, securePort, secureConnectString, logged } = await withTls();
  expect(secureConnectString).toBe(`127.0.0.1:${securePort}`);
  expect(await visit(securePort, alice)).toEqual([`x509:${ALICE}`]);
  expect(await fourLetters('ruok', securePort, alice)).toBe('imok');
  expect(await idsOf(await session(port))).toEqual([]);
  expect(logged).toEqual([]);
});

test('a release from before TLS gets a warning', async () => {
  expect((await withTls({}, { preset: '3.4.14' })).logged.join()).toContain('secureClientPort came with 3.5.1');
});

test("an application's own port takes TLS too", async () => {
  const { apps } = await withTls({}, { apps: ['nn1'] });
  expect(await visit(Number(apps['nn1']?.split(':')[1]), alice)).toEqual([`x509:${ALICE}`]);
});

test('a client at the wrong port is disconnected [TLS-03]', async () => {
  const { port, securePort } = await withTls();
  expect(await session(securePort).catch(() => 'refused')).toBe('refused');
  expect(await visit(port, alice)).toBe('refused');
});

test.for([
  ['fixed', '', ['1.2', '1.3']],
  ['fixed', 'TLSv1.3', ['1.3']],
  ['3.8.0', '', ['1.2']],
  ['3.8.0', 'TLSv1.2,TLSv1.3', ['1.2']],
  ['3.9.4', '', ['1.3']],
  ['3.9.4', 'TLSv1.2,TLSv1.3', ['1.2', '1.3']],
] as const)('the preset %s with ssl.enabledProtocols=%s speaks %j [TLS-04]', async ([preset, enabled, versions]) => {
  const { securePort } = await withTls({ 'ssl.enabledProtocols': enabled }, { preset });
  const spoken = [];
  for (const version of ['1.2', '1.3'] as const) {
    if (
      (await visit(securePort, { ...alice, minVersion: `TLSv${version}`, maxVersion: `TLSv${version}` })) !== 'refused'
    ) {
      spoken.push(version);
    }
  }
  expect(spoken).toEqual(versions);
});

test('port unification takes both kinds of clients, but certificates need the provider [TLS-05] [TLS-06]', async () => {
  const unified = { ...NETTY, ...stores(), 'client.portUnification': true };
  const { port, securePort } = await started({ config: { ...unified, ...X509_PROVIDER } });
  expect(securePort).toBe(port);
  expect([await idsOf(await session(port)), await visit(port, alice), await visit(port, {})]).toEqual([
    [],
    [`x509:${ALICE}`],
    'refused',
  ]);

  expect([await fourLetters('ruok', port), await fourLetters('ruok', port, alice)]).toEqual(['imok', 'imok']);
  const without = await started({ config: unified });
  expect(await visit(without.port, alice)).toBe('refused');
  expect(without.logged).toEqual([expect.stringContaining('authProvider.x509=')]);
});

test.for([
  ['need', [`x509:${ALICE}`], 'refused', 'refused', 'refused'],
  ['want', [`x509:${ALICE}`], [], 'refused', 'refused'],
  ['none', [], [], [], []],
])(
  'ssl.clientAuth=%s decides about a trusted, missing, foreign, or expired certificate [TLS-11]',
  async ([mode, ...expected]) => {
    const { securePort } = await withTls({ 'ssl.clientAuth': mode });
    for (const maxVersion of ['TLSv1.2', 'TLSv1.3'] as const) {
      expect(
        await Promise.all([alice, {}, stranger, expired].map((tls) => visit(securePort, { ...tls, maxVersion }))),
      ).toEqual(expected);
    }
  },
);

test.for([
  ['3.9.4', false, true],
  ['3.9.4', true, false],
  ['3.8.0', true, true],
] as const)(
  'with the preset %s and clientHostnameVerification=%s, a certificate without the address passes: %s [TLS-12]',
  async ([preset, isOn, passes]) => {
    const { securePort } = await withTls({ 'ssl.clientHostnameVerification': isOn }, { preset });
    expect([await visit(securePort, alice), await visit(securePort, root)]).toEqual([
      [`x509:${ALICE}`],
      passes ? ['x509:CN=root'] : 'refused',
    ]);
  },
);

test('chains work in both directions, and an intermediate authority can be the trusted one [TLS-08]', async () => {
  const middle = issue('/CN=middle', { issuer: authority, isAuthority: true });
  const [own, bob] = [issue('/CN=localhost', { issuer: middle, isLocal: true }), issue('/CN=bob', { issuer: middle })];
  const chained = await withTls({
    'ssl.keyStore.location': savedAs('chain.pem', server.cert + middle.cert + own.key + own.cert),
  });
  expect(await visit(chained.securePort, { key: bob.key, cert: bob.cert + middle.cert })).toEqual(['x509:CN=bob']);
  const { securePort } = await withTls({ 'ssl.trustStore.location': savedAs('middle.pem', middle.cert) });
  expect([await visit(securePort, bob), await visit(securePort, alice)]).toEqual([['x509:CN=bob'], 'refused']);
});

test('an x509 ACL must be a distinguished name, and matches only the exact text [TLS-15]', async () => {
  const { port, securePort } = await withTls();
  const [secure, plain] = [await session(securePort, { tls: alice }), await session(port)];
  for (const [i, name] of [
    ALICE,
    'CN=alice, O=Lab\\, Inc, C=DE',
    'cn=alice,o="Lab, Inc",c=DE',
    'CN=alice',
    '',
  ].entries()) {
    expect(await create(plain, `/n${i}`, 'x509', name)).toBe('OK');
    expect([await read(secure, `/n${i}`), await read(plain, `/n${i}`)]).toEqual([
      name === ALICE ? 'OK' : 'NOAUTH',
      'NOAUTH',
    ]);
  }
  for (const name of ['alice', 'O=Lab, Inc', 'X=1']) {
    expect(await create(plain, '/bad', 'x509', name)).toBe('INVALIDACL');
  }
});

test('the configured subject is the superuser [TLS-16]', async () => {
  const { securePort } = await withTls({ 'X509AuthenticationProvider.superUser': 'CN=root' });
  await create(await session(securePort, { tls: alice }), '/a', 'auth');
  const client = await session(securePort, { tls: root });
  expect([await idsOf(client), await read(client, '/a')]).toEqual([['super:', 'x509:CN=root'], 'OK']);
});

test('addAuth x509 changes nothing inside TLS, and fails outside [TLS-17]', async () => {
  const { port, securePort } = await withTls();
  const [secure, plain] = [await session(securePort, { tls: alice }), await session(port)];
  expect([await addAuth(secure, 'x509', ''), await idsOf(secure), await addAuth(plain, 'x509', ALICE)]).toEqual([
    'OK',
    [`x509:${ALICE}`],
    'AUTHFAILED',
  ]);
  await plain.ended;
});

test('SASL works inside TLS, and an auth ACL lists every identity [TLS-18] [SASL-19]', async () => {
  const { securePort } = await withTls(SASL_PROVIDER, { properties: jaasProperty() });
  const client = await session(securePort, { tls: alice });
  await logIn(client, 'bob');
  await addAuth(client, 'digest', 'u:p');
  await create(client, '/a', 'auth');
  expect(await aclOf(client, '/a')).toEqual([`x509:${ALICE}`, 'sasl:bob', 'digest:u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=']);
});

test('a session that moves to the plain port loses its identity [TLS-19]', async () => {
  const { port, securePort } = await withTls();
  const secure = await session(securePort, { tls: alice });
  const moved = await session(port, { of: secure });
  expect([moved.known.session, await idsOf(moved)]).toEqual([secure.known.session, []]);
  await secure.ended;
});

test('four-letter words show the secure port, its connections, and failed handshakes [TLS-20]', async () => {
  const { port, securePort, logged } = await withTls();
  await session(securePort, { tls: alice });
  expect(await fourLetters('srvr', port)).toContain('Connections: 2\n');
  expect(await fourLetters('cons', port)).not.toContain('sid=');
  expect(await fourLetters('cons', securePort, alice)).toContain('sid=');
  expect(await fourLetters('conf', port)).toContain(`secureClientPort=${securePort}\n`);
  for (const tls of [{}, expired]) await visit(securePort, tls);
  await vi.waitFor(
    async () =>
      expect(await fourLetters('mntr', port)).toMatch(/zk_auth_failed_count\t2\n[^]*zk_unsuccessful_handshake\t2\n/),
    20_000,
  );

  expect(logged).toEqual([expect.stringContaining('no certificate'), expect.stringContaining('expired')]);
});

test('faults reach TLS clients, and a secure port closes and reopens with its server', async () => {
  const ensemble = await withTls({}, { servers: 3 });
  const { securePort } = ensemble;
  const broken = await session(securePort, { tls: alice });
  ensemble.fault('break: outside - s1');
  expect(await broken.ended).toBe('reset');
  const client = await session(securePort, { tls: alice, of: broken });
  ensemble.kill('s1');
  await client.ended;
  await expect(session(securePort, { tls: alice })).rejects.toThrow(/ECONNREFUSED/);
  ensemble.restart('s1');
  const resumed = await vi.waitFor(() => session(securePort, { tls: alice, of: client }), 30_000);
  expect(await idsOf(resumed)).toEqual([`x509:${ALICE}`]);
});

test('a secure port that is taken is reported, and the plain port still serves', async () => {
  const { port, secureConnectString, logged } = await withTls({ secureClientPort: (await started({})).port });
  expect([secureConnectString, await read(await session(port), '/')]).toEqual([null, 'OK']);
  expect(logged).toEqual([
    expect.stringContaining('another program'),
    expect.stringContaining('without the secure ports'),
  ]);
});
