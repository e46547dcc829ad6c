// A run in which servers outvote each other forever is stopped and reported, whichever interface runs it.

import { expect, test } from 'vitest';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { simulate } from '../../src/index.ts';
import { addCustomMutation, type CustomMutation } from '../../src/mutations/custom-mutations.ts';
import { describeViolation } from '../../src/properties/catalog.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { openBranch, extendBranch, type Session } from '../../web/worker/session.ts';

/** A faulty order: a vote wins if any single criterion is better, even if an earlier criterion is worse. */
const anyBetter = {
  id: 'mine',
  edits: [
    {
      layer: 'zab',
      set: 'voteBeats',
      to: (candidate, mine) =>
        candidate.peerEpoch > mine.peerEpoch || candidate.zxid > mine.zxid || candidate.leader > mine.leader,
    },
  ],
} as const satisfies CustomMutation;
const { id: mine } = addCustomMutation(anyBetter, 'any better', BUG_FREE_DECISIONS);

const text = `name: rivals
script:
  - until: all serving
  - kill: s3
  - wait: 3s
  - kill: all
  - start: all
  - until: all serving
`;

test.for(['fine', 'coarse'] as const)(
  '%s: an election livelock ends the run and reports which servers outvote each other',
  (mode) => {
    const run = openRun(parseScenario(text, 'x.yaml'), { mode, mutations: [mine] });
    const { ok, events, violation } = runToEnd(run);
    expect(events).toBeLessThan(30_000);
    expect(ok).toBe(false);
    expect(violation?.id).toBe('I-LIVE');
    expect(describeViolation(violation!.violation!, makeNameLookup(run.ensemble))).toMatch(
      /outvoting (each other|itself): \d+ NOTIFICATIONs have been circulating/,
    );
  },
);

test('the page stops the run when it detects an election livelock', () => {
  const run = openRun(parseScenario(text, 'x.yaml'), { mode: 'coarse', mutations: [mine] });
  const branch = openBranch(0, run, {});
  const session: Session = {
    options: {},
    recorded: null,
    isOwn: false,
    branches: [branch],
    active: 0,
    nextId: 1,
    cursor: branch.simulation,
    time: 0,
    bug: null,
    arrival: null,
    switchedFrom: null,
  };

  while (extendBranch(session, Infinity, 20_000) > 0) expect(run.ensemble.world.events).toBeLessThan(60_000);
  expect(branch.simulation.monitor.checker.circle).not.toBeNull();
});

test('the API reports an election livelock as an I-LIVE violation', async () => {
  const sim = simulate({ mutations: [anyBetter] });
  sim.crash('s3');
  await sim.advance(3000);
  for (const server of ['s1', 's2']) sim.crash(server);
  for (const server of ['s1', 's2', 's3']) sim.restart(server);
  await expect(sim.advance(60_000)).rejects.toMatchObject({ name: 'Violation', property: 'I-LIVE' });
});
