import { expect, test } from 'vitest';
import { optionsToSettings, readSettings } from '../../src/zoocfg/zoo-cfg-settings.ts';
import { runText } from '../support/run-text.ts';

const WRITE = ['until: all serving', 'alice: create /a', 'wait: 100ms'];
const RESTART = ['start: all', 'until: all serving'];

test.each([1, 3])(
  'with forceSync=no, %i servers keep a write after a kill, but lose it in a power loss [CFG-33]',
  (servers) => {
    const passes = (forceSync: boolean, ...script: string[]): boolean =>
      runText(`ensemble: { servers: ${servers}, forceSync: ${forceSync} }\nclients: [alice]`, [
        ...WRITE,
        ...script,
      ]).result.expectations.every(({ ok }) => ok);
    expect(passes(false, 'kill: all', ...RESTART, 'check: /a exists on all')).toBe(true);
    expect(passes(false, 'power-loss: all', ...RESTART, 'check: /a exists on all')).toBe(false);
    expect(passes(true, 'power-loss: all', ...RESTART, 'check: /a exists on all')).toBe(true);
  },
);

test('forceSync=no fsyncs no log file, whether it is rolled, recovered, or synchronized, but still the epoch files', () => {
  const synced = new Set<string>();
  const writes = ['b', 'c', 'd', 'e', 'f'].map((name) => `alice: create /${name}`);
  const script = [...WRITE, 'kill: s1', 'wait: 3s', ...writes, 'kill: s2, s3', ...RESTART];
  const { result } = runText(
    'ensemble: { forceSync: false, snapCount: 2 }\nclients: [alice]',
    script,
    {},
    ({ world: { record } }) => {
      if (record.effect?.type === 'fsync') for (const file of record.effect.files) synced.add(file.replace(/\..*/, ''));
    },
  );

  expect(result.ok).toBe(true);
  expect([synced.has('log'), synced.has('currentEpoch')]).toEqual([false, true]);
});

test('only the value "no" turns fsync off, as in ZooKeeper', () => {
  const read = (forceSync: string) => readSettings(optionsToSettings({ forceSync }), []);
  expect(read('no')).toMatchObject({ zoo: { forceSync: false }, warnings: [] });
  expect(read('yes')).toMatchObject({ zoo: { forceSync: true }, warnings: [] });
  expect(read('false')).toMatchObject({
    zoo: { forceSync: true },
    warnings: [expect.stringContaining('leaves fsync on')],
  });
});
