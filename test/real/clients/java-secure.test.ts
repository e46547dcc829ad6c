// ZooKeeper's Java client with SASL and TLS, and stores that keytool and openssl have written.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { JVM } from '../../conformance/reference.ts';
import { issue } from '../../gateway/secure/certificates.ts';
import {
  alice,
  ALICE,
  authority,
  idsOf,
  JAAS,
  jaasProperty,
  NETTY,
  SASL_PROVIDER,
  server,
  session,
  started,
  stores,
} from '../../gateway/secure/secure-client.ts';
import { newFolder, savedAs } from '../../support/folder.ts';
import { suite } from '../../support/suites.ts';
import { talkWith, type Conversation } from './process.ts';
import { findZkCli } from './tools.ts';

const MORE_JARS = ['slf4j-simple', 'netty-codec', 'netty-resolver', 'netty-transport-native-unix-common'];
const WITHIN_MS = 90_000;

suite('Java client with SASL and TLS', findZkCli(), (jar) => {
  /** ZABLAB_JAVA_CLIENT is the class path of another release's client. */
  const classPath =
    process.env['ZABLAB_JAVA_CLIENT'] ?? [jar, ...MORE_JARS.map((name) => `/usr/share/java/${name}.jar`)].join(':');
  let folder: string;

  function openShell(connectString: string | null, properties: Record<string, string>): Conversation {
    // The client of 3.9.4 refuses DIGEST-MD5 in FIPS mode, which is its default (SASL-26).
    const flags = Object.entries({ 'zookeeper.fips-mode': 'false', ...properties }).map(
      ([key, value]) => `-D${key}=${value}`,
    );
    const shell = talkWith('java', [
      ...JVM,
      ...flags,
      '-cp',
      classPath,
      'org.apache.zookeeper.ZooKeeperMain',
      '-server',
      connectString ?? '',
    ]);
    onTestFinished(() => shell.end());
    return shell;
  }

  function login(password: string): Record<string, string> {
    const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
    return { [JAAS]: savedAs('client.conf', `Client { ${module} username="alice" password="${password}"; };`) };
  }

  function overTls(identity = alice): Record<string, string> {
    const settings = {
      'client.secure': 'true',
      clientCnxnSocket: 'org.apache.zookeeper.ClientCnxnSocketNetty',
      ...stores(identity),
    };
    return Object.fromEntries(Object.entries(settings).map(([key, value]) => [`zookeeper.${key}`, value]));
  }

  function storesIn(keys: string, trust: string, password = 'changeit'): Record<string, string | number> {
    const locations = { 'ssl.keyStore.location': join(folder, keys), 'ssl.trustStore.location': join(folder, trust) };
    return {
      ...NETTY,
      secureClientPort: 0,
      ...locations,
      'ssl.keyStore.password': password,
      'ssl.trustStore.password': password,
    };
  }

  beforeAll(() => {
    folder = newFolder();
    writeFileSync(join(folder, 'keys.pem'), server.key + server.cert + authority.cert);
    writeFileSync(join(folder, 'trust.pem'), authority.cert);
    writeFileSync(join(folder, 'authority.key'), authority.key);
    const keytool = 'keytool -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -noprompt -storepass changeit';
    for (const command of [
      'openssl pkcs12 -export -in keys.pem -out keys.p12 -passout pass:changeit',
      'openssl pkcs12 -export -nokeys -in trust.pem -out unmarked.p12 -passout pass:changeit',
      'openssl req -config /dev/null -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=IP:127.0.0.1 -CA trust.pem -CAkey authority.key -keyout rsa.key -out rsa.pem',
      'openssl pkcs12 -export -legacy -in rsa.pem -inkey rsa.key -out java8.p12 -passout pass:changeit',
      'openssl req -config /dev/null -x509 -newkey rsa-pss -nodes -subj /CN=localhost -keyout pss.key -out pss.pem',
      'openssl pkcs12 -export -in pss.pem -inkey pss.key -out pss.p12 -passout pass:changeit',
      `${keytool} -importkeystore -srckeystore java8.p12 -srcstorepass changeit -destkeystore keys.jks -deststoretype JKS`,
      `${keytool} -importcert -file trust.pem -keystore trust.jks -storetype JKS`,
      `${keytool} -importcert -file trust.pem -keystore trust.p12 -storetype PKCS12`,
    ]) {
      const [program = '', ...args] = command.split(' ');
      execFileSync(program, args, { cwd: folder, stdio: 'pipe' });
    }
  });

  test.for([
    ['keys.p12', 'trust.p12', []],
    ['keys.jks', 'trust.jks', []],
    ['java8.p12', 'unmarked.p12', [expect.stringContaining('keytool -importcert')]],
  ] as const)(
    '%s and %s work, and a wrong password is reported [TLS-07] [TLS-09] [TLS-10]',
    async ([keys, trust, warnings]) => {
      const { securePort, logged } = await started({ config: storesIn(keys, trust) });
      expect([await idsOf(await session(securePort, { tls: alice })), logged]).toEqual([[`x509:${ALICE}`], warnings]);
      expect((await started({ config: storesIn(keys, trust, 'wrong') })).logged[0]).toContain(
        'ssl.keyStore.password is wrong',
      );
    },
  );

  test('a PKCS12 store with an RSASSA-PSS key is refused by name, and the PEM store that the message suggests is accepted', async () => {
    expect((await started({ config: storesIn('pss.p12', 'trust.p12') })).logged[0]).toContain(
      "can't use this store's RSASSA-PSS key",
    );
    writeFileSync(
      join(folder, 'pss-keys.pem'),
      ['pss.key', 'pss.pem'].map((name) => readFileSync(join(folder, name), 'utf8')).join(''),
    );
    expect((await started({ config: storesIn('pss-keys.pem', 'trust.p12') })).logged).toEqual([]);
  });

  test('SASL is repeated after a reconnect, before the watches are restored [SASL-23] [SASL-24] [SASL-26]', async () => {
    const ensemble = await started({
      servers: 3,
      config: { ...SASL_PROVIDER, sessionRequireClientSASLAuth: true },
      properties: jaasProperty(),
    });

    const shell = openShell(ensemble.connectString, login('alice-secret'));
    const authenticated = /state:SyncConnected[^]*?state:SaslAuthenticated/;
    await shell.waitForOutput(authenticated, WITHIN_MS);
    await shell.ask('create /mine one sasl:alice:cdrwa', /Created \/mine/);
    await shell.ask('get -w /mine', /one\n/);
    ensemble.kill(ensemble.status().clients[0]?.server ?? '');
    await shell.waitForOutput(authenticated, WITHIN_MS);
    await shell.ask('set /mine two', /type:NodeDataChanged path:\/mine/);
  });

  test('a wrong password gives AuthFailed [SASL-25]', async () => {
    const { connectString } = await started({ config: SASL_PROVIDER, properties: jaasProperty() });
    const shell = openShell(connectString, login('wrong'));
    await shell.waitForOutput(/state:AuthFailed/, WITHIN_MS);
    expect(shell.transcript()).not.toContain('SaslAuthenticated');
  });

  test('without SASL, each call fails where it is required, and the client reconnects [SASL-27]', async () => {
    const { connectString } = await started({
      config: { ...SASL_PROVIDER, sessionRequireClientSASLAuth: true },
      properties: jaasProperty(),
    });

    const shell = openShell(connectString, {});
    await shell.waitForOutput(/state:SyncConnected/, WITHIN_MS);
    await shell.ask('ls /', /state:Disconnected[^]*state:SyncConnected/, WITHIN_MS);
    expect(shell.transcript()).toContain('Session closed because client failed to authenticate');
  });

  test("TLS gives the certificate's subject as the identity [TLS-13] [TLS-14]", async () => {
    const { secureConnectString } = await started({ config: storesIn('keys.jks', 'trust.jks') });
    const shell = openShell(
      secureConnectString,
      overTls(issue('/O=a+b; c/CN=bob/emailAddress=a@b', { issuer: authority })),
    );

    await shell.waitForOutput(/state:SyncConnected/, WITHIN_MS);
    const [, id] = await shell.ask('whoami', /x509: (.*)\n/);
    expect(id).toBe('1.2.840.113549.1.9.1=#1603614062,CN=bob,O=a\\+b\\; c');
  });

  test('SASL inside TLS gives both identities [TLS-18]', async () => {
    const { secureConnectString } = await started({
      config: { ...storesIn('keys.p12', 'trust.p12'), ...SASL_PROVIDER },
      properties: jaasProperty(),
    });

    const shell = openShell(secureConnectString, { ...overTls(), ...login('alice-secret') });
    await shell.waitForOutput(/state:SaslAuthenticated/, WITHIN_MS);
    await shell.ask('create /both x auth::cdrwa', /Created/);
    const [acl] = await shell.ask('getAcl /both', /'x509,[^]*'sasl,'alice\n/);
    expect(acl.replaceAll('%2C', ',')).toContain(ALICE);
  });
});
