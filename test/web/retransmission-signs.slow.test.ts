// A healed link that waits for TCP shows a countdown.

import { expect, test } from 'vitest';
import { listCountdownTicks, listLinkSigns } from '../../web/panes/ensemble/scene/link-signs.ts';
import { messagesToDraw } from '../../web/panes/ensemble/scene/messages-in-flight.ts';
import { retransmissionTexts } from '../../web/text/link-labels.ts';
import { frameAt } from '../../web/worker/frame.ts';
import type { Session } from '../../web/worker/session.ts';
import { click, FAULT_AT, openAtFault, playTo } from './menu-faults.ts';
import { NOTHING } from './moment.ts';

function healAfterFourSeconds(id?: string): Session {
  const session = openAtFault(id);
  click(session, [{ cut: 's1 <> s3' }]);
  playTo(session, FAULT_AT + 4_500_000);
  click(session, [{ heal: 'all' }]);
  return session;
}

function countdownsIn(session: Session): string[] {
  const { stage } = frameAt(session, NOTHING);
  const time = Math.max(0, ...listCountdownTicks(stage).filter((at) => at <= session.time));
  return listLinkSigns(stage, time).flatMap(({ icon, name }) => (icon === 'clock' ? [name] : []));
}

test('the live ensemble counts down to the moment at which the traffic really resumes', () => {
  const session = healAfterFourSeconds();
  const { stage } = frameAt(session, NOTHING);
  const { at, from, to } = stage.retransmissions[0]!;
  expect(countdownsIn(session)).toEqual([`TCP resends in ${Math.ceil((at - session.time) / 1e6)} s`]);
  expect(messagesToDraw(stage).filter((message) => message.from === from && message.to === to)).toEqual([]);

  const waiting = () =>
    frameAt(session, NOTHING).stage.messages.filter((each) => each.from === from && each.to === to && each.sentAt < at);
  playTo(session, at - 1000);
  expect(countdownsIn(session)).toEqual(['TCP resends in 1 s']);
  expect(waiting()).not.toEqual([]);
  playTo(session, at + 50_000);
  expect(waiting()).toEqual([]);

  playTo(session, at + 10_000_000);
  expect(countdownsIn(session)).toEqual([]);
});

test('every wording of a countdown says what it counts down to', () => {
  for (const text of retransmissionTexts(2_500_000)) expect(text).toMatch(/resends in 3 s$/);
});

test('simple timing has no countdown', () => {
  expect(countdownsIn(healAfterFourSeconds('earlier/live-ensemble-simple-timing'))).toEqual([]);
});
