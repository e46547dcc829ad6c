// Messages in flight, and the script line that selects one of them.

import { expect, test } from 'vitest';
import { actionsForLine } from '../../src/actions/line.ts';
import { findPackets } from '../../src/kernel/network-faults.ts';
import { parseLiveLine } from '../../src/simulation/parse-line.ts';
import { messageSelector } from '../../src/view/stage/message-identity.ts';
import type { MessageViewModel } from '../../src/view/stage/messages.ts';
import { stageViewModel } from '../../src/view/stage/stage.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import type { Session } from '../../web/worker/session.ts';
import { sessionAt } from './moment.ts';

const selectOf = ({ cursor }: Session, message: MessageViewModel): Readonly<Record<string, string>> =>
  messageSelector(message, (node) => cursor.ensemble.world.nodes[node]?.name ?? '');

/** Makes a run in which messages accumulate at a paused server. Some of them are alike. */
function crowd(): Session {
  const session = sessionAt('basics/first-steps', 650);
  performClick(session, '{"pause":"s1"}', session.time);
  moveTo(session, { event: 1150 });
  return session;
}

test('a held message is a fault that can be ended, and later messages on its connection wait behind it', () => {
  const session = sessionAt('basics/first-steps', 700);
  performClick(
    session,
    '{"hold":{"type":"PROPOSAL","from":"s3","to":"s1","zxid":"1.6","inFlight":"true"}}',
    session.time,
  );

  moveTo(session, { event: 723 });
  const heldNow = (): readonly (readonly [string, string])[] =>
    stageViewModel(session.cursor.ensemble).messages.flatMap(({ title, held }) =>
      held === null ? [] : [[title, held] as const],
    );

  expect(heldNow().slice(0, 2)).toEqual([
    ['PROPOSAL 1.6', 'rule'],
    ['COMMIT 1.6', 'behind'],
  ]);

  const [fault, ...others] = stageViewModel(session.cursor.ensemble).faults;
  expect([fault!.title, fault!.detail, others]).toEqual(['Held', 'PROPOSAL s3 → s1', []]);
  performClick(session, JSON.stringify(Object.fromEntries(fault!.ends)), session.time);
  expect(heldNow()).toEqual([]);
  expect(stageViewModel(session.cursor.ensemble).faults).toEqual([]);
});

test('each message in flight has a unique selector, including manual duplicates', () => {
  const session = crowd();
  const [first] = stageViewModel(session.cursor.ensemble).messages.filter(({ nth }) => nth > 0);
  performClick(
    session,
    JSON.stringify({ duplicate: { ...selectOf(session, first!), inFlight: 'true' } }),
    session.time,
  );

  const { ensemble } = session.cursor;
  const { messages } = stageViewModel(ensemble);
  expect(new Set(messages.map(({ key }) => key)).size).toBe(messages.length);
  expect(messages.filter(({ nth }) => nth > 0).length).toBeGreaterThan(3);
  for (const message of messages) {
    const [action] = actionsForLine(
      ensemble,
      parseLiveLine(ensemble, JSON.stringify({ drop: { ...selectOf(session, message), inFlight: 'true' } }), 'click'),
      [],
      0,
    );
    if (action?.type !== 'packets') throw new Error('no action on packets');
    const packet = findPackets(ensemble.world, action.match)[action.skip];
    expect(message.key.startsWith(`${packet?.link}.${packet?.direction}.${packet?.n}`), message.title).toBe(true);
  }
});
