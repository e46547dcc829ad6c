// Every way to wait for a condition must stop at the same moment.

import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import type { Simulation } from '../../src/library/simulate-types.d.ts';
import { simulate } from '../../src/library/simulate.ts';
import { takeOver } from '../../src/node/take-over.ts';
import { parseCondition } from '../../src/scenario/condition.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseConditions } from '../../src/scenario/run-condition.ts';
import { allConditionsHold, runContextOf } from '../../src/simulation/conditions/run-conditions.ts';
import { endsWait } from '../../src/simulation/conditions/stale-beliefs.ts';
import { checkLesson } from '../../src/simulation/lesson/check-lesson.ts';
import { LiveScript } from '../../src/simulation/live-script.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { makeStopConditionChecker, parseStopCondition } from '../../src/simulation/stop-condition.ts';
import { CONDITION_SAMPLES } from '../support/condition-samples.ts';
import { everyNth } from '../support/sample.ts';

/** After one failover, s2 leads. Each wait begins with two writes under way, shortly before a second failover. */
const scenarioWith = (last: string): string => `
name: waits
network: { latency: 1ms }
ensemble: { fsync: 1ms }
clients: [{ name: alice, servers: s1 }, { name: bob, servers: s1, start: none }]
script:
  - until: all serving
  - kill: leader
  - until: new leader
  - start: s3
  - { at: 4s, alice: stat -w /a, expect: NONODE }
  - { at: 5s, start: bob }
  - { alice: create -e /a hello, async: true }
  - restart: s3
  - stall: { server: s2, thread: QuorumPeer }
  - stall: { server: s2, thread: WorkerReceiver }
  - ${last}
`;
const START_US = 5_000_000;

const CONDITIONS = Object.values(CONDITION_SAMPLES).flat();
const WITHIN_US = 20_000_000;
const open = (text: string) => openRun(parseScenario(text, 'waits.yaml'));

function stopOfScript(text: string): number | null {
  const run = open(text);
  let stop: number | null = null;
  runToEnd(run, ({ world }) => {
    const last = run.scenario.lines.length - 1;
    if (notesOf(world.record).some((note) => note.type === 'script' && note.line === last && note.what === 'reached')) {
      stop = world.now;
    }
  });
  return stop;
}

function stopOfWatcher(text: string, makeTest: (simulation: ScenarioSimulation) => () => boolean): number | null {
  const simulation = openSimulation(open(text));
  advanceSimulation(simulation, { until: START_US });
  const stops = makeTest(simulation);
  const isMet = stops() || advanceSimulation(simulation, { until: START_US + WITHIN_US, stops }) === 'asked';
  return isMet ? simulation.ensemble.world.now : null;
}

async function stopOfLibrary(
  sim: Pick<Simulation, 'advance' | 'until' | 'now'>,
  condition: string,
): Promise<number | null> {
  await sim.advance(START_US / 1000);
  return sim.until(condition, WITHIN_US / 1000).then(
    () => Math.round(sim.now * 1000),
    () => null,
  );
}

test.for(everyNth(CONDITIONS, 3, 1))('every wait for "%s" ends at the same time', async (condition) => {
  const scenario = scenarioWith(JSON.stringify({ until: condition, within: `${WITHIN_US}us` }));
  const script = stopOfScript(scenario);
  const lesson = stopOfWatcher(
    scenario,
    (sim) => () => allConditionsHold(runContextOf(sim), parseConditions(condition)),
  );

  const control = stopOfWatcher(scenario, (sim) => {
    const parsed = parseCondition(condition)!;
    const scope = new LiveScript({ ensemble: () => sim.ensemble, act: () => [] }).scopeFor('until', parsed);
    return () => endsWait(sim.ensemble, parsed, scope);
  });
  const search = stopOfWatcher(scenario, (sim) => {
    const { sees } = makeStopConditionChecker(parseStopCondition(sim.ensemble, condition), runContextOf(sim));
    // A search looks for a change, so it skips a condition that already holds.
    return () => script === START_US || sees(runContextOf(sim));
  });

  const library = await stopOfLibrary(simulate({ scenario }), condition);
  const taken = takeOver({ scenario });
  const node = await stopOfLibrary(taken, condition).finally(() => taken.release());
  expect(script === null).toBe(['no leader', 'bob reports role active'].includes(condition));
  expect({ lesson, control, search, library }).toEqual({
    lesson: script,
    control: script,
    search: script,
    library: script,
  });

  // takeOver schedules coarsely, so its run differs a little.
  expect(Math.abs((node ?? 0) - (script ?? 0))).toBeLessThan(500_000);
});

test.for([simulate, takeOver])(
  'a library waits for each failover, and remembers names from "as" (%#)',
  async (begin) => {
    const sim = begin({ seed: 1 });
    try {
      for (let round = 0; round < 3; round++) {
        const before = sim.leader();
        sim.fault('{ pause: leader, as: old }');
        await sim.until('new leader');
        expect(sim.leader()).not.toBe(before);
        sim.fault('resume: old');
        await sim.until('old is FOLLOWING');
        await sim.advance(1000);
      }
      if (begin === simulate) expect(runToEnd(open(sim.toScenario()))).toMatchObject({ ok: true, events: sim.events });
    } finally {
      if ('release' in sim) sim.release();
    }
  },
);

test('a lesson waits for its second failover', () => {
  const lesson = `
name: two failovers
begin: all serving
beats:
  - { say: One., as: { first: leader }, do: { kill: first }, until: new leader }
  - { say: Two., do: { start: first }, until: all serving }
  - { say: Three., as: { second: leader }, do: { pause: second }, until: new leader, ask: Who?, answers: { other: leader is not second, same: otherwise } }`;
  expect([...checkLesson(parseScenario(lesson, 'lesson.yaml'), {})].at(-1)).toEqual({
    answer: 'other',
    problem: null,
    samples: [],
  });
});

test('a search stops when the last of several conditions becomes true', () => {
  const stopOf = (text: string) =>
    stopOfWatcher(scenarioWith('wait: 1s'), (sim) => {
      const { sees } = makeStopConditionChecker(parseStopCondition(sim.ensemble, text), runContextOf(sim));
      return () => sees(runContextOf(sim));
    });
  expect(stopOf('2.2 in log of s1 && s1 is LOOKING')).toBe(stopOf('s1 is LOOKING'));
  expect(stopOf('s1 is LOOKING && I-LOSS violated')).toBeNull();
});

test('a script says that "&&" joins nothing there', () => {
  expect(() => open(scenarioWith('until: s1 serving && s2 is LEADING'))).toThrow(`"&&" doesn't join`);
  const { expectations } = runToEnd(open(scenarioWith('check: /a = 1 on s1 && /b = 2 on s1')));
  expect(expectations.at(-1)?.found).toContain(`the expected data is "1 on s1 && /b = 2". "&&" doesn't join`);
});

test("a lesson's start waits for its stop", () => {
  const lesson = `
name: restart
begin: all serving
beats: [{ say: One., do: [stop: s1, start: s1], until: 5s, ask: Up?, answers: { up: s1 serving, down: otherwise } }]`;
  expect([...checkLesson(parseScenario(lesson, 'lesson.yaml'), {})]).toEqual([
    { answer: 'up', problem: null, samples: [] },
  ]);
});
