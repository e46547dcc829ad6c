// The recipes of the course's recap (web/text/recap.ts), as it words them. Alice and Bob use each one, and it throws if
// its promise breaks. A fencing token takes no request beyond the lock's: see the test of apps/master-failover in
// test/programs/apps.slow.test.ts.

import { expect } from 'vitest';
import { ignore, own, retry, untilChange } from '../../src/index.ts';
import type { Client, Simulation, Watcher } from '../../src/library/simulate-types.d.ts';

export type RecipeSimulation = Simulation<'alice' | 'bob'>;

/** The znodes that the recipes start with. */
export const RECIPE_TREE = {
  '/soup': 'tomato',
  '/allergens': 'none',
  '/ready': '',
  '/count': '0',
  '/members': '',
  '/lock': '',
  '/barrier': '',
  '/queue': '',
};

/** Longer than a reconnect, so that a client's next step finds the other one back. */
const WORK_MS = 1500;

/** By the recap's terms. */
export const RECIPES: Record<string, (sim: RecipeSimulation) => Promise<void>> = {
  'Configuration, rendezvous': followConfiguration,
  'Ready znode': publishMenu,
  Counter: countGuests,
  'Group membership': joinGroup,
  'Lock, election': (sim) => takeTurns(sim, 'write'),
  'Read/write lock': (sim) => takeTurns(sim, 'read'),
  'Double barrier': meetAtBarrier,
  Queue: cookOrders,
};

const both = ({ clients }: RecipeSimulation, work: (zk: Client) => Promise<unknown>) =>
  Promise.all([work(clients.alice), work(clients.bob)]);
const ensure = (zk: Client, path: string, data = '') =>
  retry(zk, () => zk.create(path, data).catch(ignore('NODEEXISTS')));
const remove = (zk: Client, path: string) => retry(zk, () => zk.delete(path).catch(ignore('NONODE')));
const list = async (zk: Client, path: string) => (await retry(zk, () => zk.children(path))).toSorted(bySequence);
const bySequence = (a: string, b: string) => Number(a.slice(-10)) - Number(b.slice(-10));

/** Reads with a watch until `isDone`, and starts over after each event, lost connection, or new session. */
async function watchUntil(zk: Client, isDone: (watch: Watcher) => Promise<boolean>): Promise<void> {
  const state = { isDone: false };
  const read = async (watch: Watcher) => {
    state.isDone = await isDone(watch);
    return state.isDone ? null : 'wait';
  };
  while (!state.isDone) await retry(zk, () => untilChange(zk, read));
}

async function followConfiguration({ clients: { alice, bob } }: RecipeSimulation): Promise<void> {
  const following = watchUntil(bob, async (watch) => {
    await bob.exists('/config', watch);
    const found = await bob.get('/config').catch(ignore('NONODE'));
    return found?.text === 'last';
  });

  await ensure(alice, '/config', 'first');
  await alice.sleep(WORK_MS);
  await remove(alice, '/config');
  await alice.sleep(WORK_MS);
  await ensure(alice, '/config', 'last');
  await following;
}

async function publishMenu({ clients: { alice, bob } }: RecipeSimulation): Promise<void> {
  const readMenu = async (watch: Watcher): Promise<boolean> => {
    const state = { hasFired: false };
    const ready = await bob.exists('/ready', (event) => {
      state.hasFired = true;
      watch(event);
    });
    if (ready === null) return false;

    const soup = await bob.get('/soup');
    await bob.sleep(WORK_MS);
    const allergens = await bob.get('/allergens');
    if (state.hasFired) return false;

    expect(['tomato none', 'peanut nuts']).toContain(`${soup.text} ${allergens.text}`);
    return soup.text === 'peanut';
  };
  const publish = async (): Promise<void> => {
    await alice.sleep(WORK_MS / 2);
    await remove(alice, '/ready');
    await retry(alice, () => Promise.all([alice.set('/soup', 'peanut'), alice.set('/allergens', 'nuts')]));
    await ensure(alice, '/ready');
  };

  await Promise.all([watchUntil(bob, readMenu), publish()]);
}

async function countGuests(sim: RecipeSimulation): Promise<void> {
  const tryToCount = async (zk: Client): Promise<boolean> => {
    const { text, stat } = await zk.get('/count');
    try {
      await zk.multi([
        { create: `/receipt-${zk.name}` },
        { set: '/count', data: `${Number(text) + 1}`, version: stat.version },
      ]);
      return true;
    } catch (error) {
      ignore('NODEEXISTS', 'BADVERSION')(error);
      return (error as { code: string }).code === 'NODEEXISTS';
    }
  };

  await both(sim, async (zk) => {
    while (!(await retry(zk, () => tryToCount(zk))));
  });
  await sim.until('/count = 2 on all');
}

async function joinGroup({ clients: { alice, bob } }: RecipeSimulation): Promise<void> {
  const sees = (members: string) =>
    watchUntil(bob, async (watch) => (await bob.children('/members', watch)).join() === members);

  await Promise.all([sees('alice'), retry(alice, () => own(alice, '/members/alice'))]);
  await Promise.all([sees(''), alice.close()]);
}

/** Alice writes, and Bob reads or writes. */
async function takeTurns(sim: RecipeSimulation, bobsKind: 'read' | 'write'): Promise<void> {
  const holders = new Set<string>();
  await both(sim, async (zk) => {
    const mine = await acquireLock(zk, zk.name === 'bob' ? bobsKind : 'write');
    holders.add(zk.name);
    await retry(zk, () => zk.multi([{ check: mine }, { set: '/soup', data: zk.name }]));
    await zk.sleep(WORK_MS);
    expect([...holders]).toEqual([zk.name]);
    holders.delete(zk.name);
    await remove(zk, mine);
  });
  await sim.until('/lock has no children');
}

/** Returns the path of the client's znode, once no znode that it must wait for is ahead. */
async function acquireLock(zk: Client, kind: 'read' | 'write'): Promise<string> {
  const prefix = `${kind}-${zk.name}-${zk.random()}-`;
  const mine = await takeNumber(zk, prefix);

  for (;;) {
    const line = await list(zk, '/lock');
    const extra = line.find((name) => name.startsWith(prefix) && name !== mine);
    if (extra !== undefined) {
      await remove(zk, `/lock/${extra}`);
      continue;
    }

    const ahead = line.slice(0, line.indexOf(mine)).findLast((name) => kind === 'write' || name.startsWith('write'));
    if (ahead === undefined) return `/lock/${mine}`;

    await untilChange(zk, (watch) => zk.exists(`/lock/${ahead}`, watch)).catch(ignore('CONNECTIONLOSS'));
  }
}

async function takeNumber(zk: Client, prefix: string): Promise<string> {
  for (;;) {
    const path = await zk
      .create(`/lock/${prefix}`, '', { ephemeral: true, sequential: true })
      .catch(ignore('CONNECTIONLOSS'));
    if (path !== undefined) return path.slice('/lock/'.length);

    await retry(zk, () => zk.sync('/lock'));
    const found = (await list(zk, '/lock')).find((name) => name.startsWith(prefix));
    if (found !== undefined) return found;
  }
}

async function meetAtBarrier(sim: RecipeSimulation): Promise<void> {
  const arrived = new Set<string>();
  const finished = new Set<string>();
  await both(sim, async (zk) => {
    arrived.add(zk.name);
    await retry(zk, () => own(zk, `/barrier/${zk.name}`));
    if ((await list(zk, '/barrier')).length === 2) await ensure(zk, '/start');
    await watchUntil(zk, async (watch) => (await zk.exists('/start', watch)) !== null);
    expect(arrived.size).toBe(2);

    if (zk.name === 'bob') await zk.sleep(WORK_MS);
    finished.add(zk.name);
    await remove(zk, `/barrier/${zk.name}`);
    await watchUntil(zk, async (watch) => (await zk.children('/barrier', watch)).length === 0);
    expect(finished.size).toBe(2);
  });
}

async function cookOrders(sim: RecipeSimulation): Promise<void> {
  const cooked = new Set<string>();
  const cook = async (zk: Client, order: string): Promise<void> => {
    const claim = `/claim-${order}`;
    await retry(zk, () => own(zk, claim));
    const found = await retry(zk, () => zk.get(`/queue/${order}`).catch(ignore('NONODE')));
    if (found === undefined) return remove(zk, claim);

    cooked.add(found.text);
    await retry(zk, () => zk.multi([{ delete: `/queue/${order}` }, { delete: claim }]).catch(ignore('NONODE')));
  };

  await both(sim, (zk) => retry(zk, () => zk.create('/queue/order-', zk.name, { sequential: true })));
  await both(sim, async (zk) => {
    for (const order of await list(zk, '/queue')) await cook(zk, order);
  });

  expect([...cooked].toSorted()).toEqual(['alice', 'bob']);
  await sim.until('/queue has no children');
}
