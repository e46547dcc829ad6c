// An application's violation is explained by the steps that caused it.

import { expect, test } from 'vitest';
import { explainViolation } from '../../src/explain/explain-violation.ts';
import { explanationMarkdown } from '../../src/explain/explanation-text.ts';
import { earliestViolation, runToCompletion } from '../../src/explain/run-in-slices.ts';
import { runProgram } from '../programs/run-program.ts';

function stepsOf(source: string, rest: object = {}) {
  const { run, result } = runProgram(source, rest);
  return runToCompletion(explainViolation(run.scenario, {}, earliestViolation(result)!)).steps;
}

test('a wrong final state is traced to the errors that lasted, and no faults end if there were none', () => {
  const source = `export async function app(zk) {
    for (let n = 0; ; n++) try {
      await zk.sleep(500);
      await zk.get(n === 0 ? '/harmless' : '/');
      await zk.create('/claim', 'job' + n);
      await zk.multi([{ delete: n === 4 ? '/gone' : '/claim' }]);
    } catch {}
  }`;
  const steps = stepsOf(source, { script: [{ recover: 'all' }], eventually: ['app reports done 1'] });
  expect(steps.slice(0, -1).map(({ title }) => title)).toEqual(
    [/job4.* → ok/, /gone.*NONODE/, /job5.* → NODEEXISTS/].map((each) => expect.stringMatching(each)),
  );
});

test.for(['n', '{ id: n, at: zk.now }', "{ job: { size: 7 }, id: 'job-' + n }"])(
  'a failed call is shown with the one that it repeats: %s',
  (message) => {
    const [first] = stepsOf(`
    export async function sender(zk) { await zk.sleep(500); for (const n of [901, 902, 903, 902]) await zk.call('store', ${message}); }
    export function store(zk) {
      const seen = new Set();
      zk.onCall((m) => { const id = m.id ?? m; zk.assert(!seen.has(id), id + ' came twice'); seen.add(id); });
    }`);
    expect(first?.title).toContain('902');
  },
);

test.for([
  ['one', true],
  ['two', false],
] as const)("a failed request is followed by the process's answer only if there's one: %s", ([calls, isTold]) => {
  const steps = stepsOf(`
    export async function sender(zk) {
      await zk.sleep(500);
      await Promise.all(${calls === 'one' ? '[2]' : '[1, 2]'}.map((n) => zk.call('store', n)));
      zk.assert(false, '/gone/a is missing');
    }
    export function store(zk) {
      let creating;
      zk.onCall(() => (creating ??= zk.create('/gone/a').catch(() => {})));
    }`);
  expect(JSON.stringify(steps)).toContain('NONODE');
  expect(JSON.stringify(steps).includes('Then store answers')).toBe(isTold);
});

test('an expiry names the deleted znodes, even if a write of the session follows it', () => {
  const source = `export async function app(zk) {
    await zk.create('/lease', '', { ephemeral: true });
    for (;;) { zk.set('/lease', 'x').catch(() => {}); await zk.sleep(1); if (zk.state !== 'CONNECTED') return; }
  }`;
  const script = [{ until: 'app is connected' }, { wait: '30ms' }, { expire: 'app' }, { wait: '1s' }];
  expect(JSON.stringify(stepsOf(source, { script, eventually: ['app reports done 1'] }))).toContain(
    'ZooKeeper deletes /lease',
  );
});

const MEMBER = `export async function app(zk) { await zk.create('/me', '', { ephemeral: true }); await zk.sleep(1e6); }`;

test.for(['kill', 'power-loss'])('a fault that breaks a condition at once is a step: %s', (verb) => {
  const steps = stepsOf(MEMBER, { script: [{ wait: '2s' }, { [verb]: 'leader' }], always: ['leader elected'] });
  expect(steps.map(({ kind }) => kind)).toEqual(['fault', 'violation']);
});

test.for([
  [3, { isolate: 'leader' }, false],
  [1, { 'cut-off': 'app' }, true],
] as const)('an expiry deletes znodes only if it commits: %i servers, %j', ([servers, fault, deletes]) => {
  const script = [{ wait: '2s' }, fault, { wait: '7s' }];
  const text = JSON.stringify(
    stepsOf(MEMBER, { ensemble: { servers }, until: '9s', script, eventually: ['app reports done 1'] }),
  );
  expect([text.includes('deletes /me'), text.includes('times out on')]).toEqual([deletes, !deletes]);
});

const textOf = (source: string, rest: object = {}): string =>
  stepsOf(source, rest)
    .map(({ title, text }) => `${title}. ${text}`)
    .join('\n');

test('a wrong read is traced to the write that it saw, with its author and line', () => {
  const text = textOf(
    `export async function writer(zk) { await zk.create('/a', 'good'); await zk.sleep(4000);
      await zk.set('/a', 'bad');
      for (;;) { await zk.create('/noise', '', { sequential: true }); await zk.sleep(100); } }
    export async function reader(zk) { await zk.sleep(3000); for (;;) { zk.assert((await zk.get('/a')).text === 'good', 'spoiled'); await zk.sleep(700); } }`,
    { until: '10s' },
  );
  expect(text).toMatch(
    /^writer: set \/a "bad" .* \(\S+:2\)\. It commits as (1\.\d+)\.\nreader: get \/a .* state after \1\.\nreader failed/,
  );
});

test("a stale read names the write that it missed, and the server that didn't have it", () => {
  const source = `export async function writer(zk) { await zk.sleep(4000); await zk.create('/a'); await zk.call('reader', 1); }
    export function reader(zk) { zk.onCall(async () => zk.assert(await zk.exists('/a'), 'missing')); }`;
  const clients = [
    { name: 'writer', run: 'writer', servers: 's3' },
    { name: 'reader', run: 'reader', servers: 's1' },
  ];
  const script = [{ wait: '3s' }, { link: { from: 's3', to: 's1', latency: '300ms' } }, { wait: '3s' }];
  expect(textOf(source, { clients, script })).toMatch(
    /writer: create \/a .* as (1\.\d+)\.\n.*misses \1, because reader's server, s1, hasn't applied/,
  );
});

test.for([
  [[{ expire: 'reader' }], 'ends with its session'],
  [[], 'fires only once'],
] as const)('a watch that never fired after %j %s', ([faults, reason]) => {
  const source = `export async function writer(zk) { await zk.sleep(7000); await zk.create('/a'); await zk.sleep(500); await zk.set('/a', 'x'); }
    export async function reader(zk) { await zk.exists('/a', () => {}); await zk.sleep(1e6); }`;
  const script = [{ wait: '3s' }, ...faults, { wait: '6s' }];
  expect(textOf(source, { script, eventually: ['reader reports done 1'] })).toMatch(
    new RegExp(`writer: .*reader gets no event.*:2 ${reason}`),
  );
});

test('a move between two reads is shown between them', () => {
  const text = textOf(
    `export async function mover(zk) { await zk.create('/old'); await zk.sleep(4000); await zk.multi([{ delete: '/old' }, { create: '/new' }]); }
    export async function scanner(zk) { await zk.sleep(3000); const found = await zk.exists('/new'); await zk.sleep(4000); zk.assert(found ?? (await zk.exists('/old')), 'gone'); }`,
    { until: '10s' },
  );
  expect(text).toMatch(/exists \/new.*comes before.*\nmover: multi \[delete \/old, create \/new.*\n.*exists \/old/);
});

test('a write whose reply was lost is shown with its retry', () => {
  const source = `export async function app(zk) { await zk.create('/q'); await zk.sleep(4000);
    for (;;) try { await zk.create('/q/n', '', { sequential: true }); break; } catch {}
    zk.assert(!(await zk.exists('/q/n0000000000')), 'orphan'); }`;
  const script = [{ wait: '3s' }, { 'lose-reply': { client: 'app', op: 'create' } }, { wait: '6s' }];
  expect(textOf(source, { script })).toMatch(/CONNECTIONLOSS.*n0000000000[^]*n0000000001.*It's a retry/);
});

test('a refused call says since when its receiver has been down', () => {
  const source = `export async function app(zk) { await zk.sleep(4000); await zk.call('store', 1); }
    export function store(zk) { zk.onCall(() => 1); }`;
  expect(textOf(source, { script: [{ wait: '3s' }, { kill: 'store' }, { wait: '4s' }] })).toContain(
    'store has been down since 3.000 s',
  );
});

/** Process i creates /p<i>, and waits for the znode of `targets[i]`. */
function watchersText(targets: readonly (number | null)[], ephemeral = true): string {
  const programs = targets.map(
    (
      target,
      i,
    ) => `export async function p${i}(zk) { await zk.create('/p${i}', '', { ephemeral: ${ephemeral} }); await zk.sleep(3000);
      ${target === null ? 'await zk.sleep(1e6);' : `await zk.measure('turns', () => new Promise((done) => zk.exists('/p${target}', done)));`} }`,
  );
  return textOf(programs.join('\n'), { script: [{ wait: '6s' }, { recover: 'all' }] });
}

test.for([2, 3, 5])(
  'a circle of %i watches names its members and each owner, but not a process that waits outside it',
  (size) => {
    const members = Array.from({ length: size }, (_, i) => i + 1);
    const text = watchersText([1, ...members.map((i) => (i % size) + 1)]);
    expect(new Set(/Now (.*) are watching each other's/.exec(text)?.[1]?.match(/\d/g)?.map(Number))).toEqual(
      new Set(members),
    );
    for (const i of members) expect(text).toMatch(new RegExp(`exists /p${i} with a watch .* That's p${i}'s znode`));
  },
);

test('watches that end at an idle owner, or on znodes without an owner, are no circle', () => {
  for (const text of [watchersText([1, 2, null]), watchersText([1, 0], false)]) {
    expect(text).toContain('completing no requests');
    expect(text).not.toContain('watching');
  }
});

test.for(['create', 'getChildren'])(
  'a process that queues twice after losing the reply to a %s is shown with both znodes',
  (op) => {
    const source = `export async function app(zk) { await zk.sleep(4000);
    for (;;) try { await zk.create('/n', '', { sequential: true, ephemeral: true }); await zk.children('/'); break; } catch {}
    await zk.measure('turns', () => new Promise((done) => zk.exists('/n0000000000', done))); }`;
    const script = [{ wait: '3s' }, { 'lose-reply': { client: 'app', op } }, { wait: '6s' }, { recover: 'all' }];
    expect(textOf(source, { script })).toMatch(
      /^(?=[^]*CONNECTIONLOSS)[^]*create[sd] \/n0+\b[^]*created \/n0+1 .*still has \/n0+ [^]*its own znode/,
    );
  },
);

test("a watch on a process's own znode doesn't hide a change that it missed", () => {
  const source = `export async function writer(zk) { await zk.sleep(4000); await zk.create('/go'); await zk.set('/go', 'now'); }
    export async function app(zk) { await zk.create('/me', '', { ephemeral: true });
      await zk.exists('/go', () => {});
      await zk.exists('/me', () => {});
      await zk.measure('turns', () => new Promise(() => {})); }`;
  expect(textOf(source, { script: [{ wait: '7s' }, { recover: 'all' }] })).toContain('fires only once');
});

test('a late write is shown with the write that it overwrote, and the fields that differ', () => {
  const source = `export async function late(zk) {
    await zk.create('/state', '{"owner":"a","epoch":1}');
    await zk.sleep(1000);
    await zk.get('/state');
    await zk.set('/state', '{"owner":"a","epoch":1,"extra":[1]}');
    await zk.call('judge', 'done');
  }
  export async function rival(zk) {
    await zk.sleep(2000);
    await zk.set('/state', '{"owner":"b","epoch":1}');
  }
  export function judge(zk) { zk.onCall(() => zk.assert(false)); }`;
  const held = { type: 'OP', client: 'late', op: 'set' };
  const steps = stepsOf(source, { script: [{ hold: held }, { wait: '3s' }, { release: held }, { wait: '1s' }] });

  const writes = steps.filter(({ title }) => title.includes('set /state'));
  expect(writes.map(({ title }) => title.split(':')[0])).toEqual(['rival', 'late']);
  expect(JSON.stringify(writes[1])).toContain(
    JSON.stringify('It changes owner from "b" to "a" and extra from nothing to [1].').slice(1, -1),
  );
});

/** The backup takes over when its call fails. The primary's write may then arrive late. */
const TAKEOVER = `export async function primary(zk) {
  zk.onCall(() => true);
  await zk.create('/owner', 'primary');
  await zk.sleep(2000 - zk.now);
  await zk.get('/owner');
  zk.report({ sending: true });
  await zk.set('/owner', 'primary');
}
export async function backup(zk) {
  await zk.sleep(2500 - zk.now);
  await zk.call('primary', 'ping', 200).catch(() => zk.set('/owner', 'backup'));
  zk.report({ role: 'active' });
  await zk.sleep(2000);
  const { text } = await zk.get('/owner');
  zk.assert(text === 'backup', \`\${text} owns it\`);
}`;
const replica2ARY_SET = { type: 'OP', client: 'primary', op: 'set' };
const CUT = { cut: 'primary <> backup' };

test.for([
  ['will hold', 3, [{ hold: replica2ARY_SET }, CUT, { wait: '3s' }, { release: replica2ARY_SET }]],
  ['will hold', 5, [{ hold: replica2ARY_SET, for: '3s' }, { pause: 'backup', for: '1ms' }, CUT]],
  ['will delay', 3, [CUT, { delay: { ...replica2ARY_SET, by: '1500ms' } }]],
  [
    'is held',
    3,
    [
      { until: 'primary reports sending true' },
      { until: 'OP from primary to all in flight' },
      { hold: { ...replica2ARY_SET, inFlight: true } },
      CUT,
      { wait: '1500ms' },
      { release: replica2ARY_SET },
    ],
  ],
] as const)(
  'a late write is shown with its hold, the cut, and the takeover: %s, %i servers',
  ([hold, servers, faults]) => {
    const steps = stepsOf(TAKEOVER, { ensemble: { servers }, script: [{ wait: '1s' }, ...faults, { wait: '5s' }] });
    const titles = steps.map(({ title }) => title).join('\n');

    expect(titles).toContain(hold);
    expect(titles).toMatch(/is cut\n[^]*TIMEOUT.*\nbackup: set .*\nbackup reports role active.*\nprimary: set /);

    const late = steps.find(({ title }) => title.startsWith('primary: set'))!;
    const [, releasedAt] = /but the network held it back until ([\d.]+) s/.exec(late.text)!;
    expect(Number(releasedAt)).toBeCloseTo(late.at / 1e6, 1);
  },
);

const APP_PAUSE = { pause: 'app', for: '1500ms' };
const SERVERS_PAUSE = { pause: 'all', for: '1500ms' };

test.for([
  [{ type: 'REPLY', by: '1s' }, [], /but the network held its reply back until 3\.0/],
  [{ type: 'OP', by: '1ms' }, [SERVERS_PAUSE], /are paused[^]*The call was made at 2\.000 s\./],
  [{ type: 'OP', by: '300ms' }, [SERVERS_PAUSE], /are paused[^]*held it back until 2\.30/],
  [{ type: 'REPLY', by: '20ms' }, [{ wait: '20ms' }, APP_PAUSE], /is paused[^]*The call was made at 2\.000 s\./],
] as const)('a slow call is blamed on a delay only for as long as that lasted: %j', ([delay, pause, told]) => {
  const source = `export async function app(zk) {
    await zk.sleep(1990 - zk.now);
    zk.report({ ready: true });
    await zk.sleep(10);
    await zk.delete('/gone');
  }`;
  const script = [
    { until: 'app reports ready true' },
    { delay: { ...delay, client: 'app' } },
    ...pause,
    { wait: '3s' },
  ];

  expect(
    stepsOf(source, { script })
      .map(({ title, text }) => `${title}. ${text}`)
      .join('\n'),
  ).toMatch(told);
});

test("a late write is shown with its writer's outdated check, and the kill that began the takeover", () => {
  const source = `export async function late(zk) {
    await zk.multi([{ create: '/state', data: 'late' }, { create: '/assigned', data: 'late' }]);
    await zk.sleep(2000 - zk.now);
    await zk.get('/assigned');
    await zk.get('/state');
    await zk.set('/state', 'late');
    await zk.call('rival', 'done');
  }
  export async function boss(zk) { await zk.create('/boss', '', { ephemeral: true }); await zk.sleep(1e6); }
  export async function rival(zk) {
    zk.onCall(() => zk.assert(false));
    do await zk.sleep(1000); while (await zk.exists('/boss'));
    await zk.set('/assigned', 'rival');
    await zk.set('/state', 'rival');
  }`;
  const clients = ['late', 'boss', 'rival'].map((name) => ({
    name,
    run: name,
    timeout: name === 'boss' ? '4s' : '30s',
  }));
  const script = [
    { wait: '1s' },
    { delay: { type: 'OP', client: 'late', op: 'set', by: '9s' } },
    { kill: 'boss' },
    { wait: '12s' },
  ];
  const titles = stepsOf(source, { clients, script }).map(({ title }) => title);

  expect(titles.join('\n')).toMatch(
    /boss is killed\nlate: get \/assigned[^]*expires\nrival: set \/assigned.*\nrival: set \/state/,
  );
});

test('Markdown quotes the line that failed as a block of code', () => {
  const line = 'zk.assert(1 * 2 === 3, `${zk.name} has *no* luck`);';
  const { run, result } = runProgram(`export function app(zk) {\n  ${line}\n}`);
  const explanation = runToCompletion(explainViolation(run.scenario, {}, earliestViolation(result)!));

  expect(explanationMarkdown(explanation).join('\n')).toContain(
    ['   Line 2 of app.ts:', '', '   ```js', `   ${line}`, '   ```'].join('\n'),
  );
});

test.for([
  ['all > app', '5 links from s1, s2, s3, and 2 more to app are cut'],
  ['all <> app', '5 links between app and s1, s2, s3, and 2 more are cut'],
] as const)('a lost write names the ends of "%s", and when its error arrives', ([cut, told]) => {
  const source = `export async function app(zk) {
    await zk.sleep(2000 - zk.now);
    zk.report({ ready: true });
    await zk.create('/job');
  }`;
  const script = [{ until: 'app reports ready true' }, { until: '/job exists on leader' }, { cut }, { wait: '5s' }];
  const steps = stepsOf(source, { ensemble: { servers: 5 }, script });

  expect(steps.map(({ title }) => title)).toContain(told);
  expect(steps.find(({ title }) => title.includes('create /job'))?.text).toMatch(/app only gets this result at [34]\./);
});

test('the steps show the write that a failed read reflects, and whose znode it removed, before harmless rounds', () => {
  const steps = stepsOf(
    `
    export async function holder(zk) {
      await zk.sleep(2000);
      for (let round = 0; round < 6; round++) {
        await zk.create('/lock-1', '', { ephemeral: true });
        await zk.sleep(round < 5 ? 10 : 6000);
        zk.assert((await zk.exists('/lock-1')) !== null, 'lock-1 is gone');
        await zk.delete('/lock-1');
      }
    }
    export async function thief(zk) { await zk.sleep(6000); await zk.delete('/lock-1'); }`,
    { script: [{ wait: '12s' }] },
  );
  const titles = steps.map(({ title }) => title);
  const theft = titles.findIndex((title) => title.startsWith('thief: delete'));
  expect(titles[theft - 1]).toMatch(/^holder: create/);
});

test.for([
  ['', true],
  ['await zk.sleep(0);', false],
] as const)('an answer follows from a failed request only if nothing comes between them: "%s"', ([pause, isTold]) => {
  const steps = stepsOf(`
    export async function sender(zk) { await zk.sleep(500); await zk.call('store', 1); zk.assert(false, '/gone/a is missing'); }
    export function store(zk) {
      zk.onCall(async () => { try { await zk.create('/gone/a'); } catch { ${pause} } return 'done'; });
    }`);
  expect(JSON.stringify(steps).includes('Then store answers')).toBe(isTold);
});

test("a call that names no item isn't said to be missing for one", () => {
  const source = `import { eachSession, ignore, own } from 'zablab';
    export async function replica(zk) {
      const id = zk.name + '-' + crypto.randomUUID().slice(0, 6);
      const others = ['replica1', 'replica2', 'replica3'].filter((name) => name !== zk.name);
      let counter = 0;
      zk.onCall((value) => { counter = Math.max(counter, value); return id; });
      await eachSession(zk, async () => {
        await zk.create('/isr', JSON.stringify([id])).catch(ignore('NODEEXISTS'));
        while (!(await zk.get('/isr')).text.includes(id)) await zk.sleep(500);
        await own(zk, '/primary');
        for (;;) {
          const invoice = ++counter;
          const acks = await Promise.all(others.map((name) => zk.call(name, invoice).catch(() => null)));
          await zk.set('/isr', JSON.stringify([id, ...acks.filter(Boolean)]));
          await zk.call('books', invoice);
          await zk.sleep(700);
        }
      });
    }
    export function books(zk) {
      const seen = new Set();
      zk.onCall((invoice) => { zk.assert(!seen.has(invoice), 'issued twice'); seen.add(invoice); });
    }`;
  const clients = [
    { name: 'replica', count: 3, run: 'replica', timeout: '6s' },
    { name: 'books', run: 'books' },
  ];
  const script = [
    { wait: '5s' },
    { cut: ['replica2 <> replica1', 'replica2 <> replica3'], for: '2500ms' },
    { wait: '3s' },
    { kill: 'replica2' },
    { wait: '15s' },
  ];
  const text = textOf(source, { clients, script });

  expect(text).toMatch(/call books \d+\D[^]*issued twice/);
  expect(text).not.toContain('No process reaches');
});

test.for(['', 'zk.open();'])("a disconnection dates from the lost connection, whatever follows: '%s'", (reopen) => {
  const source = `export async function app(zk) {
    await zk.create('/me', '', { ephemeral: true });
    await zk.sessionEnd();
    ${reopen}
    await zk.sleep(1e6);
  }`;
  const script = [{ wait: '2s' }, { cut: 'all > app' }, { wait: '9s' }];
  const rest = { ensemble: { servers: 5 }, until: '11s', script, eventually: ['app reports done 1'] };

  const [, since, end] =
    /disconnected since (\S+) s, and gave up on the session at (\S+) s/.exec(textOf(source, rest)) ?? [];
  expect(Number(end) - Number(since)).toBeGreaterThan(1);
});
