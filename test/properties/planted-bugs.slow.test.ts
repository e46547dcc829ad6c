// A hunt has no expectations, so it can find a bug only if an invariant sees the harm.

import { expect, test } from 'vitest';
import { readPlantedBugs } from '../../scripts/planted-bugs/planted-bug.ts';
import { importWithPlantedBugs } from '../../scripts/planted-bugs/switchable-build.ts';
import { harmLevelOf } from '../../src/search/hunt/harm-level.ts';
import type * as HuntedScenario from '../support/hunted-scenario.ts';

const entry = new URL('../support/hunted-scenario.ts', import.meta.url);
const { withPlantedBug, runWithHuntedInvariants } = await importWithPlantedBugs<typeof HuntedScenario>(entry);

function violationsWith(id: string, scenario: string) {
  return withPlantedBug(id, () => runWithHuntedInvariants(scenario)).unexpected.flatMap(({ violation }) => violation ?? []);
}

test.for(readPlantedBugs())("$id: its scenario violates one of a hunt's invariants, or its file says why none can see it", (bug) => {
  expect(runWithHuntedInvariants(bug.scenario)).toMatchObject({ ok: true, unexpected: [] });
  expect(violationsWith(bug.id, bug.scenario).length > 0).toBe(bug.undetectable === undefined);
});

test.for([
  ['u04', 'I-RULE', 'step-down', 'rule'],
  ['u05', 'I-STUCK', 'locked-out', 'state'],
  ['u16', 'I-WLOST', 'watch', 'client'],
  ['u19', 'I-REF', 'forgotten', 'loss'],
  ['u20', 'I-CAUSE', 'refused', 'outage'],
  ['u22', 'I-REF', 'stale-after-sync', 'client'],
  ['u30', 'I-CAUSE', 'gave-up', 'outage'],
  ['stale-container', 'I-REF', 'deleted', 'loss'],
] as const)('%s violates %s (%s), and its harm is "%s"', ([id, property, kind, harm]) => {
  const violations = readPlantedBugs([id]).flatMap(({ scenario }) => violationsWith(id, scenario));
  expect(violations).toMatchObject([{ property, kind }]);
  expect(violations.map(harmLevelOf)).toEqual([harm]);
});
