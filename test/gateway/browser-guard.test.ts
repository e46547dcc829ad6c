// The AdminServer and the metrics endpoint refuse requests from web pages.

import { get, type OutgoingHttpHeaders } from 'node:http';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { checkRequestOrigin } from '../../src/gateway/browser-guard.ts';
import type { RunningEnsemble } from '../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../src/gateway/library.ts';

let ensemble: RunningEnsemble;

beforeAll(async () => {
  const provider = 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';
  ensemble = await startEnsemble({
    config: { 'metricsProvider.className': provider, 'metricsProvider.httpPort': 0, 'admin.serverPort': 0 },
    allowedHosts: ['Zk.test'],
  });
});
afterAll(() => ensemble.stop());

function statusOf(
  port: number | null | undefined,
  path: string,
  headers: OutgoingHttpHeaders,
): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    get({ host: '127.0.0.1', port, path, headers, agent: false }, (response) =>
      resolve(response.resume().statusCode),
    ).on('error', reject);
  });
}

test.for([
  [{}, 200],
  [{ host: 'LocalHost:80' }, 200],
  [{ host: 's2:8080' }, 200],
  [{ 'sec-fetch-site': 'none' }, 200],
  [{ host: 'host.docker.internal:7000' }, 200],
  [{ host: 'host.containers.internal' }, 200],
  [{ host: 'zk.test:7000' }, 200],
  [{ host: 'zk.test', origin: 'http://zk.test' }, 403],
  // DNS rebinding: the site has pointed its own name at 127.0.0.1, so the browser sees no other origin.
  [{ host: 'site.example', 'sec-fetch-site': 'same-origin' }, 403],
  [{ host: 'host.docker.internal.site.example' }, 403],
  [{ host: 'site.example' }, 403],
  [{ origin: 'https://site.example' }, 403],
  [{ 'sec-fetch-site': 'cross-site' }, 403],
] as const)('a request with the headers %j gets status %i', async ([headers, status]) => {
  const [server] = ensemble.servers;
  expect(await statusOf(server?.adminPort, '/commands/stat_reset', headers)).toBe(status);
  expect(await statusOf(server?.metricsPort, '/metrics', headers)).toBe(status);
});

test('a refusal names the option that allows a host', async () => {
  const body = await new Promise<string>((resolve) => {
    const request = {
      host: '127.0.0.1',
      port: ensemble.servers[0]?.metricsPort,
      headers: { host: 'other.test' },
      agent: false,
    };
    get(request, (response) => response.once('data', (chunk) => resolve(String(chunk))));
  });
  expect(body).toContain('--allow-host');
});

test.for(['*', 'http://zk.test', 'zk.test:7000', ''])('%j is refused as an allowed host', async (name) => {
  await expect(startEnsemble({ allowedHosts: [name] })).rejects.toThrow('takes host names');
});

test("a port that's open to the network takes any host name, but still no web page", () => {
  expect(checkRequestOrigin({ host: 'zablab:7000' }, null)).toBeNull();
  expect(checkRequestOrigin({ host: 'zablab:7000', origin: 'null' }, null)).toContain('web pages');
});
