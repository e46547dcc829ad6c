// A wrong Raft would teach something false, so this holds the model to the Raft paper's figure 3 under generated faults.

import { expect, test } from 'vitest';
import { drawBelow, makeKey, streamOf } from '../../../src/base/random.ts';
import * as raft from '../../generated/raft/model.ts';
import { SEED } from '../../support/sample.ts';

const RUNS = 30;
const FAULTY_MS = 20_000;
const CALM_MS = 8000;

interface Witness {
  /** By term. */
  readonly leaders: Map<number, string>;
  /** The committed log, with the term in which each entry was first seen committed. */
  readonly committed: { readonly entry: raft.Entry; readonly term: number }[];
  /** Each read, with the number of entries that were committed when it began. */
  reads: { readonly request: raft.Read; readonly known: number }[];
  answered: number;
  readonly violations: Set<string>;
}

/** The model passes entries on by reference, so equal entries are identical. */
function check({ servers }: raft.Cluster, witness: Witness): void {
  const { leaders, committed, violations } = witness;
  for (const { name, state, term, log, commit } of servers) {
    for (let i = 0; i < commit; i++) {
      committed[i] ??= { entry: log[i]!, term };
      if (committed[i]!.entry !== log[i]) violations.add('state machine safety');
    }

    for (const other of servers) {
      const last = log.findLastIndex((entry, i) => entry.term === other.log[i]?.term);
      if (log.some((entry, i) => i <= last && entry !== other.log[i])) violations.add('log matching');
    }

    if (state.role !== 'leader') continue;
    if (leaders.getOrInsert(term, name) !== name) violations.add('election safety');
    if (committed.some((each, i) => each.term <= term && log[i] !== each.entry)) violations.add('leader completeness');
  }

  for (const { request, known } of witness.reads.filter((each) => each.request.value !== null)) {
    const values = committed.map(({ entry }) => entry.value);
    const latest = values.findLastIndex((value, i) => i < known && value !== null);
    if (values.indexOf(request.value) < latest) violations.add('linearizable reads');
    witness.answered += 1;
  }
  witness.reads = witness.reads.filter(({ request }) => request.value === null);
}

function playFaults(seed: string): Witness {
  const key = makeKey(`faults ${seed}`);
  const stream = streamOf('faults');
  let draws = 0;
  const below = (n: number): number => drawBelow(key, stream, (draws += 1), n);

  const cluster = raft.openCluster(seed);
  const { servers, cuts } = cluster;
  const witness: Witness = { leaders: new Map(), committed: [], reads: [], answered: 0, violations: new Set() };
  const leaders = (): raft.Server[] => servers.filter(({ state }) => state.role === 'leader');
  const repair = (): void => {
    cuts.clear();
    for (const server of servers) {
      server.isPaused = false;
      raft.start(cluster, server);
    }
  };

  const faults: ((server: raft.Server) => unknown)[] = [
    raft.kill,
    (server) => {
      raft.kill(server);
      raft.start(cluster, server);
    },
    (server) => (server.isPaused = !server.isPaused),
    ({ name }) => cuts.add(raft.linkOf(name, servers[below(5)]!.name)),
    ({ name }) =>
      servers.filter((other) => other.name !== name).map((other) => cuts.add(raft.linkOf(name, other.name))),
    // Timeouts rarely coincide by chance.
    () => servers.map((server) => (server.dueAt = server.clock)),
    repair,
  ];

  const delayed = new Map<number, raft.Message[]>();
  for (let ms = 0; ms < FAULTY_MS; ms++) {
    const target = (below(2) === 0 ? leaders()[0] : undefined) ?? servers[below(5)]!;
    if (below(300) === 0) faults[below(faults.length)]!(target);
    if (below(300) === 0) raft.write(cluster, target, `${ms}`);
    for (const leader of below(200) === 0 ? leaders() : []) {
      witness.reads.push({ request: raft.read(cluster, leader), known: witness.committed.length });
    }

    // Messages are lost, delayed, reordered, and duplicated. A duplicated write is a second write, so none is delayed.
    for (const message of cluster.messages) {
      const isDelayed =
        message.type !== 'propose' && !servers.some((each) => each.isPaused && each.name === message.to);
      if (isDelayed && below(8) === 0) delayed.getOrInsert(ms + 1 + below(2000), []).push(message);
    }
    cluster.messages = [...cluster.messages.filter(() => below(10) > 0), ...(delayed.get(ms) ?? [])];

    const isBusy = cluster.messages.length > 0;
    raft.tick(cluster);
    if (isBusy) check(cluster, witness);
  }

  repair();
  for (let ms = 0; ms < CALM_MS; ms++) raft.tick(cluster);
  check(cluster, witness);
  const hasConverged = servers.every(({ log, commit }) => commit === log.length && commit === witness.committed.length);
  if (leaders().length !== 1 || !hasConverged) witness.violations.add('liveness');
  return witness;
}

test('Raft stays safe under generated faults, and recovers once they stop', () => {
  const seeds = Array.from({ length: RUNS }, (_, i) => `${SEED} ${i}`);
  const runs = seeds.map(playFaults);
  expect(runs.flatMap(({ violations }, i) => [...violations].map((name) => `${seeds[i]}: ${name}`))).toEqual([]);

  const total = (count: (run: Witness) => number): number => runs.reduce((sum, run) => sum + count(run), 0);
  expect(total(({ leaders }) => leaders.size)).toBeGreaterThan(3 * RUNS);
  expect(total(({ committed }) => committed.length)).toBeGreaterThan(10 * RUNS);
  expect(total(({ answered }) => answered)).toBeGreaterThan(10 * RUNS);
});

test('an isolated leader steps down, and pre-vote keeps its term from growing', () => {
  const cluster = raft.openCluster('1');
  const leader = cluster.servers.at(-1)!;
  for (let ms = 0; ms < 500; ms++) raft.tick(cluster);
  expect(leader.state.role).toBe('leader');

  for (const { name } of cluster.servers) cluster.cuts.add(raft.linkOf(leader.name, name));
  for (let ms = 0; ms < 6 * raft.TIMEOUT_MS; ms++) raft.tick(cluster);
  expect([leader.state.role, leader.term]).toEqual(['pre-candidate', 1]);
});

test('ReadIndex waits until a majority has answered the leader', () => {
  const cluster = raft.openCluster('1');
  const leader = cluster.servers.at(-1)!;
  const wait = (): void => {
    for (let ms = 0; ms < 200; ms++) raft.tick(cluster);
  };
  wait();
  raft.write(cluster, leader, '7');
  wait();

  for (const name of ['s1', 's2', 's3']) cluster.cuts.add(raft.linkOf(leader.name, name));
  const request = raft.read(cluster, leader);
  wait();
  expect(request.value).toBeNull();

  cluster.cuts.delete(raft.linkOf(leader.name, 's3'));
  wait();
  expect(request.value).toBe('7');
});
