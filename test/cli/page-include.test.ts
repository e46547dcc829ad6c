// `zablab page --include` puts a directory of lessons and labs into the site.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { addToPage, readIncluded } from '../../src/cli/page-include.ts';
import type { Terminal } from '../../src/cli/io/terminal.ts';

const root = mkdtempSync(join(tmpdir(), 'zablab-include-'));
afterAll(() => rmSync(root, { recursive: true }));

const LESSON = 'name: Mine\nbeats: [{ say: "</script> costs $& more." }]\n';
const terminal = { err: () => undefined } as unknown as Terminal;

function directoryWith(files: Readonly<Record<string, string>>): string {
  const directory = mkdtempSync(join(root, 'course-'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  return directory;
}

test('the page carries the lessons as they are, and labs without their hidden scenarios', async () => {
  const directory = directoryWith({
    'week-1/mine.yaml': LESSON,
    'my-vote/lab.yaml': 'extends: vote\n',
    'my-vote/hidden-start.yaml': 'name: Unseen\nscript: [{ until: all serving }]\n',
    'my-vote/solution.ts': '// Unseen',
  });
  const html = addToPage(readFileSync('index.html', 'utf8'), await readIncluded(directory, terminal));
  const carried = (id: string): Record<string, object> => JSON.parse(new RegExp(`id="${id}">(.*?)</script>`).exec(html)![1]!);
  expect(carried('zablab-scenarios')).toEqual({ mine: LESSON });
  const files = Object.keys(carried('zablab-labs')['my-vote']!);
  expect(files).toContain('handout.md');
  expect(files.filter((name) => /hidden|solution/.test(name))).toEqual([]);
  expect(html).not.toContain('Unseen');
});

test.for([
  [{ 'notes.txt': '' }, 'has no lessons'],
  [{ 'a/mine.yaml': LESSON, 'b/mine.yml': LESSON }, '"mine" appears twice'],
  [
    { 'a.yaml': 'name: x\nbeats: [{ say: x, experiment: { name: own/b } }]' },
    `step 1 of "a" can't be shown: there's no experiment "own/b"`,
  ],
  [{ 'bad.yaml': 'name: x\nbeats: [{ say: x, until: s9 is down }]' }, 'bad.yaml:2'],
] as const)('it refuses %j', async ([files, message]) => {
  await expect(readIncluded(directoryWith(files), terminal)).rejects.toThrow(message);
});

test('it names the files that it skips', async () => {
  const said: string[] = [];
  const directory = directoryWith({ 'mine.YAML': LESSON, 'other.yaml.txt': LESSON, '.DS_Store': '' });
  const { scenarios } = await readIncluded(directory, { err: (text: string) => said.push(text) } as unknown as Terminal);
  expect([...scenarios.keys()]).toEqual(['mine']);
  expect(said.at(-1)).toMatch(/^skipped other\.yaml\.txt, because/);
});
