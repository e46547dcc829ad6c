import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { peek } from '../../../../src/base/parts.ts';
import { serverContextOf } from '../../../../src/ensemble/views.ts';
import { fourLetterWordText } from '../../../../src/zookeeper/server/admin/four-letter-word.ts';
import { makeServerMetrics, observe, quantileOf } from '../../../../src/zookeeper/server/admin/server-metrics.ts';
import { act, call, makeServing, nodeOf, runMs, type Serving } from '../../../support/serving-ensemble.ts';

/** Returns the numeric values of `mntr`. */
function mntr({ ensemble }: Serving, server: string): Record<string, number> {
  const ctx = serverContextOf(ensemble, nodeOf({ ensemble } as Serving, server));
  const lines = (fourLetterWordText(ctx, 'mntr', -1) ?? '').trimEnd().split('\n');
  return Object.fromEntries(
    lines.map((line) => [line.slice(3, line.indexOf('\t')), Number(line.slice(line.indexOf('\t') + 1))]),
  );
}

const ALL = { fourLetterWhitelist: '*' };

/** Starts an ensemble in which two clients write, read and watch. */
function live(metered: boolean): Serving {
  const it = makeServing({ metered, server: ALL, clients: [['s1'], ['s2']], observers: 1 });
  call(it, 'c1', 'create /a one');
  call(it, 'c1', 'stat -w /a');
  call(it, 'c2', 'get -w /a');
  call(it, 'c2', 'set /a two');
  call(it, 'c1', 'get /a');
  return it;
}

test("counters and summaries reflect the server's activity [ADM-19]", () => {
  const it = live(true);
  const writes = 2 + 2; // Two sessions and two writes.
  expect(mntr(it, 's3')).toMatchObject({
    proposal_count: writes,
    commit_count: writes,
    cnt_quorum_ack_latency: writes,
    cnt_fsynctime: writes,
    looking_count: 1,
    cnt_election_time: 1,
    cnt_leader_unavailable_time: 1,
    diff_count: 2,
    snap_count: 1, // The observer joins after the first writes.
    connection_request_count: 0,
  });

  expect(mntr(it, 's1')).toMatchObject({
    learner_proposal_received_count: writes,
    learner_commit_received_count: writes,
    sync_processor_request_queued: writes,
    cnt_propagation_latency: writes,
    cnt_commit_propagation_latency: writes,
    cnt_follower_sync_time: 1,
    cnt_leader_unavailable_time: 0,
    connection_request_count: 1,
    cnt_updatelatency: 2, // The new session and the create of /a.
    cnt_readlatency: 3, // Two reads and a ping.
    cnt_node_changed_watch_count: 1,
  });

  expect(mntr(it, 's4')).toMatchObject({
    cnt_observer_sync_time: 1,
    learner_commit_received_count: writes,
    learner_proposal_received_count: 0,
  });

  // An fsync takes about a millisecond, and a change reaches the other servers later.
  const { avg_fsynctime, avg_propagation_latency, avg_updatelatency } = mntr(it, 's1');
  expect(avg_fsynctime).toBeGreaterThan(0);
  expect(avg_propagation_latency).toBeGreaterThanOrEqual(avg_fsynctime!);
  expect(avg_updatelatency).toBeGreaterThan(0);
});

test("a restarted server's metrics start at 0, and the other servers record the time without a leader", () => {
  const it = live(true);
  act(it, { type: 'kill', node: nodeOf(it, 's3') });
  runMs(it, 3000);
  const leader = mntr(it, 's2');
  expect(leader).toMatchObject({ looking_count: 2, cnt_election_time: 2, cnt_leader_unavailable_time: 1 });
  expect(leader['max_election_time']).toBeGreaterThanOrEqual(200);
  act(it, { type: 'start', node: nodeOf(it, 's3') });
  runMs(it, 3000);
  expect(mntr(it, 's3')).toMatchObject({ proposal_count: 0, looking_count: 1, cnt_startup_txns_loaded: 1 });
});

test("collecting metrics doesn't change a run, and none are kept when they are off", () => {
  const [counted, plain] = [live(true), live(false)];
  expect(counted.ensemble.world.hash).toEqual(plain.ensemble.world.hash);
  expect(peek(plain.ensemble.world.parts, plain.ensemble.servers[0]!.refs.stats).metrics).toBeNull();
  expect(Object.keys(mntr(plain, 's1'))).not.toContain('proposal_count');
});

test('every metric name exists on a real server', () => {
  const real = readFileSync(new URL('metric-names.txt', import.meta.url), 'utf8').split('\n');
  const it = live(true);
  const keys = ['s1', 's3'].flatMap((server) => Object.keys(mntr(it, server)));
  expect(keys.filter((key) => !real.includes(key))).toEqual([]);
  expect(new Set(keys).size).toBeGreaterThan(260);
});

test('percentiles are within 1/30 of the exact value', () => {
  const metrics = makeServerMetrics(0);
  const values = Array.from({ length: 999 }, (_, i) => (i * 7919) % 20_000);
  for (const value of values) observe(metrics, 'readlatency', value);
  const sorted = values.toSorted((a, b) => a - b);
  const readlatency = metrics.summaries.readlatency!;
  expect(quantileOf(readlatency, 0)).toBe(sorted[0]);
  expect(quantileOf(readlatency, 1)).toBe(sorted.at(-1));
  for (const quantile of [0.001, 0.01, 0.5, 0.95, 0.99]) {
    const exact = sorted[quantile * 1000 - 1]!;
    expect(Math.abs(quantileOf(readlatency, quantile) - exact)).toBeLessThanOrEqual(exact / 30);
  }
});
