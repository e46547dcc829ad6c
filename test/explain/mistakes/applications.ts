// Mistakes in applications that are written unlike ours. Each names the decisive events that its steps must contain, in
// order.

interface ApplicationMistake {
  readonly source: string;
  readonly scenario: object;
  readonly tells: readonly RegExp[];
  /** Work that went well, and that no step's title may name. */
  readonly innocent?: RegExp;
}

const RETRY = `const again = async (f) => { for (;;) try { return await f(); } catch (e) { if (e.code !== 'CONNECTIONLOSS') throw e; } };`;

const after = (wait: string, ...faults: object[]) => ({ script: [{ wait }, ...faults, { wait: '12s' }] });
const twice = (run: string, ...others: string[]) => ({
  clients: [{ name: run, run, count: 2, timeout: '4s' }, ...others.map((name) => ({ name, run: name }))],
});

export const APPLICATION_MISTAKES: Readonly<Record<string, ApplicationMistake>> = {
  'a counter repeats an increment whose reply was lost': {
    source: `${RETRY}
      export async function clicker(zk) { await zk.create('/hits', '0');
        for (let n = 0; n < 8; n++) { await zk.sleep(700); await again(async () => {
          const { text, stat } = await zk.get('/hits');
          await zk.set('/hits', String(+text + 1), stat.version); }); }
        zk.assert((await zk.get('/hits')).text === '8', 'miscounted'); }`,
    scenario: after('3s', { 'lose-reply': { client: 'clicker', op: 'set' } }),
    tells: [/set \/hits.*CONNECTIONLOSS.*commits the write anyway/, /get \/hits/, /set \/hits/, /get \/hits → "9"/],
    innocent: /set \/hits "[789]"/,
  },
  'a bank crashes between a debit and its credit': {
    source: `const add = async (zk, path, n) => zk.set(path, String(+(await zk.get(path)).text + n));
      export async function teller(zk) { await zk.sleep(2000); for (let n = 0; n < 3; n++) {
        await add(zk, '/checking', -10); zk.report({ phase: 'half' + n }); await zk.sleep(50);
        await add(zk, '/savings', 10); await zk.sleep(500); } }
      export async function auditor(zk) { await zk.create('/checking', '100'); await zk.create('/savings', '0'); await zk.sleep(12000);
        const sum = +(await zk.get('/checking')).text + +(await zk.get('/savings')).text;
        zk.assert(sum === 100, 'the total is ' + sum); }`,
    scenario: after('1s', { until: 'teller reports phase half1' }, { kill: 'teller' }, { start: 'teller' }),
    tells: [/set \/checking "80"/, /teller is killed/],
    innocent: /set \/checking "50"|set \/savings "40"/,
  },
  'a mailer sends before it removes the letter': {
    source: `export async function mailer(zk) { await zk.sleep(2500); for (;;) try { await zk.sleep(300);
        for (const key of (await zk.children('/outbox')).sort()) {
          const letter = JSON.parse((await zk.get('/outbox/' + key)).text);
          await zk.call('smtp', letter);
          await zk.delete('/outbox/' + key); } } catch {} }
      export async function smtp(zk) { let sent = 0; zk.onCall(() => void sent++); await zk.create('/outbox');
        for (const to of ['ann', 'ben', 'cy', 'dee']) await zk.create('/outbox/m', JSON.stringify({ kind: 'welcome', to }), { sequential: true });
        await zk.sleep(9000); zk.assert(sent === 4, 'too much mail'); }`,
    scenario: after('2s', { 'lose-request': { client: 'mailer', op: 'delete', skip: 1 } }),
    tells: [/call smtp.*ben/, /delete.*CONNECTIONLOSS/, /call smtp.*ben.*second time/],
    innocent: /ann|cy|dee/,
  },
  'two sellers count the seats and then take one': {
    source: `export async function seller(zk) { await zk.sleep(3000 - zk.now);
        if ((await zk.children('/seats')).length < 1) { await zk.sleep(200);
          await zk.create('/seats/s', zk.name, { sequential: true }); } }
      export async function usher(zk) { await zk.create('/seats'); await zk.sleep(5000);
        zk.assert((await zk.children('/seats')).length <= 1, 'oversold'); }`,
    scenario: { ...twice('seller', 'usher'), ...after('1s') },
    tells: [/seller\d: children \/seats → \[\]/, /create \/seats/, /create \/seats/],
  },
  'a leader ignores the end of its session': {
    source: `export async function node(zk) { for (;;) { await zk.sleep(zk.name === 'node1' ? 0 : 2000);
        if (await zk.create('/boss', zk.name, { ephemeral: true }).catch(() => false)) break; }
        zk.report({ role: 'boss' }); await zk.sleep(1e6); }`,
    scenario: {
      ...twice('node'),
      ...after('3s', { 'cut-off': 'node1' }),
      always: ['at most 1 of node report role boss'],
    },
    tells: [
      /node1 reports role boss/,
      /node1's session expires.*disconnected since 4\.\d+ s, and gave up on the session at 7\.\d+ s/,
      /node2: create \/boss/,
    ],
  },
  'a candidate takes NODEEXISTS after a retry for a rival': {
    source: `${RETRY}
      export async function solo(zk) { await zk.sleep(3000);
        try { await again(() => zk.create('/boss', zk.name, { ephemeral: true })); zk.report({ role: 'boss' }); }
        catch { zk.report({ role: 'standby' }); await new Promise((go) => zk.exists('/boss', go)); } }`,
    scenario: {
      ...after('2s', { 'lose-reply': { client: 'solo', op: 'create' } }),
      eventually: ['solo reports role boss'],
    },
    tells: [/create \/boss.*CONNECTIONLOSS.*anyway/, /create \/boss.*NODEEXISTS/, /exists \/boss with a watch/],
  },
  'a publisher announces a release before it uploads it': {
    source: `export async function publisher(zk) { await zk.create('/v0', 'x'); await zk.create('/current', 'v0');
        for (let n = 1; ; n++) { await zk.sleep(2000);
          await zk.set('/current', 'v' + n); await zk.sleep(300);
          await zk.create('/v' + n, 'x'); } }
      export async function loader(zk) { await zk.sleep(4500); for (;;) { await zk.sleep(200);
        const { text } = await zk.get('/current');
        await zk.get('/' + text); } }`,
    scenario: after('1s'),
    tells: [/publisher: set \/current/, /loader: get \/current/, /loader: get \/v\d → NONODE/],
  },
  'a cache sets its watch after its read': {
    source: `export async function admin(zk) { await zk.create('/flag', 'off'); await zk.sleep(4100 - zk.now); await zk.set('/flag', 'on'); }
      export async function cache(zk) { await zk.sleep(4000 - zk.now); for (;;) {
        zk.report({ flag: (await zk.get('/flag')).text }); await zk.sleep(300);
        await new Promise((go) => zk.exists('/flag', go)); } }`,
    scenario: { ...after('1s'), eventually: ['cache reports flag on'] },
    tells: [/cache: get \/flag → "off"/, /admin: set \/flag "on"/, /cache: exists \/flag with a watch/],
  },
  "a service doesn't register in its new session": {
    source: `export async function api(zk) { await zk.create('/api', '', { ephemeral: true });
        for (;;) { await zk.sessionEnd(); zk.open(); await zk.sleep(100); } }`,
    scenario: { ...after('3s', { expire: 'api' }), eventually: ['/api exists on all'] },
    tells: [/api: create \/api as ephemeral/, /deletes \/api.*new session/],
  },
  'a service registers for good': {
    source: `export async function api(zk) { await zk.create('/up'); await zk.create('/up/api'); zk.onCall(() => 1); }
      export async function router(zk) { await zk.sleep(10000);
        for (const name of await zk.children('/up'))
          await zk.call(name, 'ping'); }`,
    scenario: after('3s', { kill: 'api' }),
    tells: [/create \/up\/api as persistent/, /api is killed/, /children \/up → \[api\]/],
  },
  'two allocators hand out the same number': {
    source: `export async function minter(zk) { await zk.sleep(3000 - zk.now); for (;;) {
        const n = +(await zk.get('/next')).text;
        await zk.set('/next', String(n + 1));
        await zk.call('ledger', { ticket: n }); await zk.sleep(500); } }
      export async function ledger(zk) { await zk.create('/next', '40'); const seen = new Set();
        zk.onCall(({ ticket }) => { zk.assert(!seen.has(ticket), 'a duplicate'); seen.add(ticket); }); }`,
    scenario: { ...twice('minter', 'ledger'), ...after('1s') },
    tells: [/get \/next → "40"/, /set \/next "41" at any version/, /set \/next "41" at any version/],
  },
  'a biller resets its counter whenever it starts': {
    source: `export async function biller(zk) { await zk.create('/next', '0').catch(() => zk.set('/next', '0'));
        for (;;) { await zk.sleep(900); const { text, stat } = await zk.get('/next');
          await zk.set('/next', String(+text + 1), stat.version);
          await zk.call('archive', 'inv-' + text); } }
      export function archive(zk) { const seen = new Set();
        zk.onCall((id) => { zk.assert(!seen.has(id), id + ' was rejected'); seen.add(id); }); }`,
    scenario: after('5s', { kill: 'biller' }, { start: 'biller' }),
    tells: [
      /biller is killed/,
      /create \/next.*NODEEXISTS/,
      /set \/next "0" at any version.*was "4"/,
      /inv-0.*second time/,
    ],
    innocent: /get \/next → "1"|set \/next "2"/,
  },
  'a latecomer creates a shared tally anew': {
    source: `export async function voter(zk) { await zk.sleep(zk.name === 'voter1' ? 0 : 4000);
        await zk.delete('/tally').catch(() => {}); await zk.create('/tally', '0');
        for (let n = 0; n < 3; n++) await zk.set('/tally', String(+(await zk.get('/tally')).text + 1)); }
      export async function clerk(zk) { await zk.sleep(8000); zk.assert((await zk.get('/tally')).text === '6', 'votes are missing'); }`,
    scenario: { ...twice('voter', 'clerk'), ...after('1s') },
    tells: [/voter2: delete \/tally/, /voter2: create \/tally "0".*was "3"/],
  },
  'a consumer saves its offset before it delivers': {
    source: `export async function consumer(zk) { await zk.sleep(2000); for (;;) try { await zk.sleep(400);
        const n = +(await zk.get('/offset')).text; if (n === 8) return;
        await zk.set('/offset', String(n + 1));
        await zk.call('sink', n); } catch {} }
      export async function sink(zk) { await zk.create('/offset', '0'); let count = 0; zk.onCall(() => void count++);
        await zk.sleep(12000); zk.assert(count === 8, 'only ' + count + ' arrived'); }`,
    scenario: after('2s', { 'lose-reply': { client: 'consumer', op: 'set', skip: 2 } }),
    tells: [/set \/offset "3".*CONNECTIONLOSS.*anyway.*call sink/, /get \/offset → "3"/],
    innocent: /call sink [67]/,
  },
  "a paused holder deletes its successor's lock": {
    source: `export async function job(zk) { await zk.sleep(zk.name === 'job1' ? 0 : 2000);
        while (!(await zk.create('/mutex', zk.name, { ephemeral: true }).catch(() => false))) await zk.sleep(500);
        await zk.sleep(zk.name === 'job1' ? 3000 : 9000);
        if (zk.name === 'job2') zk.assert(await zk.exists('/mutex'), 'my lock is gone');
        for (;;) try { return await zk.delete('/mutex'); } catch { if (zk.state === 'CLOSED') zk.open(); await zk.sleep(100); } }`,
    scenario: { ...twice('job'), ...after('2s', { pause: 'job1', for: '8s' }) },
    tells: [/job1's session expires/, /job2: create \/mutex.*→ ok/, /job1: delete \/mutex → ok/],
  },
  'two jobs take two locks in opposite orders': {
    source: `import { ignore } from 'zablab';
      async function take(zk, path) {
       while (!(await zk.create(path, zk.name, {ephemeral:true}).catch(ignore('NODEEXISTS')))) await zk.sleep(400);
      }
      export async function job(zk) {
       await zk.sleep(3000 - zk.now);
       const paths = zk.name === 'job1' ? ['/disk','/tape'] : ['/tape','/disk'];
       for (const p of paths) { await take(zk, p); await zk.sleep(200); }
       for (const p of paths) await zk.delete(p);
       zk.report({done:true});
      }`,
    scenario: { ...twice('job'), ...after('1s'), eventually: ['2 of job report done true'] },
    tells: [/create.*→ ok/, /create.*→ ok/, /NODEEXISTS.*fails \d+ more times/, /NODEEXISTS.*fails \d+ more times/],
  },
  'an agent swallows the error of a create': {
    source: `import { ignore } from 'zablab';
      export async function agent(zk) {
       await zk.create('/agents');
       await zk.create('/agents/a', '', {ephemeral:true});
       await zk.create('/agents/a/http', '8080').catch(() => {});
       await zk.sessionEnd();
      }
      export async function gateway(zk) {
       await zk.sleep(4000);
       zk.assert((await zk.children('/agents/a')).length > 0, 'no route');
      }`,
    scenario: { script: [{ wait: '8s' }] },
    tells: [/as ephemeral → ok/, /NOCHILDRENFOREPHEMERALS.*no further call/],
  },
  'an editor refreshes its version, but not its data': {
    source: `import { ignore } from 'zablab';
      export async function editor(zk) {
       await zk.create('/list', '').catch(ignore('NODEEXISTS'));
       await zk.sleep(4000 - zk.now);
       let {text, stat} = await zk.get('/list');
       await zk.sleep(200);
       while (!(await zk.set('/list', text + zk.name + ';', stat.version).catch(ignore('BADVERSION')))) stat = await zk.exists('/list');
       await zk.sleep(1000);
       zk.assert((await zk.get('/list')).text.includes(zk.name), 'access denied');
      }`,
    scenario: { clients: [{ name: 'editor', run: 'editor', count: 2 }], script: [{ wait: '8s' }] },
    tells: [/get \/list/, /BADVERSION/, /exists \/list/, /overwrites/],
  },
  'a requester waits for a name without its sequence number': {
    source: `import { ignore } from 'zablab';
      export async function responder(zk) {
       await zk.create('/req'); await zk.create('/res');
       await zk.sleep(5000 - zk.now);
       for (const n of await zk.children('/req')) await zk.create('/res/' + n, 'pong');
      }
      export async function requester(zk) {
       await zk.sleep(4000 - zk.now);
       await zk.create('/req/r-', 'ping', {sequential:true});
       let wake; const fired = new Promise((r) => (wake = r));
       if (!(await zk.exists('/res/r-', wake))) await fired;
       zk.report({done:true});
       await zk.sessionEnd();
      }`,
    scenario: { script: [{ wait: '10s' }], eventually: ['requester reports done true'] },
    tells: [/exists \/res\/r- with a watch/, /create \/res\/r-0.*No process creates/],
  },
  'a till compares versions, which start over with a new znode': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      export async function publisher(zk) {
       await zk.create('/rates', '10');
       await zk.sleep(5200 - zk.now);
       await zk.delete('/rates');
       await zk.create('/rates', '12');
       await zk.sleep(3000);
       zk.assert((await zk.call('till', 'quote')) === '12', 'wrong quote');
      }
      export async function till(zk) {
       let rate, version = -1;
       zk.onCall(() => rate);
       await zk.sleep(3000 - zk.now);
       for (;;) {
        const stat = await zk.exists('/rates');
        if (stat && stat.version > version) { rate = (await zk.get('/rates')).text; version = stat.version; }
        await zk.sleep(1000);
       }
      }`,
    scenario: { script: [{ wait: '12s' }] },
    tells: [/till: get \/rates.*last read/, /delete \/rates/, /create \/rates/, /exists \/rates.*version 0/],
  },
  'a reader expects sequence numbers without gaps': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      export async function writer(zk) {
       await zk.create('/log');
       await zk.create('/log/e-', 'a', {sequential:true});
       await zk.create('/log/meta', 'v1');
       await zk.create('/log/e-', 'b', {sequential:true});
       await zk.create('/log/e-', 'c', {sequential:true});
      }
      export async function reader(zk) {
       await zk.sleep(3000);
       for (let n = 0; ; n++) {
        const path = '/log/e-' + String(n).padStart(10, '0');
        await untilChange(zk, async (w) => (await zk.exists(path, w)) ? null : true);
        await zk.get(path);
        zk.report({read: n + 1});
       }
      }`,
    scenario: { script: [{ wait: '10s' }], eventually: ['reader reports read 3'] },
    tells: [/create \/log\/meta.*uses up/, /exists/],
  },
  'a proxy watches only in its first session': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      export async function operator(zk) {
       await zk.create('/backend', 'h1');
       await zk.sleep(4000 - zk.now); await zk.set('/backend', 'h2');
       await zk.sleep(20000 - zk.now); await zk.set('/backend', 'h3');
       await zk.sleep(2000);
       zk.assert((await zk.call('proxy', 'route')) === 'h3', 'bad gateway');
      }
      export async function proxy(zk) {
       let host; zk.onCall(() => host);
       await zk.sleep(3000 - zk.now);
       const load = () => zk.get('/backend', load).then((r) => { host = r.text; }, () => {});
       await load();
       for (;;) { await zk.sessionEnd(); await zk.sleep(100); zk.open(); }
      }`,
    scenario: { script: [{ wait: '5s' }, { pause: 'proxy' }, { wait: '8s' }, { resume: 'proxy' }, { wait: '12s' }] },
    tells: [/session expires/, /set \/backend "h3".*ends with its session/],
  },
  'an installer takes its first znode for the whole setup': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      export async function installer(zk) {
       await zk.sleep(4000 - zk.now);
       await retry(zk, async () => {
        if (await zk.exists('/app')) return;
        await zk.create('/app'); await zk.create('/app/db', 'pg1'); await zk.create('/app/port', '80');
       });
       await zk.create('/ready');
      }
      export async function web(zk) {
       await untilChange(zk, async (w) => (await zk.exists('/ready', w)) ? null : true);
       zk.assert(await zk.get('/app/db').catch(ignore('NONODE')), 'cannot start');
      }`,
    scenario: {
      script: [{ wait: '3s' }, { 'lose-reply': { client: 'installer', op: 'create', path: '/app' } }, { wait: '12s' }],
    },
    tells: [/create \/app .*CONNECTIONLOSS/, /exists \/app → exists/],
    innocent: /web: exists/,
  },
  'a cleanup from another line deletes the next holder’s znode': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      async function backup(zk, start, ms) {
       await zk.sleep(start - zk.now);
       while (!(await zk.create('/slot', '', {ephemeral:true}).catch(ignore('NODEEXISTS')))) await zk.sleep(1000);
       await zk.sleep(ms);
      }
      export async function alpha(zk) { await backup(zk, 3000, 4000); await retry(zk, () => zk.delete('/slot')).catch(ignore('NONODE')); }
      export async function beta(zk) { await backup(zk, 4000, 10000); zk.assert(await zk.exists('/slot'), 'backup invalid'); await zk.delete('/slot'); }`,
    scenario: { script: [{ wait: '5s' }, { pause: 'alpha' }, { wait: '8s' }, { resume: 'alpha' }, { wait: '12s' }] },
    tells: [/alpha: create \/slot(?!.*isn't)/, /alpha: delete \/slot → ok/],
  },
  'a cache misses its own update': {
    source: `export async function c(zk){await zk.create('/x','1');const v=(await zk.get('/x')).text;zk.onCall(async m=>{if(m=='put'){await zk.set('/x','2');return 1}return v})}
      export async function u(zk){await zk.sleep(4000);await zk.call('c','put');zk.assert(await zk.call('c','get')=='2','bad')}`,
    scenario: { script: [{ wait: '10s' }] },
    tells: [/get \/x.*last read/, /set \/x/],
  },
  'a logger expects to see every value': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      export async function sensor(zk) {
       await zk.create('/door', '');
       for (const [t, who] of [[4000, 'ann'], [5000, 'bo'], [5100, 'cy'], [5200, 'di']]) { await zk.sleep(t - zk.now); await zk.set('/door', who); }
      }
      export async function logger(zk) {
       await zk.create('/log'); await zk.sleep(3000 - zk.now);
       for (;;) await untilChange(zk, async (w) => {
        const { text } = await zk.get('/door', w);
        if (text) { await zk.sleep(400); await zk.create('/log/e-', text, {sequential:true}); }
       });
      }
      export async function auditor(zk) {
       await zk.sleep(8000 - zk.now);
       zk.assert((await zk.children('/log')).length === 4, 'audit failed');
      }`,
    scenario: { script: [{ wait: '10s' }] },
    tells: [/set \/door "cy"/, /get \/door.*2 changes/],
  },
  'an exporter saves its cursor first': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      export async function exporter(zk) {
       await zk.create('/out').catch(ignore('NODEEXISTS')); await zk.create('/cursor', '0').catch(ignore('NODEEXISTS'));
       await zk.sleep(Math.max(0, 3500 - zk.now));
       for (let i = Number((await zk.get('/cursor')).text); i < 4; i++) {
        await zk.set('/cursor', String(i + 1));
        await zk.sleep(1000);
        await zk.create('/out/' + ['ash', 'elm', 'fir', 'oak'][i]).catch(ignore('NODEEXISTS'));
       }
       await zk.create('/done');
      }
      export async function reviewer(zk) {
       await untilChange(zk, async (w) => (await zk.exists('/done', w)) ? null : true);
       zk.assert((await zk.children('/out')).length === 4, 'review failed');
      }`,
    scenario: {
      script: [{ wait: '5s' }, { kill: 'exporter' }, { wait: '1s' }, { start: 'exporter' }, { wait: '10s' }],
    },
    tells: [/set \/cursor "2".*exporter's call from this line is followed by create \/out\/ash/, /get \/cursor → "2"/],
    innocent: /NODEEXISTS/,
  },
  'a board watches only the list of its flights': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      export async function dispatcher(zk) {
       await zk.create('/flights'); await zk.create('/flights/oslo', 'A1');
       await zk.sleep(4000 - zk.now); await zk.create('/flights/rome', 'B2');
       await zk.sleep(1000); await zk.set('/flights/oslo', 'C7');
      }
      export async function board(zk) {
       const gates = {};
       zk.onCall((f) => gates[f]);
       await zk.sleep(3000 - zk.now);
       for (;;) await untilChange(zk, async (w) => {
        for (const f of await zk.children('/flights', w)) gates[f] = (await zk.get('/flights/' + f)).text;
       });
      }
      export async function traveler(zk) {
       await zk.sleep(7000 - zk.now);
       const gate = await zk.call('board', 'oslo');
       zk.assert(gate === (await zk.get('/flights/oslo')).text, 'trip failed');
      }`,
    scenario: { script: [{ wait: '9s' }] },
    tells: [/children \/flights with a watch/, /board: get \/flights\/oslo.*last read/],
  },
  'a guest takes its own reservation for a rival': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      async function reserve(zk, at) {
       await zk.sleep(at - zk.now);
       for (const room of ['attic', 'garden', 'tower']) {
        if (await retry(zk, () => zk.create('/rooms/' + room, zk.name)).catch(ignore('NODEEXISTS'))) return;
       }
      }
      export async function ada(zk) { await reserve(zk, 4000); }
      export async function ben(zk) { await reserve(zk, 11000); }
      export async function desk(zk) {
       await zk.create('/rooms'); await zk.sleep(13000 - zk.now);
       zk.assert((await zk.children('/rooms')).length === 2, 'check failed');
      }`,
    scenario: {
      script: [
        { wait: '3s' },
        { 'lose-reply': { client: 'ada', op: 'create', path: '/rooms/attic' } },
        { wait: '12s' },
      ],
    },
    tells: [/NODEEXISTS/, /ada: create \/rooms\/garden/],
  },
  'a cache also watches a znode with a shorter name': {
    source: `export async function cache(zk) {
       await zk.create('/job-10', 'old');
       const { text } = await zk.get('/job-10', () => {});
       await zk.exists('/job-1', () => {});
       zk.onCall(() => text);
      }
      export async function user(zk) {
       await zk.sleep(4000); await zk.set('/job-10', 'new'); await zk.sleep(1000);
       zk.assert(await zk.call('cache', 'get') === 'new', 'bad');
      }`,
    scenario: { script: [{ wait: '10s' }] },
    tells: [/get \/job-10.*last read/, /set \/job-10/],
    innocent: /exists/,
  },
  'a biller resets its counter': {
    source: `import {ignore,retry,untilChange} from 'zablab';
      export async function biller(zk) {
       if (await zk.exists('/number')) await zk.set('/number', '0'); else await zk.create('/number', '0');
       for (;;) {
        await zk.sleep(1200);
        const { text, stat } = await zk.get('/number');
        const n = Number(text) + 1;
        await zk.set('/number', String(n), stat.version);
        await zk.call('accountant', n);
       }
      }
      export function accountant(zk) {
       const books = new Set();
       zk.onCall((n) => { zk.assert(!books.has(n), 'invoice rejected'); books.add(n); });
      }`,
    scenario: { script: [{ wait: '6s' }, { kill: 'biller' }, { wait: '1s' }, { start: 'biller' }, { wait: '8s' }] },
    tells: [/call accountant 4(?!.*isn't)/, /set \/number .0/],
  },
};
