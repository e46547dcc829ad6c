// The test tiers. A file's path decides its tier, so every test belongs to exactly one.

import { readdirSync } from 'node:fs';

export const TIERS = {
  lint: 'rules for the source, the manual, and generated files',
  quick: "examples, every scenario's transcript, and the pinned hashes",
  downloads: 'the limits on what the web UI downloads',
  slow: 'hunts, labs, long random runs, and most commands',
  browser: 'the web UI in Chromium',
  real: 'real ZooKeeper servers and clients, Patroni, Redis, Firefox, and WebKit',
} as const;

export type Tier = keyof typeof TIERS;

/** How long a test waits for a browser or another process. */
export const WAIT_MS = 120_000;

/** These read the repository instead of running the product, so `npm run lint:all` runs them. */
const STATIC_CHECKS = /^test\/(tidy[./]|facts\.test\.ts$|generated\/current\.test\.ts$)/;

/** Returns the paths of the files in `test` that have this ending. */
export function listTestFiles(ending = '.test.ts'): string[] {
  const names = readdirSync('test', { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith(ending)).map((name) => `test/${name.replaceAll('\\', '/')}`);
}

export function tierOf(path: string): Tier {
  if (STATIC_CHECKS.test(path)) return 'lint';
  if (path === 'test/browser/downloads.test.ts') return 'downloads';
  if (path.startsWith('test/browser/')) return 'browser';
  if (path.startsWith('test/real/') || path.endsWith('.real.test.ts')) return 'real';
  return path.endsWith('.slow.test.ts') ? 'slow' : 'quick';
}

/** Returns the tiers that a Vitest mode selects: a list such as `slow,real`, or otherwise all of them. */
export function tiersOfMode(mode: string): Tier[] {
  const all = Object.keys(TIERS) as Tier[];
  const named = all.filter((tier) => mode.split(',').includes(tier));
  return named.length > 0 ? named : all;
}

/** Returns the lines that name the tiers a run left out. */
export function leftOutLines(ran: readonly Tier[]): string[] {
  const left = tiersOfMode('all').filter((tier) => !ran.includes(tier));
  if (left.length === 0) return [];
  return ['Left out of this run (`.ci/run` runs every tier):', ...left.map((tier) => `  ${tier}: ${TIERS[tier]}`)];
}
