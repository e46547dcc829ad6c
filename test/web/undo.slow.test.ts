// Undo between two events, where several moments share one event number.

import { expect, test } from 'vitest';
import { branchInfo, clicksOf, undoAction } from '../../web/worker/branches.ts';
import { performClick } from '../../web/worker/perform-action.ts';
import { restoreSession } from '../../web/worker/restore-branches.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, goTo } from '../../web/worker/session.ts';
import { scenarioText, sessionAt } from './moment.ts';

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

test('an undone fault stays undone after a reload', () => {
  const before = withFault();
  undoAction(before, Infinity);
  const source = { text: scenarioText('basics/live-ensemble'), file: 'live.yaml', event: activeBranch(before).from };
  const session = restoreSession(source, branchInfo(before), () => {});
  performClick(session, 'isolate: s2', FAULT_US - 1000);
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
