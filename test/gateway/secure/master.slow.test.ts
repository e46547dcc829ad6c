// What ZooKeeper's master branch does differently from every release.

import { expect, test } from 'vitest';
import { addAuth, jaasProperty, logIn, read, SASL_PROVIDER, sendToken, session, started } from './secure-client.ts';

test('only master refuses DIGEST-MD5, unless fips-mode is off', async () => {
  const start = (preset: string, config = {}) =>
    started({ servers: 1, preset, config: { ...SASL_PROVIDER, ...config }, properties: jaasProperty() });
  const master = await start('master');
  expect(master.logged).toEqual([expect.stringContaining('Add fips-mode=false')]);
  expect((await sendToken(await session(master.port), '')).error).toBe('AUTHFAILED');
  for (const { port } of [await start('master', { 'fips-mode': false }), await start('3.9.5'), await start('fixed')]) {
    expect((await logIn(await session(port), 'alice')).error).toBe('OK');
  }
});

test("only master's AdminServer is off by default", async () => {
  const hasAdmin = async (preset: string, config = {}): Promise<boolean> =>
    (await started({ servers: 1, preset, config: { 'admin.serverPort': 0, ...config } })).servers[0]?.adminPort !==
    null;
  expect([
    await hasAdmin('master'),
    await hasAdmin('master', { 'admin.enableServer': true }),
    await hasAdmin('3.9.5'),
  ]).toEqual([false, true, true]);
});

test("only master's AdminServer sheds connections, for a caller with every permission on the root", async () => {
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
