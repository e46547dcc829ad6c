// Runs say where a real release would behave differently.

import { expect, test } from 'vitest';
import { resolveLinkedName } from '../../src/scenario/former/linked-texts.ts';
import { zablab } from '../support/command-line.ts';
import { runText } from '../support/run-text.ts';

const VANISH = ['kill: s3', 'wait: 1ms', 'isolate: s3'];

test.each([
  ['3.4.14', VANISH, 1],
  ['3.5.7', VANISH, 1],
  ['3.6.0', VANISH, 1],
  ['3.5.7', ['kill: s3'], 0],
  ['3.5.8', VANISH, 0],
  ['3.6.1', VANISH, 0],
  ['fixed', VANISH, 0],
])('on %s, %j gives %i warnings about a silent host', (preset, faults, count) => {
  const { warnings } = runText(`preset: ${preset}\ntiming: realistic`, [
    'until: all serving',
    'wait: 3s',
    ...faults,
    'wait: 15s',
  ]).result;
  expect(warnings.filter(({ text }) => text.includes('ZOOKEEPER-3756'))).toHaveLength(count);
});

test.each([
  ['a demonstration', 'mutations: ZOOKEEPER-4643\nexpect: [violates: I-LOSS]'],
  ['a counterexample', 'traceHash: "0123456789abcdef"'],
])('%s keeps only the warning about a step that a real server refuses', (_, staging) => {
  const head = `ensemble: { servers: 4, reconfigEnabled: true, skipACL: true }\nclients: [{ name: admin, servers: s4 }]\n${staging}`;
  const script = [
    'until: all serving',
    'admin: get /missing',
    'admin: reconfig -remove 1',
    'wait: 2s',
    'restart: s1',
    'wait: 1s',
  ];

  const { warnings } = runText(head, script, { mutations: [] }).result;
  expect(warnings).toMatchObject([{ kind: 'not-modeled', text: expect.stringContaining('not in the peer list') }]);
});

test('a client that gives up names its releases, although a cut-off leader has proposed and applied its expiry', async () => {
  const stdin = `name: Isolated
clients: [{ name: bob, servers: s3, timeout: 6s }]
ensemble: { tickTime: 500ms, syncLimit: 14 }
script: [until: bob is connected, partition: [[s3], [bob], [s1, s2]], wait: 9s]`;
  expect((await zablab(['run', '-'], { stdin })).out).toMatch(
    /s3 +proposes to expire[^]*s3 +steps down[^]*bob +gives up.*\n.*4\/3 of the timeout[^]*3\.9\.3/,
  );
});

test.each(['3.6.3', '3.9.5'])('the scenario about read-only mode serves its reader on %s', async (preset) => {
  const { expectations } = JSON.parse(
    (await zablab(['run', 'services/read-only-mode', '--preset', preset, '--json'])).out,
  );
  expect(expectations).toContainEqual(
    expect.objectContaining({ text: expect.stringContaining('rita: get /menu'), ok: true }),
  );
});

test.each(['bugs/epoch-by-old-voters', 'bugs/trunc-snapshot-not-fsynced', 'services/read-only-mode'])(
  'an old link to %s opens its old text',
  (id) => {
    expect(['0.10.0', '0.11.0'].map((version) => resolveLinkedName(id, version))).toEqual([
      `earlier/${id.split('/')[1]}`,
      id,
    ]);
  },
);
