import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { inject } from 'vitest';
import { newFolder } from './folder.ts';

/**
 * Builds these of Vite's modes into `dist`, or all of them. It skips those that are current, and waits if another
 * process is building.
 */
export function buildPackage(...modes: readonly ('production' | 'classic' | 'cjs')[]): void {
  execFileSync(process.execPath, ['scripts/build.mjs', ...modes], { stdio: 'pipe' });
}

/** Builds and packs Zablab, unpacks it into the project's node_modules, and returns its folder. */
export function unpackPackage(project: string): string {
  const root = join(project, 'node_modules', 'zablab');
  mkdirSync(root, { recursive: true });
  execFileSync('tar', ['-xzf', packOnce(), '-C', root, '--strip-components=1']);
  return root;
}

/** Returns the tarball that the files of this test run share. */
function packOnce(): string {
  const tarball = join(inject('scratch'), 'zablab.tgz');
  if (existsSync(tarball)) return tarball;

  buildPackage();
  const folder = newFolder();
  const name = execFileSync('npm', ['pack', '--ignore-scripts', '--silent', '--pack-destination', folder], {
    encoding: 'utf8',
  });

  // The rename keeps other test processes from reading half a file.
  renameSync(join(folder, name.trim()), tarball);
  return tarball;
}
