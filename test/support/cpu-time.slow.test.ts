import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { cpuSeconds, MEASURES_CHILDREN } from './cpu-time.ts';

const BURN = 'while (process.cpuUsage().user < 3e5); console.log(); process.stdin.resume();';

test("on Linux, a grandchild's time counts while it runs, and after it has ended", async () => {
  const start = cpuSeconds();
  const expectedSeconds = MEASURES_CHILDREN ? 0.25 : 0;
  const shell = spawn('sh', ['-c', '"$0" -e "$1"; true', process.execPath, BURN]);

  await once(shell.stdout, 'data');
  expect(cpuSeconds() - start).toBeGreaterThan(expectedSeconds);

  shell.stdin.end();
  await once(shell, 'close');
  expect(cpuSeconds() - start).toBeGreaterThan(expectedSeconds);
});
