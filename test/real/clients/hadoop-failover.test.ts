// The manual's worked example for applications over TCP: a Hadoop-style failover.

import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { blocksOf } from '../../manual/blocks.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { suite } from '../../support/suites.ts';
import { talkWith, type Conversation } from './process.ts';
import { findKazoo } from './tools.ts';

const COMMAND = resolve('src/cli/zablab.mjs');

/** Saves a file of the manual in a new folder, and returns its path. */
function saved(name: string): string {
  const path = join(newFolder(), name);
  writeFileSync(path, blocksOf('docs/real-clients.md').find(({ file }) => file === name)!.code);
  return path;
}

suite('kazoo', findKazoo(), (python) => {
  test(
    'the standby fences an active node that is cut off, which then returns as standby',
    { tags: ['release'] },
    async () => {
      const record = join(newFolder(), 'failover.ndjson');
      const flags = ['--port', '0', '--control-port', '0', '--app', 'nn1', '--app', 'nn2', '--record', record];
      const serve = talkWith(process.execPath, [COMMAND, 'serve', ...flags, '--script', saved('failover.yaml')]);
      const electors: Conversation[] = [];
      const start = async (name: string, state: RegExp): Promise<Conversation> => {
        const [, hosts = ''] = await serve.waitForOutput(new RegExp(`${name} connects to (.*)\n`), 60_000);
        const elector = talkWith(python, ['scenarios/real/elector.py', name, hosts]);
        electors.push(elector);
        await elector.waitForOutput(state);
        return elector;
      };

      try {
        const [nn1, nn2] = [await start('nn1', /nn1 active/), await start('nn2', /nn2 (standby|neutral)/)];
        await serve.waitForOutput(/the script has finished\n/, 90_000);
        await nn2.waitForOutput(/nn2 fences nn1\nnn2 active/);
        await nn1.waitForOutput(/nn1 neutral[^]*nn1 standby/, 60_000);
      } finally {
        for (const each of [...electors, serve]) await each.end();
      }

      const { out } = await zablab(['run', record, '--client', 'nn1']);
      expect(out).toMatch(/s3 was killed[^]*cut off from all servers[^]*nn2 takes over[^]*is connected with session/);
    },
  );
});
