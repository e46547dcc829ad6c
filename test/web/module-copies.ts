// Loads fresh copies of modules with globals of their own, as a page load does, so that tests change nothing in their
// process.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { transform } from 'sucrase';

const compiled = new Map<string, Function>();

/** Returns a function that loads a module by its path. Those in `shared` aren't copied. */
export function moduleLoader(
  shared: Readonly<Record<string, object>>,
  globals: Record<string, unknown>,
): (path: string) => object {
  const loaded = new Map<string, object>();
  const load = (path: string): object => {
    if (path in shared) return shared[path]!;

    if (!loaded.has(path)) {
      loaded.set(path, {});
      compile(path, Object.keys(globals))(
        loaded.get(path),
        (name: string) => load(resolve(path, name)),
        ...Object.values(globals),
      );
    }
    return loaded.get(path)!;
  };
  return load;
}

/** Imports whatever the copied modules can reach that isn't copied or `given`. */
export async function importShared(
  entries: readonly string[],
  copied: RegExp,
  given: Record<string, object>,
): Promise<Record<string, object>> {
  const shared = { ...given };
  const paths = new Set(entries);
  for (const path of paths) {
    if (path in shared) continue;

    if (copied.test(path)) {
      for (const [, name] of toCommonJs(path).matchAll(/require\('([^']+)'\)/g)) paths.add(resolve(path, name!));
    } else {
      const address = /^(src|web|scenarios)\//.test(path) ? `${pathToFileURL('.').href}/${path}` : path;
      shared[path] = { __esModule: true, ...(await import(address)) };
    }
  }
  return shared;
}

const resolve = (from: string, name: string): string =>
  name.startsWith('.') ? posix.join(posix.dirname(from), name) : name;

function toCommonJs(path: string): string {
  const source = readFileSync(path, 'utf8').replaceAll('import.meta.url', JSON.stringify(pathToFileURL(path)));
  return transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true }).code;
}

function compile(path: string, globals: readonly string[]): Function {
  const key = [path, ...globals].join();
  if (!compiled.has(key)) {
    compiled.set(key, compileFunction(toCommonJs(path), ['exports', 'require', ...globals], { filename: path }));
  }
  return compiled.get(key)!;
}
