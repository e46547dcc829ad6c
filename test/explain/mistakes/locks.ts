// Mistakes in lab 4. Each names a run that shows it, and the decisive events that its steps must contain, in order.

import { STUCK, UNSAFE } from '../../lab/lock/variants.ts';

interface LockMistake {
  readonly run: string;
  readonly source: string;
  readonly tells: readonly RegExp[];
  /** Calls with no part in the failure, which no step's title may name. */
  readonly innocent?: RegExp;
}

/** Unlike the reference solution, it looks for its znode first, and uses `exists`. */
const TERSE = `async function retry(f) { for (;;) { try { return await f(); } catch (e) { if (e.code != 'CONNECTIONLOSS') throw e; } } }
export async function acquire(zk, root) {
  const own = await retry(async () => {
    const mine = (await zk.children(root)).find((k) => k.startsWith(zk.name));
    return mine ? root + '/' + mine : zk.create(root + '/' + zk.name + '-', '', { ephemeral: true, sequential: true });
  });
  while (true) {
    const kids = [...(await retry(() => zk.children(root)))].sort((a, b) => a.slice(-10) - b.slice(-10));
    const i = kids.indexOf(own.split('/').pop()); console.log('place', i);
    if (i == 0) return own;
    const ev = await new Promise((wake) => retry(() => zk.exists(root + '/' + kids[i - 1], wake)));
    if (ev.type == 'Expired') throw { code: 'SESSIONEXPIRED' };
  }
}
export async function release(zk, own) { await retry(() => zk.delete(own)); }
export async function guardedSet(zk, own, path, data) {
  await zk.get(own);
  await zk.set(path, data);
}`;

function variant(name: string, ...tells: RegExp[]): Record<string, LockMistake> {
  const [run, source] = { ...UNSAFE, ...STUCK }[name]!;
  return { [name]: { run, source, tells } };
}

export const LOCK_MISTAKES: Readonly<Record<string, LockMistake>> = {
  'checks and then sets': {
    run: 'write is on the way',
    source: TERSE,
    tells: [
      /guardedSet: get .*lock.ts:17/,
      /previous session expires, which deletes/,
      /guardedSet: set \/till.*→ ok.*lock.ts:18.*made at 9/,
    ],
  },
  'waits for a fixed time': {
    run: 'write is on the way',
    source: TERSE.replace('if (i == 0) return own;', 'if (i > 0) await zk.sleep(200); return own;'),
    tells: [/sleep 200 ms.*At [\d.]+ s, acquire returns/],
  },
  'throws an error of ZooKeeper by itself': {
    run: 'The reply is lost',
    source: TERSE.replace('return own;', "throw { code: 'NONODE' };"),
    tells: [/fails with NONODE, which none of its calls threw/],
  },
  'drops an error': {
    run: 'expires just before request 4',
    source: TERSE,
    tells: [
      /prints "place 1" at lock.ts:9/,
      /session expires, which deletes/,
      /exists .*SESSIONEXPIRED \(lock.ts:11/,
      /exists at line 11 failed with SESSIONEXPIRED(?!.*watch)/,
    ],
  },
  'trusts a stale list': {
    run: 'a server that lags',
    source: TERSE,
    tells: [
      /create .*CONNECTIONLOSS.*commits the write anyway/,
      /children .*lock.ts:4.*stale read/,
      /create .*created/,
    ],
  },
  "doesn't await its delete": {
    run: 'take turns',
    source: TERSE.replace('await retry(() => zk.delete(own))', 'zk.delete(own)'),
    tells: [/release: delete .*never sent.*release returns normally/],
  },
  'reads a field of null': {
    run: 'take turns',
    source: TERSE.replace('await zk.get(own)', "(await zk.exists(own + '0')).version"),
    tells: [/guardedSet: exists .*→ null/, /threw an error/],
  },
  'takes the newest znode for its own': {
    run: 'opens a new session and asks again',
    source: `const retry = (f) => f().catch((e) => { if (e.code != 'CONNECTIONLOSS') throw e; return retry(f); });
      export async function acquire(zk, root) {
        const list = async () => (await retry(() => zk.children(root))).map((k) => root + '/' + k).sort((a, b) => a.slice(-10) - b.slice(-10));
        let own;
        while (!own) own = await zk.create(root + '/' + zk.name + '-', '', { ephemeral: true, sequential: true })
          .catch(async () => { await retry(() => zk.sync(root)); return (await list()).at(-1); });
        for (;;) { const line = await list(); if (line[0] == own) return own;
          await new Promise((wake, fail) => retry(() => zk.exists(line[line.indexOf(own) - 1], wake)).then((s) => s || wake(), fail)); } }
      export async function release(zk, own) { await retry(() => zk.delete(own)).catch(() => {}); }
      export async function guardedSet(zk, own, path, data) { await zk.multi([{ check: own }, { set: path, data }]); }`,
    tells: [/carol's acquire: create .*CONNECTIONLOSS/, /but returned "\/lock\/bob/],
    innocent: /no reply yet/,
  },
  ...variant('sorts by name', /children .*, .*Then acquire returns/),
  ...variant(
    'takes the lock when it is woken',
    /session ends, which deletes/,
    /fires with NodeDeleted.*Then acquire returns/,
  ),
  ...variant('hides that its write was refused', /multi .*NONODE.*returns normally/),
  ...variant('gives up after five attempts', /CONNECTIONLOSS.*5 times.*fails with CONNECTIONLOSS/),
  ...variant('waits although its predecessor is gone', /release: delete/, /exists .*→ null.*Then acquire waits/),
  ...variant('creates a persistent znode', /as persistent sequential/, /deletes no znode/),
  ...variant('ignores a failed delete', /delete .*CONNECTIONLOSS.*hasn't taken effect.*returns normally/),
  ...variant('ignores Expired', /fires with Expired/),
  "deletes the lock's root": {
    run: 'The reply is lost',
    source: TERSE.replace('zk.delete(own));', "zk.delete(own)); await zk.delete('/lock');"),
    tells: [/alice's release: delete \/lock → ok/, /bob's acquire: .*NONODE/],
  },
};
