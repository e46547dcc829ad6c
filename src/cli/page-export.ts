/** `zablab page --out`: copies the built web UI into a directory, where it replaces only an earlier export. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import { OUTPUT_FORMATS, type OutputFormat, ownFormat } from './io/output-formats.ts';
import { assertWritable, ensureWritableDirectory, writeOutput, type Output } from './io/output.ts';
import type { Terminal } from './io/terminal.ts';

const INDEX = 'index.html';

const indexIn = (folder: string): Output => ({
  flag: '--out',
  path: join(folder, INDEX),
  format: OUTPUT_FORMATS.page,
});

/** Creates the folder. Throws InputError if it holds another site. */
export function prepareExportFolder(folder: string): void {
  ensureWritableDirectory('--out', folder);
  assertWritable(indexIn(folder));
}

/** Throws InputError before it writes anything if one of the user's files is in the way. */
export function exportPage(built: string, folder: string, html: string, terminal: Terminal): void {
  const index = indexIn(folder);
  const holdsExport = existsSync(index.path) && readFileSync(index.path, 'utf8').trim() !== '';
  const files = listFiles(built, '')
    .filter((name) => name !== INDEX)
    .map((name) => {
      const content = readFileSync(join(built, name));
      return { flag: '--out', path: join(folder, name), format: exportedFile(content, holdsExport), content };
    });

  for (const file of files) if (existsSync(file.path)) assertWritable(file);
  for (const file of files) {
    ensureWritableDirectory('--out', dirname(file.path));
    writeOutput(file, file.content, terminal);
  }

  // An earlier export keeps working until the files that the new one needs are there.
  writeOutput(index, html, terminal);
}

function exportedFile(content: Buffer, holdsExport: boolean): OutputFormat {
  const isOwn = (start: string, path: string): boolean => {
    // An export that failed has left files, but no index.
    if (!holdsExport) return readFileSync(path).equals(content);

    // A site's repository often gets a LICENSE or NOTICE of its own.
    return extname(path) !== '' || firstLine(start) === firstLine(content.toString());
  };
  return ownFormat('from an export of the web UI', isOwn);
}

const firstLine = (text: string): string => text.trim().split(/\r?\n/, 1).join('');

function listFiles(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? listFiles(root, join(folder, entry.name)) : join(folder, entry.name),
  );
}
