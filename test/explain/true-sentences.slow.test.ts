// An explanation states what happened, where a likelier story would be false.

import { expect, test } from 'vitest';
import { explainViolation, explainWithReplays } from '../../src/explain/explain-violation.ts';
import { earliestViolation, runToCompletion } from '../../src/explain/run-in-slices.ts';
import { clientSteps } from '../../src/explain/steps/client-steps.ts';
import { gatherEvidence } from '../../src/explain/steps/evidence.ts';
import { makeRunHistory, recordLatestEvent } from '../../src/explain/steps/history.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { runText, scenarioWith } from '../programs/run-program.ts';
import { explainScript } from './explain-script.ts';

/** Returns a line for each step. */
function tell(text: string): string {
  const { run, result } = runText(text);
  const { steps } = runToCompletion(explainViolation(run.scenario, {}, earliestViolation(result)!));
  return steps
    .map(({ title, text: body, sequel, scriptLines }) => `${title} [${scriptLines.join()}] ${body} ${sequel}`)
    .join('\n');
}

const WIPE = 'kill: all, wipe: all, start: all, until: all serving';

test('a write whose client is killed before the reply is told once, with its line', () => {
  const story = tell(
    `clients: [{ name: bob, servers: s1 }]\nscript: [until: bob is connected, { bob: create /a, async: true },\n until: /a exists on leader, kill: bob, wait: 1s, ${WIPE}]`,
  );

  expect(story.match(/.*create \/a.*?\]/g)).toEqual([expect.stringMatching(/commits 1\.2, bob's create \/a \[2\]$/)]);
});

test("of two equal calls in flight, the second isn't a retry", () => {
  const source = `export async function app(zk) {
    await zk.sleep(1000);
    for (const _ of [1, 2]) {
      zk.create('/n-', '', { sequential: true }).catch(() => {});
      await zk.sleep(1);
    }
  }`;

  const script = [{ 'lose-reply': { client: 'app', op: 'create' } }, { wait: '3s' }];
  const story = tell(scenarioWith(source, { script, eventually: ['/n-0000000001 missing on leader'] }));

  expect(story).toMatch(/CONNECTIONLOSS.*It commits as/);
  expect(story).not.toContain('retry');
});

test('a retry is told although another write was in flight before it', () => {
  const source = `export async function app(zk) {
    const create = () => zk.create('/n-', '', { sequential: true });
    await Promise.allSettled([create(), zk.create('/m')]);
    await zk.sleep(1000);
    await create();
  }`;
  const script = [{ 'lose-reply': { client: 'app', op: 'create' } }, { wait: '4s' }];

  expect(tell(scenarioWith(source, { script, eventually: ['/n-0000000000 missing on leader'] }))).toContain(
    'a retry after CONNECTIONLOSS',
  );
});

test('a write that the next leader commits is only said to be uncommitted so far', () => {
  const script = [
    'a: create /a 0',
    'disk: { server: s3, fail: fsync }',
    'disk: { server: s1, fail: append }',
    '{ a: set /a 1, expect: ok }',
  ];
  const { steps } = explainScript('clients: [{ name: a, servers: s3 }]', script);

  expect(steps.map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/proposed but not committed by [\d.]+ s$/),
  );
});

/** The first reply to a `set` is lost, and the program then stops short of its report. */
function tellLostSet(body: string): string {
  const source = `export async function app(zk) {\nawait zk.create('/n');\n${body}\n}`;
  const script = [{ 'lose-reply': { client: 'app', op: 'set' } }, { wait: '3s' }];
  return tell(scenarioWith(source, { script, eventually: ['app reports done true'] }));
}

test("a call isn't said to be the last if another is in flight behind it", () => {
  const story = tellLostSet(
    "await Promise.allSettled([zk.set('/n', '1'), zk.create('/m')]);\nzk.report({ done: false });",
  );

  expect(story.match(/.*no further call/g)).toEqual([expect.stringContaining('create /m')]);
});

test("the same call from another line isn't a repeat", () => {
  const story = tellLostSet(
    "await zk.set('/n', '1').catch(() => {});\nawait zk.sleep(1000);\nawait zk.set('/n', '1');",
  );

  expect(story).toContain('next call is set /n "1" at any version (app.ts:5)');
});

test('a read, a refused write, and a committed write in flight are told in their order', () => {
  const source = `export async function app(zk) {
    await zk.create('/n');
    await Promise.allSettled([zk.get('/n'), zk.create('/p/c'), zk.set('/n', '1')]);
    await zk.sleep(1000);
    zk.assert((await zk.exists('/p/c')) !== null, '/n was set without /p/c');
  }`;
  const script = [{ 'lose-reply': { client: 'app', op: 'create', skip: 1 } }, { wait: '4s' }];

  expect(tell(scenarioWith(source, { script }))).toMatch(/app: get \/n[^]*app: create \/p\/c[^]*app: set \/n/);
});

test('a replay that throws another error on the same line clears no fault', () => {
  const source = "export async function app(zk) { await zk.create('/lock', '', { ephemeral: true }); }";
  const held = [{ hold: { type: 'REPLY', client: 'app', op: 'create' } }, { until: '/lock exists on all' }];
  const { run, result } = runText(
    scenarioWith(source, { timing: 'simple', script: [...held, { kill: 'app' }, { start: 'app' }, { wait: '4s' }] }),
  );
  const { steps } = runToCompletion(explainWithReplays(run.scenario, {}, earliestViolation(result)!));

  expect(steps.map(({ title }) => title)).toContain('app is killed');
});

test("data that looks like a server's name still tells two results apart", () => {
  const script = [
    'a: create /a s2',
    '{ lose-request: { client: a } }',
    'a: set /a s1',
    'wait: 1s',
    'check: /a = x on leader',
  ];

  expect(explainScript('clients: [a]', script).remarks).toEqual([expect.stringContaining('fails differently')]);
});

test('a change of an ACL whose reply is lost is said to take effect', () => {
  const source = `export async function app(zk) {
    await zk.create('/a');
    await zk.command('setAcl /a world:anyone:r');
  }`;
  const script = [{ 'lose-reply': { client: 'app', skip: 1 } }, { wait: '3s' }];

  expect(tell(scenarioWith(source, { script }))).toMatch(/CONNECTIONLOSS.*commits the write anyway/);
});

test('a lost event of a recursive watch names the watched znode and the changed one', () => {
  const script =
    'a: create /app, a: addWatch -m PERSISTENT_RECURSIVE /app, a: get -w /app, a: create /app/x, wait: 20s';

  expect(tell(`mutations: [ZOOKEEPER-4466]\nclients: [a]\nscript: [until: a is connected, ${script}]`)).toContain(
    "a's recursive watch on /app never fired for the change to /app/x at zxid 1.3",
  );
});

test.for([
  ['fail: append', /^s\d fails to write to log\.\w+ \[/m],
  ['full: true', /^s\d fails to write to log\.\w+ because its disk is full/m],
  ['fail: fsync', /^s\d fails to fsync log\.\w+ \[/m],
] as const)('a disk operation that failed is a step that names its file: %s', ([fault, expected]) => {
  const script = `a: create /a, disk: { server: all, ${fault} }, { a: set /a 1, async: true }, wait: 100ms, calm: all, ${WIPE}`;

  expect(tell(`clients: [{ name: a, servers: s3 }]\nscript: [until: all serving, ${script}]`)).toMatch(expected);
});

test('an action on several servers keeps the other names that it mentions', () => {
  const script = `until: all serving, add: { server: "s6, s7", voters: "s4, s6, s7" },
  { restart: { server: s4, voters: "s4, s6, s7" }, at: 0s }, until: 2 of all are LEADING, a: create /a`;

  expect(tell(`ensemble: { servers: 5 }\nclients: [{ name: a, servers: s1 }]\nscript: [${script}]`)).toContain(
    's4 is restarted with s4, s6, s7 as voters (the same on s6 and s7)',
  );
});

test.for([
  ['s1: missing', [], 'create /stock 5'],
  ['s1: /stock = 9', ['a: create /stock 9'], 'set /stock 5'],
] as const)("a line blames the lost write that it wanted, and isn't said to fail anyway: %s", ([, setup, write]) => {
  const script = [
    ...setup,
    'wait: 1s',
    'stop: s1',
    `a: ${write}`,
    'a: set /stock 4',
    'stop: s2, s3',
    'wipe: s2',
    'start: s1, s2',
  ];

  const rest = 'clients: [{ name: a, servers: [s2, s3] }]\nexpect: [violates: I-LOSS]';
  const { cause, remarks } = explainScript(rest, [
    ...script,
    'until: leader elected',
    'wait: 100ms',
    'check: /stock = 5 on s1',
  ]);

  expect(cause).toContain(`a's ${write} had been committed`);
  expect(remarks).toEqual([expect.stringMatching(/fails differently without any fault.* \(it finds "s1: 4"\)\.$/)]);
});

test("a client's pause isn't counted as a silent connection", { tags: ['release'] }, () => {
  const script = [
    'a: ls /',
    'workload: { clients: a, do: set / $n, rate: 5/s }',
    'wait: 1s',
    '{ pause: a, for: 12s }',
    'wait: 7s',
  ];

  const rest = 'clients: [{ name: a, timeout: 4s }]\nexpect: [a has throughput above 4.5/s]';
  const { cause } = explainScript(rest, [...script, 'cut-off: a', 'wait: 19s']);

  expect(cause).toContain('12.0 s in a pause (on a)');
  expect(cause).not.toContain('brought no answer');
});

test("a restored watch that has fired isn't said to have missed the change", () => {
  const away = [
    'cut-off: b',
    'disconnect: b',
    'hold: { type: EVENT, to: b, times: 2 }',
    'a: set /w 1',
    'let-back: b',
    'until: b is connected',
  ];
  const script = ['a: create /w', 'b: stat -w /w', ...away, 'wait: 50ms', 'check: b received NodeDataChanged /w'];

  expect(explainScript('clients: [a, b]', script).cause).toContain('NodeDataChanged');
});

test.for([
  ['isolate: leader', 's3 decides to expire'],
  ['pause: a', 's3 expires'],
])('a heading states an expiry only if it was committed: %s', ([fault, expected]) => {
  const script = `until: a is connected, ${fault}, wait: 8s, heal: all, ${WIPE}`;
  const run = openRun(parseScenario(`clients: [{ name: a, timeout: 4s, servers: s1 }]\nscript: [${script}]`, 't'), {
    traced: true,
  });
  const history = makeRunHistory([]);
  const violation = earliestViolation(runToEnd(run, (ensemble) => recordLatestEvent(history, ensemble)))!;

  const { ensemble, monitor } = run;
  const replayed = {
    violation,
    history,
    ensemble,
    ghost: monitor.checker.state.ghost,
    needed: [],
    unneeded: [],
    scriptLines: new Map(),
  };

  const steps = clientSteps({ ...gatherEvidence(replayed), clients: ensemble.clients.map(({ node }) => node) });
  expect(steps.map(({ title }) => title)).toContain(`${expected} a's session`);
});

test('a reconfig is told as a reconfig, and not as a write of /zookeeper/config', () => {
  const { cause, steps } = explainScript(
    'ensemble: { servers: 3, reconfigEnabled: true, skipACL: true }\nclients: [{ name: op, servers: s1, timeout: 30s }]',
    ['{ op: reconfig -remove 3, expect: ok }'],
  );
  expect(steps.map(({ subject, text }) => `${subject} ${text}`)).toContain('op reconfig (1.2)');
  expect(cause).not.toContain('left the quorum');
});
