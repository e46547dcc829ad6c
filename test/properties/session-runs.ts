// What session-promises.slow.test.ts builds with its deliberate breaks.

import { notesOf } from '../../src/actions/note.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun, runToEnd } from '../../src/simulation/run-scenario.ts';

export { makeSeedRunner } from '../../src/search/hunt/campaign.ts';
export { tellMinimized } from '../explain/minimized-story.ts';
export { runWithHuntedInvariants } from '../support/hunted-scenario.ts';

/** Returns the run's violated invariants, and the last time of each type of note. */
export function runWithTimes(text: string) {
  const times = new Map<string, number>();
  const { properties } = runToEnd(openRun(parseScenario(text, 'scenario')), ({ world: { record } }) => {
    for (const { type } of notesOf(record)) times.set(type, record.at);
  });
  return { violated: properties.flatMap(({ violation }) => violation?.property ?? []), times };
}
