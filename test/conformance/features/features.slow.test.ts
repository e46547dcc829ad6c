// Compares each preset with the recorded features of its release.

import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { bytesOfUtf8 } from '../../../src/base/bytes.ts';
import { startEnsemble } from '../../../src/gateway/library.ts';
import { OPEN_ACL_UNSAFE } from '../../../src/zookeeper/server/protocol.ts';
import { tcpClient } from '../../support/tcp-client.ts';
import { gatewayTarget } from '../gateway.ts';
import { featuresFile, parseFeatures, probeFeatures, PROBED_RELEASES } from './probe.ts';

/** Zablab doesn't measure every metric, so a topic that lists them may lack some. It must not have others. */
const METRICS = /mntr|monitor/;

test.for(PROBED_RELEASES)(
  'preset %s has the version, operations, words, and AdminServer commands of its release',
  async (release) => {
    const real = parseFeatures(readFileSync(featuresFile(release), 'utf8'));
    const model = await probeFeatures(gatewayTarget(release));
    const expected = Object.entries(real).map(([topic, names]) => [
      topic,
      METRICS.test(topic) && release !== '3.4.14' ? names.filter((name) => model[topic]?.includes(name)) : names,
    ]);

    expect(model).toEqual(Object.fromEntries(expected));
    for (const [topic, names] of Object.entries(real)) {
      expect(model[topic]?.length, topic).toBeGreaterThanOrEqual(names.length * 0.4);
    }
  },
);

test.for([
  ['3.6.3', 'OK'],
  ['3.7.0', 'QUOTAEXCEEDED'],
])('preset %s answers a write beyond a hard quota with %s', async ([preset = '', error]) => {
  const ensemble = await startEnsemble({ servers: 1, preset, config: { enforceQuota: true } });
  onTestFinished(ensemble.stop);
  const client = await tcpClient(ensemble.servers[0]!.port);
  await client.handshake();
  const create = (path: string, data = '') =>
    client.call({ op: 'create', path, data: bytesOfUtf8(data), acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' });
  await create('/q');
  await create('/zookeeper/quota/q');
  await create('/zookeeper/quota/q/zookeeper_limits', 'count=-1,bytes=-1=;countHardLimit=1');
  await create('/zookeeper/quota/q/zookeeper_stats', 'count=0,bytes=0');
  expect(await create('/q/a')).toMatchObject({ error });
});
