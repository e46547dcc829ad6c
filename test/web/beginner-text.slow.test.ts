// Texts that the page shows at every level: one sentence, the quorum, the end of each log, and the meaning of messages.

import { expect, test } from 'vitest';
import type { EventNote } from '../../src/actions/note.ts';
import type { NameLookup } from '../../src/ensemble/names.ts';
import { beginnerSentence } from '../../src/text/narration/beginner.ts';
import { quorumViewModels } from '../../src/view/stage/quorum.ts';
import { makeVerifier } from '../../src/zookeeper/zab/quorum-verifier.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { expectTexts } from '../support/messages.ts';
import { NOTHING, sessionAt } from './moment.ts';

test('each moment gets one plain sentence, within 80 characters where plain wording exists', async () => {
  const session = sessionAt('failures/leader-crash', 900);
  const sentences = new Set<string>();
  for (let event = 900; event > 300; event = frameAt(session, NOTHING).cursor.event) {
    moveTo(session, { keyEvent: -1 });
    sentences.add(frameAt(session, NOTHING).narration!.sentence);
  }
  await expectTexts('view/sentences.txt', { 'failures/leader-crash, from its end back': [...sentences] });
});

test('plain narration covers a non-voter looking for the leader and a server being removed', async () => {
  const session = sessionAt('basics/members-change', 3000);
  const sentences = new Set<string>();
  for (const { event } of activeBranch(session).eventLog.entries.slice()) {
    moveTo(session, { event });
    sentences.add(frameAt(session, NOTHING).narration?.sentence ?? '');
  }
  await expectTexts('view/sentences-of-members.txt', {
    'basics/members-change': [...sentences].filter((sentence) => /^s[14] /.test(sentence)),
  });
});

test("plain narration counts servers when their names don't fit, and describes taking a lock", async () => {
  const names = { node: (node: number) => `s${node + 1}`, server: (sid: number) => `s${sid}` } as NameLookup;
  const reported = (note: unknown) =>
    beginnerSentence([note as EventNote], 0, {
      names,
      majority: null,
      written: { path: '/note', text: 'Meet bob at 7' },
    });

  const from = (first: number, length: number): number[] => Array.from({ length }, (_, i) => first + i);
  const split = (...groups: number[][]) =>
    reported({ type: 'acted', applied: true, action: { type: 'partition', groups } });
  await expectTexts('view/sentences-of-many.txt', {
    'a commit by 2': reported({ type: 'committed', acks: [1, 2] }) ?? '',
    'a commit by 8': reported({ type: 'committed', acks: from(1, 8) }) ?? '',
    'a split into 2 and 13': split(from(0, 2), from(2, 13)) ?? '',
    '14 cut off': split(from(0, 14)) ?? '',
    'a lock is taken': reported({ type: 'client-sequence-done', error: 'OK', command: { op: 'lock' } }) ?? '',
  });
});

test('the quorum counts servers that are running and can reach the others', () => {
  const session = sessionAt('basics/first-steps', 650);
  const quorum = (): unknown => frameAt(session, NOTHING).stage.quorum;
  expect(quorum()).toEqual({ of: 'servers', voters: 3, together: 3, needed: 2 });
  performClick(session, '{"partition":[["s1"]]}', session.time);
  expect(quorum()).toMatchObject({ together: 2 });
  performClick(session, '{"pause":"s2"}', session.time);
  expect(quorum()).toMatchObject({ together: 1 });
});

test('the quorum counts groups when there are several, and weighted votes when there is one', () => {
  const quorum = (lines: string, running: readonly number[]) => {
    const servers = [0, 1, 2, 3, 4, 5].map((node) => ({
      node,
      sid: node + 1,
      role: running.includes(node + 1) ? ('following' as const) : ('down' as const),
      paused: false,
    }));
    const current = { version: 0, lines, servers: [], verifier: makeVerifier([1, 2, 3, 4, 5, 6], lines) };
    return quorumViewModels(servers, [[0, 1, 2, 3, 4, 5]], { current, next: null }).quorum;
  };

  const groups = 'group.1=1:2\ngroup.2=3:4\ngroup.3=5:6\nweight.6=3';
  // Three of six servers run, but they are no quorum: no group has more than half of its weight.
  expect(quorum(groups, [1, 3, 5])).toEqual({ of: 'groups', voters: 3, together: 0, needed: 2 });
  expect(quorum(groups, [1, 2, 6])).toEqual({ of: 'groups', voters: 3, together: 2, needed: 2 });
  expect(quorum('group.1=1:2:3:4:5:6\nweight.6=4', [1, 6])).toEqual({ of: 'votes', voters: 9, together: 5, needed: 5 });
});

test("a log's tail shows what is committed and applied, and a dead server has applied nothing", () => {
  const session = sessionAt('failures/leader-crash', 740);
  const logs = frameAt(session, NOTHING).stage.servers.map(({ disk }) =>
    disk.tail.map(({ zxid, committed, applied }) => [zxid, committed, applied]),
  );
  expect(logs[0]!.at(-1)).toEqual(['1.3', true, true]);
  expect(logs[2]!.at(-1)).toEqual(['1.3', true, false]);
});
