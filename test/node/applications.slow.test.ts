// What faults and conditions do to an application, checked with a real client in virtual time.

import { CreateMode } from 'node-zookeeper-client';
import { afterEach, assert, describe, expect, test } from 'vitest';
import { performAction } from '../../src/actions/action.ts';
import { actionsForLine } from '../../src/actions/line.ts';
import { describeLinkQuality } from '../../src/actions/link-quality.ts';
import { resolveNodes } from '../../src/actions/server-ref.ts';
import { drawBelow, makeKey } from '../../src/base/random.ts';
import { isBlocked, qualityOf } from '../../src/kernel/link-path.ts';
import type { TakenOver, TakeOverOptions } from '../../src/node/take-over-types.d.ts';
import { takeOver } from '../../src/node/take-over.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseLiveLine } from '../../src/simulation/parse-line.ts';
import { findReplayDivergence, parseScenarioOrRecording } from '../../src/simulation/recording-run.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { clientOf, type NodeClient } from '../real/clients/node-client.ts';

let sim: TakenOver | undefined;

afterEach(async () => {
  if (sim === undefined) return;
  const { scenario, options, session } = parseScenarioOrRecording(sim.toScenario(), 'x');
  sim.release();
  sim = undefined;
  const replay = openSimulation(openRun(scenario, options));
  advanceSimulation(replay);
  assert(findReplayDivergence(session!, replay) === null, 'the recording replays');
});

async function start(options: TakeOverOptions = {}): Promise<readonly [TakenOver, NodeClient, NodeClient]> {
  const own = (sim = takeOver(options));
  const program = (name: string): NodeClient =>
    own.program(name, () => {
      const client = clientOf(own.connectString, { retries: 0 });
      client.raw.connect();
      return client;
    });

  const clients = [program('w'), program('other')] as const;
  await own.until('w is connected');
  await own.until('other is connected');
  return [own, ...clients];
}

const outcome = (own: TakenOver, call: () => Promise<unknown>): Promise<string> =>
  own.run(() =>
    call().then(
      () => 'ok',
      (error: Error) => /CONNECTION_LOSS|NO_NODE/.exec(`${error.name} ${error.message}`)?.[0] ?? error.message,
    ),
  );

test('network faults treat applications like simulated clients, and `outside` like their group', () => {
  const open = (clients: string, apps: readonly string[]) =>
    openRun(parseScenario(`name: x\nclients: ${clients}\n`, 'x'), {
      serving: { startUs: 0, zoo: {}, server: {}, apps },
    }).ensemble;

  const NAMES = ['s1', 's2', 's3', 'w1', 'w2', 'w3'];
  const differences: string[] = [];
  for (let seed = 0; seed < 30; seed++) {
    const worlds = [open('[]', ['w1', 'w2', 'w3']), open('[{ name: w, count: 3 }]', [])];
    let n = 0;
    const pick = <T>(list: readonly T[]): T => list[drawBelow(makeKey(String(seed)), 1, n++, list.length)]!;
    const lines: string[] = [];
    for (let i = 0; i < 8; i++) {
      const [server, other, app] = [pick(['s1', 's2']), pick(['w1', 'w2', 'outside', 's3']), pick(['w1', 'w2'])];
      const [from, to] = pick([
        [server, other],
        [other, server],
      ]);

      const link = `link: { from: ${from}, to: ${to}${pick(['', ', latency: 1s', ', loss: 5%'])} }`;
      const partition = pick([`[[${server}, ${other}]]`, `[[${app}], [s3]]`, `[[${server}, ${app}], rest]`]);
      lines.push(
        pick([
          `cut: ${from} > ${to}`,
          `mend: ${from} <> ${to}`,
          link,
          link,
          `partition: ${partition}`,
          pick(['heal: all', 'calm: all']),
        ]),
      );

      const [real, simulated] = worlds.map((ensemble, j) => {
        const line = parseLiveLine(ensemble, j === 0 ? lines[i]! : lines[i]!.replace('outside', 'w'), 'x');
        for (const action of actionsForLine(ensemble, line, [], 0)) performAction(ensemble, action);
        const ends = NAMES.flatMap((name) => resolveNodes(ensemble, name, []));
        const pathOf = (a: number, b: number): unknown => [
          isBlocked(ensemble.world, a, b),
          describeLinkQuality(qualityOf(ensemble.world, a, b)),
        ];

        return JSON.stringify(ends.flatMap((a) => ends.map((b) => pathOf(a, b))));
      });

      if (real !== simulated) differences.push(lines.join('; '));
    }
  }

  expect(differences.slice(0, 3)).toEqual([]);
});

test('an application stranded with the old leader reads stale data while the rest moves on', async () => {
  const [own, w, other] = await start();
  own.fault('{ pick: leader, as: old }');
  own.fault('move: { client: w, to: old }');
  own.fault('move: { client: other, to: follower }');
  await own.until('w is connected to old');
  await own.until('other is connected to follower');
  expect(own.fault('partition: [[old, w]]').did).toEqual([
    'the network is partitioned into {s3, w} and the rest; w is with s3; other real clients are with s1 and s2',
  ]);

  expect(await outcome(own, () => w.exists('/'))).toBe('ok');
  await own.until('leader is not old');
  await own.until('other is connected to leader, followers');
  expect(await outcome(own, () => other.create('/new'))).toBe('ok');
  await own.until('session of w unknown on all except old');
});

test.for(['s1', 's2', 's3'])('move keeps the session and ends at %s', async (server) => {
  const [own, w] = await start();
  await own.run(() => w.create('/mine', CreateMode.EPHEMERAL));
  own.fault(`move: { client: w, to: ${server} }`);
  await own.until(`/mine is connected to ${server}`, 5000);
});

test('a program that starts during a partition is on the side of `outside`', async () => {
  const [own] = await start();
  own.fault('partition: [[s1, outside], [s2, s3, w]]');
  own.program('late', () => clientOf('127.0.0.1:2182').raw.connect());
  await own.advance(3000);
  await own.until('late is connecting', 0);
  own.fault('mend: late <> s2');
  await own.until('late is connected');
});

test.for([
  ['kill', 'resume', 'start'],
  ['pause', 'start', 'resume'],
])('after %s, %s has no effect on a program, and points to %s', ([fault, verb, remedy]) => {
  const own = (sim = takeOver());
  own.program('app', () => setInterval(() => {}, 100));
  own.fault(`${fault}: app`);

  expect(JSON.stringify(own.fault(`${verb}: app`))).toContain(`${remedy}: app`);
  expect(own.fault(`${remedy}: app`).applied).toBe(true);
});

test('pause, kill, and start act on the program', async () => {
  const own = (sim = takeOver());
  const ticks = { starts: 0, count: 0 };
  own.program('1st', () => ((ticks.starts += 1), setInterval(() => (ticks.count += 1), 100)));
  const seen: number[][] = [];
  for (const verb of ['pause', 'resume', 'kill', 'start']) {
    ticks.count = 0;
    expect(own.fault(`${verb}: 1st`).applied).toBe(true);
    await own.advance(1000);
    seen.push([ticks.starts, Math.sign(ticks.count)]);
  }

  expect(seen).toEqual([
    [1, 0],
    [1, 1],
    [1, 0],
    [2, 1],
  ]);
});

describe.for([
  ['lose-reply', ['/job-0000000002']],
  ['lose-request', []],
] as const)('%s', ([verb, left]) => {
  test('picks the request by client, operation, and path', async () => {
    const [own, w, other] = await start();
    own.fault(`${verb}: { client: w, op: create, path: /job-* }`);
    await own.advance(10_000);
    const calls = [
      () => other.create('/job-other'),
      () => w.exists('/job-'),
      () => w.create('/else'),
      () => w.create('/job-', CreateMode.PERSISTENT_SEQUENTIAL),
    ];

    const outcomes: string[] = [];
    for (const call of calls) outcomes.push(await outcome(own, call));
    expect(outcomes).toEqual(['ok', 'ok', 'ok', 'CONNECTION_LOSS']);
    await own.advance(5000);
    expect(Object.keys(own.tree()).filter((path) => /\d$/.test(path))).toEqual(left);
    expect(await outcome(own, () => w.create('/job-again'))).toBe('ok');
  });
});

test('`result` skips a failed attempt, and a multi matches by its parts', async () => {
  const [own, w] = await start();
  own.fault('lose-reply: { op: create, path: /lock/*, result: ok }');
  const inMulti = (): Promise<void> => w.commit(w.raw.transaction().check('/').create('/lock/a'));
  expect(await outcome(own, () => w.create('/lock/a'))).toBe('NO_NODE');
  expect(await outcome(own, inMulti)).toBe('NO_NODE');
  await own.run(() => w.create('/lock'));
  expect(await outcome(own, inMulti)).toBe('CONNECTION_LOSS');
});

test('a held reply keeps the application busy until it is released', async () => {
  const [own, w] = await start();
  own.fault('hold: { type: REPLY, client: w, op: create }');
  void w.create('/a');
  await own.until('/a exists on all');
  await own.advance(100);
  await own.until('REPLY from all to w in flight', 0);
  await expect(own.until('REPLY from all to other in flight', 0)).rejects.toThrow('timed out');
  await expect(own.until('w is idle', 100)).rejects.toThrow('timed out');
  expect(own.fault('release: { client: w, op: get }').applied).toBe(false);
  own.fault('release: { client: w, path: /a }');
  await own.until('w is idle', 100);
});

test('`received` counts the watch events of one application', async () => {
  const [own, w, other] = await start();
  for (const path of ['/a', '/b']) {
    await own.run(() => w.exists(path, () => undefined));
    await own.run(() => other.create(path));
  }
  await own.until('w received NodeCreated /* 2 times', 100);
  for (const condition of [
    'w received NodeCreated /a 2 times',
    'w received NodeDeleted /a',
    'other received NodeCreated /a',
  ]) {
    await expect(own.until(condition, 100)).rejects.toThrow('timed out');
  }
});
