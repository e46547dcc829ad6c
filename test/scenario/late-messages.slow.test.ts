// A script says which message is late, and the run says which one was.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { zxidText } from '../../src/base/zxid.ts';
import { cargoOf } from '../../src/ensemble/packet-cargo.ts';
import type { CaughtNote } from '../../src/kernel/network-note.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import type { Txn } from '../../src/zookeeper/zab/txn.ts';
import { upcomingFaultText } from '../../web/text/story.ts';
import { allCauses } from '../../web/worker/causes.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { playTo } from '../web/menu-faults.ts';

const CLIENTS = 'clients: [{ name: alice, servers: s3 }, { name: bob, servers: s1 }]';
const SERVING = 'until: all serving';
/** After this wait, a fault can overtake the clients' first sessions. */
const EARLY = [SERVING, 'wait: 0s'];
const READY = [SERVING, 'until: alice, bob are connected', 'wait: 100ms'];
const STALE_READ = ['alice: create /x 1', '{ bob: get /x, expect: NONODE }'];

const textOf = (lines: readonly string[], head = ''): string =>
  `${head.includes('clients') ? '' : CLIENTS}\n${head}\nscript:\n${lines.map((line) => `  - ${line}\n`).join('')}`;
const told = async (lines: readonly string[]): Promise<string> =>
  (await zablab(['run', '-'], { stdin: textOf(lines) })).out.replaceAll(/\s+/g, ' ');

function play(lines: readonly string[], head = '', seed = 1) {
  const caught: CaughtNote[] = [];
  const proposed: Txn[] = [];
  const result = runToEnd(
    openRun(parseScenario(textOf(lines, head), 't.yaml'), { seed: String(seed) }),
    ({ world }) => {
      for (const note of notesOf(world.record)) {
        if (note.type === 'packet-caught') caught.push(note);
        if (note.type === 'broadcast') proposed.push(note.txn);
      }
    },
  );
  const unfired = result.expectations.flatMap(({ isUnfired, mismatch = '' }) => (isUnfired === true ? mismatch : []));
  return { ...result, caught, proposed, texts: [...unfired, ...result.warnings.map(({ text }) => text)] };
}

test('"write" catches what the zxid of that write would, and the note has its transaction', async () => {
  // Each changes /x in its last line, after a write elsewhere and one that fails.
  const writes = [
    ['alice: create /x'],
    ['alice: "multi { create /y; create /x }"'],
    ['{ bob: set /x 1, expect: NONODE }', 'bob: create /x'],
  ];
  const selectors = [
    'type: PROPOSAL, to: followers',
    'type: COMMIT, to: s1',
    'type: ACK, from: followers',
    'type: INFORM',
    'type: REPLY',
    'type: PING',
    'to: s2',
  ];
  const cases = await fc.sample(fc.tuple(fc.constantFrom(...writes), fc.constantFrom(3, 5), fc.nat(1000)), {
    numRuns: selectors.length,
  });

  for (const [i, [write, servers, seed]] of cases.entries()) {
    const head = `ensemble: { servers: ${servers}, observers: 1 }`;
    const playWith = (key: string) =>
      play([...READY, `delay: { ${selectors[i]}, ${key}, by: 50ms }`, 'alice: create /xx', ...write], head, seed);
    const byPath = playWith('write: /x');
    const byZxid = playWith(`zxid: ${zxidText(byPath.proposed.at(-1)!.zxid)}`);
    const summarize = ({ caught }: typeof byPath) => caught.map((note) => ({ ...note, match: null }));

    expect(byPath.caught, selectors[i]).not.toEqual([]);
    expect(summarize(byPath)).toEqual(summarize(byZxid));
    for (const note of byPath.caught.filter(({ packet }) => packet !== 'PING' && packet !== 'REPLY')) {
      expect(cargoOf(note).txn).toBe(byPath.proposed.at(-1));
    }
  }
});

test.for([
  ['a sequential znode', ['hold: { type: COMMIT, to: s1, write: /n-* }', 'alice: create -s /n-'], 'create'],
  [
    'the end of a session',
    ['bob: create -e /x', 'wait: 1s', 'hold: { type: COMMIT, to: s2, write: /x }', 'expire: bob'],
    'closeSession',
  ],
] as const)('"write" matches %s', ([, lines, type]) => {
  expect(play([...READY, ...lines]).caught.map((note) => cargoOf(note).txn?.body.type)).toEqual([
    expect.stringContaining(type),
  ]);
});

test.for([3, 5])('among %i servers, "write" passes over everything that only carries the zxid', (servers) => {
  const lines = [
    ...READY,
    'bob: create /x 0',
    'wait: 100ms',
    'delay: { write: /x, times: 99, by: 1ms }',
    'bob: get /x',
    'bob: sync /x',
    'alice: ls /',
    'wait: 4s',
    'restart: s2',
    'wait: 2s',
    'bob: set /x 1',
  ];
  const head = `ensemble: { servers: ${servers} }`;

  const { caught } = play(lines, head, servers);
  expect(new Set(caught.map(({ packet }) => packet))).toEqual(new Set(['PROPOSAL', 'ACK', 'COMMIT', 'REPLY']));
  const replies = caught.filter(({ packet }) => packet === 'REPLY');
  expect(replies.map((note) => cargoOf(note).operation?.op)).toEqual(['setData']);
});

test.for(['OP', 'REQUEST', 'REPLY'])('"write" picks the %s of a change to its path, and of nothing else', (type) => {
  const others = ['bob: create /y', 'bob: get /x', 'bob: sync /x', 'bob: "multi { check /x; set /y 1 }"'];
  const changes = ['bob: set /x 1', 'bob: "multi { set /y 2; delete /x }"'];
  const fault = `delay: { type: ${type}, write: /x, times: 9, by: 1ms }`;
  const { caught } = play([...READY, 'bob: create /x', fault, ...others, ...changes]);

  expect(caught.map((note) => cargoOf(note).operation?.op)).toEqual(['setData', 'multi']);
});

test('a script that expects `packet-caught` means a hold or a delay, unless it names the action', () => {
  const isNoted = (operands: string): boolean =>
    play([...READY, 'drop: { type: PING, to: s1 }', 'wait: 2s'], `expect: [trace: { note: packet-caught${operands} }]`)
      .ok;
  expect([isNoted(''), isNoted(', action: drop')]).toEqual([false, true]);
});

test('a release says so if its packet is no longer held', async () => {
  const lines = [...READY, 'delay: { type: COMMIT, to: s1, by: 1s }', 'alice: create /x', 'release: { type: COMMIT }'];
  expect(await told(lines)).toContain("no change: there's nothing to release");
});

test('"write" still finds a packet in flight when only a log has its transaction', () => {
  const lines = [
    'hold: { type: ACK, from: s1, write: /x }',
    'alice: create /x',
    'workload: { clients: alice, do: set / 1, rate: 500/s, for: 1200ms }',
    'wait: 2s',
  ];
  expect(play([...READY, ...lines, 'release: { type: ACK, write: /x }']).ok).toBe(true);
});

test.for([
  ['type: COMMIT, to: s1, path: /x', 'replace "path" with "write: /x"', 'type: COMMIT, to: s1, write: /x'],
  ['from: s3, to: s1, op: create', 'replace "op" with "write: /x"', 'from: s3, to: s1, write: /x'],
  ['to: s1, path: /x', 'use "write: /x"', 'to: s1, write: /x'],
  ['type: OP, zxid: 1.9', 'Replace "zxid" with "write: /x"', 'type: OP, write: /x'],
  ['type: COMMIT, to: s3', 'Write "to: followers"', 'type: COMMIT, to: followers'],
  ['type: ACK, from: leader', 'Write "from: followers"', 'type: ACK, from: followers'],
  ['type: COMMIT, to: observer', 'Write "type: INFORM"', 'type: INFORM, to: observer'],
  ['type: PING, from: bob', 'write "type: OP, op: ping"', 'type: OP, op: ping, from: bob'],
  ['type: ACK, port: client', 'Remove "port"', 'type: ACK'],
  [
    'type: SYNC, from: s1, to: leader',
    'only ACK (an acknowledgment from a follower) and PING',
    'type: ACK, from: s1, to: leader',
  ],
  [
    'type: COMMIT, to: s1, write: /y',
    'was about "create /x". To catch it, change or remove "write"',
    'type: COMMIT, to: s1',
  ],
  ['type: ACK, from: leader, to: s1', 'Swap "from" and "to"', 'type: ACK, from: s1, to: leader'],
  ['type: TRUNC, to: all', 'because nothing matched it', 'type: COMMIT, to: all'],
] as const)('a fault that never fires says why, and what works: %s', ([wrong, advice, right]) => {
  const textsWith = (selector: string): string[] =>
    play(
      [...READY, `delay: { ${selector}, by: 1ms }`, 'alice: create /x', 'wait: 2s'],
      'ensemble: { servers: 3, observers: 1 }',
    ).texts;

  expect(textsWith(wrong)).toEqual([expect.stringContaining(advice)]);
  expect(textsWith(right)).toEqual([]);
});

test.for<[string, string[], string, number]>([
  ['used up by a new session, which is', [...EARLY, 'hold: { type: COMMIT, to: s1 }', ...STALE_READ], '', 1],
  ['used up by a new session, which is', ['hold: { type: COMMIT, to: s1 }', SERVING, ...STALE_READ], '', 1],
  [
    'used up by a new session, which is',
    [...EARLY, 'delay: { type: ACK, from: followers, by: 1s }', 'alice: create /x'],
    'ensemble: { servers: 5 }',
    2,
  ],
  [
    'used up by a new session, which is',
    [...EARLY, 'delay: { type: COMMIT, to: s1, skip: 1, by: 1s }', 'alice: create /x', 'alice: create /y'],
    'clients: [alice]',
    1,
  ],
  ['held up a new session', [...EARLY, 'hold: { type: COMMIT, to: s1, write: /x }', ...STALE_READ], '', 1],
  [
    'used up by an earlier write',
    [
      ...READY,
      'disk: { server: s1, slow: 20 }',
      'alice: create /x',
      'hold: { type: ACK, from: s1, write: /x }',
      'alice: set /x 1',
    ],
    '',
    1,
  ],
])('a warning says that a fault was %s, and its lines avoid that (%#)', ([problem, lines, head, seed]) => {
  const { warnings, texts } = play(lines, head, seed);
  const advised = warnings[0]?.advisedLines ?? [];
  const mended = lines.flatMap((line, i) => [
    ...advised.flatMap((each) => (each.position === 'before' && each.path[1] === i ? each.text : [])),
    line,
  ]);

  expect(texts).toEqual([expect.stringContaining(problem)]);
  for (const other of [seed, 7, 8]) expect(play(mended, head, other)).toMatchObject({ ok: true, texts: [] });
});

const LATE_BOB = 'clients: [{ name: alice, servers: s3 }, { name: bob, servers: s1, start: false }]';

test.for<[string, string[], string, string | null]>([
  ['a client that starts later', ['hold: { type: COMMIT, to: s2 }', 'start: bob'], LATE_BOB, 'Open that session first'],
  ['an optional fault', ['hold: { type: COMMIT, to: s2, optional: true }', 'start: bob'], LATE_BOB, null],
  [
    "a session that doesn't need the blocked connection",
    [
      'hold: { type: COMMIT, to: s2, write: /x }',
      'alice: create /x',
      'link: { from: s1, to: s3, latency: 200ms }',
      'start: bob',
    ],
    LATE_BOB,
    null,
  ],
  [
    'a fault that is meant for an earlier write',
    ['hold: { type: PROPOSAL, to: s1 }', 'alice: create /x', 'hold: { type: ACK, from: s1 }', 'release: { to: s1 }'],
    LATE_BOB,
    null,
  ],
  ['a short delay', ['{ delay: { type: COMMIT, to: s1, by: 5ms }, for: 3s }', 'start: bob'], LATE_BOB, null],
  ['a ping', ['delay: { type: REPLY, to: alice, by: 1s }', 'wait: 4s'], '', 'never fired'],
  [
    'a fault after its write',
    ['alice: create /x', 'wait: 1s', 'hold: { type: COMMIT, write: /x }'],
    '',
    'move it above "alice: create /x"',
  ],
])('the warning for %s', ([, lines, head, expected]) => {
  const { texts } = play([SERVING, 'until: alice is connected', 'wait: 1s', ...lines], head);
  expect(texts).toEqual(expected === null ? [] : [expect.stringContaining(expected)]);
});

test('the terminal and Story tell the caught packet, and Why? blames it', async () => {
  const lines = [...EARLY, 'hold: { type: COMMIT, to: s1 }', ...STALE_READ];
  const packet = 'COMMIT 1.1 (createSession for alice) from s3 to s1';
  const sentence = `the network holds ${packet}, and later packets wait behind it`;
  const [story, why] = (await told(lines)).split('Why?');
  const session = openSession({ text: textOf(lines), file: 't.yaml' });
  playTo(session, 2e6);

  expect(story).toContain(sentence);
  expect(why).toContain(`bob's new session was held up, because the network had held ${packet}`);
  expect(activeBranch(session).eventLog.live.steps.map(({ facts }) => facts)).toContainEqual({
    kind: 'event',
    sentence,
  });
});

test.for([
  ['VOTE', 'NOTIFICATION'],
  ['heartbeats', 'PING OP'],
  ['watch_event', 'EVENT'],
  ['response', 'REPLY'],
  ['commit', 'COMMIT'],
] as const)('the packet "%s" leads to %s', ([word, meant]) => {
  expect(() => play([`hold: { type: ${word} }`])).toThrow(new RegExp(`did you mean ${meant.replace(' ', '.* or ')}`));
});

test.for<[string, string[], string, string]>([
  ['type: EVENT, to: bob', ['alice: set / 1'], 'bob: get /', 'EVENT (NodeDataChanged /) from s1 to bob'],
  ['type: COMMIT, to: followers', [], 'bob: create /x', 'COMMIT 1.3 (create /x) from s3 to s1'],
  ['type: ACK, from: followers', [], 'alice: create /x', 'ACK 1.3 (create /x)'],
])(
  'a request that waits behind a hold on %s blames it, and the advice works',
  async ([selector, between, request, packet]) => {
    const before = [...READY, 'bob: get -w /', `hold: { ${selector} }`, ...between];
    const blame = `because the network had held ${packet}`;
    const [, why = ''] = (await told([...before, `{ ${request}, expect: ok }`])).split('Why?');

    expect(why).toContain(blame);
    expect(why).toContain('add "async: true"');
    expect(why).not.toContain('will hold');
    expect(play([...before, request]).texts).toEqual([expect.stringContaining(blame)]);
    expect(
      play([...before, `{ ${request}, expect: ok, async: true }`, 'wait: 1s', `release: { ${selector} }`]).ok,
    ).toBe(true);
  },
);

test.for([
  [
    'was released',
    ['hold: { type: REPLY, to: bob }', '{ bob: get /, async: true }', 'wait: 1s', 'release: { to: bob }', 'pause: s1'],
  ],
  ["is another follower's", ['hold: { type: COMMIT, to: s2 }', 'link: { from: s3, to: s1, latency: 9s }']],
] as const)("a client's timeout isn't blamed on a packet that %s", ([, lines]) => {
  expect(play([...READY, ...lines, 'bob: create /x']).texts).toContainEqual(
    expect.stringContaining('with CONNECTIONLOSS. If'),
  );
});

test('Why? says what to write in a release that can never match', async () => {
  const lines = [...READY, 'hold: { type: COMMIT, to: s1 }', 'alice: create /x', 'release: { type: COMMIT, path: /x }'];
  expect(await told(lines)).toContain('replace "path" with "write: /x"');
});

test('many catches share a line, but Why? names the one that mattered', async () => {
  const writes = [
    '{ repeat: 8, do: { alice: create /n$it } }',
    'wait: 500ms',
    'alice: create /x 1',
    '{ bob: get /x, expect: ok }',
  ];

  const [story = '', why] = (
    await told([...READY, '{ delay: { type: COMMIT, to: s1, by: 100ms }, for: 1s }', ...writes])
  ).split('Why?');

  expect(story.split('the network delays')).toHaveLength(2);
  expect(story).toContain('it catches 8 more packets');
  expect(why).toContain('because the network had delayed COMMIT 1.11 (create /x) from s3 to s1 by 100 ms.');
});

test.for([
  ['type: PROPOSAL, from: leader', true],
  ['type: PROPOSAL, to: s1', false],
  ['type: PROPOSAL, times: 2', false],
] as const)('Why? says if a fault reached only one follower: %s', async ([selector, isPartial]) => {
  const [, why = ''] = (
    await told([
      ...READY,
      `hold: { ${selector} }`,
      '{ alice: create /x, async: true }',
      'wait: 1s',
      'check: /x = 2 on s3',
    ])
  ).split('Why?');

  expect(why).toContain('the network holds PROPOSAL 1.3 (create /x)');
  expect(why.includes('so it reached only one of the 2 followers')).toBe(isPartial);
});

test('Story announces a fault for each follower', () => {
  const session = openSession({
    text: textOf([...READY, 'delay: { type: ACK, from: followers, by: 3s }']),
    file: 't.yaml',
  });
  playTo(session, 2e6);
  const [facts] = activeBranch(session)
    .eventLog.live.steps.flatMap((step) => (step.facts.kind === 'fault' ? step.facts : []))
    .slice(-1);

  expect(upcomingFaultText(facts!, null)).toMatch(/ACK from s1.*ACK from s2/);
});

test('a fault on packets in flight tells them too', () => {
  const lines = [
    '{ alice: create /x, async: true }',
    'until: PROPOSAL from s3 to s1 in flight',
    'hold: { to: s1, inFlight: true }',
  ];
  expect(play([...READY, ...lines]).caught).toMatchObject([{ packet: 'PROPOSAL', rule: null }]);
});

test.for([
  ['left-role', ['wait: 11s']],
  ['client-returned', ['bob: get /x']],
] as const)("the workbench's Why? for a %s names the held packet", ([type, lines]) => {
  const session = openSession({
    text: textOf([...READY, 'hold: { type: COMMIT, to: s1 }', 'alice: create /x', ...lines]),
    file: 't.yaml',
  });

  playTo(session, 12e6);
  const entries = activeBranch(session).eventLog.entries.filter(({ notes }) =>
    notes.some((note) => note.type === type),
  );
  const { event } = entries.at(type === 'left-role' ? 0 : -1)!;

  expect(allCauses(session, event).map(({ text }) => text)).toContainEqual(
    expect.stringContaining('the network holds COMMIT 1.3'),
  );
});

test("Why? says how to catch all of a server's votes, and that works", async () => {
  const fault = 'delay: { type: NOTIFICATION, from: s2, by: 1s }';
  const script = (line: string): string[] => [...READY, line, 'kill: leader', 'wait: 500ms', 'check: s2 is down'];

  expect(await told(script(fault))).toContain('add "for: 5s" beside the fault');
  expect(await told(script(`{ ${fault}, for: 5s }`))).not.toContain('only one vote');
});

test('a fault that never fired names a later line that changed nothing', async () => {
  const move = 'move: { client: alice, to: s2 }';
  const story = await told([
    ...READY,
    move,
    'until: alice is connected to s2',
    'delay: { type: REVALIDATE, by: 3s }',
    move,
  ]);
  expect(story.replaceAll(/\s+/g, ' ')).toContain(`Meanwhile, "${move}" changed nothing`);
});

test.for([
  ['drop', 'drops'],
  ['duplicate', 'duplicates'],
])('a `%s` tells its hit once, and that TCP rules it out', async ([verb, deed]) => {
  const fault = `${verb}: { type: PROPOSAL, to: s1, write: /x }`;
  const out = await told([SERVING, 'until: alice, bob are connected', fault, 'alice: create /x', 'alice: create /y']);

  expect(out).toContain(`The network ${deed} PROPOSAL 1.3 from s3 to s1`);
  expect(out).toContain("can't happen on a real TCP connection");

  const ping = await told([SERVING, `${verb}: { type: PING, to: s1, from: s3 }`, 'wait: 2s']);
  expect(ping.split(`the network ${deed} PING from s3 to s1, which can't happen on TCP`)).toHaveLength(2);
});
