// Which forks and moves a batch of walks prefers.

import { expect, test } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { playScript } from '../../../src/search/from-script/starting-point.ts';
import { drawMove, makeFrontier, offerMoment } from '../../../src/search/from-script/walk/frontier.ts';
import type { Moment } from '../../../src/search/from-script/walk/moments.ts';
import { listMoves, NO_FAULT } from '../../../src/search/from-script/walk/moves.ts';
import { finishWalk, firstFork, openWalk } from '../../../src/search/from-script/walk/walk.ts';
import { scenarioWith } from '../../programs/run-program.ts';

/** Runs `body` after the script in each of `count` processes, without faults. */
function walkThrough(body: string, count = 1) {
  const source = `import { own } from 'zablab'; export async function app(zk) { await zk.sleep(3000); ${body} }`;
  const text = scenarioWith(source, { clients: [{ name: 'app', run: 'app', count }] });
  const start = playScript(parseScenario(text, 'test'), {});
  const walk = openWalk(firstFork(start), { properties: [], below: () => 0, isUsual: () => true });

  const frontier = makeFrontier();
  const moments: Moment[] = [];
  finishWalk(walk, 3_000_000, (moment) => {
    moments.push(moment);
    return offerMoment(frontier, walk, moment);
  });
  return { walk, frontier, moments };
}

test("the way to a line through a refusal is a branch of its own, and a helper's line is marked", () => {
  const { moments } = walkThrough(`
    for (let i = 0; i < 2; i++) { await zk.create('/a').catch(() => {}); await zk.get('/a'); }
    await own(zk, '/b');`);
  const [, afterSuccess, , afterRefusal] = moments;

  expect(afterRefusal?.site).toBe(afterSuccess?.site);
  expect(afterRefusal?.branch).not.toBe(afterSuccess?.branch);
  expect([afterRefusal?.isInHelper, moments.at(-1)?.isInHelper]).toEqual([false, true]);
});

test('the walks for common lines use every fork that has no fault under way', () => {
  const { frontier } = walkThrough(`await zk.set('/', '');`, 3);
  const forks = [0.1, 0.5, 0.9].map((share) => drawMove(frontier, [], (steps) => Math.floor(share * steps))?.fork);

  expect(new Set(forks).size).toBe(3);
});

test.for([
  ['the same znode', '/list/a', 1, 4],
  ['the same znode', '/list/a', 4, 4],
  ['a sibling', '/list/b', 1, 4],
  ['a sibling', '/list/b', 4, 2],
  ['another znode', '/other', 1, 0.2],
] as const)('if a rival writes %s (%s) after each of %i faults, a held pair weighs %d', ([, path, faults, weight]) => {
  const { walk, moments } = walkThrough(`await zk.create('/list/a').catch(() => {});`, 2);
  const [moment, rival] = [moments[0]!, moments[1]!];
  const writes = [{ process: rival.process, site: '', author: '', znodes: [path], isRefused: false }];
  const provocations = Array.from({ length: faults }, () => ({
    move: { ...NO_FAULT, name: 'x' },
    victim: null,
    writes,
  }));

  const moves = listMoves(walk.run.simulation.ensemble, moment, provocations);
  expect(moves.find(({ name }) => name === 'heldPair + x')?.weight).toBe(weight);
});
