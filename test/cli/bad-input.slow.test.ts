// Errors in scenarios and on the command line. Each gives exit code 2 and one message: the place, what was found, what
// was expected, and the closest valid name.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { expectAnswers } from '../support/messages.ts';

type Row = readonly [what: string, text: string];

const script = (line: string): string => `name: x\nclients: [alice]\nscript:\n  - ${line}\n`;

const keys: Row[] = [
  ['an unknown key', 'name: x\nensmble: {}\n'],
  ['an unknown key inside', 'name: x\nensemble:\n  server: 3\n'],
  ['an unknown key in a list', 'name: x\nensemble:\n  servers:\n  - {nam: a}\n'],
  ['an unknown key of a verb', script('drop: {type: ACK, form: s1}')],
  ['an unknown kind of expectation', 'name: x\nexpect:\n- violate: I-LOSS\n'],
  ['an unknown verb', script('wiat: 1s')],
  ['a key twice', 'name: x\nname: y\n'],
];

const types: Row[] = [
  ['a text for a map', 'name: x\nensemble: 3\n'],
  ['a list for a text', 'name: [x]\n'],
  ['a map for a text or a list', script('kill: {a: b}')],
  ['a text for a list', 'name: x\nclients: alice\n'],
  ['a text for a number', 'name: x\nensemble: {servers: many}\n'],
  ['a number too large', 'name: x\nensemble: {servers: 100}\n'],
  ['a word that is not on the list', 'name: x\nmode: fin\n'],
  ['a seed that is empty', 'name: x\nseed:\n'],
  ['two verbs', script('kill: s1\n    start: s1')],
];

const times: Row[] = [
  ['a time without a unit', 'name: x\nuntil: 5\n'],
  ['a time before the start', script('wait: -1s')],
  ['a time beyond the end', 'name: x\nuntil: 9999999h\n'],
  ['a word for a time', script('kill: s1\n    at: noon')],
  ['a range that falls', 'name: x\nnetwork: {latency: 2ms..1ms}\n'],
];

const names: Row[] = [
  ['an unknown server', script('kill: s9')],
  ['an unknown server in a condition', script('until: s4 is LEADING')],
  ['an unknown server of a client', 'name: x\nclients: [{name: a, servers: s7}]\n'],
  ['an unknown client', script('move: {client: alcie, to: s2}')],
  ['an unknown mutation', 'name: x\nmutations: [no-such-bug]\n'],
  ['an unknown preset', 'name: x\npreset: fixde\n'],
  ['an unknown property', 'name: x\nexpect:\n- violates: I-LOS\n'],
  ['two servers of one name', 'name: x\nensemble: {servers: [{name: a}, {name: a}]}\n'],
  ['two servers of one sid', 'name: x\nensemble: {servers: [{name: a}, {name: b, sid: 1}]}\n'],
  ['two clients of one name', 'name: x\nclients: [bob, bob]\n'],
  ['a client named as a server', 'name: x\nclients: [s1]\n'],
];

const sentences: Row[] = [
  ['a path without a slash', script('alice: create a b')],
  ['an unknown operation', script('alice: craete /a b')],
  ['an operation cut short', script('alice: get')],
  ['a condition that is none', 'name: x\nexpect:\n- s1 leads\n'],
  ['a state that is none', 'name: x\nexpect:\n- s1 is LEDING\n'],
  ['a zxid that is none', script('drop: {zxid: abc}')],
];

const documents: Row[] = [
  ['nothing', ''],
  ['only a text', 'hello'],
  ['what is not YAML', 'name: "x\n'],
  ['a tab', '\tname: x\n'],
  ['two documents', 'name: x\n---\nname: y\n'],
  ['an anchor that holds itself', 'name: &a [*a]\n'],
  ['an alias of nothing', 'name: x\nabout: *b\n'],
];

test('an invalid scenario exits with 2 and says where the error is and what was expected', async () => {
  const answers = [];
  for (const [what, input] of [...keys, ...types, ...times, ...names, ...sentences, ...documents]) {
    const { code, out, err } = await zablab(['run', '-'], { stdin: input });
    expect({ what, code, out }).toEqual({ what, code: 2, out: '' });
    expect(err).toMatch(/^zablab: <stdin>:\d+:\d+: ./);
    answers.push({ what, input, answer: err });
  }
  await expectAnswers('cli/bad-input.txt', answers);
});

/** Invalid command lines, without the leading `zablab`. `''` is an empty word. */
const REFUSED = `
run - --preset fixde
run - --bug nonne
run - --bug ZOOKEEPER-3911 --bug ZOOKEEPER-4646
run - --until 5
run - --mode fin
run - --level stroy
run - --seed ''
run - --trace no/such/folder
run none.yaml
run failures/leader-crush
run leader-crash
run src
run http://127.0.0.1/#seed=3
run http://127.0.0.1/#s=failures/leader-crash&do=a2lsbA
run http://127.0.0.1/#s=no/such
run http://127.0.0.1/#s=../package
run http://127.0.0.1/#t=***
run http://127.0.0.1/#t=_____w
run http://127.0.0.1/#s=failures/leader-crash&until=never
replay src
replay -
list mutation
explain failures/leader-crash
shrink - --out /no/such/folder/x.yaml
explore - --out /no/such/folder/x.yaml
explore models/one-write --power-losses many
explore models/one-write --order best
explore models/one-write --budget soon
report bugs/zookeeper-4643 --out /dev/null/x
hunt --seeds 9..2
hunt --shard 3/2
hunt --strategy ptc
hunt --jobs 0
hunt --bug ZOOKEEPER-1
hunt --budget 60
hunt --invariant I-LOS
hunt --preset 3.6.2 --bug ZOOKEEPER-4646
hunt bugs/zookeeper-4646 --preset 3.6.2
hunt --bug ZOOKEEPER-4508
hunt --bug 4643
hunt --seeds 1..10 --shard 2/2
hunt --out package.json
hunt --junit /no/such/folder/junit.xml
hunt --merge one --seeds 1..9
hunt bugs/zookeeper-2845 --merge one
releases 3.8
releases fixed
bench hunts
bench simulator --markdown
bench --cpu-limit 1s
bench --runs 5
bench all-bugs --runs 0
serve --control-port 0 --port x
serve --control-port 0 --preset newest
serve --control-port 0 -Dzookeeper.sessionRequireClientSASLAuth=true
serve --control-port 0 no-such.cfg
serve --control-port 0 --record /no/such/folder/file
fault --control http://127.0.0.1:1
lab start vots
lab start vote x --secret winter
lab start find x --bugs docs
lab start find x --secret winter --bugs docs
lab grade nowhere
lab grade docs
lab grade docs --runs 0
`;

test('an invalid command line exits with 2 and says what was found and what was expected', async () => {
  const answers = [];
  for (const line of REFUSED.trim().split('\n')) {
    const argv = line.split(' ').map((word) => (word === "''" ? '' : word));
    const { code, out, err } = await zablab(argv, { stdin: 'name: x\n' });
    expect({ line, code, out }).toEqual({ line, code: 2, out: '' });
    // The manual's files come and go.
    answers.push({ what: `zablab ${line}`, answer: err.replace(/(?<=no submissions found \(found )[^)]*/, '…') });
  }
  await expectAnswers('cli/refused.txt', answers);
});

test('run exits with 2 and says why when a file is binary, not UTF-8, or too large', async () => {
  const file = join(newFolder(), 'x.yaml');
  const contents: readonly (readonly [what: string, content: Uint8Array | string])[] = [
    ['a binary file', new Uint8Array([0x7f, 0x45, 0x4c, 0x46, 0, 1])],
    ['bytes that are not UTF-8', new Uint8Array([0x6e, 0xff, 0xfe])],
    ['a file of five million bytes', ' '.repeat(5_000_000)],
    ['a file of two million characters', ' '.repeat(2_000_000)],
  ];

  const answers = [];
  for (const [what, content] of contents) {
    writeFileSync(file, content);
    const { code, out, err } = await zablab(['run', file]);
    expect({ what, code, out }).toEqual({ what, code: 2, out: '' });
    answers.push({ what, answer: err.replace(file, 'FILE') });
  }

  await expectAnswers('cli/no-scenario.txt', answers);
});
