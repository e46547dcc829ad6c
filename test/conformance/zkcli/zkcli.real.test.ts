// Types the session into Debian's zkCli, on Debian's servers. `npm run conformance:record` saves the output, and
// the soak checks it.

import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { talkWith } from '../../real/clients/process.ts';
import { suite } from '../../support/suites.ts';
import { findReference, IS_RECORDING, JVM, referenceTarget } from '../reference.ts';
import { BASE_RELEASE } from '../releases.ts';
import { SETUPS } from '../setups.ts';
import { normalize, readRecording, RECORDING, SESSION } from './session.ts';

const SETUP = {
  ...SETUPS.three,
  settings: { ...SETUPS.three.settings, reconfigEnabled: 'true', standaloneEnabled: 'false' },
  properties: SETUPS.open.properties,
};

/** zkCli has no prompt on a pipe, so the answer to a bare `printwatches` marks the end of a command's output. */
const MARKED_OUTPUT = /^([^]*?)printwatches is on\n/;
/** Nothing says that a command fires no watch, so its events get this long to arrive. */
const EVENTS_MS = 200;

suite("Debian's zkCli", findReference(), (reference) => {
  test('prints what was recorded', { tags: IS_RECORDING ? [] : ['release'], timeout: 300_000 }, async () => {
    const servers = await referenceTarget(BASE_RELEASE, reference).start(SETUP);
    onTestFinished(() => servers.stop());

    const address = `127.0.0.1:${servers.address('leader').port}`;
    const options = [...JVM, '-Duser.timezone=UTC', '-Dfile.encoding=UTF-8', '-cp', reference.jar];
    const main = ['org.apache.zookeeper.ZooKeeperMain', '-server', address];
    const shell = talkWith('sh', ['-c', 'exec "$@" 2>&1', 'sh', reference.java, ...options, ...main]);
    onTestFinished(shell.end);
    await shell.waitForOutput(/state:SyncConnected/);
    await shell.ask('printwatches', MARKED_OUTPUT);

    const outputs: string[] = [];
    for (const { command } of SESSION) {
      await shell.waitForOutput(/[^]*/);
      shell.say(command.replace('s1:2181', address));
      await sleep(command.startsWith('connect') ? 4 * EVENTS_MS : EVENTS_MS);

      const [, output = ''] =
        command === 'quit'
          ? await shell.waitForOutput(/([^]*path:null\n)/)
          : await shell.ask('printwatches', MARKED_OUTPUT);

      outputs.push(normalize(output.replace(/127\.0\.0\.1:\d+/g, 'HOST:PORT')));
      // Without a session, the marker itself prints "Not connected".
      await sleep(20);
    }

    if (IS_RECORDING) {
      writeFileSync(RECORDING, SESSION.map(({ command }, i) => `${`> ${command}\n${outputs[i]}`.trim()}\n`).join(''));
    }

    expect(outputs).toEqual(readRecording());
  });
});
