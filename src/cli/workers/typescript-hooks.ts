/**
 * Module hooks that let Node import TypeScript, which some supported versions cannot do themselves. Node 20 loads this
 * file in a separate thread.
 */

import { readFileSync } from 'node:fs';
import type { LoadHook } from 'node:module';
import { fileURLToPath } from 'node:url';
import { stripTypes } from '../../library/sandbox/strip-types.ts';
import { decodeLeniently } from '../../scenario/share/decode-text.ts';

export const load: LoadHook = (url, context, next) => {
  const path = url.startsWith('file:') ? fileURLToPath(url) : null;
  if (path === null || !/\.m?ts$/.test(path)) return next(url, context);
  return { format: 'module', source: stripTypes(decodeLeniently(readFileSync(path)), path), shortCircuit: true };
};
