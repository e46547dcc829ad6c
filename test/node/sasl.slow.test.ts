import { expect, onTestFinished, test } from 'vitest';
import { takeOver } from '../../src/node/take-over.ts';
import {
  create,
  jaasProperty,
  loggedIn,
  logIn,
  read,
  SASL_PROVIDER,
  sendToken,
  session,
} from '../gateway/secure/secure-client.ts';

const REQUIRED = 'SESSIONCLOSEDREQUIRESASLAUTH';

test('an application authenticates with SASL in virtual time, and the same seed gives the same run', async () => {
  const play = async (): Promise<{ results: unknown[]; recording: string }> => {
    const sim = takeOver({
      config: { ...SASL_PROVIDER, sessionRequireClientSASLAuth: true, tickTime: 500 },
      properties: jaasProperty(),
    });

    onTestFinished(() => sim.release());
    const results = await sim.run(async () => {
      const alice = await loggedIn(2181, 'alice');
      const created = await create(alice, '/a', 'auth');
      const wrong = await logIn(await session(2182), 'bob', 'wrong');
      const challenge = await sendToken(await session(2182), '');
      return [
        created,
        await read(await loggedIn(2183, 'bob'), '/a'),
        await read(await session(2181), '/'),
        wrong.error,
        challenge.token,
      ];
    });

    await sim.check();
    const recording = sim.toScenario();
    sim.release();
    return { results, recording };
  };

  const first = await play();
  expect(first.results.slice(0, 4)).toEqual(['OK', 'NOAUTH', REQUIRED, REQUIRED]);
  expect(first.recording).not.toMatch(/secret|nonce|rspauth|jaas/);
  expect(await play()).toEqual(first);
  expect(() => takeOver({ config: { secureClientPort: 2281 } })).toThrow(/TLS/);
});
