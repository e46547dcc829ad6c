// The rules of `fixed` for reconfiguration and cleanup.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../../src/actions/note.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { parseScenarioOrRecording } from '../../../src/simulation/recording-run.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../../src/simulation/run-scenario.ts';
import { zablab } from '../../support/command-line.ts';

const kept = (name: string): string => readFileSync(`test/kept/${name}`, 'utf8');

function play(text: string, options: RunOptions = {}) {
  const notes: EventNote[] = [];
  const exits: string[] = [];
  const saved = parseScenarioOrRecording(text, 'run');
  const run = openRun(saved.scenario, { ...saved.options, ...options });
  const { properties } = runToEnd(run, ({ world: { record } }) => {
    notes.push(...notesOf(record));
    if (record.effect?.type === 'exit') exits.push(record.effect.reason);
  });

  return {
    violated: properties.filter(({ status }) => status === 'violated').map(({ id }) => id),
    notes,
    exits,
  };
}

test.for([
  'new-voters-0.9.0.yaml',
  'new-voters-0.9.0.ndjson',
  'joiner-election-0.9.0.yaml',
  'container-cleanup-0.9.0.yaml',
  'overlapping-reconfigs-0.9.0.yaml',
])('%s violates nothing', (name) => {
  expect(play(kept(name)).violated).toEqual([]);
});

test('a leader steps down instead of committing a write without the old voters', () => {
  const { notes } = play(kept('new-voters-0.9.0.yaml'));
  expect(notes).toContainEqual(expect.objectContaining({ type: 'left-role', role: 'LEADING', why: 'no-old-quorum' }));
});

test("a leader says so if it steps down because a reconfiguration needs an observer's ack", () => {
  const { notes } = play(readFileSync('test/zookeeper/zab/broken-premises/observer-counts-as-synced.yaml', 'utf8'));
  expect(notes.find(({ type }) => type === 'left-role')).toMatchObject({ role: 'LEADING', why: 'needs-observer' });
});

const UNSAVED_CONFIG = `
name: A server can't save a configuration
ensemble: { reconfigEnabled: true, skipACL: true }
clients: [{ name: alice, servers: s2 }]
script:
  - until: all serving
  - add: s4
  - until: all serving
  - until: alice is connected
  - { hold: { type: HELD }, for: 100ms }
  - { alice: reconfig -add server.4=s4:2888:3888;2181, async: true }
  - wait: 50ms
  - disk: { server: SERVER, fail: OPERATION }
  - wait: 200ms
`;

/** Holding the request makes the proposal's file fail, and holding the acks makes the committed one fail. */
const failSave = (held: string, server: string, operation: string): string =>
  UNSAVED_CONFIG.replaceAll('HELD', held).replace('SERVER', server).replace('OPERATION', operation);

test.for(['REQUEST', 'ACK'].flatMap((held) => ['s1', 's3', 's4'].map((server) => [held, server] as const)))(
  "after %s, %s exits if it can't save the configuration, unless it's a release",
  ([held, server]) => {
    const exits = (operation: string, preset: string): boolean =>
      play(failSave(held, server, operation), { preset }).exits.includes('config-not-saved');
    expect(['create', 'append', 'fsync', 'rename'].filter((operation) => !exits(operation, 'fixed'))).toEqual([]);
    expect(exits('rename', 'master')).toBe(false);
  },
);

test('the narration says why that server exits', async () => {
  const { out } = await zablab(['run', '-'], { stdin: failSave('ACK', 's4', 'rename') });
  expect(out).toMatch(/s4 +exits because it can't save a new configuration/);
});

test.for(['fixed', '3.5.5', 'master'])(
  '%s proposes nothing between committing a configuration and announcing it',
  (preset) => {
    const text = readFileSync('test/zookeeper/zab/broken-premises/write-during-activation.yaml', 'utf8');
    const run = openRun(parseScenario(text, 'run'), { preset });
    let isSaving = false;
    let proposes = false;
    runToEnd(run, ({ world: { record } }) => {
      const types = notesOf(record).map(({ type }) => type);
      proposes ||= isSaving && types.includes('broadcast');
      isSaving = types.includes('reconfig-committed') || (isSaving && record.effect?.type !== 'rename');
    });

    expect(proposes).toBe(false);
  },
);

const ABANDONED_CONFIG = `
name: The next leader lacks a reconfiguration that s3 has logged
ensemble: { reconfigEnabled: true, skipACL: true }
clients: [{ name: alice, servers: s3 }]
script:
  - until: all serving
  - alice: create /a
  - isolate: s3, alice
  - { alice: reconfig -remove 1, async: true }
  - wait: 50ms
  - kill: all
  - heal:
  - start: s1, s2
  - until: s1, s2 serving
  - start: s3
  - until: s3 serving
`;

test('a learner forgets an abandoned configuration only after it has saved the new history, and before it saves the epoch', () => {
  const types = play(ABANDONED_CONFIG).notes.map(({ type }) => type);
  const steps = ['snapshot-done', 'config-seen', 'current-epoch'];
  expect(types.slice(types.lastIndexOf('sync-plan')).filter((type) => steps.includes(type))).toEqual(steps);
});

test.for([
  ['fixed', 'create /b keep', true],
  ['fixed', 'create -t 60000 /b keep', true],
  ['3.5.2', 'create /b keep', true],
  ['3.5.3', 'create /b keep', false],
  ['master', 'create -t 60000 /b keep', false],
] as const)('on %s, whether a cleanup spares the replacement "%s" is %s', ([preset, command, isSpared]) => {
  const text = readFileSync('scenarios/bugs/cleanup-deletes-replacement.yaml', 'utf8')
    .replace('create /b keep', command)
    .replace('ensemble: { ', 'ensemble: { extendedTypesEnabled: true, ');
  expect(play(text, { preset, mutations: [] }).violated).toEqual(isSpared ? [] : ['I-REF']);
});
