// Lockstep without a JVM. The tests play the real server's part.

import { expect, test, vi } from 'vitest';
import type { RealServerInput } from '../../src/ensemble/real-action.ts';
import { LOCKSTEP_BREAKPOINTS } from '../../src/real-server/breakpoints.ts';
import { LockstepController } from '../../src/real-server/lockstep.ts';
import type { LockstepStep } from '../../src/real-server/steps.ts';

const CONNECT: LockstepStep = { at: 10, type: 'connect', server: 2, port: 'quorum', link: 7 };
const CONNECT_ATTEMPT: RealServerInput = { type: 'dial', socket: 1, server: 2, port: 'quorum' };
const ACK: RealServerInput = { type: 'say', socket: 1, packet: { type: 'ACK', zxid: 5 } };

function begin(steps: readonly LockstepStep[]) {
  const state = { now: 0, entered: [] as string[], resets: [] as number[], isOver: false, doubts: 0 };
  const wake = (): void => void setImmediate(() => lockstep.proceed());
  const lockstep: LockstepController = new LockstepController(
    { steps, endsAt: 1_000_000, isLiveness: false, needsInitLimit: false, snapCount: 8 },
    {
      act: ({ type }) => state.entered.push(`${type} at ${state.now}`),
      activity: () => 'idle',
      scriptLine: () => 0,
      reset: (socket) => state.resets.push(socket),
      runTo: (at) => {
        state.now = at;
        wake();
      },
      wake,
      onEnd: () => (state.isOver = true),
      onDoubt: () => (state.doubts += 1),
      timeoutMs: 0,
    },
  );

  wake();
  const until = (holds: () => boolean): Promise<boolean> => vi.waitUntil(holds, { timeout: 60_000, interval: 1 });
  return { lockstep, state, until };
}

test("virtual time waits for a slow server, and an early packet waits for the model's time", async () => {
  const { lockstep, state, until } = begin([CONNECT, { at: 500, type: 'send', link: 7, label: 'ACK' }]);
  await until(() => state.now === 10);
  lockstep.fromServer(CONNECT_ATTEMPT);
  lockstep.fromServer(ACK);
  await until(() => state.isOver);
  expect(state.entered).toEqual(['dial at 10', 'say at 500']);
  expect(lockstep.missed).toEqual([]);
});

test('the server receives a packet only when the simulated one reads it', async () => {
  const { lockstep, state, until } = begin([{ at: 300, type: 'receive', link: 7, label: 'COMMIT' }]);
  const times: number[] = [];
  lockstep.toServer(1, 'quorum', { type: 'packet', link: 7, packet: { type: 'COMMIT' }, zxid: 5 }, () =>
    times.push(state.now),
  );

  await until(() => state.isOver);
  expect(times).toEqual([300]);
});

test("a thread doesn't write its epoch before the simulated one has", async () => {
  const { lockstep, state, until } = begin([{ at: 800, type: 'pass', gate: 'current-epoch', value: 2 }]);
  const stop = LOCKSTEP_BREAKPOINTS.find(({ gate }) => gate === 'current-epoch');
  if (stop === undefined) throw new Error('there is no stop before setCurrentEpoch');

  expect(lockstep.admits({ stop, thread: 1n, value: 2 })).toBe(false);
  await until(() => lockstep.admits({ stop, thread: 1n, value: 2 }));
  expect(state.now).toBe(800);
  await until(() => state.isOver);
});

test('a step that the server never takes is reported as missed', async () => {
  const { lockstep, state, until } = begin([CONNECT]);
  await until(() => state.isOver);
  expect(lockstep.missed).toEqual([CONNECT]);
});

test('lockstep ends as soon as the script falls behind the model', async () => {
  const { lockstep, state, until } = begin([{ at: 5, type: 'reach', line: 0 }, CONNECT]);
  await until(() => state.isOver);
  expect(lockstep.missed.map(({ type }) => type)).toEqual(['reach']);
});

test("a process that restarts in the instant of its predecessor's end keeps its own steps", async () => {
  const { lockstep, state, until } = begin([
    { at: 10, type: 'pass', gate: 'logged', value: 5 },
    { at: 10, type: 'start', disk: '' },
    CONNECT,
  ]);

  lockstep.restart(10);
  lockstep.fromServer(CONNECT_ATTEMPT);
  await until(() => state.isOver);
  expect(state.entered).toEqual(['dial at 10']);
  expect(lockstep.missed).toEqual([]);
});

test("a reset stands in for a leader's or follower's timeout", async () => {
  const { lockstep, state, until } = begin([CONNECT, { at: 500, type: 'send', link: 7, label: 'close' }]);
  lockstep.fromServer(CONNECT_ATTEMPT);
  await until(() => state.resets.includes(1));
  lockstep.fromServer({ type: 'hang-up', socket: 1 });
  await until(() => state.isOver);
  expect(state.entered).toEqual(['dial at 10', 'hang-up at 500']);
});

test('the log rolls where the simulated one does, by a value that ZooKeeper could have drawn', async () => {
  const logged = (value: number, rollsLog: boolean): LockstepStep => ({
    at: value,
    type: 'pass',
    gate: 'logged',
    value,
    rollsLog,
  });

  const { lockstep, until } = begin([logged(1, false), logged(2, true)]);
  const stop = LOCKSTEP_BREAKPOINTS.find(({ gate }) => gate === 'logged');
  if (stop === undefined) throw new Error('there is no stop before append');

  const rolls = [];
  for (const value of [1, 2]) {
    await until(() => lockstep.admits({ stop, thread: 1n, value }));
    rolls.push(lockstep.breakpoints().at(-1)?.sets?.value());
  }

  expect(rolls).toEqual([3, 0]);
});

test("a restart with other files than the model's makes the run inexact", () => {
  const { lockstep, state } = begin([0, 5].map((at) => ({ at, type: 'start', disk: `log.1 ${at}` })));
  lockstep.noteStart('log.1 0');
  expect(state.doubts).toBe(0);
  lockstep.noteStart('log.1 4');
  expect(state.doubts).toBe(1);
});
