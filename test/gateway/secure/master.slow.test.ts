// What ZooKeeper's recent releases and its master branch do differently from 3.9.5.

import { expect, test } from 'vitest';
import {
  addAuth,
  fourLetters,
  jaasProperty,
  logIn,
  read,
  SASL_PROVIDER,
  sendToken,
  session,
  started,
} from './secure-client.ts';

test('from 3.9.6, a server refuses DIGEST-MD5, unless fips-mode is off', async () => {
  const start = (preset: string, config = {}) =>
    started({ servers: 1, preset, config: { ...SASL_PROVIDER, ...config }, properties: jaasProperty() });
  for (const preset of ['3.9.6', '3.10.0', 'master']) {
    const { logged, port } = await start(preset);
    expect(logged).toEqual([expect.stringContaining(`${preset} refuses DIGEST-MD5`)]);
    expect((await sendToken(await session(port), '')).error).toBe('AUTHFAILED');
  }
  for (const { port } of [
    await start('master', { 'fips-mode': false }),
    await start('3.9.5'),
    await start('3.8.8'),
    await start('fixed'),
  ]) {
    expect((await logIn(await session(port), 'alice')).error).toBe('OK');
  }
});

test('from 3.10, the AdminServer is off by default', async () => {
  const hasAdmin = async (preset: string, config = {}): Promise<boolean> =>
    (await started({ servers: 1, preset, config: { 'admin.serverPort': 0, ...config } })).servers[0]?.adminPort !==
    null;
  expect([
    await hasAdmin('master'),
    await hasAdmin('master', { 'admin.enableServer': true }),
    await hasAdmin('3.10.0'),
    await hasAdmin('3.9.7'),
  ]).toEqual([false, true, false, true]);
});

test('from 3.10, the AdminServer sheds connections, for a caller with every permission on the root', async () => {
  const [master, release] = [
    await started({ servers: 1, preset: 'master', admin: true }),
    await started({ servers: 1, preset: '3.9.5', admin: true }),
  ];

  const post = async ({ servers }: typeof master, body: string, authorization?: string): Promise<[number, string]> => {
    const headers = authorization === undefined ? {} : { authorization };
    const response = await fetch(`http://127.0.0.1:${servers[0]?.adminPort}/commands/shed`, {
      method: 'POST',
      body,
      headers,
    });
    return [response.status, await response.text()];
  };

  const client = await session(master.port);
  await addAuth(client, 'digest', 'root:secret');
  await client.call({ op: 'setACL', path: '/', acl: [{ perms: 31, scheme: 'auth', id: '' }], version: -1 });
  const [all, root] = ['{"percentage": 100}', 'digest root:secret'];
  const statuses = [
    await post(release, all, root),
    await post(master, all),
    await post(master, all, 'digest root:wrong'),
    await post(master, '{"percentage": 101}', root),
    await post(master, '{', root),
    await post(master, '{"percentage": 0}', root),
  ];

  expect(statuses.map(([status]) => status)).toEqual([405, 401, 403, 400, 400, 200]);
  expect(await read(client, '/')).toBe('OK');
  expect(JSON.parse((await post(master, all, root))[1])).toMatchObject({
    connections_shed: 1,
    percentage_requested: 100,
    error: null,
  });

  await client.ended;
});

test.for([
  ['3.8.8', 1],
  ['3.9.6', 1],
  ['3.9.7', 0],
  ['3.10.0', 0],
  ['fixed', 0],
] as const)('after the only watch has fired on %s, wchs counts %i connections [ADM-22]', async ([preset, count]) => {
  const { port } = await started({ servers: 1, preset, config: { '4lw.commands.whitelist': '*' } });
  const client = await session(port);
  await client.call({ op: 'getData', path: '/', watch: true });
  await client.call({ op: 'setData', path: '/', data: null, version: -1 });
  expect(await fourLetters('wchs', port)).toMatch(`${count} connections watching 0 paths`);
});

test.for(['3.8.7', '3.9.6', '3.10.0', 'fixed'])(
  '%s disconnects a client on deleteContainer [OP-20]',
  async (preset) => {
    const { port } = await started({ servers: 1, preset });
    const client = await session(port);
    const reply = client.call({ op: 'deleteContainer', path: '/none' });
    expect(await Promise.race([reply, client.ended])).toBe('eof');
  },
);

test.for([
  ['3.4.14', 'UNIMPLEMENTED'],
  ['3.8.6', 'BADARGUMENTS'],
  ['3.9.5', 'NONODE'],
])('%s answers deleteContainer with %s [OP-20]', async ([preset = '', error]) => {
  const client = await session((await started({ servers: 1, preset })).port);
  expect(await client.call({ op: 'deleteContainer', path: '/none' })).toMatchObject({ error });
});

test.for([
  ['3.10.0', '3.10.0'],
  ['master', '3.11.0'],
])('%s reports the version %s', async ([preset = '', version]) => {
  const { port } = await started({ servers: 1, preset });
  expect(await fourLetters('srvr', port)).toMatch(`Zookeeper version: ${version}-zablab`);
});
