// A work queue for a shop's orders. It works until something fails.
import type { Client } from 'zablab';
import { eachSession, ignore, untilChange } from './session.ts';

/** Accepts orders.
    The shop repeats each one until a call succeeds. */
export async function frontend(zk: Client) {
  zk.onCall(async (order: string) => {
    await zk.create('/queue/job-', order, { sequential: true });
  });
  await eachSession(zk, async () => zk.report({ role: 'accepting' }));
}

/** Books orders. Several workers run at once. */
export async function worker(zk: Client) {
  await eachSession(zk, async () => {
    for (;;) {
      zk.report({ role: 'idle' });
      for (const job of await waitForJobs(zk)) {
        if (!(await claim(zk, job))) continue;
        zk.report({ role: 'booking' });
        // After these errors, the job is gone or will be tried again.
        await book(zk, job)
          .catch(ignore('NONODE', 'BADVERSION', 'TIMEOUT'));
        await zk.delete(`/claims/${job}`).catch(ignore('NONODE'));
      }
      await zk.sleep(500);
    }
  });
}

async function waitForJobs(zk: Client) {
  let jobs: readonly string[] = [];
  while (jobs.length === 0) {
    await untilChange(zk, async (watcher) => {
      jobs = await zk.children('/queue', watcher);
      return jobs.length > 0 ? null : jobs;
    });
  }
  return [...jobs].sort();
}

/** Pricing is slow,
    so a claim keeps other workers from repeating it. */
async function claim(zk: Client, job: string) {
  const path = `/claims/${job}`;
  await zk.create(path, zk.session).catch(ignore('NODEEXISTS'));
  const owner = await zk.get(path).catch(ignore('NONODE'));
  return owner?.text === zk.session;
}

async function book(zk: Client, job: string) {
  const order = await zk.get(`/queue/${job}`);
  const price = await zk.call<number>('shop', order.text);
  const { text, stat } = await zk.get('/balance');
  await zk.set('/balance', String(Number(text) + price), stat.version);
  await zk.delete(`/queue/${job}`);
}
