// Random sequences of commands on every kind of run. With all seeds, there are a thousand.

import { test } from 'vitest';
import { repeats } from '../../support/sample.ts';
import type { SUBJECTS } from './commands.ts';
import { checkSequences } from './properties.ts';

type Subject = keyof typeof SUBJECTS;

/**
 * A single sequence on a bug takes as long as all the others together. In CI, verdicts.slow.test.ts checks a bug's
 * round trips.
 */
const SEQUENCES: Readonly<Record<Subject, number>> = {
  scripts: repeats(210, 1),
  bugs: repeats(80, 0),
  'the live ensemble': repeats(210, 2),
  applications: repeats(80, 1),
  lessons: repeats(210, 2),
  'a followed file': repeats(210, 3),
};
const TRIED = (Object.keys(SEQUENCES) as Subject[]).filter((subject) => SEQUENCES[subject] > 0);

test.for(TRIED)('on %s, hurrying and round trips change nothing', { tags: ['release'] }, (subject) =>
  checkSequences(subject, SEQUENCES[subject]),
);
