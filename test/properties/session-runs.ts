// What session-promises.slow.test.ts builds with its deliberate breaks.

import { notesOf } from '../../src/actions/note.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { makeSeedRunner } from '../../src/search/hunt/campaign.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { tellMinimized } from '../explain/minimized-story.ts';
import { runWithHuntedInvariants } from '../support/hunted-scenario.ts';

/** Returns the run's violated invariants, and the last time of each type of note. */
function runWithTimes(text: string) {
  const times = new Map<string, number>();
  const { properties } = runToEnd(openRun(parseScenario(text, 'scenario')), ({ world: { record } }) => {
    for (const { type } of notesOf(record)) times.set(type, record.at);
  });
  return { violated: properties.flatMap(({ violation }) => violation?.property ?? []), times };
}

export const RUNNERS = { makeSeedRunner, runWithHuntedInvariants, runWithTimes, tellMinimized };
