// Tests whether a server starts from a damaged log. The results of the real ZKDatabase are recorded beside each kind of
// damage, so the test also runs without Java.

import { spawnSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { concatChunks } from '../../src/datadir/byte-stream.ts';
import { readTxnLog, encodeLogRecord, encodeTxnLog } from '../../src/datadir/log-file.ts';
import { predictStart } from '../../src/simulation/predict-start.ts';
import type { CheckTxn } from '../../src/zookeeper/server/tree/txn-body.ts';
import { cut, filesOf, fixtures, folderOf } from '../datadir/files.ts';
import { newFolder } from '../support/folder.ts';
import { suite } from '../support/suites.ts';
import { findReference } from './reference.ts';

const SERVER = '3.8.0-leader-killed/s1';
const LOG = 'log.100000001';
const files = filesOf(SERVER);
const { txns } = readTxnLog(cut(files.get(LOG)!));
const last = txns.at(-1)!;
const whole = encodeTxnLog(txns);
const lastBytes = encodeLogRecord(last).length;

/** Returns the log with zeros between two positions, both counted in bytes from its end. */
const without = (from: number, to: number): Uint8Array =>
  whole.map((byte, i) => (i >= whole.length - from && i < whole.length - to ? 0 : byte));

const body: CheckTxn = { type: 'check', path: '/a', version: 1 };
const check = encodeLogRecord({ ...last, zxid: last.zxid + 1, digest: '', body });

const CASES: readonly (readonly [damage: string, log: Uint8Array, real: string])[] = [
  ['none', whole, 'starts'],
  ['the last record has no end', without(10, 0), 'starts'],
  ['the last record has no middle', without(20, 10), 'refused: CRC check failed'],
  ['a record before the last has no middle', without(lastBytes + 20, lastBytes + 10), 'refused: CRC check failed'],
  [
    'a check outside a multi is the last record',
    concatChunks([whole, check]),
    'refused: Unsupported Txn with type=%d13',
  ],
];

test('a simulated 3.8.0 server accepts and refuses the same damaged logs as a real one', () => {
  for (const [damage, log, real] of CASES) {
    const directory = folderOf(new Map(files).set(LOG, log));
    const [server] = predictStart([{ name: 's1', sid: 1, directory }], '3.8.0').servers;
    expect(`${damage}: ${server?.refusal === null ? 'starts' : 'refused'}`).toBe(
      `${damage}: ${real.replace(/:.*/, '')}`,
    );
  }
});

suite('reference database', findReference(), ({ java, jar }) => {
  test('the real server still gives the recorded results', () => {
    const top = newFolder();
    for (const [i, [, log]] of CASES.entries()) {
      cpSync(join(fixtures, SERVER), join(top, String(i)), { recursive: true });
      writeFileSync(join(top, String(i), 'version-2', LOG), log);
    }

    const args = [
      '-XX:TieredStopAtLevel=1',
      '-XX:+UseSerialGC',
      '-cp',
      jar,
      join(import.meta.dirname, 'logs/LoadDatabase.java'),
    ];

    const { stdout, stderr } = spawnSync(java, [...args, ...CASES.map((_, i) => String(i))], {
      cwd: top,
      encoding: 'utf8',
    });

    expect(stdout.trimEnd().split('\n'), stderr).toEqual(CASES.map(([, , real]) => real));
  });
});
