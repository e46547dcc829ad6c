import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

test.for([
  ['s2', 7, [/^s2 doesn't end up serving, because .* acceptedEpoch/, /connects first.* s2 will reject/]],
  ['s1', 7, [/connects first.* s1 will reject/]],
  ['s2', 2, []],
  ['s3', 7, []],
] as const)('inspect says whether %s can join with acceptedEpoch %s', async ([server, epoch, warnings]) => {
  const folder = newFolder();
  cpSync('docs/samples/data', folder, { recursive: true });
  writeFileSync(join(folder, server, 'version-2/acceptedEpoch'), String(epoch));
  const { out } = await zablab(['inspect', ...['s1', 's2', 's3'].map((name) => join(folder, name)), '--json']);
  expect(JSON.parse(out)).toMatchObject({
    warnings: warnings.map((pattern) => expect.stringMatching(pattern) as string),
  });
});
