// Comparison of two runs: the worker's part, without a browser.

import { expect, test } from 'vitest';
import { findDecisiveEvent } from '../../src/explain/divergence/decisive-difference.ts';
import { withSimpleTiming } from '../../src/scenario/timing.ts';
import { impactText } from '../../web/text/fault-result.ts';
import {
  branchInfo,
  clicksOf,
  describeLine,
  chooseBranch,
  deleteBranch,
  renameBranch,
} from '../../web/worker/branches.ts';
import { compareWith } from '../../web/worker/compare.ts';
import { runAgain } from '../../web/worker/counterpart.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { restoreSession } from '../../web/worker/restore-branches.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { sampleOf } from '../support/sample.ts';
import { openLive, playTo } from './live-run.ts';
import { NOTHING, scenarioText, sessionAt } from './moment.ts';
import { playFaults, randomFaults } from './random-faults.ts';

test("two branches are identical until the user's action, which is their first difference", () => {
  const session = sessionAt('failures/leader-crash', 900);
  moveTo(session, { event: 450 });
  performClick(session, '{"kill":"s1"}', 0);
  moveTo(session, { time: 3_000_000 });
  const viewModel = compareWith(session, { branch: 0, since: null })!;
  expect(viewModel.first).toMatchObject({ event: 451, mine: { text: expect.stringContaining('s1 is killed') } });
  expect(viewModel.first!.theirs).toBeNull();
  expect(viewModel.narration.some(({ mine, theirs }) => mine !== null && theirs === null)).toBe(true);
  expect(viewModel.narration.some(({ mine, theirs }) => mine === null && theirs !== null)).toBe(true);
  expect(viewModel.fields).toContainEqual(expect.objectContaining({ server: 's1', field: 'state', mine: 'down' }));
  expect(viewModel.fields).toContainEqual(expect.objectContaining({ server: 's1', field: 'digest', mine: '–' }));
  expect(viewModel.stage.servers.map(({ role }) => role)).toContain('leading');
  expect(viewModel.broken).toEqual({ mine: null, theirs: null });
  expect(viewModel.headline).toMatchObject({
    event: 451,
    question: expect.stringMatching(/s1 .* 0\.446 s\?$/),
    mine: 'With it',
  });

  expect(viewModel.followed).toContainEqual(
    expect.objectContaining({
      subject: 's1',
      mine: expect.stringContaining('killed'),
      theirs: expect.stringContaining('leader'),
    }),
  );

  chooseBranch(session, 0);
  expect(compareWith(session, { branch: 1, since: null })!.first!.event).toBe(451);
});

test('a comparison says which run passes its script, and its result covers the whole time', () => {
  const script = '[{ until: all serving }, { alice: create /a 1 }, { wait: 3s }, { alice: set /a 2 }, { wait: 2s }]';
  const text = `name: Two\nclients: [{ name: alice, servers: s3 }]\nscript: ${script}\nexpect: [s1 serving]`;
  const session = playTo(openSession({ text, file: 'two.yaml', event: 0 }), 7);
  moveTo(session, { jumpTo: 2e6 });
  performClick(session, 'kill: s1', 2e6);
  const { scripts, costs } = compareWith(session, { branch: 0, since: null })!;

  expect(scripts).toEqual({ mine: { isOk: false, failed: 's1 serving' }, theirs: { isOk: true, failed: null } });
  expect(impactText(costs!.mine.result!).join('')).toBe('Writes weren’t interrupted.');
  expect(costs!.theirs.result).toBeNull();
});

test("comparing runs a copy of a shorter branch up to the cursor's time", () => {
  const session = sessionAt('failures/leader-crash', 500);
  moveTo(session, { event: 350 });
  performClick(session, '{"power-loss":"s2"}', 0);
  moveTo(session, { time: 3_000_000 });
  const before = frameAt(session, NOTHING);
  const { behind, events } = compareWith(session, { branch: 0, since: null })!;
  expect(behind).toBeNull();
  expect(events.theirs).toBeGreaterThan(500);
  expect(frameAt(session, NOTHING)).toEqual(before);
  expect(branchInfo(session).branches[0]!.events).toBe(500);
});

test('two runs that differ only in length have no first difference', () => {
  const session = sessionAt('failures/leader-crash', 500);
  runAgain(session, { seed: null, overrides: {} }, () => {});
  moveTo(session, { event: 900 });
  moveTo(session, { event: 600 });
  expect(compareWith(session, { branch: 1, since: null })).toMatchObject({ first: null, behind: null });
  chooseBranch(session, 1);
  expect(compareWith(session, { branch: 0, since: null })).toMatchObject({ first: null });
});

test('a run with another seed diverges early, but a rerun with the same seed and clicks never does', () => {
  const session = sessionAt('failures/leader-crash', 500);
  performClick(session, '{"kill":"s1"}', 0);
  moveTo(session, { time: 2_000_000 });
  const before = frameAt(session, NOTHING);
  runAgain(session, { seed: null, overrides: {} }, () => {});
  runAgain(session, { seed: '77', overrides: {} }, () => {});
  expect(frameAt(session, NOTHING)).toEqual(before);
  expect(branchInfo(session).branches.map(({ seed, parent }) => [seed, parent])).toEqual([
    ['1', -1],
    ['1', -1],
    ['77', -1],
  ]);

  expect(compareWith(session, { branch: 1, since: null })).toMatchObject({ first: null, narration: [], fields: [] });
  expect(compareWith(session, { branch: 2, since: null })!.first!.event).toBeLessThan(100);
});

test('runs with and without a mutation are identical until the bug takes effect', () => {
  const session = sessionAt('bugs/ack-before-fsync', 700);
  runAgain(session, { seed: null, overrides: { mutations: [] } }, () => {});
  const { first } = compareWith(session, { branch: 1, since: null })!;
  expect(first!.event).toBeGreaterThan(1);
  chooseBranch(session, 1);
  moveTo(session, { time: 60_000_000 });
  expect(frameAt(session, NOTHING).invariants.light).toBe('held');
});

test.for([
  ['commit-with-minority', 'Can s3 commit 1.1 with one ack?', 'Yes', 'No'],
  [
    'zookeeper-1419',
    's1 is voting for itself (epoch 2, 1.2). Does a vote for s3 (epoch 1, 1.2) beat that?',
    'Yes',
    'No',
  ],
  ['zookeeper-1156', 's3 should keep 3 records when it truncates its log. How many does it keep?', '2', '3'],
  ['zookeeper-2845', 's3 stops leading. Does it first replay the rest of its log?', 'No', 'Yes'],
  ['herd-lock', 'alice is waiting for its turn. What does it watch?', "The parent's children", 'Only its predecessor'],
] as const)('%s diverges from its fix at the decision: %s', { tags: ['release'] }, ([bug, question, mine, theirs]) => {
  const session = sessionAt(`bugs/${bug}`, 0);
  moveTo(session, { end: true });
  runAgain(session, { seed: null, overrides: { mutations: [] } }, () => {});
  const { headline, broken } = compareWith(session, { branch: 1, since: null })!;
  expect(headline).toMatchObject({ question, mine, theirs });
  expect(broken.mine).not.toBeNull();
  expect(broken.theirs).toBeNull();
  chooseBranch(session, 1);
  const back = compareWith(session, { branch: 0, since: null })!;
  expect(back.headline).toMatchObject({ event: headline!.event, mine: theirs, theirs: mine });
});

test('a comparison lists the consequences by subject and omits what both runs share', () => {
  const session = sessionAt('bugs/zookeeper-2845', 0);
  moveTo(session, { end: true });
  runAgain(session, { seed: null, overrides: { mutations: [] } }, () => {});
  const { headline, followed } = compareWith(session, { branch: 1, since: null })!;
  const row = followed.find(({ subject }) => subject === 's2')!;
  expect(row).toMatchObject({ mine: expect.stringContaining('DIFF'), theirs: expect.stringContaining('TRUNC') });
  expect(row.event).toBeGreaterThan(headline!.event);
  expect(followed.map(({ event }) => event)).toEqual(followed.map(({ event }) => event).toSorted((a, b) => a - b));
  expect(followed.every(({ mine, theirs }) => mine !== theirs)).toBe(true);
});

test('a run can switch to the fix at the decisive event and shares the buggy history until then', () => {
  const session = sessionAt('bugs/zookeeper-4643', 0);
  moveTo(session, { end: true });
  runAgain(session, { seed: null, overrides: { mutations: [] } }, () => {});
  const first = compareWith(session, { branch: 1, since: null })!;
  expect(first.headline!.question).toMatch(/^s2 .*\?$/);
  const since = findDecisiveEvent(activeBranch(session).run.scenario)!;
  const decisive = compareWith(session, { branch: 1, since })!;
  expect(decisive.headline).toMatchObject({ question: expect.stringMatching(/^s1 .*\?$/), mine: 'The new epoch' });
  expect(decisive.headline!.event).toBeGreaterThanOrEqual(since);
  expect([decisive.broken.mine?.property, decisive.broken.theirs]).toEqual(['I-LOSS', null]);
  moveTo(session, { event: since - 1 });
  expect(compareWith(session, { branch: 1, since })!).toMatchObject({
    fields: [],
    events: { mine: since - 1, theirs: since - 1 },
  });

  moveTo(session, { event: since + 30 });
  expect(compareWith(session, { branch: 1, since })!.fields).toContainEqual(
    expect.objectContaining({ server: 's1', field: 'currentEpoch', mine: '2', theirs: '1' }),
  );

  // An action in the shown run also applies to the other run.
  moveTo(session, { end: true });
  performClick(session, '{"kill":"s3"}', 0);
  expect(compareWith(session, { branch: 1, since })!.stage.servers.find(({ name }) => name === 's3')!.role).toBe(
    'down',
  );

  expect(branchInfo(session).branches).toHaveLength(2);
});

test('moving to the decisive event replays the fixed run from the buggy history', () => {
  const session = sessionAt('bugs/commit-with-minority', 0);
  moveTo(session, { end: true });
  runAgain(session, { seed: null, overrides: { mutations: [] } }, () => {});
  const since = findDecisiveEvent(activeBranch(session).run.scenario)!;
  moveTo(session, { event: since });
  expect(compareWith(session, { branch: 1, since })!.fields).toEqual([]);
});

test('an unknown mutation is rejected and changes nothing', () => {
  const session = sessionAt('basics/first-steps', 100);
  expect(() => runAgain(session, { seed: null, overrides: { mutations: ['no-such'] } }, () => {})).toThrow(/no-such/);
  expect(branchInfo(session).branches).toHaveLength(1);
});

test("deleting a branch moves its children to its parent and keeps names, and the first branch can't be deleted", () => {
  const session = sessionAt('failures/leader-crash', 900);
  moveTo(session, { event: 450 });
  performClick(session, '{"kill":"s1"}', 0);
  moveTo(session, { time: 2_000_000 });
  moveTo(session, { event: 500 });
  performClick(session, '{"kill":"s2"}', 0);
  const { hash } = frameAt(session, NOTHING).cursor;
  renameBranch(session, 2, ' both dead ');
  deleteBranch(session, 1);
  deleteBranch(session, 0);
  expect(branchInfo(session)).toMatchObject({
    active: 1,
    branches: [{ id: 0 }, { id: 2, name: 'both dead', parent: 0, from: 450 }],
  });

  expect(frameAt(session, NOTHING).cursor.hash).toBe(hash);
  deleteBranch(session, 1);
  expect(branchInfo(session)).toMatchObject({ active: 0 });
  expect(frameAt(session, NOTHING).cursor.event).toBe(450);
});

test.each(sampleOf([1, 2, 3], 1))(
  'two branches are compared at the same time and with the same later actions (seed %i)',
  (seed) => {
    const plan = randomFaults(seed);
    const session = playFaults(plan);
    const kill = { at: 1_700_000, line: '{"kill":"s1"}' };
    moveTo(session, { event: 1 });
    moveTo(session, { time: kill.at });
    performClick(session, kill.line, kill.at);
    const before = branchInfo(session);
    const target = { branch: 0, since: null, keepsActions: false };
    let viewModel = compareWith(session, target)!;
    while (viewModel.behind !== null) viewModel = compareWith(session, target)!;
    expect(branchInfo(session)).toEqual(before);
    const main = session.branches[0]!;
    const planned = clicksOf(main).slice(-plan.faults.length);
    expect(viewModel.borrowed).toEqual({ mine: planned.map((click) => describeLine(main, click)), theirs: [] });
    expect(planned.map(({ line }) => line)).toEqual(plan.faults.map(({ line }) => line));

    // Each side must match a run that was played by hand with these actions.
    const sides = { mine: playFaults({ ...plan, faults: [kill, ...plan.faults] }), theirs: playFaults(plan) };
    for (const side of ['mine', 'theirs'] as const) {
      const later = activeBranch(sides[side]).eventLog.entries.filter(
        ({ at }) => at >= kill.at && at <= viewModel.until,
      );
      const listed = viewModel.narration.flatMap((pair) => pair[side]?.at ?? []);
      expect(listed).toEqual(later.slice(0, listed.length).map(({ at }) => at));
      const names = activeBranch(sides[side]).simulation.ensemble.world.nodes.map(({ name }) => name);
      const silent = viewModel.followed
        .filter((row) => row[side] === '' && row.subject !== 's1')
        .map(({ subject }) => subject);
      const lastAt = (name: string): number => later.findLast(({ node }) => names[node] === name)?.at ?? 0;
      expect(
        silent.filter((name) => lastAt(name) > viewModel.followed.find(({ subject }) => subject === name)!.at),
      ).toEqual([]);
    }

    expect(viewModel.narration.filter(({ mine }) => mine !== null).length).toBeGreaterThan(2);
    expect(compareWith(session, { branch: 0, since: null, keepsActions: true })!.borrowed).toEqual({
      mine: [],
      theirs: [],
    });
  },
);

test('saved branches are restored with their names, parents, seeds, and events', () => {
  const session = sessionAt('failures/leader-crash', 900);
  const actAt = (event: number, line: string): void => {
    moveTo(session, { event });
    performClick(session, line, 0);
    moveTo(session, { time: session.time + 2_000_000 });
  };

  actAt(900, '{"pause":"s2"}');
  actAt(450, '{"kill":"s1"}');
  actAt(600, '{"cut":"s2 <> s3"}');
  renameBranch(session, 1, 'kill');
  runAgain(session, { seed: '7', overrides: {} }, () => {});
  chooseBranch(session, 3, 500);
  actAt(500, '{"start":"s1"}');
  chooseBranch(session, 2, 650);
  const saved = branchInfo(session);
  const restored = restoreSession(
    { text: withSimpleTiming(scenarioText('failures/leader-crash')), file: 'saved.yaml', event: 650 },
    saved,
    () => {},
  );

  expect(branchInfo(restored)).toEqual(saved);
  expect(frameAt(restored, NOTHING).cursor.hash).toBe(frameAt(session, NOTHING).cursor.hash);
  const hashes = ({ branches }: Session): unknown[] => branches.map(({ simulation }) => simulation.ensemble.world.hash);
  expect(hashes(restored)).toEqual(hashes(session));
});

test('branches with a fault each are compared as they are, by the figures of their own cards', () => {
  const session = playTo(playTo(playTo(openLive(), 8.5, { kill: 'leader' }), 14, { start: 's3' }), 26);
  moveTo(session, { jumpTo: 6e6 });
  performClick(session, '{"partition":[["leader"]]}', 6e6);
  playTo(session, 26);
  const [killed, isolated] = session.branches.map(({ eventLog }) => eventLog.live.faults.results.at(-1)!);

  const { headline, laterActions, myStage, costs, followed } = compareWith(session, { branch: 0, since: null })!;
  expect([headline!.question, laterActions, myStage]).toEqual(['“isolate s3” versus “kill s3”', 'kept', null]);
  const figures = [isolated!, killed!].map(({ impact, downtime, parts }) => ({ impact, downtime, parts }));
  expect([costs!.mine.result, costs!.theirs.result]).toMatchObject(figures);
  const { failed, unknown } = frameAt(session, NOTHING).live.score;
  expect(costs!.mine).toMatchObject({ result: { writes: { failed, unknown } }, leader: isolated!.end.leader });
  expect(followed.find(({ subject }) => subject === 'alice')!.mine).toMatch(
    /^\d requests → CONNECTIONLOSS \(outcome unknown\); is disconnected/,
  );
});

test("with a fault in only one branch, the other's later actions are copied, and a shared card isn't counted", () => {
  const session = playTo(playTo(playTo(openLive(), 2, { restart: 's1' }), 14, { alice: 'create /late' }), 15);
  moveTo(session, { jumpTo: 12e6 });
  performClick(session, '{"kill":"leader"}', 12e6);

  const { laterActions, costs } = compareWith(session, { branch: 0, since: null })!;
  expect(laterActions).toBe('copied');
  expect(costs).toMatchObject({
    mine: { result: { faults: [{ verb: 'kill' }] } },
    theirs: { result: null, leader: 's3' },
  });
});

const LOGS = { branch: 0, since: null, logs: { width: 300, cuts: [], pinned: [], limit: 1000 } };

test("each run's logs begin at their last common commit, and a run that kept its leader has no discarded record", () => {
  const session = playTo(playTo(openLive(), 3, { kill: 's1' }), 6);
  moveTo(session, { jumpTo: 2.9e6 });
  performClick(session, 'kill: leader', 2.9e6);
  playTo(session, 6);
  const compared = compareWith(session, LOGS)!;
  const { mine, theirs } = compared.logs!;

  // The other run's fault isn't listed behind this run's whole election.
  const rowOf = (side: 'mine' | 'theirs', words: string): number =>
    compared.narration.findIndex((pair) => pair[side]?.text.includes(words));
  expect(rowOf('theirs', 'killed')).toBeLessThan(rowOf('mine', 'leader of epoch 2'));

  const common = activeBranch(session).eventLog.commits.txns.findLast(({ at }) => at <= 2.9e6)!.txn.zxid;
  expect([mine, theirs].map(({ logs }) => logs.columns[0]!.from)).toEqual([common, common]);
  expect([mine, theirs].map(({ logs }) => logs.epochs.at(-1)!.lastEpoch)).toEqual([2, 1]);
  const storages = theirs.logs.rows.flatMap(({ cells }) => cells.map(({ storage }) => storage));
  expect(storages.filter((each) => !['fsynced', 'logged', 'absent'].includes(each))).toEqual([]);
});

test('branches with a request each keep their own, and their logs point to it', () => {
  const session = playTo(playTo(playTo(openLive(), 2, { alice: 'create /x' }), 4, { alice: 'set /x red' }), 6);
  moveTo(session, { jumpTo: 3e6 });
  performClick(session, '{"alice":"set /x blue"}', 3e6);
  playTo(session, 6);
  const { headline, laterActions, logs } = compareWith(session, LOGS)!;

  expect(laterActions).toBe('kept');
  expect(headline).toMatchObject({
    question: expect.stringMatching(/blue.* versus .*red/),
    mine: expect.stringMatching(/at 3\.0/),
    theirs: expect.stringMatching(/at 4\.0/),
  });

  const marked = [logs!.mine, logs!.theirs].map((run) => run.logs.columns.find(({ from }) => from === run.ownWrite)!);
  expect(marked.map(({ txn }) => txn!.data)).toEqual(['blue', 'red']);
});
