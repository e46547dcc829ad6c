import { expect, test } from 'vitest';
import { listEntries } from '../../src/view/live/story-entries.ts';
import { findChartedStep, listStoryRows } from '../../src/view/live/story-rows.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { NOTHING, scenarioText, stepUntil } from './moment.ts';

test("a lost connection that's told above an election's chart isn't listed as well", () => {
  const clicks = 'clicks: [{ at: 4s, pause: s2 }, { at: 10300ms, restart: s3 }]';
  const session = openSession({ text: `${scenarioText('basics/live-group')}\n${clicks}\n`, file: 'a.yaml', seed: '1' });
  const { rows, current, phase } = stepUntil(
    session,
    ({ live }) => live.progress.current?.facts.kind === 'event' && live.progress.current.facts.loss?.cause === 'paused',
    NOTHING,
    { nextStep: 1 },
  ).live.progress;

  const step = findChartedStep(rows, current, phase)!;
  const rest = {
    failedLines: [],
    prints: [],
    results: [],
    causes: [],
    upcoming: [],
    points: [],
    end: null,
    reached: 0,
  };
  const isListed = (toldEvent: number): boolean =>
    listEntries({
      ...rest,
      rows: listStoryRows(rows),
      open: { first: step.sequence.first, step, isAtCursor: true, toldEvent },
    })
      .flatMap((entry) => (entry.kind === 'open' ? (entry.lead?.reasons ?? []) : entry.kind === 'row' ? entry.row : []))
      .some(({ last }) => last.event === current!.event);

  expect([isListed(0), isListed(current!.event)]).toEqual([true, false]);
});
