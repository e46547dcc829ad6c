// Patroni from Debian through several losses of a leader. It guarantees that only one PostgreSQL server leads.

import { expect, test } from 'vitest';
import { startEnsemble } from '../../../src/gateway/library.ts';
import { suite } from '../../support/suites.ts';
import { findPatroni, startPatroni, until, type Postgres } from './patroni.ts';

const SCRIPT = [
  { wait: '1s' },
  { kill: 'leader' },
  { until: 'leader elected' },
  { 'cut-off': '/service/demo/leader' },
  { until: 'owner of /service/demo/leader changes', within: '2min' },
  { calm: 'all' },
];

suite('patroni', findPatroni(), (bin) => {
  test('PostgreSQL keeps its leader while ZooKeeper loses its own, and has another once that is cut off', async () => {
    const ensemble = await startEnsemble();
    const cluster = await startPatroni(bin, ensemble.connectString, ['one', 'two']);
    const [one, two] = cluster.nodes as [Postgres, Postgres];
    try {
      await until(one.leads, one.log);
      const { missed } = await ensemble.script(SCRIPT);
      expect(missed).toEqual([]);
      await until(two.leads, two.log);
      expect(await one.leads()).toBe(false);
    } finally {
      await cluster.end();
      await ensemble.stop();
    }
  });
});
