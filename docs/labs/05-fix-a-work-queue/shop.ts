// The shop places orders, prices them, and audits the balance. Grading always uses the lab's own copy of this file.
import type { Client } from 'zablab';
import { ignore } from './session.ts';

export async function shop(zk: Client) {
  const prices = new Map<string, number>();
  let total = 0;
  zk.report({ accepted: 0, booked: 0 });
  zk.onCall(async (order: string, from) => {
    zk.assert(from.startsWith('worker'), 'only a worker may ask for a price');
    zk.report({ asked: from });
    await zk.sleep(200);
    return prices.get(order);
  });
  for (;;) {
    await zk.measure('orders', async () => {
      for (let i = 0; i < 2; i++) {
        const order = `order-${prices.size + 1}`;
        const price = 100 + Math.floor(900 * zk.random());
        prices.set(order, price);
        total += price;
        await retry(zk, () => zk.call('frontend', order).then(() => true, () => false));
        zk.report({ accepted: prices.size });
      }
      await retry(zk, () => audit(zk, total).catch(ignore('CONNECTIONLOSS', 'SESSIONEXPIRED')));
    });
    zk.report({ booked: prices.size });
    await zk.sleep(3000);
  }
}

async function retry(zk: Client, attempt: () => Promise<unknown>) {
  while ((await attempt()) !== true) await zk.sleep(1000);
}

/** Returns whether every order is booked. */
async function audit(zk: Client, total: number) {
  if (zk.state === 'CLOSED') zk.open();
  // Unlike sync, a write guarantees that the next reads are current.
  await zk.set('/state', '');
  const jobs = await zk.children('/queue');
  const balance = Number((await zk.get('/balance')).text);
  const sums = `the balance is ${balance}, and the orders add up to ${total}`;
  zk.assert(balance <= total, `too much was booked: ${sums}`);
  zk.assert(jobs.length > 0 || balance >= total, `an order was lost: the queue is empty, ${sums}`);
  return jobs.length === 0;
}
