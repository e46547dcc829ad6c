// Answers to lab 5 that are designed unlike the reference. Each is a few edits of it.

import { edited } from '../log/edits.ts';
import { FIXES, REPAIRED } from './fixes.ts';

const [[, CLAIM], [, BOOK], [, ACCEPT]] = FIXES;
const ADD = "{ set: '/balance', data: String(Number(text) + price), version: stat.version }";
const REMOVE = '{ delete: `/queue/${job}` }';
const RECORD = '{ create: `/state/${order.text}` }';
const ENQUEUE = "zk.create(`/queue/${order}`, order).catch(ignore('NODEEXISTS'))";
const IS_RECORDED = 'await zk.exists(`/state/${order.text}`)';

const design = (accept: string, book: string, ...more: (readonly [string, string])[]): string =>
  edited(REPAIRED, [[`await ${ACCEPT};`, accept], [`await ${BOOK}`, book], ...more]);

export const CORRECT: Readonly<Record<string, string>> = {
  'queues every repeat, and records an order as it books it': design(
    "await zk.create('/queue/job-', order, { sequential: true });",
    `await zk.multi([${ADD}, ${REMOVE}, ${RECORD}]).catch(async (error) => {
       ignore('NODEEXISTS')(error);
       await zk.multi([${REMOVE}]);
     });`,
  ),
  'gives each order a state, and deletes the job in a later write': design(
    `await zk.create('/state/' + order, 'open').catch(ignore('NODEEXISTS'));
     await ${ENQUEUE};`,
    `const state = await zk.get('/state/' + job);
     if (state.text === 'open') await zk.multi([${ADD}, { set: '/state/' + job, data: 'booked', version: state.stat.version }]);
     await zk.multi([${REMOVE}]);`,
  ),
  'keeps one list of orders, polls, and has one lock for all jobs': design(
    `await zk.create('/state/orders', '').catch(ignore('NODEEXISTS'));
     const { text, stat } = await zk.get('/state/orders');
     if (text.split(' ').includes(order)) return;
     await zk.multi([{ set: '/state/orders', data: text + ' ' + order, version: stat.version }, { create: '/queue/' + order, data: order }]);`,
    `await ${BOOK}`,
    ['await waitForJobs(zk)', "await zk.children('/queue')"],
    ['const path = `/claims/${job}`', "const path = '/claims/all'"],
    ['zk.delete(`/claims/${job}`)', "zk.delete('/claims/all')"],
  ),
  'claims nothing, and retries in the frontend': design(
    `for (;;) {
       if (zk.state === 'CLOSED') zk.open();
       if (await ${ACCEPT}.then(() => true, ignore('CONNECTIONLOSS', 'SESSIONEXPIRED'))) return;
       await zk.sleep(200);
     }`,
    `await ${BOOK}`,
    [`await ${CLAIM}`, `return true; await ${CLAIM}`],
  ),
};

interface Mistake {
  readonly source: string;
  /** The start of the name of the hidden scenario that shows it. */
  readonly run: string;
  /** The fault that the sweep must add, if any. */
  readonly fault?: string;
}

export const UNSAFE: Readonly<Record<string, Mistake>> = {
  'records an order after it books it': {
    source: design(
      `await ${ENQUEUE};`,
      `if (${IS_RECORDED}) return zk.multi([${REMOVE}]);
       await ${BOOK}
       await zk.multi([${RECORD}]);`,
    ),
    run: 'hidden-sweep-2',
    fault: 'lose-reply: { client: worker1',
  },
  'retries that record, which only a crash interrupts': {
    source: design(
      `await ${ENQUEUE};`,
      `if (${IS_RECORDED}) return zk.multi([${REMOVE}]);
       await insist(zk, [${REMOVE}, ${ADD}], 'NONODE');
       await insist(zk, [${RECORD}], 'NODEEXISTS');`,
      [
        'async function book(',
        `async function insist(zk, writes, done) {
           for (;;) {
             if (zk.state === 'CLOSED') zk.open();
             const attempt = zk.multi(writes).catch(ignore(done));
             if (await attempt.then(() => true, ignore('CONNECTIONLOSS', 'SESSIONEXPIRED'))) return;
           }
         }
         async function book(`,
      ],
    ),
    run: 'hidden-sweep-2',
    fault: 'kill: worker1',
  },
  'has ephemeral jobs': {
    source: edited(REPAIRED, [['sequential: true', 'sequential: true, ephemeral: true']]),
    run: 'hidden-sweep-3',
    fault: 'expire: frontend',
  },
  'has ephemeral records': {
    source: edited(REPAIRED, [['{ create: `/state/${order}` }', '{ create: `/state/${order}`, ephemeral: true }']]),
    run: 'hidden-sweep-2',
    fault: 'expire: frontend',
  },
  "reads an order's state, and then queues it": {
    source: design(
      `await zk.create('/state/' + order, 'open').catch(ignore('NODEEXISTS'));
       if ((await zk.get('/state/' + order)).text === 'open') await ${ENQUEUE};`,
      `await zk.multi([${ADD}, ${REMOVE}, { set: '/state/' + job, data: 'booked' }]);`,
    ),
    run: 'hidden-sweep-3',
    fault: 'delay: { type: OP, client: frontend',
  },
  'takes a lost second write for a success': {
    source: design(
      `await zk.create('/claims/seen-' + order).catch(ignore('NODEEXISTS'));
       await ${ACCEPT}.catch(ignore('CONNECTIONLOSS'));`,
      `await ${BOOK}`,
    ),
    run: 'hidden-sweep-1',
    fault: 'lose-request: { client: frontend',
  },
  'forgets an order after a minute': {
    source: design(
      `await ${ACCEPT};\n setTimeout(() => zk.delete('/state/' + order).catch(() => {}), 60_000);`,
      `await ${BOOK}`,
    ),
    run: 'hidden-4',
  },
};
