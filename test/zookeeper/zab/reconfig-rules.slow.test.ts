// The rules of `fixed` for reconfiguration and cleanup, and the saved runs from before it had them.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../../src/actions/note.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { readFragment } from '../../../src/scenario/share/fragment.ts';
import { withLinkedVersion } from '../../../src/scenario/share/linked-version.ts';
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
  const { traceHash, properties } = runToEnd(run, ({ world: { record } }) => {
    notes.push(...notesOf(record));
    if (record.effect?.type === 'exit') exits.push(record.effect.reason);
  });

  return {
    traceHash,
    violated: properties.filter(({ status }) => status === 'violated').map(({ id }) => id),
    notes,
    exits,
  };
}

test.for([
  ['new-voters-0.9.0.yaml', 'I-LOSS'],
  ['new-voters-0.9.0.ndjson', 'I-LOSS'],
  ['joiner-election-0.9.0.yaml', 'I-STUCK'],
  ['container-cleanup-0.9.0.yaml', 'I-REF'],
  ['overlapping-reconfigs-0.9.0.yaml', 'I-SPEC'],
] as const)('%s replays as it ran, and violates %s only because of its version', ([name, property]) => {
  const text = kept(name);
  const { traceHash, violated } = play(text);
  expect(text).toContain(traceHash);
  expect(violated).toContain(property);
  expect(play(text.replace('0.9.0', '0.10.0')).violated).toEqual([]);
});

test.for(['container-cleanup', 'pending-voter'])('the link %s from 0.9 replays as it ran', async (name) => {
  const { link } = (await readFragment(kept(`${name}-0.9.0.fragment`).trim()))!;
  const text = 'text' in link.scenario ? link.scenario.text : '';
  expect(play(text).traceHash).toBe(link.hash);
  expect(play(text.replace('traceVersion: 0.9.0', '')).traceHash).not.toBe(link.hash);
});

const PROMOTED_BY_HAND = `name: An observer becomes a voter by a rolling restart
ensemble: { servers: 3, observers: 1 }
script:
  - until: all serving
  - restart: { server: "s1, s2, s3", voters: "s1, s2, s3, s4" }
  - wait: 5s
  - kill: s1, s2, s3
  - wait: 3s
  - start: s1, s2, s3
  - wait: 5s
`;

test('a link from 0.9 that edits the members by hand replays as it ran', async () => {
  const hash = '18638b4098b0a47d';
  const link = {
    scenario: { text: PROMOTED_BY_HAND },
    choices: {},
    clicks: [],
    engine: '0.9.0',
    event: null,
    hash,
    marks: [],
    lesson: null,
  };
  expect(play(await withLinkedVersion(PROMOTED_BY_HAND, link)).traceHash).toBe(hash);
  expect(play(PROMOTED_BY_HAND).traceHash).not.toBe(hash);
});

test('a leader steps down instead of committing a write without the old voters', () => {
  const { notes } = play(kept('new-voters-0.9.0.yaml').replace('0.9.0', '0.10.0'));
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
    const proposesWhileSaving = (source: string): boolean => {
      const run = openRun(parseScenario(source, 'run'), { preset });
      let isSaving = false;
      let proposes = false;
      runToEnd(run, ({ world: { record } }) => {
        const types = notesOf(record).map(({ type }) => type);
        proposes ||= isSaving && types.includes('broadcast');
        isSaving = types.includes('reconfig-committed') || (isSaving && record.effect?.type !== 'rename');
      });

      return proposes;
    };
    expect([proposesWhileSaving(text), proposesWhileSaving(`${text}traceVersion: 0.12.0`)]).toEqual([false, true]);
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
  const listLastSteps = (text: string): string[] => {
    const { notes } = play(text);
    const sync = notes.slice(notes.findLastIndex(({ type }) => type === 'sync-plan'));
    return sync
      .map(({ type }) => type)
      .filter((type) => ['config-seen', 'snapshot-done', 'current-epoch'].includes(type));
  };
  expect(listLastSteps(ABANDONED_CONFIG)).toEqual(['snapshot-done', 'config-seen', 'current-epoch']);
  expect(listLastSteps(`${ABANDONED_CONFIG}traceVersion: 0.12.0`)).toEqual([
    'config-seen',
    'snapshot-done',
    'current-epoch',
  ]);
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
