// Holds each caption and each right answer of Zab beside Raft to all ten runs of both sides.

import { describe, expect, test } from 'vitest';
import { readHeaderField } from '../../../src/scenario/header.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { parseRaftId, raftAddress } from '../../../web/pages/raft/address.ts';
import { loadRecording } from '../../../web/pages/raft/load-recording.ts';
import {
  findTellingRun,
  frameAt,
  judgeRun,
  leaderOf,
  RUN_NUMBERS,
  SIDES,
  type Frame,
  type ServerState,
  type Side,
} from '../../../web/pages/raft/recording.ts';
import { routeOf } from '../../../web/store/route.ts';
import { LINKED_LESSONS, RAFT_STEPS, type RaftStep, type StoryId } from '../../../web/text/raft.ts';
import { TIMEOUT_MS } from '../../generated/raft/model.ts';
import { recordZooKeeper } from '../../generated/raft/record-zookeeper.ts';
import { loadStory, parseStory } from '../../generated/raft/story.ts';
import { scenarioText } from '../moment.ts';

type Frames = readonly Frame[];

const stepOf = (id: StoryId): RaftStep => RAFT_STEPS.find((step) => step.id === id)!;
const rightAnswer = (id: StoryId): string => stepOf(id).answers[stepOf(id).right]!;
const runsOf = (id: StoryId, side: Side): Frames[] => loadRecording(id).runs.map((run) => run[side]);
const allRuns = (id: StoryId): Frames[] => SIDES.flatMap((side) => runsOf(id, side));
const tally = (id: StoryId, side: Side): number => runsOf(id, side).filter((run) => judgeRun(id, run).isCounted).length;

const serverOf = ({ servers }: Frame, name: string): ServerState => servers.find((each) => each.name === name)!;
const historyOf = (run: Frames, name: string): ServerState[] => run.map((frame) => serverOf(frame, name));
const takeoverOf = (run: Frames): Frame => run.find((frame) => (leaderOf(frame)?.epoch ?? 0) > 1)!;
const winnerOf = (run: Frames): string => leaderOf(takeoverOf(run))!.name;
const firstLookMs = (run: Frames): number =>
  run.find(({ servers }) => servers.some(({ role }) => role === 'looking'))!.ms;
const holders = ({ servers }: Frame, fate: string): string[] =>
  servers.filter(({ log }) => log.some((each) => each.value === '8' && each.fate === fate)).map(({ name }) => name);

describe.for(RAFT_STEPS)('$id', ({ id, marks }) => {
  test('s5 leads first on both sides, and no server ever loses a committed write', () => {
    for (const run of allRuns(id)) {
      expect(leaderOf(run[0]!)?.name).toBe('s5');
      for (const { log } of run[0]!.servers) expect(log.at(-1)).toMatchObject({ value: '7', fate: 'committed' });

      const entries = run.flatMap(({ servers }) => servers.flatMap(({ log }) => log));
      const listWith = (fate: string): Set<string> =>
        new Set(entries.filter((entry) => entry.fate === fate).map(({ tag, value }) => `${tag} ${value}`));
      expect(listWith('committed').intersection(listWith('discarded'))).toEqual(new Set());
    }
  });

  test('both sides act at the same times, which the clock marks', () => {
    const story = loadStory(id);
    const times = new Set(story.actions.map(({ ms }) => ms));
    const acted = recordZooKeeper(story, '1').notes.filter(({ note }) => note.type === 'acted');
    expect(times.difference(new Set(acted.map(({ ms }) => ms)))).toEqual(new Set());
    expect(marks.filter(([ms]) => !times.has(ms))).toEqual([]);
  });

  test("ZooKeeper's timeout equals Raft's, but is 10 s by default", () => {
    const timeoutMs = (text: string): number => {
      const { tickTimeMs, syncLimit } = openRun(parseScenario(text, 'story.yaml')).ensemble.spec.zoo;
      return tickTimeMs * syncLimit;
    };
    const { text } = loadStory(id);
    expect([timeoutMs(text), timeoutMs(text.replace('tickTime: 200ms, ', ''))]).toEqual([TIMEOUT_MS, 10_000]);
  });
});

test('equal logs: ZooKeeper elects the highest ID at once, and Raft usually the first to time out', () => {
  expect([rightAnswer('tie'), tally('tie', 'zookeeper')]).toEqual(['s4, the highest ID', 10]);
  for (const run of runsOf('tie', 'zookeeper')) {
    expect(firstLookMs(run)).toBeLessThan(20);
    const hasSwitched = (name: string): boolean =>
      historyOf(run, name).some(({ role, peer }) => role === 'looking' && peer === 's4');
    expect(['s1', 's2', 's3'].filter(hasSwitched).length).toBeGreaterThanOrEqual(2);
    expect(
      run.flatMap(({ servers }) => servers).filter(({ role, peer }) => role === 'joining' && peer !== 's4'),
    ).toEqual([]);
  }

  const runs = runsOf('tie', 'raft');
  const firstToTimeOut = (run: Frames): string | undefined =>
    run.flatMap(({ servers }) => servers).find(({ role }) => role === 'pre-candidate')?.name;
  expect(runs.filter((run) => firstToTimeOut(run) === winnerOf(run)).length).toBeGreaterThan(7);
  expect(new Set(runs.map(winnerOf)).size).toBeGreaterThan(2);
});

test('after a power loss, ZooKeeper waits for a timeout too', () => {
  const story = loadStory('tie');
  const unplugged = { ...story, text: story.text.replace('kill: s5', 'power-loss: s5') };
  for (const seed of RUN_NUMBERS) {
    expect(firstLookMs(recordZooKeeper(unplugged, `${seed}`).frames)).toBeGreaterThan(0.8 * TIMEOUT_MS);
  }
});

test('an uncommitted write survives exactly if s1 wins, which takes luck in Raft', () => {
  expect([rightAnswer('tail'), tally('tail', 'zookeeper')]).toEqual(['In ZooKeeper, and sometimes in Raft', 10]);
  expect(tally('tail', 'raft')).toSatisfy((count: number) => count >= 1 && count <= 7);
  for (const run of allRuns('tail')) {
    expect(holders(frameAt(run, 799), 'logged')).toEqual(['s1', 's5']);
    expect(judgeRun('tail', run).label).toBe(winnerOf(run) === 's1' ? '8' : '7');
  }

  for (const seed of RUN_NUMBERS) {
    const { notes } = recordZooKeeper(loadStory('tail'), `${seed}`);
    const errors = notes.flatMap(({ note }) => (note.type === 'client-returned' ? [note.error] : []));
    expect(errors).toEqual(['CONNECTIONLOSS']);
  }
});

test('the old leader loses: to an empty entry in Raft, and to currentEpoch in ZooKeeper', () => {
  expect(rightAnswer('longest')).toBe('No, it will lose there too');
  const { restMs } = stepOf('longest');
  for (const run of allRuns('longest')) {
    expect(holders(frameAt(run, restMs!), 'logged')).toEqual(['s5']);
    expect(frameAt(run, restMs!).servers.map(({ epoch }) => epoch)).toEqual([2, 2, 2, 2, 1]);
    expect(judgeRun('longest', run).label).toMatch(/^s[1-4]$/);
    expect(holders(run.at(-1)!, 'discarded')).toEqual(['s5']);
  }

  const lastEntries = (run: Frames): string[] =>
    frameAt(run, restMs!).servers.map(({ log }) => `${log.at(-1)?.tag} ${log.at(-1)?.value}`);
  for (const run of runsOf('longest', 'zookeeper')) {
    expect(lastEntries(run)).toEqual(['1.1 7', '1.1 7', '1.1 7', '1.1 7', '1.2 8']);
  }
  for (const run of runsOf('longest', 'raft')) {
    expect(lastEntries(run)).toEqual(['t2 null', 't2 null', 't2 null', 't2 null', 't1 8']);
  }
});

test('a deposed leader answers a stale read after sync, but never a ReadIndex', () => {
  expect(rightAnswer('sync')).toBe('7');
  for (const side of SIDES) {
    const reply = side === 'zookeeper' ? '7' : null;
    for (const run of runsOf('sync', side)) {
      expect(holders(frameAt(run, 5999), 'committed')).toEqual(['s1', 's2', 's3', 's4']);
      const deposed = serverOf(frameAt(run, stepOf('sync').restMs!), 's5');
      expect(deposed).toMatchObject({ role: 'leader', isIsolated: true, read: { reply } });
      expect(judgeRun('sync', run).label).toBe(reply);
    }
  }

  for (const seed of RUN_NUMBERS) {
    const replies = recordZooKeeper(loadStory('sync'), `${seed}`).notes.flatMap(({ note }) =>
      note.type === 'client-returned' && note.isConnect !== true ? [`${note.operation.op} ${note.error}`] : [],
    );
    expect(replies).toEqual(['setData OK', 'sync OK', 'getData OK']);
  }
});

test('in a partial partition, Raft elects a server that reaches a majority, and ZooKeeper rarely any', () => {
  expect(rightAnswer('partial')).toBe('Raft, but rarely ZooKeeper');
  expect(tally('partial', 'zookeeper')).toBeLessThanOrEqual(2);
  // "Rarely" isn't "never", although ten runs may not show that.
  expect(judgeRun('partial', recordZooKeeper(loadStory('partial'), '13').frames).label).toBe('s3');
  for (const run of runsOf('partial', 'raft')) expect(judgeRun('partial', run).label).toMatch(/^s[1-3]$/);

  for (const run of runsOf('partial', 'zookeeper').filter((each) => !judgeRun('partial', each).isCounted)) {
    expect(historyOf(run, 's3')).toContainEqual(expect.objectContaining({ role: 'looking', peer: 's4' }));
    for (const name of ['s1', 's2']) {
      const stuck = { role: 'joining', peer: 's4', cutFrom: ['s4'] };
      expect(historyOf(run, name)).toContainEqual(expect.objectContaining(stuck));
    }
  }
});

test('the partial partition opens on a stuck run, and rests where s1 and s2 have chosen s4', () => {
  const recording = loadRecording('partial');
  const { zookeeper, raft } = recording.runs[findTellingRun('partial', recording) - 1]!;
  const { restMs } = stepOf('partial');
  expect(judgeRun('partial', zookeeper).label).toBeNull();
  expect(['s1', 's2'].map((name) => serverOf(frameAt(zookeeper, restMs!), name).peer)).toEqual(['s4', 's4']);
  expect(leaderOf(frameAt(raft, restMs!))).toBeDefined();
});

test.for(['power-loss: s5', 'kill: leader', '{ kill: s5, for: 1s }', 'alice: set /note 8', 'wait: 1s'])(
  'Raft refuses the line %s',
  (line) => {
    expect(() => parseStory(loadStory('tie').text.replace('kill: s5', line))).toThrow("Raft can't play");
  },
);

test("each link has its lesson's title", () => {
  for (const [id, title] of Object.entries(LINKED_LESSONS)) {
    expect(readHeaderField(scenarioText(id), 'name')).toBe(title);
  }
});

test('an address names a step, a run, and a moment', () => {
  const placeOf = (address: string): unknown => parseRaftId(routeOf(address)!.id);
  expect(raftAddress(2, { run: 4, ms: 1040 })).toBe('#raft=2&run=4&ms=1040');
  expect(placeOf('#raft=2&run=4&ms=1040')).toEqual({ step: 2, run: 4, ms: 1040 });
  expect(placeOf('#raft')).toEqual({ step: 1, run: null, ms: null });
  for (const id of ['0', '7', 'x', '1.5', '1&run=11', '1&ms=', '1&ms=-2', '1&seed=3']) {
    expect(placeOf(`#raft=${id}`), id).toBeNull();
  }
});
