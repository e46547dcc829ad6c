// The manual's pictures that the command draws.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { blocksOf } from '../manual/blocks.ts';

export function outagePlot(): string {
  const { code } = blocksOf('docs/experiments.md').find(({ file }) => file === 'outage.yaml')!;
  return readSaved('plot.svg', 'run - --jobs 1 --plot plot.svg', code);
}

export const sequenceDiagram = (): string =>
  readSaved('report/space-time.svg', 'report ZOOKEEPER-4643 --out report --no-onset');

function readSaved(name: string, line: string, input = ''): string {
  const cwd = mkdtempSync(join(tmpdir(), 'zablab-generate-'));
  try {
    spawnSync(process.execPath, [resolve('src/cli/zablab.mjs'), ...line.split(' ')], {
      cwd,
      input,
      stdio: ['pipe', 'ignore', 'inherit'],
    });
    return readFileSync(join(cwd, name), 'utf8');
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
