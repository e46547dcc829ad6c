import { describe, expect, test } from 'vitest';
import { peek } from '../../src/base/parts.ts';
import { breakLink } from '../../src/kernel/link-close.ts';
import { setLinkQuality } from '../../src/kernel/link-path.ts';
import { addRule } from '../../src/kernel/message-rules.ts';
import { breakBetween, healAll, openLinks, partition, setBlocked } from '../../src/kernel/network-faults.ts';
import { boot, kill, powerLoss, setPaused } from '../../src/kernel/node.ts';
import { nextTime } from '../../src/kernel/run.ts';
import type { World } from '../../src/kernel/world.ts';
import { failuresOf, linkIdOf, makePeers, PORT, readBy, say, tell } from '../support/connected-pair.ts';
import { act, play, type Lab, type LabOptions } from '../support/kernel-world.ts';

const A = 0;
const B = 1;
const SECOND = 1_000_000;

/** Makes a link on which B has connected to A, and both read. */
function connected(options: LabOptions = {}): Lab & { readonly id: number } {
  const lab = makePeers(['A', 'B'], options);
  play(lab.world, 10);
  tell(lab.world, B, { type: 'dial', to: A });
  play(lab.world, 10_000);
  return { ...lab, id: linkIdOf(lab.world, B) };
}

function later(world: World, time: number): void {
  act(world, () => undefined, world.now + time);
}

function lossOfPower(world: World, node: number): void {
  act(world, () => powerLoss(world, node, { keep: 'none', torn: false }));
}

function links(world: World): number {
  return peek(world.parts, world.links).slots.size;
}

describe('a connection', () => {
  test('delivers in order and without loss, both ways [R18]', () => {
    const lab = connected({
      network: { latencies: [50, 100, 900, 3000], lossPerMillion: 200_000, retransmissionsMax: 30 },
    });
    const names = Array.from({ length: 60 }, (_, i) => `n${i}`);
    say(lab.world, A, ...names);
    say(lab.world, B, ...names);
    later(lab.world, 10 * SECOND);
    expect(readBy(lab, 'A')).toEqual(names);
    expect(readBy(lab, 'B')).toEqual(names);
  });

  test('delays a lost packet and those after it by a retransmission timeout', () => {
    const delays = [...Array(20).keys()].map((seed) => {
      const lab = connected({ seed: String(seed), network: { lossPerMillion: 0 } });
      act(lab.world, () => setLinkQuality(lab.world, A, B, { latencies: [100], lossPerMillion: 300_000 }));
      say(lab.world, A, 'one');
      const start = lab.world.now;
      play(lab.world, start + SECOND);
      return lab.world.now - start;
    });
    expect(new Set(delays)).toContain(100);
    expect(new Set(delays)).toContain(200_100);
    for (const delay of delays) expect((delay - 100) % 200_000).toBe(0);
  });

  test('is refused at once if nobody listens, and after two minutes if the host is unreachable', () => {
    const dead = makePeers(['A', 'B'], { asleep: true });
    act(dead.world, () => boot(dead.world, B));
    play(dead.world, 10);
    tell(dead.world, B, { type: 'dial', to: A });
    play(dead.world, 10_000);
    expect(dead.log.at(-1)).toBe('B.Connector refused');
    expect(dead.world.now).toBeLessThan(1000);

    lossOfPower(dead.world, A);
    tell(dead.world, B, { type: 'dial', to: A });
    play(dead.world, 60 * SECOND);
    expect(dead.log.at(-1)).toBe('link ');
    play(dead.world, 200 * SECOND);
    expect(dead.log.at(-1)).toBe('B.Connector refused');
    expect(links(dead.world)).toBe(0);
  });

  test('retransmits an unanswered SYN and reaches a host that comes back in time', () => {
    const lab = makePeers(['A', 'B']);
    play(lab.world, 100);
    act(lab.world, () => partition(lab.world, [[A]]));
    tell(lab.world, B, { type: 'dial', to: A });
    later(lab.world, 2 * SECOND);
    expect(lab.log).not.toContain('B.Connector connected> start');
    act(lab.world, () => healAll(lab.world));
    later(lab.world, 2 * SECOND);
    expect(lab.log).toContain('B.Connector connected> start');
  });

  test('delivers a blocked SYN reply after the partition heals', () => {
    const lab = makePeers(['A', 'B'], { network: { latencies: [1000] } });
    play(lab.world, 100);
    tell(lab.world, B, { type: 'dial', to: A });
    play(lab.world, 1100);
    act(lab.world, () => setBlocked(lab.world, A, B, true), 1500);
    later(lab.world, 10 * SECOND);
    expect(lab.log).toContain('A.Acceptor accepted> start');
    expect(lab.log).not.toContain('B.Connector connected> start');
    act(lab.world, () => healAll(lab.world));
    later(lab.world, SECOND);
    expect(lab.log).toContain('B.Connector connected> start');
  });

  test('is retried if the host loses power before its reply is sent', () => {
    const lab = makePeers(['A', 'B'], { network: { latencies: [1000], keepaliveUs: 10 * SECOND } });
    play(lab.world, 100);
    tell(lab.world, B, { type: 'dial', to: A });
    play(lab.world, 1100);
    act(lab.world, () => setBlocked(lab.world, A, B, true), 1500);
    later(lab.world, 5000);
    lossOfPower(lab.world, A);
    act(lab.world, () => healAll(lab.world));
    later(lab.world, 3 * SECOND);
    expect(lab.log).not.toContain('B.Connector connected> start');
    act(lab.world, () => boot(lab.world, A));
    later(lab.world, 60 * SECOND);
    expect(lab.log).toContain('B.Connector connected> start');
    say(lab.world, B, 'hello');
    later(lab.world, SECOND);
    expect(readBy(lab, 'A')).toEqual(['hello']);
    expect(readBy(lab, 'B')).toEqual([]);
  });

  test('delivers pending data after a close, then the end of the stream', () => {
    const lab = connected();
    say(lab.world, A, 'one', 'two');
    tell(lab.world, A, { type: 'close' });
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['one', 'two', 'eof']);
    expect(readBy(lab, 'A')).toEqual(['local']);
  });

  test('lets the peer send after a close and answers with a reset', () => {
    const lab = connected();
    tell(lab.world, A, { type: 'close' });
    later(lab.world, 1000);
    say(lab.world, B, 'in vain');
    later(lab.world, 1000);
    expect(failuresOf(lab, 'B')).toEqual([]);
    say(lab.world, B, 'again');
    later(lab.world, 1000);
    expect(failuresOf(lab, 'B')).toEqual(['B.Writer failed broken']);
    expect(readBy(lab, 'A')).toEqual(['local']);
  });

  test('answers in-flight data with a reset if the receiver has closed', () => {
    const lab = connected();
    say(lab.world, B, 'crossing');
    tell(lab.world, A, { type: 'close' });
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['eof']);
    say(lab.world, B, 'next');
    later(lab.world, 1000);
    expect(failuresOf(lab, 'B')).toEqual(['B.Writer failed broken']);
  });

  test('is freed only after both sides release it', () => {
    const lab = connected();
    tell(lab.world, A, { type: 'close' });
    later(lab.world, 1000);
    expect(links(lab.world)).toBe(1);
    tell(lab.world, B, { type: 'close' });
    play(lab.world, lab.world.now + 10);
    expect(links(lab.world)).toBe(0);
    say(lab.world, A, 'late');
    later(lab.world, 1000);
    expect(failuresOf(lab, 'A')).toEqual(['A.Writer failed broken']);
  });

  test('closes when its process is killed, delivering sent data and then the end of the stream', () => {
    const lab = connected();
    say(lab.world, A, 'one');
    play(lab.world, lab.world.now);
    act(lab.world, () => kill(lab.world, A));
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['one', 'eof']);
  });

  test('is cleaned up when both sides are killed at once', () => {
    const lab = connected();
    say(lab.world, A, 'one');
    say(lab.world, B, 'two');
    act(lab.world, () => kill(lab.world, A));
    act(lab.world, () => kill(lab.world, B));
    play(lab.world, 60 * SECOND);
    expect(links(lab.world)).toBe(0);
    expect(nextTime(lab.world)).toBe(Infinity);
  });

  test('never receives data from an earlier connection between the same nodes [R18]', () => {
    for (const how of ['kill', 'power', 'break'] as const) {
      const lab = connected({ network: { latencies: [5000] } });
      later(lab.world, 20_000);
      say(lab.world, B, 'old1', 'old2');
      play(lab.world, lab.world.now + 10);
      if (how === 'kill') act(lab.world, () => kill(lab.world, A));
      if (how === 'power') lossOfPower(lab.world, A);
      if (how === 'break') {
        act(lab.world, () => breakBetween(lab.world, A, B, PORT, { keep: [0, 0], noticeUs: [0, 0] }));
      }

      act(lab.world, () => boot(lab.world, A));
      later(lab.world, 100);
      tell(lab.world, B, { type: 'dial', to: A });
      later(lab.world, 20_000);
      say(lab.world, B, 'new');
      later(lab.world, SECOND);
      expect(readBy(lab, 'A').filter((name) => name !== 'reset')).toEqual(['new']);
      const ids = openLinks(lab.world).map((link) => link.incarnation);
      expect(ids).toContain(2);
    }
  });
});

describe('a connection break', () => {
  test('loses a separate suffix in each direction, and each side notices independently [R18]', () => {
    const lab = connected({ network: { latencies: [1000] } });
    later(lab.world, 10_000);
    say(lab.world, A, 'a1', 'a2', 'a3');
    say(lab.world, B, 'b1', 'b2', 'b3');
    play(lab.world, lab.world.now);
    const start = lab.world.now;

    // B opened the connection. Direction 0 therefore leads from B to A, and side 0 is B.
    act(lab.world, () => breakLink(lab.world, lab.id, { keep: [1, 2], noticeUs: [7000, 3000] }));
    play(lab.world, start + 5000);
    expect(readBy(lab, 'A')).toEqual(['b1', 'reset']);
    expect(readBy(lab, 'B')).toEqual(['a1', 'a2']);
    say(lab.world, B, 'into the void');
    play(lab.world, start + 20_000);
    expect(readBy(lab, 'B')).toEqual(['a1', 'a2', 'reset']);
    expect(readBy(lab, 'A')).toEqual(['b1', 'reset']);
    expect(failuresOf(lab, 'B')).toEqual([]);
    say(lab.world, B, 'now it knows');
    later(lab.world, 10);
    expect(failuresOf(lab, 'B')).toEqual(['B.Writer failed broken']);
  });

  test('loses different suffixes in different runs when drawn at random', () => {
    const outcomes = new Set<string>();
    for (let seed = 0; seed < 30; seed++) {
      const lab = connected({ seed: String(seed) });
      say(lab.world, A, 'a1', 'a2', 'a3');
      say(lab.world, B, 'b1', 'b2', 'b3');
      play(lab.world, lab.world.now);
      act(lab.world, () => breakBetween(lab.world, A, B, null, null));
      later(lab.world, SECOND);
      outcomes.add(`${readBy(lab, 'A').length - 1},${readBy(lab, 'B').length - 1}`);
      expect(readBy(lab, 'A').at(-1)).toBe('reset');
    }
    expect(outcomes.size).toBeGreaterThan(8);
  });

  test('delivers nothing after a lost packet', () => {
    const lab = connected();
    addRule(lab.world, { match: { packet: 'held' }, action: 'hold', delayUs: 0, skip: 0, times: 1 });
    say(lab.world, A, 'one', 'held', 'three');
    later(lab.world, 1000);
    act(lab.world, () => breakLink(lab.world, lab.id, { keep: [9, 9], noticeUs: [0, 0] }));
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['one', 'reset']);
  });

  test('refuses a connection attempt in progress', () => {
    const lab = makePeers(['A', 'B'], { network: { latencies: [1000] } });
    play(lab.world, 10);
    tell(lab.world, B, { type: 'dial', to: A });
    play(lab.world, 20);
    act(lab.world, () => breakBetween(lab.world, A, B, PORT, null));
    later(lab.world, 5000);
    expect(lab.log.slice(-2)).toEqual(['B.Connector refused', 'input act']);
    expect(links(lab.world)).toBe(0);
  });
});

describe('an unreachable peer', () => {
  test('a partition holds in-flight data, which is retransmitted once and in order after the heal', () => {
    const lab = connected();
    say(lab.world, A, 'one', 'two');
    play(lab.world, lab.world.now);
    act(lab.world, () => partition(lab.world, [[A], [B]]));
    say(lab.world, A, 'three');
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual([]);
    act(lab.world, () => healAll(lab.world));
    say(lab.world, A, 'four');
    later(lab.world, 100_000);
    expect(readBy(lab, 'B')).toEqual([]);
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['one', 'two', 'three', 'four']);
  });

  test('data that arrived before the partition can still be read', () => {
    const lab = connected();
    act(lab.world, () => setPaused(lab.world, B, true));
    say(lab.world, A, 'one');
    later(lab.world, 1000);
    act(lab.world, () => partition(lab.world, [[A], [B]]));
    act(lab.world, () => setPaused(lab.world, B, false));
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['one']);
  });

  test('an unacknowledged sender eventually gives up, but the idle side never notices', () => {
    const lab = connected();
    act(lab.world, () => partition(lab.world, [[A], [B]]));
    say(lab.world, A, 'in vain');
    later(lab.world, 6 * SECOND);
    expect(readBy(lab, 'A')).toEqual([]);
    later(lab.world, SECOND); // The retransmission timeout of 200 ms doubles four times, 6.2 s in total.
    expect(readBy(lab, 'A')).toEqual(['reset']);
    act(lab.world, () => healAll(lab.world));
    later(lab.world, 100 * SECOND);
    expect(readBy(lab, 'B')).toEqual([]);
    say(lab.world, B, 'hello?');
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['reset']);
    expect(readBy(lab, 'A')).toEqual(['reset']);
  });

  test('the connection survives if the partition heals in time', () => {
    const lab = connected();
    act(lab.world, () => partition(lab.world, [[A], [B]]));
    say(lab.world, A, 'one');
    later(lab.world, 6 * SECOND);
    act(lab.world, () => healAll(lab.world));
    later(lab.world, 100 * SECOND);
    expect(readBy(lab, 'B')).toEqual(['one']);
    expect(readBy(lab, 'A')).toEqual([]);
  });

  test('a one-way partition still delivers in the other direction, until that sender gives up', () => {
    const lab = connected();
    act(lab.world, () => setBlocked(lab.world, B, A, true));
    say(lab.world, A, 'heard');
    say(lab.world, B, 'held');
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['heard']);
    expect(readBy(lab, 'A')).toEqual([]);
    later(lab.world, 6 * SECOND);
    expect(readBy(lab, 'B')).toEqual(['heard', 'reset']);
    expect(readBy(lab, 'A')).toEqual(['reset']);
  });

  test('a power loss leaves the connection half-open until keepalive detects it [R18]', () => {
    const lab = connected({ network: { keepaliveUs: 30 * SECOND } });
    lossOfPower(lab.world, A);
    later(lab.world, 29 * SECOND);
    expect(readBy(lab, 'B')).toEqual([]);
    later(lab.world, 2 * SECOND);
    expect(readBy(lab, 'B')).toEqual(['reset']);
  });

  test('an idle connection without keepalive stays half-open forever', () => {
    const lab = connected();
    lossOfPower(lab.world, A);
    later(lab.world, 86_400 * SECOND);
    expect(readBy(lab, 'B')).toEqual([]);
    expect(links(lab.world)).toBe(1);
  });

  test('a rebooted node resets connections from before the reboot', () => {
    const lab = connected();
    lossOfPower(lab.world, A);
    say(lab.world, B, 'one');
    later(lab.world, SECOND);
    act(lab.world, () => boot(lab.world, A));
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['reset']);
    expect(readBy(lab, 'A')).toEqual([]);
  });

  test('a power loss discards pending retransmissions, even those of a dead process', () => {
    const lab = connected();
    act(lab.world, () => partition(lab.world, [[A], [B]]));
    say(lab.world, A, 'one');
    later(lab.world, 10);
    act(lab.world, () => kill(lab.world, A));
    lossOfPower(lab.world, A);
    act(lab.world, () => healAll(lab.world));
    later(lab.world, 5 * SECOND);
    expect(readBy(lab, 'B')).toEqual([]);
  });

  test("a process's death behind a partition is noticed after the heal", () => {
    const lab = connected();
    act(lab.world, () => partition(lab.world, [[A], [B]]));
    say(lab.world, A, 'one');
    later(lab.world, 10);
    act(lab.world, () => kill(lab.world, A));
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual([]);
    act(lab.world, () => healAll(lab.world));
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['one', 'eof']);
  });

  test("an in-flight end of stream or reset doesn't cross a partition", () => {
    const lab = connected();
    say(lab.world, B, 'crossing');
    tell(lab.world, A, { type: 'close' });
    play(lab.world, lab.world.now);
    act(lab.world, () => partition(lab.world, [[A], [B]]));
    later(lab.world, SECOND);
    say(lab.world, B, 'still thinks it is connected');
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual([]);
    expect(failuresOf(lab, 'B')).toEqual([]);
    act(lab.world, () => healAll(lab.world));
    later(lab.world, SECOND);
    expect(['eof', 'reset']).toContain(readBy(lab, 'B')[0]);
    say(lab.world, B, 'now it knows');
    later(lab.world, SECOND);
    expect(failuresOf(lab, 'B')).toEqual(['B.Writer failed broken']);
  });
});
