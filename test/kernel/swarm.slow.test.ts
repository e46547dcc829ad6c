import { expect, test } from 'vitest';
import { hashText } from '../../src/base/hash.ts';
import { own, peek } from '../../src/base/parts.ts';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { threadId, type Item } from '../../src/base/step.ts';
import { HEALTHY } from '../../src/kernel/disk-state.ts';
import { setDiskFaults } from '../../src/kernel/disk.ts';
import { addRule } from '../../src/kernel/message-rules.ts';
import { breakBetween, healAll, openLinks, partition, setBlocked } from '../../src/kernel/network-faults.ts';
import type { LinkEnd } from '../../src/kernel/network-state.ts';
import { threadRef } from '../../src/kernel/node-index.ts';
import { boot, isUp, kill, powerLoss, setPaused } from '../../src/kernel/node.ts';
import { nextTime } from '../../src/kernel/run.ts';
import { THREAD, type ThreadPart } from '../../src/kernel/thread-state.ts';
import { interruptThread } from '../../src/kernel/thread.ts';
import { forkWorld, type Mode, type World } from '../../src/kernel/world.ts';
import { choices, nextChoice } from '../support/choices.ts';
import { act, idOf, makeLab, play, type LabContext, type LabInput, type Threads } from '../support/kernel-world.ts';
import { repeats, sampleOf } from '../support/sample.ts';
import { stateKey } from '../support/state-key.ts';

const NODES = ['A', 'B', 'C', 'D'];

interface Numbered extends Item {
  /** Identifies the connection by the node that opened it and that node's connection count. */
  readonly stream: string;
  readonly n: number;
}

/** Numbers that the reader of each connection received, in order. */
type Received = Map<string, number[]>;

/**
 * Each node keeps a connection to every other node and sends numbers on it. Readers record what they receive; a logger
 * appends it to a file and fsyncs. After a failure each thread starts over.
 */
function makeThreads(received: Received): Threads {
  const threads: Threads = {
    Acceptor: (ctx, input) => {
      if (input.type === 'go') ctx.effects.push({ type: 'listen', port: 'p' });
      if (input.type === 'accepted') {
        ctx.effects.push({ type: 'start', thread: readerOf(ctx), item: { type: 'run', link: input.link } as Item });
      }
      ctx.thread.blockedOn = { on: 'accept', port: 'p' };
    },
    Connector: (ctx, input) => connectTo(ctx, input),
    Logger: (ctx, input) => log(ctx, input),
    'Reader?': (ctx, input) => read(ctx, input, received, idOf(threads, 'Logger')),
    'Sender?': (ctx, input) => send(ctx, input),
  };
  return threads;
}

function count(ctx: LabContext, name: string): number {
  const memory = own(ctx.parts, ctx.memory);
  const next = Number(memory[name] ?? 0) + 1;
  memory[name] = next;
  return next;
}

function readerOf(ctx: LabContext): number {
  return threadId(4, 0, count(ctx, 'readers'));
}

function connectTo(ctx: LabContext, input: LabInput): void {
  if (input.type === 'connected') {
    const stream = `${ctx.node}.${ctx.draw('stream', 2 ** 31)}`;
    const item: LabInput = { type: 'run', link: input.link ?? -1, stream };
    ctx.effects.push({ type: 'start', thread: threadId(5, 0, count(ctx, 'senders')), item });
    ctx.thread.blockedOn = { on: 'sleep', until: ctx.now + 3000 };
    return;
  }
  const to = (ctx.node + 1 + ctx.draw('whom', NODES.length - 1)) % NODES.length;
  ctx.effects.push({ type: 'connect', to, port: 'p' });
  ctx.thread.blockedOn = { on: 'connect', deadline: ctx.now + 20_000 };
}

function log(ctx: LabContext, input: LabInput): void {
  if (input.type === 'go' || input.type === 'failed') ctx.effects.push({ type: 'create', file: 'log' });
  if (input.type === 'heard') {
    ctx.effects.push(
      { type: 'append', file: 'log', record: { type: 'r' }, bytes: 1 },
      { type: 'fsync', files: ['log'] },
    );
  }
}

function read(ctx: LabContext, input: LabInput, received: Received, logger: number): void {
  if (input.type === 'closed') {
    ctx.effects.push({ type: 'close', link: input.link ?? -1 });
    ctx.thread.ending = true;
    return;
  }

  if (input.type === 'packet') {
    const { stream, n } = input.packet as Numbered;
    received.set(stream, [...(received.get(stream) ?? []), n]);
    ctx.effects.push({ type: 'enqueue', to: logger, item: { type: 'heard' } });
  }

  const memory = own(ctx.parts, ctx.memory);
  const name = `reads${ctx.thread.key}`;
  if (input.link !== undefined) memory[name] = input.link;
  ctx.thread.blockedOn = { on: 'read', link: Number(memory[name]), deadline: ctx.now + 60_000 };
  if (input.type === 'timeout') ctx.effects.push({ type: 'close', link: Number(memory[name]) });
}

function send(ctx: LabContext, input: LabInput): void {
  const memory = own(ctx.parts, ctx.memory);
  const key = ctx.thread.key;
  if (input.type === 'run') {
    memory[`link${key}`] = input.link ?? -1;
    memory[`stream${key}`] = String(input['stream']);
  }

  const link = Number(memory[`link${key}`]);
  if (input.type === 'failed' || ctx.draw('end', 30) === 0) {
    ctx.effects.push({ type: 'close', link });
    ctx.thread.ending = true;
    return;
  }

  const packet: Numbered = { type: 'n', stream: String(memory[`stream${key}`]), n: count(ctx, `n${key}`) };
  ctx.effects.push({ type: 'send', link, packet });
  ctx.thread.blockedOn = { on: 'sleep', until: ctx.now + ctx.draw('pause', 1500) + 1 };
}

/** Injects one random fault. */
function disturb(world: World, below: (n: number) => number): void {
  const node = below(NODES.length);
  const other = (node + 1 + below(NODES.length - 1)) % NODES.length;
  const actions: (() => unknown)[] = [
    () => kill(world, node),
    () => powerLoss(world, node, { keep: 'drawn', torn: below(2) === 0 }),
    () => boot(world, node),
    () => boot(world, other),
    () => setPaused(world, node, true),
    () => setPaused(world, node, false),
    () => partition(world, [[node]]),
    () => setBlocked(world, node, other, true),
    () => healAll(world),
    () => healAll(world),
    () => breakBetween(world, node, other, null, null),
    () =>
      setDiskFaults(world, world.nodes[node]!, {
        failing: { op: 'any', times: 1 },
        slow: 1 + below(5),
        lying: below(2) === 0,
      }),
    () => setDiskFaults(world, world.nodes[node]!, HEALTHY),
    () => interruptThread(world, node, threadId(2, 0)),
    () => addRule(world, { match: { from: node }, action: 'delay', delayUs: below(3000), skip: below(3), times: 1 }),
  ];
  act(world, actions[below(actions.length)]!);
}

/** Checks invariants that hold in any world between two events. */
function examine(world: World): void {
  expect([...wrongThreads(world), ...wrongLinks(world)]).toEqual([]);
}

/** Describes each thread that its node lists wrongly, or that `threadRef` does not find. */
function wrongThreads(world: World): string[] {
  const { parts } = world;
  const wrong: string[] = [];
  const listed = new Set<number>();
  for (const { part, index, name } of world.nodes) {
    const { threads, power } = peek(parts, part);
    if (power !== 'up' && threads.size > 0) wrong.push(`${name} is ${power} and has threads`);
    for (const [id, slot] of threads) {
      const thread = peek<ThreadPart>(parts, slot);
      if (parts.kinds[slot] !== THREAD || thread.id !== id || thread.node !== index) {
        wrong.push(`thread ${id} of ${name} is not in its slot`);
      }
      if (threadRef(world, index, id) !== slot) wrong.push(`thread ${id} of ${name} is not found`);
      listed.add(slot);
    }
  }

  return parts.kinds.filter((kind) => kind === THREAD).length === listed.size
    ? wrong
    : [...wrong, 'a thread has no node'];
}

/** Returns the links that no process holds, that a dead one holds, or whose ended side still waits to give up. */
function wrongLinks(world: World): unknown[] {
  const isRight = ({ node, state, giveUpAt, reset }: LinkEnd): boolean =>
    (state !== 'open' || isUp(world, node)) && (giveUpAt === Infinity || (state === 'open' && reset === null));
  return openLinks(world).filter(({ ends }) => !ends.every(isRight) || !ends.some(({ state }) => state === 'open'));
}

/** Higher seeds run Linux's TCP, with ten times the loss. */
const LINUX_SEEDS_ABOVE = 100;

function narration(
  seed: number,
  mode: Mode,
  guard: boolean,
  observe: World['observe'] = null,
): { readonly world: World; readonly received: Received; readonly hash: string } {
  const received: Received = new Map();
  const threads = makeThreads(received);
  const network = {
    latencies: [50, 100, 100, 400],
    lossPerMillion: 10_000,
    retransmitUs: 2000,
    keepaliveUs: seed % 2 === 0 ? 0 : 40_000,
    windowPackets: 5,
    ...(seed > LINUX_SEEDS_ABOVE && { tcp: 'linux' as const, lossPerMillion: 100_000 }),
  };

  const lab = makeLab(Object.fromEntries(NODES.map((name) => [name, threads])), {
    seed: String(seed),
    mode,
    guard,
    network,
    serviceTimes: [2, 3, 5, 40],
    fsyncTimes: [200, 900],
  });

  lab.world.observe = observe;
  const key = makeKey(String(seed));
  let draws = 0;
  const below = (n: number): number => drawBelow(key, streamOf('swarm'), draws++, n);
  for (let round = 0; round < 120; round++) {
    play(lab.world, lab.world.now + below(6000));
    disturb(lab.world, below);
    examine(lab.world);
  }

  act(lab.world, () => {
    healAll(lab.world);
    for (const node of lab.world.nodes) {
      setPaused(lab.world, node.index, false);
      boot(lab.world, node.index);
      setDiskFaults(lab.world, node, HEALTHY);
    }
  });

  play(lab.world, lab.world.now + 50_000);
  examine(lab.world);
  return { world: lab.world, received, hash: hashText(lab.world.hash) };
}

const SEEDS = Array.from({ length: 24 }, (_, i) => i + 1);

test.for(['fine', 'coarse'] as const)(
  'under any faults, a connection delivers an in-order prefix of what was sent: %s [R18]',
  (mode) => {
    let longest = 0;
    let connections = 0;
    for (const seed of sampleOf(SEEDS, 4)) {
      const { received } = narration(seed, mode, seed % 4 === 0);
      expect([...received].filter(([, numbers]) => numbers.some((n, i) => n !== i + 1))).toEqual([]);
      for (const numbers of received.values()) longest = Math.max(longest, numbers.length);
      connections += received.size;
    }

    expect(longest).toBeGreaterThan(20);
    expect(connections).toBeGreaterThan(repeats(24, 4) * 40);
  },
);

test("with Linux's TCP too, a connection delivers an in-order prefix, and forks don't share a sender", () => {
  for (const seed of sampleOf(SEEDS, 1).map((each) => each + LINUX_SEEDS_ABOVE)) {
    const { received, hash } = narration(seed, 'fine', true, (world) => void forkWorld(world));
    expect([...received].filter(([, numbers]) => numbers.some((n, i) => n !== i + 1))).toEqual([]);
    expect(received.size).toBeGreaterThan(20);
    expect(hash).toBe(narration(seed, 'fine', false).hash);
  }
});

test('the same faults produce the same run, whether guarded, unguarded, or forked', () => {
  for (const seed of sampleOf(SEEDS.slice(0, 4), 1)) {
    const one = narration(seed, 'fine', false);
    const two = narration(seed, 'fine', true);
    expect(two.hash).toBe(one.hash);
    const fork = forkWorld(one.world);
    play(fork, fork.now + 100_000);
    play(two.world, two.world.now + 100_000);
    expect(hashText(fork.hash)).toBe(hashText(two.world.hash));
  }
});

test("querying the next choices after each event doesn't change the run", () => {
  const ask = (world: World): void => {
    nextTime(world);
    nextChoice(world);
    choices(world);
    stateKey(world);
    forkWorld(world);
  };
  for (const mode of ['fine', 'coarse'] as const) {
    for (const seed of sampleOf(SEEDS.slice(4, 8), 1)) {
      expect(narration(seed, mode, false, ask).hash).toBe(narration(seed, mode, false).hash);
    }
  }
});
