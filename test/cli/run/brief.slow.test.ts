// Without --level, `zablab run` says each thing once. The whole story of the same run is the oracle.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { makeNameLookup } from '../../../src/ensemble/names.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { listNames } from '../../../src/text/narration/together.ts';
import { zablab } from '../../support/command-line.ts';

async function narrate(keys: readonly string[], lines: readonly string[], ...flags: string[]): Promise<string> {
  const stdin = ['name: t', ...keys, 'script:', ...['until: all serving', ...lines].map((line) => `  - ${line}`)].join(
    '\n',
  );
  return (await zablab(['run', '-', ...flags], { stdin })).out;
}

const countOf = (text: string, part: string): number => text.split(part).length - 1;

/** The names that a list or its ranges stand for. A count gives as many blanks. */
function expand(list: string): string[] {
  if (/^\d/.test(list)) return Array.from({ length: Number.parseInt(list, 10) }, () => '');
  return list.split(/, and |, | and /).flatMap((part) => {
    const [from = 0, to = from] = part.split(' to ').map((name) => Number(name.slice(1)));
    return Array.from({ length: to - from + 1 }, (_, i) => `s${from + i}`);
  });
}

test('a list of names stands for exactly those names, and stays short', async () => {
  const names = makeNameLookup(openRun(parseScenario('name: t', 't')).ensemble);
  await fc.assert(
    fc.property(fc.uniqueArray(fc.integer({ min: 1, max: 14 }), { minLength: 1, maxLength: 14 }), (sids) => {
      const listed = listNames(
        sids.map((sid) => `s${sid}`),
        names,
      );
      const wanted = sids.toSorted((a, b) => a - b).map((sid) => (/^\d/.test(listed) ? '' : `s${sid}`));
      expect([expand(listed), listed.length < 40]).toEqual([wanted, true]);
    }),
  );
});

test('checks and expectations appear where they were decided, and the totals are left out', async () => {
  const lines = [
    '{ a: create /k, expect: ok }',
    'pause: leader',
    'until: new leader',
    'check: s1 is down',
    '{ until: s1 is down, within: 1s }',
  ];

  const out = await narrate(['clients: [a]', 'expect: [/k exists on leader, may-miss: elections below 1]'], lines);
  expect(out).toMatch(/created \/k ✓\n.*✓ until: new leader \(10\.\d s\)\n +[\d.]+ {2}✗ check: s1 is down\n/s);
  expect(out).toMatch(
    /✗ until: s1 is down \(timed out after 1\.0 s\)\n.* end {2}✓ \/k exists on leader\n +end {2}! elections below 1 \(1\)\n/s,
  );

  expect(out).not.toMatch(/Servers:|Expectations:|createSession/);
});

test('an election among any number of servers fits a screen, and keeps the winner and every synchronization', async () => {
  for (const [size, seed] of [
    [3, 1],
    [5, 2],
    [9, 3],
    [25, 1],
  ] as const) {
    const args = [
      [`ensemble: { servers: ${size} }`, `seed: ${seed}`],
      ['kill: leader', 'until: new leader'],
    ] as const;

    const [brief = '', story = ''] = [await narrate(...args), await narrate(...args, '--level', 'story')].map((out) =>
      out.slice(out.indexOf('is killed')),
    );
    const synchronized = (out: string): number =>
      [...out.matchAll(/synchronizes (.*) with an? /g)].flatMap(([, list]) => expand(list!)).length;
    expect([synchronized(brief), brief.match(/s\d+ +wins .*/g)]).toEqual([
      synchronized(story),
      story.match(/s\d+ +wins .*/g),
    ]);

    expect(countOf(brief, '\n')).toBeLessThan(18);
  }
});

test('a repeated sentence is printed once, with its count and its last time', async () => {
  const args = [
    ['ensemble: { servers: 1 }', 'preset: 3.8.0', 'clients: [a]'],
    ['a: create /k', 'kill: s1', 'wipe: s1', 'start: s1', 'wait: 30s'],
  ] as const;
  const times = [...(await narrate(...args, '--level', 'story')).matchAll(/([\d.]+) +s1 +refuses/g)].map(
    ([, time]) => time,
  );
  expect((await narrate(...args)).match(/[\d.]+ +s1 +refuses.*/g)).toEqual([
    expect.stringMatching(`^${times[0]} .* \\(${times.length} times, the last at ${times.at(-1)} s\\)$`),
  ]);
});

test("a client's results keep their order", async () => {
  const reads = ['a: get /k', 'a: get /k', 'a: get /k'];
  const out = await narrate(['clients: [a]'], ['a: create /k', ...reads, 'a: delete /k', 'a: create /k', ...reads]);
  expect(countOf(out, '(3 times')).toBe(2);
});

test("an async request gets a line when it starts, unless it's answered at once", async () => {
  const set = (value: string): string => `{ a: set / ${value}, async: true }`;
  const lines = [
    'until: a is connected',
    set('prompt'),
    'wait: 1s',
    'cut-off: a',
    set('lost'),
    'wait: 8s',
    set('late'),
  ];
  expect((await narrate(['clients: [a]'], lines)).match(/(sends|queues) .*/g)).toEqual([
    'sends set / lost',
    'queues set / late',
  ]);
});

test('each turn of a repeat gets a row, the first that fails is narrated, and a group shares a line', async () => {
  const lines = [
    'g: create /$client',
    '{ repeat: "g1, x, y, g2", do: [{ g1: set /$it v, expect: ok }, wait: 1s] }',
    '{ repeat: 40, do: { g1: get / } }',
  ];
  const out = await narrate(['clients: [{ name: g, count: 3 }]'], lines);
  expect(out).toMatch(
    /✓ g: create \/\$client → 3 ok\n.*-- repeat: g1, x, y, g2 \(set, wait\)\n.*✓ g1 {2}ok\n.*✗ x\n.*g1 +set \/x v → NONODE ✗\n.*✗ y {2}.*NONODE\n.*✓ g2 {2}ok\n/,
  );
  expect(out).toMatch(/✓ turn 1 .*\n.*✓ 38 more turns.*\n.*✓ turn 40 /);
});

test("a group's requests aren't counted as turns", async () => {
  const requests = Array.from({ length: 12 }, (_, i) => `g: create /$client-${i}`);
  const out = await narrate(['clients: [{ name: g, count: 3 }]'], requests);
  expect([countOf(out, '→ 3 ok'), countOf(out, 'more turns')]).toEqual([12, 0]);
});

test('sessions that expire together share their lines, and a client that gives up names its rule', async () => {
  const out = await narrate(
    ['clients: [{ name: g, count: 6 }]'],
    ['until: g is connected', 'kill: all', 'wait: 20s', 'start: all', 'wait: 15s'],
  );
  expect(out).toMatch(/g1 to g6 give up .*\n +This Java client .* before 3\.9\.3 keep trying\.\n/);
  expect(out).toMatch(
    /the sessions of g1 to g6 because they timed out\n.* commits 2\.1 to 2\.6 \(each a closeSession\)\n/,
  );
});

test('a violation is stated in the verdict and in its last step, and only an expected one keeps its narration', async () => {
  const lines = [
    'a: create /k',
    '{ pick: leader, as: old }',
    'move: { client: a, to: old }',
    'until: a is connected to old',
    'partition: [[old, a]]',
  ];

  const args = [...lines, 'a: set /k lost', 'until: leader is not old'];
  const keys = ['clients: [{ name: a, timeout: 30s }]', 'mutations: [commit-with-minority]'];
  const [unexpected, expected] = [
    await narrate(keys, args),
    await narrate([...keys, 'expect: [violates: I-LOSS]'], args),
  ];

  for (const out of [unexpected, expected]) {
    expect([countOf(out, 'without committed transaction'), countOf(out, 'Bug: Yes')]).toEqual([2, 1]);
  }

  expect([unexpected, expected].map((out) => [out.includes('✓ until'), out.includes('Add --level story')])).toEqual([
    [false, true],
    [true, false],
  ]);
});

test("failures that don't fit beside the verdict are listed at the end", async () => {
  const out = await narrate(
    ['ensemble: { servers: 5 }'],
    [1, 2, 3, 4, 5].map((n) => `check: s${n} is down`),
  );
  expect([1, 2, 3, 4, 5].map((n) => countOf(out.slice(out.indexOf('\n✗ ')), ` check: s${n} `))).toEqual([
    1, 1, 1, 1, 1,
  ]);
});

test.for([
  [['pause: s1', 'wait: 4s', 'kill: s3', 'wait: 7s', 'resume: s1', 'wait: 30s'], "s1 hasn't heard s2's vote", 1],
  [['drop: { type: ACKEPOCH }', 'kill: s3', 'wait: 30s'], 's2 is waiting for a quorum to accept its epoch', 1],
  [['drop: { type: ACKEPOCH }', 'kill: s3', 'wait: 1s', 'kill: s1', 'wait: 9s'], 'is waiting', 0],
  [['{ hold: { type: ACKEPOCH }, for: 99s }', 'kill: s3', 'wait: 90s'], 'attempts to form a quorum keep failing', 1],
  [['pause: s3', 'wait: 30s'], 'are waiting', 0],
  [['pause: s3', '{ until: new leader, within: 8s }'], 'give up if that takes 10 s (syncLimit)', 1],
  [
    ['stall: { server: s3, thread: LearnerCnxAcceptor }', 'restart: s1', '{ until: s1 serving, within: 5s }'],
    's1 is waiting to hear from s3, and will give up if that takes 20 s (initLimit)',
    1,
  ],
  [['partition: [s1, s2]'], '{s1} | {s2} and the rest', 1],
  [['partition: [s1, [s2, s3]]'], 'and the rest', 0],
] as const)('the story of %j says "%s" %d time(s)', async ([lines, words, count]) => {
  expect(countOf(await narrate([], lines), words)).toBe(count);
});

test('an expiry names the server that last served the session, and not one that its client only tried', async () => {
  const head = ['ensemble: { servers: 5 }', 'clients: [{ name: alice, servers: "s1, s2" }]'];
  const out = await narrate(head, ['alice: create -e /me', 'partition: [[s1, s2, alice]]', 'wait: 15s']);
  expect(out).toContain(`last connected to ${/connects to (s\d)/.exec(out)![1]}.`);
});

test("an election that never ends is told with its cause, after one line for the sites' cut", async () => {
  const keys = ['ensemble: { servers: 5 }', 'sites: { east: [s1, s2], mid: [s3], west: [s4, s5] }'];
  const lines = ['cut: east <> west', 'power-loss: s5', '{ until: new leader, within: 25s }'];
  const out = (await narrate(keys, lines)).replaceAll(/\s+/g, ' ');

  expect(countOf(out, '-- the links are cut both ways from s1 and s2 to s4 and s5')).toBe(2);
  expect(out).toContain("choose s4, but s4 can't hear s1 or s2");
  expect(out).toMatch(/Why\? .*chose s4, but s4 couldn't hear s1 or s2/);
});

test("a leader that can't log is told at the end of a run that passes, and in a write's Why?", async () => {
  const faults = ['a: create /k', 'cut: s1 <> s3', 'stall: { server: s3, thread: SyncThread }'];
  const keys = ['clients: [{ name: a, servers: s2 }]'];
  const passed = await narrate(keys, [...faults, 'wait: 5s']);
  const failed = await narrate(keys, [...faults, '{ a: set /k x, expect: ok }']);

  expect(passed).toContain("-- s2 answers s3's pings, so s3 stays in office, but s3 can't log");
  expect(passed).toContain('-- the run ends, and still no write can commit');
  expect(failed.replaceAll(/\s+/g, ' ')).toContain("s3's SyncThread had stalled), and s2 answered s3's pings");
});
