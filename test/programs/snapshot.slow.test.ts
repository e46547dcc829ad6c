// A snapshot of a run's programs only saves time, so forks must run the same with and without it.

import { expect, onTestFinished, test, vi } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { snapshotPrograms } from '../../src/ensemble/with-program.ts';
import { installedInterpreter, installInterpreter } from '../../src/programs/interpreter.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { playScript, type StartingPoint } from '../../src/search/from-script/starting-point.ts';
import { advanceSimulation, applyInput, forkSimulation } from '../../src/simulation/simulation.ts';
import { runProgram, scenarioWith } from './run-program.ts';

/** When the script ends, it has a watch, a measure, an unanswered call, a warning, and used random numbers. */
const BUSY = scenarioWith(`export async function server(zk) {
  const seen = [zk.random()];
  const rejected = Promise.reject(new Error('late'));
  zk.onCall(() => zk.sleep(2500).then(() => seen));
  await zk.exists('/a', () => console.log('watched', zk.now, seen.push(zk.random())));
  await zk.sleep(3000);
  rejected.catch(() => console.log('handled', seen));
}
export async function client(zk) {
  await zk.sleep(500);
  console.log(await zk.measure('calls', () => zk.call('server', 1, 5000)));
  await zk.create('/a').catch(() => {});
  console.log(zk.random(), zk.now);
}`);

const play = (text: string) => playScript(parseScenario(text, 'test'), {});

/** Pauses the first client, so that no earlier fork has had the same inputs. */
function continueAfterPause(start: StartingPoint, pauseUs: number): string[] {
  const fork = forkSimulation(start.simulation);
  const { world, clients } = fork.ensemble;
  const { node } = clients[0]!;
  const notes: string[] = [];
  fork.onEvent = () => notes.push(...notesOf(world.record).map((note) => JSON.stringify(note)));

  const until = world.now + 4_000_000;
  applyInput(fork, { type: 'pause', node });
  advanceSimulation(fork, { until: world.now + pauseUs });
  applyInput(fork, { type: 'resume', node });
  advanceSimulation(fork, { until });
  return notes;
}

test('forks of a snapshot run as fresh ones do, and start no program', () => {
  const pauses = [1_500_000, 2_000_000, 1_800_000];
  const expected = pauses.map((us) => continueAfterPause(play(BUSY), us));
  expect(expected[0]!.join()).toMatch(/watched/);
  expect(expected[0]!.join()).toMatch(/"isWithdrawn":true/);

  const start = play(BUSY);
  const restore = snapshotPrograms(start.simulation.ensemble.world);
  runProgram('export function other(zk) { console.log(new Array(100_000).fill(1).length); }');

  const interpreter = installedInterpreter()!;
  onTestFinished(() => installInterpreter(interpreter));
  installInterpreter({ ...interpreter, start: () => expect.unreachable() });
  for (const [i, us] of pauses.entries()) {
    restore();
    expect(continueAfterPause(start, us)).toEqual(expected[i]);
  }
});

test('a program that is too large for a snapshot is replayed', () => {
  const start = play(
    scenarioWith(`export async function app(zk) {
      const bytes = new Uint8Array(20_000_000);
      await zk.sleep(3000);
      console.log('kept', bytes.length);
    }`),
  );
  snapshotPrograms(start.simulation.ensemble.world)();

  using restart = vi.spyOn(installedInterpreter()!, 'start');
  expect(continueAfterPause(start, 1000).join()).toContain('kept 20000000');
  expect(restart).toHaveBeenCalled();
});
