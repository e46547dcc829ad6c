// SASL DIGEST-MD5 over TCP.

import { expect, test } from 'vitest';
import { noBytes } from '../../../src/base/bytes.ts';
import { OPEN_ACL_UNSAFE } from '../../../src/zookeeper/server/protocol.ts';
import { savedAs } from '../../support/folder.ts';
import type { Call, TcpClient } from '../../support/tcp-client.ts';
import {
  aclOf,
  addAuth,
  create,
  fourLetters,
  idsOf,
  JAAS,
  jaasProperty,
  loggedIn,
  logIn,
  read,
  responseTo,
  SASL_PROVIDER,
  sendToken,
  session,
  started,
  type Started,
} from './secure-client.ts';

function withSasl(config = {}, servers = 1): Promise<Started> {
  return started({ servers, config: { ...SASL_PROVIDER, ...config }, properties: jaasProperty() });
}

const EPHEMERAL: Call = { op: 'create', path: '/mine', data: noBytes, acl: OPEN_ACL_UNSAFE, mode: 'EPHEMERAL' };
const REQUIRED = 'SESSIONCLOSEDREQUIRESASLAUTH';

test('two round trips give the connection a sasl identity [SASL-01] [SASL-04] [SASL-06] [SASL-07] [SASL-08] [SASL-09] [SASL-17]', async () => {
  const { port } = await withSasl();
  const client = await session(port);
  const challenge = await sendToken(client, '');
  expect(challenge.token).toMatch(/^realm="zk-sasl-md5",nonce="[\w+/]{40}",charset=utf-8,algorithm=md5-sess$/);
  expect((await sendToken(await session(port), '')).token).not.toBe(challenge.token);
  const { token, rspauth } = responseTo(challenge.token, 'alice', 'alice-secret', { maxbuf: '65536' });
  expect(await sendToken(client, token)).toEqual({ error: 'OK', zxid: 0, token: rspauth });
  await addAuth(client, 'digest', 'u:p');
  expect(await idsOf(client)).toEqual(['digest:u', 'sasl:alice']);
});

test("the first token's content is ignored, but a null token closes the connection [SASL-05]", async () => {
  const { port } = await withSasl();
  const client = await session(port);
  expect((await sendToken(client, 'hello')).token).toContain('nonce=');
  client.send({ type: 'OP', xid: 99, operation: { op: 'sasl', token: null } });
  await client.ended;
  expect(client.events).toEqual([]);
});

test("an authzid doesn't change the identity [SASL-10]", async () => {
  const client = await session((await withSasl()).port);
  await logIn(client, 'alice', 'alice-secret', { authzid: 'bob' });
  expect(await idsOf(client)).toEqual(['sasl:alice']);
});

test('a token overtakes an earlier write, and requests between the steps have no identity [SASL-11]', async () => {
  const client = await session((await withSasl()).port);
  const order: string[] = [];
  client.socket.cork();
  const both = [
    client.call(EPHEMERAL).then(() => order.push('create')),
    client.call({ op: 'sasl', token: noBytes }).then(() => order.push('sasl')),
  ];

  client.socket.uncork();
  await Promise.all(both);
  expect(order).toEqual(['sasl', 'create']);
  expect(await idsOf(client)).toEqual([]);
});

const failures: Record<string, (client: TcpClient) => ReturnType<typeof sendToken>> = {
  'a wrong password': (client) => logIn(client, 'alice', 'bob-secret'),
  'an unknown user': (client) => logIn(client, 'eve'),
  'another realm': (client) => logIn(client, 'alice', undefined, { realm: 'other' }),
  'another digest-uri': (client) => logIn(client, 'alice', undefined, { 'digest-uri': 'zookeeper/localhost' }),
  'another nonce': (client) => logIn(client, 'alice', undefined, { nonce: 'old' }),
  'qop=auth-int': (client) => logIn(client, 'alice', undefined, { qop: 'auth-int' }),
  nonsense: (client) => sendToken(client, '').then(() => sendToken(client, 'x')),
  'a token after the exchange': (client) => logIn(client, 'alice').then(() => sendToken(client, '')),
};

test.for(Object.entries(failures))(
  '%s closes the connection, but the session survives [SASL-12] [SASL-13]',
  async ([, fail]) => {
    const { port } = await withSasl();
    const client = await session(port);
    expect(await fail(client)).toEqual({ error: 'AUTHFAILED', zxid: 0, token: null });
    await client.ended;
    expect((await session(port, { of: client })).known.session).toBe(client.known.session);
    expect(await fourLetters('mntr', port)).toContain('zk_auth_failed_count\t0\n');
  },
);

test('allowSaslFailedClients keeps the connection without an identity [SASL-14]', async () => {
  const client = await session((await withSasl({ allowSaslFailedClients: true })).port);
  expect(await logIn(client, 'alice', 'wrong')).toMatchObject({ error: 'OK', token: null });
  expect(await idsOf(client)).toEqual([]);
});

test('without a JAAS file, the reply has no token and the connection stays [SASL-15]', async () => {
  const client = await session((await started({})).port);
  expect(await sendToken(client, '')).toMatchObject({ error: 'OK', token: null });
  expect(await idsOf(client)).toEqual([]);
});

test('a Kerberos JAAS file starts, warns, and rejects logins', async () => {
  const file = savedAs(
    'jaas.conf',
    'Server { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true principal="zk/h@R"; };',
  );

  const { port, logged } = await started({ config: SASL_PROVIDER, properties: { [JAAS]: file } });
  expect(logged).toEqual([expect.stringMatching(/Kerberos.*rejects.*DigestLoginModule/)]);
  expect((await sendToken(await session(port), 'ticket')).error).toBe('AUTHFAILED');
  expect(await read(await session(port), '/')).toBe('OK');
});

test('addAuth with the scheme sasl fails [SASL-16]', async () => {
  const client = await session((await withSasl()).port);
  expect(await addAuth(client, 'sasl', 'alice:alice-secret')).toBe('AUTHFAILED');
  await client.ended;
});

test('without the provider, a login succeeds but sasl ACLs are invalid [SASL-02]', async () => {
  const client = await loggedIn((await started({ properties: jaasProperty() })).port, 'alice');
  expect([await create(client, '/a', 'sasl', 'alice'), await create(client, '/b', 'auth')]).toEqual([
    'INVALIDACL',
    'INVALIDACL',
  ]);
  expect(await idsOf(client)).toEqual(['sasl:']);
});

test('a sasl ACL matches the exact name, and anybody may set one [SASL-18]', async () => {
  const { port } = await withSasl();
  const [alice, nobody] = [await loggedIn(port, 'alice'), await session(port)];
  for (const [i, name] of ['alice', 'Alice', 'stranger', '', 'alice/h@R', 'a/b/c', 'a b'].entries()) {
    expect(await create(nobody, `/n${i}`, 'sasl', name)).toBe('OK');
    expect([await read(alice, `/n${i}`), await read(nobody, `/n${i}`)]).toEqual([
      name === 'alice' ? 'OK' : 'NOAUTH',
      'NOAUTH',
    ]);
  }
  expect(await create(nobody, '/bad', 'sasl', 'a@b@c')).toBe('INVALIDACL');
});

test('the superUser and the user "super" read the znodes of others [SASL-20]', async () => {
  const { port } = await withSasl({ superUser: 'root' });
  await create(await session(port), '/a', 'sasl', 'alice');
  for (const [user, ids] of [
    ['root', ['sasl:root', 'super:']],
    ['super', ['sasl:super']],
  ] as const) {
    const client = await loggedIn(port, user);
    await create(client, `/${user}`, 'auth');
    expect([await idsOf(client), await read(client, '/a'), await aclOf(client, `/${user}`)]).toEqual([
      ids,
      'OK',
      [`sasl:${user}`],
    ]);
  }
  expect(await read(await loggedIn(port, 'bob'), '/a')).toBe('NOAUTH');
});

test('an identity counts for writes through a follower, and ends with its connection [SASL-21] [SASL-22]', async () => {
  const { servers, leader } = await withSasl({}, 3);
  const [one = 0, other = 0] = servers.filter(({ name }) => name !== leader()).map(({ port }) => port);
  const alice = await loggedIn(one, 'alice');
  await create(alice, '/a', 'auth');
  expect(await create(alice, '/a/b', 'auth')).toBe('OK');
  const moved = await session(other, { of: alice });
  expect(await create(moved, '/a/c', 'sasl', 'bob')).toBe('NOAUTH');
  await logIn(moved, 'bob');
  expect(await idsOf(moved)).toEqual(['sasl:bob']);
});

test('required SASL refuses every other request, but keeps the session [SASL-28] [SASL-29] [SASL-30]', async () => {
  const { port } = await withSasl({ sessionRequireClientSASLAuth: true, allowSaslFailedClients: true });
  const alice = await loggedIn(port, 'alice');
  await alice.call(EPHEMERAL);
  const watches: Call = { op: 'setWatches', relativeZxid: 0, data: [], exist: [], child: [] };
  for (const operation of [{ op: 'whoAmI' }, { op: 'ping' }, { op: 'closeSession' }, watches] as const) {
    const resumed = await session(port, { of: alice });
    expect(await addAuth(resumed, 'digest', 'u:p')).toBe('OK');
    expect(await resumed.call(operation)).toMatchObject({ error: REQUIRED, zxid: 0, result: null });
    await resumed.ended;
  }

  expect(await read(await loggedIn(port, 'bob'), '/mine')).toBe('OK');
  const wrong = await session(port);
  expect((await logIn(wrong, 'alice', 'wrong')).error).toBe(REQUIRED);
  await wrong.ended;
});

test.for([
  ['sasl', REQUIRED, 'OK', REQUIRED],
  ['sasl,ip', 'OK', 'OK', REQUIRED],
  ['digest', REQUIRED, REQUIRED, 'AUTHFAILED'],
])('enforce.auth.schemes=%s accepts any listed scheme [SASL-31]', async ([schemes, ...errors]) => {
  const { port } = await withSasl({ 'enforce.auth.enabled': true, 'enforce.auth.schemes': schemes });
  const wrong = await logIn(await session(port), 'alice', 'wrong');
  expect([await read(await session(port), '/'), await read(await loggedIn(port, 'alice'), '/'), wrong.error]).toEqual(
    errors,
  );
});
