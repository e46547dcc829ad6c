// Random sequences of commands on every kind of run. With all seeds, there are a thousand.

import { test } from 'vitest';
import { repeats } from '../../support/sample.ts';
import { SUBJECTS } from './commands.ts';
import { checkSequences } from './properties.ts';

const COSTLY = ['bugs', 'applications'];

test.each(Object.keys(SUBJECTS) as (keyof typeof SUBJECTS)[])('on %s, hurrying and round trips change nothing', (subject) =>
  checkSequences(subject, COSTLY.includes(subject) ? repeats(80, 3) : repeats(210, 4)),
);
