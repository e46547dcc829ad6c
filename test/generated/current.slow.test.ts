import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sampleWhere } from '../support/sample.ts';
import { SLOW_FILES } from './catalog.ts';
import { ZAB_BUGS_FILE } from './zab-bugs.ts';

/**
 * The plot takes a whole experiment from a page of the manual that CI doesn't follow either. In CI,
 * test/spec/bugs.slow.test.ts checks the other file, because it plays the same runs.
 */
const LEFT_TO_FULL_RUN = ['docs/images/outage.svg', ZAB_BUGS_FILE];

test.for(sampleWhere(Object.entries(SLOW_FILES), ([path]) => !LEFT_TO_FULL_RUN.includes(path)))(
  '%s is current',
  async ([path, generate]) => {
    expect(readFileSync(path, 'utf8'), 'run `npm run generate`').toBe(await generate());
  },
);
