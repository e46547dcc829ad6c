import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

test('a passing run loads no explanations, hunts, or experiment reports', () => {
  const loaded = new Set(['src/cli/run/run-several.ts']);
  for (const file of loaded) {
    for (const [, path] of readFileSync(file, 'utf8').matchAll(/^import (?!type )[^;]*? from '(\.[^']*\.ts)';/gm)) {
      loaded.add(posix.join(posix.dirname(file), path!));
    }
  }
  expect(loaded).toContain('src/kernel/run.ts');
  expect(
    [...loaded].filter((file) => /^src\/(explain|search|cli\/(explain|hunt|experiment\/(execute|report)))/.test(file)),
  ).toEqual([]);
});
