import { describe, expect, test } from 'vitest';
import { readTxnLog, encodeTxnLog } from '../../src/datadir/log-file.ts';
import { unpackSnappyBlock } from '../../src/datadir/snappy.ts';
import { computeTreeDigest, readSnapshot, writeSnapshot } from '../../src/datadir/snapshot-file.ts';
import { predictStart, type StartPrediction } from '../../src/simulation/predict-start.ts';
import { describeDirectory } from '../../src/text/data-directories.ts';
import { expectTexts } from '../support/messages.ts';
import { cut, filesOf, folderOf } from './files.ts';

const one = (files: ReadonlyMap<string, Uint8Array>): StartPrediction =>
  predictStart([{ name: 's1', sid: 1, directory: folderOf(files) }]);
const changed = (bytes: Uint8Array, at: number): Uint8Array => bytes.with(at, (bytes[at] ?? 0) ^ 1);

describe('data directories written by real servers', () => {
  for (const name of ['3.4.14', '3.5.10', '3.8.0-snappy', '3.9.5-gz', '3.9.5-without-digests']) {
    test(name, () => {
      const directory = folderOf(filesOf(name));
      for (const snapshot of directory.snapshots) {
        expect(snapshot).toMatchObject({ problem: null, looksWhole: true });
        if (snapshot.digest !== null && snapshot.zxid > 0 && snapshot.digest.zxid === snapshot.zxid) {
          expect(computeTreeDigest(snapshot.nodes)).toBe(snapshot.digest.digest);
        }
      }

      const last = directory.logs.at(-1)?.txns.at(-1)?.zxid;
      expect(directory.logs.every(({ isFatal, behind }) => !isFatal && behind === null)).toBe(true);
      expect(one(filesOf(name)).servers).toMatchObject([{ lastZxid: last, refusal: null, digests: { wrong: 0 } }]);
    });
  }

  test("every digest in a log matches the simulated tree's digest", () => {
    const files = filesOf('3.8.0-leader-killed/s1');
    const [server] = one(files).servers;
    expect(server).toMatchObject({ replayed: 45, digests: { compared: 45, wrong: 0 } });
  });

  test('logs and snapshots survive a read and write round trip', () => {
    const files = filesOf('3.8.0-leader-killed/s2');
    const log = files.get('log.100000001') ?? new Uint8Array();
    const written = encodeTxnLog(readTxnLog(cut(log)).txns);
    expect(Buffer.compare(written, log.subarray(0, written.length))).toBe(0);
    const snapshot = readSnapshot(cut(files.get('snapshot.100000017') ?? new Uint8Array()));
    expect(readSnapshot(cut(writeSnapshot(snapshot)))).toEqual(snapshot);
  });
});

describe('damaged data directories', () => {
  const log = 'log.100000001';
  const files = filesOf('3.8.0-leader-killed/s1');
  const bytes = files.get(log) ?? new Uint8Array();
  const says = (damaged: Uint8Array): readonly string[] =>
    describeDirectory(folderOf(new Map([[log, damaged]]))).flatMap((file) => [file.says, ...file.notes]);

  test('a truncated record ends the log, and the server starts without it', () => {
    const short = bytes.subarray(0, 400);
    expect(one(new Map(files).set(log, short)).servers).toMatchObject([{ refusal: null, replayed: 3 }]);
  });

  test('a flipped bit in the log keeps the server from starting', () => {
    const flipped = changed(bytes, 400);
    expect(one(new Map(files).set(log, flipped))).toMatchObject({
      leader: null,
      servers: [{ refusal: expect.any(String) }],
    });
  });

  test('the report says what is damaged and where', async () => {
    await expectTexts('datadir/damage.txt', {
      'a cut record': says(bytes.subarray(0, 400)),
      'a flipped bit': says(changed(bytes, 400)),
    });
  });

  test('a corrupt snapshot is skipped', () => {
    const two = filesOf('3.8.0-leader-killed/s2');
    const name = 'snapshot.100000017';
    two.set(name, changed(two.get(name) ?? new Uint8Array(), 300));
    expect(one(two).servers).toMatchObject([{ snapshot: 0, replayed: 45 }]);
  });
});

describe('malformed files', () => {
  const header = Uint8Array.of(0x5a, 0x4b, 0x4c, 0x47, 0, 0, 0, 2, 0, 0, 0, 0, 0, 0, 0, 0);
  const record = (length: number): Uint8Array =>
    Uint8Array.of(0, 0, 0, 0, 1, 2, 3, 4, length >>> 24, length >>> 16, length >>> 8, length);

  test('an oversized record or an invalid length is reported with its offset', () => {
    function* endless(length: number): Generator<Uint8Array> {
      yield header;
      yield record(length);
      for (let i = 0; i < 8; i++) yield new Uint8Array(0x10_0000).fill(7);
    }
    expect(readTxnLog(endless(0x7fffffff))).toMatchObject({
      stop: 'bad-length',
      stopsAt: 16,
      size: 28 + 8 * 0x10_0000,
    });
    expect(readTxnLog(endless(-5))).toMatchObject({ stop: 'bad-length', stopsAt: 16 });
    expect(readTxnLog(endless(0x1f_0000))).toMatchObject({ stop: 'no-end-mark', stopsAt: 16 });
  });

  test('100 MB of zeros is read in chunks as log padding, and rejected as a snapshot', () => {
    function* zeros(): Generator<Uint8Array> {
      yield header;
      const piece = new Uint8Array(0x10_0000);
      for (let i = 0; i < 100; i++) yield piece;
    }
    expect(readTxnLog(zeros())).toMatchObject({ stop: 'padding', txns: [], behind: null, size: 16 + 100 * 0x10_0000 });
    expect(readSnapshot(zeros()).problem).toMatch(/^byte 0: /);
  });

  test('a snapshot with an impossible count is rejected with its offset', () => {
    const snapshot = Uint8Array.of(
      0x5a,
      0x4b,
      0x53,
      0x4e,
      0,
      0,
      0,
      2,
      0,
      0,
      0,
      0,
      0,
      0,
      0,
      0,
      0x7f,
      0xff,
      0xff,
      0xff,
      1,
      2,
      3,
    );
    expect(readSnapshot(cut(snapshot)).problem).toMatch(/^byte 20: .* 2147483647 /);
  });

  test('a Snappy literal with a negative length is rejected', () => {
    expect(() => unpackSnappyBlock(Uint8Array.of(10, 63 << 2, 0xfa, 0xff, 0xff, 0xff, 0, 0, 0, 0))).toThrow(
      'beyond its block',
    );
  });
});
