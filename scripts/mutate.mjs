// Starts the mutation testing tool. Vite loads it, because Node 20 can't run TypeScript.

import { fileURLToPath } from 'node:url';
import { runnerImport } from 'vite';

await runnerImport(fileURLToPath(new URL('mutation-testing/main.ts', import.meta.url)));
