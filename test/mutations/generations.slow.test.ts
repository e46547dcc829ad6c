// Learner.syncWithLeader under each preset, with one row for each generation of releases [SYNC-44..50, ID-12].

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { applyMutations, type DecisionTable } from '../../src/mutations/mutation.ts';
import { presetMutations } from '../../src/mutations/presets.ts';
import { isInReleases } from '../../src/mutations/releases.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { serverCountdowns } from '../../src/view/live/countdowns.ts';

function decisionsOf(preset: string): DecisionTable['zab'] {
  return applyMutations(BUG_FREE_DECISIONS, presetMutations(preset) ?? []).zab;
}

const GENERATIONS = [
  {
    generation: 'Gen2 (ZOOKEEPER-2678): a DIFF is logged after UPTODATE only',
    presets: ['3.4.10', '3.4.14', '3.5.9', '3.6.2'],
    newLeaderPlan: ['snapshot', 'write-current-epoch', 'ack'],
    keepsPendingAfterNewLeader: true,
    appliesSyncedBeforeAck: false,
    clearsDatabaseAfterSnap: false,
    checksCommittedLog: false,
  },
  {
    generation: 'Gen3 (ZOOKEEPER-3911): epoch first, the rest left to the SyncThread',
    presets: ['3.5.10', '3.6.3', '3.7.0', '3.8.0', '3.8.4', '3.9.1'],
    newLeaderPlan: ['snapshot', 'write-current-epoch', 'start-processors', 'enqueue-to-sync', 'ack'],
    keepsPendingAfterNewLeader: false,
    appliesSyncedBeforeAck: false,
    clearsDatabaseAfterSnap: true,
    checksCommittedLog: false,
  },
  {
    generation: 'Gen4 (ZOOKEEPER-4785): all of it on disk, then the epoch, then the ack',
    presets: ['3.8.6', '3.9.2'],
    newLeaderPlan: ['snapshot', 'start-processors', 'append-synced', 'fsync', 'write-current-epoch', 'ack'],
    keepsPendingAfterNewLeader: false,
    appliesSyncedBeforeAck: false,
    clearsDatabaseAfterSnap: true,
    checksCommittedLog: false,
  },
  {
    generation: 'Gen5 (ZOOKEEPER-4394): what is committed, logged and applied; the rest stays queued',
    presets: ['3.9.3'],
    newLeaderPlan: ['snapshot', 'append-synced', 'fsync', 'write-current-epoch', 'ack'],
    keepsPendingAfterNewLeader: true,
    appliesSyncedBeforeAck: true,
    clearsDatabaseAfterSnap: true,
    checksCommittedLog: false,
  },
  {
    generation: 'Gen6 (ZOOKEEPER-4925): as Gen5, and holes are refused',
    presets: ['3.9.4', '3.9.5', 'master', 'fixed'],
    newLeaderPlan: ['snapshot', 'append-synced', 'fsync', 'write-current-epoch', 'ack'],
    keepsPendingAfterNewLeader: true,
    appliesSyncedBeforeAck: true,
    clearsDatabaseAfterSnap: true,
    checksCommittedLog: true,
  },
] as const;

describe.each(GENERATIONS)('$generation', (row) => {
  const {
    presets,
    newLeaderPlan,
    keepsPendingAfterNewLeader,
    appliesSyncedBeforeAck,
    clearsDatabaseAfterSnap,
    checksCommittedLog,
  } = row;
  const expected = {
    newLeaderPlan,
    keepsPendingAfterNewLeader,
    appliesSyncedBeforeAck,
    clearsDatabaseAfterSnap,
    checksCommittedLog,
  };
  test.each(presets)("%s makes this generation's sync decisions", (preset) => {
    const zab = decisionsOf(preset);
    expect(zab).toMatchObject(expected);
    // Every release since 3.4 acknowledges UPTODATE before the server accepts clients.
    expect(zab.upToDatePlan).toEqual(['ack', 'start-processors', 'publish', 'log-pending', 'commit-pending']);
  });
});

/**
 * Gen0 (3.3) is not modeled as a whole. There NEWLEADER belonged to a discovery phase without LEADERINFO and ACKEPOCH,
 * which no decision point can remove. Its bugs are separate mutations (ZOOKEEPER-335, 1282, 962, 1154).
 */
describe('Gen1 (Zab 1.0) takes a snapshot after every sync and reloads the database for every role', () => {
  test.each(['3.4.9', '3.5.2'])('%s makes the Gen1 sync decisions', (release) => {
    const mutations = MUTATIONS.filter(({ versions }) => isInReleases(versions, release));
    const { zab } = applyMutations(BUG_FREE_DECISIONS, mutations);
    expect(zab).toMatchObject({ keepsDatabase: false, syncsSnapshotAfterSnap: false, syncsSnapshotAfterTrunc: false });
    expect((['DIFF', 'TRUNC', 'SNAP'] as const).map(zab.needsSnapshotAfter)).toEqual([true, true, true]);

    // Nothing is left to append, because the snapshot contains every received transaction.
    expect(zab.newLeaderPlan).toEqual(['snapshot', 'append-synced', 'fsync', 'write-current-epoch', 'ack']);
  });
});

test.for([
  ['3.4.9', 1],
  ['3.5.9', 1],
  ['3.5.10', 2],
  ['3.6.2', 1],
  ['3.6.3', 2],
] as const)("in %s, a wait for UPTODATE that's longer than syncLimit ends in epoch %i [LIVE-09]", ([preset, epoch]) => {
  const text = `
ensemble: { servers: 5 }
start: none
script: [delay: { type: NEWLEADER, to: s2, by: 15s }, start: [s1, s2, s3], until: leader elected, wait: 3s]
expect: [s3 has currentEpoch ${epoch}]`;
  expect(runToEnd(openRun(parseScenario(text, 'x.yaml'), { preset })).ok).toBe(true);
});

test.for([
  ['3.6.2', 'joining', 'initLimit'],
  ['3.6.3', 'follower', 'syncLimit'],
] as const)('in %s, a wait for UPTODATE has a %s countdown, and ends with %s', ([preset, kind, limit]) => {
  const text = `
ensemble: { servers: 5 }
start: none
script: [delay: { type: NEWLEADER, to: s2, by: 15s }, start: [s1, s2, s3], wait: 1s, pause: s3, wait: 21s]`;
  const run = openRun(parseScenario(text, 'x.yaml'), { preset });
  const notes: EventNote[] = [];
  const simulation = openSimulation(run, ({ world }) => notes.push(...notesOf(world.record)));
  advanceSimulation(simulation, { until: 8e6 });
  expect(serverCountdowns(run.ensemble, 8e6).find(({ name }) => name === 's1')?.kind).toBe(kind);

  advanceSimulation(simulation);
  expect(notes.find(({ type }) => type === 'left-role')).toMatchObject({ limit: { name: limit } });
});

describe('learner shutdown [SYNC-52, SYNC-59, LIVE-12]', () => {
  const tail = (preset: string): readonly unknown[] => decisionsOf(preset).learnerShutdownPlan.slice(4);

  test("3.4.10 doesn't fast-forward its database (ZOOKEEPER-2845)", () => {
    expect(tail('3.4.10')).toEqual(['drain-sync']);
  });

  test.each(['3.5.10', '3.6.3', '3.7.0', '3.8.0', '3.8.4', '3.9.1', '3.9.2'])(
    '%s leaves the SyncThread alone (ZOOKEEPER-4712)',
    (preset) => {
      expect(tail(preset)).toEqual(['fast-forward']);
    },
  );

  test.each(['3.9.3', '3.9.4', 'master'])('%s drains the SyncThread first', (preset) => {
    expect(tail(preset)).toEqual(['drain-sync', 'fast-forward']);
  });

  test('fixed waits for the CommitProcessor as well', () => {
    expect(tail('fixed')).toEqual(['join-commit', 'drain-sync', 'fast-forward']);
  });
});

describe('a create pipelined behind a setACL [VAL-16]', () => {
  const file = 'scenarios/releases/pending-acl-ignored.yaml';
  const scenario = parseScenario(readFileSync(file, 'utf8'), file);
  const foundOf = (preset: string): string[] =>
    runToEnd(openRun(scenario, { preset, mutations: [] })).expectations.flatMap(({ ok, found }) =>
      ok ? [] : [found ?? ''],
    );

  test.each(['3.4.9', '3.8.0', '3.9.6'])('%s checks it against the old ACL', (preset) => {
    expect(foundOf(preset)).toEqual([]);
  });

  test.each(['3.8.8', '3.10.0', 'fixed'])('%s checks it against the new ACL', (preset) => {
    expect(foundOf(preset)).toEqual(['s1: missing; s2: missing; s3: missing']);
  });
});

describe('an observer that is a round ahead of a voter without a leader (ZOOKEEPER-3534) [ELEC-05]', () => {
  const file = 'scenarios/releases/zookeeper-3534.yaml';
  const scenario = parseScenario(readFileSync(file, 'utf8'), file);
  const eventsOf = (preset: string): number => runToEnd(openRun(scenario, { preset, mutations: [] })).events;

  test.each(['3.4.9', '3.8.0', 'master'])('%s: the two servers exchange notifications nonstop', (preset) => {
    expect(eventsOf(preset)).toBeGreaterThan(5000);
  });

  test("fixed: the two servers don't flood each other with notifications", () => {
    expect(eventsOf('fixed')).toBeLessThan(2000);
  });
});

describe('a leader that stops before UPTODATE (ZOOKEEPER-4785) [SYNC-53]', () => {
  const file = 'scenarios/releases/zookeeper-4785.yaml';
  const scenario = parseScenario(readFileSync(file, 'utf8'), file);
  const loses = (preset: string): boolean[] =>
    ['1', '2', '3'].map(
      (seed) => runToEnd(openRun(scenario, { preset, mutations: [], seed })).violation?.id === 'I-LOSS',
    );

  test.each(['3.4.14', '3.5.9', '3.5.10', '3.6.2', '3.6.3', '3.7.0', '3.8.0', '3.8.4', '3.9.1', '3.9.2'])(
    '%s: what the follower acknowledged is lost, since its memory lacks it',
    (preset) => {
      expect(loses(preset)).toEqual([true, true, true]);
    },
  );

  test.each(['3.9.3', '3.9.4', 'master', 'fixed'])("%s: the follower doesn't lose what it acked", (preset) => {
    expect(loses(preset)).toEqual([false, false, false]);
  });
});
