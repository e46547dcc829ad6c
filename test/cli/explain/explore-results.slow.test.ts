// The results that `explore` says clients can see.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exploreJson } from '../../../src/cli/explain/explore-json.ts';
import { readLink } from '../../../src/cli/io/link.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { repeats, sampleOf } from '../../support/sample.ts';
import { listAllowedResults, type Step } from '../../support/visible-results.ts';

async function explore(scenario: string, ...flags: string[]) {
  const [named, stdin] = scenario.startsWith('models/') ? [scenario, ''] : ['-', scenario];
  const { code, out, err } = await zablab(['explore', named, '--json', ...flags], { stdin });
  expect(err).toBe('');

  const results = exploreJson.parse(JSON.parse(out)).results!;
  expect(code).toBe(results.failures.length === 0 ? 0 : 1);
  return {
    ...results,
    texts: results.rows.map(({ clients }) => clients.map(({ name, sees }) => `${name}: ${sees.join(', ')}`).join('; ')),
  };
}

const SETUP: readonly object[] = [
  { until: 'all serving' },
  { alice: 'create /x 0' },
  { alice: 'create /y 0' },
  { bob: 'sync /' },
  { wait: '10ms' },
  { say: 'Go' },
];
const APART = [
  { name: 'alice', servers: 's1' },
  { name: 'bob', servers: 's2' },
];

function scenarioOf(lines: readonly object[], rest: object = {}): string {
  return JSON.stringify({
    mode: 'coarse',
    clients: ['alice', 'bob'],
    script: [...SETUP, ...lines],
    explore: { from: 'Go' },
    ...rest,
  });
}

const READ_AFTER = [{ alice: 'set /x 1' }, { until: 'alice is idle' }, { bob: 'get /x' }];

test.for([
  ['ready-flag', [/"no".*"new"/, /"no".*"old"/, /"yes".*"new"/]],
  ['read-after', [/bob: .*"new"/, /bob: .*"old"/]],
  ['sync-after', [/bob: .*"new"/]],
  ['two-sets', [/BADVERSION; bob: .* ok/, / ok .*; bob: .*BADVERSION/]],
  ['watch-first', [/bob: event .*"new"/, /bob: get .*"old".*event/]],
] as const)(
  'models/%s has exactly the results that ZooKeeper allows',
  { tags: ['release'] },
  async ([name, allowed]) => {
    const { texts, complete, assumptions } = await explore(`models/${name}`);
    expect(texts).toEqual(allowed.map((pattern) => expect.stringMatching(pattern)));
    expect([complete, assumptions[0]]).toEqual([true, 'no faults']);
  },
);

test("an independent model of ZooKeeper's guarantees allows exactly the results of generated scripts", async () => {
  const path = fc.constantFrom('/x', '/x', '/y');
  const read = fc.tuple(fc.constantFrom('get', 'get -w', 'sync'), path).map((words) => words.join(' '));
  const write = (value: string) =>
    fc.tuple(fc.constantFrom('set', 'set -v 0'), path).map((words) => `${words.join(' ')} ${value}`);
  const scripts = fc.tuple(write('a'), fc.boolean(), fc.oneof(read, read, write('b')), read, fc.boolean());
  for (const [first, waits, second, third, isAlices] of await fc.sample(fc.noBias(scripts), {
    numRuns: repeats(40, 1),
  })) {
    const steps: Step[] = [
      { client: 'alice', request: first },
      ...(waits ? [{ idle: 'alice' }] : []),
      { client: 'bob', request: second },
      { client: isAlices ? 'alice' : 'bob', request: third },
    ];

    const lines = steps.map((step) =>
      'idle' in step ? { until: `${step.idle} is idle` } : { [step.client]: step.request },
    );
    const { texts, complete } = await explore(scenarioOf(lines));
    expect([complete, new Set(texts)], JSON.stringify(lines)).toEqual([true, listAllowedResults(steps)]);
  }
});

test('two followers can both be two writes behind, and the saved run shows it', { tags: ['release'] }, async () => {
  const clients = [
    { name: 'alice', servers: 's3' },
    { name: 'bob', servers: 's1' },
    { name: 'carol', servers: 's2' },
  ];
  const writes = [{ alice: 'set /x 1' }, { alice: 'set /x 2' }, { until: 'alice is idle' }];
  const stdin = scenarioOf([...writes, { bob: 'get /x' }, { carol: 'get /x' }], { clients });
  const { rows, complete } = await explore(stdin, '--out', join(newFolder(), 'r.yaml'));
  expect([complete, rows.length]).toEqual([true, 9]);

  const { out } = await zablab(['run', rows[0]!.file!, '--level', 'story']);
  expect(out.match(/get \/x → "0"/g)).toHaveLength(2);
});

test(
  "two reads in a row can overtake a commit while another session's write is pending on its server",
  { tags: ['release'] },
  async () => {
    const clients = [
      { name: 'alice', servers: 's2' },
      { name: 'bob', servers: 's1' },
      { name: 'carol', servers: 's1' },
    ];
    const idle = { until: 'alice is idle' };
    const read = { bob: 'get /x' };
    const lines = [
      { alice: 'set /x 1' },
      { alice: 'set /x 2' },
      idle,
      { carol: 'set /y 3' },
      { alice: 'get /y' },
      idle,
    ];
    const { texts } = await explore(scenarioOf([read, ...lines, read, read], { clients, ensemble: { servers: 2 } }));
    expect(texts).toContainEqual(expect.stringMatching(/get \/y → "3".*bob: .*"0".*"1".*"1"/));
  },
);

test.for([
  ['--bug', 'ZOOKEEPER-4537'],
  ['--waits', '1'],
])("coarse mode with %s doesn't claim a complete list", async (flags) => {
  const stdin = scenarioOf([{ bob: 'get /x' }], { clients: APART });
  const { out } = await zablab(['explore', '-', ...flags], { stdin });
  expect(out).toMatch(/^Search finished: [^]*at least th[^]*Warning: Coarse mode can miss/);
});

test.for(sampleOf(['4', '1'], 1))(
  'the list is the same wherever seed %s connects the clients, and says where a result can happen',
  async (seed) => {
    const { texts, rows, assumptions } = await explore(scenarioOf(READ_AFTER), '--seed', seed);
    expect(texts).toEqual([expect.stringContaining('→ "0"'), expect.stringContaining('→ "1"')]);
    expect(rows.map(({ placement }) => placement)).toEqual([expect.stringMatching(/bob on s\d \(follower\)/), null]);
    expect(assumptions.at(-1)).toContain('5 placements');
  },
);

test("the list waits for clients that the script doesn't, and results that miss an expectation are marked", async () => {
  const script = [{ until: 'all serving' }, { alice: 'create /x a' }, { bob: 'get /x', expect: 'a' }];
  const { rows, complete, failures } = await explore(
    JSON.stringify({
      mode: 'coarse',
      clients: APART,
      script,
      expect: ['/x = a on all', { holds: 'I-LOSS' }],
    }),
  );

  expect([complete, ...rows.map(({ misses }) => misses)]).toEqual([true, ['bob: get /x returns a'], []]);
  expect(failures).toEqual([expect.stringContaining('"bob: get /x returns a" fails')]);
  const wrong = await explore(scenarioOf(READ_AFTER, { clients: APART, expect: ['/x = 2 on all'] }));
  expect(wrong.rows.map(({ misses }) => misses)).toEqual([['/x = 2 on all'], ['/x = 2 on all']]);
});

test('the list waits for a client that connects later in another placement', async () => {
  const script = [
    { until: 'all serving' },
    { alice: 'create /x old' },
    { wait: '400ms' },
    { say: 'Go' },
    { bob: 'get /x' },
  ];
  const { texts, complete } = await explore(scenarioOf([], { script }), '--seed', '5');
  expect([complete, texts]).toEqual([true, [expect.stringContaining('"old"')]]);
});

test('a line below a wait for a watch event runs only after that event', async () => {
  const setup = [
    { until: 'all serving' },
    { bob: 'addWatch /' },
    { alice: 'create /x 0' },
    { wait: '10ms' },
    { say: 'Go' },
  ];

  const results = async (event: string): Promise<string[]> => {
    const script = [...setup, { alice: 'set /x 1' }, { until: `bob received ${event} /x` }, { bob: 'get /x' }];
    return (await explore(scenarioOf([], { clients: APART, script }))).texts;
  };

  expect(await results('NodeDataChanged')).toEqual([expect.stringMatching(/bob: event .*"1"/)]);
  // This one came before the exploration began.
  expect(await results('NodeCreated')).toHaveLength(2);
  expect(await results('NodeDeleted')).toEqual([expect.stringContaining('not sent')]);
});

test.for([
  ['NodeDataChanged', true, [], null],
  ['NodeDataChanged', false, [], 'fails in some order'],
  ['NodeDataChanged', false, [{ bob: 'sync /' }], null],
  ['NodeDeleted', true, [], "didn't end in any order"],
  ['NodeDeleted', true, [{ bob: 'sync /' }], "didn't end in any order"],
] as const)('a wait for %s is judged (watching first: %s, then %j)', async ([event, isFirst, rest, failure]) => {
  const lines = [
    { bob: 'get -w /x' },
    ...(isFirst ? [{ until: 'bob is idle' }] : []),
    { alice: 'set /x 1' },
    { until: `bob received ${event} /x` },
    ...rest,
  ];

  const { failures } = await explore(scenarioOf(lines, { clients: APART }));
  expect(failures).toEqual(failure === null ? [] : [expect.stringContaining(failure)]);
});

test("a znode's data can't send control characters to the terminal", async () => {
  const stdin = scenarioOf([{ alice: 'set /x \u001B[31m' }, { alice: 'get /x' }], { clients: APART });
  expect((await zablab(['explore', '-'], { stdin })).out).toContain('get /x → "\\x1b[31m"');
});

test('an unanswered call or an early stop makes the list incomplete', async () => {
  const stdin = scenarioOf([{ alice: 'set /x 1' }, { alice: 'get /x' }], {
    clients: APART,
    explore: { from: 'Go', crashes: 1, on: 's1' },
  });

  // With timeouts of its own, a scenario gets no recovery.
  const { out } = await zablab(['explore', '-', '--waits', '1', '--states', '3000'], { stdin });
  expect(out).toMatch(/Clients can see at least these[^]*\((?:pending|not sent)\)/);
  expect(out).toContain('at most 1 crash');
  const short = await explore(scenarioOf(READ_AFTER), '--states', '400');
  expect(short).toMatchObject({ complete: false, warnings: [expect.stringContaining('Raise --states')] });
  const cut = await zablab(['explore', '-', '--states', '400'], { stdin: scenarioOf(READ_AFTER) });
  expect(cut.out).toMatch(/^Search incomplete: .* placement/);
  const fine = await zablab(['explore', 'models/ready-flag', '--mode', 'fine', '--states', '100', '--seed', '2']);
  expect(fine.out).toContain('zablab explore models/ready-flag --states 100 --seed 2 --mode coarse\n');
});

test('a script that starts before the election gets a warning at once, and still gets its list', async () => {
  const stdin = JSON.stringify({ mode: 'coarse', clients: APART.slice(0, 1), script: [{ alice: 'create /x' }] });
  const { out, err } = await zablab(['explore', '-', '--states', '500'], { stdin });
  expect(err).toContain('until: all serving');
  expect(out).toContain('only this result:\n  1. alice: create /x');
});

test('a violation in another placement fails the command', { tags: ['release'] }, async () => {
  const lines = [{ bob: 'get -w /x' }, { alice: 'set /x 1' }, { bob: 'get /x' }];
  const { failures } = await explore(
    JSON.stringify({
      mode: 'coarse',
      clients: ['alice', 'bob'],
      script: [{ until: 'all serving' }, { alice: 'create /x 0' }, { until: 'alice is idle' }, ...lines],
    }),
    '--bug',
    'leader-applies-on-propose',
    '--states',
    '20000',
  );
  expect(failures).toContainEqual(expect.stringMatching(/^I-\w+ \(.+\) is violated with alice on /));
});

test('--out saves a run for each result, whose link opens at the race', async () => {
  const out = join(newFolder(), 'found.yaml');
  const script = [
    { kill: 's1', off: true },
    ...SETUP.toSpliced(3, 0, { repeat: 3, do: [{ bob: 'sync /' }] }),
    ...READ_AFTER,
  ];

  const { rows } = await explore(scenarioOf([], { script }), '--seed', '4', '--out', out);
  expect([existsSync(out), rows.length]).toEqual([false, 2]);
  for (const { clients, file, link } of rows) {
    const played = await zablab(['run', file!, '--level', 'story']);
    expect(played.code).toBe(0);
    for (const seen of clients.flatMap(({ sees }) => sees)) expect(played.out).toContain(seen);
    const { scenario, event } = (await readLink(link!)).link;
    expect(scenario).toEqual({ text: readFileSync(file!, 'utf8') });
    const trace = `${file}.ndjson`;
    await zablab(['run', file!, '--trace', trace]);
    const first = readFileSync(trace, 'utf8')
      .split('\n')
      .findIndex((line) => line.includes('"setData"'));
    expect(Math.abs(first - event!)).toBeLessThan(4);
  }
});

test('a saved schedule delivers a stale reply before the COMMIT that would contradict it', async () => {
  const folder = newFolder();
  const stdin = scenarioOf([{ alice: 'set /x 1' }, { until: 'alice is idle' }, { bob: 'get /x' }], { clients: APART });
  await zablab(['explore', '-', '--out', join(folder, 'r.yaml')], { stdin });
  const file = join(folder, 'r-result-1.yaml');
  const { out } = await zablab(['run', file, '--level', 'detail']);
  expect(out).toMatch(/bob +get \/x → "0".*s2 +applies 1\.\d/s);
  expect(out).not.toMatch(/s2 +replies .*get \/x → "0".*s2 +applies .*bob +get \/x → "0"/s);
});

test('a second search warns of the results that it replaces or leaves behind, and deletes none', async () => {
  const folder = newFolder();
  const stdin = scenarioOf([{ alice: 'set /x 1' }], { clients: APART });
  const explore = async (): Promise<string> =>
    (await zablab(['explore', '-', '--out', join(folder, 'r.yaml')], { stdin })).err;
  expect([await explore(), await explore()]).toEqual(['', '']);
  for (const name of ['r-result-1.yaml', 'r-result-2.yaml', 'rr-result-3.yaml']) {
    writeFileSync(join(folder, name), 'script: [] # mine');
  }

  const warnings = await explore();
  expect(warnings).toMatch(
    /kept the original as \S+r-result-1\.yaml\.orig[^]*warning: \S+r-result-2\.yaml is left from before/,
  );
  for (const name of ['r-result-1.yaml.orig', 'r-result-2.yaml']) {
    expect(readFileSync(join(folder, name), 'utf8')).toBe('script: [] # mine');
  }
});

test('a fault that never fires is refused, unless it is optional', async () => {
  const exploreWith = (optional: boolean) =>
    zablab(['explore', '-'], { stdin: scenarioOf([{ drop: { type: 'TRUNC', optional } }, { alice: 'get /x' }]) });

  expect(await exploreWith(false)).toMatchObject({ code: 2, err: expect.stringContaining('never fired, because') });
  expect(await exploreWith(true)).toMatchObject({ code: 0 });
});
