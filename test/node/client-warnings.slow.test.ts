// The warnings in a real client's history. Each mistake is paired with the careful clients that look most like it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import zookeeper from 'node-zookeeper-client';
import { describe, expect, test } from 'vitest';
import type { TakenOver } from '../../src/node/take-over-types.d.ts';
import { takeOver } from '../../src/node/take-over.ts';
import { connected, type NodeClient } from '../real/clients/node-client.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { expectTexts, withoutFigures } from '../support/messages.ts';

const { EPHEMERAL, EPHEMERAL_SEQUENTIAL, PERSISTENT_SEQUENTIAL } = zookeeper.CreateMode;
type Client = (zk: NodeClient) => Promise<unknown>;

/** Plays an outline in virtual time, and returns what `zablab run` prints for its recording. */
async function narrate(outline: (sim: TakenOver) => Promise<void>, ...flags: string[]): Promise<string> {
  const file = join(newFolder(), 'run.ndjson');
  const sim = takeOver({ seed: 1 });
  try {
    await outline(sim);
    writeFileSync(file, sim.toScenario());
  } finally {
    sim.release();
  }
  return (await zablab(['run', file, ...flags])).out.replaceAll(file, 'FILE');
}

function launch(sim: TakenOver, name: string, client: Client): void {
  sim.program(name, () => void connected(sim.connectString, { sessionTimeout: 6000 }).then(client));
}

const fails = (call: Promise<unknown>): Promise<boolean> =>
  call.then(
    () => false,
    () => true,
  );

const warningIn = (out: string): string[] =>
  (/s {2}Warning: .*\n( {14}.*\n)*/.exec(out)?.[0] ?? '').slice(3).trimEnd().split(/\n */);

describe('a retried create', () => {
  const [FIRST, SECOND] = ['/lock/_c_0123456789ab-n-', '/lock/_c_ba9876543210-n-'];
  const LOST_REPLY = ['hold: { type: REPLY }', 'close: shop'];

  /** `client` starts when the first fault is in place. The second fault ends its connection. */
  const outline =
    (client: Client, [before = '', after = ''] = LOST_REPLY) =>
    async (sim: TakenOver): Promise<void> => {
      launch(sim, 'shop', (zk) => zk.create('/lock').then(() => pause(2000).then(() => client(zk))));
      await sim.advance(1500);
      sim.fault(before);
      await sim.advance(1500);
      sim.fault(after);
      sim.fault('calm: all');
      await sim.advance(8000);
    };

  const retrying =
    (mode: number, [first, second] = ['/lock/n-', '/lock/n-']): Client =>
    async (zk) => {
      if (await fails(zk.create(first, mode))) while (await fails(zk.create(second, mode))) await pause(100);
    };

  const withTokens = retrying(EPHEMERAL_SEQUENTIAL, [FIRST, SECOND]);

  test('is named with its evidence, and the whole narration points to it', async () => {
    const play = outline(retrying(EPHEMERAL_SEQUENTIAL));
    const [history, whole] = [await narrate(play, '--client', 'shop'), await narrate(play)];
    const opening = (out: string): string[] => withoutFigures(out).split('\n', 3);
    await expectTexts('view/orphan.txt', {
      opening: opening(history),
      warning: warningIn(history).map((line) => line.replaceAll(/\d+\.\d+ s/g, 'N s')),
      'without --client': opening(whole),
    });
  });

  test.each<[string, Client, string[]?]>([
    ['with a new token, as in go-zookeeper', (zk) => withTokens(zk).then(() => zk.getChildren('/lock'))],
    [
      'that only the next leader commits',
      retrying(EPHEMERAL_SEQUENTIAL),
      ['hold: { type: ACK, times: 2 }', 'kill: leader'],
    ],
  ])('%s gets a warning', async (_, client, faults) => {
    expect(await narrate(outline(client, faults), '--client', 'shop')).toMatch(
      /Warning: .* \/lock\/\S*n-0000000000 orphaned/,
    );
  });

  test.each<[string, Client, string[]?]>([
    ['whose first request never arrived', retrying(EPHEMERAL_SEQUENTIAL), ['hold: { type: OP }', 'close: shop']],
    ['of a persistent znode', retrying(PERSISTENT_SEQUENTIAL)],
    [
      'whose first znode is deleted',
      (zk) => retrying(EPHEMERAL_SEQUENTIAL)(zk).then(() => zk.remove('/lock/n-0000000000')),
    ],
    [
      'that is really another thread',
      (zk) => withTokens(zk).then(() => Promise.all([zk.getChildren('/lock'), zk.getChildren('/lock')])),
    ],
    ['with a new token and no time to clean up', (zk) => withTokens(zk).then(() => zk.close())],
    ['that is really another kind of znode', retrying(EPHEMERAL_SEQUENTIAL, ['/lock/read-', '/lock/write-'])],
    [
      'after the client has found its znode',
      async (zk) => {
        await fails(zk.create(FIRST, EPHEMERAL_SEQUENTIAL));
        await zk.getChildren('/lock');
        await zk.create(SECOND, EPHEMERAL_SEQUENTIAL);
      },
    ],
  ])('%s gets none', async (_, client, faults) => {
    expect(await narrate(outline(client, faults), '--client', 'shop')).toMatch(
      /no warnings[^]*→ no reply[^]*→ created \/lock\//,
    );
  });
});

describe("a znode of the client's earlier session", () => {
  /** Runs `first`, kills it, and runs `second` under the name `next` while the first session times out. */
  const outline =
    (first: Client, second: Client, next = 'shop', ms = 14_000) =>
    async (sim: TakenOver): Promise<void> => {
      let isRestarted = false;
      launch(sim, 'shop', (zk) => (isRestarted ? second(zk) : zk.create('/latch').then(() => first(zk))));
      await sim.advance(1500);
      sim.kill('shop');
      isRestarted = true;
      if (next === 'shop') sim.restart('shop');
      else launch(sim, next, second);
      await sim.advance(ms);
    };

  const register = (zk: NodeClient): Promise<boolean> => fails(zk.create('/provider', EPHEMERAL));
  const check: Client = (zk) => zk.exists('/provider');
  const checkFirst: Client = async (zk) => (await check(zk)) ?? register(zk);
  const queue: Client = (zk) => zk.create('/latch/n-', EPHEMERAL_SEQUENTIAL);
  const list: Client = (zk) => zk.getChildren('/latch');
  const watching =
    (onEvent: (zk: NodeClient) => unknown): Client =>
    (zk) =>
      register(zk).then(() => zk.exists('/provider', () => void onEvent(zk)));

  const polling =
    (ms: number): Client =>
    async (zk) => {
      while (await register(zk)) await pause(ms);
    };

  test('is named with its evidence', async () => {
    const out = await narrate(outline(register, register), '--client', 'shop');
    await expectTexts('view/earlier-session.txt', { warning: warningIn(out).map(withoutFigures) });
  });

  test.each<[string, Client, Client]>([
    ['skips its create after a check', checkFirst, checkFirst],
    ['sees it first in line', queue, list],
    ['ignores the watch event', register, watching(() => null)],
    ['only looks for it afterward', register, (zk) => register(zk).then(() => pause(10_000).then(() => check(zk)))],
  ])('gets a warning if the client %s', async (_, first, second) => {
    expect(await narrate(outline(first, second), '--client', 'shop')).toMatch(
      /1 warning\nWarning for shop .* earlier session/,
    );
  });

  test.each<[string, Client, Client, string?, number?]>([
    ['watches it and creates it again', register, watching(register)],
    ['has had no time to react', register, watching(() => null), 'shop', 7000],
    ['retries until it succeeds', register, polling(1000)],
    ['is between two retries', register, polling(5000), 'shop', 8000],
    ['replaces it', register, (zk) => register(zk).then(() => zk.remove('/provider').then(() => register(zk)))],
    ['gives up and leaves', register, (zk) => register(zk).then(() => zk.close())],
    ['is another application', register, register, 'rival'],
    ['only checks it', register, check],
    ['queues again', queue, (zk) => list(zk).then(() => queue(zk))],
    ['watches the queue', queue, (zk) => zk.getChildren('/latch', () => undefined)],
    ["reads the queue's members", queue, (zk) => list(zk).then(() => zk.getData('/latch/n-0000000000'))],
  ])('gets none if the client %s', async (_, first, second, next = 'shop', ms = 14_000) => {
    const out = await narrate(outline(first, second, next, ms));
    expect(out).toMatch(/expires? session/);
    expect(out).not.toContain('Warning');
  });
});

test('a request to restore too many watches is named once, and its repeats are counted', async () => {
  const out = await narrate(
    async (sim) => {
      launch(sim, 'shop', (zk) =>
        Promise.all(Array.from({ length: 60 }, (_, i) => zk.exists(`/${'w'.repeat(20_000)}${i}`, () => undefined))),
      );
      await sim.advance(2000);
      sim.fault('close: shop');
      await sim.advance(15);
    },
    '--client',
    'shop',
  );
  expect(
    out.match(/because its request to restore 60 watches has 1,200,438 bytes, which exceeds jute.maxbuffer/g),
  ).toHaveLength(1);
  expect(out).toMatch(/reconnects \d+ more times/);
  expect(out.length).toBeLessThan(3000);
});

test.each([
  ['lose-reply: { client: shop, op: exists }', 'is disconnected because a `lose-reply` fault reset the connection'],
  ['lose-request: { client: shop, op: exists }', 'is disconnected because a `lose-request` fault reset the connection'],
  ['break: shop - s3', 'is disconnected because a `break` fault reset the connection'],
  ['move: { client: shop, to: s1 }', 'is disconnected because a `move` fault sends it to s1'],
  ['kill: shop', 's  is killed'],
])('a history names the fault %s', async (fault, expected) => {
  const play = async (sim: TakenOver): Promise<void> => {
    launch(sim, 'shop', (zk) => pause(2000).then(() => fails(zk.exists('/'))));
    await sim.advance(1000);
    sim.fault(fault);
    await sim.advance(3000);
  };
  expect(await narrate(play, '--client', 'shop')).toContain(expected);
});

describe('what a fault leaves behind', () => {
  const history = (fault: string, client: Client, rival: Client = () => pause(1)): Promise<string> =>
    narrate(
      async (sim) => {
        launch(sim, 'shop', (zk) => zk.create('/a', EPHEMERAL).then(() => pause(2000).then(() => client(zk))));
        await sim.advance(1000);
        launch(sim, 'rival', rival);
        sim.fault(fault);
        await sim.advance(12_000);
      },
      '--client',
      'shop',
    );

  const remove: Client = (zk) => fails(zk.remove('/a'));
  const watch: Client = (zk) => zk.exists('/a', () => undefined);

  test.each<[string, string, Client, Client, boolean]>([
    ['lose-request', 'blocks a rival', remove, watch, true],
    ['lose-request', 'is retried', (zk) => remove(zk).then(() => remove(zk)), watch, false],
    ['lose-request', 'blocks nobody', remove, (zk) => zk.exists('/a'), false],
    ['lose-reply', 'takes effect', remove, watch, false],
  ])('a delete with %s that %s', async (verb, _, client, rival, warns) => {
    const out = await history(`${verb}: { client: shop, op: delete }`, client, rival);
    expect([out.includes('a lost delete leaves /a'), out.includes('It took effect: /a was deleted')]).toEqual([
      warns,
      verb === 'lose-reply',
    ]);
  });

  test.each(['/a', '/other'])('a new session that creates %s', async (path) => {
    const play = async (sim: TakenOver): Promise<void> => {
      launch(sim, 'shop', async (zk) => {
        await zk.create('/a', EPHEMERAL);
        await pause(5000);
        await (await connected(sim.connectString)).create(path, EPHEMERAL);
      });
      await sim.advance(1500);
      sim.fault('expire: shop');
      await sim.advance(10_000);
    };
    expect((await narrate(play, '--client', 'shop')).includes('never replaces /a')).toBe(path !== '/a');
  });
});
