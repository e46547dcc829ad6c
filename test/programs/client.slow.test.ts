// The same functions run in the sandbox and under the library's `program`, and must see the same things.

import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { simulate } from '../../src/index.ts';
import type { Client } from '../../src/library/simulate-types.d.ts';
import { CONTRACT } from './contract.ts';
import { runProgram } from './run-program.ts';

type Programs = Record<string, (zk: Client, log: (value: unknown) => void) => unknown>;
/** Script lines, and waits in milliseconds. They begin at 2 s, when every program is running. */
type Steps = readonly (object | number)[];

async function inSandbox(programs: Programs, steps: Steps) {
  const lines = Object.entries(programs).map(
    ([name, main]) =>
      `export function ${name}(zk) { return (${String(main)})(zk, (value) => console.log(JSON.stringify(value))); }`,
  );

  const script = [2000, ...steps].map((step) => (typeof step === 'number' ? { wait: `${step}ms` } : step));
  const { printed, violation } = runProgram(lines.join('\n'), { script });
  if (violation !== null) throw new Error(violation);
  return printed.map((text) => JSON.parse(text));
}

async function inLibrary(programs: Programs, steps: Steps) {
  const sim = simulate({ clients: Object.keys(programs).map((name) => ({ name, timeout: '4s' })) });
  const printed: unknown[] = [];
  for (const [name, main] of Object.entries(programs)) {
    sim.clients[name]!.program((zk) => main(zk, (value) => printed.push(value)));
  }

  for (const step of [2000 - sim.now, ...steps, 2000]) {
    if (typeof step === 'number') await sim.advance(step);
    else sim.fault(JSON.stringify(step));
  }

  return printed;
}

describe.for([
  { where: 'the sandbox', run: inSandbox },
  { where: 'the library', run: inLibrary },
])('in $where', ({ run }) => {
  test.for(CONTRACT)('%s: the result is the same as in Java', async ([name, program, fault = 1]) => {
    const alice = runInThisContext(`async (zk, log) => {
      await zk.create('/a');
      await zk.sleep(2100 - zk.now);
      const attempt = (work) => work.then(() => log('ok'), ({ code }) => log(code));
      await (${String(program)})(zk, { log, attempt, watcher: ({ type }) => log(type) });
    }`);
    const seen = await run({ alice }, [fault, 3000]);
    expect(readFileSync('test/programs/contract-java.txt', 'utf8').split('\n')).toContain(
      `${name}: ${seen.map(String).join(' ')}`,
    );
  });

  test('open does nothing while a session is being opened, unless that was closed', async () => {
    const alice: Programs[string] = async (zk, log) => {
      // oxlint-disable-next-line typescript/unbound-method -- programs may destructure their client
      const { create, open } = zk;
      open();
      log([zk.state, Number(zk.session)]);
      const created = create('/a');
      open();
      log(await created);
      open();
      void zk.close();
      open();
      log(await create('/b'));
    };
    expect(await run({ alice }, [3000])).toEqual([['CONNECTING', 0], '/a', '/b']);
  });

  test.for<[RegExp, Programs[string]]>([
    [
      /version must be a whole number/,
      async (zk) => zk.delete(await zk.create('/a'), (await zk.exists('/a')) as never),
    ],
    [
      /watcher.*expected a function, but got true/,
      (zk) => Promise.all([zk.exists('/a', true as never), zk.create('/a')]),
    ],
  ])('a wrong argument is named: %s', async ([message, alice]) => {
    await expect(run({ alice }, [])).rejects.toThrow(message);
  });

  test('a program reads, writes, and watches znodes', async () => {
    const alice: Programs[string] = async (zk, log) => {
      log(await zk.exists('/a', log));
      log(await zk.create('/a', new Uint8Array([0, 255])));
      log([...(await zk.get('/a', log)).data]);
      log((await zk.set('/a', 'Zoë 🙂', 0)).version);
      log((await zk.get('/a')).text);
      log(await zk.multi([{ create: '/a/n', sequential: true }, { check: '/a' }]));
      await zk.multi([{ delete: '/a' }]).catch(({ name, code, path }) => log([name, code, path]));
      await zk.command('deleteall /a');
      log(await zk.children('/'));
    };

    const event = (type: string) => ({ type, path: '/a' });
    const error = ['ZooKeeperError', 'NOTEMPTY', '/a'];
    const expected = [
      null,
      event('NodeCreated'),
      '/a',
      [0, 255],
      event('NodeDataChanged'),
      1,
      'Zoë 🙂',
      ['/a/n0000000000', null],
      error,
      ['zookeeper'],
    ];

    expect(await run({ alice }, [])).toEqual(expected);
  });

  test('a program may change what it has read', async () => {
    const alice: Programs[string] = async (zk, log) => {
      await zk.create('/a');
      ((await zk.children('/')) as string[]).length = 0;
      Object.assign((await zk.get('/a')).stat, { version: 7 });
      log([(await zk.children('/')).length, (await zk.exists('/a'))?.version]);
    };
    expect(await run({ alice }, [])).toEqual([[2, 0]]);
  });

  const CALLERS: Programs = {
    alice: async (zk, log) => {
      await zk.sleep(3000 - zk.now);
      log(await zk.call('bob', { n: 1 }).catch(({ code }) => code));
    },
    bob: (zk, log) => zk.onCall(({ n }: { n: number }, from) => (log(from), n + 1)),
  };

  test.for<[string, Steps, unknown[]]>([
    ['is answered', [], ['alice', 2]],
    ['is refused by a dead peer', [{ kill: 'bob' }], ['REFUSED']],
    ['times out across a partition', [{ partition: [['bob']] }], ['TIMEOUT']],
    ['takes effect although its answer is cut off', [{ cut: 'bob > alice' }], ['alice', 'TIMEOUT']],
    ['is slowed by the network', [{ network: { latency: '600ms' } }], ['alice', 'TIMEOUT']],
    [
      'waits for a paused peer, even after its timeout',
      [{ pause: 'bob' }, 9000, { resume: 'bob' }],
      ['TIMEOUT', 'alice'],
    ],
    [
      'never settles once its caller is dead',
      [{ pause: 'bob' }, 1200, { kill: 'alice' }, { resume: 'bob' }],
      ['alice'],
    ],
  ])('a call %s', async ([, steps, expected]) => {
    expect(await run(CALLERS, [...steps, 1000])).toEqual(expected);
  });

  test("a call fails with its handler's error, and always takes time", async () => {
    const alice: Programs[string] = async (zk, log) => {
      zk.onCall(() => Promise.reject(new Error('busy')));
      for (const peer of ['alice', 'alicia']) {
        const before = zk.now;
        await zk.call(peer).catch(({ code, message }) => log([code, message.slice(0, 9), zk.now > before]));
      }
    };
    expect(await run({ alice }, [])).toEqual([
      ['FAILED', 'busy', true],
      ['UNKNOWNPEER', 'no client', true],
    ]);
  });

  test('each session ends once, and takes its watches with it', async () => {
    const alice: Programs[string] = async (zk, log) => {
      await zk.exists('/a', () => log('old watcher'));
      await zk.sessionEnd();
      log(zk.state);
      zk.open();
      zk.spawn(() => zk.sessionEnd().then(() => log('ended again')));
      await zk.exists('/a', () => log('new watcher'));
      await zk.create('/a');
    };
    expect(await run({ alice }, [{ expire: 'alice' }, 5000, { expire: 'alice' }, 5000])).toEqual([
      'CLOSED',
      'new watcher',
      'ended again',
    ]);
  });

  test('a restarted process starts over, with new random numbers', async () => {
    const programs: Programs = { alice: (zk, log) => log(zk.random()) };
    const steps = [{ kill: 'alice' }, { start: 'alice' }];
    const draws = await run(programs, steps);
    expect(new Set(draws).size).toBe(2);
    expect(await run(programs, steps)).toEqual(draws);
  });

  test.for<[string, Programs[string]]>([
    ['too many', (zk) => zk.measure('work', () => zk.assert(false, 'too many')).catch(() => {})],
    ['NONODE', (zk) => zk.spawn(() => zk.get('/missing'))],
    ['TypeError', (zk) => (zk.onCall((message: string[]) => message.length), zk.call('alice').catch(() => {}))],
  ])('no catch hides the violation "%s"', async ([message, alice]) => {
    await expect(run({ alice }, [])).rejects.toThrow(message);
  });
});

test.for([
  '(zk, rounds = 3) => zk.seen = rounds',
  '(zk, { n = 3 }) => zk.seen = n',
  '(zk, job) => zk.seen = job.n ?? 3',
])('a program without options gets its default or {}, and keeps its own properties: %s', (source) => {
  const alice = simulate({ clients: ['alice'] }).clients['alice']!;
  Object.assign(alice, { now: 1, spawn: 2 });
  alice.program(runInThisContext(source));
  expect(alice).toMatchObject({ seen: 3, now: 1 });
});
