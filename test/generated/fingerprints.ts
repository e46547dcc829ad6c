// The fingerprints by which `lab grade` recognizes copies of the solutions in test/lab.

import { readdirSync, readFileSync } from 'node:fs';
import { builtInLabs, requireLab } from '../../src/cli/lab/lab-directory.ts';
import { hashFile, hashSequences, LONG_LABS } from '../../src/cli/lab/published.ts';
import { REPAIRED } from '../lab/repair/fixes.ts';
import { solutionOf } from '../lab/solutions.ts';

export const HASHES_MAX = 48;

const read = (path: string): string => readFileSync(`test/lab/${path}`, 'utf8');

export const SOLUTIONS: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(['happen', 'vote', 'order', 'sync', 'lock'].map((lab) => [lab, [solutionOf(lab)]])),
  repair: [REPAIRED],
  find: readdirSync('test/lab/find').map((file) => read(`find/${file}`)),
  log: ['reference.ts', 'reference.py', 'zab.ts', 'zab-phases.ts', 'paxos.ts'].map((file) => read(`log/${file}`)),
};

export function fingerprint(lab: string, source: string): string[] {
  if (!LONG_LABS.includes(lab)) return [hashFile(source)];
  const given = new Set(Object.values(requireLab(lab, 'test').files).flatMap(hashSequences));
  const own = hashSequences(source).filter((hash) => !given.has(hash));
  return own.slice(0, Math.min(HASHES_MAX, Math.ceil(own.length / 3)));
}

export function publishedFingerprints(): object {
  return Object.fromEntries(
    builtInLabs().map(({ id }) => [id, SOLUTIONS[id]!.map((source) => fingerprint(id, source).join(' '))]),
  );
}
