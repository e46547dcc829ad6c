// Module hooks that let Node import the TypeScript and JSON files of this repository, and any file's text with `?raw`.
// Line numbers do not change, so stacks need no source maps.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const PACKAGES = join(ROOT, 'node_modules');
/**
 * Folder of converted files, named by the hash of their input. `npm ci` empties it, so a new Sucrase converts them
 * again.
 */
const CACHE = join(PACKAGES, '.cache', 'stripped');

const STRIP = { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true };
const OPTIONS = {
  '.ts': STRIP,
  '.tsx': { ...STRIP, transforms: ['typescript', 'jsx'], jsxRuntime: 'automatic', production: true },
};

export function load(url, context, next) {
  const path = url.startsWith('file:') ? fileURLToPath(url) : '';
  if (!path.startsWith(ROOT) || path.startsWith(PACKAGES)) return next(url, context);

  if (url.endsWith('?raw')) {
    return {
      format: 'module',
      source: `export default ${JSON.stringify(readFileSync(path, 'utf8'))};`,
      shortCircuit: true,
    };
  }

  const extension = extname(path);
  if (extension !== '.json' && !(extension in OPTIONS)) return next(url, context);

  const text = readFileSync(path, 'utf8');
  const source = extension === '.json' ? moduleOfJson(text) : stripped(text, OPTIONS[extension], path);
  return { format: 'module', source, shortCircuit: true };
}

/** Exports the value and each of its fields, as Vite does. */
function moduleOfJson(text) {
  const value = JSON.parse(text);
  const fields = Array.isArray(value) ? [] : Object.keys(value).filter((key) => key !== 'default');
  const named = fields.map(
    (key, at) => `const field${at} = value[${JSON.stringify(key)}]; export { field${at} as ${JSON.stringify(key)} };`,
  );
  return [`const value = JSON.parse(${JSON.stringify(text)}); export default value;`, ...named].join('\n');
}

function stripped(text, options, filePath) {
  const cached = join(CACHE, createHash('sha1').update(JSON.stringify(options)).update(text).digest('hex'));
  if (existsSync(cached)) return readFileSync(cached, 'utf8');

  const { transform } = createRequire(import.meta.url)('sucrase');
  const { code } = transform(text, { ...options, filePath });

  // The rename keeps other test processes from reading half a file.
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(`${cached}.${process.pid}`, code);
  renameSync(`${cached}.${process.pid}`, cached);
  return code;
}
