import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { bytesOfUtf8 } from '../../src/base/bytes.ts';
import type { RunningEnsemble } from '../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../src/gateway/library.ts';
import { OPEN_ACL_UNSAFE } from '../../src/zookeeper/server/protocol.ts';
import { tcpClient } from '../support/tcp-client.ts';

let ensemble: RunningEnsemble;

beforeAll(async () => {
  const config = {
    'metricsProvider.className': 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
    'metricsProvider.httpPort': 0,
  };

  ensemble = await startEnsemble({ config });
  const client = await tcpClient(ensemble.servers[0]?.port ?? 0);
  await client.handshake();
  await client.call({ op: 'create', path: '/a', data: bytesOfUtf8('x'), acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' });
});
afterAll(() => ensemble.stop());

async function metrics(server: string): Promise<{ readonly type: string | null; readonly lines: readonly string[] }> {
  const port = ensemble.servers.find(({ name }) => name === server)?.metricsPort ?? 0;
  const response = await fetch(`http://127.0.0.1:${port}/metrics`);
  return { type: response.headers.get('content-type'), lines: (await response.text()).split('\n') };
}

test('Prometheus reads gauges, counters and summaries as from a real server', async () => {
  const { type, lines } = await metrics('s3');
  expect(type).toBe('text/plain; version=0.0.4; charset=utf-8');
  expect(lines.slice(0, 3)).toEqual([
    '# HELP ephemerals_count ephemerals_count',
    '# TYPE ephemerals_count gauge',
    'ephemerals_count 0.0',
  ]);

  for (const line of [
    'synced_followers 2.0',
    '# TYPE proposal_count counter',
    'proposal_count 2.0',
    '# TYPE fsynctime summary',
    'fsynctime_count 2.0',
  ]) {
    expect(lines).toContain(line);
  }

  expect(lines).toContain('snapshottime{quantile="0.5",} NaN');
  expect(lines.filter((line) => line.startsWith('quorum_ack_latency{')).map((line) => line.slice(18, 35))).toEqual([
    '{quantile="0.5",}',
    '{quantile="0.9",}',
    '{quantile="0.99",',
  ]);

  // Every sample has a numeric value and follows the header of its metric family.
  expect(
    lines.filter(
      (line) => !/^(# (HELP|TYPE) \w+ \w+|\w+(\{quantile="[\d.]+",\})? (NaN|-?\d+\.\d+(E\d+)?)|)$/.test(line),
    ),
  ).toEqual([]);
});

test('a server that is down has no endpoint', async () => {
  ensemble.crash('s2');
  await expect(metrics('s2')).rejects.toThrow('fetch failed');
});

test.for([
  ['3.8.0', 'proposal_count 0.0', 'quorum_ack_latency{quantile="0.9",} NaN', 'zk_fsynctime{quantile="0.5"}\tNaN'],
  ['master', 'proposal_count_total 0.0', 'quorum_ack_latency{quantile="0.95"} NaN', 'zk_fsynctime_avg\t0.0'],
])(
  'with the preset %s, /metrics and mntr use the names of that release',
  async ([preset = '', counter, quantile, monitored]) => {
    const provider = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';
    const config = {
      'metricsProvider.className': provider,
      'metricsProvider.httpPort': 0,
      '4lw.commands.whitelist': '*',
    };

    const own = await startEnsemble({ preset, config });
    onTestFinished(() => own.stop());
    const { port, metricsPort } = own.servers[0]!;
    expect((await (await fetch(`http://127.0.0.1:${metricsPort}/metrics`)).text()).split('\n')).toEqual(
      expect.arrayContaining([counter, quantile]),
    );

    const mntr = await text(connect(port, '127.0.0.1').end('mntr'));
    expect(mntr.split('\n')).toEqual(
      expect.arrayContaining([monitored, 'zk_fsynctime_count\t0.0', 'zk_ephemerals_count\t0.0']),
    );

    expect(mntr).not.toContain('zk_avg_fsynctime');
  },
);
