// What the fingerprints of the solutions in this directory recognize.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { builtInLabs, requireLab } from '../../src/cli/lab/lab-directory.ts';
import { findPublishedCopies, hashSequences, LONG_LABS, RESEMBLANCE_MIN_PERCENT } from '../../src/cli/lab/published.ts';
import { stripTypes } from '../../src/library/sandbox/strip-types.ts';
import { fingerprint, HASHES_MAX, SOLUTIONS } from '../generated/fingerprints.ts';
import { solutionOf } from './solutions.ts';

const percentOf = (lab: string, source: string): number =>
  findPublishedCopies([{ lab: requireLab(lab, 'test'), student: 'ann', file: '', source }])[0]?.percent ?? 0;

test.for(builtInLabs())('a copied solution of $id is flagged, and its starters are not', ({ id, files }) => {
  for (const source of SOLUTIONS[id]!) expect(percentOf(id, source.replaceAll('\n', '\r\n'))).toBe(100);
  for (const [name, text] of Object.entries(files)) if (name.startsWith('starter')) expect(percentOf(id, text)).toBe(0);
});

test.for(LONG_LABS)('new names, no types, and added code hide no copy of %s', (lab) => {
  const renamed = stripTypes(solutionOf(lab), 'a.ts').replaceAll(/\b(\w*[a-z][A-Z]\w*|term|zk|log|root)\b/g, 'my_$1');
  expect(percentOf(lab, `${renamed}\n${solutionOf('vote')}`)).toBeGreaterThan(90);
});

test("solutions that share only some code aren't taken for each other", () => {
  const programs = SOLUTIONS['log']!;
  const files = readdirSync('src/kernel').filter((file) => file.endsWith('.ts'));
  const unrelated = files.map((file) => readFileSync(`src/kernel/${file}`, 'utf8'));
  for (const one of programs) {
    for (const other of [...programs.filter((each) => each !== one), unrelated.join('')]) {
      const hashes = new Set(hashSequences(other));
      expect(fingerprint('log', one).filter((hash) => hashes.has(hash)).length / HASHES_MAX).toBeLessThan(
        RESEMBLANCE_MIN_PERCENT / 100,
      );
    }
  }
});

test.for(readdirSync('test/lab/independent'))("%s, which was written from the handout alone, isn't flagged", (file) => {
  expect(percentOf(file.split('-')[0]!, readFileSync(`test/lab/independent/${file}`, 'utf8'))).toBe(0);
});

test.for(['vote', 'order', 'sync'])("the published code of %s under the starter's heading isn't flagged", (lab) => {
  const [heading = ''] = requireLab(lab, 'test').files['starter.ts']!.split('\n');
  expect(percentOf(lab, solutionOf(lab).replace(/.*/, heading))).toBe(0);
});
