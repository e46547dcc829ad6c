// What Story, Logs, and Messages show of a failing run of lab 7.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readTrace } from '../../src/lab/trace/read.ts';
import { buildLogTable, entriesAt } from '../../web/pages/lab-trace/log-table.ts';
import { layOutStory, nearbyRows } from '../../web/pages/lab-trace/story-layout.ts';
import { indexTrace } from '../../web/run/lab-trace/indexed-trace.ts';
import { goTo, showLevel, showTracedRun, stepToRow, traceViewerStore } from '../../web/run/lab-trace/store.ts';
import { isBadStep, listRows, presentRow } from '../../web/run/lab-trace/story-level.ts';

const open = (name: string) =>
  indexTrace(readTrace(readFileSync(`test/kept/lab/${name}.trace.json`, 'utf8'), name), name);
const run = open('deleted-entry');
const DELETION = 59;

test('Logs marks a deleted entry, and says who still has it', () => {
  const statusesAt = (event: number) =>
    buildLogTable(run, event, 5).rows.map((row) => entriesAt(row, 3).map(({ status }) => status));
  expect(statusesAt(DELETION - 1)).toEqual([['applied'], ['stored'], []]);
  expect(statusesAt(DELETION)).toEqual([['applied'], ['deleted'], []]);
  expect(buildLogTable(run, DELETION, 5)).toMatchObject({
    epochs: [{ span: 3, title: 'Epoch 1 · led by s1' }],
    deletions: 's2: 1 deleted.',
    sentence: 'Entry 3 is applied on s1, and stored on 1 of 3.',
  });

  expect(buildLogTable(run, run.events.length, 5)).toMatchObject({
    deletions: '',
    sentence: 'Entry 3 isn’t the same on every server.',
  });
});

test('at every event, Logs counts the servers whose last saved log has the entry', () => {
  const lengths = new Map<string, number>();
  const claims = run.events.flatMap((event, i) => {
    const saved = new Map(event.actions.flatMap((action) => (action.do === 'persist' ? action.values : []))).get('log');
    if ('node' in event && Array.isArray(saved)) lengths.set(event.node, saved.length);

    const [, index, count] = /Entry (\d+).*stored on (\d)/.exec(buildLogTable(run, i + 1, 5).sentence) ?? [];
    return index === undefined
      ? []
      : [[Number(count), [...lengths.values()].filter((length) => length >= Number(index)).length]];
  });
  expect(claims.length).toBeGreaterThan(20);
  expect(claims.filter(([said, counted]) => said !== counted)).toEqual([]);
});

test('two leaders of one epoch both get a crown, and a deposed one gets none', () => {
  const crowns = (of: typeof run) =>
    buildLogTable(of, of.events.length, 5).rows.filter(({ isLeader }) => isLeader).length;
  expect([crowns(open('two-leaders')), crowns(run)]).toEqual([2, 1]);
});

test("the fair winner's step isn't red, and each side of several partitions stands apart", () => {
  const told = open('two-leaders');
  expect(told.steps.filter((event) => isBadStep(told, event)).map((event) => told.events[event - 1])).toMatchObject([
    { node: 's4' },
  ]);
  expect(new Set(buildLogTable(told, told.story.opening!, 5).rows.map(({ side }) => side)).size).toBeGreaterThan(2);
});

test.for(['deleted-entry', 'two-leaders', 'applied-twice'])(
  'Messages fits every step of %s, and no label covers another',
  (name) => {
    const told = open(name);
    for (let width = 360; width < 1000; width += 71) {
      const height = width / 2;
      const { marks, arrows } = layOutStory(told, listRows(told, 'violation'), told.story.opening!, { width, height });
      expect(marks.filter(({ badge }) => badge !== null).map(({ row }) => row.event)).toEqual(told.steps);

      const boxes = [...marks.flatMap(({ badge }) => badge ?? []), ...arrows.flatMap(({ label }) => label ?? [])];
      const covered = boxes.filter((a) =>
        boxes.some((b) => a !== b && Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < 14),
      );
      expect(covered).toEqual([]);
      expect(boxes.filter(({ x, y }) => x < 7 || x > width - 7 || y < 7 || y > height - 7)).toEqual([]);
    }
  },
);

test('among the main steps, Messages always has the present one', () => {
  const rows = listRows(run, 'main');
  expect(rows.filter((row) => !nearbyRows(rows, row, 300).includes(row))).toEqual([]);
});

test.for(['violation', 'main'] as const)(
  'a run opens at the deletion, and Next visits each row of the level %s',
  (level) => {
    showTracedRun(run);
    expect(traceViewerStore.get().event).toBe(DELETION);

    showLevel(level);
    goTo(1);
    for (const { event } of listRows(run, level).filter((row) => row.event > 1)) {
      stepToRow(1);
      expect(traceViewerStore.get().event).toBe(event);
    }
  },
);

test('a heartbeat is the present only if the reader chose it', () => {
  const event = DELETION + 1;
  expect([null, 1].map((playhead) => presentRow(run, { event, playhead }).event)).toEqual([event, DELETION]);
});
