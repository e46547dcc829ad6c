// Data directories packed as text inside a scenario, with and without the data of their nodes.

import { gzipSync } from 'fflate';
import { expect, test } from 'vitest';
import type { DirectoryFile } from '../../src/datadir/directory.ts';
import { readPackedDirectory, packDirectory } from '../../src/datadir/embedded-directory.ts';
import { redactValues } from '../../src/datadir/redact.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { predictStart } from '../../src/simulation/predict-start.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { scenarioFromDirectories } from '../../src/simulation/scenario-from-directories.ts';
import { filesOf, folderOf } from './files.ts';

const plain = (files: ReadonlyMap<string, Uint8Array>) => [...files].map(([name, bytes]) => ({ name, bytes }));

test.each(['3.4.14', '3.5.10', '3.9.5-gz', '3.8.0-snappy', '3.8.0-leader-killed/s2'])(
  '%s survives packing and unpacking',
  (name) => {
    const files = filesOf(name);
    const [before, after] = [folderOf(files), readPackedDirectory(packDirectory(plain(files)))];
    expect(after.snapshots).toEqual(before.snapshots);
    expect(after.epochs).toEqual(before.epochs);
    expect(after.logs.map(({ txns }) => txns)).toEqual(before.logs.map(({ txns }) => txns));
  },
);

test.each(['3.4.14', '3.8.0-leader-killed/s2', '3.9.5-gz'])(
  'a server starts the same way from %s after its values are masked',
  (name) => {
    const before = folderOf(filesOf(name));
    const files = redactValues(before);
    const after = readPackedDirectory(packDirectory(files));
    const start = (directory: typeof before) => {
      const { name: _, digests, ...said } = predictStart([{ name: 's1', sid: 1, directory }], '3.8.6').servers[0]!;
      return { ...said, wrong: digests.wrong };
    };

    expect(start(after)).toEqual(start(before));
    const values = after.snapshots.flatMap(({ nodes }) =>
      nodes.filter(({ path }) => !path.startsWith('/zookeeper')).map(({ data }) => data ?? ''),
    );
    expect(values.join('')).toMatch(/^x*$/);
  },
);

test('packing preserves a truncated record and a fatal corruption', () => {
  const files = filesOf('3.8.0-leader-killed/s2');
  const log = files.get('log.100000001')!;
  const damaged = (bytes: Uint8Array) =>
    readPackedDirectory(packDirectory(redactValues(folderOf(new Map([['log.100000001', bytes]]))))).logs[0];
  expect(damaged(log.slice(0, 700))).toMatchObject({ stop: 'cut-record', isFatal: false });
  const wrong = log.slice();
  wrong[100] = 255 - wrong[100]!;
  expect(damaged(wrong)?.isFatal).toBe(true);
});

test('a scenario with three packed data directories runs without other files', () => {
  const servers = ['s1', 's2', 's3'].map((name, i) => {
    const bytes = filesOf(`3.8.0-leader-killed/${name}`);
    const files = [...bytes].map(([file, all]): DirectoryFile => ({
      name: file,
      size: all.length,
      pieces: () => [all].values(),
      slice: (at, count) => all.subarray(at, at + count),
    }));
    return {
      name,
      sid: i + 1,
      path: name,
      myid: null,
      logPath: null,
      misplaced: null,
      directory: folderOf(bytes),
      files,
    };
  });

  const run = openRun(parseScenario(scenarioFromDirectories(servers, '3.8.6', true), 'saved.yaml'));
  const { ok, servers: ended } = runToEnd(run);
  expect(ok).toBe(true);
  expect(ended.find(({ state }) => state === 'LEADING')).toMatchObject({ name: 's3', epoch: 3 });
});

test.each([
  ['no base64', '%%%', /valid base64/],
  ['no gzip', 'AAAA', /with gzip/],
  ['zeros beyond the limit', '', /more than 32 MB/],
])('invalid packed data is rejected: %s', (_, text, says) => {
  // Gzip allows concatenated members, so a short text can expand to any size.
  const zeros = (): Uint8Array => gzipSync(new Uint8Array(0x100_0000), { mtime: 0 });
  const bomb = (): string => Buffer.concat(Array.from({ length: 5 }).fill(zeros()) as Uint8Array[]).toString('base64');
  const source = `name: x\nensemble:\n  servers: [{ name: s1, data: { log.1: "${text === '' ? bomb() : text}" } }]\n`;
  expect(() => openRun(parseScenario(source, 'x.yaml'), { dataMbMax: 32 })).toThrow(says);
});
