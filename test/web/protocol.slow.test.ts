// The Protocol pane's queries.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { describeStep, type Firing } from '../../src/spec/firing.ts';
import { openRefinement, refineEvent } from '../../src/spec/refinement.ts';
import { describeLoggedStep, logSteps, makeStepLog } from '../../src/spec/step-log.ts';
import { findNextFiring, protocolAt } from '../../web/worker/protocol/steps.ts';
import { goTo } from '../../web/worker/session.ts';
import { sessionAt } from './moment.ts';

test('the pane shows the broken condition from its event on, and the earlier steps after a rewind', () => {
  const session = sessionAt('bugs/zookeeper-4643', 800);
  expect(protocolAt(session)).toMatchObject({
    isDone: true,
    event: 713,
    firings: [{ call: 's1 adoptEpoch(epoch 2)' }],
    end: { type: 'broken' },
  });

  goTo(session, 700);
  const { event, firings, end } = protocolAt(session);
  expect([event, firings.map(({ rule }) => rule), end]).toEqual([
    693,
    ['promise', 'chooseHistory', 'sendHistory'],
    null,
  ]);
});

test("a rule's next firing is found in the past and in the preview, and is null after the last one", () => {
  const early = sessionAt('failures/leader-crash', 1);
  const first = findNextFiring(early, 'establish').event!;
  const late = sessionAt('failures/leader-crash', first);
  expect(protocolAt(late)).toMatchObject({ event: first, firings: [{ call: 's3 establish(epoch 1)' }] });
  const second = findNextFiring(late, 'establish').event!;
  const last = sessionAt('failures/leader-crash', second);
  expect(protocolAt(last).firings).toMatchObject([{ call: 's2 establish(epoch 2)' }]);
  expect(findNextFiring(last, 'establish')).toEqual({ isDone: true, cursor: second, event: null });
  goTo(last, 5);
  expect(findNextFiring(last, 'establish').event).toBe(first);
});

test('a logged step is described with the values that it saw, across checkpoints and an added server', () => {
  const writes = Array.from({ length: 25 }, (_, i) => `  - alice: create /n${i} x\n`).join('');
  const script = `script:\n${writes}  - add: s4\n  - wait: 2s\n  - alice: create /last x\n`;
  const run = openRun(
    parseScenario(
      `name: log\nensemble: { servers: 3, reconfigEnabled: true }\nclients: [alice]\n${script}`,
      'log.yaml',
    ),
  );

  const [log, refinement] = [makeStepLog(openRefinement(run.ensemble)), openRefinement(run.ensemble)];
  const seen: Firing[] = [];
  runToEnd(run, ({ world }) => {
    logSteps(log, world);
    refineEvent(refinement, world, (zab, step) => void seen.push(describeStep(zab, step)));
  });

  expect([refinement.end, log.checkpoints.length > 2, seen.some(({ server }) => server === 's4')]).toEqual([
    null,
    true,
    true,
  ]);

  expect(log.steps.map((_, index) => describeLoggedStep(log, index))).toEqual(seen);
});

test('accept belongs to Synchronization for a DIFF, and to Broadcast for a proposal', () => {
  const firstAccept = (phase: string) => {
    const { event } = findNextFiring(sessionAt('failures/leader-crash', 1), 'accept', phase);
    return protocolAt(sessionAt('failures/leader-crash', event!)).firings.find(({ rule }) => rule === 'accept')?.call;
  };
  expect(firstAccept('Broadcast')).toContain('accept(1.1)');
  expect(firstAccept('Synchronization')).toBe('s3 accept(2.1)');
});
