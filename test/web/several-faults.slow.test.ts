// What the panes say while several faults are active.

import { expect, test } from 'vitest';
import { keepSequenceNumber } from '../../web/panes/ensemble/scene/znode-text.ts';
import { placeFaultLabels } from '../../web/panes/timeline/fault-labels.ts';
import { layOutStrip, textWidth } from '../../web/panes/timeline/lane-layout.ts';
import { conditionText } from '../../web/text/captions.ts';
import { foldedFaultsText } from '../../web/text/injected-faults.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { findLatestStep } from '../../web/worker/live/steps.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { activeBranch, cursorEvent } from '../../web/worker/session.ts';
import { describePlan, planFaults, playPlan } from './generated-faults.ts';
import { openLive, playTo } from './live-run.ts';
import { eventOf, NOTHING } from './moment.ts';

test("the strip has the bar's faults, and no mark's label lies on a bar", () => {
  const failures = new Set<string>();
  for (const plan of [1, 12, 23, 34, 45, 56, 67, 78].map(planFaults)) {
    for (const session of playPlan(plan, 600)) {
      const { stage, timeline, cursor } = frameAt(session, { ...NOTHING, timeline: { view: null, cells: 200 } });
      const layout = layOutStrip(timeline!, { width: 900 });
      const bars = layout.viewModel.network;
      const drawn = bars.findLast(({ from, to }) => from <= cursor.time && cursor.time <= to)?.faults ?? [];
      const active = stage.faults.filter(({ kind }) => kind !== 'held');
      if (active.length > 0 && drawn.length !== active.length) {
        failures.add(`${describePlan(plan)}: ${drawn.length} of ${active.length} faults`);
      }

      for (const { at, text } of placeFaultLabels(layout, () => 's1').ofMarks.filter((label) => label !== null)) {
        const isOnBar = bars.some(({ from, to }) => at < layout.x(to) && at + textWidth(text) > layout.x(from));
        if (isOnBar) failures.add(`${describePlan(plan)}: "${text}" is on a bar`);
      }
    }
  }
  expect([...failures]).toEqual([]);
});

test('the caption gives each absent server its own reason, and the folded card counts the faults', () => {
  const session = playTo(openLive(9), 3, { link: { from: 's9', to: 's2', latency: '2s' } });
  playTo(playTo(session, 3, { kill: 's4' }), 9);
  expect(conditionText(frameAt(session, NOTHING).live.condition, session.time)).toBe(
    's9 leads, but s4 is down, and s2 is behind.',
  );
  expect(frameAt(playTo(session, 19), NOTHING).live.results.map(foldedFaultsText)).toEqual(['2 faults.']);
});

test("Inspect shows a step's own event at its rest, but the cursor's on the way there", () => {
  const session = playTo(openLive(5), 3, { kill: 'leader' });
  const passed: number[] = [];
  for (let i = 0; i < 6; i++) {
    moveTo(session, { nextStep: 1 });
    const step = findLatestStep(activeBranch(session).eventLog, cursorEvent(session))!;
    expect(eventOf(session).event.event).toBe(step.event);
    if (cursorEvent(session) > step.event) passed.push(cursorEvent(session) - 1);
  }

  expect(passed).not.toEqual([]);
  for (const event of passed) {
    moveTo(session, { event });
    expect(eventOf(session).event.event).toBe(event);
  }
});

test('a sequential name keeps its number', () => {
  expect(keepSequenceNumber('/queue/alice-696-0000000001', 112, 12)).toMatch(/^\/queue.*…0+1$/);
});
