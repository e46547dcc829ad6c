// Repeats one quick trial of each kind on Debian's ZooKeeper. `npm run evidence -- --all` repeats them all.

import { expect, test } from 'vitest';
import { findMutation } from '../../../src/mutations/catalog.ts';
import { bugEvidenceOf } from '../../../src/text/bugs/evidence.ts';
import { findReference } from '../../conformance/reference.ts';
import { suite } from '../../support/suites.ts';
import { findKazoo } from '../clients/tools.ts';
import { findRelease, runTrial } from './run-trial.ts';
import { TRIALS } from './trials.ts';

async function repeatTrial(id: string): Promise<void> {
  const bug = findMutation(id)!;
  const { release, outcome, output } = await runTrial(bug, TRIALS[id]!, findRelease());

  expect(outcome, output.join('\n')).toBe('shown');
  expect(bugEvidenceOf(bug).reproducedOn).toContain(release);
}

suite('real server among simulated ones', findReference(), () => {
  test("a scenario's saved verdict holds", { tags: ['release'] }, () => repeatTrial('ZOOKEEPER-4466'));

  suite('kazoo', findKazoo(), () => {
    test("a script's saved verdict holds", { tags: ['release'] }, () => repeatTrial('ZOOKEEPER-4655'));
  });
});
