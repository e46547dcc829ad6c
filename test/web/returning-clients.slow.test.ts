// What the captions say while clients come back from an outage.

import { expect, test } from 'vitest';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { stepText } from '../../web/text/steps.ts';
import { rowText } from '../../web/text/story.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { moveTo } from '../../web/worker/seek.ts';
import type { Session } from '../../web/worker/session.ts';
import { click } from './menu-faults.ts';
import { NOTHING, sessionAt } from './moment.ts';

function live(seed: number, ...lines: (readonly [seconds: number, line: object])[]): Session {
  const session = sessionAt('basics/live-ensemble', 0, String(seed));
  for (const [seconds, line] of lines) {
    moveTo(session, { time: seconds * 1e6 });
    click(session, [line]);
  }
  return session;
}

/** The sentence of each expiry step up to 30 s, and then that of its row. */
function expiries(session: Session): string[] {
  moveTo(session, { time: 30e6 });
  const rows = listStoryRows(frameAt(session, NOTHING).live.progress.rows).filter(
    ({ steps }) => steps[0].sequence.topic === 'expiry',
  );
  return rows.flatMap((row) => [...row.steps.map(({ facts }) => stepText(facts, false)), rowText(row, null)]);
}

test.for([4, 5])(
  'the expiry of a session that its client gave up is told as the old session’s, with seed %i',
  (seed) => {
    expect(expiries(live(seed, [4, { partition: [['leader']] }])).slice(-3)).toEqual([
      'The leader, s2, expires bob’s old session, which has timed out. bob had already given it up.',
      expect.stringMatching(/^s2 commits 2\.\d+, which ends bob’s old session\.$/),
      'bob’s old session expires.',
    ]);
  },
);

test('a killed client’s session is old only once the client has a new one', () => {
  expect(expiries(live(1, [4, { kill: 'bob' }])).join()).toMatch(/^(?!.*old).*hasn’t heard from bob/);
  expect(expiries(live(1, [4, { kill: 'bob' }], [5, { start: 'bob' }]))[0]).toMatch(
    /bob’s old session.* bob has a new one\.$/,
  );
});

test('the caption names every client that is connecting, also with a new session', () => {
  const session = live(1, [4, { kill: 'all' }], [22, { start: 'all' }]);
  const claims = Array.from({ length: 20 }, (_, i) => {
    moveTo(session, { time: 22e6 + i * 100_000 });
    const frame = frameAt(session, NOTHING);
    const away = frame.stage.clients.filter(({ state }) => state === 'CONNECTING').map(({ name }) => name);
    return { away, leader: frame.live.leader, text: statusCaptions(frame)[0].text };
  }).filter(({ leader }) => leader !== null);

  expect(claims.filter(({ away, text }) => !away.every((name) => text.includes(name)))).toEqual([]);
  expect(claims.map(({ text }) => text)).toContain('s3 leads, and alice and bob have yet to reconnect.');
});

test('a session that its client never learned of expires under the client’s name', () => {
  const session = live(
    1,
    [4, { hold: { type: 'CONNECTED' }, for: '1s' }],
    [4, { start: 'carol' }],
    [4.5, { kill: 'carol' }],
  );
  expect(expiries(session).at(-1)).toBe('carol’s session expires.');
});

test('a client that stays cut off without a session doesn’t hide the state of the servers', () => {
  const session = live(1, [4, { 'cut-off': 'bob' }]);
  moveTo(session, { time: 25e6 });
  expect(statusCaptions(frameAt(session, NOTHING))[0].text).toMatch(/^s3 leads, and all three servers are in sync\./);
});
