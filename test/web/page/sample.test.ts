// A small sample of sequences.slow.test.ts.

import { test } from 'vitest';
import { checkSequences } from './properties.ts';

test('on a few sequences of commands, hurrying and round trips change nothing', () => checkSequences('a followed file', 3));
