// Runs Vitest with one environment variable set to 1. npm scripts can't use `NAME=1 command`, because Windows runs them
// in cmd.

import { spawnSync } from 'node:child_process';

const [name, ...rest] = process.argv.slice(2);
const options = { stdio: 'inherit', env: { ...process.env, [name]: '1' } };
process.exitCode = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...rest], options).status ?? 1;
