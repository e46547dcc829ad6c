// `npm run generate`. Arguments limit it to the paths that contain one of them.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { QUICK_FILES, SLOW_FILES } from './catalog.ts';
import { TRANSCRIPT_FILES } from './transcripts.ts';

const wanted = process.argv.slice(2);
const files = Object.entries({ ...QUICK_FILES, ...SLOW_FILES, ...TRANSCRIPT_FILES }).filter(
  ([path]) => wanted.length === 0 || wanted.some((part) => path.includes(part)),
);

const unknown = wanted.find((part) => !files.some(([path]) => path.includes(part)));
if (unknown !== undefined) {
  console.error(`No generated file has "${unknown}" in its path. See test/generated/catalog.ts.`);
  process.exit(2);
}

let changed = 0;
for (const [path, generate] of files) {
  const text = await generate();
  // An untouched file keeps the builds current.
  if (existsSync(path) && readFileSync(path, 'utf8') === text) continue;

  writeFileSync(path, text);
  changed += 1;
  console.log(`Updated ${path}`);
}
console.log(`${changed} of ${files.length} generated files changed.`);
