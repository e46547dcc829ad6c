import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SLOW_FILES } from './catalog.ts';

test.for(Object.entries(SLOW_FILES))('%s is current', async ([path, generate]) => {
  expect(readFileSync(path, 'utf8'), 'run `npm run generate`').toBe(await generate());
});
