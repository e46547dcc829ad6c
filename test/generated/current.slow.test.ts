import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sampleWhere } from '../support/sample.ts';
import { SLOW_FILES } from './catalog.ts';
import { READY_MAP_FILE } from './ready-map.ts';
import { ZAB_BUGS_FILE } from './zab-bugs.ts';

/**
 * The plot takes a whole experiment from a page of the manual that CI doesn't follow either. In CI,
 * test/spec/bugs.slow.test.ts checks the bugs' file, because it plays the same runs, and
 * test/experiment/outages.slow.test.ts checks a sample of the map.
 */
const LEFT_TO_FULL_RUN = ['docs/images/outage.svg', ZAB_BUGS_FILE, READY_MAP_FILE];

test.for(sampleWhere(Object.entries(SLOW_FILES), ([path]) => !LEFT_TO_FULL_RUN.includes(path)))(
  '%s is current',
  async ([path, generate]) => {
    expect(readFileSync(path, 'utf8'), 'run `npm run generate`').toBe(await generate());
  },
);
