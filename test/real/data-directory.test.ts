// The files of a real server, watched while it writes them, and damaged between two processes. Its folder was written
// by ZooKeeper 3.8.0.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readTxnLog, findNextIntactRecord } from '../../src/datadir/log-file.ts';
import { DataDirectoryWatcher, type SurvivingFile } from '../../src/real-server/data-directory.ts';
import { cut, filesOf } from '../datadir/files.ts';
import { newFolder } from '../support/folder.ts';

const LOG = 'log.100000001';
const bytes = filesOf('3.8.0-leader-killed/s1').get(LOG) ?? new Uint8Array();
const { txns } = readTxnLog(cut(bytes));
const ends = txns.reduce((all, txn) => [...all, (all.at(-1) ?? 0) + txn.bytes + 13], [16]);

function folderWith(log: Uint8Array) {
  const path = join(newFolder(), 'version-2');
  mkdirSync(path);
  writeFileSync(join(path, LOG), log);
  const folder = new DataDirectoryWatcher(path);
  return { folder, facts: folder.look('log', -1), left: () => readTxnLog(cut(readFileSync(join(path, LOG)))) };
}

const begin = (record: number): number => ends[record] ?? 0;

test('log records after a partial record are still read', () => {
  const front = bytes.subarray(begin(2), begin(2) + 12);
  const { facts } = folderWith(Buffer.concat([bytes.subarray(0, begin(2)), front, bytes.subarray(begin(2))]));
  expect(facts.slice(0, 5).map(({ type }) => type)).toEqual(['logged', 'logged', 'log-partial', 'logged', 'logged']);
  expect(facts).toHaveLength(txns.length + 1);
  expect(findNextIntactRecord(bytes, begin(txns.length - 1))).toBeNull();
});

test.for<[SurvivingFile['last'], string]>([
  ['whole', 'end-of-file'],
  ['half', 'cut-record'],
  ['without-middle', 'bad-checksum'],
])("a power loss leaves the log's last record as specified: %s", ([last, stop]) => {
  const { folder, left } = folderWith(bytes);
  const files = new Map([[LOG, { records: 3, last }]]);
  folder.lose(files);
  folder.damage(files);
  expect(left()).toMatchObject({ stop, txns: txns.slice(0, last === 'whole' ? 3 : 2) });
});
