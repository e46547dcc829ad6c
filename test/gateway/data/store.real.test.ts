// Disks of simulated servers stored as folders, and a real server that starts from one.

import { spawn } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openDataDirectory } from '../../../src/cli/operate/data-directory.ts';
import { compareDirectories } from '../../../src/datadir/compare.ts';
import type { Ensemble } from '../../../src/ensemble/ensemble.ts';
import { DataStore } from '../../../src/gateway/data/store.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { findReference, freePorts, JVM } from '../../conformance/reference.ts';
import { waitForWord } from '../../conformance/roles.ts';
import { newFolder } from '../../support/folder.ts';
import { suite } from '../../support/suites.ts';
import { tcpClient } from '../../support/tcp-client.ts';

const SOURCE = `
name: Writes of all kinds
ensemble: { extendedTypesEnabled: true, snapCount: 6 }
clients: [{ name: alice }]
script:
  - until: all serving
  - alice: create /app hello
  - alice: create -s /app/n- 1
  - alice: create -e /mine 2
  - alice: create -c /container 3
  - alice: set /app again
  - alice: delete /app/n-0000000000
  - alice: setAcl /app world:anyone:rwa
  - alice: create /last x
until: 4s
`;

function savedRun(dir: string, everyEvents: number): Ensemble {
  const run = openRun(parseScenario(SOURCE, 'writes.yaml'));
  const store = new DataStore(dir, run.ensemble.servers);
  store.restore(run.ensemble, []);
  let events = 0;
  runToEnd(run, (ensemble) => {
    if (events++ % everyEvents === 0) store.save(ensemble, []);
  });

  store.save(run.ensemble, []);
  store.close();
  return run.ensemble;
}

test('saving repeatedly produces the same data directory as saving once', () => {
  const [often, once] = [newFolder(), newFolder()];
  savedRun(often, 7);
  savedRun(once, Infinity);
  for (const name of ['s1', 's2', 's3']) {
    const { sid, directory } = openDataDirectory(join(often, name));
    expect(openDataDirectory(join(once, name))).toMatchObject({ sid, directory });
    expect(directory.logs.every(({ stop }) => stop === 'end-of-file')).toBe(true);
  }

  const folders = ['s1', 's2', 's3'].map((name) => openDataDirectory(join(often, name)).directory);
  expect(compareDirectories(folders)).toMatchObject([{ holders: [0, 1, 2], others: [] }]);
  expect(readdirSync(join(often, 's1')).sort()).toEqual(['myid', 'version-2']);
});

suite('reference server', findReference(), ({ java, jar }) => {
  test('a real server opens the saved data directory, and a client reads every value', async () => {
    const dir = newFolder();
    savedRun(dir, 50);
    const [port = 0] = await freePorts(1);
    const options = [
      ...JVM,
      '-Dzookeeper.admin.enableServer=false',
      '-Dzookeeper.extendedTypesEnabled=true',
      '-Dzookeeper.4lw.commands.whitelist=*',
    ];

    const server = spawn(
      java,
      [...options, '-cp', jar, 'org.apache.zookeeper.server.ZooKeeperServerMain', String(port), join(dir, 's2')],
      {
        stdio: 'ignore',
      },
    );

    try {
      await waitForWord({ host: '127.0.0.1', port });
      const client = await tcpClient(port);
      await client.handshake();
      const read = async (path: string) => (await client.call({ op: 'getData', path, watch: false })).result;
      expect(await read('/app')).toMatchObject({
        data: 'again',
        stat: { version: 1, cversion: 2, numChildren: 0, aversion: 1 },
      });

      expect(await read('/last')).toMatchObject({ data: 'x' });
      expect(await read('/container')).toMatchObject({ data: '3' });
      client.socket.destroy();
    } finally {
      server.kill('SIGKILL');
    }
  });
});
