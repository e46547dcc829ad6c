// Starts Git and Vitest for the scripts in this folder.

import { spawnSync } from 'node:child_process';

/** Returns Git's output, or null if it fails, as it does in a downloaded ZIP. */
export function git(...args: string[]): string | null {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: Infinity });
  return status === 0 ? stdout : null;
}

/** Returns the paths that a Git command prints. */
export function gitPaths(command: string, ...args: string[]): string[] {
  return (git(command, '-z', ...args) ?? '').split('\0').filter((path) => path !== '');
}

export const listUntracked = (): string[] => gitPaths('ls-files', '--others', '--exclude-standard');

export const INTERRUPTED = 130;

/** Returns Vitest's exit code. */
export function runVitest(args: readonly string[], env: Readonly<Record<string, string>> = {}): number {
  const { status } = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...args], {
    stdio: 'inherit',
    env: { ...process.env, ...env },
  });
  return status ?? INTERRUPTED;
}
