// Story, the caption, and the cards answer the question that a fault raises first.

import { expect, test } from 'vitest';
import { requestsBeforeFaults } from '../../src/view/live/periods.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { rewriteErrorForConsole } from '../../web/panes/console/console-syntax.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { roleName } from '../../web/text/ensemble.ts';
import { rowText } from '../../web/text/story.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch, cursorEvent, type Session } from '../../web/worker/session.ts';
import { liveMoments, openLive, playTo } from './live-run.ts';
import { NOTHING, sessionAt, stepUntil } from './moment.ts';

const BEHIND = `name: The highest ID is behind
ensemble: { servers: 5 }
clients: [{ name: alice, servers: s1 }]
script:
  - until: all serving
  - alice: create /a 1
  - kill: s4
  - alice: set /a 2
  - wait: 1s
  - kill: s5
  - start: s4
`;

const MOVED = `name: Three writes arrive after their session has moved
clients: [{ name: alice, servers: s1 }]
script:
  - until: all serving
  - alice: create /a
  - hold: { type: REQUEST, from: s1, to: s3 }
  - { alice: set /a 1, async: true }
  - { alice: set /a 2, async: true }
  - { alice: set /a 3, async: true }
  - wait: 100ms
  - move: { client: alice, to: s3 }
  - until: alice is connected to s3
  - release: { type: REQUEST, from: s1, to: s3 }
  - wait: 1s
`;

function storyAt(session: Session, second: number): string {
  const { rows } = frameAt(playTo(session, second), NOTHING).live.progress;
  return listStoryRows(rows)
    .map((row) => rowText(row, null))
    .join('\n');
}

test('an election says why a running server with a higher ID lost', () => {
  expect(storyAt(openSession({ text: BEHIND, file: 'behind.yaml' }), 4)).toMatch(
    /^s3 wins.* s4 has a higher ID, but its log is older\.$/m,
  );
  expect(storyAt(playTo(openLive(), 4, { isolate: 's3' }), 18)).toMatch(
    /^s2 wins.* s3 has a higher ID, but it’s cut off\.$/m,
  );
  expect(storyAt(playTo(openLive(), 4, { kill: 's3' }), 6)).not.toContain('has a higher ID');
});

test.for([
  ['kill', 's3', 's1 drops its clients while it has no leader'],
  ['kill', 's1', 's1 was killed'],
  ['stop', 's1', 's1 was stopped'],
] as const)('after "%s %s", a client is disconnected because %s', ([verb, server, reason]) => {
  expect(storyAt(playTo(openLive(), 2, { [verb]: server }), 5)).toContain(`is disconnected because ${reason}.`);
});

test("late requests through a session's old server are rejected in one row", () => {
  const session = openSession({ text: MOVED, file: 'moved.yaml' });
  expect(storyAt(session, 5).match(/^.*rejects a request.*$/gm)).toEqual([
    expect.stringMatching(
      /^s3 rejects a request from alice.s session because it came through a server that no longer owns the session/,
    ),
  ]);

  const notes = activeBranch(session).eventLog.entries.flatMap((entry) => entry.notes);
  expect(notes.filter(({ type }) => type === 'session-moved')).toHaveLength(3);
});

test("a script's faults have one wording, and follow what they waited for", () => {
  expect(storyAt(sessionAt('basics/election-of-five', 0), 20)).toMatch(
    /s1 and s2 are killed.*s3 is killed.*s5 steps down.*s1 (starts|is started)/s,
  );
});

test("the caption says that a client's writes are failing, for as long as they are", () => {
  const session = playTo(openLive(), 5, { alice: 'delete /alice' });
  const captionAt = (second: number): string => statusCaptions(frameAt(playTo(session, second), NOTHING))[0].text;
  expect(captionAt(10)).toContain('Writes by alice are failing with NONODE.');
  playTo(session, 10, { bob: 'create /alice' });
  expect(captionAt(12)).not.toContain('failing');
});

test('the prompt says where a fault can be injected', () => {
  expect(rewriteErrorForConsole('unknown', 'kill s1')).toContain('click a server');
  expect(rewriteErrorForConsole('unknown', 'stat')).toBe('unknown');
});

test('a server that refuses a write says that it is read-only', () => {
  const session = sessionAt('services/read-only-mode', 0);
  const { stage } = stepUntil(session, ({ live }) => JSON.stringify(live.step).includes('NOTREADONLY'), NOTHING, {
    nextStep: 1,
  });
  expect(roleName(stage.servers[0]!)).toBe('Read-only');
});

test('a lost request is called a request', () => {
  const session = playTo(openLive(), 2, { link: { from: 'alice', to: 's1', loss: '90%' } });
  expect(frameAt(playTo(session, 4), NOTHING).stage.incidents.map(({ label }) => label)).toContain('Request');
});

test("a second fault's card compares with healthy requests, or not at all", () => {
  const comparisonAfter = (isolatedAt: number, healedAt: number) => {
    const session = playTo(openLive(), isolatedAt, { isolate: 's3' });
    playTo(session, healedAt, { heal: 'all' });
    playTo(session, 35, { network: { loss: '10%' } });
    return frameAt(playTo(session, 55), NOTHING).live.results.at(-1)!.comparison;
  };
  expect(comparisonAfter(4, 18)!.before).toMatchObject({ confirmed: 10, failed: 0, unknown: 0 });
  expect(comparisonAfter(0.5, 35)).toBeNull();
});

test.for([1, 2, 3, 4, 5, 6])(
  'the requests to compare with all succeeded quickly (seed %i)',
  { tags: ['release'] },
  (seed) => {
    const session = playTo([...liveMoments(seed)][0]!, 40, { network: {} });
    const period = { event: cursorEvent(playTo(session, 50)), from: 50e6, to: Infinity };
    const healthy = requestsBeforeFaults(activeBranch(session).eventLog, period);
    expect(healthy.filter(({ end }) => end!.outcome !== 'confirmed' || end!.latencyUs > 100_000)).toEqual([]);
  },
);
