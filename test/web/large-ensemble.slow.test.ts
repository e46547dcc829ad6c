import { describe, expect, test } from 'vitest';
import { establishedLeader } from '../../src/actions/server-ref.ts';
import { peek } from '../../src/base/parts.ts';
import { parseCondition } from '../../src/scenario/condition.ts';
import { resizeEnsemble } from '../../src/scenario/resize.ts';
import { conditionHolds, mayHoldAfter } from '../../src/simulation/conditions/evaluate-condition.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { isLinkCut } from '../../web/panes/ensemble/lookups.ts';
import { findHeadway } from '../../web/panes/ensemble/scene/server-groups.ts';
import type { CursorDestination, RunSnapshot, WorkerRequest } from '../../web/protocol/protocol.ts';
import { branchInfo, clicksOf } from '../../web/worker/branches.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { handleRunRequest } from '../../web/worker/handle-request.ts';
import { openSession, performClick, readSession } from '../../web/worker/perform-action.ts';
import { writeSharedScenario } from '../../web/worker/saved-run/shared-scenario.ts';
import { moveTo } from '../../web/worker/seek.ts';
import {
  activeBranch,
  cursorEvent,
  eventCount,
  extendBranch,
  headEnsemble,
  type Session,
} from '../../web/worker/session.ts';
import { scenarioText } from './moment.ts';

const frameRequest = { logs: null, list: null, timeline: null };
const NAMES = ['s1', 's2', 's3'];
const LIVE = scenarioText('basics/live-ensemble');
const AT_ONCE = resizeEnsemble(LIVE, NAMES, 17, 0).text;
const STAGGERED = resizeEnsemble(LIVE, NAMES, 17, 0, { isStaggered: true }).text;

const openAll = (text: string, event: number | null = null): Session =>
  openSession({ text, file: 'large.yaml', event });
const send = async (
  request: Extract<WorkerRequest, { readonly type: 'open' | 'frame' | 'act' }>,
): Promise<RunSnapshot> => (await handleRunRequest({ ...request, id: 1 }, () => false)) as RunSnapshot;
const move = (to: CursorDestination): Promise<RunSnapshot> => send({ type: 'frame', to, frameRequest });
const open = (
  text: string,
  more: Partial<Extract<WorkerRequest, { readonly type: 'open' }>> = {},
): Promise<RunSnapshot> =>
  send({
    type: 'open',
    text,
    file: 'large.yaml',
    seed: null,
    overrides: {},
    clicks: [],
    event: null,
    frameRequest,
    ...more,
  });

/** Returns the first reply and all that follow it. */
async function catchUp(first: RunSnapshot): Promise<RunSnapshot[]> {
  const replies = [first];
  while (replies.at(-1)!.catchingUpTo !== null) replies.push(await move({ catchUp: true }));
  return replies;
}

function actAndRun(session: Session, line: object, us: number): void {
  performClick(session, JSON.stringify(line), session.time);
  extendBranch(session, headEnsemble(session).world.now + us, Infinity);
}

describe('catching up', () => {
  test('a large ensemble is drawn before its first event, and in short slices until it begins', async () => {
    const events = (await catchUp(await open(AT_ONCE))).map(({ frame }) => frame.cursor.event);
    const whole = openAll(AT_ONCE);
    expect(events[0]).toBe(0);
    expect(Math.max(...events.slice(1).map((event, i) => event - events[i]!))).toBe(5000);
    expect(events.at(-1)).toBe(activeBranch(whole).eventLog.live.begin);
  });

  test('a small ensemble opens where it begins, unless its link is long', { tags: ['release'] }, async () => {
    expect(await open(LIVE)).toMatchObject({
      catchingUpTo: null,
      frame: { cursor: { event: cursorEvent(openAll(LIVE)) } },
    });
    const replies = await catchUp(await open(LIVE, { event: 26_000 }));
    expect(replies.map(({ catchingUpTo }) => catchingUpTo)).toEqual([26_000, 26_000, null]);
    expect(replies.at(-1)!.frame.cursor.event).toBe(26_000);
  });

  test(
    'a link and a saved run replay all their clicks, which survive an action on the way',
    { tags: ['release'] },
    async () => {
      const session = openAll(STAGGERED);
      actAndRun(session, { kill: 's1' }, 100_000);
      const clicks = clicksOf(activeBranch(session));
      const { hash } = frameAt(openAll(STAGGERED, 700), frameRequest).cursor;
      expect((await catchUp(await open(STAGGERED, { clicks, event: 700 }))).at(-1)).toMatchObject({
        clicks,
        frame: { cursor: { hash } },
      });

      const saved = await catchUp(await open(STAGGERED, { branches: branchInfo(session), event: 700 }));
      expect(saved[0]!.frame.cursor.head).toBe(0);
      expect(saved.at(-1)).toMatchObject({ branches: branchInfo(session), frame: { cursor: { hash } } });
      await open(STAGGERED, { clicks });
      const { time } = (await move({ catchUp: true })).frame.cursor;
      expect(await send({ type: 'act', line: '{"kill":"s17"}', time, frameRequest })).toMatchObject({
        catchingUpTo: null,
        branched: true,
      });

      await handleRunRequest({ type: 'branch', index: 0, event: null, frameRequest, id: 1 }, () => false);
      expect((await move({ event: eventCount(session) })).clicks).toEqual(clicks);
    },
  );
});

test('a link that is stopped early keeps the clicks that are still to come', async () => {
  const session = openAll(STAGGERED);
  actAndRun(session, { kill: 's1' }, 1000);
  const clicks = clicksOf(activeBranch(session));
  await open(STAGGERED, { clicks });
  const stopped = await move({ event: 100 });
  expect(stopped).toMatchObject({ catchingUpTo: null, clicks, lastActionText: null, frame: { cursor: { head: 100 } } });
  expect(writeSharedScenario(readSession({ text: STAGGERED, file: 'large.yaml', clicks }))).toContain('kill: s1');
  const restored = await catchUp(await open(STAGGERED, { branches: stopped.branches, event: 100 }));
  expect(restored.at(-1)).toMatchObject({ clicks, frame: { cursor: { event: 100 } } });
});

test('Next takes short slices to a distant step, and still ends after 15 quiet seconds', () => {
  const press = (session: Session): number[] => {
    const slices: number[] = [];
    for (let to: CursorDestination | undefined = { nextStep: 1 }; to !== undefined && 'nextStep' in to;) {
      const before = eventCount(session);
      to = moveTo(session, to);
      slices.push(eventCount(session) - before);
    }
    expect(Math.max(...slices)).toBeLessThanOrEqual(5000);
    return slices;
  };

  const starting = readSession({ text: resizeEnsemble(LIVE, NAMES, 25, 0).text, file: 'large.yaml' });
  const { steps } = activeBranch(starting).eventLog.live;
  for (let i = 0; i < 10 && press(starting).length === 1; i++) expect(i).toBeLessThan(9);
  expect(cursorEvent(starting)).toBe(steps.at(-1)?.event);
  const quiet = openAll(STAGGERED);
  moveTo(quiet, { time: 2_000_000 });
  expect(press(quiet).length).toBeGreaterThan(1);
  expect(quiet.time).toBe(17_000_000);
});

describe('a grouped picture', () => {
  test('counts the votes and then the followers, at the start and in a failover', () => {
    const session = openAll(STAGGERED, 0);
    const follow = (last: string): string[] => {
      const texts = new Set<string>();
      const isDone = (): boolean => [...texts].at(-1)?.startsWith(last) === true;
      for (let i = 0; i < 500 && !isDone(); i++) {
        extendBranch(session, Infinity, 100);
        const { stage } = frameAt(session, frameRequest);
        texts.add(findHeadway(stage, stage.servers)?.text ?? '');
      }
      return [...texts];
    };

    const start = follow('16 of 16 followers have joined s17');
    expect(start.filter((text) => /^s17 has \d+ of 17 votes$/.test(text)).length).toBeGreaterThan(8);
    expect(start.slice(start.indexOf('s17 has 17 of 17 votes'))).toContain('0 of 16 followers have joined s17');
    expect(start.at(-1)).toBe('16 of 16 followers have joined s17');
    performClick(session, '{"kill":"s17"}', session.time);
    const failover = follow('15 of 15 followers');
    const leader = establishedLeader(headEnsemble(session))?.name;
    expect(failover.filter((text) => text.startsWith(`${leader} has `)).length).toBeGreaterThan(8);
    expect(failover.at(-1)).toBe(`15 of 15 followers have joined ${leader}`);
  });

  test('lists nothing for each pair of servers, but knows every cut and held message', () => {
    const session = openAll(AT_ONCE, 5000);
    const { stage } = frameAt(session, frameRequest);
    expect([stage.links, stage.messages, stage.election.ballots.flatMap(({ seen }) => Object.keys(seen))]).toEqual([
      [],
      [],
      [],
    ]);

    expect(Math.max(...stage.election.ballots.map(({ agree }) => agree))).toBeGreaterThan(1);
    for (const line of [{ hold: { type: 'NOTIFICATION' } }, { partition: [['s1', 's2']] }, { cut: 's3 > s4' }]) {
      actAndRun(session, line, 100);
    }

    const cut = frameAt(session, frameRequest).stage;
    const { world } = headEnsemble(session);
    const shown = world.nodes.flatMap((from) => world.nodes.map((to) => isLinkCut(cut, from.index, to.index)));
    const isServers = (_: boolean, i: number): boolean => i % world.nodes.length < 17 && i < 17 * world.nodes.length;
    expect(shown.filter(isServers)).toEqual(peek(world.parts, world.network).blocked.filter(isServers));
    expect(cut.links).toHaveLength(1);
    expect(cut.faults.map(({ kind }) => kind)).toContain('held');
  });
});

test('checkpoints are far apart in a large ensemble, and close together in a small one', () => {
  const spacing = (servers: number): number =>
    checkpointsOf(activeBranch(openAll(resizeEnsemble(LIVE, NAMES, servers, 0).text, 0)).simulation).spacing;
  expect([3, 9, 25].map(spacing)).toEqual([200, 200, 3750]);
});

describe('staggered starts', () => {
  test.each([
    ['a start line', STAGGERED],
    ['the beginning', resizeEnsemble('- not a scenario', NAMES, 17, 0, { isStaggered: true }).text],
  ])('%s starts the last server first, and none of it is told as a fault', (_, text) => {
    const { processes, live } = activeBranch(openAll(text, 12_000)).eventLog;
    const starts = Array.from({ length: 17 }, (__, node) => processes.servers.find((phase) => phase.node === node)?.at);
    expect(starts).toEqual(starts.map((__, node) => (16 - node) * 3000));
    expect(live.steps.filter(({ facts }) => facts.kind === 'fault')).toEqual([]);
  });

  test('a smaller size removes the setting, and a larger one keeps its value', () => {
    const names = Array.from({ length: 17 }, (_, i) => `s${i + 1}`);
    expect(resizeEnsemble(STAGGERED, names, 5, 0).text).toBe(resizeEnsemble(AT_ONCE, names, 5, 0).text);
    expect(resizeEnsemble(STAGGERED.replace('3ms', '1s'), names, 21, 0, { isStaggered: true }).text).toContain(
      'stagger: 1s',
    );
  });
});

test.each([1, 3, 5])(
  'a wait for a leader among %i servers skips most events, but never the one that brings it',
  (servers) => {
    const faults =
      '{ kill: leader }, { wait: 1s }, { start: all }, { wait: 2s }, { pause: leader }, { wait: 15s }, { resume: all }, { wait: 2s }';
    const session = openAll(`name: t\nensemble: { servers: ${servers} }\nscript: [{ wait: 1s }, ${faults}]`, 0);
    const waits = ['leader elected', 'new leader'].flatMap((text) =>
      [1, 2].map((oldEpoch) => ({ condition: parseCondition(text)!, oldEpoch, held: false })),
    );
    const counts = { begun: 0, missed: 0, asked: 0, all: 0 };
    extendBranch(session, 22_000_000, Infinity, () => {
      const ensemble = headEnsemble(session);
      for (const wait of waits) {
        const holds = conditionHolds(ensemble, wait.condition, { bindings: [], oldEpoch: wait.oldEpoch });
        const isAsked = mayHoldAfter(ensemble.world.record, wait.condition);
        if (holds && !wait.held) counts[isAsked ? 'begun' : 'missed'] += 1;
        counts.asked += Number(isAsked);
        counts.all += 1;
        wait.held = holds;
      }
      return false;
    });

    expect(counts.missed).toBe(0);
    expect(counts.begun).toBeGreaterThanOrEqual(4);
    if (servers > 1) expect(counts.asked).toBeLessThan(counts.all / 10);
  },
);
