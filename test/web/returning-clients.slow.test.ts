// What the captions say while clients come back from an outage.

import { expect, test } from 'vitest';
import { peek } from '../../src/base/parts.ts';
import { listStoryRows } from '../../src/view/live/story-rows.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { stepText } from '../../web/text/steps.ts';
import { rowText } from '../../web/text/story.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, type Session } from '../../web/worker/session.ts';
import { sampleOf } from '../support/sample.ts';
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

test('stuck writes are put down to the clients exactly while none of them is connected', () => {
  const claims = sampleOf([1, 2, 3, 4], 2).flatMap((seed) => {
    const session = live(seed, [4, { kill: 'all' }], [22, { start: 'all' }]);
    return Array.from({ length: 20 }, (_, i) => {
      moveTo(session, { time: 22e6 + i * 100_000 });
      const { clients, world } = activeBranch(session).simulation.ensemble;
      const isConnected = clients.some(({ client }) => peek(world.parts, client).state === 'CONNECTED');
      return { isConnected, text: statusCaptions({ ...frameAt(session, NOTHING) })[0].text };
    });
  });
  expect(
    claims.filter(({ isConnected, text }) => text.includes(isConnected ? 'no client' : 'stuck. s3 leads, and all')),
  ).toEqual([]);
  expect(claims.map(({ text }) => text)).toContain('Writes are stuck. s3 leads, but no client has reconnected yet.');
});
