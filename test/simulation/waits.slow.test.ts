// A script's waits and its first fault mean what their author meant.

import { describe, expect, test } from 'vitest';
import { simulate } from '../../src/library/simulate.ts';
import type { RunOptions } from '../../src/simulation/run-scenario.ts';
import { runText } from '../support/run-text.ts';

const SERVING = 'until: all serving';
const ALICE = 'clients: [alice]';
const STORED = "traceVersion: '0.16.0'";

function failuresOf(head: string, script: readonly string[], options: RunOptions = {}): string[] {
  const { expectations } = runText(head, script, options).result;
  return expectations.flatMap(({ ok, text, mismatch, found }) => (ok ? [] : `${text}: ${mismatch ?? found}`));
}

describe("a wait doesn't accept a belief that was already wrong", () => {
  const SETUP = [SERVING, 'alice: create /a 1'];
  const WRITE = '{ alice: set /a 2, expect: ok }';
  const failover = (head: string, lines: readonly string[]): number | null | undefined =>
    runText(head, [SERVING, ...lines]).result.measurements.find(({ name }) => name === 'failover')?.value;

  test.for([
    ['kill: leader', 'alice is connected'],
    ['stop: leader', '1 of alice are connected'],
    ['kill: s3', 'alice is connected to all'],
    ['pause: leader', 'alice is connected'],
    ['expire: alice', 'alice is connected'],
    ['break: [alice, s1]', 'alice is connected'],
  ] as const)('a write succeeds after "%s" and "until: %s"', ([fault, condition]) => {
    const head = 'clients: [{ name: alice, servers: s1, curator: true, timeout: 30s }]';
    expect(failuresOf(head, [...SETUP, fault, `until: ${condition}`, WRITE])).toEqual([]);
  });

  test.for([
    ['stop: leader', 'leader elected'],
    ['isolate: leader', 'leader elected'],
    ['kill: s3', 's1, s2 serving'],
    ['kill: s3', '2 of all serving'],
  ] as const)('after "%s", "until: %s" ends in the next epoch', ([fault, condition]) => {
    const script = [SERVING, fault, `until: ${condition}`, 'check: leader has currentEpoch 2'];
    expect(failuresOf('', script)).toEqual([]);
  });

  test('a deposed leader has to rejoin', () => {
    const lines = [SERVING, 'isolate: s3', 'until: new leader', 'heal: all', SERVING, 'check: s3 is FOLLOWING'];
    expect(failuresOf('ensemble: { tickTime: 3s }', lines)).toEqual([]);
  });

  test.for([
    ['isolate: s1', 'leader elected', 0],
    ['isolate: s1', '2 of all serving', 0],
    ['{ isolate: leader, for: 1s }', 'leader elected', 1_000_000],
  ] as const)('after "%s", "until: %s" accepts what is right', ([fault, condition, us]) => {
    expect(failover('', [fault, `{ until: ${condition}, measure: failover }`])).toBe(us);
  });

  test('a check asks what a process believes', () => {
    expect(failuresOf(ALICE, [...SETUP, 'isolate: leader', 'check: [all serving, alice is connected]'])).toEqual([]);
  });

  test('a wait that times out names the processes', () => {
    expect(failuresOf('', [SERVING, 'isolate: s1', '{ until: all serving, within: 1s }'])).toEqual([
      expect.stringMatching(/Still waiting after 1.* \(s1 hasn't noticed a fault yet\)/),
    ]);
  });

  test.for([
    ['isolate: s3', 's3 is LEADING'],
    ['isolate: s3', 'leader is s3'],
    ['isolate: s3', 'not no leader'],
    ['isolate: s3', 'exactly 2 of all are FOLLOWING'],
    ['isolate: s1', 's1 is FOLLOWING'],
    ['isolate: s1', 's1 is BROADCAST'],
    ['isolate: s1', 's1 is not LOOKING'],
    ['pause: s3', 's3 is LEADING'],
    ['pause: alice', 'alice is connected'],
    ['cut-off: alice', 'alice is not connecting'],
  ] as const)('after "%s", only a check accepts "%s"', ([fault, condition]) => {
    const script = [...SETUP, fault, `check: ${condition}`, `{ until: ${condition}, within: 1s }`];

    expect(failuresOf(ALICE, script)).toEqual([expect.stringMatching(/^until: .*Still waiting/)]);
    expect(failuresOf(`${ALICE}\ntraceHash: 0123456789abcdef\ntraceVersion: 0.17.0`, script)).toEqual([]);
  });

  test("a role that can't be established is wrong too", () => {
    const script = ['until: s3 is LEADING', 'isolate: s3', '{ until: s3 is LEADING, within: 1s }'];
    expect(failuresOf('', script)).toEqual([expect.stringContaining("s3 hasn't noticed")]);
  });

  test.for(['s3 is paused', 'leader is paused', 's3 is not down'])('"%s" is no belief', (condition) => {
    expect(failover('', ['pause: s3', `{ until: ${condition}, measure: failover }`])).toBe(0);
  });

  test.for([
    ['cut-off: alice', '3.9s', 'let-back: alice'],
    ['pause: alice', '4.5s', 'resume: alice'],
  ] as const)('after "%s" for %s, a client has to hear from a server', ([fault, time, repair]) => {
    const script = [...SETUP, fault, `wait: ${time}`, repair, 'until: alice is connected', WRITE];
    expect(failuresOf('clients: [{ name: alice, timeout: 6s }]', script)).toEqual([]);
  });

  test.for(['7s', '8s', '9s'])('servers keep serving after a cut of %s and a wait for them', (time) => {
    const script = [SERVING, 'isolate: s3', `wait: ${time}`, 'heal: all', SERVING, 'say: Back', 'wait: 10s'];
    const { notes } = runText('', script);
    const later = notes.slice(notes.findIndex(({ type }) => type === 'said'));

    expect(later.filter(({ type }) => type === 'left-role')).toEqual([]);
  });

  test('a counterexample of 0.16.0 keeps its timing', () => {
    expect(failover(STORED, ['stop: leader', '{ until: leader elected, measure: failover }'])).toBe(0);
  });

  test('in the library', async () => {
    const sim = simulate({ clients: ['alice'] });
    sim.kill('leader');
    await sim.until('alice is connected', 0);
    await sim.until('alice is connected');
    await expect(sim.run(() => sim.clients['alice']!.create('/a'))).resolves.toBe('/a');
  });
});

describe('a final condition', () => {
  const resultOf = (head: string, fault: string) => runText(`${ALICE}\n${head}`, [SERVING, fault]).result;

  test.for([
    ['pause: alice', 'alice is connected'],
    ['pause: s3', 's3 is LEADING'],
    ['pause: all', 'leader is s3'],
  ] as const)('fails after "%s" if it is "%s", unless it asks for a belief', ([fault, condition]) => {
    const passes = (head: string): boolean => resultOf(head, fault).ok;

    expect([`expect: [${condition}]`, `eventually: [${condition}]`].filter(passes)).toEqual([]);
    expect(passes(`expect: [${condition}]\nuntil: 2s`)).toBe(true);
    expect(passes(`expect: [{ state: ${condition}, before: 2s }]`)).toBe(true);
  });

  test('plays on until it holds for a better reason', () => {
    const { ok, servers } = resultOf('expect: [leader elected]', 'pause: leader');
    expect([ok, servers[1]?.state]).toEqual([true, 'LEADING']);
  });
});

describe("a request after a wait for a leader isn't spent on a server that's down", () => {
  const lostOf = (head: string, request: string): number =>
    ['1', '2', '3'].filter((seed) => {
      const script = [SERVING, 'alice: create /a', 'kill: leader', 'until: new leader', request];
      const { notes } = runText(head, script, { seed });
      return notes.some((note) => note.type === 'client-returned' && note.error === 'CONNECTIONLOSS');
    }).length;

  test.for([1, 2, 3])('in the library, where requests keep their order (seed %d)', async (seed) => {
    const sim = simulate({ seed, clients: ['alice'] });
    const alice = sim.clients['alice']!;
    sim.kill('s1');
    sim.kill('s2');
    await sim.until('no leader');
    sim.restart('s1');
    await sim.until('leader elected');

    const [path, { version }] = await sim.run(() => Promise.all([alice.create('/a'), alice.set('/a', '2')]));
    expect([path, version]).toEqual(['/a', 1]);
  });

  test('so it succeeds', () => expect(lostOf(ALICE, 'alice: set /a 1')).toBe(0));

  test.for([
    [ALICE, '{ alice: set /a 1, expect: [ok, CONNECTIONLOSS] }'],
    [`${ALICE}\n${STORED}`, 'alice: set /a 1'],
    ['clients: [{ name: alice, servers: s3 }]', 'alice: set /a 1'],
  ] as const)('unless that was meant, or it has no other: %s %s', ([head, request]) => {
    expect(lostOf(head, request)).toBeGreaterThan(0);
  });
});

describe("a fault doesn't overtake the clients' first sessions", () => {
  const APP = 'clients: [{ name: app, count: 3, timeout: 6s }]';
  const PAUSE = '{ pause: app, for: 20s }';

  /** Returns the number of sessions that were open at the script's last line, and that line's time. */
  function atLastLine(head: string, script: readonly string[]) {
    const { notes } = runText(head, script);
    const last = notes.findLastIndex((note) => note.type === 'script' && note.what === 'entered');
    const sessions = notes.slice(0, last).filter(({ type }) => type === 'client-session').length;
    return { sessions, atUs: notes[last]!.atUs };
  }

  test('so a long pause expires them', () => {
    expect(failuresOf(`${APP}\nexpect: [app has expired above 2]`, [SERVING, PAUSE])).toEqual([]);
  });

  test('even after a request', () => {
    expect(atLastLine(APP, [SERVING, 'app1: ls /', 'kill: leader']).sessions).toBe(3);
  });

  test.for<[string, string, string[]]>([
    ['a check', APP, [SERVING, 'check: all serving']],
    ['a move', APP, [SERVING, 'move: { client: app1, to: s1 }']],
    ['a fault with "at"', APP, [SERVING, '{ pause: app, at: 1ms }']],
    ['a fault after another wait', APP, [SERVING, 'wait: 1ms', PAUSE]],
    ['a fault after another opening', APP, ['until: leader elected', PAUSE]],
    ['a fault on the handshake', APP, [SERVING, 'hold: { type: CONNECT }', PAUSE]],
    ['a counterexample of 0.16.0', `${APP}\n${STORED}`, [SERVING, PAUSE]],
  ])("%s doesn't wait", ([, head, script]) => {
    expect(atLastLine(head, script).sessions).toBe(0);
  });

  test.for<[string, string, string[]]>([
    ["can't reach a server", 'clients: [alice, bob]', ['cut-off: bob']],
    ["hasn't been started", 'clients: [alice, { name: bob, start: none }]', []],
    ['is refused', 'ensemble: { servers: 1, maxCnxns: 1 }\nclients: [alice, bob]', []],
  ])("it doesn't wait for a client that %s", ([, head, before]) => {
    const { sessions, atUs } = atLastLine(head, [...before, SERVING, 'kill: s1']);

    expect(sessions).toBe(1);
    expect(atUs).toBeLessThan(6_000_000);
  });
});

test('a run waits for a workload\'s "for", unless the workload was stopped', () => {
  const head = `${ALICE}\nexpect: [alice has confirmed above 25]`;
  const script = [SERVING, 'alice: create /a 1', 'workload: { clients: alice, do: set /a $n, rate: 1/s, for: 30s }'];

  expect(failuresOf(head, script)).toEqual([]);
  expect(runText(head, [...script, 'workload: { clients: alice, rate: 0/s }']).result.virtualUs).toBeLessThan(
    5_000_000,
  );
});
