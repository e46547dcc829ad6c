import { expect, test } from 'vitest';
import { bytesOfUtf8 } from '../../src/base/bytes.ts';
import { redactValues } from '../../src/datadir/redact.ts';
import { filesOf, folderOf } from './files.ts';

test('only values under /zookeeper itself are kept, in snapshots and in logs', () => {
  const directory = folderOf(filesOf('3.8.0-leader-killed/s2'));
  const [log, snapshot] = [directory.logs[0]!, directory.snapshots[0]!];
  const values = ['/zookeeper-app/password', '/zookeepers', '/app/zookeeper/x', '/zookeeper/quota/x'].map((path) => ({
    path,
    data: bytesOfUtf8(`SECRET${path};`),
  }));

  const files = redactValues({
    ...directory,
    logs: [
      { ...log, txns: values.map((value) => ({ ...log.txns[0]!, body: { type: 'setData', ...value, version: 1 } })) },
    ],
    snapshots: [{ ...snapshot, nodes: values.map((value) => ({ ...snapshot.nodes[0]!, ...value })) }],
  });

  expect(
    Buffer.concat(files.map(({ bytes }) => bytes))
      .toString('latin1')
      .match(/SECRET[^;]*/g),
  ).toEqual(['SECRET/zookeeper/quota/x', 'SECRET/zookeeper/quota/x']);
});
