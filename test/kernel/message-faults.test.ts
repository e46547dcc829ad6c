import { describe, expect, test } from 'vitest';
import type { ActionResult } from '../../src/base/action-result.ts';
import { diffParts, forkParts, peek } from '../../src/base/parts.ts';
import { addRule, removeRule } from '../../src/kernel/message-rules.ts';
import {
  findPackets,
  healAll,
  packetsInFlight,
  partition,
  applyPacketFault,
  type PacketName,
} from '../../src/kernel/network-faults.ts';
import { kill, powerLoss, setPaused } from '../../src/kernel/node.ts';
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

type Verb = 'drop' | 'hold' | 'release' | 'deliver' | 'duplicate' | 'delay';

function packetNamed(world: World, packet: string): PacketName {
  const [found] = findPackets(world, { packet });
  if (found === undefined) throw new Error(`no ${packet}`);
  return found;
}

describe('a full window', () => {
  const network = { windowPackets: 3 };

  test('blocks the sender until the receiver reads again, and nothing is lost', () => {
    const lab = connected({ network });
    act(lab.world, () => setPaused(lab.world, B, true));
    say(lab.world, A, '1', '2', '3', '4', '5');
    later(lab.world, SECOND);
    expect(packetsInFlight(lab.world)).toHaveLength(3);
    expect(lab.log.filter((line) => line.startsWith('A.Writer'))).toHaveLength(1 + 4); // 'go', three completed sends, and a blocked one.
    act(lab.world, () => setPaused(lab.world, B, false));
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['1', '2', '3', '4', '5']);
  });

  test('fails a blocked sender when its side abandons the connection', () => {
    const lab = connected({ network });
    act(lab.world, () => partition(lab.world, [[A], [B]]));
    say(lab.world, A, '1', '2', '3', '4');
    later(lab.world, 5 * SECOND);
    expect(failuresOf(lab, 'A')).toEqual([]);
    later(lab.world, 5 * SECOND);
    expect(failuresOf(lab, 'A')).toEqual(['A.Writer failed broken']);
  });

  test('unblocks the sender when the receiver dies, and sending then fails', () => {
    const lab = connected({ network });
    act(lab.world, () => setPaused(lab.world, B, true));
    say(lab.world, A, '1', '2', '3', '4');
    later(lab.world, SECOND);
    const slot = lab.world.nodes[A]!.part;
    expect(
      [...peek(lab.world.parts, slot).threads.values()].some(
        (thread) => peek(lab.world.parts, thread).writing === lab.id,
      ),
    ).toBe(true);

    act(lab.world, () => kill(lab.world, B));
    later(lab.world, SECOND);
    say(lab.world, A, '5');
    later(lab.world, SECOND);
    expect(failuresOf(lab, 'A').length).toBeGreaterThan(0);
  });
});

describe('a message', () => {
  test('that a rule matches is dropped, held, sent twice or delayed; others follow in order', () => {
    const lab = connected();
    for (const action of ['drop', 'hold', 'duplicate', 'delay'] as const) {
      addRule(lab.world, {
        match: { from: A, to: B, port: PORT, packet: action },
        action,
        delayUs: 5000,
        skip: 0,
        times: 1,
      });
    }

    say(lab.world, A, 'first', 'drop', 'duplicate', 'delay', 'last');
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['first', 'duplicate', 'duplicate']);
    later(lab.world, 10_000);
    expect(readBy(lab, 'B')).toEqual(['first', 'duplicate', 'duplicate', 'delay', 'last']);
    say(lab.world, A, 'hold', 'behind');
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toHaveLength(5);
    const [held] = findPackets(lab.world, { packet: 'hold' });
    act(lab.world, () => applyPacketFault(lab.world, held!, 'release'));
    later(lab.world, 1000);
    expect(readBy(lab, 'B').slice(5)).toEqual(['hold', 'behind']);
  });

  test("is affected by a rule only within the rule's skip and times counts", () => {
    const lab = connected();
    const id = addRule(lab.world, { match: { packet: 'x' }, action: 'drop', delayUs: 0, skip: 2, times: 2 });
    say(lab.world, A, 'x', 'x', 'x', 'x', 'x', 'end');
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['x', 'x', 'x', 'end']);
    removeRule(lab.world, id);
    expect(peek(lab.world.parts, lab.world.network).rules).toEqual([]);
  });

  test('in flight can be manually dropped, held, released, duplicated, or delayed', () => {
    const lab = connected();
    say(lab.world, A, '1', '2', '3', '4');
    play(lab.world, lab.world.now);
    const name = (packet: string): NonNullable<ReturnType<typeof findPackets>[number]> =>
      findPackets(lab.world, { packet })[0]!;
    act(lab.world, () => applyPacketFault(lab.world, name('1'), 'drop'));
    act(lab.world, () => applyPacketFault(lab.world, name('2'), 'duplicate'));
    act(lab.world, () => applyPacketFault(lab.world, name('3'), { at: lab.world.now + 5000 }));
    const gone = name('4');
    act(lab.world, () => applyPacketFault(lab.world, gone, 'drop'));
    expect(applyPacketFault(lab.world, gone, 'drop')).toBe('no-packet');
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['2', '2']);
    later(lab.world, 10_000);
    expect(readBy(lab, 'B')).toEqual(['2', '2', '3']);
  });

  test('delivered manually arrives at once, along with earlier messages but not later ones', () => {
    const lab = connected({ network: { latencies: [100_000] } });
    later(lab.world, SECOND);
    addRule(lab.world, { match: { packet: '1' }, action: 'hold', delayUs: 0, skip: 0, times: 1 });
    say(lab.world, A, '1', '2', '3');
    play(lab.world, lab.world.now + 1000);
    act(lab.world, () => applyPacketFault(lab.world, findPackets(lab.world, { packet: '2' })[0]!, 'deliver'));
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['1', '2']);
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['1', '2', '3']);
  });

  test("sent as a datagram is delivered alone, and holding it doesn't block others", () => {
    const lab = connected({ network: { datagrams: true, latencies: [100_000] } });
    later(lab.world, SECOND);
    say(lab.world, A, '1', '2', '3');
    play(lab.world, lab.world.now + 1000);
    act(lab.world, () => applyPacketFault(lab.world, findPackets(lab.world, { packet: '2' })[0]!, 'deliver'));
    act(lab.world, () => applyPacketFault(lab.world, findPackets(lab.world, { packet: '1' })[0]!, 'hold'));
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual(['2']);
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['2', '3']);
  });

  test('held by a rule stays held through a partition and its heal', () => {
    const lab = connected();
    addRule(lab.world, { match: { packet: 'held' }, action: 'hold', delayUs: 0, skip: 0, times: 1 });
    say(lab.world, A, 'held', 'next');
    later(lab.world, 1000);
    act(lab.world, () => partition(lab.world, [[A]]));
    later(lab.world, 1000);
    act(lab.world, () => healAll(lab.world));
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual([]);
    act(lab.world, () => applyPacketFault(lab.world, findPackets(lab.world, { packet: 'held' })[0]!, 'release'));
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['held', 'next']);
  });

  /** Rows: the state of the second of two packets, how to reach it, and the upshot of each verb. */
  test.for<[string, (world: World) => void, Record<Verb, ActionResult>]>([
    [
      'on its way',
      () => undefined,
      { drop: 'done', hold: 'done', release: 'already', deliver: 'done', duplicate: 'done', delay: 'done' },
    ],
    [
      'held by a rule',
      (world) => void applyPacketFault(world, packetNamed(world, '2'), 'hold'),
      { drop: 'done', hold: 'already', release: 'done', deliver: 'done', duplicate: 'done', delay: 'done' },
    ],
    [
      'held by a partition',
      (world) => void partition(world, [[A]]),
      { drop: 'done', hold: 'done', release: 'partition', deliver: 'partition', duplicate: 'done', delay: 'partition' },
    ],
    [
      'held by a rule in a partition',
      (world) => {
        applyPacketFault(world, packetNamed(world, '2'), 'hold');
        partition(world, [[A]]);
      },
      { drop: 'done', hold: 'already', release: 'done', deliver: 'partition', duplicate: 'done', delay: 'partition' },
    ],
    [
      'there, and not read',
      (world) => {
        for (const name of ['1', '2']) applyPacketFault(world, packetNamed(world, name), 'deliver');
      },
      { drop: 'done', hold: 'done', release: 'already', deliver: 'already', duplicate: 'done', delay: 'done' },
    ],
    [
      'there, behind one that is not',
      (world) => {
        applyPacketFault(world, packetNamed(world, '2'), 'deliver');
        applyPacketFault(world, packetNamed(world, '1'), 'hold');
      },
      { drop: 'done', hold: 'done', release: 'already', deliver: 'done', duplicate: 'done', delay: 'done' },
    ],
    [
      'sent to a dark machine',
      (world) => void powerLoss(world, B, { keep: 'none', torn: false }),
      {
        drop: 'done',
        hold: 'done',
        release: 'no-receiver',
        deliver: 'no-receiver',
        duplicate: 'done',
        delay: 'no-receiver',
      },
    ],
  ])('%s', ([, prepare, expected]) => {
    const found = (Object.keys(expected) as Verb[]).map((verb): [Verb, ActionResult] => {
      const lab = connected({ network: { latencies: [100_000] } });
      later(lab.world, SECOND);
      say(lab.world, A, '1', '2');
      play(lab.world, lab.world.now + 1000);
      act(lab.world, () => prepare(lab.world));
      const before = forkParts(lab.world.parts);
      const results: ActionResult[] = [];
      const action = verb === 'delay' ? { at: lab.world.now + 5000 } : verb;
      act(lab.world, () => void results.push(applyPacketFault(lab.world, packetNamed(lab.world, '2'), action)));
      expect(diffParts(before, lab.world.parts).length > 0).toBe(results[0] === 'done');
      return [verb, results[0]!];
    });
    expect(Object.fromEntries(found)).toEqual(expected);
  });

  test('released by a rule during a partition arrives after the heal', () => {
    const lab = connected();
    addRule(lab.world, { match: { packet: 'held' }, action: 'hold', delayUs: 0, skip: 0, times: 1 });
    say(lab.world, A, 'held');
    later(lab.world, 1000);
    act(lab.world, () => partition(lab.world, [[A]]));
    act(lab.world, () => applyPacketFault(lab.world, packetNamed(lab.world, 'held'), 'release'));
    later(lab.world, 1000);
    expect(readBy(lab, 'B')).toEqual([]);
    act(lab.world, () => healAll(lab.world));
    later(lab.world, SECOND);
    expect(readBy(lab, 'B')).toEqual(['held']);
  });

  test('sent as a datagram can be reordered or lost for good, which is why Zab needs FIFO channels [R18]', () => {
    const network = { datagrams: true, latencies: [10, 500, 2000], lossPerMillion: 100_000 };
    const orders = new Set<string>();
    for (let seed = 0; seed < 20; seed++) {
      const lab = connected({ seed: String(seed), network: { ...network } });
      play(lab.world, 2 * SECOND);
      if (linkIdOf(lab.world, A) === -1) continue;

      say(lab.world, A, '1', '2', '3', '4');
      later(lab.world, SECOND);
      orders.add(readBy(lab, 'B').join(''));
    }

    expect([...orders].some((order) => order.length === 4 && order !== '1234')).toBe(true);
    expect([...orders].some((order) => order.length < 4)).toBe(true);
  });
});
