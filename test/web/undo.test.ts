// Undo between two events, where several moments share one event number.

import { expect, test } from 'vitest';
import { clicksOf, undoAction } from '../../web/worker/branches.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { activeBranch, goTo } from '../../web/worker/session.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { sessionAt } from './moment.ts';

const FAULT_US = 3_300_000;

function withFault() {
  const session = sessionAt('basics/live-ensemble', 0);
  moveTo(session, { time: FAULT_US });
  performClick(session, 'isolate: s1', FAULT_US);
  return session;
}

test.for([-1000, 0, 1000])('an undone fault stays undone after another one, %i µs away, is undone too', (offsetUs) => {
  const session = withFault();
  undoAction(session, Infinity);
  performClick(session, 'isolate: s2', FAULT_US + offsetUs);
  undoAction(session, Infinity);
  expect(clicksOf(activeBranch(session))).toEqual([]);
});

test('undoing a fault in the past restores the future that it replaced', () => {
  const session = withFault();
  const clicks = clicksOf(activeBranch(session));
  goTo(session, clicks[0]!.after);
  performClick(session, 'isolate: s2', FAULT_US - 1000);
  undoAction(session, Infinity);
  expect(clicksOf(activeBranch(session))).toEqual(clicks);
});
