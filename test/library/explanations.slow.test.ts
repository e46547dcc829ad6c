// The library explains a failure as the command does.

import { inspect } from 'node:util';
import { expect, test, vi } from 'vitest';
import { forSeeds, loadScenario, runExperiment, simulate, Violation } from '../../src/index.ts';
import type { Fault, Scenario, Simulation } from '../../src/library/simulate-types.d.ts';
import { takeOver } from '../../src/node/take-over.ts';
import { readPlainOrNull } from '../../src/scenario/yaml-text.ts';
import { generateFailure } from '../explain/generated-failures.ts';
import { zablab } from '../support/command-line.ts';
import { savedAs } from '../support/folder.ts';
import { repeats } from '../support/sample.ts';

const rejection = (work: Promise<unknown>): Promise<Error> =>
  work.then(
    () => new Error('it passed'),
    (error: unknown) => error as Error,
  );

const explanationOf = (error: Error): string => (error.cause as Error).message;

function loseQuorum(sim: Pick<Simulation, 'fault' | 'until'>): Promise<void> {
  sim.fault({ kill: ['s1', 's3'] });
  return sim.until('new leader', 5000);
}

test("runExperiment's explanation is the command's", async () => {
  let explained = 0;
  for (let seed = 1; seed <= repeats(40, 2); seed++) {
    const file = savedAs('a.yaml', generateFailure(seed));
    const { explanation } = await runExperiment(await loadScenario(file));
    const { code, out } = await zablab(['run', file]);
    expect(explanation === '').toBe(code === 0);
    if (code === 0) continue;

    const [introduction, ...paragraphs] = explanation.split('\n\n');
    expect(introduction).toBe(`With seed ${seed}:`);
    expect(paragraphs.pop()).toMatch(/^Open it in the web UI.*#/);
    for (const line of paragraphs.join('\n').split('\n')) expect(out).toContain(line.replace('✗ I-', 'I-'));
    if (explanation.includes('Why?')) explained += 1;
  }
  expect(explained).toBeGreaterThan(0);
});

test('runExperiment counts the failing runs, and explains a violation', async () => {
  const { explanation } = await runExperiment({
    vary: { victim: ['s1', 's2'] },
    always: 's2 serving',
    script: [{ until: 'all serving' }, { kill: '$victim' }],
  });
  expect(explanation).toMatch(/^Fails in 1 of 2 runs[^]*✗ .*I-APP[^]*s2 is killed/);
});

test.each<[Fault, string]>([
  [{ kill: ['s1', 's3'] }, 'new leader'],
  [{ isolate: 's2' }, 's2 serving'],
  [{ kill: 'alice' }, 'alice is connected'],
])('after %j, a wait for "%s" gives the state and the cause that a script gets', async (fault, until) => {
  const causeIn = (text: string): string | undefined => /Still .*\n\nWhy\? .*/.exec(text)?.[0];
  const { explanation } = await runExperiment({
    clients: ['alice'],
    script: [{ until: 'alice is connected' }, fault, { until }],
  });

  const sim = simulate({ clients: ['alice'] });
  sim.fault(fault);
  const error = await rejection(sim.until(until));

  // The explanation is about the timeout, whenever it's read.
  sim.fault({ calm: 'all' });
  await sim.advance(5000);

  expect(error.constructor).toBe(Error);
  expect(causeIn(explanationOf(error)) ?? 'none').toBe(causeIn(explanation));
  expect(explanationOf(error)).toMatch(/^Failed at .*seed 1\)[^]*Open it in the web UI/);
  expect(explanationOf(error)).not.toContain('With this seed');
});

test("a timeout's message is one plain line, and only reading its cause replays the run", async () => {
  const sim = simulate();
  const exported = vi.spyOn(sim, 'toScenario');
  const error = await rejection(sim.until('no leader', 10));

  const line = 'timed out after 10 ms of virtual time waiting for no leader';
  expect([error.message, String(error)]).toEqual([line, `Error: ${line}`]);
  expect(error.stack).not.toContain('Failed at');
  expect(exported).not.toHaveBeenCalled();

  expect(inspect(error)).toMatch(/FailedWait: Failed at [^]*Open it in the web UI/);
  expect(exported).toHaveBeenCalled();
  expect(structuredClone(error).message).toBe(line);
});

test('a wait that was too short says so, and a stuck program gets the faults', async () => {
  const sim = simulate();
  sim.kill('leader');
  expect(explanationOf(await rejection(sim.until('new leader', 0)))).toMatch(
    /more, and no further calls or faults, it would have held/,
  );

  const stuck = await rejection(sim.run(() => sim.sleep(100), 10));
  expect(stuck.message).toBe("the program still hasn't finished after 10 ms of virtual time");
  expect(explanationOf(stuck)).toMatch(/s3 +is killed/);
});

test('forSeeds minimizes a timeout, and explains it once', async () => {
  const error = await rejection(forSeeds(1, { faults: ['expire'], clients: ['alice'] }, loseQuorum));
  expect(error).toBeInstanceOf(Violation);
  expect(error.message).toMatch(/new leader\nNo faults were needed\n[^]*Why\? /);
  expect(inspect(error.cause)).not.toContain('Why?');
});

test('a timeout explains itself after takeOver', async () => {
  const sim = takeOver();
  const error = await rejection(loseQuorum(sim)).finally(() => sim.release());
  expect(explanationOf(error)).toMatch(/Why\? .*quorum/);
});

test("an object's explanation names the release's bug, and its lines by their paths", async () => {
  const {
    mutations: _,
    expect: __,
    ...scenario
  } = readPlainOrNull(await loadScenario('scenarios/bugs/zookeeper-4643.yaml')) as Scenario;

  const violated = await runExperiment({ ...scenario, preset: '3.8.0' });
  expect(violated.explanation).toMatch(/comes from a known bug of 3.8.0:\s+ZOOKEEPER-4643[^]*\(script\[\d+\]/);

  const failed = await runExperiment({
    script: [{ until: 'all serving' }, { kill: 's1' }, { check: 's1 serving' }],
    expect: ['no leader'],
  });

  expect(failed.explanation).toMatch(/\(script\[2\]\)[^]*script\[1\] \(kill\)[^]*\(expect\[0\]\)/);
  expect(violated.explanation + failed.explanation).not.toMatch(/\blines? \d/i);
});
