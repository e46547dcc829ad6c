// Invalid scenarios. test/golden/bad-input has the place and full message for each kind of error. Some inputs are text
// that no person would write.

import { describe, expect, test } from 'vitest';
import { VERB_NAMES } from '../../src/actions/catalog.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { scenarioDocumentSchema } from '../../src/scenario/document.ts';
import { InputError } from '../../src/scenario/input-error.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { expectAnswers } from '../support/messages.ts';

type Row = readonly [what: string, text: string];

function errorOf(text: string): InputError | null {
  try {
    openRun(parseScenario(text, 'x.yaml'));
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
  return null;
}

const messageOf = (text: string): string => errorOf(text)?.message.replace(/^x\.yaml:/, '') ?? 'no mistake';

/** Replaces the invalid text with the error's example; null if the error has none. */
function pasted(text: string): string | null {
  const example = errorOf(text)?.example ?? null;
  return example === null ? null : text.slice(0, example.from) + example.insert + text.slice(example.to);
}

/** Errors whose only correction is to delete something, and those where any correction would be a guess. */
const WITHOUT_EXAMPLE =
  /twice in the same|plain text|YAML tags|nested more|no anchor|only one scenario|control character|one of these forms|": expected one of|"everything"|no verb or|has both|doesn't take|data is missing/;

const head = 'name: x\nclients: [alice]\nscript:\n- alice: create /a/b 1\n- until: all serving\n  as: bound\n';
const line = (text: string): string => `${head}- ${text}\n`;
const expects = (text: string): string => `${head}expect:\n- ${text}\n`;
const beat = (text: string): string => `${head}beats:\n- say: x\n  ${text}\n`;

const documents: Row[] = [
  ['nothing at all', ''],
  ['a list', '- name: x\n'],
  ['an unknown key', 'name: x\nsead: 1\n'],
  ['a key like none', 'name: x\nzzz: 1\n'],
  ['a key that JavaScript knows', 'name: x\n__proto__: { mode: fine }\n'],
  ['a key twice', 'name: x\nmode: fine\nmode: coarse\n'],
  ['a merge', 'name: x\n<<: { mode: fine }\n'],
  ['a map for a key', 'name: x\n? { a: 1 }\n: 2\n'],
  ['a tag', 'name: !!str x\n'],
  ['an anchor that holds itself', 'name: x\nscript: &s\n- *s\n'],
  ['an alias of nothing', 'name: *nobody\n'],
  ['two documents', 'name: x\n---\nname: y\n'],
  ['a tab for indentation', 'name: x\nensemble:\n\tservers: 3\n'],
  ['a quote that is not closed', 'name: "x\nmode: fine\n'],
  ['a control character', 'name: x\u0000y\n'],
  ['a list too deep', `name: ${'['.repeat(60)}${']'.repeat(60)}\n`],
];

const types: Row[] = [
  ['a text for a map', 'name: x\nensemble: three\n'],
  ['a map for a text', 'name: { a: b }\n'],
  ['a list for a text', 'name: [x, y]\n'],
  ['nothing for a text', 'name:\n'],
  ['a text for a number', 'name: x\nensemble: { servers: many }\n'],
  ['a fraction', 'name: x\nensemble: { servers: 3.5 }\n'],
  ['a huge number', `name: x\nensemble: { snapCount: ${'9'.repeat(80)} }\n`],
  ['no truth value', 'name: x\nensemble: { forceSnapshotSync: yes }\n'],
  ['a share without its sign', 'name: x\nnetwork: { loss: 0.1 }\n'],
  ['a share too large', 'name: x\nnetwork: { loss: 100% }\n'],
  ['a name that is none', 'name: x\nclients: [9lives]\n'],
  ['a word that is not on the list', 'name: x\nmode: fien\n'],
  ['a map or a text, and found a list', line('until: [a]')],
  ['no packet selector', line('drop: PROPOSAL')],
  ['an unknown key of a selector', line('drop: { typ: ACK }')],
  ['a key of another form', expects('{ trace: { note: committed }, time: 3 }')],
  ['a key that a form needs', line('tear-tail: { server: s1 }')],
  ['an empty list', line('kill: []')],
  ['a value where none goes', line('heal: s1')],
];

const times: Row[] = [
  ['no unit', line('wait: 5')],
  ['a strange unit', line('wait: 5 parsecs')],
  ['a time before the start', line('wait: -5s')],
  ['a time without end', line('wait: 99999h')],
  ['a range that falls', 'name: x\nnetwork: { latency: 5ms..1ms }\n'],
  ['a time that is over', line('kill: s1\n  at: 5s\n- start: s1\n  at: 4s')],
  ['a time after the end', `until: 3s\n${line('kill: s1\n  at: 5s')}`],
  ['a number of times that is none', expects('{ trace: { note: committed }, times: often }')],
];

const lines: Row[] = [
  ['an unknown verb', line('kil: s1')],
  ['no verb', line('at: 5s')],
  ['two verbs', line('kill: s1\n  start: s1')],
  ['a modifier that does not go with the verb', line('wait: 1s\n  as: x')],
  ['a modifier of operations', line('until: leader elected\n  expect: ok')],
  ['no operation', line('alice: [get, /a]')],
  ['an unknown operation', line('alice: gett /a')],
  ['a path without a slash', line('alice: get a')],
  ['a path in quotes, without a slash', line('alice: "get a"')],
  ['a path with an empty name', line('alice: get /a//b')],
  ['an operation cut short', line('alice: set /a')],
  ['an operation in a folded text', line('alice: >\n    get\n    a')],
  ['a result that cannot be', line('alice: set /a/b 1\n  expect: OKAY')],
  ['a field that a Stat has not', line('alice: stat /a/b\n  expect: versoin = 1')],
  ['no direction', line('cut: s1 s2')],
  ['a connection of one', line('break: s1')],
  ['one server in two groups', line('partition: [[s1, s2], [s2, s3]]')],
  ['no zxid', line('drop: { zxid: one }')],
  ['a delay of unknown length', line('delay: { type: ACK }')],
  ['a length of no delay', line('drop: { type: ACK, by: 1s }')],
  ['a pick without a name', line('pick: leader')],
];

const names: Row[] = [
  ['an unknown server', line('kill: s4')],
  ['an unknown server behind except', line('kill: all except s4')],
  ['except and a comma', line('kill: "all except s1, s2"')],
  ['a name that is bound later', line('kill: later\n- pick: leader\n  as: later')],
  ['a client where a server must be', line('move: { client: alice, to: alice }')],
  ['an unknown client', line('move: { client: alcie, to: s1 }')],
  ['an unknown thread', line('stall: { server: s1, thread: SyncTread }')],
  ['an unknown packet', line('hold: { type: PROPOSE }')],
  ['an unknown server of a client', 'name: x\nclients: [{ name: alice, servers: [s1, s7] }]\n'],
  ['an unknown mutation', 'name: x\nmutations: [no-such-bug]\n'],
  ['an unknown property to check', 'name: x\ncheck: [I-SINC]\n'],
  ['an unknown preset', 'name: x\npreset: fixd\n'],
  ['an unknown property', expects('violates: I-LOS')],
  ['an unknown path', expects('/a/c = 1 on all')],
  ['two clients of one name', 'name: x\nclients: [bob, bob]\n'],
  ['a client with the name of a server', 'name: x\nclients: [s2]\n'],
  ['a client with the name of a role', 'name: x\nclients: [leader]\n'],
  ['a client with the name of a verb', 'name: x\nclients: [wait]\n'],
  ['a binding with the name of a server', line('pick: leader\n  as: s1')],
  ['two servers of one sid', 'name: x\nensemble: { servers: [{ name: a, sid: 2 }, { name: b }] }\n'],
  ['observers only', 'name: x\nensemble: { servers: [{ name: a, observer: true }] }\n'],
  ['observers twice', 'name: x\nensemble: { servers: [{ name: a }], observers: 1 }\n'],
];

const conditions: Row[] = [
  ['an unknown server', line('until: s4 is LEADING')],
  ['an unknown state', expects('s1 is LEADIN')],
  ['an unknown client', line('until: bob is connected')],
  ['an unknown packet', line('until: PROPSAL from s1 to s2 in flight')],
  ['an unknown note', line('until: s1 noted comitted')],
  ['an unknown note in the trace', expects('trace: { note: sync-pan }')],
  ['a note without its type', expects('trace: { row: SYNC-04 }')],
  ['a place that is nowhere', expects('trace: { note: committed, at: s9 }')],
  ['no condition', line('until: leader elcted')],
  ['no zxid', line('until: s1 has applied two')],
];

const beats: Row[] = [
  ['a name of its own for a beat', beat('as: { s1: leader }')],
  ['a name that a later beat gives', beat('show: old\n- say: y\n  as: { old: leader }')],
  ['an answer without its state', beat('ask: y\n  answers: { a: { why: z }, b: otherwise }')],
  [
    'an answer that nobody can click',
    beat('ask: y\n  answers: { a: { when: leader is s1, click: s9 }, b: otherwise }'),
  ],
  ['a goal that is an event', beat('goal: s1 noted committed')],
  ['a goal with an unknown property', beat('goal: I-LOS violated')],
  ['a goal and an end', beat('until: 3s\n  goal: no leader')],
  ['a beat that does nothing', beat('do: [{ kill: s1 }, { say: hello }]')],
  ['bugs that are not there', beat('bugs: true')],
  ['a point that no state answers', `${head}watch:\n- { for: a, saw: b, when: leader elcted }\n`],
  ['a point without its answer', `${head}watch:\n- { for: a, when: leader elected }\n`],
  ['something to try that nobody knows', `${head}try:\n  Break it: { kil: s1 }\n`],
  ['somebody to try it on who is not there', `${head}try:\n  Break it: { kill: s8 }\n`],
];

const first: Row[] = [
  ['servers at the top level', 'name: x\nservers: 5\n'],
  ['a number for the ensemble', 'name: x\nensemble: 5\n'],
  ['clients without brackets', 'name: x\nclients: alice, bob\n'],
  ['a number for the clients', 'name: x\nclients: 2\n'],
  ['steps instead of script', `name: x\nsteps:\n${'  - until: leader elected\n'.repeat(5)}`],
  ['a script without dashes', 'name: x\nscript:\n  until: all serving\n  kill: leader\n'],
  ['an empty script', 'name: x\nscript:\n'],
  ['an undeclared client', 'name: x\nscript:\n  - alice: create /a 1\n'],
  ['a second undeclared client', line('bob: get /a/b')],
  ['a line without a colon', line('kill s1')],
  ['a colon without a space', line('kill:s1')],
  ['a verb alone', line('kill')],
  ['an operation without a client', line('create /b 1')],
  ['an operation as a verb', line('create: /b 1')],
  ['data with spaces', line('alice: set /a hello world')],
  ['a partition without groups', line('at: 3s\n  partition: s2, s3')],
  ['a partition with a bar', line('partition: s1 | s2 s3')],
  ['a server by number', line('kill: 1')],
  ['a verb without a value', line('kill:')],
  ['a link as a text', line('link: s1 s2 30%')],
  ['a loss as a fraction', line('link: { from: s1, to: s2, loss: 0.3 }')],
  ['a misspelled unit', line('wait: 5 secnds')],
  ['an invented condition', line('until: everything is fine')],
  ['an expectation without a dash', `${head}expect: same tree on all\n`],
  ['a dash without a space', `${head}-kill: s1\n`],
  ['an indented line', `${head} - kill: s1\n- heal: all\n`],
  ['an option that is indented too far', line('kill: s1\n    at: 3s')],
  ['an unclosed bracket', line('partition: [[s1], [s2, s3]\n- heal: all')],
  ['a colon in a text', 'name: Test: one\n'],
  ['a missing comma', line('link: { from: s1 to: s2 }')],
  ['a wrong value among named servers', 'name: x\nensemble: { servers: [name: a, name: b] }\nscript:\n- link: a\n'],
];

test.for([
  ['as: old', '    as: old'],
  ['within: 5s', '    within: 5s'],
  ['kill: s1', '  - kill: s1'],
  ['expect:', 'expect:'],
] as const)('"%s" below the dash of an item is moved to where it belongs', ([entry, corrected]) => {
  expect(errorOf(`script:\n  - pick: leader\n  ${entry}\n`)?.example?.insert).toBe(corrected);
});

test('the first error in a script is reported, even if a later line is half typed', () => {
  expect(messageOf(line('kil: s1\n- li'))).toContain('"kil"');
});

test.for(VERB_NAMES)('the example for a wrong value of %s works when pasted', (verb) => {
  expect(errorOf(pasted(line(`${verb}: [[[x]]]${verb === 'pick' ? '\n  as: x' : ''}`)) ?? '')?.message).toBeUndefined();
});

// No `vary` works on its own, because the rest of the file must use its variables.
const PASTABLE_KEYS = Object.keys(scenarioDocumentSchema.shape).filter((key) => key !== 'vary');

const RUNNER = 'name: x\nclients: [{ name: w, run: worker }]\n';
const OTHER_KEYS: Record<string, string> = {
  name: '',
  program: RUNNER,
  options: `${RUNNER}program: { a.js: 'export function worker() {}' }\n`,
};

test.for(PASTABLE_KEYS)('the example for a wrong value of the key %s works when pasted', async (key) => {
  await loadPrograms('program: app.js');
  expect(errorOf(pasted(`${OTHER_KEYS[key] ?? 'name: x\n'}${key}: [[[x]]]\n`) ?? '')?.message).toBeUndefined();
});

test("an error's example shows the key that was wrong, or there's none", () => {
  const top = PASTABLE_KEYS.map((key) => [key, `${OTHER_KEYS[key] ?? 'name: x\n'}${key}: { a: [[x]] }\n`] as const);
  const nested = [
    ['tickTime', 'ensemble: { servers: 5, tickTime: [] }'],
    ['snapCount', 'ensemble: { servers: 5, snapCount: [] }'],
    ['timeout', 'clients: [{ name: a, timeout: [] }]'],
    ['curator', 'clients: [{ name: a, curator: [] }]'],
  ] as const;

  const isAboutKey = (key: string, text: string): boolean => errorOf(text)?.message.includes(`"${key}" must`) === true;
  const examples = [...top, ...nested].flatMap(([key, text]) =>
    isAboutKey(key, text) ? { key, example: errorOf(text)?.example?.text } : [],
  );

  expect(examples.filter(({ key, example }) => example?.includes(key) === false)).toEqual([]);
  expect(examples).toContainEqual({ key: 'studentFile', example: 'studentFile: ../lock.ts' });
  expect(examples).toContainEqual({ key: 'tickTime', example: 'tickTime: 2s' });
});

describe.for([
  ['first-scenario', first],
  ['documents', documents],
  ['types', types],
  ['times', times],
  ['lines', lines],
  ['names', names],
  ['conditions', conditions],
  ['beats', beats],
] as const)('%s', ([group, rows]) => {
  test('each error is reported with its location', async () => {
    const answers = rows.map(([what, input]) => ({ what, input, answer: messageOf(input) }));
    expect(answers.filter(({ answer }) => !/^\d+:\d+: ./.test(answer))).toEqual([]);
    await expectAnswers(`bad-input/${group}.txt`, answers);
  });

  test('each example works when pasted', () => {
    const results = rows
      .filter(([, input]) => !WITHOUT_EXAMPLE.test(messageOf(input)))
      .map(([what, input]) => ({ what, text: pasted(input), answer: messageOf(pasted(input) ?? input) }));
    expect(results.filter(({ answer }) => answer !== 'no mistake')).toEqual([]);
  });
});
