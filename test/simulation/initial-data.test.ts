import { describe, expect, test } from 'vitest';
import type { DataDirectory } from '../../src/datadir/directory.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { filesOf, folderOf } from '../datadir/files.ts';

const killed = (name: string): ReadonlyMap<string, Uint8Array> => filesOf(`3.8.0-leader-killed/${name}`);

function runFrom(folders: Readonly<Record<string, DataDirectory>>, script: readonly string[]): RunResult {
  const servers = Object.keys(folders).map((name) => `{ name: ${name}, data: folder }`);
  const source = [
    'name: From folders',
    `ensemble: { servers: [${servers.join(', ')}], standaloneEnabled: false }`,
    'clients: [{ name: alice }]',
    'script:',
    ...script.map((line) => `  - ${line}`),
    'until: 60s',
  ].join('\n');
  return runToEnd(openRun(parseScenario(source, 'given.yaml'), { data: new Map(Object.entries(folders)) }));
}

const broken = ({ properties }: RunResult): readonly unknown[] =>
  properties.filter(({ status }) => status === 'violated');

const writes = [
  'until: all serving',
  'alice: create /new a',
  'alice: create -e /mine b',
  'alice: get /new',
  'kill: leader',
  'until: leader elected',
  'start: all',
  'until: all serving',
  'alice: set /new c',
  'alice: close',
];

describe("runs that start from real servers' data directories", () => {
  test('invariants accept the existing history and check what follows', () => {
    const result = runFrom(
      { s1: folderOf(killed('s1')), s2: folderOf(killed('s2')), s3: folderOf(killed('s3')) },
      writes,
    );
    expect(broken(result)).toEqual([]);
    expect(result.properties.filter(({ status }) => status === 'held').length).toBeGreaterThan(10);
  });

  test('sessions and znodes that appear only in a snapshot are recognized', () => {
    for (const name of ['3.5.10', '3.8.0-snappy', '3.4.14']) {
      const files = filesOf(name);
      const snapshots = [...files].filter(
        ([file]) => file.startsWith('snapshot.') && file !== 'snapshot.0' && file !== 'snapshot.0.snappy',
      );
      expect(broken(runFrom({ s1: folderOf(new Map(snapshots.slice(-1))) }, writes)), name).toEqual([]);
    }
  });

  test('a server that lost its history is brought up to date, and one with a damaged log stays out', () => {
    const damaged = new Map(killed('s1'));
    const log = damaged.get('log.100000001') ?? new Uint8Array();
    damaged.set('log.100000001', log.with(400, 1 + (log[400] ?? 0)));
    const script = ['until: s2 serving', 'alice: create /new a'];
    expect(
      broken(runFrom({ s1: folderOf(damaged), s2: folderOf(killed('s2')), s3: folderOf(killed('s3')) }, script)),
    ).toEqual([]);

    const two = runFrom({ s1: folderOf(new Map()), s2: folderOf(killed('s2')), s3: folderOf(killed('s3')) }, writes);
    expect(broken(two)).toEqual([]);
  });

  test('a quorum that loses the initial history violates I-LOSS', () => {
    const source = { s1: folderOf(killed('s1')), s2: folderOf(killed('s2')), s3: folderOf(killed('s3')) };
    const script = [
      'until: all serving',
      'kill: all',
      'wipe: s1',
      'wipe: s2',
      'start: [s1, s2]',
      'until: leader elected',
    ];
    const loss = runFrom(source, script).properties.find(({ id }) => id === 'I-LOSS');
    expect(loss).toMatchObject({ status: 'violated', violation: { kind: 'lost', operands: { epoch: 1 } } });
  });

  test('a scenario whose data directory was not loaded fails with a located error', () => {
    const scenario = parseScenario('name: a\nensemble: { servers: [{ name: s1, data: x }] }\n', 'a.yaml');
    expect(() => openRun(scenario)).toThrow(/a\.yaml:2:/);
  });
});
