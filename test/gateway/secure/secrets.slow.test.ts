// What `zablab serve` writes about authentication: the outcome, and never a secret.

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeNameLookup } from '../../../src/ensemble/names.ts';
import { realClients } from '../../../src/ensemble/real-clients.ts';
import { parseScenarioOrRecording } from '../../../src/simulation/recording-run.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { clientDetails } from '../../../src/view/inspector/client-details.ts';
import { detailRowText } from '../../../src/view/inspector/details.ts';
import { makeEventLog } from '../../../src/view/record/event-log.ts';
import { memoryTerminal, zablab, runInTerminal } from '../../support/command-line.ts';
import { newFolder, savedAs } from '../../support/folder.ts';
import { expectTexts, withoutFigures } from '../../support/messages.ts';
import {
  addAuth,
  alice,
  ALICE,
  authority,
  create,
  fourLetters,
  JAAS,
  jaasProperty,
  logIn,
  NETTY,
  responseTo,
  SASL_PROVIDER,
  sendToken,
  server,
  session,
} from './secure-client.ts';

/** Serves a zoo.cfg that has only a secure port, and authenticates in every way. Returns the output and all secrets. */
async function serveClients(flags: readonly string[]): Promise<{ printed: string; secrets: RegExp }> {
  const key = String(
    server.privateKey.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'store-secret' }),
  );
  const settings = { ...NETTY, ...SASL_PROVIDER, dataDir: '/data', secureClientPort: 0, '4lw.commands.whitelist': '*' };
  const file = savedAs(
    'zoo.cfg',
    `${Object.entries(settings)
      .map((pair) => pair.join('='))
      .join('\n')}
ssl.keyStore.location=${savedAs('keys.pem', key + server.cert)}
#ssl.keyStore.password=old-secret
ssl.keyStore.password = sto\\\r\n  re-secret
ssl.trustStore.location=${savedAs('trust.pem', authority.cert)}
ssl.trustStore.password other-secret
`,
  );

  const jaas = jaasProperty()[JAAS] ?? '';
  const printed = { out: '', err: '' };
  let stop = (): void => undefined;
  const interrupt = new Promise<void>((resolve) => (stop = resolve));
  onTestFinished(stop);
  const serving = runInTerminal(
    ['serve', file, `-D${JAAS}=${jaas}`, '--control-port', '0', ...flags],
    memoryTerminal(printed, { interrupt }),
  );

  const port = Number(await vi.waitUntil(() => /TLS ports (\d+)/.exec(printed.out)?.[1], 30_000));
  expect(printed.out).toContain(`at 127.0.0.1:${port} `);
  expect(await fourLetters('conf', port, alice)).toContain(`clientPort=-1\nsecureClientPort=${port}\n`);
  const client = await session(port, { tls: alice });
  const { token: challenge } = await sendToken(client, '');
  const { token, rspauth } = responseTo(challenge, 'alice', 'alice-secret');
  await sendToken(client, token);
  await addAuth(client, 'digest', 'carol:carol-secret');
  expect(await create(client, '/mine', 'auth')).toBe('OK');
  await addAuth(client, 'sasl', 'alice:alice-secret');
  await client.ended;
  const wrong = await session(port, { tls: alice });
  await logIn(wrong, 'bob', 'wrong-secret');
  await wrong.ended;
  expect(await session(port, { tls: {} }).catch(() => 'refused')).toBe('refused');
  await vi.waitFor(
    async () => expect(await fourLetters('mntr', port, alice)).toContain('zk_auth_failed_count\t1'),
    20_000,
  );

  stop();
  await serving;
  rmSync(jaas);
  const parts = [/nonce="(.*?)"/.exec(token)?.[1] ?? '', /response="(.*?)"/.exec(token)?.[1] ?? '', rspauth.slice(8)];
  return {
    printed: printed.out + printed.err,
    secrets: new RegExp(['-secret', 'nonce', 'rspauth', ...parts].join('|').replaceAll('+', '\\+')),
  };
}

/** Returns the identities that the workbench's inspector shows for real clients at any point of a recording. */
function inspected(recording: string): string[] {
  const { scenario, options } = parseScenarioOrRecording(recording, 'recording');
  const shown = new Set<string>();
  runToEnd(openRun(scenario, options), (ensemble) => {
    const detailsList = realClients(ensemble).map(({ place }) =>
      clientDetails(ensemble, place, makeNameLookup(ensemble), makeEventLog()),
    );
    for (const row of detailsList.flatMap((details) => details?.sections[0]?.rows ?? [])) {
      if (row.key.startsWith('identity')) shown.add(detailRowText(row));
    }
  });
  return [...shown];
}

test('a recording holds no secret, replays without the JAAS file, and narrates each outcome', async () => {
  const file = join(newFolder(), 'session.ndjson');
  const { printed, secrets } = await serveClients(['--record', file]);
  const { out: detail } = await zablab(['run', file, '--level', 'detail']);
  expect(printed + readFileSync(file, 'utf8') + detail).not.toMatch(secrets);
  expect(await zablab(['replay', file])).toMatchObject({ code: 0, err: '' });
  expect(inspected(readFileSync(file, 'utf8'))).toEqual([`x509:${ALICE}`, 'sasl:alice', 'digest:carol']);
  const about = (text: string): string[] => [
    ...new Set(
      text
        .split('\n')
        .flatMap((line) =>
          /SASL|TLS h|authenticated|challenged|addauth/.test(line)
            ? withoutFigures(line).replace(/\s+/g, ' ').trim()
            : [],
        ),
    ),
  ];

  await expectTexts('gateway/authentication.txt', {
    log: about(printed),
    narration: about((await zablab(['run', file])).out),
    "a client's story": about((await zablab(['run', file, '--client', '127.0.0.1'])).out),
  });
});

test('a data directory holds the identities in ACLs, but no secret', async () => {
  const folder = newFolder();
  const { secrets } = await serveClients(['--data', folder]);
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const stored = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'latin1')).join('');
  expect(stored).toContain('CN=alice');
  expect(stored).not.toMatch(secrets);
});
