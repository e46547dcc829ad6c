/** Brings a checkout's builds up to date. An installed package or a read-only checkout has finished ones. */

import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { join } from 'node:path';
import { InputError } from '../scenario/input-error.ts';
import { packageFolder } from './package-root.ts';

const BUILD_SCRIPT = join(packageFolder, 'scripts', 'build.mjs');

/** Whether this is a clone, whose source the user may have edited. */
export function isCheckout(): boolean {
  return existsSync(BUILD_SCRIPT);
}

/** `modes` are Vite's. */
export function buildInCheckout(command: string, ...modes: readonly ('production' | 'classic')[]): void {
  // Tests run the sources, and mustn't replace a build that other tests are using.
  if (import.meta.url.endsWith('.ts') || !isCheckout() || !isWritable(packageFolder)) return;
  if (spawnSync(process.execPath, [BUILD_SCRIPT, ...modes], { stdio: ['ignore', 2, 2] }).status !== 0) {
    throw new InputError({ file: command, line: 0, column: 0 }, 'the build failed. See its messages above.');
  }
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
