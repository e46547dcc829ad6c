// `--bug ./mine.ts` replaces a rule by the user's own code.

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { runNode } from '../../support/node-process.ts';

const MINE = `import { better } from './better.ts';
import type { Mutation } from 'zablab';
interface Vote { readonly leader: number }
export default {
  id: 'highest-id',
  edits: [{ layer: 'zab', set: 'voteBeats', to: (candidate: Vote, mine: Vote) => better(candidate.leader, mine.leader) }],
} satisfies Mutation;
`;

test(
  "hunt's worker threads load a custom mutation file, and counterexamples name it with its hash",
  { tags: ['release'] },
  () => {
    const folder = newFolder();
    const mine = join(folder, 'mine.ts');
    writeFileSync(mine, MINE);

    // In UTF-16, as Windows PowerShell writes it.
    writeFileSync(
      join(folder, 'better.ts'),
      '\ufeffexport const better = (a: number, b: number): boolean => a > b;\n',
      'utf16le',
    );

    const command = (...argv: string[]): { status: number | null; stdout: string; stderr: string } =>
      runNode(['src/cli/zablab.mjs', ...argv]);
    const out = join(folder, 'found');
    const hunted = command(
      'hunt',
      '--bug',
      mine,
      '--strategy',
      'mixed',
      '--jobs',
      '2',
      '--seeds',
      '1..32',
      '--no-shrink',
      '--out',
      out,
    );

    expect(hunted).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/\(I-RULE\)[^]*Cause: your change \(highest-id@[\da-f]{8}\)\n/),
    });

    const found = join(out, readdirSync(out).find((name) => name.endsWith('.yaml')) ?? '');
    expect(hunted.stdout).toContain(`zablab page ${found} --bug ${mine}\n`);
    expect(hunted.stdout).toContain('Your file is needed');
    expect(command('replay', found)).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/highest-id@[\da-f]{8}/),
    });

    expect(command('replay', found, '--bug-file', mine)).toMatchObject({ status: 0, stderr: '' });
    writeFileSync(mine, `${MINE}// changed\n`);
    expect(command('replay', found, '--bug-file', mine)).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('code has changed'),
    });
  },
);

const edit = (text: string): string => `export const mine = { id: 'mine', edits: [{ layer: 'zab', ${text} }] };`;

test.for([
  ['no mutation', 'export const x = 1;', /doesn't export a bug/],
  ['no module', 'export const = 1;', /can't load this module \(/],
  [
    'an unknown decision',
    edit(`set: 'voteBeat', to: () => true`),
    /no decision named zab\.voteBeat\. Did you mean voteBeats\?/,
  ],
  ['a value of the wrong type', edit(`set: 'voteBeats', to: true`), /zab\.voteBeats .*function/],
  [
    'code that throws',
    edit(`set: 'voteBeats', to: () => { throw new Error('oh'); }`),
    /mine\.mjs:1:\d+: voteBeats threw: Error: oh/,
  ],
] as const)('a bad mutation file exits with 2 and is named in the error: %s', async ([, code, message]) => {
  const file = join(newFolder(), 'mine.mjs');
  writeFileSync(file, code);
  const { code: exit, err } = await zablab(['run', 'failures/leader-crash', '--bug', file]);
  expect(err).toMatch(message);
  expect(err).toMatch(/^zablab: .*mine\.mjs/);
  expect(exit).toBe(2);
});
