// Another checkout for `--against`.

import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { newFolder } from './folder.ts';

interface Edited {
  readonly folder: string;
  readonly file: string;
  readonly line: number;
}

/** Copies this build with a one-line bug. Editing the bundle along with the source saves a rebuild. */
export function buildWith(name: string, right: string, wrong: string): Edited {
  const [folder, file] = [newFolder(), `src/zookeeper/${name}`];
  for (const path of ['package.json', 'src/cli/zablab.mjs', 'src/zookeeper', 'dist/cli']) {
    cpSync(path, join(folder, path), { recursive: true });
  }

  const engine = readdirSync('dist/cli').find((each) => /^engine-.*\.js$/.test(each));
  for (const path of [file, `dist/cli/${engine}`]) {
    const pieces = readFileSync(path, 'utf8').split(right);
    expect(pieces, `${right} in ${path}`).toHaveLength(2);
    writeFileSync(join(folder, path), pieces.join(wrong));
  }

  const lines = readFileSync(file, 'utf8').split('\n');
  return { folder, file, line: lines.findIndex((text) => text.includes(right)) + 1 };
}
