import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { repositoryFiles } from '../tidy/repository.ts';
import { NOTICE, QUICK_FILES, SLOW_FILES } from './catalog.ts';
import { TRANSCRIPT_FILES } from './transcripts.ts';

/** These need long searches: `npm run spec -- runs` and `zablab bench all-bugs`. */
const MADE_ELSEWHERE = ['src/cli/operate/hunt-results.generated.json', 'web/pages/zab/runs.generated.json'];

test.for(Object.entries(QUICK_FILES))('%s is current', async ([path, generate]) => {
  expect(readFileSync(path, 'utf8'), 'run `npm run generate`').toBe(await generate());
});

test('every file that looks generated has a generator', () => {
  const looksGenerated = (path: string): boolean =>
    path.endsWith('.generated.json') ||
    (/^docs.*\.(md|svg)$/.test(path) && existsSync(path) && readFileSync(path, 'utf8').startsWith(NOTICE));
  const others = repositoryFiles().filter(
    (path) => looksGenerated(path) && !(path in QUICK_FILES || path in SLOW_FILES),
  );
  expect(others.toSorted()).toEqual(MADE_ELSEWHERE);
});

test("`npm run generate` writes every scenario's transcript and every lesson's answers", async () => {
  const golden = repositoryFiles().filter((path) => /^test\/(scenario\/golden|golden\/lessons)\//.test(path));
  expect(Object.keys(TRANSCRIPT_FILES).toSorted()).toEqual(golden.toSorted());
  for (const path of ['test/scenario/golden/failures/leader-crash.txt', 'test/golden/lessons/02-one-two-done.txt']) {
    expect(await TRANSCRIPT_FILES[path]!()).toBe(readFileSync(path, 'utf8'));
  }
});
