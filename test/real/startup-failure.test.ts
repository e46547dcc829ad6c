// Reasons for which a real server cannot start, as its log tells them.

import { expect, test } from 'vitest';
import { findSetupError, parseStartupFailure } from '../../src/real-server/startup-failure.ts';

test('an unreadable database is reported with its root cause instead of the wrapping exception', () => {
  const log = [
    '2026-12-22 [QuorumPeer] ERROR QuorumPeer - Unable to load database on disk',
    'java.io.IOException: Unsupported Txn with type=%d13',
    '2026-12-22 [QuorumPeer] WARN QuorumPeer - Unexpected exception',
    'java.lang.RuntimeException: Unable to run quorum server ',
  ];
  expect(parseStartupFailure(log.join('\n')).why).toBe('java.io.IOException: Unsupported Txn with type=%d13');
  expect(parseStartupFailure('a\njava.io.EOFException: x\n').why).toBe('java.io.EOFException: x');
});

test('only a failure to load its data is held against a server', () => {
  const refused =
    'ERROR Invalid config, exiting abnormally\nCaused by: java.lang.IllegalArgumentException: Observers w/o quorum is invalid\n';
  expect(findSetupError(refused)?.message).toMatch(/refused its configuration.*Observers w\/o quorum/);
  for (const log of [
    'java.net.BindException: Address already in use',
    'Error occurred during initialization of VM',
    '',
  ]) {
    expect(findSetupError(log)?.message).toContain('nothing was tested');
  }
  expect(
    findSetupError(
      'java.lang.IllegalStateException: x\n\tat org.apache.zookeeper.server.ZKDatabase.loadDataBase(ZKDatabase.java:1)',
    ),
  ).toBeNull();
});

test('a gap in the log is recognized, with the zxids around it', () => {
  const log = 'Committed proposal cached out of order: 0x10000000d is not the next proposal of 0x10000000b';
  expect(parseStartupFailure(log)).toMatchObject({ why: 'hole-in-log', operands: [0x10000000d, 0x10000000b] });
});
