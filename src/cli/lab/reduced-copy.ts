/**
 * The copy of Zablab in a student's directory. It keeps the command, the library, the manual's text, and the web UI
 * that the handouts link to. Whatever it leaves out says so when it's needed.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as z from 'zod/mini';
import { packageFolder } from '../package-root.ts';

const OMITTED = ['docs/animations', 'docs/images', 'dist/web/pictures', 'dist/web/without-server', 'dist/cjs'];

/** Files that npm packs although `files` in package.json doesn't list them. */
const ALWAYS_PACKED = ['package.json', 'README.md', 'LICENSE'];

const NOTICE_FILE = 'dist/LAB-COPY.txt';
const SUBJECT = 'This copy of Zablab came with a lab, and has';
const ADVICE = 'install the full package (see docs/installation.md in node_modules/zablab)';

export const REDUCED_EXPORT_WARNING = `${SUBJECT} no pictures and no offline site, so the export works only on a web server. To get both, ${ADVICE}.`;
const NO_COMMON_JS = `${SUBJECT} no CommonJS build. Use \`import\` instead of \`require\`, or ${ADVICE}.`;
const NO_OFFLINE_SITE = `${SUBJECT} no offline site. Run \`npx zablab page\` in the lab's directory, or ${ADVICE}.`;

const REFUSING_MODULE = `throw new Error(${JSON.stringify(NO_COMMON_JS)});\n`;

const STAND_INS: Readonly<Record<string, string>> = {
  [NOTICE_FILE]: `${SUBJECT} no pictures, no CommonJS build, and no offline site. To get them, ${ADVICE}.\n`,
  'dist/cjs/index.cjs': REFUSING_MODULE,
  'dist/cjs/gateway.cjs': REFUSING_MODULE,
  'dist/cjs/node.cjs': REFUSING_MODULE,
  'dist/web/without-server/page.css': '',
  'dist/web/without-server/page.js': `document.getElementById('root').textContent = ${JSON.stringify(NO_OFFLINE_SITE)};\n`,
};

const manifestSchema = z.object({ files: z.array(z.string()) });

/** Whether the running Zablab is such a copy. */
export function isReducedCopy(): boolean {
  return existsSync(join(packageFolder, NOTICE_FILE));
}

/** Writes the copy's files into the empty directory `target`, ready for `npm pack`. */
export function writeReducedCopy(target: string): void {
  const { files } = manifestSchema.parse(JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8')));
  for (const path of [...ALWAYS_PACKED, ...files]) copy(path, target);
  for (const [path, text] of Object.entries(STAND_INS)) write(join(target, path), text);
}

/** Unlike cpSync, this doesn't copy permissions, which would keep the stand-ins out of a read-only package's copy. */
function copy(path: string, target: string): void {
  const source = join(packageFolder, path);
  const stat = statSync(source, { throwIfNoEntry: false });
  if (stat === undefined || OMITTED.includes(path)) return;
  if (!stat.isDirectory()) return write(join(target, path), readFileSync(source));

  // In a checkout, hidden entries are the builds' locks and unfinished output.
  const names = readdirSync(source).filter((name) => !name.startsWith('.'));
  for (const name of names) copy(`${path}/${name}`, target);
}

function write(file: string, content: string | Uint8Array): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}
