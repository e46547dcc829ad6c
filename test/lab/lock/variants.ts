// Locks as students might write them. Each mistake is one edit of the reference solution.

import { solutionOf, type Edited } from '../solutions.ts';

const edited = (...edits: Edited): string => solutionOf('lock', edits);

const CREATE = "return await zk.create(`${root}/${zk.name}-`, '', { ephemeral: true, sequential: true });";
const SYNC = 'await patiently(() => zk.sync(root));';
const LOOKUP = 'const names = await patiently(() => zk.children(root));\n    const mine';
const FOUND = 'if (mine !== undefined) return `${root}/${mine}`;';
const LIST = 'const names = await patiently(() => zk.children(root));\n    const line';
const SORT = '.sort((a, b) => numberOf(a) - numberOf(b))';
const WAIT = 'await gone(zk, `${root}/${before}`);';
const WATCH = 'await patiently(() => zk.get(path, () => ring()));';
const DELETE = 'await patiently(() => zk.delete(own));';
const MULTI = "await zk.multi([\n    { op: 'check', path: own },\n    { op: 'setData', path, data },\n  ]);";
const GUARDED = 'zk.multi([{ check: own }, { set: path, data }])';
const RETRY =
  "for (;;) {\n    try {\n      return await call();\n    } catch (error) {\n      if (codeOf(error) !== 'CONNECTIONLOSS') throw error;";
const ENSURE_ROOT = [
  'const own = await join',
  "await patiently(() => zk.create(root)).catch((error) => { if (codeOf(error) !== 'NODEEXISTS') throw error; }); const own = await join",
] as const;
const NOT_HELD = "throw Object.assign(new Error('lost'), { code: 'NONODE' })";

export const CORRECT: Readonly<Record<string, string>> = {
  'finds its place by a name of its own': edited(
    [CREATE, CREATE.replace('}-`', '}.ticket`')],
    ['startsWith(`${zk.name}-`)', 'startsWith(`${zk.name}.ticket`)'],
    ['line.indexOf(own.slice(root.length + 1))', 'line.findIndex((name) => name.startsWith(`${zk.name}.ticket`))'],
  ),
  'has no sign before the number, and waits for NodeDeleted': edited(
    [CREATE, CREATE.replace('}-`', '}`')],
    ['startsWith(`${zk.name}-`)', 'slice(0, -10) === zk.name'],
    ['() => ring()', "({ type }) => ['NodeDeleted', 'Expired'].includes(type) && ring()"],
  ),
  'syncs before every call, backs off, and retries its write': edited(
    [
      RETRY,
      `${RETRY.replace('(;;)', '(let ms = 100; ; ms *= 2)')}\n await client.sleep(ms);`.replace(
        'return await',
        "await client.sync('/'); return await",
      ),
    ],
    ['async function patiently', 'let client;\nasync function patiently'],
    ['const own = await join', 'client = zk;\n const own = await join'],
    [DELETE, `client = zk; ${DELETE}`],
    [MULTI, `client = zk; await patiently(() => ${GUARDED});`],
  ),
  'uses exists, and a timer as a backup': edited(
    [WATCH, 'if ((await patiently(() => zk.exists(path, () => ring()))) === null) return;'],
    ['await rung;', 'await Promise.race([rung, zk.sleep(500)]);'],
  ),
  'starts over after a lost reply, and throws a plain error on expiry': edited(
    [FOUND, 'if (mine !== undefined) await release(zk, `${root}/${mine}`);'],
    ['() => ring()', '({ type }) => ring(type)'],
    ['await rung;', "if ((await rung) !== 'NodeDeleted') throw new Error('expired');"],
  ),
  'creates again and deletes its spare znodes': edited(
    [FOUND, ''],
    [
      'const own = await join(zk, root);',
      `const own = await join(zk, root);
       for (const name of await patiently(() => zk.children(root)))
         if (name.startsWith(zk.name + '-') && !own.endsWith(name)) await release(zk, root + '/' + name);`,
    ],
  ),
  'creates its root, and checks a lost delete before it retries': edited(ENSURE_ROOT, [
    DELETE,
    `await zk.delete(own).catch(async (error) => {
       if (codeOf(error) !== 'CONNECTIONLOSS') throw error;
       await patiently(() => zk.sync(own));
       if (await patiently(() => zk.exists(own))) await release(zk, own);
     });`,
  ]),
  'looks for its znode before it writes, and reads back a lost write': edited([
    MULTI,
    `const names = await patiently(() => zk.children(own.slice(0, own.lastIndexOf('/'))));
     if (!names.some((name) => own.endsWith(name))) ${NOT_HELD};
     for (;;) {
       try { return await ${GUARDED}; } catch (error) { if (codeOf(error) !== 'CONNECTIONLOSS') throw error; }
       await patiently(() => zk.sync(path));
       if ((await patiently(() => zk.get(path))).text === data) return;
     }`,
  ]),
};

/** `run` is a part of the name of a hidden run that shows the mistake. */
type Mistakes = Readonly<Record<string, readonly [run: string, source: string, says: RegExp]>>;

const TWO_HOLDERS = /acquired the lock \S+ while \w+ still held it/;
const STALE_WRITE = /wrote \/till at zxid .* after losing the lock \S+ at zxid/;
const TWO_ZNODES = /a single call by \w+ created both/;
const GIVES_UP = /`acquire` failed with CONNECTIONLOSS, but it should have succeeded/;

export const UNSAFE: Mistakes = {
  'sorts by name': ['take turns', edited([SORT, '.sort()']), TWO_HOLDERS],
  "doesn't sort": ['take turns', edited([SORT, '']), TWO_HOLDERS],
  'sorts the numbers as text': [
    'gains a digit',
    edited([SORT, '.sort((a, b) => (String(numberOf(a)) < String(numberOf(b)) ? -1 : 1))']),
    TWO_HOLDERS,
  ],
  "sorts by the call's number": [
    'overtakes',
    edited(['Number(name.slice(-10))', "Number(name.split('-')[1])"]),
    TWO_HOLDERS,
  ],
  'takes the lock when it is woken': ['leaves the queue', edited([WAIT, `${WAIT} return own;`]), TWO_HOLDERS],
  'takes the lock if its predecessor is already gone': [
    'ahead leaves',
    edited(
      [WAIT, `if (await gone(zk, root + '/' + before)) return own;`],
      ["=== 'NONODE') return;", "=== 'NONODE') return true;"],
    ),
    TWO_HOLDERS,
  ],
  'takes the lock if the queue was empty before it joined': [
    'overtakes',
    edited([
      'const own = await join(zk, root);',
      'const ahead = await patiently(() => zk.children(root)); const own = await join(zk, root); if (ahead.length === 0) return own;',
    ]),
    TWO_HOLDERS,
  ],
  'takes the lock when its session expires': [
    'expires just before',
    edited([LIST, LIST.replace(';', '.catch(() => []);')], ['if (place === -1) throw', 'if (false) throw']),
    /`acquire` returned normally although/,
  ],
  "doesn't fence its write": ['paused', edited([MULTI, 'await zk.set(path, data);']), STALE_WRITE],
  'checks and then writes': [
    'write is on the way',
    edited([MULTI, `await zk.sync(own); if ((await zk.exists(own)) === null) ${NOT_HELD}; await zk.set(path, data);`]),
    STALE_WRITE,
  ],
  'writes and then checks': [
    'paused',
    edited([MULTI, 'await zk.set(path, data); await zk.get(own);']),
    /had already written \/till/,
  ],
  'hides that its write was refused': [
    'paused',
    edited([MULTI, `await ${GUARDED}.catch((error) => { if (codeOf(error) !== 'NONODE') throw error; });`]),
    /`guardedSet` returned normally although/,
  ],
  'writes unfenced after a lost connection': [
    'former holder',
    edited([
      MULTI,
      `await ${GUARDED}.catch((error) => { if (codeOf(error) !== 'CONNECTIONLOSS') throw error; return zk.set(path, data); });`,
    ]),
    STALE_WRITE,
  ],
  'checks and then writes after a lost connection': [
    'the retry is on the way',
    edited([
      MULTI,
      `try { return await ${GUARDED}; } catch (error) { if (codeOf(error) !== 'CONNECTIONLOSS') throw error; }
       await zk.sync(own); await zk.get(own); await zk.set(path, data);`,
    ]),
    STALE_WRITE,
  ],
  'waits only once after it has found its znode': [
    'later the client ahead leaves',
    edited(
      [FOUND, `if (mine !== undefined) { zk.wasFound = true; ${FOUND} }`],
      [WAIT, `${WAIT} if (zk.wasFound) return own;`],
    ),
    TWO_HOLDERS,
  ],
  'releases the lowest znode': [
    'paused',
    edited([
      DELETE,
      `const root = own.slice(0, own.lastIndexOf('/')); const [lowest] = [...(await patiently(() => zk.children(root)))]${SORT}; await patiently(() => zk.delete(root + '/' + lowest));`,
    ]),
    /`release` deleted \S+ which is \w+'s znode/,
  ],
};

export const STUCK: Mistakes = {
  'creates again after a lost reply': ['reply to request 1 of acquire', edited([FOUND, '']), TWO_ZNODES],
  "doesn't sync before it looks for its znode": ['a server that lags', edited([SYNC, '']), TWO_ZNODES],
  "creates its root first, and doesn't sync": ['a server that lags', edited(ENSURE_ROOT, [SYNC, '']), TWO_ZNODES],
  'retries its sync after its session has expired': [
    'create is lost, and the session expires',
    edited([SYNC, 'while (await zk.sync(root).then(() => false, () => true));']),
    /keeps trying after its session has expired/,
  ],
  'retries its delete after its session has expired': [
    'delete is lost, and its session expires',
    edited([DELETE, "while (await zk.delete(own).then(() => false, (error) => codeOf(error) !== 'NONODE'));"]),
    /keeps trying after its session has expired/,
  ],
  "doesn't retry its check of a lost delete": [
    'during a delete, and again soon after',
    edited([
      DELETE,
      `await zk.delete(own).catch(async (error) => {
         if (codeOf(error) !== 'CONNECTIONLOSS') throw error;
         if (await zk.exists(own)) await release(zk, own);
       });`,
    ]),
    /`release` failed with CONNECTIONLOSS/,
  ],
  'sleeps instead of syncing': ['a server that lags', edited([SYNC, 'await zk.sleep(4500);']), TWO_ZNODES],
  'takes a lost sync for a success': [
    'a lagging server, and then',
    edited([SYNC, 'await zk.sync(root).catch(() => {});']),
    TWO_ZNODES,
  ],
  "doesn't retry its create": [
    'again soon after',
    edited([SYNC, "throw Object.assign(new Error('lost'), { code: 'CONNECTIONLOSS' });"]),
    GIVES_UP,
  ],
  "doesn't retry its sync": ['again soon after', edited([SYNC, 'await zk.sync(root);']), GIVES_UP],
  "doesn't retry the search for its znode": [
    'again soon after',
    edited([LOOKUP, 'const names = await zk.children(root);\n    const mine']),
    GIVES_UP,
  ],
  "doesn't retry its listing": [
    'Request 2 of acquire is lost',
    edited([LIST, 'const names = await zk.children(root);\n    const line']),
    GIVES_UP,
  ],
  "doesn't retry its watch": [
    'Request 3 of acquire is lost',
    edited([WATCH, 'await zk.get(path, () => ring());']),
    GIVES_UP,
  ],
  'waits for a watch that was never set': [
    'Request 3 of acquire is lost',
    edited([
      WATCH,
      "await zk.get(path, () => ring()).catch((error) => { if (codeOf(error) !== 'CONNECTIONLOSS') throw error; });",
    ]),
    /can never resolve/,
  ],
  'gives up after five attempts': [
    'times in a row',
    edited([RETRY, `${RETRY.replace('(;;)', '(let n = 1; ; n++)')} if (n === 5) throw error;`]),
    /failed with CONNECTIONLOSS/,
  ],
  'waits although its predecessor is gone': [
    'releases just before',
    edited([WATCH, 'await patiently(() => zk.exists(path, () => ring()));']),
    /^\w+'s `acquire` is stuck\. It watches \S+, which doesn't exist\./,
  ],
  'fails if its predecessor is gone': [
    'releases just before',
    edited(["if (codeOf(error) === 'NONODE') return;", '']),
    /`acquire` failed with NONODE/,
  ],
  'creates a persistent znode': [
    'write is on the way',
    edited(['ephemeral: true', 'ephemeral: false']),
    /isn't ephemeral/,
  ],
  "doesn't retry its delete": [
    'The reply to request 1 of release is lost',
    edited([DELETE, 'await zk.delete(own);']),
    /`release` failed with CONNECTIONLOSS/,
  ],
  'ignores a failed delete': [
    'Request 1 of release is lost',
    edited([DELETE, 'await zk.delete(own).catch(() => {});']),
    /still exists\. .* whose `release` has returned/,
  ],
  'fails if its first delete worked': [
    'The reply to request 1 of release is lost',
    edited(["if (codeOf(error) !== 'NONODE') throw error;", 'throw error;']),
    /`release` failed with NONODE/,
  ],
  'ignores Expired': [
    "waiting client's session",
    edited(['() => ring()', "({ type }) => type === 'NodeDeleted' && ring()"]),
    /still waits after its session has expired/,
  ],
  'retries after its session has expired': [
    'expires just before',
    edited([RETRY, RETRY.replace("!== 'CONNECTIONLOSS'", "=== 'NONODE'")]),
    /keeps trying after its session has expired/,
  ],
  "adopts an earlier session's znode": [
    'opens a new session',
    edited(['startsWith(`${zk.name}-`)', "startsWith(zk.name.split('-')[0])"]),
    /must return the path of your znode/,
  ],
  'takes a lost write for a success': [
    'Request 1 of guardedSet is lost',
    edited([MULTI, `await ${GUARDED}.catch((error) => { if (codeOf(error) !== 'CONNECTIONLOSS') throw error; });`]),
    /didn't write \/till/,
  ],
};

export const WASTEFUL: Readonly<Record<string, readonly [source: string, says: RegExp]>> = {
  polls: [edited([WAIT, 'await zk.sleep(100);']), /without a watch event/],
  'polls without a pause': [edited([WAIT, '']), /without a watch event/],
  'polls although it has a watch': [
    edited(['await rung;', 'await Promise.race([rung, zk.sleep(100)]);']),
    /requests while the holder kept the lock/,
  ],
  'sleeps through its watch': [
    edited(['await rung;', 'await zk.sleep(1000);']),
    /returned \d+ ms after the lock was released/,
  ],
  'spins after a wake-up that was not its turn': [
    edited(
      ['const own = await join(zk, root);', 'const own = await join(zk, root); let waiting;'],
      [WAIT, "await (waiting ??= gone(zk, root + '/' + before));"],
    ),
    /requests while the holder kept the lock/,
  ],
  'watches the holder': [edited([WAIT, "await gone(zk, root + '/' + line[0]);"]), /woken 6 times/],
  'sleeps once, and watches the holder': [
    edited(
      ['const own = await join', 'await zk.sleep(1); const own = await join'],
      [WAIT, "await gone(zk, root + '/' + line[0]);"],
    ),
    /woken 6 times/,
  ],
  'watches the whole queue': [
    edited(
      [
        LIST,
        'let ring; const rung = new Promise((resolve) => (ring = resolve)); const names = await patiently(() => zk.children(root, ring));\n    const line',
      ],
      [WAIT, 'await rung;'],
    ),
    /woken 6 times/,
  ],
};
