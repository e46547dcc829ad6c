import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SLOW_FILES } from './catalog.ts';
import { longBecause } from '../support/long-test.ts';

test.for(Object.entries(SLOW_FILES))(
  '%s is current',
  longBecause('it runs the scenarios that the file describes'),
  async ([path, generate]) => {
    expect(readFileSync(path, 'utf8'), 'run `npm run generate`').toBe(await generate());
  },
);
