import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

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
  buildPackage();
  const tarball = execFileSync('npm', ['pack', '--ignore-scripts', '--silent', '--pack-destination', project], {
    encoding: 'utf8',
  });
  execFileSync('tar', ['-xzf', join(project, tarball.trim()), '-C', root, '--strip-components=1']);
  return root;
}
