import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { VERSION } from '../../src/base/version.ts';

test('VERSION in src/base/version.ts is the version in package.json', () => {
  expect(VERSION).toBe(manifest.version);
});
