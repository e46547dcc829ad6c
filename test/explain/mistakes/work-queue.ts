// Mistakes in lab 5. Each names the scenario that shows it, and the decisive events that its steps must contain, in
// order.

import { edited } from '../../lab/log/edits.ts';
import { FIXES, REPAIRED } from '../../lab/repair/fixes.ts';

interface QueueMistake {
  /** The start of a scenario's file name, or a scenario of its own. */
  readonly run: string;
  readonly source: string;
  readonly tells: readonly RegExp[];
  /** Calls with no part in the failure, which no step's title may name. */
  readonly innocent?: RegExp;
  /** The only order that a step's title may name. */
  readonly order?: string;
}

const [[PERSISTENT, CLAIM], [SEPARATE, BOOK], [UNMARKED, ACCEPT]] = FIXES;
const NAMED =
  "zk.multi([{ create: `/state/${order}` }, { create: `/queue/${order}`, data: order }]).catch(ignore('NODEEXISTS'))";
const ENQUEUE = "zk.create(`/queue/${order}`, order).catch(ignore('NODEEXISTS'))";
const ADD = "zk.set('/balance', String(Number(text) + price), stat.version)";
const REMOVE = 'zk.delete(`/queue/${job}`)';

/** One worker books the first two orders, after these script lines. */
const withFaults = (...faults: string[]): string => `program: starter.ts
clients:
  - { name: frontend, run: frontend, timeout: 4s, start: none }
  - { name: worker, count: 2, run: worker, timeout: 4s, start: none }
  - { name: shop, program: shop.ts, run: shop, timeout: 4s, start: none }
  - setup
script:
  - until: all serving
  - setup: multi { create /queue; create /claims; create /state; create /balance 0 }
${faults.map((line) => `  - ${line}`).join('\n')}
  - start: [frontend, worker1, shop]
  - until: shop reports booked above 1
    within: 30s`;

const LOST_BOOKING_REPLY = 'lose-reply: { client: worker1, op: set, path: /balance }';

const changed = (...edits: (readonly [string, string])[]): string => edited(REPAIRED, edits);

const RECORDS_LATE = changed(
  [ACCEPT, ENQUEUE],
  [
    `await ${BOOK}`,
    `if (await zk.exists(\`/state/\${job}\`)) return ${REMOVE};\n  await ${BOOK}\n  await zk.create(\`/state/\${job}\`);`,
  ],
);

export const QUEUE_MISTAKES: Readonly<Record<string, QueueMistake>> = {
  'names jobs after their orders, and keeps no record': {
    run: 'public-3',
    source: changed([ACCEPT, ENQUEUE]),
    tells: [
      /create \/queue\/order-3.*CONNECTIONLOSS.*commits the write anyway/,
      /set \/balance/,
      /create \/queue\/order-3.*second time/,
      /set \/balance.*second time/,
    ],
    order: 'order-3',
  },
  'records an order only after it has booked it': {
    run: withFaults('lose-reply: { client: frontend, op: write }', LOST_BOOKING_REPLY),
    source: RECORDS_LATE,
    tells: [
      /reply to frontend/,
      /set \/balance.*CONNECTIONLOSS.*commits the write anyway/,
      /exists \/state\/order-1 → null/,
      /set \/balance.*second time/,
    ],
    innocent: /claims/,
    order: 'order-1',
  },
  'records an order late, and then drops its further repeats': {
    run: withFaults('{ cut: frontend > shop, for: 9s }', LOST_BOOKING_REPLY),
    source: RECORDS_LATE,
    tells: [/exists \/state\/order-1 → null/, /set \/balance.*second time/],
  },
  'deletes the job before it books': {
    run: withFaults('lose-reply: { client: worker1, op: delete, path: /queue/* }'),
    source: changed([ACCEPT, NAMED], [BOOK, `${REMOVE};\n  await ${ADD};`]),
    tells: [/delete \/queue\/order-1 → CONNECTIONLOSS/, /No process reaches the set/],
    order: 'order-1',
  },
  'deletes the job while its booking is delayed': {
    run: 'hidden-1',
    source: changed([ACCEPT, NAMED], [BOOK, `${REMOVE};\n  await ${ADD};`]),
    tells: [/will delay/, /delete \/queue\/order-1 → ok/, /set \/balance.*still hasn't taken effect/],
    order: 'order-1',
  },
  'notes its last order before it queues it': {
    run: 'hidden-3',
    source: changed([
      `await ${ACCEPT}`,
      `const last = await zk.get('/last').catch(ignore('NONODE'));
       if (last?.text === order) return;
       await (last ? zk.set('/last', order) : zk.create('/last', order));
       await ${UNMARKED}`,
    ]),
    tells: [/set \/last "order-3".*commits the write/, /frontend is killed/, /get \/last → "order-3"/],
    order: 'order-3',
  },
  'books before it deletes the job': {
    run: 'public-2',
    source: changed([BOOK, SEPARATE]),
    tells: [/set \/balance.*CONNECTIONLOSS.*commits the write anyway/, /set \/balance.*second time for order-1/],
    order: 'order-1',
  },
  'queues a repeated order again': {
    run: 'public-3',
    source: changed([ACCEPT, UNMARKED]),
    tells: [/create \/queue\/job- "order-3".*CONNECTIONLOSS/, /create \/queue\/job- "order-3".*second time/],
    order: 'order-3',
  },
  'makes its claims persistent': {
    run: 'public-1',
    source: changed([CLAIM, PERSISTENT]),
    tells: [
      /worker1: create \/claims\S+ \S+ as persistent → ok/,
      /worker1 is killed/,
      /worker2: create \/claims.*NODEEXISTS.*more times/,
    ],
    order: 'order-1',
  },
  'records an order before it queues it': {
    run: 'public-3',
    source: changed([ACCEPT, `zk.create('/state/seen-' + order).then(() =>\n ${UNMARKED}, ignore('NODEEXISTS'))`]),
    tells: [/create \/state\/seen-order-3.*CONNECTIONLOSS/, /seen-order-3.*NODEEXISTS.*answers shop with ok/],
    order: 'order-3',
  },
  'takes a lost request for a success': {
    run: 'hidden-3',
    source: changed([ACCEPT, ACCEPT.replace("'NODEEXISTS'", "'NODEEXISTS', 'CONNECTIONLOSS'")]),
    tells: [/CONNECTIONLOSS.*hasn't taken effect.*answers shop with ok/],
    order: 'order-1',
  },
  'answers before its write has a result': {
    run: 'hidden-3',
    source: changed([`await ${ACCEPT}`, `${ACCEPT}.catch(() => {})`]),
    tells: [/answers shop with ok before this call has a result/],
  },
  'answers before its write has a result, and the audit overtakes that write': {
    run: 'hidden-1',
    source: changed([`await ${ACCEPT}`, `${NAMED}.catch(() => {})`]),
    tells: [/answers shop with ok before this call has a result/],
    innocent: /worker\d/,
  },
  "books at the job's version": {
    run: 'public-1',
    source: changed(['version: stat.version', 'version: order.stat.version']),
    tells: [/get \/queue.*version 0/, /get \/balance.*version 1/, /at version 0.*BADVERSION/],
  },
  'deletes the record when it books': {
    run: 'public-3',
    source: changed([BOOK, BOOK.replace(']);', ", { delete: '/state/' + order.text }]);")]),
    tells: [/CONNECTIONLOSS/, /delete \/state\/order-3/, /create \/state\/order-3.*second time/],
    order: 'order-3',
  },
  'deletes the record in a later write': {
    run: 'hidden-sweep-2',
    source: changed([BOOK, `${BOOK}\n  await zk.delete('/state/' + order.text);`]),
    tells: [/set \/balance/, /delete \/state\/order-1 → ok/, /create \/state\/order-1.*second time/],
    innocent: /created \/queue\/job-0+2/,
    order: 'order-1',
  },
  'reopens a booked order': {
    run: 'hidden-sweep-2',
    source: changed(
      [
        ACCEPT,
        `zk.create('/state/' + order, 'open').catch(() => zk.set('/state/' + order, 'open'));\n await ${ENQUEUE}`,
      ],
      [
        `await ${BOOK}`,
        `if ((await zk.get('/state/' + job)).text !== 'open') return ${REMOVE};
         await ${BOOK.replace(']);', ", { set: '/state/' + job, data: 'booked' }]);")}`,
      ],
    ),
    tells: [/set \/state\/order-1 "booked"/, /set \/state\/order-1 "open"/, /set \/balance.*second time/],
    order: 'order-1',
  },
  'looks for a repeated order only in the queue': {
    run: 'hidden-sweep-2',
    source: changed([`await ${ACCEPT}`, `if (!(await zk.children('/queue')).includes(order)) await ${ENQUEUE}`]),
    tells: [/set \/balance/, /frontend: children \/queue → \[\]/, /set \/balance.*second time/],
    order: 'order-1',
  },
  'adds an order to a list before it queues it': {
    run: withFaults('setup: create /orders none', 'lose-reply: { client: frontend, op: set }'),
    source: changed([
      `await ${ACCEPT}`,
      `const list = await zk.get('/orders');
       if (list.text.split(' ').includes(order)) return;
       await zk.set('/orders', list.text + ' ' + order);
       await ${UNMARKED}`,
    ]),
    tells: [/set \/orders "none order-1".*CONNECTIONLOSS/, /get \/orders → "none order-1"/],
    order: 'order-1',
  },
  'sets the balance at any version': {
    run: 'hidden-1',
    source: changed([', version: stat.version', '']),
    tells: [/worker1: get \/balance/, /worker2: .*set \/balance/, /worker1: .*at any version.*overwrites/],
  },
  'drops a job after an error': {
    run: 'hidden-5',
    source: changed([
      "ignore('NONODE', 'BADVERSION', 'TIMEOUT')",
      `(error) => { console.log('skipping', error.code); return ${REMOVE}; }`,
    ]),
    tells: [/call shop.*TIMEOUT.*prints "skipping TIMEOUT" at repair.ts:\d+/, /delete \/queue/],
  },
  "doesn't recognize its own claim": {
    run: withFaults('lose-reply: { client: worker1, op: create }'),
    source: changed([
      `await ${CLAIM}.catch(ignore('NODEEXISTS'));`,
      `return ${CLAIM}.then(() => true, ignore('NODEEXISTS'));`,
    ]),
    tells: [/worker1: create \/claims.*CONNECTIONLOSS/, /worker1: create \/claims.*NODEEXISTS/],
  },
  'rejects a repeated order': {
    run: 'public-3',
    source: changed([ACCEPT, NAMED.replace(".catch(ignore('NODEEXISTS'))", '')]),
    tells: [/CONNECTIONLOSS.*commits the write anyway/, /answers shop with NODEEXISTS/],
    innocent: /claims.*NODEEXISTS/,
  },
  'lets a conflict escape': {
    run: 'hidden-1',
    source: changed(["'BADVERSION', ", '']),
    tells: [/set \/balance.*BADVERSION/, /didn't catch/],
  },
  'waits for a change although there are jobs': {
    run: 'public-1',
    source: changed(['jobs.length > 0 ? null : jobs', 'jobs']),
    tells: [/children \/queue with a watch → \[job.*no further call/],
  },
  'tries each job only once': {
    run: 'hidden-5',
    source: changed(
      ['if (!(await claim', 'if (tried.has(job) || !tried.add(job) || !(await claim'],
      ['/** Accepts', 'const tried = new Set();\n/** Accepts'],
    ),
    tells: [/call shop "order-1" → TIMEOUT/, /last call about order-1/, /worker1: children \/queue/],
  },
  'joins the balance and the price as text': {
    run: 'public-1',
    source: changed(['Number(text) + price', 'text + price']),
    tells: [/set \/balance "0\d{6}"/],
  },
  'reads the balance only once': {
    run: 'public-1',
    source: changed(
      ["await zk.get('/balance')", "(cached ??= await zk.get('/balance'))"],
      ['/** Accepts', 'let cached;\n/** Accepts'],
    ),
    tells: [/get \/balance.*doesn't read \/balance again/, /set \/balance.*→ ok/, /BADVERSION/],
  },
  "doesn't renew the frontend's session": {
    run: 'hidden-2',
    source: changed([
      "await eachSession(zk, async () => zk.report({ role: 'accepting' }))",
      "zk.report({ role: 'accepting' })",
    ]),
    tells: [/frontend: multi.*SESSIONEXPIRED.*fails \d+ more times/],
    innocent: /worker\d: /,
  },
  'stores its name in a claim, but looks for its session there': {
    run: 'public-1',
    source: changed(['zk.create(path, zk.session', 'zk.create(path, zk.name']),
    tells: [/create \/claims\S+ "worker1".*NODEEXISTS/, /get \/claims\S+ → "worker1"/],
  },
  'replaces the balance with the price': {
    run: 'public-1',
    source: changed(['Number(text) + price', 'price']),
    tells: [/get \/balance → "431"/, /set \/balance "654"/],
    innocent: /claims|expires/,
  },
};
