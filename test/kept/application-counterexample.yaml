name: Shard assignment
about: >-
  Minimized from 7 to 2 faults and requests (originally "Shard assignment", seed 1). This scenario violates I-APP.
options: { checkAtTakeover: false }
eventually: [ exactly 1 of master report role active ]
traceHash: ba03b0b9142c1b5e
traceVersion: 0.5.0
clients:
  - { name: user, run: user, start: none, faults: [] }
  - { name: worker, count: 3, run: worker, timeout: 6s, start: none, spare: 1 }
  - { name: master, count: 2, run: master, timeout: 8s, start: none, spare: 1 }
  - { name: setup, start: none, faults: [] }
script:
  - until: all serving
  - start: setup
  - setup: multi { create /workers; create /shards; create /shards/a; create /shards/b; create /shards/c; create /shards/d }
  - setup: close
  - start: worker
  - until: worker reports role serving
  - start: [ master, user ]
  - until: 1 of master report workers 3
clicks:
  - { at: 1s, kill: worker3 }
  - { at: 2s, kill: master2 }
  - { at: 3s, recover: all except worker3 }
expect:
  - violates: I-APP
program:
  shard-assignment.ts: |
    // An elected master assigns shards to the live workers, as
    // HBase does with regions.
    import type { Client, Watcher } from 'zablab';
    import { eachSession, own, untilChange } from './session.ts';

    const SHARDS = ['a', 'b', 'c', 'd'];

    export async function master(
      zk: Client,
      { checkAtTakeover = true },
    ) {
      const list = (watch: Watcher) => zk.children('/workers', watch);
      const assign = async (watch: Watcher) => {
        const workers = (await list(watch)).toSorted();
        await zk.multi(
          SHARDS.map((shard, i) => ({
            set: `/shards/${shard}`,
            data: workers[i % workers.length] ?? '',
          })),
        );
        zk.report({ workers: workers.length });
      };
      await eachSession(zk, async () => {
        zk.report({ role: 'standby' });
        await own(zk, '/master');
        zk.report({ role: 'active' });
        // No watch reports a worker that died while there was no
        // master, so waiting for the next change isn't enough.
        const isNew = (await zk.get('/shards/a')).text === '';
        if (!checkAtTakeover && !isNew) await untilChange(zk, list);
        for (;;) await untilChange(zk, assign);
      });
    }

    export async function worker(zk: Client) {
      zk.onCall((shard: string) => `a row of ${shard}`);
      await eachSession(zk, async () => {
        zk.report({ role: 'joining' });
        await own(zk, `/workers/${zk.name}`);
        zk.report({ role: 'serving' });
      });
    }

    export async function user(zk: Client) {
      for (let n = 0; ; n++) {
        await zk.sleep(500);
        if (zk.state === 'CLOSED') zk.open();
        const shard = SHARDS[n % SHARDS.length];
        const read = async () => {
          const owner = await zk.get(`/shards/${shard}`);
          await zk.call(owner.text, shard);
        };
        await zk.measure('reads', read).catch(() => {});
      }
    }
  session.ts: |
    // Helpers that the applications share. Copy them for your own.
    import type { Client, Stat, Watcher } from 'zablab';

    /**
     * Runs `work` once in each session. If a lost connection
     * interrupts it, it starts over in the same session.
     */
    export async function eachSession(
      zk: Client,
      work: () => Promise<unknown>,
    ): Promise<never> {
      for (;;) {
        try {
          await work();
          await zk.sessionEnd();
        } catch (error) {
          ignore('CONNECTIONLOSS', 'SESSIONEXPIRED')(error);
          await zk.sleep(100);
        }
        if (zk.state === 'CLOSED') zk.open();
      }
    }

    /**
     * Calls `read` with a watcher, and waits until that fires or
     * the session ends. If `read` returns null, it doesn't wait.
     */
    export async function untilChange(
      zk: Client,
      read: (watcher: Watcher) => Promise<unknown>,
    ): Promise<void> {
      let watcher: Watcher = () => {};
      const fired = new Promise((resolve) => (watcher = resolve));
      if ((await read(watcher)) === null) return;
      await Promise.race([fired, zk.sessionEnd()]);
    }

    /** Waits until this session owns an ephemeral znode. */
    export async function own(
      zk: Client,
      path: string,
    ): Promise<Stat> {
      for (;;) {
        await zk
          .create(path, zk.name, { ephemeral: true })
          .catch(ignore('NODEEXISTS'));
        // It may be ours, from a create whose reply was lost.
        const stat = await zk.exists(path);
        if (stat?.ephemeralOwner === zk.session) return stat;
        await untilChange(zk, (watch) => zk.exists(path, watch));
      }
    }

    /** Returns a handler that rethrows every other error. */
    export function ignore(...codes: string[]) {
      return (error: unknown): void => {
        const { code } = error as { code: string };
        if (!codes.includes(code)) throw error;
      };
    }
