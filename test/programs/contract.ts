// Small programs whose results were recorded from the same programs in test/real/clients/java/Contract.java. Each
// starts with the znode /a.

import type { Client, Watcher } from '../../src/library/simulate-types.d.ts';

interface Probes {
  readonly log: (value: unknown) => void;
  /** Logs the event's type. */
  readonly watcher: Watcher;
  /** Logs "ok" or the error's code. */
  readonly attempt: (work: Promise<unknown>) => Promise<void>;
}

/** A fault comes before its program begins. */
export const CONTRACT: [name: string, program: (zk: Client, probes: Probes) => Promise<unknown>, fault?: object][] = [
  [
    'one watcher registered three times',
    (zk, { watcher }) =>
      Promise.all([
        zk.get('/a', watcher),
        zk.get('/a', watcher),
        zk.exists('/a', watcher),
        zk.set('/a', ''),
        zk.set('/a', ''),
      ]),
  ],
  [
    'two watchers',
    (zk, { watcher }) =>
      Promise.all([zk.get('/a', watcher), zk.get('/a', (event) => watcher(event)), zk.set('/a', '')]),
  ],
  [
    'data and child watch on a deleted znode',
    (zk, { watcher }) => Promise.all([zk.get('/a', watcher), zk.children('/a', watcher), zk.delete('/a')]),
  ],
  [
    'data and child watch on separate changes',
    (zk, { watcher }) =>
      Promise.all([zk.get('/a', watcher), zk.children('/a', watcher), zk.set('/a', ''), zk.create('/a/b')]),
  ],
  [
    'watches on missing znodes',
    async (zk, { watcher, attempt, log }) => {
      await attempt(zk.get('/a/b', watcher));
      log(await zk.exists('/a/c', watcher));
      await Promise.all([zk.create('/a/b'), zk.create('/a/c')]);
    },
  ],
  [
    'failed writes',
    (zk, { attempt }) =>
      Promise.all(
        [zk.create('/a'), zk.delete('/a', 5), zk.multi([{ delete: '/a' }, { check: '/b' }]), zk.delete('/a', 0)].map(
          attempt,
        ),
      ),
  ],
  [
    'close twice',
    async (zk, { attempt, log }) => {
      await attempt(zk.close());
      await attempt(zk.close());
      log(zk.state);
      await attempt(zk.set('/a', ''));
    },
  ],
  [
    'close after expiry',
    async (zk, { attempt }) => {
      await zk.sessionEnd();
      await attempt(zk.set('/a', ''));
      await attempt(zk.close());
    },
    { expire: 'alice' },
  ],
  [
    'close without an answer',
    async (zk, { attempt, log }) => {
      await attempt(zk.close());
      log(zk.state);
    },
    { 'cut-off': 'alice' },
  ],
  [
    'lost request',
    (zk, { attempt, log }) => (zk.onState(log), attempt(zk.get('/a'))),
    { 'lose-request': { client: 'alice', op: 'get' } },
  ],
];
