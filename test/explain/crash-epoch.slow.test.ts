import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';

const KILLED_WHILE_SAVING = `name: I-LOSS violated, ZOOKEEPER-4643
seed: quorums 2
mutations: ZOOKEEPER-4643
mode: fine
ensemble: { tickTime: 200ms }
clients:
  - c1
script:
  - wait: 1s
  - c1: create /a
    async: true
  - wait: 100ms
  - wait: 442.2ms
  - kill: s2, s3
  - start: s2
  - until: leader elected
  - move: { client: c1, to: s2 }
    async: true
  - c1: delete /a
    async: true
  - wait: 7ms
  - kill: s1
  - start: s3
  - wait: 502.5ms
  - kill: s3
  - start: s1, s3
expect:
  - violates: I-LOSS
`;

test('a crash in the middle of saving an epoch names the epoch that the server later votes with', async () => {
  const { out } = await zablab(['explain', '-'], { stdin: KILLED_WHILE_SAVING });
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(/s3 went down with currentEpoch 3 .* s3 \(epoch 3, zxid 1\.2\) beats s1/);
});
