// What a connection delivers while a one-way cut blocks its acks.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { addRule } from '../../src/kernel/message-rules.ts';
import { applyPacketFault, packetsInFlight, setBlocked } from '../../src/kernel/network-faults.ts';
import type { NetworkConfig } from '../../src/kernel/network-state.ts';
import { makePeers, readBy, say, tell } from '../support/connected-pair.ts';
import { act, play } from '../support/kernel-world.ts';

const A = 0;
const B = 1;
const LINUX = { tcp: 'linux', retransmissionsMax: 15 } as const;

/** A sends numbered packets to B. */
function connect(network: Partial<NetworkConfig> = LINUX, seed = '1') {
  const lab = makePeers(['A', 'B'], { network, seed });
  const { world } = lab;
  play(world, 10);
  tell(world, B, { type: 'dial', to: A });

  const sent: string[] = [];
  const wait = (ms: number): void => void act(world, () => undefined, world.now + 1000 * ms);
  const send = (count: number, gapMs: number): void => {
    for (let i = 0; i < count; i++) {
      const name = `n${sent.length}`;
      sent.push(name);
      say(world, A, name);
      wait(gapMs);
    }
  };

  wait(60_000);
  return {
    world,
    sent,
    wait,
    send,
    read: () => readBy(lab, 'B'),
    cut: (from: number, to: number) => act(world, () => setBlocked(world, from, to, true)),
    mend: (from: number, to: number) => act(world, () => setBlocked(world, from, to, false)),
  };
}

// These are the counts of a real Linux connection whose acks were dropped by a firewall.
test.for([
  { gapMs: 50, count: 100, arrived: 5 },
  { gapMs: 1000, count: 12, arrived: 1 },
])('$arrived of $count packets arrive if they are $gapMs ms apart', ({ gapMs, count, arrived }) => {
  const { cut, send, read } = connect();
  cut(B, A);
  send(count, gapMs);
  expect(read()).toHaveLength(arrived);
});

test('simple timing delivers everything', () => {
  const { cut, send, read, sent } = connect({});
  cut(B, A);
  send(3, 1000);
  expect(read()).toEqual(sent);
});

test('the timeout starts at a packet that was in flight when the cut began', () => {
  const { cut, send, wait, read } = connect({ ...LINUX, latencies: [5000] });
  send(1, 1);
  cut(B, A);
  wait(1000);
  send(1, 1000);
  expect(read()).toEqual(['n0']);
});

test("the rest follows at the oldest packet's next retransmission, and a later cut starts afresh", () => {
  const { cut, mend, send, wait, read, sent } = connect();
  cut(B, A);
  send(4, 1000);
  mend(B, A);
  wait(2400);
  expect(read()).toEqual(['n0']);
  wait(10);
  expect(read()).toEqual(sent);

  cut(B, A);
  send(1, 1000);
  expect(read()).toEqual(sent);
});

test("mending one direction of a partition delivers only what was sent before the sender's timeout", () => {
  const { cut, mend, send, wait, read } = connect();
  cut(A, B);
  cut(B, A);
  send(4, 150);
  mend(A, B);
  wait(10_000);
  expect(read()).toEqual(['n0', 'n1']);
});

test('the end of the stream waits too', () => {
  const { world, cut, mend, send, wait, read } = connect();
  cut(B, A);
  send(1, 1000);
  tell(world, A, { type: 'close' });
  wait(1000);
  expect(read()).toEqual(['n0']);
  mend(B, A);
  wait(2000);
  expect(read()).toEqual(['n0', 'eof']);
});

test("a packet that waits for an ack can't be released or delivered by hand", () => {
  const { world, cut, send, wait, read } = connect();
  cut(B, A);
  send(1, 1000);
  act(world, () => addRule(world, { match: {}, action: 'hold', delayUs: 0, skip: 0, times: 1 }));
  send(1, 1);

  const packet = packetsInFlight(world)[0]!;
  act(world, () => expect(applyPacketFault(world, packet, 'release')).toBe('done'));
  act(world, () => expect(applyPacketFault(world, packet, 'deliver')).toBe('partition'));
  wait(1000);
  expect(read()).toEqual(['n0']);
});

test('after any cuts have healed, everything arrives in order', async () => {
  const step = fc.record({
    verb: fc.constantFrom('cut', 'mend'),
    from: fc.constantFrom(A, B),
    count: fc.nat(3),
    gapMs: fc.constantFrom(0, 1, 90, 700),
  });

  await fc.assert(
    fc.property(fc.array(step), fc.constantFrom(0, 100_000), fc.nat(), (steps, lossPerMillion, seed) => {
      const pair = connect({ ...LINUX, lossPerMillion }, String(seed));
      for (const { verb, from, count, gapMs } of steps) {
        pair[verb](from, 1 - from);
        pair.send(count, gapMs);
      }

      tell(pair.world, A, { type: 'close' });
      pair.wait(1);
      pair.mend(A, B);
      pair.mend(B, A);
      pair.wait(600_000);
      expect(pair.read()).toEqual([...pair.sent, 'eof']);
    }),
  );
});
