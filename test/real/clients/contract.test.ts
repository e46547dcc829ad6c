// Records what ZooKeeper's own client does (with -u). test/programs/client.slow.test.ts holds `Client` to the same
// results.

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { JVM } from '../../conformance/reference.ts';
import { newFolder } from '../../support/folder.ts';
import { suite } from '../../support/suites.ts';
import { findCurator } from './tools.ts';

suite('Curator', findCurator(), (classPath) => {
  test("Java's client gives the recorded results", async () => {
    const args = [...JVM, '-cp', classPath, 'test/real/clients/java/Contract.java', newFolder()];
    const output = execFileSync('java', args, { encoding: 'utf8', stdio: 'pipe', timeout: 180_000 });
    await expect(output.match(/(?<=^= ).*\n/gm)?.join('')).toMatchFileSnapshot('../../programs/contract-java.txt');
  });
});
