// Global setup of Vitest. Runs once before all tests, outside their workers.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { findChromium } from '../browser/chromium.ts';
import { clientWishes } from '../clients/tools.ts';
import { redisWish } from '../queue/redis-server.ts';
import { installWhereAsked } from './debian.ts';

/** Creates the temporary folder and installs missing tools. Returns the teardown function. */
export function setup({ provide }: TestProject): () => void {
  const scratch = mkdtempSync(join(tmpdir(), 'zablab-tests-'));
  provide('scratch', scratch);
  installWhereAsked([{ tool: findChromium(), packages: ['chromium-headless-shell'] }, ...clientWishes(), redisWish()]);
  return () => rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
}
