import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { solutionOf } from './solutions.ts';

test('the reference solution of a lab gets full marks', async () => {
  const folder = newFolder();
  mkdirSync(join(folder, 'ann'));
  writeFileSync(join(folder, 'ann', 'vote.ts'), solutionOf('vote'));
  const { code, out } = await zablab(['lab', 'grade', folder, '--runs', '1', '--jobs', '1', '--json']);
  expect(JSON.parse(out).submissions).toMatchObject([{ student: 'ann', points: 100 }]);
  expect(JSON.parse(out).published).toEqual([{ lab: 'vote', student: 'ann', percent: 100 }]);
  expect(code).toBe(0);
});
