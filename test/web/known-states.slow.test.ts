// Captions and cards say what the engine's state shows, however long things take.

import { expect, test } from 'vitest';
import { listMissingVotes } from '../../src/view/live/missing-votes.ts';
import { statusCaptions } from '../../web/text/captions.ts';
import { voteWordings } from '../../web/text/election.ts';
import { stepText } from '../../web/text/steps.ts';
import { allCauses } from '../../web/worker/causes.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch, goTo, type Session } from '../../web/worker/session.ts';
import { openLive, playTo } from './live-run.ts';
import { NOTHING } from './moment.ts';

type Line = readonly [second: number, line: object];

function play(lines: readonly Line[], servers = 3): Session {
  return lines.reduce((session, [second, line]) => playTo(session, second, line), openLive(servers));
}

function captionAt(session: Session, second: number): string {
  return statusCaptions(frameAt(playTo(session, second), NOTHING))[0].text;
}

const WITHOUT_FOLLOWERS: Line[] = [
  [4, { pause: 's2' }],
  [6, { kill: 's1' }],
  [8, { start: 's1' }],
];

test('a DIFF that brings only outstanding proposals isn’t called empty', () => {
  const session = playTo(play([...WITHOUT_FOLLOWERS, [10, { resume: 's2' }]]), 11);
  const sentences = activeBranch(session).eventLog.live.steps.map(({ facts }) => stepText(facts, false));

  expect(sentences.findLast((text) => text.includes('DIFF'))).toMatch(
    /^s1 is missing nothing committed, but s3’s DIFF brings \d uncommitted proposals\.$/,
  );
});

test('a card says when its server has compared its vote with one from an earlier epoch', () => {
  const cardOf = (session: Session, node: number): string | undefined => {
    const { servers, election } = frameAt(session, NOTHING).stage;
    const { name, vote } = servers[node]!;
    const comparison = election.comparisons.find((each) => each.node === node && each.isCurrent);
    return voteWordings(name, vote!.for, vote!.for, comparison)[0];
  };

  expect(cardOf(playTo(play(WITHOUT_FOLLOWERS), 9), 0)).toBe('votes for itself: s3’s vote is old');
  expect(cardOf(playTo(play([[4, { kill: 's3' }]]), 4.1), 0)).toBe('votes for s2: ID 2 > 1');

  // The loser has joined the next epoch since, but that isn't why it lost.
  const straggler = play(
    [
      [4, { kill: 's5' }],
      [4.1, { pause: 's1' }],
    ],
    5,
  );
  expect(cardOf(playTo(straggler, 6), 0)).toMatch(/^votes for s4: ID 4 > \d$/);

  // A new server has only the ID of the one that it replaces, and not its epoch.
  const replaced = play([
    [4, { kill: ['s1', 's2'] }],
    [4, { remove: 's3' }],
    [5, { add: { server: 's9', id: '3' } }],
    [6, { start: 's1' }],
  ]);
  expect(cardOf(playTo(replaced, 6.05), 0)).toBe('votes for itself: epoch 1 > 0');
});

test('a follower that can reach its new leader isn’t said to wait for TCP', () => {
  const session = play(
    [
      [3, { hold: { type: 'NEWLEADER', to: 's2' }, for: '30s' }],
      [4, { partition: [['s5', 'bob']] }],
      [16, { heal: 'all' }],
    ],
    5,
  );

  expect(frameAt(playTo(session, 16.01), NOTHING).stage.servers[1]).toMatchObject({
    role: 'following',
    serving: false,
  });
  expect(captionAt(session, 16.01)).toMatch(/^s5 is waiting for TCP/);
});

test('slow writes aren’t called stuck, but those that can’t get through are', () => {
  const session = play([[4, { network: { latency: '400ms' } }]]);
  expect([5.6, 6, 6.3].map((second) => captionAt(session, second)).join()).not.toContain('stuck');

  playTo(session, 8, { pause: ['s1', 's2'] });
  expect(captionAt(session, 11)).toMatch(/^Writes are stuck\./);
});

test('a vote isn’t missing while it crosses a slow link', () => {
  const session = play([
    [3, { network: { latency: '900ms' } }],
    [4, { kill: 's3' }],
  ]);

  const missing = Array.from({ length: 8 }, (_, i) => {
    const { ensemble } = playTo(session, 5 + i / 10).cursor;
    return listMissingVotes(ensemble, ensemble.servers.slice(0, 2)).map(({ sender }) => sender.name);
  });
  expect(missing.flat()).toEqual([]);
});

test('writes are no longer stuck once no client tries to write', () => {
  const text = 'clients: [{ name: alice, servers: s1 }]\nscript: [until: alice is connected]';
  const session = openSession({ text, file: 'one-write.yaml', seed: '1' });
  playTo(session, 4, { pause: 's1' });
  playTo(session, 4, { alice: 'create /a' });
  expect(captionAt(session, 6)).toMatch(/^Writes are stuck\./);

  playTo(session, 6, { kill: 's1' });
  expect(captionAt(session, 6.2)).not.toContain('stuck');
});

test('a leader whose disk fails steps down because of that disk, and hasn’t lost its quorum', () => {
  const session = playTo(play([[3, { disk: { server: 's3', full: true } }]]), 8);
  const { event } = activeBranch(session).eventLog.entries.find(({ notes }) =>
    notes.some((note) => note.type === 'left-role' && note.why === 'processor-failed'),
  )!;

  expect(allCauses(session, event).filter(({ isDecisive }) => isDecisive)).toMatchObject([{ at: 3_000_000 }]);

  goTo(session, event);
  expect(statusCaptions(frameAt(session, NOTHING))[0].text).toContain('s3 no longer leads.');
});

test('a lost quorum is traced to a voter’s failed disk too', () => {
  const lines: Line[] = [
    [3, { kill: 's1' }],
    [4, { disk: { server: 's2', full: true } }],
  ];
  const session = playTo(play(lines), 9);
  const { event } = activeBranch(session).eventLog.entries.find(({ notes }) =>
    notes.some((note) => note.type === 'left-role' && note.why === 'no-quorum'),
  )!;

  const causes = allCauses(session, event).filter(({ isDecisive }) => isDecisive);
  expect(causes.map(({ at }) => at)).toEqual([3_000_000, 4_000_000]);
});
