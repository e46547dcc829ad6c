// Rolling restarts that take time and change settings.

import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { actionToScriptLine } from '../../src/actions/line.ts';
import { SETTING_SHAPES } from '../../src/actions/restart-settings.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { serverContextOf } from '../../src/ensemble/views.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { parseRecordedAction } from '../../src/simulation/recording-actions.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { serverDetails } from '../../src/view/inspector/server-details.ts';
import { zablab } from '../support/command-line.ts';
import { runText } from '../support/run-text.ts';
import { repeats } from '../support/sample.ts';

function play(script: readonly string[], head = 'clients: [app]') {
  const lines = ['until: all serving', ...script].map((line) => `  - { ${line} }\n`).join('');
  const run = openRun(parseScenario(`name: t\n${head}\nscript:\n${lines}`, 't.yaml'));
  const { expectations, properties, warnings } = runToEnd(run);
  const alarms = properties.flatMap(({ violation }) => violation ?? []);
  const problems = [...expectations.filter(({ ok }) => !ok), ...alarms];
  return { ensemble: run.ensemble, alarms, problems, warnings: warnings.map(({ text }) => text) };
}

const roll = (settings: string): string =>
  `repeat: all, do: [{ restart: { server: $it, ${settings} }, for: 20s }, until: all serving]`;
const CLEAN = { problems: [], warnings: [] };

test('a restart with "for" takes one server down at a time, and starts it with its edits', () => {
  const result = play(['app: create -e /k', roll('to: 3.9.5'), 'check: no sessions expired']);
  expect(result).toMatchObject(CLEAN);
  expect(result.ensemble.world.now).toBeGreaterThan(60_000_000);
  expect(result.ensemble.servers.map(({ preset }) => preset)).toEqual(['3.9.5', '3.9.5', '3.9.5']);
});

test.each(['wait: 1s', 'kill: s1', 'pause: s1', 'kill: s1, for: 1s'])(
  'after "%s", a restart keeps the server down for its time',
  (line) => {
    expect(
      play([line, 'restart: s1, for: 5s', 'wait: 4900ms', 'check: s1 is down', 'until: s1 serving, within: 2s'])
        .problems,
    ).toEqual([]);
  },
);

test.each(['$it', 'leader'])('a wait after "stop: %s" lasts until that server is back', (who) => {
  const rolling = `repeat: all, do: [{ stop: ${who}, for: 20s }, until: all serving]`;
  expect(play(['app: create /k', rolling, 'check: no sessions expired'])).toMatchObject(CLEAN);
});

test.each([
  'tickTime: 500ms',
  'initLimit: 7, syncLimit: 3',
  'minSessionTimeout: 5s, maxSessionTimeout: 1min, maxClientCnxns: 9',
  'jute.maxbuffer: 8MB',
  'snapCount: 10, snapRetainCount: 5, purgeInterval: 30min, snapshot.trust.empty: true',
  'autopurge.snapRetainCount: 4, autopurge.purgeInterval: 2',
  'autopurge.snapRetainCount: 1, autopurge.purgeInterval: 30m, snapshot.trust.empty: yes',
  'autopurge.purgeInterval: -1, snapshot.trust.empty: TRUE',
])('%s means the same as under "ensemble", stays, and affects only its server', (settings) => {
  const { ensemble } = play([`restart: { server: s1, ${settings} }`, 'restart: s1']);
  expect(serverContextOf(ensemble, 0).config).toEqual(
    serverContextOf(play([], `ensemble: { ${settings} }`).ensemble, 0).config,
  );
  expect(serverContextOf(ensemble, 1).config).toEqual(serverContextOf(play([]).ensemble, 1).config);
});

test.each([
  ['restart: { server: s1, forceSync: no }', 'same on all servers'],
  ['restart: { server: s1, zookeeper.snapCount: 5 }', 'as "snapCount"'],
  ['restart: { server: s1, snapSizeLimitInKb: 5 }', "isn't modeled"],
  ['add: { server: s4, initLimit: 5 }', 'with a "restart"'],
])('%s is refused with the reason', (line, reason) => {
  expect(() => play([line])).toThrow(reason);
});

test.each(Object.keys(SETTING_SHAPES))('the error for a wrong value of %s names that setting', (key) => {
  expect(() => play([`restart: { server: s1, ${key}: plenty }`])).toThrow(`"${key}" must be`);
});

test.each([
  'repeat: all, do: [restart: $it, WAIT]',
  'repeat: all, do: [{ restart: { server: $it, initLimit: 30 }, for: 10s }, WAIT]',
  'repeat: all, do: [{ restart: $it, for: 10s }, wait: 5s, WAIT]',
  'repeat: 1, do: [restart: s3, WAIT restart: s1]',
])("a rolling restart that doesn't wait gets advice that works: %s", (line) => {
  expect(play([line.replace('WAIT', '')]).warnings).toEqual([expect.stringContaining('add "until: all serving"')]);
  expect(play([line.replace('WAIT', 'until: all serving,')])).toMatchObject(CLEAN);
});

test('servers that restart together on purpose get no warning', () => {
  expect(
    play(['restart: all', 'restart: { server: s1, initLimit: 30 }', 'restart: { server: s2, initLimit: 40 }']),
  ).toMatchObject(CLEAN);
});

test('a line that fails because a follower has a lower jute.maxbuffer names that setting', async () => {
  const stdin = `clients: [{ name: app, servers: s3 }]
script:
  - restart: { server: s1, jute.maxbuffer: 2000 }
  - until: all serving
  - { app: create /big, size: 10KB }
  - { until: /big exists on all, within: 1s }`;
  const { out } = await zablab(['run', '-'], { stdin });
  expect(out.replaceAll(/\s+/g, ' ')).toContain(
    's1 kept leaving the leader, since a transaction from the leader is too long for jute.maxbuffer',
  );
});

test('different values of jute.maxbuffer excuse no stuck election while all writes are small', () => {
  const stuck = readFileSync('scenarios/bugs/best-vote-never-repeated.yaml', 'utf8');
  const text = stuck.replace('script:\n', 'script:\n  - restart: { server: s1, jute.maxbuffer: 8MB }\n');
  expect(text).not.toBe(stuck);
  expect(runToEnd(openRun(parseScenario(text, 'stuck.yaml'))).violation).toMatchObject({ id: 'I-LIVE' });
});

test('a stored action keeps its trustsEmptySnapshot', () => {
  const action = parseRecordedAction({ type: 'restart', node: 0, trustsEmptySnapshot: true });
  expect(actionToScriptLine(action, ['s1'])).toEqual({ restart: { server: 's1', 'snapshot.trust.empty': true } });
});

test('a large write keeps a follower out until it gets the higher jute.maxbuffer too', () => {
  const raise = (server: string) => [`restart: { server: ${server}, jute.maxbuffer: 8000000 }`, 'wait: 3s'];
  const outage = [
    'until: app is connected',
    'app: create /big, size: 3MB, expect: ok',
    'wait: 1s',
    'check: s1 not serving',
  ];
  const script = [...raise('s2'), ...raise('s3'), ...outage, ...raise('s1'), 'check: /big exists on all'];
  expect(play(script, 'clients: [{ name: app, servers: s2, timeout: 30s }]')).toMatchObject(CLEAN);
});

test('the warning about a session timeout goes away once the limit is high enough', () => {
  const warningsWith = (limit: string) =>
    play(
      ['app: create /k', roll(`maxSessionTimeout: ${limit}`), 'until: app is connected'],
      'clients: [{ name: app, timeout: 2min }]',
    ).warnings;
  expect(warningsWith('2min')).toEqual([]);
  expect(warningsWith('1min')).toEqual([expect.stringMatching(/granted 1min.*on every server/)]);
});

test('each server grants a session timeout within its own limits', () => {
  const head = 'clients: [{ name: a, servers: s1, timeout: 20s }, { name: b, servers: s2, timeout: 20s }]';
  const { problems, warnings } = play(['restart: { server: s1, maxSessionTimeout: 8s }', 'wait: 5s'], head);
  expect([...problems, ...warnings]).toEqual([expect.stringMatching(/^a asked .* granted 8s/)]);
});

test("a follower with a much shorter tick than its leader's times out between pings", () => {
  const { result, notes } = runText('', ['until: all serving', 'restart: { server: s1, tickTime: 100ms }'], {
    untilUs: 20_200_000,
  });
  expect(result.violation).toBeNull();
  expect(notes.filter((note) => note.type === 'left-role' && note.why === 'leader-silent')).toHaveLength(20);
});

test('Inspect lists the settings that a restart has changed', () => {
  const { ensemble } = play(['restart: { server: s1, initLimit: 30, syncLimit: 5 }']);
  const shown = (node: number) => JSON.stringify(serverDetails(ensemble, node, makeNameLookup(ensemble)));
  expect(shown(0)).toMatch(/Changed settings.*initLimit.*"30"/);
  expect(shown(1)).not.toContain('Changed settings');
});

test("Inspect doesn't take a new server for the removed one whose ID it has", () => {
  const { ensemble } = play(['remove: s1', 'add: { server: s9, id: 1 }', 'until: s9 serving']);
  const shown = JSON.stringify(serverDetails(ensemble, 2, makeNameLookup(ensemble)));
  expect(shown).toContain('{"kind":"server","node":4}');
  expect(shown).not.toContain('{"kind":"server","node":0}');
});

const OLD_FOLLOWER = 'preset: 3.5.4\nclients: [{ name: app, servers: s3 }]';
const DOWNGRADE = ['restart: { server: s1, to: 3.4.13 }', 'until: all serving'];

test.each([
  ['create -c /a', 'createContainer'],
  ['create2 /a', 'create2'],
  ['create /a', null],
])('a 3.4 server that meets "%s" in its log or from its leader warns of %s', (command, kind) => {
  const write = [`app: ${command}`, 'wait: 1s'];
  const expected = kind === null ? [] : [expect.stringContaining(`3.4.13 server can't read a ${kind} transaction`)];
  expect(play([...write, ...DOWNGRADE], OLD_FOLLOWER).warnings).toEqual(expected);
  expect(play([...DOWNGRADE, ...write], OLD_FOLLOWER).warnings).toEqual(expected);
});

test.each([
  ['servers: 1, observers: 1', 'wait: 1s', 'standaloneEnabled: false'],
  ['servers: 2', 'restart: { server: all, voters: s1, observers: s2 }', 'standaloneEnabled: false'],
  ['servers: 3', 'restart: { server: s1, maxSessionTimeout: 3s }', 'above its maxSessionTimeout'],
  ['servers: 1, observers: 1, standaloneEnabled: false', 'wait: 1s', null],
])('with %s and %s, a configuration that ZooKeeper refuses gets a warning', (ensemble, line, advice) => {
  expect(play([line], `ensemble: { ${ensemble} }`).warnings).toEqual(
    advice === null ? [] : [expect.stringContaining(advice)],
  );
});

const SETTINGS = fc.record(
  {
    tickTime: fc.constantFrom('100ms', '500ms', '3s', '10s'),
    initLimit: fc.constantFrom(2, 5, 60),
    syncLimit: fc.constantFrom(1, 2, 30),
    minSessionTimeout: fc.constantFrom('1s', '15s'),
    maxSessionTimeout: fc.constantFrom('20s', '2min'),
    'jute.maxbuffer': fc.constantFrom(2000, 8_000_000),
    maxClientCnxns: fc.constantFrom(0, 1),
    snapCount: fc.constantFrom(4, 1000),
    snapRetainCount: fc.constantFrom(3, 8),
    purgeInterval: fc.constantFrom('0s', '2s', '1h'),
  },
  { requiredKeys: [] },
);
const MEANWHILE = fc.constantFrom(
  'wait: 1s',
  'kill: s3, for: 3s',
  'isolate: s2, for: 40s',
  'pause: s3, for: 15s',
  'big: set /k, size: 10KB, async: true',
);

test('generated rolling changes raise no false alarm', { tags: ['release'] }, async () => {
  const head = `ensemble: { snapCount: 6, purgeInterval: 5s }
clients: [{ name: big, address: 10.1.1.1, timeout: 1min }, { name: app, address: 10.1.1.1 }]`;
  const servers = fc.shuffledSubarray(['s1', 's2', 's3'], { minLength: 1 });

  const property = fc.property(SETTINGS, fc.nat(1023), servers, MEANWHILE, (drawn, mask, names, line) => {
    const settings = Object.fromEntries(Object.entries(drawn).filter((_, i) => (mask >> i) % 2 === 1));
    const restarts = names.flatMap((server) => [
      `restart: ${JSON.stringify({ server, ...settings })}, for: 1s`,
      'wait: 5s',
      line,
      'wait: 20s',
    ]);
    const load = 'workload: { clients: app, do: set /k $n, rate: 1/s, for: 80s }';
    expect(play(['app: create /k', load, ...restarts, 'wait: 25s', 'calm: all', 'wait: 200s'], head).alarms).toEqual(
      [],
    );
  });
  await fc.assert(property, { numRuns: repeats(60, 8), endOnFailure: true });
});
