// A line that a newcomer guesses either runs, or gets an error that shows a working line. The guesses are
// model-written.

import { expect, test } from 'vitest';
import { VERB_NAMES, VERBS_BY_NAME } from '../../src/actions/catalog.ts';
import { InputError } from '../../src/scenario/input-error.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { listVerbKeys } from '../../src/scenario/verb-line.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';
import { everyNth, repeats } from '../support/sample.ts';

const HEAD = 'clients: [alice, bob]\nscript:\n- alice: create /k v\n- ';

function errorOf(line: string): InputError | null {
  try {
    openRun(parseScenario(HEAD + line, 'x.yaml'));
    return null;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/**
 * Returns each line that the error offers in this one's place: its example pasted in, then the other verbs or
 * conditions.
 */
function listSuggestions(line: string): string[] {
  const { example = null, choices = [] } = errorOf(line) ?? {};
  const text = HEAD + line;
  const pasted =
    example === null
      ? []
      : [(text.slice(0, example.from) + example.insert + text.slice(example.to)).slice(HEAD.length)];

  const verbs = choices.flatMap((choice) => /^Or: (.*)/.exec(choice)?.[1] ?? []);
  const conditions = choices.flatMap((choice) => /^(.*) {2}# /.exec(choice)?.[1] ?? []);

  return [...pasted, ...verbs, ...conditions.map((condition) => `${line.split(':')[0]}: ${condition}`)];
}

const GUESSES: readonly (readonly [guess: string, meant: string])[] = [
  ['alice: watch /k', 'alice: get -w /k'],
  ['slow-disk: leader', 'disk: { server: leader, slow: 100 }'],
  ['disk-full: s2', 'disk: { server: s2, full: true }'],
  ['fill-disk: s2', 'disk: { server: s2, full: true }'],
  ['block: s2 > s3', 'cut: s2 > s3'],
  ['until: /k is replicated', 'until: /k exists on all'],
  ['split-brain: [[s1], [s2, s3]]', 'partition: [[s1], [s2, s3]]'],
  ['downgrade: { server: s1, to: 3.6.2 }', 'upgrade: { server: s1, to: 3.6.2 }'],
  ['add-observer: s4', 'add: { server: s4, observer: true }'],
  ['io-error: s2', 'disk: { server: s2, fail: fsync }'],
  ['delete-data: s2', 'wipe: s2'],
  ['disconnect: s1', 'isolate: s1'],
  ['kill: s1\n  restart-after: 3s', 'kill: s1\n  for: 3s'],
  ['check: alice is still connected', 'check: alice is connected'],
  ['freeze-client: alice', 'pause: alice'],
  ['until: new leader\n  max: 10s', 'until: new leader\n  within: 10s'],
  ['check: all servers have /k', 'check: /k exists on all'],
  ['connect: { client: bob, to: s2 }', 'move: { client: bob, to: s2 }'],
  ['pause-server: { server: s1, for: 5s }', '{ pause: s1, for: 5s }'],
  ['restart: s2\n  version: 3.9.1', 'restart: { server: s2, to: 3.9.1 }'],
  ['rolling-restart: all', 'restart: all'],
  ['loss: 10%', 'network: { loss: 10% }'],
  ['packet-loss: 5%', 'network: { loss: 5% }'],
  ['latency: 200ms', 'network: { latency: 200ms }'],
  ['gc: leader\n  for: 10s', '{ pause: leader, for: 10s }'],
  ['clock-skew: { server: s1, speed: 150% }', 'clock: { server: s1, speed: 150% }'],
  ['kill-leader: true', 'kill: leader'],
  ['expireSession: bob', 'expire: bob'],
  ['network-partition: [[s1], [s2, s3]]', 'partition: [[s1], [s2, s3]]'],
  ['add-server: s4', 'add: s4'],
  ['corrupt-log: s2', 'tear-tail: { server: s2, file: log.1 }'],
  ['unpartition: all', 'heal: all'],
  ['log: now comes the crash', 'say: now comes the crash'],
  ['ensure: all serving', 'until: all serving'],
  ['cut: s1 -> s3', 'cut: s1 > s3'],
  ['mend: s2<->s3', 'mend: s2 <> s3'],
  ['restart: s1\n  syncLimit: 10', 'restart: { server: s1, syncLimit: 10 }'],
  ['restart: s1\n  settings: { syncLimit: 10 }', 'restart: { server: s1, syncLimit: 10 }'],
  ['restart: s1\n  config: { tickTime: 1s }\n  for: 2s', '{ restart: { server: s1, tickTime: 1s }, for: 2s }'],
  ['drop: COMMIT\n  to: s1', 'drop: { type: COMMIT, to: s1 }'],
  ['drop: COMMIT\n  times: 2', 'drop: { type: COMMIT, times: 2 }'],
  ['drop: COMMIT', 'drop: { type: COMMIT }'],
  ['move: bob\n  to: s2', 'move: { client: bob, to: s2 }'],
  ['delay: { from: s1, to: s2, latency: 100ms }', 'link: { from: s1, to: s2, latency: 100ms }'],
  ['alice: get /k\n  returns: 1', 'alice: get /k\n  expect: 1'],
  ['alice: create /e x\n  ephemeral: true', 'alice: create -e /e x'],
  ['alice: set /k x\n  version: 3', 'alice: set -v 3 /k x'],
  ['check: 2 servers serving', 'check: 2 of all are serving'],
  ['check: majority serving', 'check: 2 of all serving'],
  ['until: bob is notified', 'until: bob received at least 1 events'],
  ['check: no elections', 'check: elections below 1'],
  ['check: all servers have the same zxid', 'check: same tree on all'],
  ['until: s2 is synced', 'until: s2 serving'],
  ['until: cluster is healthy', 'until: all serving'],
  ['check: s2 has epoch 3', 'check: s2 has currentEpoch 3'],
  ['check: only one leader', 'check: exactly 1 of all are LEADING'],
  ['until: bob reconnected', 'until: bob is connected'],
];

test.for(GUESSES)('%j leads to %j', ([guess, meant]) => {
  const suggestions = listSuggestions(guess);

  expect(suggestions[0]?.trim()).toBe(meant);
  expect(suggestions.filter((line) => errorOf(line) !== null)).toEqual([]);
});

test("every line that's suggested for a word of the verbs' definitions is valid, whatever its value", () => {
  const definitions = VERB_NAMES.flatMap((verb) => [verb, ...listVerbKeys(verb), VERBS_BY_NAME[verb].description]);
  const words = [...new Set(definitions.join(' ').match(/[a-z]{4,}/gi))];
  const values = [
    's2',
    'bob',
    'leader',
    '2s',
    '10%',
    'true',
    '3',
    'COMMIT',
    's1 > s2',
    '[s1, s2]',
    '{ server: s3 }',
    'nobody',
    '/k',
    '',
  ];

  const guesses = words.map((word, i) => `${word}-somehow: ${values[i % values.length]}`);
  const suggestions = new Set(everyNth(guesses, 5).flatMap(listSuggestions));

  expect(suggestions.size).toBeGreaterThan(repeats(VERB_NAMES.length, 10));
  expect([...suggestions].flatMap((line) => errorOf(line)?.message.concat(`\n${line}`) ?? [])).toEqual([]);
});

test.for(['bob', 'SendThread', '{ server: follower, thread: LearnerHandler }', '{ server: bob, thread: EventThread }'])(
  'a stall that is suggested for %s names a thread that its process has',
  (value) => {
    const suggestions = listSuggestions(`stall-thread: ${value}`);

    expect(suggestions[0]).toContain('stall:');
    expect(suggestions.filter((line) => errorOf(line) !== null)).toEqual([]);
  },
);

test('a word that no verb has gets every verb, and no guess', () => {
  const error = errorOf('frobnicate: s1');

  expect(error?.example).toBeNull();
  expect(error?.what).toContain(VERB_NAMES.join(', '));
});

test('a key that its verb lacks gets the keys that the line can have', () => {
  expect(errorOf('stop: s1\n  graceful: true')?.what).toBe(
    '"stop" doesn\'t take "graceful". Its line can have "at", "off", "as", and "for"',
  );
});

test("a value that can't be the result isn't offered as one", () => {
  expect(listSuggestions('alice: delete /k\n  mood: happy')).toEqual([]);
});

test('a measurement is suggested only where it works', () => {
  expect(listSuggestions('until: no elections').join()).not.toContain('below');
});

test.for(['app has lost 0', 'app has lost = 0', 'app has no lost'])('"%s" leads to a limit', (condition) => {
  const line = `workload: { clients: bob, as: app, do: ls /, rate: 1/s }\n- check: ${condition}`;

  expect(listSuggestions(line)).toEqual([line.replace(condition, 'app has lost below 1')]);
  expect(listSuggestions(line.replace('lost', 'p99')).join()).not.toContain('p99 below 1');
});

test('serving can be counted like any other state', async () => {
  const run = (check: string) =>
    zablab(['run', '-'], { stdin: `script: [until: all serving, kill: follower, check: [${check}]]` });

  expect((await run('2 of all serving, exactly 2 of all are serving, not 3 of all serving')).code).toBe(0);
  expect(await run('3 of all serving')).toMatchObject({ code: 1, out: expect.stringContaining('3 of all serving') });
});

test('a line with only "expect" is taken for a condition, unless it may continue an operation', () => {
  expect(errorOf('wait: 1s\n- expect: exactly one leader')?.message).toContain('a condition goes under "check"');
  expect(errorOf('expect: hello there')?.message).toContain('remove its dash');
});

test.for([
  ['pause: leader 20s', '{ pause: leader, for: 20s }'],
  ['isolate: s1, s2 1min', 'for: 1min'],
  ['partition: s1 -> s2', 'cut: s1 > s2'],
  ['partition: s1<->s2', 'cut: s1 <> s2'],
  ['alice: create /lock me ephemeral', 'create -e /lock me'],
  ['alice: create /lock me ephemeral sequential', 'create -e -s /lock me'],
  ['{ restart: all, rolling: true }', 'repeat: all'],
  ['{ restart: followers, rolling: true }', 'repeat: all'],
  ['parallel:', 'async: true'],
  ['parallel: [bob: get /k, alice: get /k]', '{ bob: get /k, async: true }'],
  ['expect: alice is not expired', 'check: session of alice not expired'],
  ['{ alice: get /k, repeat: 100 }', '{ repeat: 100, do: [alice: get /k] }'],
] as const)('the example for "%s" has "%s", and parses', ([line, example]) => {
  expect(errorOf(line)?.example?.text).toContain(example);
  expect(listSuggestions(line).map(errorOf)).toEqual([null]);
});

test.for(['include: setup.yaml', 'expect: alice is happy'])('"%s" gets no unrelated or invalid example', (line) => {
  expect(errorOf(line)?.example).toBeNull();
});

test('a close match replaces the list of forms', () => {
  expect(errorOf('check: elections = 1')?.message).toMatch(/come closest:(\n.*){1,4}$/);
});

test.for([
  ['link: { from: s1, to: s3, loss: 100% }', 'cut: s1 > s3'],
  ['network: { loss: 100% }', 'cut: all > all'],
  ['drop: { type: ACK, times: all }', '{ drop: { type: ACK }, for: 10s }'],
  ['delay: { type: ACK, by: 1s, times: forever }', '{ delay: { type: ACK, by: 1s }, for: 10s }'],
  ['release: { type: ACK, times: all }', 'release: { type: ACK, times: 1000000 }'],
  ['disk: { server: s1, fail: fsync, times: all }', 'disk: { server: s1, fail: fsync, times: 1000000 }'],
  ['disk: { server: s1, slow: 2s }', 'disk: { server: s1, slow: 100 }'],
  ['disk: { server: s1, slow: 5x }', 'disk: { server: s1, slow: 5 }'],
  ['heal: s1', 'mend: s1 <> all'],
  ['heal: [s1, s2]', 'mend: "s1, s2 <> all"'],
  ['heal: s1 > s2', 'mend: s1 > s2'],
  ['heal: true', 'heal: all'],
] as const)('the refusal of %s points to %s', ([line, meant]) => {
  expect(listSuggestions(line)).toEqual([meant]);
  expect(errorOf(meant)).toBeNull();
});
