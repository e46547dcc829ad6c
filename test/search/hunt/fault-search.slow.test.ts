// Finds a future in which the open run goes wrong, and the clicks that lead there.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { startFaultSearch } from '../../../src/search/hunt/fault-search.ts';
import { applyFaultSearchResult } from '../../../web/worker/apply-fault-search.ts';
import { branchInfo } from '../../../web/worker/branches.ts';
import { frameAt } from '../../../web/worker/frame.ts';
import { openSession } from '../../../web/worker/perform-action.ts';
import { repeats } from '../../support/sample.ts';
import { NOTHING } from '../../web/moment.ts';

const FILE = 'scenarios/basics/first-steps.yaml';
const text = readFileSync(FILE, 'utf8');
const EVENT = 700;

test(
  'with a bug enabled, the search finds a few clicks that make the current run violate an invariant',
  { tags: ['release'] },
  () => {
    const mutations = ['commit-with-minority'];
    const { search, steps } = startFaultSearch(parseScenario(text, FILE), { mutations }, EVENT);
    while (search.found === null && search.tries < 200) steps.next();

    // Stop opens the run as it is before minimizing.
    const early = search.found!;
    const stopped = openSession({
      text,
      file: FILE,
      overrides: { mutations },
      clicks: early.clicks,
      event: early.event,
    });
    expect(frameAt(stopped, NOTHING).invariants.first).toMatchObject({ id: early.property, event: early.event });

    expect([...steps].length).toBeGreaterThan(0);
    const { property, event, clicks } = search.found!;
    expect(clicks.length).toBeLessThanOrEqual(12);
    for (const { after } of clicks) expect(after).toBeGreaterThanOrEqual(EVENT);
    const session = openSession({ text, file: FILE, overrides: { mutations }, clicks, event });
    expect(frameAt(session, NOTHING).invariants.first).toMatchObject({ id: property, event });

    // If the session has already run further, the found future becomes a new branch, and the existing one stays.
    const open = openSession({ text, file: FILE, overrides: { mutations }, event: EVENT + 100 });
    applyFaultSearchResult(open, { event: EVENT, clicks, until: event }, () => {});
    expect(frameAt(open, NOTHING).invariants.first).toMatchObject({ id: property, event });
    expect(branchInfo(open).branches.map(({ from, events }) => [from, events])).toEqual([
      [0, EVENT + 100],
      [EVENT, event],
    ]);
  },
);

test('without a bug, the search finds no violation', () => {
  const { search, steps } = startFaultSearch(parseScenario(text, FILE), {}, EVENT);
  while (search.tries < repeats(12, 3)) steps.next();
  expect(search.found).toBeNull();
});
